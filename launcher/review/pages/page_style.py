"""The style sheet that all pages share, in a light and a dark theme."""

from typing import Final

HUES: Final = tuple(f"var(--hue{number})" for number in range(6))
"""Colours that colour-blind readers can also tell apart."""

PERSON_HUES: Final = ("var(--agent)", *(f"var(--person{number})" for number in range(1, 8)))
"""The colours of a crew's persons, in their order."""

STYLE: Final = """
:root { --ink: #1d2329; --soft: #5d6772; --line: #d9dee4; --ground: #f5f7f9; --sheet: #fff; --code: #e9edf1;
  --solid: #dfe4e9; --wall: #8b95a0; --red: #b3262e; --green: #12704f; --sight: #e07b00; --on: #fff;
  --base: #1f4e8c; --robot: #16856b; --agent: #b3262e; --hue0: #0b6aa8; --hue1: #c8500c; --hue2: #16856b;
  --hue3: #a8478a; --hue4: #7d6a00; --hue5: #4b5aa8; --person1: #7a2fc0; --person2: #8a4a12;
  --person3: #3a434c; --person4: #4f7a00; --person5: #d01a7c; --person6: #007a8a; --person7: #2a35d0;
  color-scheme: light dark }
@media (prefers-color-scheme: dark) { :root { --ink: #e6eaee; --soft: #9aa5b0; --line: #333c45; --ground: #12161a;
  --sheet: #1b2126; --code: #262e35; --solid: #0e1215; --wall: #66717c; --red: #ff7b78; --green: #5cc79c;
  --sight: #f0a040; --on: #10151a; --base: #7fb0ee; --robot: #4fc3a1; --agent: #ff7b78; --hue0: #5db3ec;
  --hue1: #f28b50; --hue2: #4fc3a1; --hue3: #df8cc4; --hue4: #cdb84a; --hue5: #98a5ee;
  --person1: #c99bff; --person2: #e0b080; --person3: #f2f2f2; --person4: #b5de55; --person5: #ff9ccb;
  --person6: #62dbe8; --person7: #a9b0ff } }
* { box-sizing: border-box }
body { margin: 0; background: var(--ground); color: var(--ink); font: 16px/1.5 system-ui, sans-serif }
main { max-width: 1040px; margin: 0 auto; padding: 32px 20px 64px }
h1 { font-size: 30px; line-height: 1.2; margin: 0 0 12px }
h2 { font-size: 21px; margin: 0 0 14px }
h3 { font-size: 20px; margin: 12px 0 4px }
p { margin: 0 0 12px; max-width: 72ch }
pre { background: var(--code); padding: 10px 14px; border-radius: 6px; font-size: 13px; white-space: pre-wrap;
  overflow-wrap: anywhere }
small, .note, figcaption { color: var(--soft); font-size: 13px; font-weight: normal }
section { background: var(--sheet); border: 1px solid var(--line); border-radius: 10px; padding: 22px;
  margin-top: 24px }
.wide { overflow-x: auto; margin-bottom: 18px }
figure .wide, article .wide { margin-bottom: 4px }
figure svg { min-width: 560px }
table { border-collapse: collapse; font-size: 14px; font-variant-numeric: tabular-nums; min-width: 100% }
th, td { padding: 6px 10px; text-align: right; border-bottom: 1px solid var(--line); white-space: nowrap }
thead th { color: var(--soft); font-weight: 600; vertical-align: bottom; white-space: normal; min-width: 76px }
th:first-child { text-align: left }
thead tr + tr th:first-child { text-align: right }
thead th[colspan] { text-align: center }
tbody th { font-weight: 500 }
.first { border-left: 1px solid var(--line) }
.all td, .all th { border-top: 2px solid var(--soft); font-weight: 600 }
td i { display: block; color: var(--soft); font-size: 12px; font-style: normal; font-weight: normal }
td i.failed { color: var(--red); font-weight: 700 }
.better td:nth-child(2) { color: var(--green); font-weight: 700 }
.worse td:nth-child(2) { color: var(--red); font-weight: 700 }
.unclear td { color: var(--soft) }
figure { margin: 0 0 20px }
svg { display: block; width: 100%; height: auto }
svg text { font: 13px system-ui, sans-serif; fill: var(--ink) }
.grid { stroke: var(--line); fill: none }
.known { fill: var(--sheet); stroke: var(--ink); stroke-width: 1.5 }
.key { white-space: nowrap; margin-right: 14px }
.key::before { content: ""; display: inline-block; width: 24px; border-top: 3px solid var(--c); margin-right: 6px;
  vertical-align: middle }
.key.faint::before { border-top-style: dashed }
.alarm { border-left: 4px solid var(--red); background: var(--sheet); padding: 12px 18px; margin: 18px 0 }
.cards { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(290px, 100%), 1fr)); gap: 22px }
.cards.large { grid-template-columns: repeat(auto-fill, minmax(min(400px, 100%), 1fr)) }
.large article svg { height: auto; max-height: 440px }
.cards > * { min-width: 0 }
article pre { font-size: 12px; user-select: all }
article p { font-size: 14px }
article svg { height: 230px; background: var(--solid); border: 1px solid var(--line); border-radius: 6px }
article svg text { font-size: 10px; font-weight: 700; fill: var(--on) }
.peer text { dominant-baseline: central }
article h3 small { display: block }
.floor { fill: var(--sheet) }
.plan { opacity: .8 }
.plan ~ .floor { fill: #00a0ff; fill-opacity: .14 }
main svg g.rooms text { fill: var(--soft); font-weight: 400; text-anchor: middle; dominant-baseline: central;
  unicode-bidi: plaintext; stroke: var(--sheet); stroke-width: 3; stroke-linejoin: round; paint-order: stroke }
.wall { stroke: var(--wall); fill: none; stroke-linejoin: round }
.steps { fill: var(--code); stroke: var(--wall); stroke-width: .7 }
.beyond { fill: var(--sheet); stroke: var(--soft); stroke-dasharray: 2 2 }
.beyond + text { fill: var(--soft) }
h4 { font-size: 14px; margin: 10px 0 4px }
.sight { stroke: var(--sight); fill: none; opacity: .6 }
.broken { stroke: var(--red); fill: none; stroke-dasharray: 7 5; stroke-width: 2 }
.gone { fill-opacity: .35 }
.way { stroke: var(--red); fill: none; stroke-width: 1.5; opacity: .7 }
.now { stroke: var(--ink); stroke-width: 2.5; fill: none }
.next { stroke: var(--soft); stroke-width: 1.8; stroke-dasharray: 4 3; fill: none }
.goes { stroke: var(--hue0); stroke-width: 1.6; fill: none }
.tip { fill: var(--hue0) }
.aside { stroke: var(--soft); fill: none }
.goal { fill: var(--sheet); stroke: var(--robot); stroke-width: 1.6 }
.base { fill: var(--base) }
.robot { fill: var(--robot) }
.agent { fill: var(--agent) }
@media (max-width: 600px) { main { padding: 20px 12px 40px } section { padding: 16px 12px } h1 { font-size: 25px } }
@media print {
  * { print-color-adjust: exact }
  body { background: none; font-size: 14px }
  main { max-width: none; padding: 0 }
  section { border-width: 1px 0 0; border-radius: 0; padding: 12px 0 0; margin-top: 16px }
  h2, h3, h4, summary { break-after: avoid }
  article, figure, tr, svg { break-inside: avoid }
  details::details-content { content-visibility: visible }
  summary { display: block; font-weight: 600 }
  .wide { overflow: visible }
  .wide > svg { min-width: 0 !important; min-height: 0 !important; max-height: 200mm !important }
  .cards, .cards.large { display: block }
  article svg, .large article svg { height: 75mm }
  article p { max-width: none }
  table { font-size: 11px }
  th, td { padding: 3px 4px; white-space: normal }
  thead th { min-width: 0 }
  tbody th { min-width: 64px; overflow-wrap: anywhere }
  td i { font-size: 10px }
}
"""
