// Made by tools/generate from Sources/4-Runtime/Console/Assets; do not edit.
// swift-format-ignore-file

/// As strings, which compile in a fraction of the time that arrays of bytes take.
enum AssetFiles {
  static let all: [(name: String, text: String)] = [
("base.js", ###"""
// The path under which the console is served, such as "/carillon"; empty at the root.

export const base = new URL("../../..", import.meta.url).pathname.slice(0, -1);

"""###),
("charts.css", ###"""
/* Charts. A shape and its legend entry share --paint. Failures also differ in brightness. */
:is(.chart, .runs) .done { --paint: light-dark(#55a274, #3d8259) }
:is(.chart, .runs) .failed { --paint: light-dark(#9c1712, #ff9a90) }
:is(.chart, .runs) .quiet { --paint: var(--edge) }
.chart .mean { --paint: var(--link) }
.chart .spread { --paint: color-mix(in srgb, var(--link) 45%, var(--page)) }
.chart { margin-top: 8px; padding-top: 24px }
.plot { display: grid; grid-template-columns: auto minmax(0, 1fr); column-gap: 8px }
.plot { color: var(--muted); font-size: 12px; line-height: 16px }
.plot svg { width: 100%; overflow: visible }
.plot :is(rect, text) { fill: var(--paint) }
.plot text { font-size: 16px; font-weight: 600; text-anchor: middle }
.plot circle { fill: var(--link) }
.plot line { stroke: var(--line); shape-rendering: crispEdges }
.plot .spread { stroke: var(--paint); stroke-width: 2 }
.plot .slot { fill: transparent }
.plot :hover > .slot { fill: color-mix(in srgb, var(--link) 12%, transparent) }
.y-axis {
  display: flex; flex-direction: column-reverse; justify-content: space-between; margin-block: -8px;
  text-align: right; white-space: nowrap;
}
.x-axis { display: flex; grid-column: 2; border-top: 1px solid var(--edge); overflow-wrap: normal }
.x-axis span {
  flex: 1; min-width: 0; padding-top: 6px;
  background: linear-gradient(var(--edge) 0 0) 0 0 / 1px 5px no-repeat;
}
.x-axis time { white-space: normal }
.keys { display: flex; flex-wrap: wrap; gap: 0 16px; margin-top: 8px }
.chart .keys { font-size: 12px; line-height: 24px }
.chart .keys > .muted { margin-left: auto }
.key::before {
  content: ""; display: inline-block; width: 10px; height: 10px; margin-right: 6px;
  background: var(--paint, var(--tone));
}
.key.mean::before { width: 7px; height: 7px; border-radius: 50% }
.key.spread::before { width: 2px }
.runs { display: block; width: 96px; height: 25px }
.runs path { fill: var(--paint) }
.runs .mark { fill: none; stroke: var(--paint); stroke-width: 1.2 }
@media (max-width: 860px) {
  .x-axis span:nth-child(even) { display: none }
}

"""###),
("console.css", ###"""
/* Colours and sizes */
:root {
  --scheme: light dark;
  color-scheme: var(--scheme);
  --canvas: light-dark(#f7f8fa, #0d1115);
  --page: light-dark(#fff, #151a20);
  --panel: light-dark(#eff2f6, #1e252d);
  --line: light-dark(#e1e4e9, #2a323c);
  --edge: light-dark(#7d8793, #6c7784);
  --text: light-dark(#1b2026, #e7ebf0);
  --muted: light-dark(#56606c, #a0abb8);
  --link: light-dark(#0a58b0, #86b9ff);
  --failed: light-dark(#b0201a, #ff9a90);
  --waiting: light-dark(#805000, #edb95a);
  --done: light-dark(#2b6a41, #86cb9c);
  --mono: ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace;
  --radius: 8px;
  --row: 36px;
  --gutter: max(24px, 50% - 680px);
}
:root[data-theme=light] { --scheme: light }
:root[data-theme=dark] { --scheme: dark }
:root[data-compact] { --row: 24px }
.done { --tone: var(--done) }
.running { --tone: var(--link) }
.waiting, .warning, .paused { --tone: var(--waiting) }
.failed { --tone: var(--failed) }
.quiet, .coming { --tone: var(--muted) }

/* Text */
* { box-sizing: border-box }
body {
  margin: 0; background: var(--canvas); color: var(--text);
  font: 14px/20px system-ui, sans-serif; font-variant-numeric: tabular-nums; overflow-wrap: anywhere;
}
h1, h2, p, pre, dl, dd, ol, ul { margin: 0 }
h1 { font-size: 22px; line-height: 28px; font-weight: 600 }
h2 { font-size: 16px; line-height: 24px; font-weight: 600 }
a { color: var(--link); text-underline-offset: 3px; text-decoration-thickness: 1px }
a:not(:hover) { text-decoration-color: color-mix(in srgb, currentColor 35%, transparent) }
h1 a { color: inherit }
code, pre, kbd, textarea, .id { font: 12px/18px var(--mono) }
h1 .id { font-size: 14px; white-space: nowrap }
pre { white-space: pre-wrap; tab-size: 8 }
mark { background: var(--failed); color: var(--page) }
time, .id { white-space: nowrap }
:focus-visible { outline: 2px solid var(--link); outline-offset: 2px }
main:focus-visible { outline: none }
.muted, .about, .hint, .empty { color: var(--muted) }
.small, .hint { font-size: 12px; line-height: 16px }
.shapes, .about:empty, .pager:empty, .actions:empty, #notice:empty, #connection:empty { display: none }
.unseen, .skip:not(:focus) {
  position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%);
}
@media (scripting: none) { .scripted, footer { display: none !important } }
@media (scripting: enabled) { .scriptless { display: none !important } }

/* Header and footer */
.bar, .context, main, footer { padding-inline: var(--gutter) }
.bar {
  display: flex; flex-wrap: wrap; align-items: center; gap: 0 16px; min-height: 48px;
  color-scheme: dark; background: #14233a; color: var(--text);
}
#search, #page-menu > summary { background: none }
.brand { display: flex; gap: 8px; color: inherit; font-weight: 600; text-decoration: none }
.bar nav { position: relative; display: flex; flex: 1; overflow-x: auto; scrollbar-width: none }
.bar nav a {
  padding: 14px 8px; color: var(--muted); text-decoration: none; white-space: nowrap;
  outline-offset: -4px;
}
.bar nav a:hover { color: var(--text) }
.bar nav [aria-current] { color: var(--text); box-shadow: inset 0 -3px var(--link) }
#search { width: 140px }
#page-menu > summary span { max-width: 110px; overflow: hidden; text-overflow: ellipsis }
#page-menu > div { width: 300px; color-scheme: var(--scheme) }
#page-menu label {
  display: flex; align-items: center; justify-content: space-between; padding: 4px 4px 4px 12px;
}
#page-menu select { width: 180px }
.context { display: flex; flex-wrap: wrap; align-items: center; gap: 4px 16px; padding-top: 8px }
#strip { display: contents }
.health { display: flex; flex: 1 1 auto; flex-wrap: wrap; gap: 0 16px; font-size: 12px }
#module-switch summary { min-height: 24px; padding: 1px 8px; font-size: 12px }
#module-switch:not([data-module=""]) summary { background: var(--link); color: var(--page) }
.menu > div, .floating > *, .ticks {
  border: 1px solid var(--edge); border-radius: var(--radius); background: var(--page);
  color: var(--text);
  box-shadow: 0 4px 16px #0003;
}
#notice {
  --tone: var(--done);
  margin: 8px var(--gutter) 0; padding: 8px 12px; border-radius: 6px; border-left: 4px solid var(--tone);
  background: color-mix(in srgb, var(--tone) 9%, var(--page));
}
#notice:has(p) { --tone: var(--waiting) }
/* Messages from scripts float above the page, so that its content does not move. */
.floating {
  position: fixed; z-index: 5; inset: auto 12px 12px; display: grid; justify-items: center; gap: 4px;
  pointer-events: none;
}
.floating > * { pointer-events: auto }
/* Leave space for a form's submit button. */
header:has(+ main[data-refresh="0"]) .floating { bottom: 76px }
#connection { padding: 8px 12px; border-color: var(--failed); border-left-width: 4px }
#held:not([hidden]) { display: flex; align-items: center; gap: 12px; padding: 3px 3px 3px 12px }
#held { font-size: 12px }
.trial { position: fixed; top: 0; width: 100%; visibility: hidden }
header:has([data-kind="404"]) ~ main .actions { display: none }
header:has([data-kind=lost]) .health > :first-child { visibility: hidden }
main { padding-block: 12px 16px }
footer { height: 96px }
#keys { padding: 24px; max-width: 440px; border: 1px solid var(--edge); border-radius: 8px }
#keys { background: var(--page); color: inherit }
#keys label { display: block; margin-top: 8px }
#keys .facts { margin-bottom: 16px }

/* Parts of pages */
.card, .table, .empty, .figures .facts div, section > .facts {
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--page);
}
.card, section > .facts { padding: 12px 16px }
.note { margin-top: 12px; color: var(--muted) }
section { margin-top: 24px; min-width: 0 }
.heading, .actions { display: flex; flex-wrap: wrap; align-items: center; gap: 8px }
.heading { justify-content: space-between; min-height: 32px }
section > .heading { margin-bottom: 4px }
.columns {
  display: grid; grid-template-columns: repeat(auto-fit, minmax(min(100%, 400px), 1fr)); gap: 0 32px;
}
.verdict { margin: 8px 0 4px; font-size: 16px; line-height: 24px }
.verdict .badge { font-size: 14px; line-height: 22px }
.callout {
  display: flex; flex-wrap: wrap; align-items: center; gap: 8px 16px; margin: 12px 0; padding: 8px 12px;
  border-left: 4px solid var(--tone); border-radius: 6px;
  background: color-mix(in srgb, var(--tone) 9%, var(--page));
}
.callout > :first-child { flex: 1 1 240px; min-width: 0 }
.callout p + p { margin-top: 4px }
#strip .callout { order: 1; flex-basis: 100%; margin: 4px 0 0 }
.badge {
  display: inline-flex; align-items: baseline; gap: 4px; color: var(--tone);
  font-size: 12px; font-weight: 600; white-space: nowrap;
}
.badge.failed { padding: 0 6px 0 4px; border-radius: 4px; background: var(--failed); color: var(--page) }
.time-calendar svg, .badge svg, .narrow > svg {
  flex: none; width: 12px; height: 12px; fill: none; stroke: currentColor; stroke-width: 1.6;
  stroke-linecap: round; stroke-linejoin: round; align-self: center;
}
.tree .badge.warning, .times .badge { white-space: normal }
.chip { padding: 1px 6px; border-radius: 4px; background: var(--panel); font: 12px/20px var(--mono) }
.terms { margin-bottom: 8px }
.terms .chip { display: inline-block; padding-block: 2px; text-decoration: none }
.tabs { display: flex; flex-wrap: wrap; gap: 4px; margin: 12px 0 }
.heading .tabs { margin: 0 }
.tabs a {
  padding: 4px 10px; border-radius: 6px; color: inherit; text-decoration: none; white-space: nowrap;
}
.tabs a:hover, .tabs [aria-current] { background: var(--panel) }
.tabs [aria-current] { background: var(--page); box-shadow: inset 0 0 0 1px var(--edge) }
.facts {
  display: grid; grid-template-columns: max-content minmax(0, 1fr); gap: 4px 24px; margin-top: 8px;
}
.facts div { display: grid; grid-column: span 2; grid-template-columns: subgrid }
dt { color: var(--muted) }
.figures .facts { display: flex; flex-wrap: wrap; gap: 8px; margin-top: 16px }
.figures .facts div { display: block; flex: 1 1 140px; padding: 10px 16px }
.figures dd { font-size: 18px; line-height: 28px }
.figures dt { font-size: 12px }
details { margin-top: 12px }
summary { width: fit-content; padding: 4px 0; font-weight: 600; cursor: pointer }
.document, .command, .problem pre, .callout pre {
  margin: 4px 0; padding: 8px 12px; border-radius: 6px; background: var(--panel); unicode-bidi: plaintext;
}
.command { user-select: all }
del, ins { text-decoration: none }
del { color: var(--failed) }
ins { color: var(--done) }
.empty { margin-top: 8px; padding: 20px 16px; text-align: center }
#stream:has(tbody tr) .empty, #stream:not(:has(tbody tr)) .table { display: none }
.pager { display: flex; flex-wrap: wrap; gap: 16px; margin-top: 12px }
progress, meter { width: 80px; height: 8px; vertical-align: 1px }
progress { appearance: none; overflow: hidden; border: 0; border-radius: 4px; background: var(--line) }
progress::-webkit-progress-bar { background: var(--line) }
progress::-webkit-progress-value { background: var(--link) }
progress::-moz-progress-bar { background: var(--link) }
.tree ul { padding: 0; list-style: none }
.tree ul ul { margin-left: 10px; padding-left: 10px; border-left: 1px solid var(--edge) }
.tree li > div { width: fit-content; padding: 3px 6px; border-radius: 4px }
.tree [aria-current] { background: var(--panel); font-weight: 600 }

/* Tables */
.table { position: relative; margin-top: 8px }
table { width: 100%; border-collapse: collapse }
th { color: var(--muted); font-size: 12px; font-weight: 600; text-align: left }
th, td { padding: 0 16px 0 0; white-space: nowrap }
th { height: 34px }
th a { display: inline-block; padding-block: 2px; color: inherit; text-decoration: none }
th a::after { content: " ↕" / ""; font-weight: 400 }
th a:hover, th[aria-sort] { color: var(--text) }
[aria-sort=ascending] a::after { content: " ↑" / "" }
[aria-sort=descending] a::after { content: " ↓" / "" }
td { height: var(--row); border-top: 1px solid var(--line); unicode-bidi: isolate }
td:not(.wide, .actions) {
  max-width: 320px; overflow: clip; overflow-clip-margin: 4px; text-overflow: ellipsis;
}
tr > :first-child { padding-left: 12px }
tr > :last-child { padding-right: 12px }
tbody tr:hover, tbody tr:focus-within { background: var(--panel) }
.wide { width: 100%; min-width: 120px; white-space: normal }
td.wide { padding-block: 4px }
.number { text-align: right }
:is(th, td).actions { display: table-cell; text-align: right }
td.actions > * { display: inline-block; margin-left: 4px }
td :is(button, .button) { min-height: 24px; padding: 1px 8px; font-size: 12px }
.narrow { display: inline-block; padding: 2px 6px; color: var(--muted) }
@media (hover: hover) { tr:not(:hover, :focus-within) .narrow { opacity: 0 } }
#events td.wide { max-width: 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
.arrivals {
  position: absolute; top: -16px; left: 50%; translate: -50%; min-height: 24px; padding-block: 1px;
}
.tick { width: 36px; padding-right: 8px }
.tick input[type=checkbox] { width: 16px; height: 16px; margin: 0; vertical-align: -3px }
tbody tr:has(> .tick :checked) { background: color-mix(in srgb, var(--link) 9%, var(--page)) }
.ticks {
  position: fixed; z-index: 3; inset: auto 12px 68px; display: flex; flex-wrap: wrap; align-items: center;
  gap: 8px; width: fit-content; margin: auto; padding: 8px 8px 8px 16px;
}
.ticks output { margin-right: 8px; font-weight: 600 }
.table:not(:has(td.tick :checked)) .ticks { display: none }

/* Controls */
button, .button, input, select, textarea {
  min-height: 32px; padding: 5px 12px; border: 1px solid var(--edge); border-radius: 6px;
  background: var(--page); color: inherit; font: inherit;
}
button, .button { display: inline-block; text-decoration: none; white-space: nowrap; cursor: pointer }
button:hover, .button:hover { background: var(--panel) }
:is(button, .button):is(.main, .danger) {
  border-color: transparent; color: var(--page); font-weight: 600;
}
:is(button, .button).main { background: var(--link) }
button.danger { background: var(--failed) }
button.plain { padding-inline: 0; border: 0; background: none; color: var(--muted); font-size: 12px }
input, select, textarea { max-width: 100%; padding-inline: 8px }
input[type=checkbox] { min-height: 0; margin: 0 4px 0 0; vertical-align: -1px }
textarea { font: 12px/18px var(--mono); resize: vertical }
::placeholder { color: var(--muted) }
[aria-invalid] { border-color: var(--failed); box-shadow: 0 0 0 1px var(--failed) }
.filter { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; margin: 12px 0 }
.filter > input { flex: 1 1 140px; min-width: 0; font-family: var(--mono); font-size: 12px }
.form { display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px; max-width: 640px }
.form.slim { max-width: 400px; margin: 48px auto }
.form .callout, .form details { margin: 0 }
.form .actions { gap: 16px }
.form details .field { margin-top: 12px }
.field { display: grid; grid-template-columns: minmax(0, 1fr); gap: 4px }
.field > label[for] { font-weight: 600 }
.field label .muted { font-size: 12px; font-weight: 400 }
.field select, .field .short { justify-self: start; min-width: 160px }
.field [data-cron], .cron input { font-family: var(--mono) }
.cron { display: grid; grid-template-columns: repeat(5, minmax(0, 1fr)); gap: 8px; font-size: 12px }
.cron input { width: 100%; font-size: 14px }
.problem, output.wrong { color: var(--failed) }
.problem pre { color: var(--text) }
.preview:not(:empty) { margin-bottom: 16px }
.count { font-size: 20px; line-height: 28px; font-weight: 600 }
.times { margin-top: 4px; padding: 0; columns: 240px; color: var(--muted); list-style: none }

/* The log. The reversed column starts scrolled to the end, and stays there while lines are added.
   No ancestor may have a :has() rule, because each new line would then restyle all blocks. */
#log {
  display: flex; flex-direction: column-reverse; max-height: max(320px, 100vh - 400px); overflow: auto;
  border: 1px solid var(--line); border-radius: 6px; background: var(--panel);
}
#log > div { flex: none; padding: 8px 0 }
#lines:empty::before { content: "No output yet."; padding: 0 12px; color: var(--muted) }
#lines pre { content-visibility: auto; contain-intrinsic-block-size: auto 9000px }
#lines pre:last-child { content-visibility: visible }
#lines pre.passed { display: none }
#lines pre.passed + pre:last-child { margin-top: 300vh }
#lines pre > span { display: block; padding: 0 12px 0 calc(12px + 14ch); text-indent: -14ch }
#lines time { margin-right: 2ch; color: var(--muted); cursor: pointer; user-select: none }
#lines .part { margin-right: 1ch; font-style: normal }
#lines.unwrapped pre { width: max-content; min-width: 100%; white-space: pre }
#lines .stderr { box-shadow: inset 3px 0 var(--failed) }
#lines :is(.system, .remark) { color: var(--waiting); font-style: italic }
#lines :is(:target, .target) { background: color-mix(in srgb, var(--waiting) 18%, transparent) }
#earlier { display: block; padding: 4px 12px }
#log-state, #stream-state { color: var(--muted); font-size: 12px }
.c1 { color: var(--failed) }
.c2 { color: var(--done) }
.c3 { color: var(--waiting) }
.c4 { color: var(--link) }
.c5 { color: light-dark(#8a2a9c, #e2a5f0) }
.c6 { color: light-dark(#0b6570, #7ad0da) }
.c0, .c7 { color: var(--muted) }

/* Touch screens and narrow screens */
@media (pointer: coarse) {
  :root { --row: 44px }
  button, .button, td :is(button, .button), select, input:not([type=checkbox]) {
    min-height: 44px; align-content: center;
  }
}
@media (max-width: 1100px) {
  .minor { display: none }
  .bar nav { order: 1; flex-basis: 100%; margin-inline: -8px }
  .bar [role=search] { margin: 8px 0 0 auto }
  .bar .brand, #page-menu { margin-top: 8px }
  td:not(.wide, .actions) { max-width: 200px }
}
@media (max-width: 860px) {
  :root { --gutter: 12px }
  .bar { column-gap: 8px }
  .bar nav { padding-right: 24px; mask: linear-gradient(to left, transparent, #000 40px) }
  .bar nav a { padding-block: 12px }
  table, tbody { display: block }
  /* Only the column headers that sort or select rows stay visible. */
  thead, thead tr { display: flex; flex-wrap: wrap; align-items: center }
  thead tr:has(a, input) { padding-left: 12px }
  th:not(:has(a, input)) { position: absolute; width: 1px; min-width: 0; overflow: hidden; opacity: 0 }
  th:has(a, input) { display: flex; align-items: center; width: auto; min-width: 0 }
  thead:not(:has(a, input)) + tbody > :first-child { border: 0 }
  tr > :first-child { padding-left: 0 }
  tr > :last-child { padding-right: 0 }
  td.tick { width: auto; padding: 0 }
  tbody tr {
    display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; padding: 8px 12px;
    border-top: 1px solid var(--line);
  }
  td, td.wide { height: auto; padding: 0; border: 0 }
  td:not(.wide, .actions) { max-width: 100% }
  td:empty { display: none }
  td.wide { order: 1; width: auto; flex: 1 1 72% }
  #events td.wide { max-width: 100% }
  td.actions { order: 2; margin-left: auto }
  tr:has(> td.actions > :only-child:not(.menu)) {
    position: relative; min-height: 61px; padding-right: 96px;
  }
  td.actions:has(> :only-child:not(.menu)) { position: absolute; right: 12px; width: 84px }
  /* "Acknowledge" is too long for that column. */
  #incidents tbody tr { padding-right: 12px }
  #incidents td.actions { position: static; width: auto }
  td.actions > .button:only-child, td.actions > form:only-child button {
    padding-inline: 6px; white-space: normal; overflow-wrap: normal; line-height: 16px;
    text-align: center;
  }
  td[data-name]::before { content: attr(data-name) " "; color: var(--muted); font-size: 12px }
  .facts { column-gap: 12px }
  .heading :is(button, .button), #strip .button, .ticks button { padding-inline: 8px; font-size: 12px }
  .tabs a { padding-inline: 6px }
  .ticks { gap: 4px }
  .about { margin-top: 8px }
  .callout > :first-child { flex-basis: 200px }
  #lines pre > span { padding-left: calc(12px + 2ch); text-indent: -2ch }
}
/* On a phone, the header is one bar and the cluster's health. The search is an icon until it is used. */
@media (max-width: 600px) {
  .bar { flex-wrap: nowrap; column-gap: 4px }
  .bar:has(nav) .brand { margin: 0; padding: 12px 2px }
  .bar:has(nav) .brand span, #page-menu > summary span {
    position: absolute; width: 1px; height: 1px; overflow: hidden;
  }
  .bar nav { order: 0; flex: 1; min-width: 0; margin: 0 }
  .bar [role=search], #page-menu { position: relative; margin: 0 }
  #page-menu { position: static }
  #page-menu > summary { justify-content: center; width: 36px; padding: 0; border: 0 }
  #page-menu > summary::after { all: unset; content: "☰" / ""; font-size: 18px }
  #page-menu > div { inset-inline: var(--gutter); width: auto }
  #search:not(:focus) { width: 36px; opacity: 0 }
  .bar [role=search]:not(:focus-within)::before {
    content: ""; position: absolute; inset: 0; width: 13px; height: 13px; margin: auto;
    border: 2px solid; border-radius: 50%; translate: -1px -1px;
  }
  .bar [role=search]:not(:focus-within)::after {
    content: ""; position: absolute; inset: 0; width: 6px; height: 2px; margin: auto;
    background: currentColor; translate: 5px 5px; rotate: 45deg; pointer-events: none;
  }
  .bar:has(#search:focus) nav { display: none }
  .bar [role=search]:focus-within { flex: 1 }
  #search { width: 100% }
  .context { padding-top: 4px; row-gap: 0 }
  .health > .muted { display: none }
}

"""###),
("cron.js", ###"""
// The cron builder. Its controls mirror the expression, and change it only when the user operates one.
// The node, not this script, determines what an expression means.

import { element } from "./dom.js";
import { allDays, dayNames, read, write } from "./presets.js";
import { zone } from "./time.js";

const presets = ["Minutes", "Hourly", "Daily", "Weekly", "Monthly", "Custom"];
const boxNames = ["Minute", "Hour", "Day", "Month", "Weekday"];

const number = (min, max, value) => element("input", { type: "number", min, max, value, required: true });
const label = (...children) => element("label", {}, ...children);

function buttons(legend, inputs, names) {
  const labels = inputs.map((input, place) => label(input, element("span", {}, names[place])));
  return element("fieldset", { className: "cron-buttons" }, element("legend", {}, legend), ...labels);
}

class Builder {
  every = number(1, 999, 5);
  minute = number(0, 59, 0);
  time = element("input", { type: "time", value: "02:00", required: true });
  day = element("select", { ariaLabel: "Day of the month" });
  days = allDays.map(() => element("input", { type: "checkbox", checked: true }));
  boxes = boxNames.map(() => element("input", { spellcheck: false, autocapitalize: "off" }));
  hint = element("p", { className: "hint", role: "status" });

  constructor(expression) {
    this.expression = expression;
    this.once = expression.form.elements.at_time;
    this.zone = expression.form.elements.zone;
    for (let day = 1; day <= 31; day += 1) this.day.add(new Option(day));
    this.day.add(new Option("Last", "L"));
    const names = expression.required ? presets : [this.once ? "Once" : "No schedule", ...presets];
    this.radios = names.map((name) => {
      const value = presets.includes(name) ? name.toLowerCase() : "none";
      return element("input", { type: "radio", name: "_repeat", value });
    });
    const boxes = boxNames.map((name, place) => label(name, this.boxes[place]));
    this.parts = new Map([
      [label("Minutes between runs", this.every), ["minutes"]],
      [label("Minutes past the hour", this.minute), ["hourly"]],
      [buttons("Days", this.days, dayNames), ["daily", "weekly"]],
      [label("Day of the month", this.day), ["monthly"]],
      [label("Time", this.time), ["daily", "weekly", "monthly"]],
      [element("div", { className: "cron" }, ...boxes), ["custom"]],
    ]);
    this.root = element("div", { className: "cron-builder" }, buttons("Repeat", this.radios, names));
    this.root.append(...this.parts.keys(), this.hint);
  }

  get preset() {
    return this.radios.find(({ checked }) => checked).value;
  }

  set preset(name) {
    (this.radios.find(({ value }) => value === name) ?? this.radios.at(-1)).checked = true;
  }

  get chosenDays() {
    return allDays.filter((day) => this.days[day - 1].checked);
  }

  set chosenDays(days) {
    this.days.forEach((box, place) => (box.checked = days.includes(place + 1)));
  }

  // An expression with six fields begins with the seconds, which have no input of their own.
  get fields() {
    const fields = this.expression.value.trim().split(/\s+/);
    return fields.length === 6 ? [fields.slice(0, 1), fields.slice(1)] : [[], fields];
  }

  follow() {
    const { preset, days, ...values } = read(this.expression.value.trim());
    this.preset = preset;
    if (days) this.chosenDays = days;
    for (const [name, value] of Object.entries(values)) this[name].value = value;
    this.custom = preset === "custom" ? this.expression.value : undefined;
    this.fillBoxes();
    this.show();
  }

  fillBoxes() {
    const [, fields] = this.fields;
    this.boxes.forEach((box, place) => (box.value = fields.length === 5 ? fields[place] : ""));
  }

  use(control) {
    if (this.boxes.includes(control)) {
      const fields = this.boxes.map(({ value }) => value.replace(/\s/g, "") || "*");
      this.custom = this.expression.value = [...this.fields[0], ...fields].join(" ");
    } else if (this.preset === "custom") {
      // Arrow keys step through the other presets, which must not discard a custom expression.
      this.expression.value = this.custom ?? (this.expression.value || "0 2 * * *");
      this.fillBoxes();
    } else {
      this.settleDays(control);
    }
    this.show();
    if (this.preset === "custom" || this.root.querySelector("input:invalid")) return;
    const [every, minute] = [this.every.valueAsNumber, this.minute.valueAsNumber];
    const [time, day, days] = [this.time.value, this.day.value, this.chosenDays];
    this.expression.value = write({ preset: this.preset, every, minute, time, day, days });
  }

  // The Daily preset is the Weekly preset with all days selected.
  settleDays(control) {
    if (this.days.includes(control)) this.preset = this.chosenDays.length === 7 ? "daily" : "weekly";
    else if (this.preset === "daily") this.chosenDays = allDays;
    else if (control.value === "weekly") this.chosenDays = this.weekly ?? [1];
  }

  show() {
    const { preset, chosenDays, expression } = this;
    if (preset === "weekly") this.weekly = chosenDays;
    for (const [part, shownBy] of this.parts) {
      // An interval does not have five fields, and editing one of the inputs would replace it.
      const isMacro = preset === "custom" && expression.value.trim().startsWith("@");
      part.hidden = isMacro || !shownBy.includes(preset);
      for (const input of part.querySelectorAll("input")) input.disabled = part.hidden;
    }
    const problem = preset === "weekly" && !chosenDays.length ? "Choose at least one day." : "";
    const isLate = preset === "monthly" && this.day.value > 28;
    this.days[0].setCustomValidity(problem);
    this.hint.textContent = isLate ? "Shorter months are skipped. “Last” runs every month." : problem;
    if (this.once) {
      const field = this.once.closest(".field");
      // The time must not be sent together with an expression. It is restored when Once is selected again.
      if (field.hidden !== (preset !== "none")) {
        field.hidden = !field.hidden;
        [this.once.value, this.onceValue] = [this.onceValue ?? "", this.once.value];
      }
    }
    if (this.zone && !this.hasSuggested && (preset !== "none" || this.once)) {
      this.zone.value ||= zone();
      this.hasSuggested = true;
    }
  }
}

export function buildCron(expression) {
  const builder = new Builder(expression);
  const storedZone = builder.zone?.value;
  builder.follow();
  builder.root.addEventListener("input", ({ target }) => builder.use(target));
  expression.addEventListener("input", () => builder.follow());
  expression.closest(".field").before(builder.root);
  // The preview still uses UTC. The event is deferred, because the form adds its listener later.
  if (builder.zone?.value === storedZone) return;
  queueMicrotask(() => builder.zone.dispatchEvent(new Event("input", { bubbles: true })));
}

"""###),
("dom.js", ###"""
// DOM helpers. This is the only place where markup from the node is parsed.

// Every string that reaches this policy comes from the node's HTML type, which escapes what users typed.
const policy = window.trustedTypes?.createPolicy("carillon", { createHTML: (markup) => markup });

export function parse(markup) {
  const template = document.createElement("template");
  template.innerHTML = policy ? policy.createHTML(markup) : markup;
  return template.content;
}

export function element(tag, properties = {}, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

export const sleep = (milliseconds) => new Promise((wake) => setTimeout(wake, milliseconds));

export function announce(text) {
  document.getElementById("announcer").textContent = text;
}

export const keyOf = (node) => node.dataset?.key ?? (node.id || undefined);

// Updates `old` to match `fresh` by changing only what differs, so that focus and selection survive.
// `intercept` can handle an element itself by returning true.
export function patch(old, fresh, intercept) {
  if (old.nodeType !== Node.ELEMENT_NODE) {
    if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue;
    return;
  }
  if (old.hasAttribute("data-keep") || intercept?.(old, fresh) || old.isEqualNode(fresh)) return;
  for (const { name } of [...old.attributes]) {
    // The user decides whether a collapsible section is open.
    if (name !== "open" && !fresh.hasAttribute(name)) old.removeAttribute(name);
  }
  for (const { name, value } of fresh.attributes) {
    if (name !== "open" && old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
  patchChildren(old, fresh, intercept);
}

export function patchChildren(old, fresh, intercept) {
  const wanted = new Set([...fresh.childNodes].map(keyOf));
  const keyed = new Map();
  for (const child of [...old.childNodes]) {
    const key = keyOf(child);
    if (key === undefined) continue;
    if (wanted.has(key)) keyed.set(key, child);
    else child.remove();
  }
  let next = old.firstChild;
  for (const child of [...fresh.childNodes]) {
    const key = keyOf(child);
    let match = keyed.get(key);
    keyed.delete(key);
    if (key === undefined && next && keyOf(next) === undefined) match = next;
    // Moving an element resets its focus and scroll position, so remove the nodes before it instead.
    while (match && next && next !== match && keyOf(next) === undefined) {
      const passed = next;
      next = next.nextSibling;
      passed.remove();
    }
    if (match?.nodeName !== child.nodeName) {
      old.insertBefore(child, next);
      continue;
    }
    if (match === next) next = next.nextSibling;
    else old.insertBefore(match, next);
    patch(match, child, intercept);
  }
  while (next) {
    const passed = next;
    next = next.nextSibling;
    passed.remove();
  }
}

"""###),
("draft.js", ###"""
// Keeps the unsaved input of a flow's form for as long as the browser's tab is open.

import { base } from "./base.js";
import { element } from "./dom.js";

const key = `draft ${location.pathname}`;
let revision = 0;
// A draft omits what looks like a password. `***` stands for a value that the node has hidden.
const word = "(pass(word|wd|phrase)?|pwd|secret|token|key)";
const lead = `${word}["']?\\s*[=:]|--[\\w-]*${word} |bearer |basic |://[^\\s/:]*:(?=\\S*@)`;
const password = new RegExp(`(${lead})[\\s"']*(?!\\*{3})[^\\s"'$]|PRIVATE KEY|writeOnly|"password"\\s*[,}]`, "i");

function isSecret({ name, type, value, form }) {
  if (!value || type === "hidden" || name.endsWith("secrets")) return false;
  const label = name.endsWith(".default") ? form.elements[name.replace(/default$/, "name")].value : "";
  return type === "password" || password.test(`${label}=${value}`);
}

const toText = (bytes) => btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(""));
const toBytes = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
const random = (length) => toText(crypto.getRandomValues(new Uint8Array(length)));

// Any field may hold a password, and browsers leave session storage on disk. A draft is therefore
// encrypted, and its key is a cookie that ends with the browser's session.
async function crypt(operation, iv, data) {
  const secret = document.cookie.match(/\bcarillon-draft=([\w+/]{43}=)/)?.[1] ?? random(32);
  document.cookie = `carillon-draft=${secret}; Path=${base || "/"}; SameSite=Strict`;
  const cipher = await crypto.subtle.importKey("raw", toBytes(secret), "AES-GCM", false, [operation]);
  return crypto.subtle[operation]({ name: "AES-GCM", iv: toBytes(iv) }, cipher, data);
}

function forget() {
  revision += 1;
  sessionStorage.removeItem(key);
}

async function load() {
  const [iv, data] = sessionStorage.getItem(key)?.split(" ") ?? [];
  return data && JSON.parse(new TextDecoder().decode(await crypt("decrypt", iv, toBytes(data))));
}

async function save(form) {
  if (!form.querySelector(".step-card")) return forget();
  const current = (revision += 1);
  const [body, omitted] = [new URLSearchParams(new FormData(form)), []];
  for (const control of [...form.elements].filter(isSecret)) {
    // Without its fingerprint, a field returns to its stored value.
    for (const prefix of ["", "_was."]) body.delete(prefix + control.name);
    const group = control.closest(".step-card, [role=group]")?.ariaLabel;
    omitted.push(`“${control.labels[0].textContent}”${group ? ` in ${group}` : ""}`);
  }
  const iv = random(12);
  const data = await crypt("encrypt", iv, new TextEncoder().encode(JSON.stringify({ body: String(body), omitted })));
  if (current === revision) sessionStorage.setItem(key, `${iv} ${toText(data)}`);
}

// `render` returns the page for some input. The node merges it with what others have saved since.
export async function keepDraft(form, render) {
  if (!isSecureContext) return;
  const draft = await load().catch(forget);
  // The document receives an event last, when the other scripts have updated their fields.
  for (const type of ["input", "change"]) {
    document.addEventListener(type, ({ target }) => form.contains(target) && save(form));
  }
  form.addEventListener("submit", forget);
  form.addEventListener("click", ({ target }) => target.matches("[data-discard]") && forget());
  if (form.querySelector("[role=alert]")) return save(form);
  const fresh = draft && (await render(new URLSearchParams(draft.body))).querySelector("form:has(#steps)");
  if (!fresh) return;
  form.replaceChildren(...fresh.childNodes);
  const discard = element("a", { className: "button", href: form.getAttribute("action"), onclick: forget }, "Discard draft");
  const lost = draft.omitted.join(", ");
  const text = `Your unsaved draft was restored.${lost && ` A draft keeps no passwords, so enter ${lost} again.`}`;
  const look = { className: `callout ${lost ? "warning" : "running"}`, role: "status" };
  form.querySelector("h1").after(element("div", look, element("div", {}, text), discard));
}

"""###),
("editor.css", ###"""
/* The two editors of a job */
.form .tabs.editors { margin: 0 }
.editors > * { display: flex; align-items: center; min-height: 28px; padding: 4px 12px; border-radius: 6px }
.editors > button { border: 0; background: none }
#job-schedules { padding: 0; list-style: none; line-height: 24px }
.fields > details > details { margin: 0 -16px; padding: 0 16px 0 32px; border-top: 1px solid var(--line) }
.fields > details > details[open] { padding-bottom: 16px }
.fields > details > details > summary { width: auto; padding: 8px 0; font-weight: 400 }
.form .fields > details[open]:has(> details) { padding-bottom: 0 }

/* A step is folded to one line. */
details.step-card { display: block; padding-block: 0 }
.step-card > summary { width: auto; padding: 8px 0; overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
.step-order :is(.after, .before) { margin-block: -6px }
.step-title > * + * { margin-left: 8px }
.step-card > div { display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; padding-bottom: 8px }

/* The YAML text and its line numbers scroll together. */
.fields:has(.source) { padding: 0; border: 0; background: none }
.source {
  display: flex; align-items: start; max-height: max(400px, 100vh - 340px); overflow-y: auto;
  border: 1px solid var(--edge); border-radius: var(--radius); background: var(--page);
}
.source:focus-within { outline: 2px solid var(--link) }
#gutter { display: grid; flex: none; padding: 8px 0 24px; border-right: 1px solid var(--line); user-select: none }
#gutter, #yaml { font: 13px/20px var(--mono) }
#gutter > * { min-width: 40px; padding: 0 8px; color: var(--muted); text-align: right }
#gutter > .failed { background: var(--failed); color: var(--page); font-weight: 600 }
#yaml {
  flex: 1; min-width: 0; padding: 8px 12px 24px; border: 0; outline: 0; background: none; box-shadow: none;
  resize: none; white-space: pre;
}
#changes pre { border: 1px solid var(--line); background: var(--page) }
#changes :is(ins, del) { display: block; background: color-mix(in srgb, currentcolor 8%, transparent) }
#yaml-problem ~ #step-graph { margin-top: 12px }

@media (min-width: 900px) {
  .form.split:has(.step-card, .source) { grid-template-columns: repeat(2, minmax(0, 1fr)) }
  /* Short fields share a row, so that a flow fits into two screens. */
  .fields:has(> #steps) { grid-template-columns: repeat(2, minmax(0, 1fr)); align-items: start }
  .fields:has(> #steps) > :not(:has(> [name=schedule], > [name=zone], > [name^=placement], > [name^=notify])) {
    grid-column: 1 / -1;
  }
  .fields:has(> #steps) > :has(> [name^=placement]) { grid-column: 1 }
}

"""###),
("events.js", ###"""
// Adds new events to the top of the list. They are held back while the list is hovered or focused.

import { element, parse } from "./dom.js";
import { follow } from "./stream.js";
import { localize } from "./time.js";

const stream = document.getElementById("stream");
const body = stream.querySelector("tbody");
const maxRows = 200;
const waiting = element("tbody");
const label = element("span");
const pause = element("button", {}, "Pause");
let isPaused = "still" in document.documentElement.dataset;
let isLost = false;
let held = 0;

function trim(rows) {
  while (rows.childElementCount > maxRows) {
    rows.lastElementChild.remove();
    // Rows were dropped, so the next page no longer follows on from this one.
    if (rows === body) document.getElementById("pager").replaceChildren();
  }
}

function show() {
  const selection = getSelection();
  const isSelected = !selection.isCollapsed && body.contains(selection.anchorNode);
  if (!isPaused && !isSelected && !body.matches(":hover, :focus-within")) {
    body.prepend(...waiting.children);
    trim(body);
    held = 0;
  }
  label.textContent = isLost ? "Reconnecting… " : held ? `${held} new ` : isPaused ? "" : "● Live ";
  pause.textContent = isPaused ? "Resume" : "Pause";
}

pause.onclick = () => {
  isPaused = !isPaused;
  show();
};
document.getElementById("stream-state").append(label, pause);
setInterval(() => held && show(), 500);
follow(stream, {
  receive(markup) {
    const rows = localize(parse(markup));
    held += rows.childElementCount;
    waiting.prepend(rows);
    trim(waiting);
    show();
  },
  onState(news) {
    isLost = news === "lost";
    show();
  },
});

"""###),
("flows.css", ###"""
/* The graph of a flow */
.flow .step:is(.done, .running, .waiting, .failed) rect {
  fill: color-mix(in srgb, var(--tone) 9%, var(--page)); stroke: var(--tone);
}
.flow .step:is(.running, .failed) rect { stroke-width: 2 }
.flow .step:is(.coming, .quiet) rect { fill: var(--page); stroke-dasharray: 3 }
.flow .step text + text { fill: var(--tone, var(--muted)) }
.flow + .table { margin-top: 8px }
.names { width: max-content; max-width: min(440px, 60vw); white-space: normal }
td:has(> .names) { max-width: none; padding-block: 4px }

/* The grid of hosts. The icons are drawn in CSS, so that a thousand cells need little markup. */
.hosts, .hosts p { display: flex; flex-wrap: wrap; align-items: center }
.hosts {
  gap: 6px 20px; margin-top: 8px; padding: 12px;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--page);
}
.hosts p { gap: 3px; min-width: 0 }
.hosts b { min-width: 56px; color: var(--muted); font-size: 12px; font-weight: 400 }
.hosts :is(a, i) {
  display: flex; align-items: center; gap: 4px; min-height: 24px; padding: 0 7px 0 5px;
  border: 1px solid transparent; border-radius: 4px; font: 12px/18px var(--mono); text-decoration: none;
  background: color-mix(in srgb, var(--tone) 13%, var(--page)); color: var(--tone);
}
.hosts :is(a:hover, .running, .warning) { border-color: var(--tone) }
.hosts :is(.coming, .quiet) { border-color: var(--line); background: none }
.hosts :is(.failed, .warning) { background: var(--tone); color: var(--page) }
.hosts :is(a, i)::before {
  content: ""; flex: none; width: 12px; height: 12px; background: currentColor;
  forced-color-adjust: preserve-parent-color;
}
.hosts .done::before { clip-path: path("M1.4 7.1 5 10.8 11.2 3.6 9.8 2.4 5 8.2 2.6 5.9z") }
.hosts .running::before { clip-path: path("M3 2v8l7-4z") }
.hosts .waiting::before { clip-path: circle(4px) }
.hosts .coming::before { clip-path: path("m4 2 4 4-4 4-1-1 3-3-3-3z") }
.hosts .failed::before { clip-path: path("M3 1.6 10.4 9 9 10.4 1.6 3zM9 1.6 10.4 3 3 10.4 1.6 9z") }
.hosts .warning::before { clip-path: path("M6 1.5 11 10H1z") }
.hosts .quiet::before { clip-path: inset(5px 2px) }
.squares { gap: 2px }
.squares p { display: contents }
.squares b { min-width: 24px; text-align: center }
.squares :is(a, i) { width: 24px; padding: 0 5px }
.table + [data-key=view] { margin-top: 8px }
.flow .step:is(.warning, .paused) rect { stroke: var(--tone) }
.hosts .paused::before { clip-path: path("M3 2h2v8H3zM7 2h2v8H7z") }

/* Tables of steps */
.matrix { margin-top: 8px; overflow-x: auto; position: relative }
.matrix table { display: table; width: auto; min-width: 100% }
.matrix thead { display: table-header-group }
.matrix tbody { display: table-row-group }
.matrix :is(thead, tbody) tr { display: table-row }
.matrix table :is(th, td) {
  display: table-cell; position: static; width: auto; height: 32px; padding: 0 12px; opacity: 1;
  max-width: 200px; overflow: hidden; text-overflow: ellipsis;
}
.matrix tbody :is(th, td) { border-top: 1px solid var(--line) }
.matrix tbody th { font: 12px/18px var(--mono) }
.matrix th a { color: var(--link); text-decoration: underline }
.matrix th a::after { content: none }
.matrix td a { display: inline-block; padding-block: 2px; text-decoration: none }

/* The steps of each run */
.by-run table td:last-child { width: 100% }
.by-run table :is(th, td) { padding: 0 8px }
.by-run table tr > :first-child { position: sticky; left: 0; z-index: 1; max-width: 36vw; background: var(--page) }
.by-run table td { min-width: 110px; height: 40px }
.by-run td a { display: block }
.by-run .share { display: block; width: 80px; height: 3px; margin-top: 2px; fill: var(--tone); opacity: .6 }
.by-run tbody tr:last-child th { font: inherit; font-size: 12px; font-weight: 600 }

/* The step editor */
#steps, #parameters { gap: 8px }
.step-order p { padding-left: 12px; color: var(--muted); font-size: 12px; overflow-wrap: anywhere }
.step-order .after::before { content: "↓ " / "" }
.step-order .before::before { content: "↑ " / "" }
.step-order .parallel { margin: -8px 1px; padding-block: 2px; color: var(--link); font-weight: 600 }
.step-order .parallel, .step-order:has(.parallel) + .step-card, .step-card:has(+ .step-order .parallel) {
  border-radius: 0; box-shadow: inset 3px 0 var(--link);
}
:is(#steps, #parameters) > .problem:empty, .step-order:empty, .step-card .offers:empty { display: none }
.step-card, .parameter {
  display: grid; grid-template-columns: minmax(0, 1fr); gap: 8px; padding: 8px 12px;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--canvas);
  scroll-margin-top: 16px;
}
.step-card:target, .step-card:focus-within { border-color: var(--edge) }
.step-card:has([aria-invalid]) { border-color: var(--failed) }
.form .step-card .actions { gap: 4px }
.step-card .actions button { padding: 1px 8px; font-size: 12px }
.step-card summary { font-weight: 400 }
.parts { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 8px 12px }
.form .step-card .field { margin: 0; gap: 2px }
.step-card .field :is(select, .short) { justify-self: stretch; min-width: 0 }
.parts > :is([data-part=command], [data-part=job], [data-part=payload], [data-part=allow_failure]),
.parts > :is([data-part=undoes], [data-part=inputs]) {
  grid-column: 1 / -1;
}
.step-card:has([data-part=when] [value=""]:checked) [data-part=undoes]:has(:placeholder-shown),
.step-card:has([data-part=runs] [value=command]:checked)
  :is([data-part=job], [data-part=share_workspace]),
.step-card:has([data-part=runs] [value=""]:checked) details:has([data-part=user]),
.step-card:has([data-part=runs] [value=""]:checked) [data-part=command] { display: none }
.parameter { grid-template-columns: repeat(6, minmax(0, 1fr)); align-items: start }
.parameter .field { grid-column: span 2; gap: 2px }
.parameter label { font-size: 12px; white-space: nowrap }
.parameter .field select { justify-self: stretch; min-width: 0 }
.parameter > :is(button, :has([type=checkbox])) { grid-column: span 1; margin-top: 26px }
.parameter > button { justify-self: end; padding: 1px 8px; font-size: 12px }
#step-graph .flow {
  max-height: 60vh; margin: 0 0 16px; overflow: auto;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--page);
}
#step-graph svg { margin-inline: auto }
#steps td .document { margin: 0; padding: 4px 8px }
@media (pointer: fine) {
  .step-card .actions button, .parameter > button { min-height: 24px }
}
@media (max-width: 600px) {
  .parts { grid-template-columns: minmax(0, 1fr) }
  #parameters .parameter > * { grid-column: span 3; margin: 0 }
  #parameters .parameter > :has([name$=description]) { grid-column: span 6 }
}

"""###),
("forms.css", ###"""
/* Forms: the fields are on a card with the preview beside it, and the button is always in view. */

/* This applies to every page, because a :has() rule on the root would slow down long logs. */
html { scroll-padding-bottom: 96px }
.form.split { max-width: 1232px; gap: 12px 24px; align-items: start }
.fields {
  display: grid; grid-template-columns: minmax(0, 1fr); gap: 16px; padding: 16px;
  border: 1px solid var(--line); border-radius: var(--radius); background: var(--page);
}
.form .fields > details { margin: 0 -16px -16px; padding: 0 16px; border-top: 1px solid var(--line) }
.form .fields > details:first-child { margin-top: -16px; border: 0 }
.form .fields > details[open] { padding-bottom: 16px }
.fields > details > summary { width: auto; padding: 8px 0; font-weight: 400 }
.fields > details[open] > summary { font-weight: 600 }
.form.split > .actions { padding: 8px 0; border-top: 1px solid var(--line); background: var(--canvas) }
.form .preview > section:first-child { margin-top: 0 }
.form.split .command { border: 1px solid var(--line); background: var(--page) }
.form .preview .callout { margin-bottom: 8px }
textarea[rows="1"] { field-sizing: content; max-height: 50vh; font: inherit }
.offers { display: flex; flex-wrap: wrap; gap: 4px }
.offers[hidden], .offers [hidden] { display: none }
.offers button {
  max-width: 100%; padding: 1px 10px; border-radius: 22px; font-size: 12px; overflow: hidden;
  text-overflow: ellipsis;
}
.offers [aria-pressed=true] { border-color: var(--link); background: var(--link); color: var(--page) }
.picker { display: inline-flex; flex-wrap: wrap; align-items: center; gap: 4px }
.picker > span { color: var(--muted); font-size: 12px }
[id^=settings-] td { white-space: normal }

@media (pointer: fine) {
  .offers button { min-height: 24px }
}

@media (min-width: 900px) {
  .form.split { grid-template-columns: minmax(0, 4fr) minmax(0, 3fr) }
  .form.split > :not(.fields, #derived) { grid-column: 1 / -1 }
  .form.split > #derived { position: sticky; top: 16px }
  /* On a phone, the preview is below the fields, and the button must not come before its end. */
  .form.split > .actions { position: sticky; bottom: 0 }
  [id^=settings-] table { table-layout: fixed }
  #handlers .wide { width: auto }
}

"""###),
("forms.js", ###"""
// Enhances forms with a live preview, times in the page's zone, and uploads.

import { buildCron } from "./cron.js";
import { element, parse, patch } from "./dom.js";
import { keepDraft } from "./draft.js";
import { placeMoments } from "./moments.js";
import { showOffers } from "./offers.js";
import { enhanceSteps, showStepProblems } from "./steps.js";
import { localize, zone } from "./time.js";
import { showLines } from "./yaml.js";

const form = document.querySelector("[data-form]");
let timer;
let latest = 0;

async function post(purpose, body = new URLSearchParams(new FormData(form))) {
  body.set("_preview", purpose);
  for (const { name } of form.querySelectorAll("[data-secret]")) body.delete(name);
  return (await fetch(form.getAttribute("action"), { method: "POST", body })).text();
}

async function preview() {
  const number = (latest += 1);
  try {
    const page = localize(parse(await post("1")));
    const fresh = page.getElementById("derived");
    if (!fresh || number !== latest) return;
    if (form.elements.yaml) showLines(fresh);
    patch(document.getElementById("derived"), fresh);
    showStepProblems(page);
  } catch {
    // The preview is optional. Submitting the form reports the error.
  }
}

// Has the node render a part of the form again. Returns the new part, or nothing after an error.
async function redraw(selector, purpose, body) {
  const old = form.querySelector(selector);
  const request = (old.request = post(purpose, body).catch(() => ""));
  // Anything typed before the response arrives would be lost.
  old.inert = true;
  const fresh = parse(await request).querySelector(selector);
  if (old.request !== request) return;
  old.inert = false;
  if (fresh) old.replaceWith(fresh);
  form.dispatchEvent(new Event("input", { bubbles: true }));
  return fresh;
}

async function editParameters(event) {
  if (!event.target.matches("#parameters button[name]")) return;
  event.preventDefault();
  const fresh = await redraw("#parameters", event.target.value);
  if (!fresh) return form.requestSubmit(event.target);
  const isNew = event.target.value.endsWith("new");
  [...fresh.querySelectorAll(isNew ? "[name$='.name']" : "button")].at(-1).focus();
}

// Shows the parameters of the job that the user has chosen for a new schedule.
function followJob({ target }) {
  const selector = "[data-key='Parameters and payload']";
  if (target.name !== "job" || !form.querySelector(selector)) return;
  const others = [...new FormData(form)].filter(([name]) => !name.startsWith("payload/"));
  redraw(selector, "1", new URLSearchParams(others));
}

// A parameter with one line of text behaves like an <input>. Shift+Enter adds a line.
function submitOnEnter(event) {
  const { target, key, shiftKey, isComposing } = event;
  if (key !== "Enter" || shiftKey || isComposing) return;
  if (!target.matches("[name^='payload/'][rows='1']") || target.value.includes("\n")) return;
  event.preventDefault();
  form.requestSubmit();
}

async function upload(input) {
  const [file] = input.files;
  const output = input.nextElementSibling;
  const fill = (fields) => {
    for (const name of ["bundle", "manifest"]) form.elements[name].value = fields[name] ?? "";
  };
  fill({});
  output.className = "";
  output.value = file ? "Uploading…" : "";
  let answer = {};
  try {
    if (file) answer = await (await fetch(input.dataset.upload, { method: "POST", body: file })).json();
  } catch {
    answer = { error: "upload failed: check that you are signed in and the file is at most 64 MiB" };
  }
  if (file !== input.files[0]) return;
  output.className = answer.error ? "wrong" : "";
  output.value = answer.error ? `${file.name}: ${answer.error}` : "";
  fill(answer);
  preview();
}

if (document.getElementById("steps")) {
  // Without storage, the form works but keeps no draft.
  await keepDraft(form, async (body) => localize(parse(await post("draft", body)))).catch(() => {});
}
form.addEventListener("click", editParameters);
form.addEventListener("change", followJob);
form.addEventListener("keydown", submitOnEnter);
form.querySelectorAll("[data-cron]").forEach(buildCron);
form.querySelectorAll("datalist[data-separator]:not(#step-jobs)").forEach(showOffers);
if (document.getElementById("steps")) {
  enhanceSteps(form, (action) => {
    // A preview that is under way describes the cards in their old order.
    clearTimeout(timer);
    latest += 1;
    return redraw("#steps", action);
  });
}
if (placeMoments(form)) preview();
for (const input of form.querySelectorAll("[data-suggests=zones]")) {
  const zones = new Set([zone(), "UTC", ...Intl.supportedValuesOf("timeZone")]);
  const options = [...zones].map((value) => element("option", { value }));
  input.after(element("datalist", { id: "zones" }, ...options));
  input.setAttribute("list", "zones");
}
form.addEventListener("input", ({ target }) => {
  clearTimeout(timer);
  if (target.dataset.upload) upload(target);
  else timer = setTimeout(preview, 200);
});
// A link in the preview opens another tab, so that the form keeps its input.
form.addEventListener("click", ({ target }) => target.closest(".preview .callout a")?.setAttribute("target", "_blank"));
form.addEventListener("submit", () => clearTimeout(timer));
// The browser cannot point at a missing value inside a closed group, and would silently refuse to submit.
form.addEventListener("invalid", ({ target }) => {
  for (let fold = target.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
}, true);
form.querySelector("[aria-invalid]")?.focus();

"""###),
("header.js", ###"""
// The header's navigation, and the time zone and theme in its menu.

import { element } from "./dom.js";
import { browserZone, chooseZone, zone } from "./time.js";

function offerZones(select) {
  const first = [...new Set([browserZone, "UTC", zone()])];
  const options = (names) => names.map((name) => element("option", {}, name));
  const others = Intl.supportedValuesOf("timeZone").filter((name) => !first.includes(name));
  select.append(...options(first), element("optgroup", { label: "Other zones" }, ...options(others)));
  select.value = zone();
  select.addEventListener("change", () => chooseZone(select.value));
}

function offerThemes(select) {
  const root = document.documentElement;
  select.value = root.dataset.theme ?? "system";
  select.addEventListener("change", () => {
    root.dataset.theme = select.value;
    try {
      localStorage.setItem("theme", select.value);
    } catch {
      // Without storage, the choice applies only to this page.
    }
  });
}

export function startHeader() {
  const keys = document.getElementById("keys");
  // Moving the focus also closes the menu that opened the preferences.
  keys.addEventListener("toggle", ({ newState }) => {
    if (newState === "open") keys.querySelector("input").focus();
  });
  offerThemes(document.getElementById("page-theme"));
  offerZones(document.getElementById("page-zone"));
  const current = document.querySelector(".bar nav [aria-current]");
  const nav = current?.parentNode;
  nav?.scrollTo(current.offsetLeft - (nav.clientWidth - current.offsetWidth) / 2, 0);
}

"""###),
("hold.js", ###"""
// Prevents a refresh from moving an element that the user may be about to click. Each update is tried on
// an invisible copy of the page, and is postponed if it would move, remove or retarget such an element.

import { element } from "./dom.js";

const buttons = "button:not(.arrivals), .button, [type=checkbox]";
const groups = "tbody, .actions";
const all = (selector, root = document) => [...root.querySelectorAll(selector)];
let isTouch = matchMedia("(hover: none) and (pointer: coarse)").matches;
let hasMoved = false;
let focused;

export function watchAim() {
  for (const type of ["pointermove", "pointerdown"]) {
    addEventListener(type, ({ pointerType }) => {
      isTouch = pointerType === "touch";
      hasMoved = true;
    });
  }
  addEventListener("focusin", ({ target }) => (focused = target));
}

function isInView(part) {
  const { top, bottom } = part.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function around(target) {
  if (!target?.closest("main, #strip") || target.closest("#log, .arrivals")) return [];
  const [group, control] = [target.closest(groups), target.closest(`a, ${buttons}`)];
  return [...(group ? all(`tr, ${buttons}`, group) : []), ...(control ? [control] : [])];
}

function pointedAt() {
  // A touch screen has no hover, so a finger may be above any visible row button or menu item.
  if (isTouch) return all(`main :is(td, .menu[open]) :is(${buttons})`).filter(isInView);
  const target = all(":hover").at(-1);
  // Until the pointer moves, its position is left over from the previous page.
  return hasMoved || target?.closest("td.actions") ? around(target) : [];
}

// A wider state badge shifts a row sideways, which matters only for the pointer.
function describe(part, page, isPointedAt) {
  if (!part.isConnected) return "";
  const [box, origin] = [part.getBoundingClientRect(), page.getBoundingClientRect()];
  const target = part.getAttribute("href") ?? part.closest("form")?.getAttribute("action");
  const left = isPointedAt ? Math.round(box.left - origin.left) : 0;
  return [left, Math.round(box.top - origin.top), target].join();
}

// Log lines and time zones are not copied, because there are many and a refresh never changes them.
function copyOf(node, twins) {
  const copy = node.cloneNode();
  twins.set(node, copy);
  if (["lines", "page-zone"].includes(node.id)) return copy;
  for (const child of node.childNodes) copy.append(copyOf(child, twins));
  return copy;
}

// Returns why `change` must be postponed, or undefined if it can be applied. `change` takes a page's root.
export function reasonToHold(change) {
  const aims = [
    ["while rows are selected", all("td.tick :checked")],
    [isTouch ? "to keep buttons in place" : "while you hover", pointedAt(), true],
    ["while an item has focus", focused?.matches(":focus-visible") ? around(focused) : []],
  ].filter(([, parts]) => parts.length);
  if (!aims.length) return undefined;
  const twins = new Map();
  const copies = all("body > :is(header, main)").map((part) => copyOf(part, twins));
  const page = element("div", { className: "trial", inert: true }, ...copies);
  const measure = () =>
    aims.map(([, parts, pointed]) => parts.map((p) => describe(twins.get(p), page, pointed)).join());
  document.body.append(page);
  try {
    const before = measure();
    change(page);
    return aims[measure().findIndex((after, place) => after !== before[place])]?.[0];
  } finally {
    page.remove();
  }
}

"""###),
("icon.svg", ###"""
<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 20 20"><rect width="20" height="20" rx="5" fill="#0a58b0"/><path d="M10 3.5c-2.5 0-3.7 2-3.7 4.5 0 3-1.1 4-2 5h11.4c-.9-1-2-2-2-5 0-2.5-1.2-4.5-3.7-4.5zM8.2 14.3a1.8 1.8 0 0 0 3.6 0z" fill="#fff"/></svg>

"""###),
("jobs.css", ###"""
/* The overview's tiles */
.tiles { display: flex; flex-wrap: wrap; gap: 8px; margin: 12px 0 }
.tiles a {
  display: grid; flex: 1 1 auto; min-width: 88px; color: var(--muted); font-size: 12px;
  text-decoration: none;
}
.tiles a:hover { border-color: var(--edge) }
.tiles b { color: var(--tone, var(--text)); font-size: 24px; line-height: 32px; font-weight: 600 }
.tiles :is(.failed, .warning) { box-shadow: inset 0 3px var(--tone) }
#attention .wide :is(a, .muted) { white-space: nowrap }
/* A cell lists several links, one below the other, and each needs a target of at least 24px. */
#workers td { line-height: 26px }
#checklist { margin: 0; padding-block: 0; list-style: none }
#checklist li { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; padding-block: 10px }
#checklist li + li { border-top: 1px solid var(--line) }
#checklist li > :first-child { flex: 1 1 280px; min-width: 0; padding-left: 64px }
#checklist .badge { float: left; margin-left: -64px }
.affected { margin: 0 0 12px; line-height: 26px }
.preview > p { margin-bottom: 6px }
:root[data-nochecklist] section:has(#checklist), .next-step:empty { display: none }
.callout .next-step { margin-top: 4px; color: inherit }

/* The jobs list has two wide columns: the job and its trigger. */
#jobs td.wide:has(.hint) > a:first-child { font-weight: 600 }
#jobs td.wide:has(.hint) > * + :not(p) { margin-left: 4px; font-size: 12px }
#jobs .wide ~ .wide .muted { font-size: 12px }
@media (min-width: 861px) {
  :is(#alerts, #attention) td.actions:empty { display: table-cell }
  #jobs .wide { width: 58% }
  #jobs .wide ~ .wide { width: 42% }
}
@media (max-width: 860px) {
  .tiles a { min-width: 68px; padding: 6px 10px }
  .tabs[aria-label^="Jobs that"] { gap: 0; font-size: 12px }
  .tabs[aria-label^="Jobs that"] a { padding-inline: 8px }
  #jobs th.wide:has(a) { width: auto }
  .tiles b { font-size: 18px; line-height: 24px }
  #jobs td.wide { order: 0; flex-basis: 85% }
  #jobs td.wide ~ .wide, :is(#alerts, #attention) td.wide { flex-basis: 100% }
}

"""###),
("keys.js", ###"""
// Keyboard shortcuts, and the preferences that this browser stores.

import { base } from "./base.js";

const root = document.documentElement;
const places = {
  o: "/", j: "/jobs", x: "/executions", s: "/schedules", e: "/events", q: "/queues", w: "/workers",
  m: "/modules", c: "/cluster",
};
let isGoing = false;

function step(by) {
  const rows = [...document.querySelectorAll("main tbody tr:has(a)")];
  const place = rows.indexOf(document.activeElement.closest("tr"));
  const row = rows[place < 0 ? 0 : place + by];
  (row?.querySelector("a.id") ?? row?.querySelector("a"))?.focus();
}

function onKey(event) {
  const isTyping = event.target.matches("input:not([type=checkbox]), textarea, select");
  if (isTyping || event.ctrlKey || event.metaKey || event.altKey || "nokeys" in root.dataset) return;
  const actions = {
    "/": () => document.getElementById("search").focus(),
    "?": () => document.getElementById("keys").togglePopover(),
    f: () => document.querySelector(".filter input:not([type=hidden])")?.focus(),
    j: () => step(1),
    k: () => step(-1),
  };
  const place = isGoing && places[event.key];
  isGoing = event.key === "g";
  if (!place && !actions[event.key]) return;
  event.preventDefault();
  if (place) location.assign(base + place);
  else actions[event.key]();
}

export function listenToKeys() {
  document.addEventListener("keydown", onKey);
  for (const box of document.querySelectorAll("[data-setting]")) {
    const name = box.dataset.setting;
    const apply = () => root.toggleAttribute(`data-${name}`, box.checked);
    box.addEventListener("change", apply);
    try {
      box.checked = localStorage.getItem(name) === "true";
      box.addEventListener("change", () => localStorage.setItem(name, box.checked));
    } catch {
      // Without storage, a preference applies only to this page.
    }
    apply();
  }
}

"""###),
("live.js", ###"""
// Refreshes the page by fetching it again and patching what has changed.

import { base } from "./base.js";
import { announce, element, keyOf, parse, patch, sleep } from "./dom.js";
import { reasonToHold, watchAim } from "./hold.js";
import { countTicks } from "./ticks.js";
import { localize } from "./time.js";

const main = document.querySelector("main");
const connection = document.getElementById("connection");
const held = document.getElementById("held");
const module = document.getElementById("module-switch")?.dataset.module ?? "";
// A page with static content, such as a form, refreshes only its status line, from this URL.
const stripOnly = `${base}/search`;
// The latest content, while updates are paused.
let waiting;
let tag;

const titlesOf = (table) => [...table.querySelectorAll("thead th")].map((head) => head.textContent);

// In a long list, rows stay in place while the user reads. A button applies added and removed rows.
function holdRows(old, fresh) {
  if (old.dataset.changes !== "held") return false;
  const rows = new Map([...old.querySelector("tbody").rows].map((row) => [keyOf(row), row]));
  const freshRows = [...fresh.querySelector("tbody").rows];
  const staying = freshRows.filter((row) => rows.has(keyOf(row)));
  const [arrived, gone] = [freshRows.length - staying.length, rows.size - staying.length];
  if (arrived + gone === 0) return false;
  // Empty columns are omitted, so the two tables may have different columns.
  const places = titlesOf(old).map((title) => titlesOf(fresh).indexOf(title));
  for (const row of staying) {
    for (const cell of rows.get(keyOf(row)).cells) {
      patch(cell, row.cells[places[cell.cellIndex]]?.cloneNode(true) ?? cell.cloneNode());
    }
  }
  let button = old.querySelector(".arrivals");
  if (!button) {
    old.prepend((button = element("button", { className: "arrivals main" })));
    button.dataset.key = "arrivals";
  }
  const more = arrived === freshRows.length && arrived >= 50 ? "+" : "";
  button.textContent = arrived ? `${arrived}${more} new` : `${gone} removed`;
  button.onclick = () => {
    patch(old, localize(fresh));
    countTicks();
    old.querySelector("tbody a")?.focus();
  };
  return true;
}

function change(page, fresh) {
  patch(page.querySelector("#strip"), fresh.getElementById("strip"));
  if (main.dataset.refresh === "0") return;
  patch(page.querySelector("main"), fresh.querySelector("main"), holdRows);
}

function apply() {
  const state = () => main.querySelector("[data-state]")?.dataset.state;
  const before = state();
  change(document, localize(waiting));
  waiting = undefined;
  held.hidden = true;
  // The selected step has started, and only a complete page contains its log.
  if (main.querySelector("#log:empty")) location.reload();
  countTicks();
  document.title = `${main.dataset.title} · Carillon`;
  if (state() !== before) announce(main.querySelector("[data-state]")?.textContent ?? "");
}

function offer() {
  // The Update button must not disappear from under the pointer either.
  if (!waiting || (!held.hidden && held.matches(":hover"))) return;
  const reason = reasonToHold((page) => change(page, localize(waiting).cloneNode(true)));
  if (!reason) return apply();
  // A condition that stops all work is announced immediately.
  const alarm = waiting.querySelector("#strip .callout b")?.textContent ?? "";
  const text = `Updates are paused ${reason}. ${alarm}`;
  if (held.hidden) announce(text);
  held.firstChild.textContent = text;
  held.hidden = false;
}

function report(kind, ...content) {
  if (connection.dataset.kind !== kind) connection.replaceChildren(...content);
  connection.dataset.kind = kind;
}

function reportLoss() {
  const here = location.pathname.slice(base.length) + location.search + location.hash;
  const links = [...document.querySelectorAll("#strip data")]
    .filter((node) => /^https?:\/\//.test(node.value))
    .flatMap((node) => [" ", element("a", { href: node.value + here }, node.textContent)]);
  const others = links.length ? [" Open this page on", ...links] : [];
  report("lost", "This node is not responding, so the page may be out of date.", ...others);
}

// Returns whether the node responded.
async function refresh() {
  // A run's page names the part that it shows, which the URL may leave to a default that changes.
  const page = document.getElementById("run")?.dataset.address ?? location.pathname + location.search;
  const address = main.dataset.refresh === "0" ? stripOnly : page;
  const headers = { "Carillon-Refresh": "1", "Carillon-Module": module };
  if (tag) headers["If-None-Match"] = tag;
  const signal = AbortSignal.timeout(20000);
  const response = await fetch(address, { headers, cache: "no-store", signal });
  if (response.status === 401) {
    const next = encodeURIComponent(location.pathname + location.search);
    const link = element("a", { href: `${base}/sign-in?next=${next}` }, "Sign in again");
    const isForm = main.querySelector("[data-form]");
    report("out", "Your session has expired. ", isForm ? "Submit the form to sign in again." : link);
  } else if (response.ok || response.status === 304) {
    if (response.ok) waiting = parse(await response.text());
    offer();
    tag = response.headers.get("ETag");
    report("");
    return true;
  } else {
    const why = parse(await response.text()).querySelector(".callout p")?.textContent;
    report(`${response.status}`, `The page could not be refreshed: ${why ?? response.statusText}`);
  }
  return false;
}

export async function keepCurrent() {
  watchAim();
  held.querySelector("button").onclick = apply;
  let timer;
  for (const type of ["pointerout", "focusout", "change"]) {
    addEventListener(type, () => {
      clearTimeout(timer);
      timer = setTimeout(offer, 400);
    });
  }
  for (let failures = 0; ; ) {
    const seconds = Number(main.dataset.refresh) || 5;
    // Refresh less often while updates are paused, because each trial lays the page out again.
    await sleep(1000 * Math.max(seconds, waiting ? 3 : 0, Math.min(failures, 10)));
    if (document.hidden || "still" in document.documentElement.dataset) continue;
    try {
      failures = (await refresh()) ? 0 : failures + 2;
    } catch {
      if ((failures += 1) > 1) reportLoss();
    }
  }
}

"""###),
("log.js", ###"""
// Loads the rest of the log on an execution's page: earlier lines above, and new lines below.

import { element, parse } from "./dom.js";
import { follow } from "./stream.js";
import { offsetAt } from "./time.js";

const log = document.getElementById("log");
const lines = document.getElementById("lines");
const state = document.getElementById("log-state");
const blockLines = 500;
const lineHeight = 18;
// A log of 16 MiB exceeds this only if its lines are very short. The download has all lines.
const maxLines = 400000;
const start = new Date(log.dataset.time || Date.now());
let offset = offsetAt(start);
const arrived = [];
// The hidden blocks, oldest first.
const passed = [];
const revealDelay = 400;
let revealTimer;
let isRevealDue = false;
let count = lines.querySelectorAll("time").length;
let attempt = `a${log.dataset.attempt}:`;
// The lines of a joint log name their own attempts.
const isJoint = log.dataset.attempt === "0";
let connection = "";

const viewLines = () => Math.ceil(Math.max(320, innerHeight - 300) / lineHeight) + 2;
const nextFrame = () => new Promise(requestAnimationFrame);

function shiftTimes(root, by = offset) {
  if (by === 0) return root;
  const two = (number) => String(number).padStart(2, "0");
  for (const { firstChild: text } of root.querySelectorAll("time")) {
    const minutes = (text.data.slice(0, 2) * 60 + Number(text.data.slice(3, 5)) + by + 2880) % 1440;
    text.replaceData(0, 5, `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}`);
  }
  return root;
}

// A block that is out of view is not laid out, so it gets an estimated height.
function sized(block) {
  block.style.containIntrinsicBlockSize = `auto ${block.childElementCount * lineHeight}px`;
  return block;
}

function showState() {
  const words = { live: "● Following", lost: "Reconnecting…", end: "" };
  const isFull = count >= maxLines && connection !== "end";
  let text = isFull ? "The log is too long to follow. Reload or download it." : words[connection] ?? "";
  if (connection === "end" && arrived.length) text = "Loading the last lines…";
  if (state.textContent !== text) state.textContent = text;
}

// Only the end of a burst is visible, so the other lines are hidden at first, and revealed together. Each
// frame that adds a block with `content-visibility` takes Chromium time in proportion to the whole log.
function pass(burst) {
  const last = lines.lastElementChild;
  if (last && log.scrollTop > -1) {
    last.remove();
    burst.unshift(...last.children);
  }
  // The block above the view will be laid out if the log stops here, so it is kept small.
  const near = burst.splice(-3 * viewLines());
  const previous = passed.at(-1)?.nextSibling === null ? passed.pop() : undefined;
  previous?.remove();
  burst.unshift(...(previous?.children ?? []));
  const open = passed.at(-1);
  if (open?.nextSibling === null) open.append(...burst.splice(0, blockLines - open.childElementCount));
  const add = (part) => passed.push(lines.appendChild(element("pre", { className: "passed" }, ...part)));
  while (burst.length) add(burst.splice(0, blockLines));
  add(near);
  revealTimer ??= setTimeout(requestReveal, revealDelay);
}

// Revealing gets a frame of its own.
function requestReveal() {
  isRevealDue = true;
  if (!arrived.length) drain();
}

// The newest block is revealed last. Until then, a margin in its place keeps the others out of view.
function reveal() {
  isRevealDue = false;
  for (const block of passed.splice(0, Math.max(1, passed.length - 1))) sized(block).className = "";
  revealTimer = passed.length ? setTimeout(requestReveal, revealDelay) : undefined;
}

// Removes the earlier states of a progress bar, by the rule of `isOverwritten` in LogText.swift.
function removeOverwritten(fresh) {
  const last = lines.lastElementChild?.lastElementChild;
  for (const piece of [last, ...fresh.querySelectorAll("[data-next]")]) {
    const next = piece === last ? fresh.firstElementChild : piece.nextElementSibling;
    if (!next?.id || next.id !== piece?.dataset.next) continue;
    const label = next.firstChild.textContent + (next.querySelector(".part")?.textContent ?? "");
    const hasText = next.textContent.slice(label.length).trim();
    const isRedrawn = "returned" in piece.dataset || "next" in next.dataset;
    if (!hasText || !isRedrawn || next.matches(".stderr") !== piece.matches(".stderr")) continue;
    piece.remove();
    if (piece === last) count -= 1;
  }
}

function append(markup) {
  const fresh = shiftTimes(parse(markup));
  removeOverwritten(fresh);
  count += fresh.childElementCount;
  const isSameAttempt = isJoint || fresh.lastElementChild.id.startsWith(attempt);
  for (const line of isSameAttempt ? [] : [...fresh.children]) {
    if (!line.id || line.id.startsWith(attempt)) continue;
    attempt = line.id.slice(0, line.id.indexOf(":") + 1);
    line.before(element("span", { className: "remark" }, `Attempt ${attempt.slice(1, -1)}\n`));
  }
  let block = lines.lastElementChild;
  if (fresh.childElementCount > 1.5 * viewLines()) {
    pass([...fresh.children].slice(0, -viewLines()));
    block = undefined;
  }
  if (!block || block.childElementCount + fresh.childElementCount > blockLines) {
    lines.append((block = element("pre")));
  }
  block.append(fresh);
  sized(block);
}

// Appends for only a few milliseconds in each frame, so that a burst does not freeze the page.
async function drain() {
  while (arrived.length || isRevealDue) {
    await nextFrame();
    if (isRevealDue) {
      reveal();
      continue;
    }
    const deadline = performance.now() + 6;
    do append(arrived.shift());
    while (arrived.length && performance.now() < deadline);
    showState();
  }
}

function showTarget() {
  const target = /^#\w*a\d+:\d+$/.test(location.hash) && document.getElementById(location.hash.slice(1));
  if (!target || target.classList.contains("target")) return;
  mark(target);
  target.scrollIntoView({ block: "center" });
}

function mark(line) {
  lines.querySelector("[aria-current]")?.removeAttribute("aria-current");
  lines.querySelector(".target")?.classList.remove("target");
  line.classList.add("target");
}

// The browser's search and selection work over the whole log only if all of it is in the page.
async function loadEarlier(link) {
  let address = link.dataset.more;
  // A live log needs capacity for new lines.
  while (address && count < (log.dataset.follow ? maxLines / 2 : maxLines)) {
    const response = await fetch(address);
    if (!response.ok || response.redirected) return;
    const blocks = (await response.text()).split(/(?=<pre>)/).filter(Boolean);
    for (const markup of blocks.reverse()) {
      await nextFrame();
      const block = shiftTimes(parse(markup)).firstElementChild;
      count += block.childElementCount;
      lines.prepend(sized(block));
    }
    showTarget();
    address = response.headers.get("Link")?.match(/<(.*)>/)[1];
    const [next, page] = [new URL(address ?? link, location).searchParams, new URL(link)];
    for (const name of ["before", "below"]) page.searchParams.set(name, next.get(name) ?? "");
    link.href = page;
  }
  if (!address) link.remove();
}

// A link to a line includes its attempt, which may differ from the one that the page shows. A line of a
// joint log includes its execution.
const [, part, wanted] = location.hash.match(/^#(\w*)a(\d+):/) ?? [];
const here = new URL(location);
const [name, value] = part ? ["part", here.pathname.split("/").at(-1)] : ["attempt", wanted];
if (wanted && (part ? !isJoint : wanted !== log.dataset.attempt) && !here.searchParams.has(name)) {
  here.searchParams.set(name, value);
  location.replace(here);
}
shiftTimes(lines);
document.addEventListener("zonechange", () => {
  shiftTimes(lines, offsetAt(start) - offset);
  offset = offsetAt(start);
});
for (const block of lines.children) sized(block);
showTarget();
if (!location.hash) lines.querySelector("[aria-current]")?.scrollIntoView({ block: "center" });
const wrap = document.getElementById("wrap");
wrap.addEventListener("change", () => lines.classList.toggle("unwrapped", !wrap.checked));
lines.addEventListener("click", ({ target }) => {
  if (target.nodeName !== "TIME") return;
  mark(target.parentElement);
  const page = document.getElementById("run").dataset.address;
  history.replaceState(null, "", `${page}#${target.parentElement.id}`);
});
if (log.dataset.follow) {
  follow(log, {
    receive: (markup) => arrived.push(markup) === 1 && !isRevealDue && drain(),
    isWanted: () => count < maxLines && arrived.length < 200,
    onState: (news) => {
      connection = news;
      if (news === "end") delete log.dataset.follow;
      showState();
    },
  });
}
const earlier = document.getElementById("earlier");
// If loading fails, the link remains, so the user can still open the earlier lines.
if (earlier) loadEarlier(earlier).catch(() => {});

"""###),
("main.js", ###"""
// Starts the scripts that the page needs. Every page is also readable without JavaScript.

import { startHeader } from "./header.js";
import { listenToKeys } from "./keys.js";
import { keepCurrent } from "./live.js";
import { listenToMenus } from "./menus.js";
import { listenToTicks } from "./ticks.js";
import { localize } from "./time.js";

// `clusterctl console` puts a ticket after the `#`, so it never reaches a server or a log.
function signIn(form) {
  const ticket = new URLSearchParams(location.hash.slice(1)).get("ticket");
  if (!ticket) {
    // Keep the fragment, so that a link to a log line still works after signing in.
    form.action += location.hash;
    return;
  }
  history.replaceState(null, "", location.pathname + location.search);
  form.elements._token.value = ticket;
  form.submit();
}

async function copyLink({ target }) {
  if (!target.matches("[data-copy-link]")) return;
  await navigator.clipboard.writeText(location.href);
  document.getElementById("notice").textContent = "Link copied.";
}

// Restores the scroll position when a row's action returns to this page.
function keepPlace() {
  // The action may go through a confirmation form, which must not discard the position.
  if (document.querySelector("[data-form]")) return;
  const address = location.pathname + location.search;
  const remember = ({ target }) => {
    const key = target.closest("tr")?.dataset.key;
    if (key) sessionStorage.setItem("place", JSON.stringify({ address, key, top: scrollY }));
  };
  addEventListener("submit", remember);
  addEventListener("click", (event) => event.target.matches("a.button") && remember(event));
  const place = JSON.parse(sessionStorage.getItem("place"));
  sessionStorage.removeItem("place");
  if (place?.address !== address) return;
  scrollTo(0, place.top);
  document.querySelector(`tr[data-key="${CSS.escape(place.key)}"] a`)?.focus({ preventScroll: true });
}

// Scrolls a graph that is wider than the screen to its failed step, or else to a running step.
function revealStep(graph) {
  const step = graph.querySelector(".step.failed") ?? graph.querySelector(".step.running");
  if (!step) return;
  const [box, frame] = [step.getBoundingClientRect(), graph.getBoundingClientRect()];
  graph.scrollBy(box.left - frame.left - (frame.width - box.width) / 2, 0);
}

function revealLane(lane) {
  const list = document.getElementById("lanes");
  const isHidden = lane.offsetTop + lane.offsetHeight > list.clientHeight;
  if (isHidden) list.scrollTop = lane.offsetTop - list.clientHeight / 2;
}

localize(document);
document.querySelectorAll(".flow").forEach(revealStep);
addEventListener("toggle", ({ target }) => target.querySelectorAll(".flow").forEach(revealStep), true);
document.querySelectorAll(".lane[aria-current]").forEach(revealLane);
document.querySelectorAll("[data-sign-in]").forEach(signIn);
try {
  // The next user of this tab must not receive the drafts of the previous one.
  addEventListener("submit", ({ target }) => target.matches("[action$=sign-out]") && sessionStorage.clear());
  keepPlace();
} catch {
  // Without storage, the page opens at the top.
}
if (document.getElementById("strip")) {
  startHeader();
  listenToTicks();
  listenToKeys();
  listenToMenus();
  keepCurrent();
  document.addEventListener("click", copyLink);
}
if (document.getElementById("log")) import("./log.js");
if (document.querySelector("#stream[data-follow]")) import("./events.js");
if (document.querySelector("[data-form]")) import("./forms.js");
if (document.querySelector(".search-bar")) import("./search.js");
for (const picker of document.querySelectorAll(".picker")) {
  import("./moments.js").then(({ placeMoments }) => placeMoments(picker));
}

"""###),
("matches.css", ###"""
/* The lines that a log search has found, by run */
.matches { margin-top: 16px; border: 1px solid var(--line); border-radius: var(--radius); background: var(--page) }
.matches h2 {
  display: flex; flex-wrap: wrap; align-items: center; gap: 4px 12px; padding: 8px 12px;
  border-bottom: 1px solid var(--line); font-size: 14px; font-weight: 400;
}
.matches ol { padding: 4px 0; list-style: none }
.matches li a {
  display: flex; align-items: baseline; gap: 0 12px; padding: 3px 12px; color: inherit;
  font: 12px/18px var(--mono); text-decoration: none; outline-offset: -2px;
}
.matches li a:hover { background: var(--panel) }
.matches time { color: var(--muted) }
.matches li .muted { flex: none; max-width: 100% }
.matches code { flex: 1 1 0; min-width: 0; white-space: pre-wrap }
.matches mark {
  border-radius: 2px; background: color-mix(in srgb, #f5b800 35%, transparent); color: inherit; font-weight: 700;
}
.matches .stderr a { box-shadow: inset 3px 0 var(--failed) }
.matches + .callout { margin-top: 16px }
@media (max-width: 860px) {
  .matches li a { flex-wrap: wrap; padding-block: 6px }
  .matches code { flex-basis: 100% }
}

"""###),
("menus.css", ###"""
/* Menus: a button that opens a list of actions or settings */
.menu { position: relative; margin: 0 }
.menu > summary {
  display: flex; align-items: center; gap: 8px; min-height: 32px; padding: 5px 12px;
  border: 1px solid var(--edge); border-radius: 6px; background: var(--page);
  font-weight: 400; white-space: nowrap; list-style: none; user-select: none;
}
.menu > summary::-webkit-details-marker { display: none }
.menu > summary::after {
  content: ""; flex: none; width: 6px; height: 6px; margin-top: -3px; rotate: 45deg;
  border: solid; border-width: 0 1.5px 1.5px 0;
}
.menu > summary:hover, .menu[open] > summary { background: var(--panel) }
td .menu > summary { min-height: 24px; padding: 1px 8px; font-size: 12px }
.menu > div {
  position: absolute; z-index: 4; right: 0; width: max-content; min-width: 180px; max-width: 320px;
  max-height: 70vh; margin-top: 4px; padding: 4px; overflow: auto;
}
.menu:not([open]) > div { display: none }
details.menu > div :is(a, button) {
  display: block; width: 100%; min-height: 32px; padding: 6px 12px; border: 0; border-radius: 4px;
  background: none; color: inherit; font-size: 14px; font-weight: 400; line-height: 20px;
  text-align: left; text-decoration: none; white-space: normal; outline-offset: -2px;
}
details.menu > div :is(a, button):is(:hover, [aria-current]) { background: var(--panel) }
details.menu > div [aria-current] { font-weight: 600 }
details.menu > div .destructive { color: var(--failed) }
.menu > div > :not(.destructive) + .destructive {
  margin-top: 9px; border-radius: 0 0 4px 4px; box-shadow: 0 -4px var(--page), 0 -5px var(--line);
}
@media (pointer: coarse) {
  .menu > summary, td .menu > summary, details.menu > div :is(a, button) {
    min-height: 44px; align-content: center;
  }
}
@media (min-width: 861px) { .heading > .actions { margin-left: auto } }
/* On a narrow screen, the button can be anywhere in its row, so the list spans the row. */
@media (max-width: 860px) {
  .menu { position: static }
  .heading, .callout, .context, .filter, tbody tr { position: relative }
  .context .menu > div { margin-inline: var(--gutter) }
  .menu > div { inset-inline: 0; width: auto; min-width: 0; max-width: none }
  .heading .menu > summary { padding-inline: 8px; font-size: 12px }
}

"""###),
("menus.js", ###"""
// Menus are <details> elements, so they open without JavaScript. This adds the usual ways to close them,
// and the arrow keys.

const openMenus = () => [...document.querySelectorAll(".menu[open]")];

function closeOthers({ target }) {
  // A click on a menu's padding moves the focus to the surrounding <main>.
  if (target.matches?.("main:has(.menu:hover)")) return;
  for (const menu of openMenus()) menu.open = menu.contains(target);
}

function onKey(event) {
  const menu = event.target.closest(".menu") ?? openMenus()[0];
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (event.key === "Escape" && menu?.open) {
    menu.open = false;
    menu.querySelector("summary").focus();
  } else if (by && menu && !event.target.matches("select")) {
    event.preventDefault();
    menu.open = true;
    const items = [...menu.querySelectorAll("a, button, input, select")].filter((it) => it.offsetParent);
    const index = items.indexOf(event.target);
    items.at(index < 0 ? Math.min(by, 0) : (index + by) % items.length)?.focus();
  }
}

export function listenToMenus() {
  addEventListener("pointerdown", closeOthers);
  addEventListener("focusin", closeOthers);
  addEventListener("keydown", onKey);
  // The Back button must not return to an open menu.
  addEventListener("pagehide", () => openMenus().forEach((menu) => (menu.open = false)));
}

"""###),
("moments.js", ###"""
// Time pickers in the page's zone. Each sends the UTC offset of its own date, not that of today.

import { offsetAt, zone } from "./time.js";

const [minute, day] = [60e3, 86400e3];
const placed = new WeakSet();

// Around a clock change, a repeated time means its first occurrence, and a skipped time moves forward.
function offsetOf(wall) {
  const around = [wall - day, wall + day].map((time) => offsetAt(new Date(time)));
  return around.find((offset) => offsetAt(new Date(wall - offset * minute)) === offset) ?? around[0];
}

function nextMorning() {
  const six = 360 * minute;
  const wall = Math.ceil((Date.now() + offsetAt(new Date()) * minute - six) / day) * day + six;
  return wall - offsetOf(wall) * minute;
}

function place(input) {
  const offset = input.form.elements[`${input.name}.offset`];
  const wall = () => Date.parse(`${input.value}Z`);
  const show = (time = wall() - offset.value * minute) => {
    input.nextElementSibling.textContent = zone();
    if (Number.isNaN(time)) return;
    offset.value = offsetAt(new Date(time));
    input.value = new Date(time + offset.value * minute).toISOString().slice(0, 19);
  };
  const isUntouched = !input.value && offset.value === "";
  show(isUntouched && input.dataset.suggests === "morning" ? nextMorning() : undefined);
  input.addEventListener("input", () => (offset.value = Number.isNaN(wall()) ? 0 : offsetOf(wall())));
  document.addEventListener("zonechange", () => show());
  placed.add(input);
}

// Returns whether any picker has a value.
export function placeMoments(root) {
  const inputs = [...root.querySelectorAll("[type=datetime-local]")];
  inputs.filter((input) => !placed.has(input)).forEach(place);
  return inputs.some(({ value }) => value);
}

"""###),
("offers.js", ###"""
// Shows the suggestions for a field as buttons below it.

import { element } from "./dom.js";

const maxShown = 8;
// With more suggestions, a single-value field uses only the browser's own drop-down list.
const maxButtons = 100;

export function showOffers(list) {
  const input = list.previousElementSibling;
  const { separator } = list.dataset;
  const options = [...list.options];
  const chosen = () => {
    const parts = separator ? input.value.split(separator[0]) : [input.value];
    return parts.map((part) => part.trim()).filter(Boolean);
  };
  const toggle = (value) => {
    const others = separator ? chosen().filter((one) => one !== value) : [];
    input.value = (chosen().includes(value) ? others : [...others, value]).join(separator);
    input.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const buttons = options.map(({ value, text }) =>
    element("button", { type: "button", value, onclick: () => toggle(value) }, text || value),
  );
  const more = element("button", { type: "button", className: "plain" });
  const row = element("div", { className: "offers" }, ...buttons, more);
  let limit = maxShown;
  const update = () => {
    const module = input.form.elements.module?.value.trim();
    let count = 0;
    options.forEach((option, place) => {
      option.disabled = (option.dataset.module ?? module) !== module;
      buttons[place].hidden = option.disabled || (count += 1) > limit;
      buttons[place].ariaPressed = chosen().includes(option.value);
    });
    more.hidden = count <= limit;
    more.textContent = `${count - maxShown} more`;
    row.hidden = !count || (!separator && count > maxButtons);
  };
  more.onclick = () => {
    limit = Infinity;
    update();
    buttons.filter(({ hidden }) => !hidden)[maxShown].focus();
  };
  input.form.addEventListener("input", update);
  update();
  list.after(row);
}

"""###),
("presets.js", ###"""
// Turns the choices of the cron builder into an expression, and back.

export const dayNames = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
export const allDays = [1, 2, 3, 4, 5, 6, 7];

const macros = new Map([
  ["@hourly", "0 * * * *"],
  ["@daily", "0 0 * * *"],
  ["@weekly", "0 0 * * 0"],
  ["@monthly", "0 0 1 * *"],
]);
const isWithin = (text, min, max) => /^\d\d?$/.test(text) && text >= min && text <= max;
// A cron step restarts every hour, so only divisors of 60 give equal intervals.
const dividesHour = (minutes) => minutes < 60 && 60 % minutes === 0;

function dayNumber(text) {
  if (isWithin(text, 0, 7)) return Number(text);
  const place = dayNames.findIndex((name) => name.toLowerCase() === text.toLowerCase());
  return place < 0 ? NaN : (place + 1) % 7;
}

// Monday is 1 and Sunday is 7. Returns undefined for anything but days and ascending ranges.
function readDays(field) {
  const days = new Set();
  for (const term of field.split(",")) {
    const [first, last = first, ...more] = term.split("-").map(dayNumber);
    if (more.length || !(first <= last)) return undefined;
    for (let day = first; day <= last; day += 1) days.add(day || 7);
  }
  return [...days].sort();
}

function writeDays(days) {
  if (days.length === 7) return "*";
  const numbers = days.map((day) => day % 7).sort();
  const names = numbers.map((day) => dayNames.at(day - 1).toUpperCase());
  const isRange = days.length > 2 && numbers.at(-1) - numbers[0] === days.length - 1;
  return isRange ? `${names[0]}-${names.at(-1)}` : names.join(",");
}

// An expression that no preset matches exactly is "custom".
export function read(text) {
  const custom = { preset: "custom" };
  if (!text) return { preset: "none" };
  const [, span] = text.match(/^@every ([1-9]\d{0,2})m$/) ?? [];
  if (span && !dividesHour(span)) return { preset: "minutes", every: span };
  const fields = (macros.get(text) ?? text).split(/\s+/);
  const [minute, hour, day, month, weekday] = fields;
  if (fields.length !== 5 || month !== "*") return custom;
  if (hour + day + weekday === "***") {
    const [step, every = 1] = minute.match(/^\*(?:\/(\d+))?$/) ?? [];
    if (step && dividesHour(every)) return { preset: "minutes", every };
    return isWithin(minute, 0, 59) ? { preset: "hourly", minute } : custom;
  }
  if (!isWithin(minute, 0, 59) || !isWithin(hour, 0, 23)) return custom;
  const time = `${hour.padStart(2, "0")}:${minute.padStart(2, "0")}`;
  if (day !== "*") {
    const isPlain = weekday === "*" && (day === "L" || isWithin(day, 1, 31));
    return isPlain ? { preset: "monthly", time, day: Number(day) || day } : custom;
  }
  const days = weekday === "*" ? allDays : readDays(weekday);
  return days ? { preset: days.length === 7 ? "daily" : "weekly", time, days } : custom;
}

export function write({ preset, every, minute, time, days, day }) {
  const clock = time.split(":").map(Number).reverse().join(" ");
  switch (preset) {
    case "none":
      return "";
    case "minutes":
      return dividesHour(every) ? `*${every > 1 ? `/${every}` : ""} * * * *` : `@every ${every}m`;
    case "hourly":
      return `${minute} * * * *`;
    case "monthly":
      return `${clock} ${day} * *`;
    default:
      return `${clock} * * ${writeDays(days)}`;
  }
}

"""###),
("runs.css", ###"""
/* A run's page: its parts beside the selected part's log. Both scroll within one screen. */
#run { display: flex; align-items: start; gap: 16px; margin: 12px 0; --height: max(420px, 100vh - 220px) }
#callouts:not(:empty) + #run { --height: max(400px, 100vh - 310px) }
#output { display: flex; flex: 1; flex-direction: column; gap: 6px; max-height: var(--height); margin: 0 }
#output > * { flex: none }
#output > :empty:not(#log) { display: none }
#output > :is(.heading, .tabs, .empty) { margin: 0 }
#output h2 .badge { margin-left: 4px; line-height: 20px }
#output [data-key=about] { max-height: 64px; overflow: auto }
#output #log { flex: 0 1 auto; min-height: 36px; max-height: none }
#log-tools .filter { flex: 1 1 160px; margin: 0 }
#log-tools .filter input { font-family: inherit }
#log-state:empty { display: none }
#log-tools .button { font-size: 12px }
#log:not([data-follow]) #lines:empty::before { content: "No output." }
#later { padding: 4px 12px }
#lines [aria-current] { background: color-mix(in srgb, var(--waiting) 18%, transparent); outline: none }
h1 .muted { font-size: 14px; font-weight: 400 }
h1 .muted time { margin-left: 4px }
td .muted > .id { color: inherit }
#views { margin: 12px 0 }

/* The list of parts. A row's bar and duration have fixed widths, so that they line up at every depth. */
#lanes {
  position: relative; flex: 0 0 clamp(300px, 33%, 440px); min-width: 0; max-height: var(--height);
  padding: 4px; overflow: auto; border: 1px solid var(--line); border-radius: var(--radius);
  background: var(--page);
}
#lanes div { margin-left: 13px; padding-left: 2px; border-left: 1px solid var(--line) }
#lanes .tabs { gap: 2px; margin: 4px; font-size: 12px }
#lanes .tabs a { padding: 2px 6px }
#lanes .hint { padding: 8px }
.lane {
  display: grid; grid-template-columns: minmax(0, 1fr) clamp(64px, 10vw, 150px) 64px; align-items: center;
  gap: 8px; min-height: calc(var(--row) - 4px); padding: 2px 8px; border-radius: 6px;
  color: inherit; text-decoration: none; outline-offset: -2px;
}
.lane:hover { background: var(--panel) }
.lane[aria-current] {
  background: color-mix(in srgb, var(--link) 10%, var(--page)); box-shadow: inset 3px 0 var(--link);
}
.lane[aria-current] bdi { font-weight: 600 }
.lane > :first-child { overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
.lane > :first-child .muted { font-size: 12px }
.lane > :last-child {
  color: var(--muted); font-size: 12px; line-height: 14px; text-align: right; overflow-wrap: normal;
}
.lane span > svg {
  width: 12px; height: 12px; margin-right: 2px; vertical-align: -1px; fill: none; stroke: var(--tone);
  stroke-width: 1.8; stroke-linecap: round; stroke-linejoin: round;
}
.lane > svg { width: 100%; height: 8px; border-radius: 2px; fill: var(--tone) }
.lane .wait { fill: color-mix(in srgb, var(--edge) 40%, var(--page)) }
@media (max-width: 860px) {
  #run { flex-direction: column; align-items: stretch }
  #lanes { flex: none; max-height: 36vh }
  #output { flex: none; max-height: none }
  #output #log { max-height: 60vh }
  #output [data-key=about] { max-height: none }
  #log-tools .filter { flex-basis: 100% }
  .lane { grid-template-columns: minmax(0, 1fr) 24vw 64px }
}

"""###),
("schedules.css", ###"""
/* The cron builder */
.cron-builder { display: flex; flex-wrap: wrap; gap: 12px 16px }
.cron-builder > :is(:first-child, .cron, .hint) { flex-basis: 100% }
.cron-builder > label { display: grid; justify-items: start; gap: 4px; font-weight: 600 }
.cron-builder > label > * { min-width: 96px; height: 32px; font-weight: 400 }
.cron-builder > :is([hidden], :empty), .cron-builder ~ .field[hidden] { display: none }
.cron-builder input:invalid { border-color: var(--failed) }
.cron-buttons { display: flex; flex-wrap: wrap; gap: 4px; min-width: 0; margin: 0; padding: 0; border: 0 }
.cron-buttons legend { padding: 0 0 4px; font-weight: 600 }
.cron-buttons label { position: relative }
.cron-buttons label input {
  position: absolute; width: 100%; height: 100%; margin: 0; opacity: 0; cursor: pointer;
}
.cron-buttons span {
  display: block; min-width: 42px; padding: 5px 10px; border: 1px solid var(--edge); border-radius: 6px;
  background: var(--page); text-align: center;
}
.cron-buttons [type=checkbox] + span { padding-inline: 4px }
.cron-buttons :hover + span { background: var(--panel) }
.cron-buttons :checked + span { border-color: var(--link); background: var(--link); color: var(--page) }
.cron-buttons :focus-visible + span { outline: 2px solid var(--link); outline-offset: 2px }
@media (forced-colors: active) { .cron-buttons :checked + span { border: 3px solid Highlight } }
@media (pointer: coarse) { .cron-buttons span { padding-block: 11px } }

/* The list */
.schedule-search { display: flex; flex-wrap: wrap; align-items: center; gap: 8px 16px }
.schedule-search :is(.tabs, .filter) { margin: 0 }
.schedule-search .filter { flex: 1 1 300px }
.schedule-search .problem { flex-basis: 100% }

/* The next 24 hours */
.timeline {
  --hours: 25; display: grid; grid-template-columns: fit-content(160px) minmax(0, 1fr); column-gap: 12px;
  margin-top: 8px; font-size: 12px;
}
.timeline[data-hours="24"] { --hours: 24 }
.timeline > span { align-self: center; overflow: hidden; text-overflow: ellipsis; white-space: nowrap }
.timeline .corner { align-self: end; color: var(--muted) }
.timeline :is(nav, .clock) { display: grid; grid-template-columns: repeat(var(--hours), minmax(0, 1fr)) }
.timeline nav a {
  position: relative; display: grid; padding-left: 3px; border-left: 1px solid var(--line);
  color: var(--muted); text-decoration: none; white-space: nowrap;
}
.timeline time { font-size: 11px }
.timeline nav b { color: var(--link) }
.timeline nav a:hover { background: var(--panel) }
.timeline nav a[aria-current], .timeline [aria-current] b { background: var(--link); color: var(--page) }
.timeline > svg {
  width: 100%; height: 24px; border-top: 1px solid var(--line);
  background: linear-gradient(to right, var(--line) 1px, transparent 0) 0 / calc(100% / var(--hours));
}
.timeline rect { fill: var(--tone); stroke: var(--tone) }
.timeline rect.quiet { fill: var(--page) }
.timeline a:hover rect { stroke-width: 3 }
.timeline text { fill: var(--muted); font-size: 11px }
.timeline .clock { display: none; grid-column: 2; color: var(--muted) }
.timeline .clock time { padding: 4px 0 0 2px; border-left: 1px solid var(--edge) }
.timeline .legend {
  display: flex; flex-wrap: wrap; grid-column: 1 / -1; gap: 0 16px; margin-top: 8px; color: var(--muted);
}
.timeline .legend span::before {
  content: ""; display: inline-block; width: 7px; height: 7px; margin-right: 6px;
  border: 1px solid var(--tone); border-radius: 2px; background: var(--tone);
}
.timeline .legend .quiet::before { background: none }
@media (max-width: 1150px) {
  .timeline { grid-template-columns: fit-content(88px) minmax(0, 1fr) }
  .timeline :is(.corner, nav) { grid-column: 1 / -1 }
  .timeline nav[aria-label] {
    grid-template-columns: repeat(auto-fill, minmax(44px, 1fr)); gap: 2px; margin-bottom: 12px;
  }
  .timeline nav a {
    padding: 2px; border: 0; border-radius: 4px; background: var(--panel); text-align: center;
  }
  .timeline .clock { display: grid }
  .timeline text { display: none }
}

/* The states of a month's times */
.time-calendar { max-width: 760px }
.time-calendar nav { display: flex; justify-content: space-between; margin-bottom: 8px }
.time-calendar .days { display: grid; grid-template-columns: repeat(7, minmax(0, 1fr)); gap: 4px }
.time-calendar .days > b { color: var(--muted); font-size: 12px; font-weight: 600; text-align: center }
.time-calendar label {
  position: relative; display: flex; flex-wrap: wrap; align-content: start; align-items: center;
  gap: 0 4px; min-height: 58px; padding: 4px 6px; border: 1px solid var(--line); border-radius: 6px;
  background: color-mix(in srgb, var(--tone) 8%, var(--page)); color: var(--tone); font-size: 12px;
}
.time-calendar label.blank { --tone: var(--muted); background: none }
.time-calendar label.owed { border-color: var(--tone); font-weight: 600 }
.time-calendar label:has(input) { cursor: pointer }
.time-calendar label:has(:checked) { outline: 2px solid var(--link); outline-offset: -1px }
.time-calendar label > :is(em, small) { flex-basis: 100%; font-size: 12px }
.time-calendar label > em { color: var(--text); font-style: normal; font-weight: 400 }
.time-calendar label > input { position: absolute; top: 5px; right: 5px; margin: 0 }
.time-calendar .actions { display: flex; flex-wrap: wrap; align-items: center; gap: 8px; margin: 12px 0 }
@media (max-width: 700px) {
  .time-calendar .days { gap: 2px }
  .time-calendar label { padding: 3px }
  .time-calendar label > span { display: none }
  .time-calendar label > small { overflow-wrap: anywhere; font-size: 10px }
  .time-calendar label > input { top: 4px; right: 3px }
}

"""###),
("search.css", ###"""
/* The controls above executions and events */
.search-bar { display: flex; flex-wrap: wrap; align-items: end; gap: 8px; margin: 12px 0 }
.search-bar > div { display: grid; grid-template-columns: minmax(0, 1fr); flex: 1 1 130px; min-width: 0 }
.search-bar > div > :first-child { color: var(--muted); font-size: 12px }
.search-bar :is(select, input:not([type=checkbox])) { width: 100%; height: 32px }
.search-bar > .words { flex: 6 1 300px }
.search-bar > .between { position: relative; flex-basis: 220px }
.between > span { position: absolute; right: 0; color: var(--muted); font-size: 12px }
.search-bar > label { padding: 6px 4px }
.search-bar > hr { flex-basis: 100%; margin: -4px 0; border: 0 }
.search-bar:not(:has([name=time] [value=between]:checked)) .between { display: none }
.by-state { display: flex; flex-wrap: wrap; gap: 4px 20px; margin-top: 4px; padding: 0; list-style: none }
#events td.named { max-width: 420px }
/* A streamed table has all its columns. Key and Triggered stay hidden until they have a value. */
[data-follow] #events:not(:has(td:nth-child(4) > *)) tr > :nth-child(4),
[data-follow] #events:not(:has(td:nth-child(6) > *)) tr > :nth-child(6) { display: none }

/* Search results */
.hits, .flow { border: 1px solid var(--line); border-radius: var(--radius); background: var(--page) }
.hits { padding: 0; list-style: none }
.hits li { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 12px; padding: 8px 12px }
.hits li + li { border-top: 1px solid var(--line) }
.hits a:first-child { min-width: 200px }
.hits li > a:not(:first-child) { margin-left: auto }

/* The graph of events and jobs */
.flow { margin-top: 8px; overflow-x: auto; scrollbar-width: thin }
.flow svg { display: block }
.flow a { text-decoration: none }
.flow rect { fill: var(--panel); stroke: var(--edge) }
.flow .signal rect { fill: color-mix(in srgb, var(--link) 9%, var(--page)); stroke: var(--link) }
.flow a:hover rect { stroke-width: 2 }
.flow text { fill: var(--text); font-size: 13px; text-anchor: middle }
.flow text + text { fill: var(--muted); font-size: 11px }
.flow [data-state=failing] rect { stroke: var(--failed); stroke-width: 2 }
.flow [data-state=failing] text { fill: var(--failed) }
.flow [data-state=disabled] rect { fill: var(--page); stroke-dasharray: 3 }
.flow .arrow { color: var(--edge); fill: currentColor }
.flow .back { color: var(--waiting) }
.flow path:first-of-type { fill: none; stroke: currentColor; stroke-width: 1.5; stroke-linejoin: round }
.flow .if path { stroke-dasharray: 4 3 }
#starts td { white-space: normal; line-height: 26px }
@media (max-width: 860px) {
  .search-bar > hr { display: none }
  #stream .named a { display: inline-block; padding-block: 2px }
  #executions td:has(.narrow) { flex: 1 1 calc(100% - 160px) }
  #starts td { flex-basis: 100% }
  #events td.named { max-width: 100%; white-space: normal }
}

"""###),
("search.js", ###"""
// The controls above executions, events and log searches: times in the page's zone, and suggestions of jobs.

import { element } from "./dom.js";
import { placeMoments } from "./moments.js";
import { offsetAt } from "./time.js";

const form = document.querySelector(".search-bar");
const { job, time, filter } = form.elements;

placeMoments(form);

// Keep unused controls out of the URL.
form.addEventListener("formdata", ({ formData }) => {
  if (!filter) return;
  const [, day, clock = "00:00"] = filter.value.match(/(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d))?/) ?? [];
  const wall = day ? Date.parse(`${day}T${clock}Z`) : NaN;
  formData.set("filter.offset", Number.isNaN(wall) ? "" : offsetAt(wall - offsetAt(wall) * 60e3));
  for (const [name, value] of [...formData]) {
    if (!value || (time.value !== "between" && /^(from|until)/.test(name))) formData.delete(name);
  }
});

let timer;
async function suggest() {
  const module = form.elements.module?.value ?? document.getElementById("module-switch")?.dataset.module;
  const query = new URLSearchParams({ q: job.value, module: module ?? "" });
  try {
    const response = await fetch(`${job.list.dataset.from}?${query}`);
    const names = response.ok && !response.redirected ? (await response.text()).split("\n") : [];
    if (job.value !== query.get("q")) return;
    job.list.replaceChildren(...names.filter(Boolean).map((value) => element("option", { value })));
  } catch {
    // Suggestions are optional, because the user can still type a name.
  }
}
job?.addEventListener("focus", suggest);
job?.addEventListener("input", () => {
  clearTimeout(timer);
  timer = setTimeout(suggest, 150);
});

"""###),
("steps.js", ###"""
// Enhances the step editor. The node still edits the list of steps, but the page is not reloaded.

import { announce, element, patchChildren } from "./dom.js";

const nameOf = (card) => card.querySelector("[data-part=name] input").value.trim();
const needsField = (card) => card.querySelector("[data-part=needs] input");
const needsOf = (card) => needsField(card).value.split(/[\s,]+/).filter(Boolean);
const cards = () => [...document.querySelectorAll(".step-card")];
// With more steps, their names are typed instead.
const maxButtons = 24;

// Shows the other steps as buttons below each "Depends on" field.
function offerNeeds() {
  const all = cards();
  const names = all.length > maxButtons ? [] : [...new Set(all.map(nameOf).filter(Boolean))];
  for (const card of all) {
    const buttons = names
      .filter((name) => name !== nameOf(card))
      .map((name) => {
        const button = element("button", { type: "button", value: name }, name);
        button.dataset.key = name;
        button.ariaPressed = needsOf(card).includes(name);
        return button;
      });
    const fresh = element("div", { className: "offers" }, ...buttons);
    const row = card.querySelector(".offers");
    if (row) patchChildren(row, fresh);
    else needsField(card).after(fresh);
  }
}

function toggleNeed(card, name) {
  const others = needsOf(card).filter((one) => one !== name);
  needsField(card).value = (needsOf(card).includes(name) ? others : [...others, name]).join(", ");
  needsField(card).dispatchEvent(new Event("input", { bubbles: true }));
}

// Shows the effect of a rename in the other cards. The node would make the same change.
function followRename(card) {
  const shown = card.querySelector("[name$='.shown']");
  const [old, name] = [shown.value, nameOf(card)];
  if (!name) return;
  shown.value = name;
  if (!old || cards().map(nameOf).includes(old)) return;
  for (const other of cards()) {
    const renamed = needsOf(other).map((need) => (need === old ? name : need));
    if (needsOf(other).includes(old)) needsField(other).value = renamed.join(", ");
    const list = other.querySelector("[data-part=for_each] input");
    const [, root, step, ...rest] = list.value.trim().split("/");
    if (["results", "outputs"].includes(root) && step === old) list.value = ["", root, name, ...rest].join("/");
    const undoes = other.querySelector("[data-part=undoes] input");
    if (!["none", "all"].includes(undoes.value)) {
      undoes.value = undoes.value.replace(/[^\s,]+/g, (one) => (one === old ? name : one));
    }
    for (const field of other.querySelectorAll("[data-part=condition] input, [data-part=inputs] textarea")) {
      field.value = field.value.replace(/"[^"]*"|'[^']*'|\w[\w.-]*/g, (word) => {
        const path = word.split(".");
        if (["results", "outputs"].includes(path[0]) && path[1] === old) path[1] = name;
        return path.join(".");
      });
    }
  }
  offerNeeds();
}

// A cleanup step without dependencies covers the whole flow, so it drops the one that "Add step" set.
function followWhen(card, isCleanup) {
  const needs = needsField(card);
  if (card.querySelector("[name$='.stored']").value || !["", needs.defaultValue].includes(needs.value)) return;
  needs.value = isCleanup ? "" : needs.defaultValue;
  offerNeeds();
}

// Copies the errors of a preview into the cards, without touching what the user is typing.
export function showStepProblems(page) {
  for (const fresh of page.querySelectorAll("#steps-problem, .step-order, .step-title, .step-card [id$=-about]")) {
    const old = document.getElementById(fresh.id);
    if (!old) continue;
    const isWrong = Boolean(fresh.querySelector(".problem"));
    patchChildren(old, fresh);
    const control = fresh.id.endsWith("-about") && document.getElementById(fresh.id.slice(0, -6));
    if (control) control.ariaInvalid = isWrong ? "true" : null;
    if (isWrong) for (const fold of ["details", ".step-card"]) old.closest(fold)?.toggleAttribute("open", true);
  }
  const box = document.querySelector(`#step-graph [href="#${document.activeElement.closest(".step-card")?.id}"]`);
  box?.closest(".flow").scrollTo({ left: box.getCTM().e - 200 });
}

// `redraw` sends a button's action, and returns the new editor.
export function enhanceSteps(form, redraw) {
  async function press(button) {
    const fresh = await redraw(button.value);
    // An ordinary submission shows why the request failed, and keeps the input.
    if (!fresh) return form.requestSubmit(button);
    offerNeeds();
    const card = document.getElementById(`step-${button.dataset.step}`) ?? fresh;
    if (!button.value.startsWith("remove")) card.open = true;
    const [action] = button.value.split(" ");
    const again = ["up", "down"].includes(action) && card.querySelector(`[value^="${action} "]`);
    (again || card.querySelector(card.open ? "[data-part=name] input" : "summary, [data-step]")).focus();
    announce({ add: "Step added.", remove: "Step removed." }[action] ?? "Step moved.");
  }
  form.addEventListener("click", (event) => {
    const { target } = event;
    if (target.closest(".step-card .offers button")) {
      toggleNeed(target.closest(".step-card"), target.value);
    }
    const box = target.closest("#step-graph a");
    if (box) form.querySelector(box.getAttribute("href")).open = true;
    if (!target.matches("#steps [data-step]")) return;
    event.preventDefault();
    press(target);
  });
  form.addEventListener("input", ({ target }) => target.closest(".step-card") && offerNeeds());
  form.addEventListener("change", ({ target }) => {
    if (target.matches("[data-part=when] select")) followWhen(target.closest(".step-card"), target.value);
    if (target.matches("[data-part=name] input")) followRename(target.closest(".step-card"));
  });
  offerNeeds();
}

"""###),
("stream.js", ###"""
// Follows a stream from a position, without gaps or duplicates. LiveStream.swift is the server side.

import { sleep } from "./dom.js";

// A browser allows six connections to a node across all tabs. Only three pages keep one open, and the
// others poll briefly every second.
const slots = ["stream-1", "stream-2", "stream-3"];
const hiddenTime = 5000;

async function withSlot(use) {
  for (const name of navigator.locks ? slots : []) {
    const end = await navigator.locks.request(name, { ifAvailable: true }, (lock) => lock && use(true));
    if (end) return end;
  }
  return use(false);
}

function whenVisible() {
  if (!document.hidden) return undefined;
  return new Promise((wake) => document.addEventListener("visibilitychange", wake, { once: true }));
}

// Resolves with the reason why the stream ended: `end`, `pause`, `refused` or `error`.
function open(address, onOpen, onMessage) {
  return new Promise((resolve) => {
    const source = new EventSource(address);
    const listeners = new AbortController();
    let timer;
    const close = (why) => {
      source.close();
      listeners.abort();
      clearTimeout(timer);
      resolve(why);
    };
    const watch = () => {
      clearTimeout(timer);
      if (document.hidden) timer = setTimeout(close, hiddenTime, "pause");
    };
    document.addEventListener("visibilitychange", watch, { signal: listeners.signal });
    addEventListener("pagehide", () => close("pause"), { signal: listeners.signal });
    source.onopen = onOpen;
    source.onmessage = (event) => onMessage(event) === false && close("pause");
    for (const why of ["end", "pause", "refused", "error"]) source.addEventListener(why, () => close(why));
  });
}

// Calls `receive` with markup, and `onState` with `live`, `lost` or `end`. Reading pauses while `isWanted`
// returns false.
export async function follow(holder, { receive, onState, isWanted = () => true }) {
  const address = new URL(holder.dataset.follow, location);
  let position = holder.dataset.position;
  let failures = 0;
  const onOpen = () => onState("live");
  const onMessage = (event) => {
    if (!isWanted()) return false;
    failures = 0;
    position = event.lastEventId;
    if (event.data) receive(event.data);
    return true;
  };
  for (;;) {
    await whenVisible();
    const why = !isWanted()
      ? "pause"
      : await withSlot((mayKeep) => {
          address.searchParams.set("position", position);
          address.searchParams.set("brief", mayKeep ? "0" : "1");
          return open(address, onOpen, onMessage);
        });
    if (why === "end") return onState("end");
    if (why !== "pause") onState("lost");
    await sleep(why === "pause" ? 700 : Math.min(250 * 2 ** (failures += 1), 10000));
  }
}

"""###),
("theme.js", ###"""
// Applies the saved theme. This script is not a module, so that it runs before the page is first painted.

try {
  document.documentElement.dataset.theme = localStorage.getItem("theme") ?? "system";
} catch {
  // Without storage, the page follows the system's theme.
}

"""###),
("ticks.js", ###"""
// Row selection: the select-all checkbox, ranges with Shift, and the count beside the actions.

const boxesOf = (table) => [...table.querySelectorAll("td.tick input")];
let last;

export function countTicks() {
  for (const output of document.querySelectorAll(".ticks output")) {
    const table = output.closest(".table");
    const boxes = boxesOf(table);
    const count = boxes.filter((box) => box.checked).length;
    const head = table.querySelector("th.tick input");
    head.checked = count > 0 && count === boxes.length;
    head.indeterminate = count > 0 && count < boxes.length;
    if (output.value !== `${count} selected`) output.value = `${count} selected`;
  }
}

export function listenToTicks() {
  addEventListener("pageshow", countTicks);
  addEventListener("click", ({ target, shiftKey }) => {
    if (!target.matches(".tick input")) return;
    let boxes = boxesOf(target.closest(".table"));
    if (target.closest("td")) {
      const other = shiftKey && boxes.includes(last) ? last : target;
      const ends = [boxes.indexOf(target), boxes.indexOf(other)];
      boxes = boxes.slice(Math.min(...ends), Math.max(...ends) + 1);
      last = target;
    }
    for (const box of boxes) box.checked = target.checked;
    countTicks();
  });
}

"""###),
("time.js", ###"""
// Converts the node's UTC times to the page's time zone, which this browser remembers.

const formats = new Map();
export const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone;
let chosen = rememberedZone();

export const zone = () => chosen;

function rememberedZone() {
  try {
    const name = localStorage.getItem("zone") ?? browserZone;
    partsOf(new Date(), name);
    return name;
  } catch {
    // There is no storage, or the browser does not know that zone.
    return browserZone;
  }
}

export function chooseZone(name) {
  chosen = name;
  try {
    if (name === browserZone) localStorage.removeItem("zone");
    else localStorage.setItem("zone", name);
  } catch {
    // Without storage, the choice applies only to this page.
  }
  localize(document);
  document.dispatchEvent(new Event("zonechange"));
}

// Returns the UTC offset of the page's zone at that time, in minutes.
export function offsetAt(date) {
  const format = new Intl.DateTimeFormat("en", { timeZone: chosen, timeZoneName: "longOffset" });
  const [, sign, hours, minutes] = format.format(date).match(/GMT(.)(\d+):(\d+)/) ?? [0, "+", 0, 0];
  return (sign === "+" ? 1 : -1) * (hours * 60 + Number(minutes));
}

function partsOf(date, timeZone) {
  if (!formats.has(timeZone)) {
    const [day, hour, minute, second] = ["numeric", "2-digit", "2-digit", "2-digit"];
    const fields = { weekday: "short", year: "numeric", month: "short", day, hour, minute, second };
    const options = { ...fields, hourCycle: "h23", timeZoneName: "short", timeZone };
    formats.set(timeZone, new Intl.DateTimeFormat("en-GB", options));
  }
  const parts = formats.get(timeZone).formatToParts(date);
  return Object.fromEntries(parts.map(({ type, value }) => [type, value]));
}

// `02:30` today, `Sat 02:30` within three days, where no weekday repeats, and `24 Dec 02:30` beyond.
// A zone other than the page's is named. The format `exact` adds seconds; `clock` and `day` show only
// the time or the date.
export function timeText(date, timeZone = chosen, now = new Date(), format = "") {
  const [at, today] = [partsOf(date, timeZone), partsOf(now, timeZone)];
  const clock = `${at.hour}:${at.minute}${format === "exact" ? `:${at.second}` : ""}`;
  if (format === "clock") return clock;
  if (format === "day") return `${at.day} ${at.month}`;
  let day = `${at.day} ${at.month} ${at.year === today.year || Math.abs(date - now) < 31 * 86400e3 ? "" : `${at.year} `}`;
  if (Math.abs(date - now) < 3 * 86400e3) day = at.day === today.day ? "" : `${at.weekday} `;
  return day + clock + (timeZone === chosen ? "" : ` ${at.timeZoneName}`);
}

export function localize(root) {
  const now = new Date();
  for (const time of root.querySelectorAll("time[datetime]")) {
    time.title ||= time.textContent;
    try {
      time.textContent = timeText(new Date(time.dateTime), time.dataset.zone, now, time.dataset.format);
    } catch {
      // The browser does not know the zone, so the time stays in UTC.
    }
  }
  return root;
}

"""###),
("yaml.js", ###"""
// Enhances the YAML editor with line numbers that follow the text, indentation, and links to lines.

import { element } from "./dom.js";

const area = document.getElementById("yaml");
const gutter = document.getElementById("gutter");
const [minLines, maxLines] = [20, 10000];

function number() {
  area.rows = Math.min(Math.max(area.value.split("\n").length, minLines), maxLines);
  while (gutter.childElementCount > area.rows) gutter.lastChild.remove();
  for (let line = gutter.childElementCount + 1; line <= area.rows; line += 1) {
    gutter.append(element("span", { id: `line-${line}` }, String(line)));
  }
  area.scrollTop = 0;
}

function goToLine(event) {
  const line = Number(event.target.closest("a")?.getAttribute("href").match(/^#line-(\d+)$/)?.[1]);
  if (!line) return;
  event.preventDefault();
  const lines = area.value.split("\n").slice(0, line);
  const end = lines.join("\n").length;
  area.focus({ preventScroll: true });
  area.setSelectionRange(end - lines.at(-1).trimStart().length, end);
  document.getElementById(`line-${line}`)?.scrollIntoView({ block: "center" });
}

// Enter keeps the line's indentation. Tab is left alone, so that the keyboard can leave the field.
function indent(event) {
  if (event.key !== "Enter" || event.isComposing) return;
  const line = area.value.slice(0, area.selectionStart).split("\n").at(-1);
  const spaces = " ".repeat(line.match(/^ *(- )?/)[0].length);
  // Unlike a change of the value, this command can be undone.
  if (document.execCommand("insertText", false, `\n${spaces}`)) event.preventDefault();
}

// Marks the line of a preview's error. While the text cannot be read, the last graph stays in view.
export function showLines(fresh) {
  const problem = fresh.querySelector("#yaml-problem");
  const graph = document.getElementById("step-graph");
  if (problem && graph && !fresh.querySelector("#step-graph")) problem.after(graph.cloneNode(true));
  const wrong = problem?.querySelector("[href^='#line-']")?.getAttribute("href");
  gutter.querySelector(".failed")?.classList.remove("failed");
  if (wrong) gutter.querySelector(wrong)?.classList.add("failed");
  area.ariaInvalid = problem ? "true" : null;
}

if (area) {
  let isLeaving = false;
  area.addEventListener("input", number);
  area.addEventListener("keydown", indent);
  area.form.addEventListener("click", goToLine);
  area.form.addEventListener("click", ({ target }) => (isLeaving = target.matches("[data-discard]")));
  area.form.addEventListener("submit", () => (isLeaving = true));
  // After a rejected save, the page itself contains unsaved text.
  const isUnsaved = () => area.value !== area.defaultValue || area.form.querySelector("[role=alert]");
  addEventListener("beforeunload", (event) => !isLeaving && isUnsaved() && event.preventDefault());
  number();
}

"""###),
  ]
}
