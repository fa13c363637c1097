"""Finds what is wrong with a mission at this moment, and words it for the operator, with a remedy.

Each function returns the *concerns* of one kind. A concern that lasts becomes an alarm
(:mod:`agents.reporting.alarms`).
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Mapping, Sequence, Set
from dataclasses import replace
from typing import Final

from agents.belief.map_areas import shape_of
from agents.belief.tracking.likely_place import LikelyPlace
from agents.core.briefing import Rates
from agents.core.gap_text import describe_closing
from agents.core.naming import PERSONS, Naming
from agents.core.wording import (
    PERSON,
    building_of,
    count_relays,
    describe_braking,
    describe_hold_up,
    describe_place,
    describe_position,
    hold_up_of,
    list_robots,
    restraint_of,
    space_of,
)
from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.alarms import Concern
from agents.reporting.chain_monitor import ChainWatch
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.nearest_radio import describe_nearest
from agents.reporting.situation_text import describe_region, describe_time
from agents.reporting.whereabouts import describe_likely
from planning.environment.named_rooms import Room
from protocol.election.roster import Roster
from protocol.messages import (
    DeploymentOrder,
    Gap,
    Instruction,
    MapArea,
    NearestRadio,
    Plan,
    Point,
    SensorFault,
    State,
    TrackReport,
)
from protocol.relaying.reception import HOLDS_S

UNPROVEN_S: Final = 2.0
"""A chain causes an alarm when nothing has shown for this long that it holds."""

UNHEARD_S: Final = 5.0
"""A person who has not been ranged or heard for longer than this causes an alarm."""

BESIDE_M: Final = 1.5
"""A person within this distance of a robot that makes no progress is in that robot's way."""

WALL_ALARM_S: Final = 20.0
"""Duration of the alarm about a wall that measurements contradict."""

BLOCKED_S: Final = 7.0
"""A robot causes an alarm when it has reported for this long that a teammate blocks it. It has then stood for about 10
s."""

ACTING_S: Final = 5.0
"""An acting leader causes an alarm after this time. A short gap and the election after it are over by then."""

AT_LIMIT_S: Final = 10.0
"""The alarm that the chain can reach no farther lasts this much longer than the advice that says so. A person who tries
again then raises no second alarm."""

MOST_NAMED: Final = 3
"""Greatest number of robots that an alarm names. If there are more, it gives only their number."""

AT_GOAL_M: Final = 0.5
"""A robot within this distance of its goal has arrived."""

OPENS_S: Final = 120.0
"""The time that a person usually needs to open the phone's page. If their first steps arrive later than this, the
operator is told."""

LATE_START_TOLD_S: Final = 60.0
"""Duration of the alarm about a track that has begun late. If the track began at the right position, nothing else would
end this alarm."""


