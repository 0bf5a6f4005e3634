<#import "parts.ftl" as p>
# Partition plan of ${it.head.system}
<#if it.head.several>

Scenarios and suggested experiments describe the deployment ${it.deployment}.
</#if>
<#if it.plan.rows?has_content>

<@p.table it.plan/>
</#if>
<@p.section "Data" it.data/>
<@p.section "Scenarios" it.scenarios/>
<#if it.stories?has_content>

## Counterexamples
<#list it.stories as how>

Violated: ${how.claim}

<@p.picture how.diagram/>

Reproduce: <code>${how.command}</code>
</#list>
</#if>
<@p.section "Verified guarantees" it.verified/>
<@p.experiments it.experiments/>
<@p.concerns it.concerns/>
<@p.notes/>
