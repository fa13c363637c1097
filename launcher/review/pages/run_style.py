"""The style sheet that the report of a run adds to the one that all pages share."""

from typing import Final

RUN_STYLE: Final = """
header { margin-bottom: 8px }
h1 { overflow-wrap: anywhere }
.tiles { display: grid; grid-template-columns: repeat(auto-fit, minmax(150px, 1fr)); gap: 14px; margin: 20px 0 0 }
.tiles div { background: var(--sheet); border: 1px solid var(--line); border-radius: 10px; padding: 14px 16px }
.tiles dd { margin: 0; font-size: 26px; font-weight: 650; line-height: 1.2 }
.tiles dt { color: var(--soft); font-size: 13px; line-height: 1.35; margin-top: 4px }
.strip { margin-bottom: 14px }
.row { display: flex; align-items: center; margin-bottom: 8px; font-size: 13px }
.row > span { flex: 0 0 62px; color: var(--soft); overflow: hidden; text-overflow: ellipsis }
.row .sent { border-left: 2px dotted var(--c); min-width: 2px }
.row > div { position: relative; flex: 1; height: 24px; background: var(--code); border-radius: 4px }
.row.tall > div { height: 84px }
.row.ticks > div { background: none; height: 18px }
.row.ticks i { position: absolute; white-space: nowrap; font-style: normal; color: var(--soft);
  transform: translateX(-50%) }
.row.ticks i:first-child { transform: none }
.row div span, .row div a { position: absolute; height: 100%; min-width: 3px; overflow: hidden; white-space: nowrap }
.row .held { background: var(--robot); height: 8px; top: 8px; border-radius: 2px }
.row .guessed { opacity: .35 }
.row .raised { background: var(--sight); color: #10151a; text-indent: 4px; line-height: 24px; border-radius: 3px;
  text-overflow: ellipsis }
.row .gap { background: var(--red); opacity: .16 }
.links .row { margin-bottom: 3px }
.links h4 { margin: 14px 0 4px 62px }
.links .limit { border-bottom: 1px dashed var(--red) }
.flat svg { position: absolute; inset: 0; height: 100% }
.routed { fill: var(--robot) }
.spare { fill: var(--wall); opacity: .6 }
.ample { --c: #3cb878 }
.weak { --c: #f2c200 }
.failing { --c: #a23bd6 }
.unmeasured { --c: #8fb4d8 }
.margin { fill: none; stroke: var(--c); stroke-width: 11; stroke-linejoin: round; stroke-linecap: round; opacity: .8 }
.grade { white-space: nowrap; border-bottom: 7px solid var(--c) }
.row .never { color: var(--soft); padding: 2px 8px }
.row .lost { background: var(--red); color: var(--on); font-weight: 700; text-align: center; text-decoration: none;
  line-height: 24px; border-radius: 3px }
.row .lost:not(:empty) { min-width: 12px }
.row .led { background: var(--c); color: var(--on); padding: 0 6px; line-height: 24px; border-radius: 3px;
  text-overflow: ellipsis }
.row .storey { background: var(--hue0); color: var(--on); padding: 0 6px; line-height: 24px; text-overflow: ellipsis;
  border-left: 1px solid var(--sheet) }
.row .storey.unsure { background: var(--line); color: var(--ink) }
.row b { font-weight: 500 }
.row .fault { background: var(--hue1); border-radius: 3px; min-width: 5px }
.row .told { padding-left: 8px; line-height: 24px; text-overflow: ellipsis }
.tall svg { position: absolute; inset: 0; height: 100% }
.tall polyline { fill: none; stroke: var(--c, var(--hue0)); stroke-width: 2; vector-effect: non-scaling-stroke }
.tall i { position: absolute; left: 0; right: 0; border-bottom: 1px solid var(--line); font-style: normal;
  font-size: 11px; line-height: 1.2; color: var(--soft); padding-left: 5px }
.map svg { background: var(--solid); border: 1px solid var(--line); border-radius: 6px; max-height: 80vh }
.trail { fill: none; stroke-width: 2; stroke-linejoin: round; opacity: .75 }
.agents { stroke-width: 3; opacity: 1 }
.believed { fill: none; stroke: var(--c, var(--agent)); stroke-width: 2; stroke-dasharray: 6 4 }
.start { fill: var(--sheet); stroke-width: 2 }
circle.time { fill: var(--c, var(--agent)); stroke: var(--sheet) }
.map svg text.time { fill: var(--soft); font-weight: 500; font-size: 12px; stroke: var(--sheet); stroke-width: 3;
  paint-order: stroke }
.cross { stroke: var(--ink); stroke-width: 2.5 }
.map svg text { font-size: 10px; font-weight: 700; fill: var(--on) }
.map svg .number { font-size: 15px; fill: var(--ink); stroke: var(--sheet); stroke-width: 3; paint-order: stroke }
.peers { display: flex; flex-wrap: wrap; gap: 4px 16px; margin-bottom: 12px; font-size: 14px }
.peers label { white-space: nowrap; border-bottom: 3px solid var(--c) }
.peers input { accent-color: var(--soft); margin: 0 6px 0 0 }
.found { --found: #96642a; --gained: #1596ad; --ordered: #6547c2; stroke-linejoin: round }
@media (prefers-color-scheme: dark) { .found { --found: #d2a263; --gained: #4cc3d9; --ordered: #b09cf7 } }
svg:has(.planless), .map svg:has(.planless) { background: var(--ground) }
.found .wall { stroke-width: 1.5 }
.unexplored { fill: var(--ground) }
.unexplored.hatch { stroke: var(--wall); opacity: .35 }
.gained { fill: var(--gained); fill-opacity: .55; stroke: var(--gained) }
.doubted { fill: var(--sight); fill-opacity: .1; stroke: var(--sight); stroke-dasharray: 2 3 }
.opened { fill: var(--ordered); fill-opacity: .1; stroke: var(--ordered); stroke-dasharray: 6 4 }
.low { fill: var(--found); fill-opacity: .12; stroke: var(--found) }
.obstacle { fill: var(--found); stroke: var(--found) }
.closed { fill: none; stroke: var(--ordered) }
.missed { fill: none; stroke: var(--soft); stroke-dasharray: 1.5 2 }
.covered { fill: var(--green); fill-opacity: .2 }
.lossy { fill: none; stroke: var(--red) }
.marks { display: flex; flex-wrap: wrap; gap: 4px 18px; margin-bottom: 12px; font-size: 14px }
.marks span { display: flex; align-items: center; gap: 6px }
.map .marks svg { width: 26px; background: none; border: 0; border-radius: 0 }
.words td, .words th { white-space: normal; text-align: left; vertical-align: top; min-width: 0 }
.words tbody th { min-width: 110px }
.words td:last-child { min-width: 110px; overflow-wrap: anywhere }
summary h2 { display: inline }
article summary { font-size: 14px }
article:target { outline: 3px solid var(--red); outline-offset: 6px; border-radius: 6px }
summary { cursor: pointer; margin-bottom: 10px }
@media (max-width: 600px) { .row.ticks i:nth-child(even) { display: none } }
@media print { .row { break-inside: avoid } .row.ticks { break-before: avoid } .links .tall { break-after: avoid } }
"""
