"""The layout with which a recording opens: its views, and what each shows.

The title of each view says whether it shows the truth, a measurement or the team's belief.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Sequence
from typing import Any, Final

import rerun.blueprint as rrb

from agents.mission import Mission
from agents.reporting.recording.map_picture import OBSTACLE

TIMELINE: Final = "run_time"
WALL_TIMELINE: Final = "wall_time"

TRAIL_S: Final = 15.0
"""Length of the trails that the layout shows."""

SCAN_S: Final = 0.75
"""Time for which the layout shows a scan. This makes the last scan of a failed scanner disappear."""

VIEW_PX: Final = 900.0, 500.0
"""Width and height of the map in a window of 1600 by 900 pixels."""

MARGIN_PX: Final = 70.0, 30.0
"""Room for labels beside the map, and above and below it."""

CURVES: Final = (
    ("lambda2", "True connectivity λ2"),
    ("planning_ms", "Measured planning time [ms]"),
    ("cost", "Believed cost and lower bound [m]"),
)
"""Entity and title of the curves for developers."""

STAGE_CURVES: Final = (
    ("certified", "Believed certified: 1 chain, 2 team, 3 person"),
    ("in_hand", "Believed stages released, not finished"),
    ("in_sight_s", "Believed time of the person in sight [s]"),
)
"""Entity and title of the curves for a team that drives in stages."""

LIMIT: Final = "limit"
TASK: Final = "task"
LEADING: Final = "leading"

MOVE_COSTS: Final = "move_costs"
MOTION_COSTS: Final = "motion_costs"

CONTACT: Final = "contact"
CHARGE: Final = "charge"
STOREY: Final = "storey"

AREA: Final = "estimate_area"
AGE: Final = "estimate_age"

PUBLISHED: Final = "published"
WHERE: Final = f"{PUBLISHED}/where"
SIGNAL: Final = f"{PUBLISHED}/signal"
DELIVERY: Final = f"{PUBLISHED}/delivery"
MARGIN: Final = f"{PUBLISHED}/margin"
MEASURED: Final = "world/measured"

EVENTS: Final = "events"
VERDICT: Final = "verdict"
TEAM: Final = "team"
CHAIN: Final = "world/chain/to_person"

LEGEND: Final = "legend"
LEGEND_WIDTH = 7.0
LEGEND_ROWS = 30
"""``LEGEND_WIDTH`` and ``LEGEND_ROWS`` are the size of the legend, in heights of a row."""

ESTIMATE_CURVES: Final = (
    (AREA, "Believed by each peer: its set, before barometers [m²]"),
    (AGE, "Believed by each peer: the age of its newest range [s]"),
)
"""Entity and title of the curves for a person who announces no position."""

OWN_ROOTS: Final = (
    *(entity for entity, _ in (*CURVES, *STAGE_CURVES, *ESTIMATE_CURVES)),
    *(MOVE_COSTS, MOTION_COSTS, CHARGE, PUBLISHED, EVENTS, "connected", "log"),
)
"""The root entities of Sightline's own curves and logs. All other curves and logs are a user's."""

DETAILS: Final = ("estimate", "radio", "map/cells", "map/placements")
"""The entities below ``world`` that only the developer's map shows."""

EYE_RAD = 0.33
"""Angle by which the viewer's camera (the "eye") looks down on a building."""

EYE_TURN_RAD = 0.2
"""Angle by which the eye is turned from the normal of the building's longer side."""

Bounds = tuple[float, float, float, float]


def lay_out_views(
    mission: Mission,
    bounds: Bounds | None,
    without: Collection[str] = (),
    *,
    has_storeys: bool = False,
    elevations_m: Sequence[float] = (0.0,),
) -> rrb.Blueprint:
    """Return the tabs "Mission", which is open at first, "Curves", "Links", "Robots", "Developer" and "Your logs".

    Args:
        mission: gives the roster, and whether the person announces a position.
        bounds: the map's bounds, metres: least x and y, greatest x and y.
        without: entities that this recording does not have. If :data:`EVENTS` is among them, no review adds the truth.
        has_storeys: whether the map is a building with storeys.
        elevations_m: the elevations of the building's storeys.
    """
    views = _Views(mission, bounds, without, elevations_m if has_storeys else None)
    tabs = [views.mission_tab(), views.curves_tab()]
    if mission.is_relayed and EVENTS not in without:
        tabs.append(_links_tab())
    if mission.motion == "steering" and mission.robots:
        tabs.append(views.robots_tab())
    return rrb.Blueprint(
        rrb.Tabs(*tabs, views.developer_tab(), _users_tab(), active_tab=0),
        rrb.TimePanel(timeline=TIMELINE, state="collapsed"),
        rrb.SelectionPanel(state="hidden"),
        rrb.BlueprintPanel(state="hidden"),
    )


