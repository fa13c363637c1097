"""Describes decisions of planner and leader in words, for the ``reason`` of messages, for recordings and for logs.

Everywhere else, reasons are values (:class:`protocol.messages.ChainReason`,
:class:`protocol.tree.negotiation.GivenUp`), which programs can read. This module turns them into text for people.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence

from agents.core.hold_ups import HOLD_UPS, HoldUp, name_hold_ups
from agents.core.naming import PERSON as PERSON
from agents.core.naming import PERSONS, Naming
from planning.arrays import Floats
from planning.building import Building
from planning.environment.named_rooms import Room, room_at
from planning.space import Space
from protocol.keys import AGENT
from protocol.messages import ChainReason, DeploymentOrder, DrivingReport, Plan, Point
from protocol.tree.negotiation import ROUNDS, GivenUp
from protocol.tree.negotiation_states import NegotiationOccurrence
from protocol.tree.topologies import in_words as links_in_words

LONGEST = 500
"""Greatest number of characters of a text in a message."""

AS_SPARE = "as a spare"
"""The end of a task's reason if no link of the plan uses the task's robot."""


def describe_plan(plan: Plan, rooms: Sequence[Room] = (), naming: Naming = PERSONS) -> str:
    """Return why a plan has this chain, or no chain. ``rooms`` is used only to find the building."""
    why = plan.why
    relays = len(plan.relays)
    # The plan of posts gives every person their best route, however weak it is. So relays may still be needed even if
    # the plan has none.
    manned = count_relays(relays) if relays else "no relay planned"

    if plan.branches:
        text = _describe_tree(plan)
    elif why is None:
        text = f"{count_relays(relays)}, as in the last plan"
    elif why.searches:
        who = "the relays stay, and the other robots search" if plan.edges else "all robots leave the chain to search"
        text = f"{naming.the} is out of sight: {who}"
    elif why.meets and why.agent is not None and relays >= plan.relays_needed:
        text = f"{manned} to meet {naming.the} at {describe_point(why.agent, rooms)}"
    elif plan.serves:
        text = f"{manned} {_describe_sight(why, rooms, naming)}{_describe_search(why)}"
    elif is_on_its_way(plan):
        # A plan knows only its links. Other texts say whether robots drive, and whether contact holds meanwhile.
        text = f"{count_relays(plan.relays_needed)} needed: the planned links do not reach {naming.the} yet"
    elif plan.relays_needed:
        missing = plan.relays_needed - len(plan.placements)
        text = f"{count_relays(plan.relays_needed)} needed and {missing} missing: the chain does not reach {naming.the}"
    else:
        text = _describe_miss(plan, why, rooms, naming)

    if plan.routers and plan.serves:
        text += f", via {' and '.join(router.name for router in plan.routers)}"
    if plan.second:
        text += f"; a backup chain via {' and '.join(plan.second)}"
    if why is not None and why.exchanged:
        text += "; robots swap goals to avoid overtaking"
    return text[:LONGEST]


def is_on_its_way(plan: Plan) -> bool:
    """Whether a plan makes no chain to the person yet, though it has enough robots for one."""
    if plan.branches:
        return not plan.serves and all(branch.state != "given_up" for branch in plan.branches)
    return not plan.serves and 0 < plan.relays_needed <= len(plan.placements)


def _describe_tree(plan: Plan) -> str:
    """Return what a plan does for each person of a crew."""
    parts = []
    for branch in plan.branches:
        chain = plan.for_person(branch.agent)
        if branch.state == "sought":
            does = "robots search"
        elif branch.state == "given_up":
            does = "the robots are too few"
        elif plan.why is not None and plan.why.meets and not chain.serves:
            does = "the robots go ahead, and wait"
        else:
            does = count_relays(len(chain.relays)) if chain.serves else "no planned link yet"
        parts.append(f"{branch.agent}: {does}")
    return f"{count_relays(len(plan.relays))} in all ({'; '.join(parts)})"


def _describe_miss(plan: Plan, why: ChainReason, rooms: Sequence[Room], naming: Naming) -> str:
    """Return why a plan has no link to the person, although it has enough robots."""
    person = naming.the if why.agent is None else f"{naming.the} at {describe_point(why.agent, rooms)}"
    if why.off_map:
        return f"{person} is outside the map: all robots wait"
    if plan.relays:  # a policy may plan its chain to another point; the thesis plans to the person's goal
        return f"the planned chain of {count_relays(len(plan.relays))} has no link to {person}"
    return f"no chain of relays reaches {person}"


def _describe_sight(why: ChainReason, rooms: Sequence[Room], naming: Naming) -> str:
    """Return the positions that the chain is planned for, and the share of them that its last relay sees."""
    seen = "" if why.seen == 1.0 else f" ({why.seen:.0%} in sight)"
    if why.agent is not None and why.estimate_m2 is None:
        here = describe_point(why.agent, rooms)
        if why.ahead_m == 0.0:
            return f"for {naming.the} at {here}{seen}"
        if why.whole:
            return f"for {naming.the} at {here} and the next {why.ahead_m:.1f} m of the route{seen}"
        return f"for {naming.the}'s route {why.ahead_m:.1f} m ahead of {here}{seen}"
    target = f"{naming.a} whose position is not known yet"
    if why.agent is not None and why.estimate_m2 is not None:
        target = f"the estimate of {describe_area(why.estimate_m2)} around {describe_point(why.agent, rooms)}"
    if not why.whole:
        ahead = f", {why.ahead_m:.1f} m ahead" if why.ahead_m or why.way_end else ""
        return f"for most of {target}{ahead}{seen}"
    if why.way_end is not None:
        return f"for {target} and the predicted path to {describe_point(why.way_end, rooms)}"
    return f"for {target}" + (f" and everything within {why.ahead_m:.1f} m of it" if why.ahead_m else "")


def _describe_search(why: ChainReason) -> str:
    """Return how an auction found the chain; empty without an auction."""
    if why.bidder is None:
        return ""
    if why.added is None or why.removed is None:
        return "; the tree is unchanged"
    return f"; link {links_in_words([why.added])} replaces {links_in_words([why.removed])}, bid by {why.bidder}"


def describe_cost(order: DeploymentOrder) -> str:
    """Return a text on a deployment's cost and lower bound, which follows its reason. Empty without a chain."""
    cost_m = order.total_cost_m
    bound_m = order.lower_bound_m
    if cost_m is None or bound_m is None:
        return ""
    if bound_m >= cost_m:
        return f"cost {cost_m:.1f} m, equal to the lower bound"
    return f"cost {cost_m:.1f} m, lower bound {bound_m:.1f} m"


