<#macro section facts>
<section id="findings" aria-labelledby="findings-title">
<h2 id="findings-title">Findings</h2>
<#if facts.hidden?has_content>
<p class="by">${facts.hidden}</p>
</#if>
<#if !facts.findings?has_content>
<p>No findings.</p>
<#else>
<form class="tools" id="filter" hidden role="search" aria-label="Filter the findings">
<label>Search <input type="search" id="search" autocomplete="off" placeholder="rule, component, file"></label>
<#list facts.severities as s>
<label><input type="checkbox" name="severity" value="${s}" checked> ${s}</label>
</#list>
<label>Rule <select id="rule"><option value="">all</option>
<#list facts.rules as rule>
<option value="${rule}">${rule}</option>
</#list>
</select></label>
<label><input type="checkbox" id="fresh"> new only</label>
<output id="shown" aria-live="polite"></output>
</form>
<#local others = facts.otherFindings()>
<#if others?size < facts.findings?size>
<p class="by">${facts.findings?size - others?size} of ${facts.findings?size} shown above, <#if facts.changes.entries()?has_content>with <a href="#changes">the change</a> and its risks<#else>under <a href="#risks">${facts.exploration.risksTitle}</a></#if>.</p>
</#if>
<#list others as f>
<@finding f facts.exploration.effectsOf(f)/>
</#list>
</#if>
</section>
</#macro>
<#macro finding f effects=[]>
<#local first = f.group.first repeats = f.group.findings[1..]>
<details class="finding ${f.severity}" id="${f.key}" data-severity="${f.severity}" data-rule="${first.rule}" data-fresh="${f.fresh}" data-text="${f.text}">
<summary><span class="severity ${f.severity}">${f.severity}</span> <b>${f.what}</b> <span class="by"><code>${first.rule}</code><#if !f.fresh> · known</#if></span></summary>
<div class="body">
<p class="by">on ${first.subject}, confidence ${first.confidence.word()}, in ${first.environments?map(e -> e.name())?join(", ")}</p>
<dl>
<#if f.where?has_content>
<dt>source</dt><dd><ul><#list f.where as row><li><code class="at">${row.at}</code> ${row.text}<#if row.frame.isPresent()><#local fr = row.frame.get()><pre class="frame" tabindex="0" aria-label="${row.at}"><span class="line">${row.at.line}</span> ${fr.before()}<mark>${fr.marked()}</mark>${fr.after()}</pre></#if></li></#list></ul></dd>
</#if>
<#if repeats?has_content>
<dt>also</dt><dd><ul><#list repeats as row><li><#if row.places?has_content><code class="at">${row.places[0]}</code> </#if>${row.what}<#if !f.group.hasOneFix()>. ${row.fix}</#if></li></#list></ul></dd>
</#if>
<#list effects as effect>
<dt>risk</dt><dd>${effect}.</dd>
</#list>
<dt>why</dt><dd>${first.because}</dd>
<dt>fix</dt><dd>${first.fix}</dd>
</dl>
<#if first.counterexample.isPresent()><@story first.counterexample.get() f/></#if>
</div>
</details>
</#macro>
<#macro story how card>
<#local t = card.timeline(how) key = card.key>
<figure class="timeline" data-steps="${t.marks?size}" tabindex="0" aria-labelledby="${key}-claim" aria-describedby="${key}-keys">
<figcaption id="${key}-claim">Counterexample to: <em>${how.claim}</em></figcaption>
<p class="stepper" hidden><button type="button" data-step="-1" aria-label="Step back">◀</button> <button type="button" data-step="1" aria-label="Step forward">▶</button> <button type="button" data-step="all">All</button> <output class="where-now"></output> <span class="by" id="${key}-keys">arrow keys step</span></p>
<div class="lanes-and-steps">
<div class="lanes"><svg viewBox="0 0 ${t.width} ${t.height}" width="${t.width}" height="${t.height}" aria-hidden="true">
<#list t.lanes as lane>
<line class="lane" x1="${lane.x}" y1="30" x2="${lane.x}" y2="${t.height}"/>
<text class="lane-name" x="${lane.x}" y="18">${lane.title}<title>${lane.name}</title></text>
</#list>
<#list t.marks as m>
<g class="mark<#if m.fault> fault</#if>" data-at="${m?counter}">
<#if m.message>
<line class="message" x1="${m.from}" y1="${m.y}" x2="${m.to}" y2="${m.y + 14}"/>
<circle class="end" cx="${m.to}" cy="${m.y + 14}" r="3.5"/>
</#if>
<circle class="dot" cx="${m.from}" cy="${m.y}" r="10"/>
<text class="number" x="${m.from}" y="${m.y + 4}">${m.number}</text>
<#if m.state?has_content><text class="state" x="${m.from + 14}" y="${m.y + (m.message)?then(-6, 4)}">${m.state}</text></#if>
</g>
</#list>
</svg></div>
<ol class="steps">
<#list t.marks as m>
<li value="${m.number}" data-at="${m?counter}"<#if m.fault> class="fault"</#if>>${m.sentence}<#if m.change?has_content> <span class="by">${m.change}</span></#if></li>
</#list>
</ol>
</div>
<p class="ending"><b>${how.ending}</b></p>
<p class="by">Shortest counterexample with ${how.boundsLine}; ${how.states} states checked. Reproduce: <code>${card.replay(how)}</code></p>
</figure>
</#macro>