class _Views:
    """Makes the tabs. ``elevations_m`` is None for a single floor."""

    def __init__(
        self, mission: Mission, bounds: Bounds | None, without: Collection[str], elevations_m: Sequence[float] | None
    ) -> None:
        self._mission = mission
        self._bounds = bounds
        self._without = without
        self._elevations_m = elevations_m
        self._is_reviewed = EVENTS not in without
        self._sought = call_agents(mission, "the person")
        self._true = "True" if self._is_reviewed and not mission.meeting else "Reported"

    def mission_tab(self) -> rrb.Container:
        """Return the tab with legend and map. The team's belief and the truth are beside them, the events below."""
        legend = rrb.Spatial2DView(
            origin=f"/{LEGEND}",
            name="Legend",
            background=OBSTACLE,
            visual_bounds=rrb.VisualBounds2D(x_range=(0.0, LEGEND_WIDTH), y_range=(0.0, LEGEND_ROWS)),
        )

        hidden = [*DETAILS]
        if self._is_reviewed:  # the review draws the true chain and the peers that are down instead
            hidden += ["chain/in_sight", "silent"]
        if self._elevations_m is not None:  # the outlines of several storeys would cover the chain
            hidden.append("map/radio")
        plan = self._map(f"Map: {self._true.lower()} positions and links, believed region", hidden)

        storeys = " and storey" if self._elevations_m is not None else ""
        contact = "Measured contact" if self._mission.is_relayed else "Believed contact"
        beside: list[rrb.View] = [
            rrb.TextDocumentView(origin=f"/{WHERE}", name=f"Believed: where is {self._sought}?"),
            _lanes(f"{contact}{storeys}", "", f"+ /{PUBLISHED}/contact/**", f"+ /{STOREY}/shown/**"),
        ]
        persons = len(self._mission.person_traits)
        lanes = persons * (2 if storeys else 1)
        shares = [1.2 + 1.4 * persons, 1.4 + lanes]

        columns = rrb.TextLogColumns(text_log_columns=["loglevel", "body"])
        texts: list[rrb.View] = [rrb.TextLogView(origin="/log", name="Log: what the peers believed", columns=columns)]
        if self._is_reviewed:
            true = f"+ /{CONTACT}/**", f"+ /{STOREY}/**", f"- /{STOREY}/shown/**", f"+ /{TEAM}/**"
            basis = "Modelled" if self._mission.meeting else "True"
            whose = f"contact{storeys}, and each peer" if has_known_agent(self._mission) else "links of each peer"
            beside.append(_lanes(f"{basis} {whose}", "", *true))
            shares.append(2.4 + lanes + min(len(self._mission.robots), 4))
            told = "Measured and true" if self._mission.is_relayed else "True"
            told = told if has_known_agent(self._mission) else "Measured"
            texts[:0] = (
                rrb.TextLogView(origin=f"/{EVENTS}", name=f"{told} events: click a time to go there", columns=columns),
                rrb.TextDocumentView(origin=f"/{VERDICT}", name=f"{told} verdict"),
            )

        above = rrb.Horizontal(plan, rrb.Vertical(*beside, row_shares=shares), column_shares=[6, 2.8])
        rest = rrb.Vertical(above, rrb.Tabs(*texts, active_tab=0), row_shares=[7, 3])
        return rrb.Horizontal(legend, rest, column_shares=[1.2, 8.8], name="Mission")

    def curves_tab(self) -> rrb.Container:
        """Return the tab with the curves of contact, the published estimate, batteries and leaders."""
        mission = self._mission
        views: list[rrb.View] = []
        if has_known_agent(mission) or not self._is_reviewed:
            axis = rrb.ScalarAxis(range=(-0.6, 1.1), zoom_lock=True)  # the legend needs room below the curves
            views.append(_curves(origin="/connected", name=f"{self._true} contact (1 yes, 0 no)", axis_y=axis))

        if mission.steps:
            views.append(_curves(origin=f"/{PUBLISHED}/radius", name="Believed radius, 95 times in 100 [m]"))
        if mission.is_ranged:
            views.append(_curves(origin=f"/{PUBLISHED}/area", name="Believed region, as published [m²]"))
            views.append(_curves(origin=f"/{PUBLISHED}/age", name="Believed age of the last range [s]"))
        if mission.battery_s is not None or mission.drivers:  # a driver may report its charge
            views.append(
                _curves(
                    origin=f"/{CHARGE}",
                    name="Measured charge [%]",
                    axis_y=rrb.ScalarAxis(range=(0.0, 105.0), zoom_lock=True),
                    plot_legend=rrb.PlotLegend(corner=rrb.Corner2D.LeftBottom),
                )
            )
        views.append(_lanes("Believed by each voter: whether it leads", LEADING))
        return rrb.Grid(*views, grid_columns=2, name="Curves")

    def robots_tab(self) -> rrb.Container:
        """Return the tab with each robot's active limit and task on the left, and its cost terms on the right."""
        lanes = rrb.Vertical(
            _lanes("Believed by each robot: the limit that binds", LIMIT),
            _lanes("Believed by each robot: its task", TASK),
        )
        costs = [
            rrb.Tabs(
                *(
                    _curves(origin=f"/{entity}/{robot.name}", name=f"{robot.name}: {title}")
                    for robot in self._mission.robots
                )
            )
            for entity, title in ((MOTION_COSTS, "believed costs"), (MOVE_COSTS, "leader's believed costs"))
            if entity not in self._without
        ]
        return rrb.Horizontal(lanes, *([rrb.Vertical(*costs)] if costs else []), name="Robots")

    def developer_tab(self) -> rrb.Container:
        """A map with all details, the tree and the peers' modes on the left; the planner's curves on the right."""
        mission = self._mission
        team = rrb.Horizontal(
            rrb.GraphView(origin="/tree", name="Believed tree of the deployment"),
            _lanes("Believed by each peer: its mode", "mode"),
        )
        plan = self._map(
            f"Map: {self._true.lower()} positions, each peer's believed set and routes", (PUBLISHED, "measured")
        )

        stage_curves = STAGE_CURVES if mission.motion == "stages" else ()
        estimate_curves = ESTIMATE_CURVES if mission.is_ranged else ()
        curves = (*CURVES, *stage_curves, *estimate_curves)
        views = (
            _curves(origin=f"/{entity}", name=title, plot_legend=rrb.PlotLegend(visible=False))
            for entity, title in curves
            if entity not in self._without
        )
        left = rrb.Vertical(plan, team, row_shares=[2, 1])
        return rrb.Horizontal(left, rrb.Vertical(*views), column_shares=[2, 1], name="Developer")

    def _map(self, name: str, hidden: Sequence[str]) -> rrb.View:
        recent = {f"world/peers/{entry.name}/trail": _latest(TRAIL_S) for entry in self._mission.roster}
        recent |= {f"world/peers/{robot.name}/scan": _latest(SCAN_S) for robot in self._mission.robots}
        contents = ["+ /world/**", *(f"- /world/{part}/**" for part in hidden)]
        bounds = self._bounds
        if self._elevations_m is None:
            section = None if bounds is None else _seen_from_above(bounds)
            return rrb.Spatial2DView(
                origin="/", contents=contents, name=name, background=OBSTACLE, visual_bounds=section, overrides=recent
            )
        eye = None if bounds is None else _seen_from_aside(bounds, self._elevations_m)
        return rrb.Spatial3DView(
            origin="/world",
            contents=contents,
            name=name,
            background=OBSTACLE,
            line_grid=False,
            eye_controls=eye,
            overrides=recent,
        )


