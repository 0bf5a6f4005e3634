<#import "parts.ftl" as p>
<#macro say statements><#list statements as s>${s.markdown?no_esc}<#sep> </#list></#macro>
<#macro table t>
| ${t.title} |<#list t.heads as head> ${head} |</#list>
|---|<#list t.heads as head>---|</#list>
<#list t.rows as row>
|<#list row as cell> <#if cell.isPresent()>${cell.get().markdown?no_esc}<#else>–</#if> |</#list>
</#list>
</#macro>
<#macro legend t>
<#local notes = [] + t.has("may ")?then(['"May" marks what the files do not prove.'], [])
  + t.has("follow-up")?then(["A follow-up is work that a request queues."], [])
  + t.has("–")?then(["A dash means that the code shows no dependency."], [])
  + t.has("?")?then(["A question mark means that the files do not tell."], [])>
<#if notes?has_content>

${notes?join(" ")}
</#if>
</#macro>
# ${it.system}: what happens when something fails

<#if it.subject?has_content><@say it.subject/> </#if>Computed by godmode from the files<#if it.isAnswered()> and the design record</#if>; nothing was run.
<#if it.summary?has_content>

**Summary.** <@say it.summary/>
</#if>
<#if it.diagram?has_content>

<@p.picture it.diagram/>
<#if it.diagram?contains("-.->")>

Dotted arrows carry messages.
</#if>
</#if>
<#if it.outages.rows?has_content>

<@table it.outages/>
<@legend it.outages/>
</#if>
<#if it.stores.rows?has_content>

<@table it.stores/>
</#if>
<#if it.tradeOffs.rows?has_content>

## CAP and PACELC

<@table it.tradeOffs/>
</#if>
<#if it.fixes?has_content>

## Fix, in this order

<#list it.fixes as fix>
${fix?counter}. ${fix.markdown?no_esc}
</#list>
<#if it.needsSteps() || it.otherRisks != 0>

<#if it.needsSteps()>† Needs extra steps on a running system. </#if>`godmode failures --explain` lists <#if it.needsSteps()>them<#if it.otherRisks != 0>, and </#if></#if><#if it.otherRisks != 0>${it.otherRisks} more <#if it.otherRisks == 1>risk<#else>risks</#if></#if>.
</#if>
</#if>
<#if it.sound?has_content>

## Already sound

<@say it.sound/><#nt>
</#if>
<#if it.decisions.rows?has_content>

## Decided

<@table it.decisions/>
</#if>
<#if it.questions?has_content>

**Open.** <@say it.questions/>
</#if>
<#if it.omissions?has_content>

**Not covered.** <@say it.omissions/>
</#if>
<@p.notes/>
