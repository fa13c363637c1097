"""The layout with which a recording opens: its views, and what each shows."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import Final

import rerun.blueprint as rrb

from agents.mission import Mission
from agents.peer.recording.map_picture import OBSTACLE

TIMELINE: Final = "run_time"

TRAIL_S: Final = 15.0
"""Length of the trails that the layout shows."""

CURVES: Final = (
    ("lambda2", "Connectivity λ2"),
    ("planning_ms", "Planning time [ms]"),
    ("cost", "Cost and lower bound [m]"),
)
"""Entity and title of the curves for developers."""

STAGE_CURVES: Final = (
    ("certified", "Certified: 1 chain, 2 team, 3 person"),
    ("in_hand", "Stages released, not finished"),
    ("in_sight_s", "Person guaranteed in sight [s]"),
)
"""Entity and title of the curves for a team that drives in stages."""

LIMIT: Final = "limit"
TASK: Final = "task"
LEADING: Final = "leading"

MOVE_COSTS: Final = "move_costs"

CONTACT: Final = "contact"
CHARGE: Final = "charge"
STOREY: Final = "storey"

AREA: Final = "estimate_area"
AGE: Final = "estimate_age"

ESTIMATE_CURVES: Final = (
    (AREA, "Area of the estimate [m²]"),
    (AGE, "Age of the newest range [s]"),
)
"""Entity and title of the curves for a person who announces no position."""


def lay_out_views(
    mission: Mission,
    bounds: tuple[float, float, float, float] | None,
    without: Collection[str] = (),
    *,
    has_storeys: bool = False,
) -> rrb.Blueprint:
    """The tab "Mission", which is open at first, and the tab "Developer".

    Args:
        mission: its roster, and whether the person announces a position.
        bounds: of the map, metres: least x and y, greatest x and y.
        without: entities of curves that this recording does not have.
        has_storeys: whether the map is that of a building.
    """
    return rrb.Blueprint(
        rrb.Tabs(_mission_tab(mission, bounds, without, has_storeys), _developer_tab(mission, without), active_tab=0),
        rrb.TimePanel(timeline=TIMELINE, state="collapsed"),
        rrb.SelectionPanel(state="hidden"),
        rrb.BlueprintPanel(state="hidden"),
    )


def _mission_tab(
    mission: Mission, bounds: tuple[float, float, float, float] | None, without: Collection[str], has_storeys: bool
) -> rrb.Container:
    """The map; beside it contact, the estimate, batteries and leaders; below them the log and the robots' limits."""
    recent = rrb.VisibleTimeRange(
        TIMELINE,
        start=rrb.TimeRangeBoundary.cursor_relative(seconds=-TRAIL_S),
        end=rrb.TimeRangeBoundary.cursor_relative(),
    )
    plan = rrb.Spatial2DView(
        origin="/",
        contents="/world/**",
        name="Map",
        background=OBSTACLE,
        visual_bounds=None if bounds is None else _seen_from_above(bounds),
        overrides={f"world/peers/{entry.name}/trail": rrb.VisibleTimeRanges(recent) for entry in mission.roster},
    )
    contact = rrb.TimeSeriesView(
        origin="/connected",
        name="Contact (1 yes, 0 no)",
        axis_y=rrb.ScalarAxis(range=(-1.2, 1.1), zoom_lock=True),  # the legend needs room below the curves
    )
    beside: list[rrb.View] = [contact, *([] if mission.announces else _curves(ESTIMATE_CURVES, without))]
    if mission.crew and CONTACT not in without:  # the lanes say more than the curves of all, and need their room
        beside = [rrb.StateTimelineView(origin=f"/{CONTACT}", name="Contact of each person"), *beside[1:2]]
    if has_storeys:
        beside.insert(1, rrb.StateTimelineView(origin=f"/{STOREY}", name="Storey"))
    if mission.battery_s is not None:
        beside.append(_charges())
    shares = [1.0] * len(beside)
    if mission.motion == "steering" and mission.robots:
        beside.append(rrb.StateTimelineView(origin=f"/{LEADING}", name="Who leads or acts"))
        shares.append(1.4)
    log = rrb.TextLogView(origin="/log", name="Log", columns=rrb.TextLogColumns(text_log_columns=["loglevel", "body"]))
    above = rrb.Horizontal(plan, rrb.Vertical(*beside, row_shares=shares), column_shares=[2, 1])
    below: rrb.View | rrb.Container = log
    if mission.motion == "steering" and mission.robots:
        below = rrb.Horizontal(log, rrb.StateTimelineView(origin=f"/{LIMIT}", name="What holds robots up"))
    return rrb.Vertical(above, below, row_shares=[3, 1], name="Mission")


def _developer_tab(mission: Mission, without: Collection[str]) -> rrb.Container:
    """The tree and the peers' modes on the left; the planner's curves and each robot's cost terms on the right."""
    team = rrb.Vertical(
        rrb.GraphView(origin="/tree", name="Deployment tree"), rrb.StateTimelineView(origin="/mode", name="Modes")
    )
    curves: list[rrb.View] = [*_curves(CURVES, without)]
    if mission.motion == "stages":
        curves += _curves(STAGE_CURVES, without)
    else:
        curves.append(rrb.StateTimelineView(origin=f"/{TASK}", name="Tasks"))
    if mission.drivers and mission.battery_s is None:  # a driver may say its charge
        curves.append(_charges())
    planner: list[rrb.Container] = [rrb.Grid(*curves, grid_columns=2)]
    if MOVE_COSTS not in without and mission.robots:
        costs = (rrb.TimeSeriesView(origin=f"/{MOVE_COSTS}/{one.name}", name=one.name) for one in mission.robots)
        planner.append(rrb.Tabs(rrb.Tabs(*costs, name="Cost terms of each robot's chosen move")))
    return rrb.Horizontal(team, rrb.Vertical(*planner), column_shares=[1, 2], name="Developer")


def _charges() -> rrb.TimeSeriesView:
    return rrb.TimeSeriesView(
        origin=f"/{CHARGE}",
        name="Charge [%]",
        axis_y=rrb.ScalarAxis(range=(0.0, 105.0), zoom_lock=True),
        plot_legend=rrb.PlotLegend(corner=rrb.Corner2D.LeftBottom),
    )


def _curves(curves: Sequence[tuple[str, str]], without: Collection[str]) -> list[rrb.TimeSeriesView]:
    return [
        rrb.TimeSeriesView(origin=f"/{entity}", name=title, plot_legend=rrb.PlotLegend(visible=False))
        for entity, title in curves
        if entity not in without
    ]


def _seen_from_above(bounds: tuple[float, float, float, float]) -> rrb.VisualBounds2D:
    """The initial section: the bounds with a margin, y negated because the view's y axis points down."""
    x_min, y_min, x_max, y_max = bounds
    margin = 0.03 * max(x_max - x_min, y_max - y_min)
    return rrb.VisualBounds2D(x_range=(x_min - margin, x_max + margin), y_range=(-y_max - margin, -y_min + margin))
