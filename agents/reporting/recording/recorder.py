"""Writes the recording: one rerun file for each process, merged by ``launcher.review`` after the run.

Every record goes into the file twice: as exact JSON under ``journal/<peer>``, for the review and other programs, and as
a drawing. ``docs/reference/recording.md`` lists the entities. :mod:`agents.reporting.recording.drawn_space` says where
positions are drawn.

No peer knows which links truly held. Nor does a peer know which message counts if several peers report. So the review
draws these facts afterwards (:mod:`launcher.review.judging.account`). A recorder that streams a running mission draws
the team's reports instead.

Times are on the timeline ``run_time``: seconds of mission time, rounded to nanoseconds. Once the recorder knows the
mission, it also writes the timeline ``wall_time``. The recorder never waits for a network or a viewer. It writes only
to a file, through a thread of rerun. Records that come in every control period are gathered and sent as columns, which
is five times cheaper. The journal is sent after half a second of wall time, and drawings after two seconds.
"""

from __future__ import annotations

import math
import time
from collections.abc import Collection, Sequence
from contextlib import AbstractContextManager
from pathlib import Path
from typing import TYPE_CHECKING, Any, Protocol

import msgspec
import numpy as np
import rerun as rr
from numpy.typing import NDArray

from agents.belief.team.motion_level import certified_level
from agents.belief.team.self_report import silence_s
from agents.core.records import (
    Advance,
    Advised,
    AnyRecord,
    Attended,
    Carried,
    Charge,
    Connectivity,
    Decision,
    Directed,
    Echoes,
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
    Weighed,
)
from agents.core.wording import describe_cost, describe_reason
from agents.mission import Mission
from agents.reporting.recording.drawn_space import BuildingSpace, space_of
from agents.reporting.recording.located_records import with_locations
from agents.reporting.recording.map_picture import draw_map
from agents.reporting.recording.recorder_account import AccountDrawing
from agents.reporting.recording.recorder_columns import Columns, journal_columns, scalar_columns
from agents.reporting.recording.recorder_crew import CrewDrawing
from agents.reporting.recording.recorder_driving import DrivingDrawing
from agents.reporting.recording.recorder_estimate import clear_estimates, draw_estimate, style_estimates
from agents.reporting.recording.recorder_file import RecordingFile, Served
from agents.reporting.recording.recorder_gaps import GapDrawing
from agents.reporting.recording.recorder_layout import EVENTS, MOVE_COSTS, STOREY, label_agents, lay_out_views
from agents.reporting.recording.recorder_legend import draw_legend
from agents.reporting.recording.recorder_map import (
    FOUND,
    clear_coverage,
    draw_borders,
    draw_coverage,
    draw_found_lines,
    draw_picture,
    draw_rooms,
    draw_zones,
    place_walls,
)
from agents.reporting.recording.recorder_measured import MeasuredDrawing
from agents.reporting.recording.recorder_published import PublishedDrawing
from agents.reporting.recording.recorder_radio import Hops, draw_hops, style_hops
from agents.reporting.recording.recorder_storeys import draw_found_areas, draw_storeys, raise_walls
from agents.reporting.recording.recorder_style import (
    CELL,
    LEVELS,
    ROLE_COLOURS,
    ROUTE,
    TRUE_WALL,
    UNKNOWN,
    colours_of,
    faded,
    style,
)
from agents.reporting.recording.storey_lanes import StoreyLanes
from agents.reporting.recording.storey_marks import frame_bounds
from agents.reporting.recording.tree_layout import lay_out
from planning.footprint import Footprint, outline_at
from planning.space import Space
from planning.world.start_floor import has_plan
from protocol.carrying.channels import MAYDAY
from protocol.messages import (
    ChainReport,
    CoverageReport,
    EstimateReport,
    MapCorrections,
    OrderedMotion,
    Point,
    ReliefReport,
)

if TYPE_CHECKING:
    from planning.environment import Environment

JOURNAL = "journal"