def chain_concerns(
    chain: ChainWatch,
    plan: DeploymentOrder | None,
    agent: str,
    last: AgentRegion | None,
    places: Mapping[str, Point],
    text: str,
    rooms: Sequence[Room] = (),
    standing: Sequence[Instruction] = (),
    gap: Gap | None = None,
    likely: LikelyDisc | None = None,
    *,
    is_robot: bool = False,
) -> list[Concern]:
    """What is wrong with the chain between the base station and a person.

    Args:
        chain: the watch of the chain, which has just checked it.
        plan: the last order; None: there has been none.
        agent: what the texts call the person.
        last: where the person was last, and how long ago; None: nothing is known.
        places: position of the base station, of each router and of each robot that is heard, metres.
        text: the chain in words.
        rooms: the named rooms of the map.
        standing: the operators' instructions.
        gap: the gap that cuts the person off, if this peer plans for one.
        likely: where the person probably was when last heard, if their phone reports steps.
        is_robot: whether the agent is a robot that reports its pose.
    """
    concerns = []
    if chain.dead:
        links = ", ".join(" and ".join(ends) for ends in chain.dead)
        remedy = "check what blocks the radio between them; the team uses another link if there is one"
        concerns.append(Concern("link_dead", f"{links} should be linked by the map, but have no radio contact", remedy))
    if chain.silent:
        remedy = "check that it has power; the team avoids it where possible"
        concerns.append(Concern("router_silent", f"no messages arrive via {', '.join(chain.silent)}", remedy))

    # The chain is broken.
    instructions = [one for one in standing if one.agent in (None, agent)]  # a meeting may be another person's
    # A measured link counts as broken only after some silence.
    patience_s = UNPROVEN_S if chain.by_map else UNPROVEN_S - HOLDS_S
    if chain.holds is False and gap is not None and gap.closers:
        remedy = f"ask {agent} to wait while the team closes the gap"
        concerns.append(Concern("chain_broken", f"the chain is {text}", remedy, patience_s=patience_s))
    elif not chain.joined:
        remedy = "restart the base station, or bring it within network range; the robots continue without it"
        concerns.append(Concern("chain_broken", f"the chain is {text}", remedy, patience_s=patience_s))
    elif chain.holds is False and (known_at := likely or last) is not None:
        near = min(chain.joined & places.keys(), key=lambda name: _nearness(places[name], known_at.center, rooms))
        where = describe_position(places[near], rooms)
        ask = f"have {agent} wait, or go" if is_robot else f"ask {agent} to wait, or to go"
        remedy = f"{ask} towards {near} {where}, which is in contact"
        broken = Concern("chain_broken", f"the chain is {text}", remedy, patience_s=patience_s)
        concerns.append(_under_orders(broken, instructions))

    # The person is not heard.
    searches = plan is not None and plan.why is not None and plan.why.searches
    if last is None or last.age_s > UNHEARD_S:
        known = "yet" if last is None else f"for {describe_time(last.age_s)}"
        where = "" if last is None else f"; last heard {describe_region(last, rooms)}"
        # The age is that of the position. The person's device may have been heard since.
        lacks = "signal from" if last is None and not chain.holds else "position of"
        remedy = f"reach {agent} by other means, ask for the position, and check that the ranging radio is on"
        if is_robot:
            remedy = f"check that {agent} is on and localised, and that its pose driver runs"
        elif likely is not None and chain.holds:
            lacks = "range to"
            where = f"; by their steps, they are {describe_likely(likely)}"
            remedy = "check that the ranging radio is on, or send a robot there"
        elif likely is not None:
            where = f"; {describe_time(likely.later_s)} ago, they were {describe_likely(likely)}"
            lacks = "range to"
        if searches and Instruction(what="hold") not in instructions:
            remedy += "; robots are searching meanwhile"
        patience_s = UNHEARD_S if last is None else 0.0
        unheard = Concern("agent_unheard", f"no {lacks} {agent} {known}{where}", remedy, patience_s=patience_s)
        concerns.append(_under_orders(unheard, instructions))

    # The planned chain does not reach the person. That is no concern while contact holds: a policy may plan its chain
    # to another position, as the thesis' policy does to the person's goal.
    if plan is None or plan.decision == 0 or plan.serves or searches or chain.holds:
        return concerns
    needed = plan.relays_needed
    available = len(plan.relays)
    if needed > available or plan.why is None or not plan.why.meets:
        text = f"the planned chain does not reach {agent}"
        remedy = f"ask {agent} to come back"
        if needed > available:
            text = f"a chain to {agent} needs {count_relays(needed)}, but the team has {available}"
            remedy += ", or send more robots"
        concerns.append(_under_orders(Concern("out_of_reach", text, remedy), instructions))
    return concerns


def unlocated_concerns(chain: ChainWatch, agent: str, nearest: NearestRadio | None, text: str) -> list[Concern]:
    """What is wrong with the chain of a team that has no ranging radios.

    ``nearest`` is the radio that last heard the person best.
    """
    if chain.holds is not False:
        return []
    if nearest is None:
        remedy = "check that their computer is on, has joined the mission, and is within network range"
        return [Concern("chain_broken", f"no signal from {agent}", remedy, patience_s=UNHEARD_S)]
    text = f"the chain is {text}; {agent} was last heard by {describe_nearest(nearest)}"
    remedy = f"reach {agent} by other means unless they walk back into contact"
    return [Concern("chain_broken", text, remedy, patience_s=UNPROVEN_S - HOLDS_S)]