def label_agents(mission: Mission) -> dict[str, str]:
    """Return each tracked agent → its name in labels and entities. A person without a crew is called "person"."""
    return {name: name if mission.crew or one.is_robot else "person" for name, one in mission.person_traits.items()}


def call_agents(mission: Mission, persons: str) -> str:
    """Return the words for the tracked agents in titles: the text ``persons``, a robot's name, or "each agent"."""
    (name, first), *others = mission.person_traits.items()
    if others:
        return "each agent" if any(one.is_robot for one in mission.person_traits.values()) else persons
    return name if first.is_robot else persons


def has_known_agent(mission: Mission) -> bool:
    """Whether the recording has the true or reported track of any tracked agent. A real person has no such track."""
    return any(one.simulated or one.is_robot for one in mission.person_traits.values())


def _links_tab() -> rrb.Container:
    """Return the tab with the peers' measurements of their links."""
    return rrb.Vertical(
        _lanes("Measured contact", f"{PUBLISHED}/contact"),
        _curves(origin=f"/{MARGIN}", name="Measured margin of the best link [dB]"),
        _curves(origin=f"/{SIGNAL}", name="Measured signal of each link [dBm]"),
        _curves(origin=f"/{DELIVERY}", name="Measured delivery of each link [%]"),
        row_shares=[1, 2, 3, 2],
        name="Links",
    )


