"""Describes the draft of a building for the page."""

from __future__ import annotations

from itertools import compress

import shapely
from msgspec.structs import replace

from launcher.describe.starter.storey_ways import find_arrivals
from launcher.editor.draft import EditRefused
from launcher.editor.draft_view import find_left_out, rings_of, view_draft
from launcher.editor.messages import BuildingView, DraftTeam, DraftView, StairsView, StoreyView
from launcher.editor.storeys.building_draft import BuildingDraft, StoreyDraft, turn_north
from launcher.editor.storeys.building_team import choose_team
from launcher.editor.storeys.laying import lay_storey, stack_draft
from planning.building import Building
from planning.map_files.storeys.building_doubts import is_settled


def view_building(draft: BuildingDraft, *, with_team: bool) -> DraftView:
    """Describe the shown storey and the building around it. The team is included if ``with_team`` is set."""
    view = view_draft(draft.storey.plan, with_team=False)
    storey = draft.storey
    beneath = draft.beneath
    floor_beneath = beneath and lay_storey(beneath)
    names = [one.name for one in draft.storeys]

    fault = ""
    apart = []
    building = None
    try:
        building = stack_draft(draft).building
        joined = find_arrivals(building, (building.middle_x_m, 0.0))
        apart = [name for number, name in enumerate(names) if number not in joined]
    except EditRefused as problem:
        fault = str(problem)

    are_open = [_find_open(one, building, number) for number, one in enumerate(draft.storeys)]
    whole = BuildingView(
        name=draft.name,
        storeys=[
            StoreyView(name=one.name, elevation_m=one.elevation_m, pose=one.pose, doubts=sum(flags))
            for one, flags in zip(draft.storeys, are_open, strict=True)
        ],
        shown=draft.shown,
        pin=storey.pin,
        beneath=beneath.name if beneath else "",
        floor_beneath=rings_of(floor_beneath.polygon) if floor_beneath else [],
        stairs=[
            StairsView(
                path=(path := [one.ends[0][:2], *one.turns, one.ends[1][:2]]),
                rings=rings_of(shapely.LineString(path).buffer(one.width_m / 2, cap_style="flat", join_style="mitre")),
                storeys=(names.index(one.ends[0][2]), names.index(one.ends[1][2])),
                is_ramp=one.ramp,
            )
            for one in draft.stairs
        ],
        lifts=[list(one.outline) for one in draft.lifts if storey.name in one.storeys],
        stops=[one.storeys for one in draft.lifts],
        kinds=[one.kind for one in draft.lifts],
        apart=apart,
        fault=fault,
    )

    doubts = [*compress(view.doubts, are_open[draft.shown])]
    left_out = [name for one in draft.storeys for name in find_left_out(one.plan)]
    team = _view_team(draft) if with_team and view.floor else None
    return replace(view, building=whole, doubts=doubts, left_out=left_out, team=team)


def _find_open(storey: StoreyDraft, building: Building | None, number: int) -> list[bool]:
    """For each unanswered doubt of a storey, whether it is still open with the present stairs and lifts."""
    floor = lay_storey(storey)
    return [building is None or not is_settled(it, building, number) for it in (floor.doubts if floor else ())]


def _view_team(draft: BuildingDraft) -> DraftTeam:
    """The team for the page. Base station and person have positions only on the shown storey, in its plan's frame."""
    chosen = choose_team(draft)
    north_deg = turn_north(draft.storeys[0].plan.north_deg, -draft.storey.pose.angle_rad)
    if chosen.storey is None:
        return replace(chosen.team, start=None, north_deg=north_deg)
    base, start = (
        draft.storey.pose.to_plan(stack_draft(draft).building.in_frame(one))
        if one and chosen.storey == draft.shown
        else None
        for one in (chosen.team.base, chosen.team.start)
    )
    return replace(chosen.team, base=base, start=start, storey=draft.storeys[chosen.storey].name, north_deg=north_deg)