def track_concerns(agent: str, track: TrackReport | None) -> list[Concern]:
    """A concern if the team has lost the track of a person whose phone reports their steps."""
    if track is None or not track.is_lost:
        return []
    return [Concern("track_lost", f"the team has lost the track of {agent}", _ask_where(agent))]


def estimator_concerns(failure: str) -> list[Concern]:
    """A concern if the scenario's estimator fails. ``failure`` is a sentence on that, or empty if it works."""
    remedy = "the built-in track stands in for it; fix the estimator, or remove ranging.estimator"
    return [Concern("estimator_failed", failure, remedy)] if failure else []


def late_track_concerns(agent: str, place: LikelyPlace | None, enters_s: float, now_s: float) -> list[Concern]:
    """A concern if a real person's first steps are overdue, or came after the person may have left their start.

    Args:
        agent: what the person is called.
        place: where their track says that they are; None while they have no track.
        enters_s: the mission time at which they have entered.
        now_s: the present mission time.
    """
    due_s = enters_s + OPENS_S
    if place is None and now_s > due_s:
        text = f"no steps have come from {agent}, so the team has no track of them"
        remedy = f"let {agent} open the phone's page at their start, and tap the bar under the advice"
        return [Concern("track_late", text, remedy, patience_s=10.0)]  # a new leader needs a moment for its track

    if place is None or place.started_s is None or place.started_s <= max(due_s, now_s - LATE_START_TOLD_S):
        return []
    text = f"the first steps of {agent} have come after {describe_time(place.started_s - enters_s)}"
    remedy = f"if they were elsewhere by then, {_ask_where(agent)}"
    return [Concern("track_from_start", f"{text}, and the track begins at their start", remedy)]


def _ask_where(agent: str) -> str:
    command = "sightline order locate X,Y" if agent == PERSON else f"sightline order locate {agent} X,Y"
    return f"ask {agent} where they are, and click there on the console's map, or run `{command}`"


def _nearness(place: Point, person: Point, rooms: Sequence[Room]) -> tuple[float, float]:
    """A key that sorts positions by nearness to a person: first the height between their storeys, then the distance."""
    if (building := building_of(rooms)) is None:
        return 0.0, math.dist(place, person)
    one_m, other_m = (building.storeys[building.storey_of(one)].elevation_m for one in (place, person))
    return abs(one_m - other_m), building.distance_m(place, person)


def limit_concerns(
    agent: str, ago_s: float, instructions: Sequence[Instruction], *, has_robots: bool = True
) -> list[Concern]:
    """A concern if a person has come to the limit of the team's reach. Their advice last said so ``ago_s`` ago."""
    if ago_s > AT_LIMIT_S:
        return []
    text = f"{agent} has come to the limit of the team's reach, and was advised to wait or turn back"
    remedy = f"{'send more robots' if has_robots else 'add a router'} if {agent} has to go farther"
    concern = Concern("at_limit", text, remedy, patience_s=0.0)
    return [_under_orders(concern, [one for one in instructions if one.agent in (None, agent)])]


def priority_concerns(plan: Plan, person: str) -> list[Concern]:
    """A concern if the robots are too few to follow a person, or will soon be too few."""
    branch = plan.branch(person)
    if branch is None or branch.state not in ("at_risk", "given_up"):
        return []
    kept = ", ".join(one.agent for one in plan.branches if one.state == "kept") or "the others"
    text = f"the robots are too few for {person}, and keep contact with {kept}"
    if branch.state == "at_risk":
        text = f"the robots will soon be too few for {person}, and will then keep contact with {kept}"
    remedy = f"ask {person} to come back, send more robots, or order the team to prefer {person}"
    return [Concern("too_few_robots", text, remedy, person, patience_s=0.0)]


def _under_orders(concern: Concern, instructions: Sequence[Instruction]) -> Concern:
    """The concern, extended by any order of an operator that keeps robots from following the person."""
    for_all = {one.what for one in instructions if one.robot is None}
    robots = sorted({one.robot for one in instructions if one.robot is not None})
    if "hold" in for_all:
        cause = "the robots cannot follow, because an operator has ordered them to hold"
        remedy = "the team"
    elif "meet" in for_all:
        cause = "the robots do not follow, because an operator has sent them to a meeting point"
        remedy = "the team"
    elif robots:
        remedy = ", ".join(robots) if len(robots) <= MOST_NAMED else f"{len(robots)} robots"
        cause = f"an operator's order keeps {remedy} from helping"
    else:
        return concern
    return replace(concern, text=f"{concern.text}; {cause}", remedy=f"order {remedy} to go on, or {concern.remedy}")