def describe_left_out(robots: Mapping[str, Point], rooms: Sequence[Room] = ()) -> str:
    """Return a text on the robots that a plan left out because their positions are impossible. It may be empty."""
    return "; ".join(
        f"{name} reports the position {describe_point(place, rooms)}, where no robot can be"
        for name, place in robots.items()
    )


def describe_hemmed_in(robots: Mapping[str, Point]) -> str:
    """Return a text on the robots that a plan left out because they touch something; empty if there are none."""
    return "; ".join(
        f"{name} at {describe_place(place)} is too close to another robot or a wall to move, and holds"
        for name, place in robots.items()
    )


def describe_given_up(why: GivenUp) -> str:
    """Return why a proposal of another tree was abandoned."""
    match why.occurrence:
        case NegotiationOccurrence.REFUSED:
            text = f"{why.peers[0]} refuses the link with {why.peers[1]}: {why.text}"
        case NegotiationOccurrence.ROUNDS_ENDED:
            text = f"no answer in {ROUNDS} rounds from {', '.join(why.peers)}"
        case NegotiationOccurrence.WITHDRAWN if why.peers:
            text = "contact with the base station was lost"
        case NegotiationOccurrence.WITHDRAWN:
            text = "the motion that led to this tree has ended"
        case NegotiationOccurrence.ELECTED:
            text = "the leader was elected again, in a new epoch"
        case _:
            text = "the leader that proposed it has stepped down"
    return text[:LONGEST]


def count_relays(number: int) -> str:
    """Return a number with its noun, such as ``1 relay`` or ``3 relays``."""
    return f"{number} relay{'' if number == 1 else 's'}"


def list_robots(names: Sequence[str], most: int = 4) -> str:
    """Return names as in a sentence: ``robot1, robot2 and robot5``. Beyond ``most`` names, the rest are counted."""
    named = [*names] if len(names) <= most else [*names[: most - 1], f"{len(names) - most + 1} more"]
    return " and ".join(filter(None, (", ".join(named[:-1]), *named[-1:])))


def building_of(rooms: Sequence[Room]) -> Building | None:
    """The building that the rooms of a map belong to; None on a single floor."""
    return getattr(rooms, "building", None)  # importing BuildingRooms would load the kernels of maps


def space_of(rooms: Sequence[Room]) -> Space:
    """The space in which the rooms of a map lie."""
    return Space.of(building_of(rooms))


def describe_point(point: Point | Floats, rooms: Sequence[Room]) -> str:
    """A position without its room: ``(12.1, 4.0) m``, and in a building ``(12.1, 4.0) m on storey first``."""
    position = (float(point[0]), float(point[1]))
    space = space_of(rooms)
    level = ""
    if math.isfinite(position[0]):
        missing = space.missing_layer(position)
        level = space.describe_level(position) if missing is None else f" in layer {missing} (there is none)"
        position = space.in_frame(position)
    x, y = (round(value, 1) + 0.0 for value in position)  # adding zero turns -0.0 into 0.0
    return (f"({x:.1f}, {y:.1f}) m" if max(abs(x), abs(y)) < 1e12 else f"({x:.3g}, {y:.3g}) m") + level


