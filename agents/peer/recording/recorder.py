"""Writes the recording: one rerun file for each process, merged by ``launcher.review`` after the run.

Every record goes into the file twice: as exact JSON under ``journal/<peer>``, for the review and other programs, and as
a drawing:

======================  ==============================================================================
entity                  what is there
======================  ==============================================================================
``world``               mirrors the map frame (y up) into the viewer's (y down); holds all that follows
``world/map/...``       ``free`` (picture), ``cells``, ``placements``, ``walls``, ``true_walls``, ``routers``,
                        ``frontier`` (where unexplored space begins); in a building ``storeys`` and ``stairs``; static
``world/map/found/...`` each revision of the map: ``areas`` (picture), their ``outlines``, and seen ``walls``
``world/map/radio/...`` with links by radio: the ``covered`` floor, and ``lossy`` places
``world/sight``         all lines of sight between peers
``world/chain/...``     links of the current deployment tree: ``in_sight``, ``broken``
``world/silent/...``    ``<robot>``: where a robot that the team reports as silent was last heard
``world/gaps/...``      ``<peer>``: where the part that it leads or acts for needs a link, and who drives where for it
``world/radio/...``     ``links`` between peers that pass messages on; which way the words of the base station
                        (``from_base``) and of another leader (``from_leader``) travel
``world/motion/...``    a motion in stages: ``ways`` with the ends of their ``stages``, ``released`` ones again
``world/estimate/...``  ``<peer>/outline`` of where the person may be; the base station's ``area`` and ``center``;
                        in a crew ``<person>/<peer>/...``, as in ``estimate_area`` and ``estimate_age``
``world/peers/...``     ``<peer>/body`` (dot, true disc, velocity), ``/trail``, ``/path``, ``/target``, ``/intention``
``tree``                the deployment tree as a graph, in columns by hops from the base station
``connected``           person visible, chain connected, team connected: 0 or 1 each; in a crew, of all persons
``contact/<person>``    of each person of a crew: in contact, no contact, unknown, or outside
``storey/<person>``     in a building, where the person is; ``storey/shown/<person>``: what the base station names
``charge/<robot>``      of its battery, per cent
``lambda2``             algebraic connectivity of the team's visibility graph
``planning_ms``         how long each planning job took
``cost``                of each decision, metres, and the least of chains such as its reason names
``move_costs/...``      ``<robot>/<term>``: each cost term of the move that the planner chose
``certified``           what a motion in stages keeps joined: nothing, chain, team, team and person (0 to 3)
``in_hand``             of each robot, how many stages are released and not finished
``in_sight_s``          how long the last relay of a motion in stages will see the person wherever they go
``estimate_area/...``   of each peer's estimate, square metres
``estimate_age/...``    of the newest range in it, seconds
``mode/<peer>``         what the peer's body does
``leading/<peer>``      whether a voter leads, acts as a leader, follows, or is down
``limit/<robot>``       what holds up a robot that steers itself, in words
``task/<robot>``        whom such a robot escorts, or whether it has a goal or holds
``log/<peer>``          log lines, and the leader's decisions with their reasons
======================  ==============================================================================

The storeys of a building are drawn side by side (:mod:`agents.peer.recording.storey_panels`). The journal has positions
of the plane (:mod:`planning.plane`).

Times are on the timeline ``run_time``: seconds of mission time, rounded to nanoseconds. The recorder never waits for a
network or a viewer: it writes only to a file, in a thread of rerun's. Records of every control period are gathered and
sent as columns, which is five times cheaper: the journal after half a second of wall time, drawings after two.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import msgspec
import numpy as np
import rerun as rr
from numpy.typing import NDArray

from agents.mission import Mission, needs_referee
from agents.peer.recording.corrections_picture import draw_corrections
from agents.peer.recording.map_picture import draw_map
from agents.peer.recording.recorder_columns import (
    Columns,
    body_columns,
    journal_columns,
    links_columns,
    places_columns,
    scalar_columns,
)
from agents.peer.recording.recorder_crew import CrewDrawing
from agents.peer.recording.recorder_driving import DrivingDrawing
from agents.peer.recording.recorder_estimate import clear_estimates, draw_estimate, style_estimates
from agents.peer.recording.recorder_file import RecordingFile, Served
from agents.peer.recording.recorder_gaps import GapDrawing
from agents.peer.recording.recorder_layout import MOVE_COSTS, STOREY, lay_out_views
from agents.peer.recording.recorder_map import (
    FOUND,
    draw_borders,
    draw_coverage,
    draw_found_lines,
    draw_picture,
    draw_rooms,
    place_walls,
)
from agents.peer.recording.recorder_radio import Hops, draw_hops, style_hops
from agents.peer.recording.recorder_storeys import draw_found_areas, draw_storeys
from agents.peer.recording.recorder_style import CELL, ROLE_COLOURS, TRUE_WALL, UNKNOWN, colours_of, faded, style
from agents.peer.recording.storey_panels import StoreyPanels, panels_of
from agents.peer.recording.tree_layout import lay_out
from agents.records import (
    Advance,
    Advised,
    AnyRecord,
    Attended,
    Carried,
    Charge,
    Connectivity,
    Decision,
    Directed,
    Estimate,
    LogLine,
    Mishap,
    Ordered,
    Planned,
    TermChange,
    Told,
    TopologyChange,
    Track,
    TreeAnswer,
)
from agents.team.motion_level import certified_level
from agents.wording import describe_cost
from planning.world.start_floor import has_plan
from protocol.carrying.channels import MAYDAY
from protocol.messages import ChainReport, CoverageReport, MapCorrections, OrderedMotion, Point, ReliefReport

if TYPE_CHECKING:
    from planning.environment import Environment

JOURNAL = "journal"

REFEREE = "referee"
"""Source of records that the review adds afterwards, on facts that no peer can know; not a peer."""

_LEVELS = {
    "debug": rr.TextLogLevel.DEBUG,
    "info": rr.TextLogLevel.INFO,
    "warning": rr.TextLogLevel.WARN,
    "error": rr.TextLogLevel.ERROR,
}


class Recorder(Protocol):
    """Receives the records of a shell's role."""

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Keep a peer's record of this mission time. Never raises, never blocks for long."""

    def close(self) -> None:
        """Write all pending records, and drop later ones. May be called twice."""