REFEREE = "referee"
"""The name under which the review adds records afterwards, on facts that no peer can know. No peer has this name."""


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
        file: path of the new file, or a port to which viewers connect. An existing file is replaced, so each
            incarnation needs its own file name. The folder is created.
        team: shown as the recording's name.
        recording_id: id of the run; files with the same id merge into one recording.
        peer: name of this process's peer; the recording's properties list it with its file.
        spooled: whether the recording outlasts a full disk (:mod:`agents.reporting.recording.recording_spool`). Such a
            file has no index, which would grow in memory by about 50 MB per peer and hour. Merging adds the index.
        in_bulk: whether rows may wait for a minute before they are written. The file and its index are then much
            smaller. Use this if nobody needs the file of a killed process.

    Raises:
        OSError: the file cannot be created.
    """

    def __init__(
        self,
        file: Path | Served,
        *,
        team: str,
        recording_id: str,
        peer: str,
        in_bulk: bool = False,
        spooled: bool = False,
    ) -> None:
        self._file = RecordingFile(
            file, team=team, recording_id=recording_id, peer=peer, in_bulk=in_bulk, spooled=spooled
        )

        self._footprints: dict[str, Footprint] = {}
        self._plan: Environment | None = None
        self._revision = (0, 0)
        self._roles: dict[str, str] = {}
        self._colours: dict[str, int] = {}
        self._robots: list[str] = []
        self._crew: tuple[str, ...] = ()
        self._labels: dict[str, str] = {}
        self._opened_unix_s = time.time()
        self._covering = ""
        """The leader whose coverage is drawn."""
        self._gone: set[str] = set()
        """The persons who have left, as far as this process has recorded it."""

        self._crew_drawing = CrewDrawing(self._file)
        self._driving_drawing = DrivingDrawing(self._file)
        self._gap_drawing = GapDrawing(self._file)
        self._storey_lanes = StoreyLanes(self._file)
        self._published: PublishedDrawing | None = None
        """The drawing of the team's messages; None unless this recorder draws them as they come."""

        self._has_stages = True
        self._is_reviewed = False
        self._silence_s = math.inf
        self._motion: OrderedMotion | None = None
        self._last: dict[str, tuple[float, Track]] = {}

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
            placements: (n, 2) float, metres, map frame: positions at which relays can stand.
        """
        self._plan = environment
        space = self._file.space = space_of(environment)
        if not has_plan(environment):  # the cells of the first patch of floor say nothing about the building
            cell_polygons = ()
            placements = None
        walls = draw_borders(self._file, environment)
        if isinstance(space, BuildingSpace):
            self._static("world", rr.ViewCoordinates.RIGHT_HAND_Z_UP)
            draw_storeys(self._file, environment, space)
            raise_walls(self._file, [np.asarray(wall) for wall in walls])
        else:
            self._static("world", rr.Transform3D(scale=(1.0, -1.0, 1.0)))  # the viewer's y points down
            draw_picture(self._file, "world/map/free", draw_map(environment, cell_polygons), -20.0, static=True)
        if len(cell_polygons):
            outlines = space.shapes([np.vstack([ring, ring[:1]]) for ring in cell_polygons])
            self._static("world/map/cells", space.lines(outlines, colors=CELL, radii=-0.5, order=-10.0))
        if placements is not None:
            places = [space.point((x, y)) for x, y in placements.tolist()]
            self._static("world/map/placements", space.points(places, colors=CELL, radii=-1.5, order=-8.0))
        draw_rooms(self._file, environment)

    def log_blueprint(self, mission: Mission, without: Collection[str] = ()) -> None:
        """Set the layout, and draw the zones. One process of the team calls this once, after :meth:`log_map`.

        Args:
            mission: the team's mission.
            without: entities that the recording will not have. If ``events`` is among them, there will be no review.
        """
        self.know(mission)
        style(self._file, mission, is_reviewed=EVENTS not in without)
        self._crew_drawing.style(mission)
        if mission.is_ranged:
            style_estimates(self._file, mission)
        if mission.is_relayed:
            style_hops(self._file)
        draw_zones(self._file, mission.zones)
        draw_legend(self._file, mission, is_reviewed=EVENTS not in without)
        if EVENTS in without:
            self._published = PublishedDrawing(self._file, mission)
            self._published.style()
        plan = self._plan
        if plan is None or plan.building is None:
            layout = lay_out_views(mission, plan.bounds if plan is not None and has_plan(plan) else None, without)
        else:
            bounds = frame_bounds(plan, plan.building)
            elevations_m = [one.elevation_m for one in plan.building.storeys]
            layout = lay_out_views(mission, bounds, without, has_storeys=True, elevations_m=elevations_m)
        self._file.open_with(layout)

    def know(self, mission: Mission, plan: Environment | None = None) -> None:
        """Learn the peers' roles and the floor plan. Every voter needs them, because as leader it draws the tree."""
        if plan is not None:
            self._plan = plan
            self._file.space = space_of(plan)
        self._roles = {entry.name: entry.role for entry in mission.roster}
        self._robots = [entry.name for entry in mission.robots]
        self._colours = colours_of(mission)
        self._crew = tuple(mission.crew)
        self._labels = label_agents(mission)
        self._driving_drawing.naming = mission.naming
        # A simulation has no epoch, so the time at which its recording was opened is used.
        self._file.follow_wall_clock(mission.epoch_unix_s or self._opened_unix_s, mission.real_time_factor)
        self._has_stages = mission.motion == "stages"
        self._silence_s = silence_s(mission.control_hz)
        self._footprints = mission.footprints
        self._gap_drawing.know(mission)

    def know_truth(self, mission: Mission, true_floor: Environment | None, *, draws: bool) -> None:
        """Note that the review will draw the links. If ``draws`` is set, also draw the true walls."""
        self.know(mission)
        self._is_reviewed = True
        if draws and true_floor is not None:
            rings = place_walls(self._file, true_floor, [np.concatenate((ring, ring[:1])) for ring in true_floor.rings])
            colour = TRUE_WALL if self._plan is None or has_plan(self._plan) else faded(TRUE_WALL, 0x10)
            self._static("world/map/true_walls", self._file.space.lines(rings, colors=colour, radii=-1.0, order=-6.0))

    def begin_account(
        self, mission: Mission, floor: Environment | None = None
    ) -> tuple[AccountDrawing, PublishedDrawing, MeasuredDrawing]:
        """Return the drawings with which the review finishes the recording. Call it once, after :meth:`know`.

        Names are laid out for the plan, or for the true ``floor`` if the team has no plan.
        """
        published = PublishedDrawing(self._file, mission, is_reviewed=True)
        published.style()
        shown = self._plan if self._plan is not None and has_plan(self._plan) else floor
        return AccountDrawing(self._file, mission, shown), published, MeasuredDrawing(self._file, mission)

    def record(self, time_s: float, peer: str, record: AnyRecord) -> None:
        """Write a record and draw it."""
        if not self._file.open:
            return
        now_ns = round(time_s * 1e9)
        self._file.set_time(now_ns)

        building = None if self._plan is None else self._plan.building
        entry = record if building is None else with_locations(record, Space.of(building))
        self._gather(now_ns, f"{JOURNAL}/{peer}", journal_columns, msgspec.json.encode(entry).decode())
        match record:
            case Track():
                self._draw_track(time_s, peer, record)
                if self._published is not None:
                    self._published.age(time_s)
            case Weighed():
                self._driving_drawing.costs(now_ns, peer, record)
            case Echoes():
                self._driving_drawing.scan(now_ns, peer, record)
            case Decision():
                self._draw_decision(now_ns, peer, record)
            case Connectivity() if not self._is_reviewed or peer == REFEREE:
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
                        entity = f"{MOVE_COSTS}/{robot}/{rr.escape_entity_path_part(term)}"
                        self._gather(now_ns, entity, scalar_columns, [cost])
            case Told(body=MapCorrections() as found) if self._plan is not None and found.revision > self._revision:
                self._revision = found.revision
                self._draw_revision(self._plan, found)
            case Told(body=CoverageReport() as report) if self._plan is not None and report.epoch:
                self._covering = peer
                draw_coverage(self._file, self._plan, report)
            case Mishap():
                self._log(f"log/{peer}", rr.TextLog(record.text, level=rr.TextLogLevel.WARN))
                self._gap_drawing.mishap(record)
            case TermChange():
                self._gap_drawing.term(peer, record)
                if record.leads is None and peer == self._covering:  # only a leader keeps the coverage up to date
                    self._covering = ""
                    clear_coverage(self._file)
            case Directed():
                self._gap_drawing.directed(peer, record)
            case Estimate() if record.agent not in self._gone:
                first = self._roles.get(peer) == "base_station"
                draw_estimate(self._file, now_ns, peer, record, base_station=first, in_crew=bool(self._crew))
            case Told(body=EstimateReport() as estimate) if self._published is not None:
                self._published.estimate(time_s, estimate)
            case Told(body=ChainReport() as chain):
                self._gap_drawing.report(time_s, peer, chain)
                self._draw_crew(now_ns, peer, record)
                if self._published is not None:
                    self._published.chain(time_s, chain)
            case Attended() | Charge() | Told(body=ReliefReport()):
                self._draw_crew(now_ns, peer, record)
            case TopologyChange():
                what = "is in force" if record.committed else "was abandoned"
                said = f"{peer}: tree {record.number[0]}.{record.number[1]} {what}: {record.reason}"
                level = rr.TextLogLevel.INFO if record.committed else rr.TextLogLevel.WARN
                self._log(f"log/{peer}", rr.TextLog(said, level=level))
            case Advised():
                for_whom = f" for {peer}" if peer in self._crew else ""
                said = f"advice{for_whom}: {record.text}"
                said += f" ({describe_reason(record.source, record.reason)})" if record.source else ""
                self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
            case Carried():
                said = record.text or f"{record.length_bytes} bytes"
                level = rr.TextLogLevel.WARN if record.channel == MAYDAY else rr.TextLogLevel.INFO
                self._log(f"log/{peer}", rr.TextLog(f"{record.sender} on {record.channel}: {said}", level=level))
            case LogLine():
                self._log(f"log/{peer}", rr.TextLog(f"{peer}: {record.text}", level=LEVELS[record.level]))

        is_urgent = isinstance(record, Decision | Directed | LogLine | Mishap | TopologyChange | TreeAnswer)
        if is_urgent and not self._file.in_bulk:
            # Only the journal is written at once, because a host in trouble logs much and drawings are costly.
            self._file.write(f"{JOURNAL}/{peer}", journal_columns)
        self._file.flush(now=isinstance(record, LogLine) and record.level == "error")

    def draw_hops(self, time_s: float, hops: Hops) -> None:
        """Draw the hops over which messages travel at this mission time."""
        now_ns = round(time_s * 1e9)
        self._file.set_time(now_ns)
        draw_hops(self._file, now_ns, hops)
        self._file.flush(now=False)

    def as_default(self) -> AbstractContextManager[None]:
        """Take what users' code passes to ``rerun.log`` during the block (:mod:`agents.user_logs`)."""
        return self._file.as_default()

    def stamp(self, time_s: float) -> None:
        """Set the mission time of what users' code logs in this thread."""
        self._file.stamp(round(time_s * 1e9))

    def attach(self, entity: str, value: msgspec.Struct) -> None:
        """Keep a value as JSON in a static entity that no view shows."""
        self._static(entity, rr.TextDocument(msgspec.json.encode(value).decode()))

    def close(self) -> None:
        """Finish the file. Safe to call twice, at exit and from a signal's handler on the main thread."""
        self._file.close()

    @property
    def is_cut_short(self) -> bool:
        """Whether the closed file lacks some of the data, as on a full disk."""
        return self._file.is_cut_short

    def _log(self, entity: str, *values: Any) -> None:
        self._file.log(entity, *values)

    def _static(self, entity: str, *values: Any) -> None:
        self._file.log(entity, *values, static=True)

    def _gather(self, now_ns: int, entity: str, columns: Columns, value: Any) -> None:
        self._file.gather(now_ns, entity, columns, value)

    def _label(self, person: str) -> str:
        return self._labels.get(person, "person")

    def _draw_revision(self, plan: Environment, found: MapCorrections) -> None:
        # Imported late, because a router has no map.
        from agents.reporting.recording.corrections_picture import draw_corrections

        if not found.areas:
            self._file.clear_all(FOUND)
            return
        if isinstance(space := self._file.space, BuildingSpace):
            draw_found_areas(self._file, found.areas, space)
        else:
            draw_picture(self._file, f"{FOUND}/areas", draw_corrections(plan, found.areas), -4.0)
        draw_found_lines(self._file, found.areas)

    def _draw_track(self, time_s: float, peer: str, track: Track) -> None:
        now_ns = round(time_s * 1e9)
        home = f"world/peers/{peer}"
        space = self._file.space
        before_s, before = self._last.get(peer, (-math.inf, None))
        self._last[peer] = time_s, track
        if before is None or time_s > before_s + self._silence_s:  # the review draws a silent peer as down
            before = None
            self._style_peer(peer, track)

        if before is None or _body(before) != _body(track):
            self._gather(now_ns, f"{home}/body", space.body_columns, track)
            if peer in self._footprints and track.heading_rad is not None:
                outline = outline_at(self._footprints[peer], track.position, track.heading_rad)
                self._gather(now_ns, f"{home}/footprint", space.line_columns, space.ways([outline]))
            if track.role == "tracked_agent" and (building := space.building) is not None:
                level = Space.of(building).name_level(track.position)
                self._storey_lanes.true(f"{STOREY}/{self._label(peer)}", building, level)

        if before is None or before.mode != track.mode:
            self._log(f"mode/{peer}", rr.StateChange(state=track.mode))
        if before is not None and before.position != track.position:
            self._gather(now_ns, f"{home}/trail", space.line_columns, space.ways([(before.position, track.position)]))
        if before is None or before.path != track.path:
            self._gather(now_ns, f"{home}/path", space.line_columns, space.ways([track.path]))
        if before is None or before.target != track.target:
            centres = [] if track.target is None else [space.point(track.target)]
            self._log(f"{home}/target", space.discs([track.radius_m] * len(centres), centers=centres))

        self._driving_drawing.draw(now_ns, peer, track, before, () if self._plan is None else self._plan.rooms)

    def _style_peer(self, peer: str, track: Track) -> None:
        home = f"world/peers/{peer}"
        space = self._file.space
        colour = self._colours.get(peer, ROLE_COLOURS[track.role])
        self._static(f"{home}/trail", space.lines(colors=faded(colour, 0x70), radii=-1.0))
        path_colour, path_width = (ROUTE, 1.0) if track.role == "tracked_agent" else (colour, 0.5)
        self._static(f"{home}/path", space.lines(colors=path_colour, radii=-path_width))
        self._static(f"{home}/target", space.discs(colors=faded(colour, 0xA0), line_radii=-0.5))
        self._static(f"{home}/body", space.points(order=30.0), space.arrows(radii=-1.0))
        if has_footprint := peer in self._footprints:
            self._static(f"{home}/footprint", space.lines(colors=colour, radii=-0.75))
        # This is not static, because it changes with the peer's condition, and is cleared when a person leaves.
        label = self._label(peer) if track.role == "tracked_agent" else peer
        self._log(
            f"{home}/body",
            space.points(colors=colour, radii=-4.0, labels=label, show_labels=True),
            space.discs([track.radius_m], colors=faded(colour, 0x30) if has_footprint else colour, line_radii=-0.75),
            space.arrows(colors=colour),
        )

    def _draw_crew(self, now_ns: int, peer: str, record: Attended | Charge | Told) -> None:
        match record:
            case Attended():
                said = f"{peer} has {'come in' if record.inside else 'left'}"
                self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
                if not record.inside:
                    self._gone.add(peer)
                    self._file.clear_all(f"world/peers/{peer}")
                    clear_estimates(self._file, peer)
            case Charge():
                self._crew_drawing.charge(now_ns, peer, record)
            case Told(body=ReliefReport() as report):
                self._crew_drawing.duties(peer, report)
            # Clear at each report, because a peer may record another feasible set after an earlier clear.
            case Told(body=ChainReport() as chain):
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
        took = f", {1e3 * decision.planning_s:.0f} ms" if decision.planning_s else ""  # only the leader knows the time
        what = f"decision {deployment.decision} ({change}{took})"
        cost = describe_cost(deployment)
        said = f"{peer}: {what}: {deployment.reason}" + (f"; {cost}" if cost else "")
        self._log(f"log/{peer}", rr.TextLog(said, level=rr.TextLogLevel.INFO))
        if deployment.total_cost_m is not None and deployment.lower_bound_m is not None:
            self._gather(now_ns, "cost", scalar_columns, [deployment.total_cost_m, deployment.lower_bound_m])

    def _draw_motion(self, now_ns: int, motion: OrderedMotion) -> None:
        self._motion = motion
        space = self._file.space
        ways = [way.waypoints for way in motion.ways if way.scheduled and len(way.waypoints) > 1]
        ends = [way.waypoints[mark] for way in motion.ways if way.scheduled for mark in sorted({*way.stages[1:]})]
        self._gather(now_ns, "world/motion/ways", space.line_columns, space.ways(ways))
        self._gather(now_ns, "world/motion/stages", space.point_columns, [*map(space.point, ends if ways else ())])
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
            self._gather(now_ns, "world/motion/released", self._file.space.line_columns, self._file.space.ways(ways))

    def _draw_connectivity(self, now_ns: int, connectivity: Connectivity) -> None:
        in_sight = {frozenset(link) for link in connectivity.links}
        in_tree = {link: frozenset(link) in in_sight for link in connectivity.tree_links}
        for entity, links in (
            ("world/sight", connectivity.links),
            ("world/chain/in_sight", [link for link, seen in in_tree.items() if seen]),
            ("world/chain/broken", [link for link, seen in in_tree.items() if not seen]),
        ):
            self._gather(now_ns, entity, self._file.space.line_columns, self._file.space.ways(links))
        shown = (connectivity.agent_visible, connectivity.chain_connected, connectivity.team_connected)
        if shown != (None, None, None):
            known = [math.nan if value is None else float(value) for value in shown]
            self._gather(now_ns, "connected", scalar_columns, known)
        self._gather(now_ns, "lambda2", scalar_columns, [connectivity.lambda2])
        only = next(iter(self._labels.values()), "person")
        persons = connectivity.persons if self._crew else {only: connectivity.chain_connected}
        self._crew_drawing.contact(self._crew or (only,), persons)


def _body(track: Track) -> tuple[Point, Point, float | None]:
    """Return the fields of a track that the drawing of a body shows."""
    return track.position, track.velocity, track.heading_rad