def list_ordered_goals(order: DeploymentOrder | None, instructions: Sequence[Instruction]) -> dict[str, Point]:
    """Robot → where an operator has sent it, alone or as a relay to a meeting place; metres, map frame."""
    goals = {one.robot: one.place for one in instructions if one.robot and one.place}
    if order is not None and any(one.what == "meet" for one in instructions):
        goals |= {relay.robot: relay.position for relay in order.relays}
    return goals


def goal_concerns(
    states: Mapping[str, State],
    order: DeploymentOrder | None,
    instructions: Sequence[Instruction],
    rooms: Sequence[Room] = (),
) -> list[Concern]:
    """One concern for each robot that an operator has sent somewhere, and whose path has ended elsewhere.

    Args:
        states: the latest report of each robot that is heard.
        order: the last order of the leader; None: there has been none.
        instructions: the operators' instructions in force.
        rooms: the named rooms of the map.
    """
    planned = () if order is None else order.instructions
    concerns = []
    for sent in instructions:
        state = states.get(sent.robot or "")
        if state is None or sent.place is None or sent not in planned:
            continue
        has_ended = state.mode == "arrived" and state.driving is not None and state.driving.source == "operator"
        if has_ended and space_of(rooms).distance_m(state.position, sent.place) > AT_GOAL_M:
            goal = describe_place(sent.place, rooms)
            where = describe_position(state.position, rooms)
            text = f"{sent.robot} cannot reach its goal, {goal}, and has stopped {where}"
            remedy = f"open or clear a path, send {sent.robot} elsewhere, or take the order back"
            concerns.append(Concern("goal_unreachable", text, remedy, sent.robot))
    return concerns


def meeting_concerns(
    states: Mapping[str, State],
    order: DeploymentOrder | None,
    is_linked: Callable[[Point], bool],
    rooms: Sequence[Room] = (),
) -> list[Concern]:
    """A concern if the relays rest at their positions, but no link reaches the operator's meeting place.

    ``is_linked`` says whether a member of the team has a link to a position. See also :func:`goal_concerns`.
    """
    if order is None or order.why is None or not order.why.meets or Instruction(what="hold") in order.instructions:
        return []
    place = next((planned.place for planned in order.instructions if planned.what == "meet"), None)
    is_on_its_way = any(relay.robot in states and states[relay.robot].mode != "arrived" for relay in order.relays)
    if place is None or is_on_its_way or is_linked(place):
        return []

    text = f"the chain cannot reach the meeting place, {describe_place(place, rooms)}"
    return [Concern("goal_unreachable", text, "open or clear a path, choose another place, or take the order back")]


def way_concerns(
    standing: Mapping[str, Point],
    order: DeploymentOrder | None,
    agent: str,
    last: AgentRegion | None,
    rooms: Sequence[Room] = (),
    instructions: Sequence[Instruction] = (),
) -> list[Concern]:
    """One concern for each robot that an operator has sent somewhere, and that the person blocks.

    Args:
        standing: robot that makes no progress → how far it has got, metres.
        order: the last order of the leader; None: there has been none.
        agent: what the texts call the person.
        last: where the person was last, and how long ago; None: nothing is known.
        rooms: the named rooms of the map.
        instructions: the operators' instructions in force.
    """
    if order is None or last is None or last.age_s > UNHEARD_S:
        return []

    concerns = []
    distance_m = space_of(rooms).distance_m
    for robot, goal in list_ordered_goals(order, instructions).items():
        place = standing.get(robot)
        if place is None or distance_m(place, goal) < AT_GOAL_M or distance_m(place, last.center) > BESIDE_M:
            continue
        where = describe_position(place, rooms)
        there = describe_place(goal, rooms)
        text = f"{robot} is on its way to {there}, but has stopped {where} and cannot get past {agent}"
        concerns.append(Concern("agent_in_way", text, f"ask {agent} to make room", robot))
    return concerns