class NullRecorder:
    """Keeps nothing."""

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Drop the record."""

    def close(self) -> None:
        """Do nothing."""


class RerunRecorder:
    """Writes an ``.rrd`` file.

    Args:
        file: path of the new file. It replaces an existing one, so each incarnation needs a name of its own. Its folder
            is created. Or a port for viewers instead.
        team: shown as the recording's name.
        recording_id: id of the run; files with the same id merge into one recording.
        peer: name of this process's peer; the recording's properties list it with its file.
        indexed: whether the file ends with an index. That grows in memory until the end, by some 50 MB in an hour of
            one peer. Merging adds the index to a file that has none.

    Raises:
        OSError: the file cannot be created.
    """

    def __init__(self, file: Path | Served, *, team: str, recording_id: str, peer: str, indexed: bool = True) -> None:
        self._file = RecordingFile(file, team=team, recording_id=recording_id, peer=peer, indexed=indexed)
        self._plan: Environment | None = None
        self._revision = (0, 0)
        self._roles: dict[str, str] = {}
        self._colours: dict[str, int] = {}
        self._robots: list[str] = []
        self._crew: tuple[str, ...] = ()
        self._gone: set[str] = set()
        """The persons who have left, as far as this process has recorded it."""
        self._crew_drawing = CrewDrawing(self._file)
        self._driving_drawing = DrivingDrawing(self._file)
        self._gap_drawing = GapDrawing(self._file)
        self._announces = self._has_stages = True
        self._has_referee = False
        self._motion: OrderedMotion | None = None
        self._last: dict[str, Track] = {}
        self._storeys: dict[str, str] = {}
        """The entity of a lane of storeys → its present words."""

    def log_map(
        self,
        environment: Environment,
        cell_polygons: Sequence[NDArray[np.float64]] = (),
        placements: NDArray[np.float64] | None = None,
    ) -> None:
        """Draw the map. One process of the team calls this once.

        Args:
            environment: the map.
            cell_polygons: (m, 2) float rings, metres, map frame.
            placements: (n, 2) float, metres, map frame: places where relays can stand.
        """
        self._plan, self._file.panels = environment, panels_of(environment)
        panels = self._file.panels
        self._static("world", rr.Transform3D(scale=(1.0, -1.0, 1.0)))
        if not has_plan(environment):  # the cells of the first patch of floor say nothing about the building
            cell_polygons, placements = (), None
        if isinstance(panels, StoreyPanels):
            draw_storeys(self._file, environment, panels)
            if placements is not None:
                placements = np.array([panels.point((x, y)) for x, y in placements.tolist()])
        else:
            draw_picture(self._file, "world/map/free", draw_map(environment, cell_polygons), -20.0, static=True)
        if len(cell_polygons):
            outlines = panels.shapes([np.vstack([ring, ring[:1]]) for ring in cell_polygons])
            self._static("world/map/cells", rr.LineStrips2D(outlines, colors=CELL, radii=-0.5, draw_order=-10.0))
        if placements is not None:
            self._static("world/map/placements", rr.Points2D(placements, colors=CELL, radii=-1.5, draw_order=-8.0))
        draw_borders(self._file, environment)
        draw_rooms(self._file, environment)

    def log_blueprint(self, mission: Mission, without: Collection[str] = ()) -> None:
        """Set the recording's layout. One process of the team calls this once, after :meth:`log_map`.

        Args:
            mission: the team's.
            without: entities of curves that the recording will not have.
        """
        self.know(mission)
        style(self._file, mission)
        self._crew_drawing.style(mission)
        if not mission.announces:
            style_estimates(self._file, mission)
        if mission.is_relayed:
            style_hops(self._file)
        bounds = self._plan.bounds if self._plan is not None and has_plan(self._plan) else None
        if isinstance(panels := self._file.panels, StoreyPanels):
            bounds = panels.bounds
        self._file.open_with(lay_out_views(mission, bounds, without, has_storeys=isinstance(panels, StoreyPanels)))

    def know(self, mission: Mission, plan: Environment | None = None) -> None:
        """Learn every peer's role, and the plan: any voter may come to lead, and then draws the tree and revisions."""
        if plan is not None:
            self._plan, self._file.panels = plan, panels_of(plan)
        self._roles = {entry.name: entry.role for entry in mission.roster}
        self._robots = [entry.name for entry in mission.robots]
        self._colours, self._crew = colours_of(mission), tuple(mission.crew)
        self._announces, self._has_stages = mission.announces, mission.motion == "stages"
        self._gap_drawing.know(mission)

    def know_truth(self, mission: Mission, true_floor: Environment | None, *, draws: bool) -> None:
        """Leave the drawing of links to the referee where peers cannot know them; draw the true walls if ``draws``."""
        self._has_referee = needs_referee(mission, true_floor)
        if draws and true_floor is not None:
            rings = place_walls(self._file, true_floor, [np.concatenate((ring, ring[:1])) for ring in true_floor.rings])
            colour = TRUE_WALL if self._plan is None or has_plan(self._plan) else faded(TRUE_WALL, 0x10)
            self._static("world/map/true_walls", rr.LineStrips2D(rings, colors=colour, radii=-1.0, draw_order=-6.0))

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Write a record and draw it."""
        if not self._file.open:
            return
        now_ns = round(time_s * 1e9)
        self._file.set_time(now_ns)
        self._gather(now_ns, f"{JOURNAL}/{peer}", journal_columns, msgspec.json.encode(record).decode())
        match record:
            case Track():
                self._draw_track(now_ns, peer, record)
            case Decision():
                self._draw_decision(now_ns, peer, record)
            case Connectivity() if (self._announces and not self._has_referee) or peer == REFEREE:
                self._draw_connectivity(now_ns, record)
            case Ordered():
                self._draw_motion(now_ns, record.motion)
            case Advance():
                self._draw_advance(now_ns, record)
            case Planned():
                self._gather(now_ns, "planning_ms", scalar_columns, [1e3 * record.planning_s])
                if self._has_stages:
                    self._gather(now_ns, "in_sight_s", scalar_columns, [record.in_sight_s])
                for robot, terms in record.costs.items():
                    for term, cost in terms.items():
                        self._gather(now_ns, f"{MOVE_COSTS}/{robot}/{term}", scalar_columns, [cost])
            case Told(body=MapCorrections() as found) if self._plan is not None and found.revision > self._revision:
                self._revision = found.revision
                self._draw_revision(self._plan, found)
            case Told(body=CoverageReport() as report) if self._plan is not None and report.epoch:
                draw_coverage(self._file, self._plan, report)
            case Mishap():
                self._log(f"log/{peer}", rr.TextLog(record.text, level=rr.TextLogLevel.WARN))
                self._gap_drawing.mishap(record)
            case TermChange():
                self._gap_drawing.term(peer, record)
            case Directed():
                self._gap_drawing.directed(peer, record)
            case Estimate() if record.agent not in self._gone:
                first = self._roles.get(peer) == "base_station"
                draw_estimate(self._file, now_ns, peer, record, base_station=first, in_crew=bool(self._crew))
                if first and record.storeys:
                    self._name_storey(f"shown/{self._label(record.agent)}", " or ".join(record.storeys))
            case Told(body=ChainReport() as chain):
                self._gap_drawing.report(time_s, peer, chain)
                self._draw_crew(now_ns, peer, record)
            case Attended() | Charge() | Told(body=ReliefReport()):
                self._draw_crew(now_ns, peer, record)
            case TopologyChange():
                what = "is in force" if record.committed else "was abandoned"
                said = f"{peer}: tree {record.number[0]}.{record.number[1]} {what}: {record.reason}"
                level = rr.TextLogLevel.INFO if record.committed else rr.TextLogLevel.WARN
                self._log(f"log/{peer}", rr.TextLog(said, level=level))
            case Advised():
                said = f"advice{f' for {peer}' * (peer in self._crew)}: {record.text}"
                self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
            case Carried():
                said = record.text or f"{record.length_bytes} bytes"
                level = rr.TextLogLevel.WARN if record.channel == MAYDAY else rr.TextLogLevel.INFO
                self._log(f"log/{peer}", rr.TextLog(f"{record.sender} on {record.channel}: {said}", level=level))
            case LogLine():
                self._log(f"log/{peer}", rr.TextLog(f"{peer}: {record.text}", level=_LEVELS[record.level]))
        if isinstance(record, Decision | Directed | LogLine | Mishap | TopologyChange | TreeAnswer):
            self._file.write(f"{JOURNAL}/{peer}", journal_columns)  # not the drawings: a host in trouble logs much
        self._file.flush(now=isinstance(record, LogLine) and record.level == "error")

    def draw_hops(self, time_s: float, hops: Hops) -> None:
        """Draw which way words travel at this mission time."""
        now_ns = round(time_s * 1e9)
        self._file.set_time(now_ns)
        draw_hops(self._file, now_ns, hops)
        self._file.flush(now=False)

    def close(self) -> None:
        """Finish the file. Safe to call twice, at exit and from a signal's handler on the main thread."""
        self._file.close()

    @property
    def is_cut_short(self) -> bool:
        """Whether the closed file could not take all, as on a full disk."""
        return self._file.is_cut_short

    def _log(self, entity: str, *values: Any) -> None:
        self._file.log(entity, *values)

    def _static(self, entity: str, *values: Any) -> None:
        self._file.log(entity, *values, static=True)

    def _gather(self, now_ns: int, entity: str, columns: Columns, value: Any) -> None:
        self._file.gather(now_ns, entity, columns, value)

    def _label(self, person: str) -> str:
        return person if person in self._crew else "person"

    def _name_storey(self, lane: str, words: str) -> None:
        if self._storeys.get(lane) != words:
            self._storeys[lane] = words
            self._log(f"{STOREY}/{lane}", rr.StateChange(state=words))

    def _draw_revision(self, plan: Environment, found: MapCorrections) -> None:
        if not found.areas:
            self._log(FOUND, rr.Clear(recursive=True))
            return
        if isinstance(panels := self._file.panels, StoreyPanels):
            draw_found_areas(self._file, plan, found.areas, panels)
        else:
            draw_picture(self._file, f"{FOUND}/areas", draw_corrections(plan, found.areas), -4.0)
        draw_found_lines(self._file, found.areas)

    def _draw_track(self, now_ns: int, peer: str, track: Track) -> None:
        before = self._last.get(peer)
        self._last[peer] = track
        home, panels = f"world/peers/{peer}", self._file.panels
        colour = self._colours.get(peer, ROLE_COLOURS[track.role])
        if before is None:
            label = self._label(peer) if track.role == "tracked_agent" else peer
            self._static(f"{home}/trail", rr.LineStrips2D.from_fields(colors=faded(colour, 0x70), radii=-1.0))
            self._static(f"{home}/path", rr.LineStrips2D.from_fields(colors=colour, radii=-0.5))
            self._static(f"{home}/target", rr.Ellipses2D.from_fields(colors=faded(colour, 0xA0), line_radii=-0.5))
            self._static(
                f"{home}/body",
                rr.Points2D.from_fields(colors=colour, radii=-4.0, labels=label, show_labels=True, draw_order=30.0),
                rr.Ellipses2D.from_fields(colors=colour, line_radii=-0.75),
                rr.Arrows2D.from_fields(colors=colour, radii=-1.0),
            )
            size = rr.Ellipses2D.from_fields(half_sizes=[(track.radius_m,) * 2])
            self._file.log(f"{home}/body", size, static=peer not in self._crew)  # a static disc could not leave
        if before is None or _body(before) != _body(track):
            shown = track
            if isinstance(panels, StoreyPanels):
                shown = msgspec.structs.replace(track, position=panels.point(track.position))
                if track.role == "tracked_agent":
                    layer = panels.building.layer_of(track.position)
                    self._name_storey(self._label(peer), panels.building.name_layer(layer))
            self._gather(now_ns, f"{home}/body", body_columns, shown)
        if before is None or before.mode != track.mode:
            self._log(f"mode/{peer}", rr.StateChange(state=track.mode))
        if before is not None and before.position != track.position:
            self._gather(now_ns, f"{home}/trail", links_columns, panels.ways([(before.position, track.position)]))
        if before is None or before.path != track.path:
            self._gather(now_ns, f"{home}/path", links_columns, panels.ways([track.path]))
        if before is None or before.target != track.target:
            centres = [] if track.target is None else [panels.point(track.target)]
            sizes = [(track.radius_m, track.radius_m)] * len(centres)
            self._log(f"{home}/target", rr.Ellipses2D.from_fields(centers=centres, half_sizes=sizes))
        self._driving_drawing.draw(now_ns, peer, track, before, () if self._plan is None else self._plan.rooms)

    def _draw_crew(self, now_ns: int, peer: str, record: Attended | Charge | Told) -> None:
        match record:
            case Attended():
                said = f"{peer} has {'come in' if record.inside else 'left'}"
                self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
                if not record.inside:
                    self._gone.add(peer)
                    self._log(f"world/peers/{peer}", rr.Clear(recursive=True))
                    clear_estimates(self._file, peer)
            case Charge():
                self._crew_drawing.charge(now_ns, peer, record)
            case Told(body=ReliefReport() as report):
                self._crew_drawing.duties(peer, report)
            case Told(body=ChainReport() as chain):  # each time, since peers may record a last set after the first
                for person in chain.persons:
                    if person.state == "outside":
                        clear_estimates(self._file, person.agent)

    def _draw_decision(self, now_ns: int, peer: str, decision: Decision) -> None:
        deployment = decision.deployment
        robots = [placement.robot for placement in deployment.placements]
        root = next((name for name, role in self._roles.items() if role == "base_station"), peer)
        places = lay_out(deployment.edges, root, robots)
        colours = [self._colours.get(name, UNKNOWN) for name in places]
        self._log(
            "tree",
            rr.GraphNodes(
                node_ids=list(places),
                positions=list(places.values()),
                labels=list(places),
                colors=np.array(colours, dtype=np.uint32),
                show_labels=True,
            ),
            rr.GraphEdges(edges=list(deployment.edges), graph_type="undirected"),
        )
        change = "new tree" if decision.topology_changed else "same tree"
        took = f", {1e3 * decision.planning_s:.0f} ms" if decision.planning_s else ""  # only its leader knows
        what = f"decision {deployment.decision} ({change}{took})"
        worth = describe_cost(deployment)
        said = f"{peer}: {what}: {deployment.reason}" + (f"; {worth}" if worth else "")
        self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
        if deployment.total_cost_m is not None and deployment.lower_bound_m is not None:
            self._gather(now_ns, "cost", scalar_columns, [deployment.total_cost_m, deployment.lower_bound_m])

    def _draw_motion(self, now_ns: int, motion: OrderedMotion) -> None:
        self._motion = motion
        ways = [way.waypoints for way in motion.ways if way.scheduled and len(way.waypoints) > 1]
        ends = [way.waypoints[mark] for way in motion.ways if way.scheduled for mark in sorted({*way.stages[1:]})]
        self._gather(now_ns, "world/motion/ways", links_columns, ways)
        self._gather(now_ns, "world/motion/stages", places_columns, ends if ways else [])
        persons = [name for name, role in self._roles.items() if role == "tracked_agent"]
        planned = [way.member for way in motion.ways if way.member in persons]
        level = min(certified_level(motion, person) for person in planned or persons or [""])
        self._gather(now_ns, "certified", scalar_columns, [float(level)])

    def _draw_advance(self, now_ns: int, advance: Advance) -> None:
        in_hand = [
            float(advance.released + 1 - advance.finished.get(name, advance.released + 1)) for name in self._robots
        ]
        if in_hand:
            self._gather(now_ns, "in_hand", scalar_columns, in_hand)
        if self._motion is not None:
            end = min(max(advance.released + 1 - self._motion.first_stage, 0), len(self._motion.ways[0].stages) - 1)
            ways = [
                way.waypoints[way.stages[begin] : way.stages[end] + 1]
                for way in self._motion.ways
                if way.scheduled
                for begin in [min(max(advance.finished.get(way.member, 0) - self._motion.first_stage, 0), end)]
            ]
            self._gather(now_ns, "world/motion/released", links_columns, [way for way in ways if len(way) > 1])

    def _draw_connectivity(self, now_ns: int, connectivity: Connectivity) -> None:
        in_sight = {frozenset(link) for link in connectivity.links}
        in_tree = {link: frozenset(link) in in_sight for link in connectivity.tree_links}
        for entity, links in (
            ("world/sight", connectivity.links),
            ("world/chain/in_sight", [link for link, seen in in_tree.items() if seen]),
            ("world/chain/broken", [link for link, seen in in_tree.items() if not seen]),
        ):
            self._gather(now_ns, entity, links_columns, self._file.panels.ways(links))
        shown = (connectivity.agent_visible, connectivity.chain_connected, connectivity.team_connected)
        if shown != (None, None, None):
            known = [math.nan if value is None else float(value) for value in shown]
            self._gather(now_ns, "connected", scalar_columns, known)
        self._gather(now_ns, "lambda2", scalar_columns, [connectivity.lambda2])
        self._crew_drawing.contact(self._crew, connectivity.persons)


def _body(track: Track) -> tuple[Point, Point, float | None]:
    """All that the drawing of a body shows of a track."""
    return track.position, track.velocity, track.heading_rad
