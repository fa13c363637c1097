"""Makes the next draft of a building from an edit."""

from __future__ import annotations

import math
from itertools import filterfalse
from typing import Final

import shapely
from msgspec.structs import replace

from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.editing import edit_draft
from launcher.editor.messages import (
    AddLift,
    AddStairs,
    ChooseReading,
    ChooseRobots,
    DraftEdit,
    LayStorey,
    NameStorey,
    PlaceSomebody,
    RemoveLift,
    RemoveStairs,
    RemoveStorey,
    SetNorth,
    ShowStorey,
    StoreyEdit,
    TakeAnswer,
)
from launcher.editor.reading import read_draft
from launcher.editor.storeys.building_draft import AnyDraft, BuildingDraft, StoreyPose, turn_north
from launcher.editor.storeys.building_team import choose_team
from launcher.editor.storeys.laying import lay_storey, stack_draft
from launcher.editor.storeys.opening import spread_storeys
from planning.map_files.storeys.drawn_building import DrawnLift, DrawnStairs
from planning.map_files.storeys.joints import LONGEST_NAME

LEAST_ARM_M: Final = 2.0
"""Least distance from a storey's pin to the point by which the user turns the storey."""

LEAST_CABIN_M: Final = 0.7

MOST_STRETCH: Final = 0.05
"""To turn a storey, the user clicks the same point on two storeys. Its two distances from the pin may differ by this
share. If they differ by more, a scale or a click is wrong."""

SQUARE_RAD: Final = math.radians(0.5)
"""An angle that is this near to a multiple of 90° is rounded to that multiple. Clicks are no more accurate than
this."""


def edit_any(draft: AnyDraft, edit: DraftEdit | StoreyEdit) -> AnyDraft:
    """The draft of a floor or of a building after an edit.

    Raises:
        EditRefused: the edit makes no sense here.
    """
    if isinstance(draft, PlanDraft):
        if isinstance(edit, StoreyEdit):
            raise EditRefused("This plan is a single floor. Add another storey first.")
        return spread_storeys(edit_draft(draft, edit))

    if isinstance(edit, ShowStorey):
        return replace(draft, shown=_known(edit.number, len(draft.storeys), "storey"))
    if isinstance(edit, NameStorey):
        return _name_storey(draft, edit)
    if isinstance(edit, RemoveStorey):
        return _remove_storey(draft)
    if isinstance(edit, LayStorey):
        return _lay_storey(draft, edit)
    if isinstance(edit, AddStairs):
        return _add_stairs(draft, edit)
    if isinstance(edit, RemoveStairs):
        number = _known(edit.number, len(draft.stairs), "flight of stairs")
        return replace(draft, stairs=draft.stairs[:number] + draft.stairs[number + 1 :])
    if isinstance(edit, AddLift):
        return _add_lift(draft, edit)
    if isinstance(edit, RemoveLift):
        number = _known(edit.number, len(draft.lifts), "lift")
        return replace(draft, lifts=draft.lifts[:number] + draft.lifts[number + 1 :])

    if isinstance(edit, PlaceSomebody):
        return _place(draft, edit)
    if isinstance(edit, ChooseRobots):
        return _choose_robots(draft, edit)
    if isinstance(edit, SetNorth):
        return _set_north(draft, edit)
    if isinstance(edit, TakeAnswer):
        return _take_answer(draft, edit)
    return _edit_plan(draft, edit)


def _known(number: int, there_are: int, what: str) -> int:
    if number >= there_are:
        raise EditRefused(f"There is no such {what} any more.")
    return number


def _edit_plan(draft: BuildingDraft, edit: DraftEdit) -> BuildingDraft:
    storey = draft.storey
    if isinstance(edit, ChooseReading) and storey.plan.storey is not None:
        raise EditRefused("This storey is read with its whole building. Open that file again with other options.")
    plan = edit_draft(storey.plan, edit)
    before = read_draft(storey.plan)
    after = read_draft(plan)
    if after.floor is not None and after.floor.building is not None:
        raise EditRefused("That is a whole building. Choose the level of this storey.")
    if plan.level != storey.plan.level:
        plan = replace(plan, scenario=storey.plan.scenario)
        storey = replace(storey, pose=StoreyPose(), pin=None)
    elif storey.pin is not None and before.bounds and after.bounds and plan.ruler != storey.plan.ruler:
        factor = after.bounds[2] / before.bounds[2]
        pin = factor * storey.pin[0], factor * storey.pin[1]
        storey = replace(storey, pose=storey.pose.pinned(pin, storey.pose.to_building(storey.pin)), pin=pin)
    return draft.with_storey(replace(storey, plan=plan))