def _users_tab() -> rrb.Container:
    """Return the tab with the curves and the texts that users' own code has logged."""
    contents = ["+ /**", *(f"- /{root}/**" for root in OWN_ROOTS)]
    curves = _curves(origin="/", contents=contents, name="Your curves")
    columns = rrb.TextLogColumns(text_log_columns=["loglevel", "body"])
    texts = rrb.TextLogView(origin="/", contents=contents, name="Your texts", columns=columns)
    return rrb.Vertical(curves, texts, name="Your logs")


def _latest(span_s: float) -> rrb.VisibleTimeRanges:
    """Return the time ranges that show all rows within ``span_s`` before the cursor, on either timeline."""
    start = rrb.TimeRangeBoundary.cursor_relative(seconds=-span_s)
    end = rrb.TimeRangeBoundary.cursor_relative()
    return rrb.VisibleTimeRanges([rrb.VisibleTimeRange(one, start=start, end=end) for one in (TIMELINE, WALL_TIMELINE)])


def _lanes(name: str, origin: str, *contents: str) -> rrb.StateTimelineView:
    """Return a view of lanes over the whole mission. ``contents`` selects them; by default, all below ``origin``."""
    rules = list(contents) or "$origin/**"
    return rrb.StateTimelineView(origin=f"/{origin}", contents=rules, name=name, time_view=_whole_mission())


def _curves(**view: Any) -> rrb.TimeSeriesView:
    return rrb.TimeSeriesView(axis_x=_whole_mission(), **view)


def _whole_mission() -> rrb.TimeAxis:
    """Return a time axis over the whole mission. By default, the viewer shows only the minute around the cursor."""
    endless = rrb.TimeRangeBoundary.infinite()
    return rrb.TimeAxis(view_range=rrb.TimeRange(start=endless, end=endless))


def size_pixel_m(bounds: Bounds) -> float:
    """Return the size of a pixel in metres when a single floor fills the view up to its margins."""
    return max((bounds[axis + 2] - bounds[axis]) / (VIEW_PX[axis] - 2.0 * MARGIN_PX[axis]) for axis in (0, 1))


def _seen_from_above(bounds: Bounds) -> rrb.VisualBounds2D:
    """Return the visible part of the map: the bounds with a margin. The view's y points down, so y is negated."""
    x_min, y_min, x_max, y_max = bounds
    x_m, y_m = (margin_px * size_pixel_m(bounds) for margin_px in MARGIN_PX)
    return rrb.VisualBounds2D(x_range=(x_min - x_m, x_max + x_m), y_range=(-y_max - y_m, -y_min + y_m))


def _seen_from_aside(bounds: Bounds, elevations_m: Sequence[float]) -> rrb.EyeControls3D:
    position, target = place_eye(bounds, elevations_m)
    return rrb.EyeControls3D(kind="Orbital", position=position, look_target=target, eye_up=(0.0, 0.0, 1.0))


def place_eye(bounds: Bounds, elevations_m: Sequence[float]) -> tuple[Sequence[float], Sequence[float]]:
    """Return the position and target of the initial camera, metres. It faces the building's whole longer side."""
    x_min, y_min, x_max, y_max = bounds
    short_m, long_m = sorted((x_max - x_min, y_max - y_min))
    low_m, high_m = min(elevations_m), max(elevations_m)
    x, y, z = 0.5 * (x_min + x_max), 0.5 * (y_min + y_max), 0.5 * (low_m + high_m)

    away_m = 0.5 * short_m + max(0.7 * long_m, 1.2 * (high_m - low_m) + 0.4 * short_m)
    towards_rad = EYE_TURN_RAD - 0.5 * math.pi * (x_max - x_min >= y_max - y_min)
    level_m = away_m * math.cos(EYE_RAD)
    up_m = away_m * math.sin(EYE_RAD)
    position = x + level_m * math.cos(towards_rad), y + level_m * math.sin(towards_rad), z + up_m
    return position, (x, y, z)