def describe_place(point: Point | Floats, rooms: Sequence[Room] = ()) -> str:
    """A position in metres, with one decimal, after its room if that has a name: ``Office 3 at (12.1, 4.0) m``.

    If the rooms are a building's, the position is given in the building's frame, and its storey or flight follows.
    """
    text = describe_point(point, rooms)
    room = room_at(rooms, (point[0], point[1]))
    return text if room is None else f"{room.name} at {text}"


def describe_position(point: Point | Floats, rooms: Sequence[Room]) -> str:
    """A position with its preposition: ``in Office 3 at (12.1, 4.0) m``, or ``at (12.1, 4.0) m``."""
    text = describe_place(point, rooms)
    return f"at {text}" if text == describe_point(point, rooms) else f"in {text}"


def describe_area(area_m2: float) -> str:
    """Return an area with its unit, with at least two significant digits from 0.1 m² on."""
    return f"{area_m2:.2f} m²" if area_m2 < 1.0 else f"{area_m2:.1f} m²" if area_m2 < 100.0 else f"{area_m2:.0f} m²"


def hold_up_of(driving: DrivingReport) -> str:
    """Return the cause that holds up a robot which steers itself; empty if there is none.

    The cause is :func:`restraint_of`, unless the robot rests and so has nowhere to go.
    """
    cause = restraint_of(driving)
    return cause if driving.activity != "resting" or (cause in HOLD_UPS and HOLD_UPS[cause].makes_rest) else ""


def restraint_of(driving: DrivingReport) -> str:
    """Return the cause that restrains a robot, whether or not it wants to move; empty if there is none.

    The cause is the name of the guard's active limit, ``passer_by``, ``stuck``, or ``teammate`` if another robot's
    reserved area is in the way. It is ``choice`` if no limit is active, and the robot's cost terms make the robot stop
    before the end of its path.
    """
    if driving.activity == "stuck":
        return "stuck"
    if driving.limit == "ground" and driving.waits_for is not None:
        return "teammate"
    if driving.passer_by:
        return "passer_by"
    stays = driving.activity == "blocked" or (driving.activity == "waiting" and not driving.intention)
    return driving.limit or ("choice" if stays else "")


def describe_straying(robot: str) -> str:
    """Return the warning that a robot's controller does not keep to its paths, with the remedy."""
    return (
        f"{robot} has left its path by more than tracking_error_m, and therefore drives more slowly; "
        "tune its controller, or raise tracking_error_m"
    )


def describe_late_odometry(delay_s: float) -> str:
    """Return the warning that a robot's odometry responds late to its commands, with the remedy."""
    return (
        f"the odometry answers commands {delay_s:.1f} s late, which is more than latency_s, so the robot makes only "
        "short trial steps; remove the delay, or raise latency_s"
    )


def describe_braking(robot: str, brakes_m_s2: float | None = None) -> str:
    """Return the warning that a robot brakes worse than stated. ``brakes_m_s2`` is the deceleration now assumed."""
    text = f"{robot} brakes worse than its scenario says, and therefore drives more slowly"
    return text if brakes_m_s2 is None else f"{text}; it counts on {brakes_m_s2:.1f} m/s²"


def describe_escort(person: str, naming: Naming = PERSONS) -> str:
    """Return the words for the task of a robot that stays with a person, such as "escorts the person"."""
    return f"escorts {naming.call(person)}"


def describe_reason(source: str, reason: str) -> str:
    """Return the source of a task or an advice, and its reason: "leash: keeps its own link". It may be empty."""
    return ": ".join(filter(None, (source, reason)))


def is_standing(driving: DrivingReport) -> bool:
    """Whether a robot stands or makes hardly any progress. A robot that is merely slowed down does not count."""
    return driving.activity != "driving"


def describe_hold_up(
    robot: str, driving: DrivingReport, room: str = "", *, past: bool = False, naming: Naming = PERSONS
) -> str:
    """Return why a robot is not faster, such as "robot3 waits for robot5 in the door"; empty without a cause.

    Args:
        robot: the robot's name. If it is empty, the text begins with the verb.
        driving: the robot's report.
        room: the name of the robot's room, if it has one.
        past: whether the words are in the past tense.
        naming: the words for the mission's agents.
    """
    if not (cause := hold_up_of(driving)):
        return ""
    words = name_hold_ups(naming).get(cause) or HoldUp(f"its limit {cause!r}")
    if cause == "stuck":
        does = "was stuck" if past else "is stuck"
    else:
        verbs = ("waits", "waited") if is_standing(driving) else ("slows down", "slowed down")
        named = None if driving.waits_for == AGENT else driving.waits_for
        does = f"{verbs[past]} {words.joined_by} {named + words.after_name if named else words.one}"
    where = "" if not words.has_place else "the door" if driving.in_door else room
    return f"{robot} {does}{f' in {where}' if where else ''}".lstrip()