def wall_concerns(
    doubted: Sequence[MapArea], now_s: float, rooms: Sequence[Room] = (), naming: Naming = PERSONS
) -> list[Concern]:
    """A concern if measurements have lately contradicted a wall. ``doubted`` has the areas of such walls."""
    newest = max(reversed(doubted), key=lambda area: area.since_s, default=None)
    if newest is None or now_s > newest.since_s + WALL_ALARM_S:
        return []

    seen = next(
        (area for area in doubted if area.kind == "seen_through" and shape_of(area).intersects(shape_of(newest))), None
    )
    outline = (seen or newest).outline
    x, y = (sum(values) / len(values) for values in zip(*outline, strict=True))
    where = describe_place((x, y), rooms)

    if seen is None:
        text = f"measurements contradict a wall of the plan near {where}: {naming.the} may be beyond it"
        remedy = "if there is a door, open that area in the map"
    else:
        text = f"scanners see through a wall of the plan near {where}: robots stay out, and {naming.the} may go there"
        remedy = "if it is floor, and neither glass nor a drop, open that area in the map"
    return [Concern("wall_doubted", text, remedy, patience_s=0.0)]


def robot_concerns(
    last_places: Mapping[str, Point | None],
    silent: Collection[str],
    lost: Collection[str],
    aside: Collection[str],
    rooms: Sequence[Room] = (),
    gap: Gap | None = None,
) -> list[Concern]:
    """One concern for each robot that is silent, not localised, or stuck.

    Args:
        last_places: robot → where it was last; None: it has never been heard.
        silent: robots that are not heard, except those that a gap has only cut off.
        lost: robots that do not know where they are.
        aside: robots that make no progress, so that the team goes on without them.
        rooms: the named rooms of the map.
        gap: what is done about a gap in the chain; None: nothing.
    """
    concerns = []
    for robot, place in last_places.items():
        if robot not in {*silent, *lost, *aside}:
            continue
        last = "" if place is None else f"; last known position: {describe_place(place, rooms)}"
        if robot in silent:
            remedy = "check that it is on and within network range; the other robots continue without it"
            if gap is not None and gap.closers and any(one.robot == robot for one in gap.silent[:1]):
                last += f"; {describe_closing(gap)}"
            concerns.append(Concern("robot_silent", f"lost contact with {robot}{last}", remedy, robot))
        elif robot in lost:
            remedy = "give its localisation an initial pose, or move it to a position that it recognises"
            concerns.append(Concern("robot_lost", f"{robot} is not localised{last}", remedy, robot))
        else:
            remedy = "check what blocks it, and free it; the other robots drive around it"
            concerns.append(Concern("robot_stuck", f"{robot} is stuck{last}", remedy, robot))
    return concerns


def sensor_concerns(faults: Mapping[str, Sequence[SensorFault]], naming: Naming = PERSONS) -> list[Concern]:
    """One concern for each peer with failed sensors. It becomes an alarm at once, as the faults have already lasted."""
    concerns = []
    for peer, own in faults.items():
        names = " and ".join(one.sensor for one in own)
        owner = naming.call(peer)
        failed = f"the sensors {names} of {owner} fail" if own[1:] else f"the sensor {names} of {owner} fails"
        remedy = "check the device, its cable and its settings; the team lacks its readings meanwhile"
        if names == "pose":  # of a robot that is the agent
            failed = f"{owner} reports no trusted pose"
            remedy = "stop it, and check its localiser and its driver; the team does not know where it is"
        concerns.append(Concern("sensor_failed", f"{failed}: {own[0].text}", remedy, peer, patience_s=0.0))
    return concerns


def split_concerns(speaker: str, cut_off: Sequence[str], *, drives_in_parts: bool) -> list[Concern]:
    """One concern for all the robots that a gap has cut off from the peer that reports."""
    if not cut_off:
        return []
    text = f"the team has split: no link joins {speaker} to {list_robots(cut_off)}, which may still work"
    robots = "robots on both sides drive on" if drives_in_parts else "only a side with a majority drives on"
    remedy = f"restore the link if the team does not; {robots}, and no order crosses the gap"
    return [Concern("team_split", text, remedy)]


