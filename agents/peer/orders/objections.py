"""The reasons for which a team refuses an order, worded for the operator. An empty text means no objection."""

from __future__ import annotations

import math
from collections.abc import Iterable, Mapping, Sequence
from typing import Final

import shapely

from agents.belief.tracking.step_log import KEPT_S
from agents.core.briefing import PlanningChoices, Team
from planning.environment import Environment
from protocol.messages import Instruction, OperatorOrder, Point, UnreadableOrder
from protocol.orders.ledger import KEPT_AREAS, Ledger
from protocol.orders.subjects import AREAS

LONGEST_M: Final = 200.0
"""Greatest extent of an area, along either axis."""

MOST_AREA_ORDERS: Final = {"close": KEPT_AREAS // 4, "open": KEPT_AREAS // 2}
"""Kind of order → the number of orders for areas after which a run refuses that kind. ``close`` and ``open`` orders
count together. The rest of the ledger is kept free for the orders of partitions that merge."""

NO_CREW: Final = "this mission has no crew: give an order that names no agent"


def object_to_form(order: OperatorOrder, team: Team, planning: PlanningChoices) -> str:
    """Return the reason why this team can never follow an order. All voters come to the same result."""
    if isinstance(order, UnreadableOrder):
        return order.fault
    steers = planning.motion == "steering"
    if order.ends and (order.what not in ("go_on", "open") or order.only_seen):
        return "only 'go_on', and 'open' without 'only_seen', can name the orders that they end"

    if order.what in ("close", "open"):
        if steers:
            return _object_to_shape(order)
        return "robots that drive in stages keep to the map as drawn: change its file, or remove planning.motion"
    if order.what == "locate":
        return _object_to_locating(order, team)

    if order.robot is not None and order.robot not in team.robots:
        return f"{order.robot} is not a robot of this team: choose one of {', '.join(sorted(team.robots))}"
    if objection := _object_to_person(order, team):
        return objection

    if order.what in ("leave", "free", "go") and order.robot is None and order.agent is None:
        return f"the order '{order.what}' needs a robot: name one"
    if order.what == "free" and not steers:
        return "robots that drive in stages have no reserved area to free: give the order 'leave'"
    if order.what == "meet" and order.robot is not None:
        return "the order 'meet' is for the whole team: name no robot"
    if (order.what in ("go", "meet")) is not (order.place is not None):
        return f"the order '{order.what}' {'needs a' if order.place is None else 'takes no'} position"
    return "" if order.area is None else f"the order '{order.what}' takes no area"


def object_at_present(
    order: OperatorOrder, team: Team, ledger: Ledger, positions: Mapping[str, Point], possible: Environment
) -> str:
    """Return the reason why the team cannot follow a well-formed order now, as far as one voter knows.

    Args:
        order: the order.
        team: has the robots' size.
        ledger: has the other orders.
        positions: the positions of the base station, and of each robot that reports one.
        possible: the floor that is not known to be wall.
    """
    if order.what == "free" and order.robot in positions:
        return f"{order.robot} still reports its position: take it off the floor and switch it off first"
    if order.what == "locate" and order.place is not None:
        is_on_floor = bool(possible.contains([order.place])[0])
        return "" if is_on_floor else "that position is inside a wall or off the map: give one on the floor"
    if order.place is not None:
        return _object_to_place(order.place, order.robot, ledger.instructions, 2.0 * team.envelope.clear_radius_m)

    if order.area is None:
        return ""
    if len(ledger.about(AREAS)) >= (most := MOST_AREA_ORDERS[order.what]):
        return f"this run has had {most} orders for areas, and takes no further '{order.what}': begin a new run"
    shape = shapely.Polygon(order.area)
    if not shape.intersects(possible.polygon):
        return "the area lies inside a wall or off the map: give one that reaches onto the floor"
    inside = [name for name, place in positions.items() if shape.dwithin(shapely.Point(place), team.envelope.radius_m)]
    if order.what == "close" and inside:
        return f"the area holds {', '.join(inside)}: close another area, or send the robots out of it first"
    return ""


def object_to_age(age_s: float) -> str:
    """Return the reason to refuse a ``locate`` that is ``age_s`` old by its operator's clock."""
    if age_s < KEPT_S:
        return ""
    return f"the position is {age_s:.0f} s old by its operator's clock: set that clock, and give the order again"


def _object_to_locating(order: OperatorOrder, team: Team) -> str:
    if order.place is None or order.robot is not None or order.area is not None:
        return "the order 'locate' needs a position, and takes neither a robot nor an area"
    if objection := _object_to_name(order, team.named_persons):
        return objection
    person = team.persons[order.agent or team.first_person.name]
    called = order.agent or team.naming.the
    if person.announces:
        return f"{called} announces their own position, and has no track: correct the position on their device"
    if not person.has_steps:
        return f"{called} is not tracked by steps: set `steps = true` for them in the scenario, and begin a new run"
    return ""


def _object_to_name(order: OperatorOrder, crew: Sequence[str]) -> str:
    """Return the reason to refuse an order that should name a person of this mission, but does not."""
    if not crew:
        return "" if order.agent is None else NO_CREW
    if order.agent not in crew:
        return f"the order '{order.what}' needs a person of this crew: name one of {', '.join(crew)}"
    return ""


def _object_to_shape(order: OperatorOrder) -> str:
    if order.area is None or order.robot is not None or order.place is not None:
        return f"the order '{order.what}' needs an area, and takes neither a robot nor a position"
    shape = shapely.Polygon(order.area)
    x0, y0, x1, y1 = shape.bounds
    if not shape.is_valid or shape.area < 0.001 or max(x1 - x0, y1 - y0) > LONGEST_M:
        return f"the area is empty, crosses itself, or is longer than {LONGEST_M:g} m: give a simple polygon"
    return ""


def _object_to_person(order: OperatorOrder, team: Team) -> str:
    is_personal = order.what in ("prefer", "mayday")
    crew = team.named_persons
    if order.agent is None and not is_personal:
        return ""
    if objection := _object_to_name(order, crew) if crew else NO_CREW:
        return objection
    if order.robot is not None or not (is_personal or order.what in ("leave", "meet", "go_on")):
        return "an order for a person is prefer, leave, meet, locate or go_on, and names no robot"
    return ""


def _object_to_place(place: Point, robot: str | None, standing: Iterable[Instruction], apart_m: float) -> str:
    for one in standing:
        if one.robot not in (None, robot) and one.place is not None and math.dist(one.place, place) < apart_m:
            return f"{one.robot} has already been sent to that position"
    return ""