def _name_storey(draft: BuildingDraft, edit: NameStorey) -> BuildingDraft:
    old = draft.storey.name
    new = edit.name.strip()
    if not (0 < len(new) <= LONGEST_NAME and new.isprintable()):
        raise EditRefused(f"Give the storey a name of 1 to {LONGEST_NAME} printable characters.")
    if new != old and new in (one.name for one in draft.storeys):
        raise EditRefused(f"Another storey is named “{new}”. Choose another name.")
    stairs = tuple(
        replace(one, ends=tuple((x, y, new if name == old else name) for x, y, name in one.ends))
        for one in draft.stairs
    )
    lifts = tuple(
        replace(one, storeys=tuple(new if name == old else name for name in one.storeys)) for one in draft.lifts
    )
    named = draft.with_storey(replace(draft.storey, name=new, elevation_m=edit.elevation_m))
    return replace(named, stairs=stairs, lifts=lifts)


def _remove_storey(draft: BuildingDraft) -> AnyDraft:
    """Remove the shown storey with its stairs. If only one storey is left, the draft is a single floor again."""
    if not draft.shown:
        raise EditRefused("The other storeys are laid on this one. Choose another file for it instead.")
    gone = draft.storey
    storeys = tuple(one for one in draft.storeys if one is not gone)
    if len(storeys) == 1:
        return storeys[0].plan
    stairs = tuple(one for one in draft.stairs if gone.name not in (end[2] for end in one.ends))
    lifts = (replace(one, storeys=tuple(name for name in one.storeys if name != gone.name)) for one in draft.lifts)
    kept = tuple(one for one in lifts if len(one.storeys) > 1)
    return replace(draft, storeys=storeys, shown=draft.shown - 1, stairs=stairs, lifts=kept)


def _lay_storey(draft: BuildingDraft, edit: LayStorey) -> BuildingDraft:
    storey = draft.storey
    beneath = draft.beneath
    if beneath is None:
        raise EditRefused("The first storey stays where it is. Lay the others on it.")
    if read_draft(storey.plan).needs_scale:
        raise EditRefused("Set the scale first.")

    pose = storey.pose
    pin = storey.pin
    if edit.how == "shift":
        return draft.with_storey(replace(storey, pose=pose.pinned(edit.own, pose.to_building(edit.to)), pin=edit.own))
    if pin is None:
        raise EditRefused("Shift the storey first. It then turns around that point.")

    here_m = math.dist(edit.own, pin)
    there_m = math.dist(edit.to, pin)
    if here_m < LEAST_ARM_M:
        raise EditRefused("This point is too close to the first one. Click a corner that is far from it.")
    if abs(here_m - there_m) > MOST_STRETCH * there_m:
        raise EditRefused(
            f"This point is {here_m:.1f} m from the first one here, and {there_m:.1f} m on “{beneath.name}”. Click the "
            "same point on both, or check their scales."
        )

    was_rad, is_rad = (math.atan2(y - pin[1], x - pin[0]) for x, y in (edit.own, edit.to))
    angle_rad = math.remainder(pose.angle_rad + is_rad - was_rad, math.tau)
    if abs(askew_rad := math.remainder(angle_rad, math.pi / 2)) < SQUARE_RAD:
        angle_rad -= askew_rad
    return draft.with_storey(replace(storey, pose=StoreyPose(angle_rad=angle_rad).pinned(pin, pose.to_building(pin))))