def blocked_concerns(
    states: Mapping[str, State], rooms: Sequence[Room] = (), naming: Naming = PERSONS
) -> list[Concern]:
    """Concerns about robots that steer themselves and brake badly, are stalled, or cannot get past a teammate."""
    concerns = []
    for robot, state in states.items():
        if state.brakes_m_s2 is not None:
            remedy = "check its floor, its load and its deceleration_m_s2; then restart its peer"
            concerns.append(Concern("robot_slides", describe_braking(robot, state.brakes_m_s2), remedy, robot))

        if (driving := state.driving) is None or driving.activity != "blocked":
            continue
        cause = hold_up_of(driving)
        if cause == "teammate" and not _queues_for_person(robot, states):
            remedy = f"order {robot} or {driving.waits_for} to go elsewhere"
        elif driving.stalled:
            remedy = "check what blocks it, and whether its scanner and its radio work; or order it to go elsewhere"
        else:
            continue

        why = (
            f"{robot} finds no path to drive" if cause == "choice" else describe_hold_up(robot, driving, naming=naming)
        )
        text = f"{why}, and does not get on; position: {describe_place(state.position, rooms)}"
        concern = Concern("robot_stuck", text, remedy, robot)
        concerns.append(concern if driving.stalled else replace(concern, patience_s=BLOCKED_S))
    return concerns


def _queues_for_person(robot: str, states: Mapping[str, State]) -> bool:
    """Whether the head of this robot's queue gives way to a person. A queue that forms a ring has no head."""
    for _ in states:
        if robot not in states or (driving := states[robot].driving) is None:
            break
        if (cause := restraint_of(driving)) != "teammate" or driving.waits_for is None:
            return cause in ("person", "passer_by", "stairs")
        robot = driving.waits_for
    return False


def floor_concerns(left_out: Mapping[str, Point], rooms: Sequence[Room] = ()) -> list[Concern]:
    """One concern for each robot that gets no task because the team's map has no room at its position."""
    concerns = []
    for robot, place in left_out.items():
        where = describe_position(place, rooms)
        text = f"{robot} gets no task, because the team's map is closed where it stands, {where}"
        remedy = "clear the passage, open it in the map, or move the robot; if it is elsewhere, check its localisation"
        concerns.append(Concern("robot_off_floor", text, remedy, robot))
    return concerns


def voter_concerns(
    rates: Rates,
    roster: Roster,
    there: Set[str],
    *,
    led: bool,
    drives_in_parts: bool = False,
    acting: str | None = None,
) -> list[Concern]:
    """A concern if the team has no leader, or if one more failure would prevent an election.

    Args:
        rates: has the time after which robots without a leader retreat.
        roster: says which voters are a majority.
        there: the voters that are reachable.
        led: whether the team has an elected leader.
        drives_in_parts: whether robots drive on in a partition that has no elected leader.
        acting: the name of the acting leader, if there is one.
    """
    voters = len(roster.voters)
    can_elect = roster.is_majority(there)
    count = f"{len(there)} of {voters} voters are reachable, and a majority is {roster.describe_votes_needed()}"
    remedy = "restart the silent peers, or repair the network"
    if can_elect:
        remedy = (
            "check for an overloaded machine or network, and for a full or slow disk: a vote must be written and "
            "delivered within a quarter of a second"
        )
    why = f", although {count}" if can_elect else f": {count}"

    if drives_in_parts:  # no robot stops for lack of votes, so a narrow majority is worth no alarm
        text = "no elected leader is reachable" if acting is None else f"{acting} acts for lack of an elected leader"
        return [] if led else [Concern("nobody_leads", text + why, f"{remedy}; the robots drive on", None, ACTING_S)]
    if not led:
        if can_elect:
            return [Concern("nobody_leads", f"the team has no leader{why}", remedy)]
        remedy += f"; robots without a leader hold, and retreat along their paths after {rates.retreat_after_s:g} s"
        return [Concern("nobody_leads", f"no leader can be reached{why}", remedy)]  # there may be one beyond a gap
    if can_elect and len(there) < voters and not all(roster.is_majority(there - {voter}) for voter in there):
        remedy = "bring a silent peer back before another one fails"
        return [Concern("few_voters", f"if one more robot fails, no leader can be elected: {count}", remedy)]
    return []