def _add_stairs(draft: BuildingDraft, edit: AddStairs) -> BuildingDraft:
    start, end = (draft.storeys[_known(number, len(draft.storeys), "storey")].name for number in edit.storeys)
    first, *turns, last = ((round(x, 2), round(y, 2)) for x, y in edit.path)
    stairs = DrawnStairs(
        ends=((*first, start), (*last, end)),
        turns=tuple(turns),
        width_m=round(edit.width_m, 2),
        landings=bool(turns) and edit.form != "winders",
        ramp=edit.form == "ramp",
    )
    steps = shapely.LineString([first, *turns, last])

    def is_replaced(lift: DrawnLift) -> bool:  # stairs whose steps the reader did not find are listed as lifts
        is_here = {*lift.storeys} == {start, end} and steps.intersects(shapely.Polygon(lift.outline))
        return is_here and lift.kind != "lift"

    joined = replace(draft, stairs=(*draft.stairs, stairs), lifts=tuple(filterfalse(is_replaced, draft.lifts)))
    stack_draft(joined)
    return joined


def _add_lift(draft: BuildingDraft, edit: AddLift) -> BuildingDraft:
    (x0, y0), (x1, y1) = edit.corners
    corners = map(draft.storey.pose.to_building, ((x0, y0), (x1, y0), (x1, y1), (x0, y1)))
    outline = tuple((round(x, 2), round(y, 2)) for x, y in corners)
    if min(abs(x1 - x0), abs(y1 - y0)) < LEAST_CABIN_M:
        raise EditRefused(f"A lift is at least {LEAST_CABIN_M:g} m wide. Drag a box over its cabin and its doorway.")
    cabin = shapely.Polygon(outline)
    floors = ((one.name, lay_storey(one)) for one in draft.storeys)
    stops = tuple(name for name, floor in floors if floor is not None and floor.polygon.intersection(cabin).area)
    if len(stops) < 2:
        raise EditRefused("This box does not reach the floor of two storeys. Let it include the doorway of the lift.")
    if any(cabin.intersection(shapely.Polygon(it.outline)).area and {*stops} & {*it.storeys} for it in draft.lifts):
        raise EditRefused("Another lift is here. Remove that one first.")
    joined = replace(draft, lifts=(*draft.lifts, DrawnLift(outline=outline, storeys=stops, kind=edit.form)))
    stack_draft(joined)
    return joined


def _choose_robots(draft: BuildingDraft, edit: ChooseRobots) -> BuildingDraft:
    first = draft.storeys[0]
    return draft.with_storey(replace(first, plan=edit_draft(first.plan, edit)), 0)


def _set_north(draft: BuildingDraft, edit: SetNorth) -> BuildingDraft:
    """Set the direction of north. It is stored in the first storey's plan, in the building's frame."""
    first = draft.storeys[0]
    north_deg = turn_north(edit.north_deg, draft.storey.pose.angle_rad)
    return draft.with_storey(replace(first, plan=replace(first.plan, north_deg=north_deg)), 0)


def _take_answer(draft: BuildingDraft, edit: TakeAnswer) -> BuildingDraft:
    """Apply the answer of the search for a team size. The base station stays on its storey."""
    if (number := (chosen := choose_team(draft)).storey) is None:
        raise EditRefused(chosen.team.fault)
    own = draft.storeys[number]
    plan = replace(own.plan, base=own.pose.to_plan(edit.base), start=own.pose.to_plan(edit.start))
    taken = _choose_robots(draft.with_storey(replace(own, plan=plan), number), ChooseRobots(count=edit.count))
    if fault := choose_team(taken).team.fault:
        raise EditRefused(fault)
    return taken


def _place(draft: BuildingDraft, edit: PlaceSomebody) -> BuildingDraft:
    """Place base station or person. If the base station moves to another storey, the person's start moves there too."""
    own = draft.storey.plan
    storeys = tuple(replace(one, plan=replace(one.plan, base=None, start=None)) for one in draft.storeys)

    def with_plan(plan: PlanDraft) -> BuildingDraft:
        return replace(draft, storeys=storeys).with_storey(replace(draft.storey, plan=plan))

    if edit.who == "base":
        placed = replace(own, base=edit.position)
        fault = choose_team(with_plan(replace(placed, start=None))).team.fault
    else:
        placed = replace(own, start=edit.position)
        chosen = choose_team(draft)
        if chosen.storey not in (None, draft.shown):
            raise EditRefused("The person starts on the storey of the base station. Put the base station here first.")
        fault = choose_team(with_plan(placed)).team.fault
    if fault:
        raise EditRefused(fault)
    return with_plan(placed)
