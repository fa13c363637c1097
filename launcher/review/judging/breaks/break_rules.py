"""The rules that give a break its cause and its remedy. The first rule that fits decides.

A rule states only what the records show. Where two causes leave the same records, the cause is ``unknown``, and the
remedy covers both.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from itertools import pairwise
from typing import Final, NamedTuple

from agents.belief.links.link_margins import AMPLE_DB, GOOD_DB
from agents.core.records import JobFailure
from launcher.review.judging.breaks.break_causes import Cause
from launcher.review.judging.breaks.break_evidence import BreakEvidence, RobotAtBreak
from launcher.review.judging.breaks.injected_faults import find_silencing, list_injected_faults
from launcher.review.trace.shown_positions import tell_position

REACTION_TIME_S: Final = 2.0
"""A person who was warned less than this time before a break could hardly have prevented it."""

RETURN_TIME_S: Final = 5.0
"""A person who turns back when told to is in contact again within this time."""

UNDER_WAY_M: Final = 2.0
"""A robot that is farther than this from its goal has not arrived."""

SOON_S: Final = 10.0
"""If a robot arrives within this time, the person can make up for the robot's delay by walking more slowly."""

SLOWEST_PACE_M_S: Final = 0.5
"""The person is never asked to keep pace with a robot that is slower than this."""

STEEP_DROP_DB: Final = 15.0
"""Least drop of the signal between two readings that is too steep to be due to distance or fading."""

BESIDE_M: Final = 3.0
"""A router within this distance of another radio reaches no farther than that radio."""

STALL_S: Final = 0.5
"""A process that wakes this late costs the team probes, because a probe passes each relay twice within a second."""

RELIEVE_HOST: Final = "end other programs on the host, or use more hosts or a lower --real-time-factor"

_SILENT: Final[dict[str, Cause]] = {
    "router": "router_silent",
    "robot": "robot_silent",
    "tracked_agent": "device_silent",
    "base_station": "base_silent",
}


class Finding(NamedTuple):
    """The result of one rule. Its fields mean the same as in a ``BreakDiagnosis``."""

    cause: Cause
    evidence: str
    remedy: str
    who: str = ""


CUT_SHORT: Final = Finding(
    "unknown", "The mission ended before the records could tell why.", "let the mission last longer, to see the cause"
)


def find_cause(seen: BreakEvidence, failed: Sequence[str] = ()) -> Finding:
    """Return the cause of a break. ``failed`` lists the peers known to have failed, whatever their records say."""
    for peer in failed:
        if peer in seen.peers:
            return _silent(seen, peer, f"No message of {_device(seen, peer)} arrived any more.")
    if seen.is_cut_short:  # all links would look dead, and the other rules need a dead radio ruled out
        return next(_went_down(seen), CUT_SHORT)

    unknown = Finding("unknown", "The team's own records show no cause.", _add_radio(seen))
    found = next((one for rule in _RULES for one in rule(seen)), unknown)

    injected = list_injected_faults(seen.trace)
    dead = [one for one in _list_dead_relays(seen) if not find_silencing(injected, one, seen.at_s)]
    return found._replace(remedy="; ".join([*_list_repairs(seen, dead, found.who), found.remedy]))


def _list_repairs(seen: BreakEvidence, dead: Sequence[str], named: str) -> Iterator[str]:
    """Yield the remedies for relays that were silent without an injected fault.

    The peer that the cause names is left out.
    """
    calls = {one: seen.find_stopping_call(one) for one in dead if one != named}
    yield from (_mend_code(call, one) for one, call in calls.items() if call is not None)
    if unexplained := [one for one, call in calls.items() if call is None]:
        yield f"check {' and '.join(unexplained)}, which nobody heard then"


def _went_down(seen: BreakEvidence) -> Iterator[Finding]:
    """The base station, the person's device or a relay in use stopped recording."""
    for peer in _list_needed(seen):
        if seen.is_down(peer):
            yield _silent(seen, peer, f"Nothing was recorded by {_device(seen, peer)}, so it was off or hung.")


def _lost_adapter(seen: BreakEvidence) -> Iterator[Finding]:
    """A peer lost all its links when its own host found a fault of the Wi-Fi adapter."""
    for peer in filter(seen.is_isolated, _list_needed(seen)):
        fault, _, remedy = seen.adapter_fault(peer).partition("; ")
        if fault:
            device = _device(seen, peer)
            found = _silent(seen, peer, f"The Wi-Fi adapter of {device} failed: {fault}.")
            yield found._replace(remedy=f"on {device}, {remedy}") if remedy else found


def _host_stalled(seen: BreakEvidence) -> Iterator[Finding]:
    """A process on the route woke too late, and the link had not faded. No host can cause a true break."""
    if seen.true_position is None and not _has_faded(seen):
        peer = max(_list_needed(seen), key=seen.stalled_s)
        if seen.stalled_s(peer) >= STALL_S:
            yield Finding("host_slow", _describe_stall(seen, peer), RELIEVE_HOST, peer)


def _all_links_failed(seen: BreakEvidence) -> Iterator[Finding]:
    """All links failed at once. The cause is interference, or an unnoticed radio fault of the team's only relay."""
    has_all_failed = len(seen.links_before) > 1 and not seen.links_after
    if has_all_failed and not _has_faded(seen) and all(map(seen.has_recording, _list_suspects(seen))):
        suspects = " and ".join(_device(seen, one) for one in seen.ends) or "the hosts"
        evidence = "All links of the team failed at once, and the records do not tell why."
        yield Finding("unknown", evidence, f"look for interference, and check the radios of {suspects}")


def _lost_own_links(seen: BreakEvidence) -> Iterator[Finding]:
    """One peer lost all its links at once. A door cannot cut a relay's links on both sides."""
    for peer in filter(seen.is_isolated, _list_suspects(seen)):
        device = _device(seen, peer)
        role = seen.peers[peer].role
        is_end = peer in seen.ends
        relayed = role in ("router", "robot") and sum(peer in link for link in seen.links_before) > 1
        if not seen.has_recording(peer) and (relayed or (is_end and (_is_cut_off(seen) or _stood_still(seen)))):
            yield _silent(seen, peer, f"All links of {device} ended at once, and its recording is missing.")
        elif relayed and not (is_end and _has_faded(seen)):
            yield _silent(seen, peer, f"All links of {device} ended at once, although its program ran on.")
        elif role == "base_station" and is_end and _stood_still(seen):
            evidence = "The base station lost all its links at once. The records do not tell whether its radio failed."
            yield Finding("unknown", evidence, f"check its radio; if a door has shut, {_add_router(seen)}")


def _blocked_standing(seen: BreakEvidence) -> Iterator[Finding]:
    """A good link failed between two peers that stood still."""
    if _stood_still(seen):
        evidence = "A good link failed while both its ends stood still, as it does when a door shuts between them."
        yield Finding("obstacle", evidence, f"keep the doors there open, or {_add_router(seen)}")


def _robot_held(seen: BreakEvidence) -> Iterator[Finding]:
    """A robot could not drive, or an operator or its battery had called it away."""
    for one in seen.robots:
        if seen.is_stuck(one.robot):
            evidence = f"The wheels of {one.robot} were told to drive, and did not move it."
            remedy = f"free {one.robot}, and clear the floor{_at(seen, one.robot)}"
            yield Finding("robot_stuck", evidence, remedy, one.robot)
    for one in seen.robots:
        if one.source == "operator":
            evidence = f"An operator's order kept {one.robot} from relaying."
            yield Finding("robot_called_away", evidence, f"release {one.robot} from the operator's order", one.robot)
        if one.source == "battery":
            evidence = f"The battery of {one.robot} had to be charged."
            remedy = f"add a robot that relieves {one.robot} while it charges"
            yield Finding("robot_called_away", evidence, remedy, one.robot)


def _router_missing(seen: BreakEvidence) -> Iterator[Finding]:
    """The person went on towards a router that had fallen silent before."""
    person = seen.trace.first_person
    apart_m = seen.trace.space.distance_m
    if person not in seen.ends or (last_at := seen.position(seen.ends[0])) is None:
        return
    dead = _list_dead_relays(seen)
    person_at = seen.position(person)
    alive = [at for one in seen.peers if one not in (*dead, person) and (at := seen.position(one))]
    for router in dead:
        if seen.peers[router].role != "router" or (at := seen.position(router)) is None:
            continue
        # If the person's position is unknown, the last radio of the chain has to be the router's nearest working peer.
        is_next = apart_m(at, last_at) <= min(apart_m(at, one) for one in alive)
        is_nearer = is_next if person_at is None else apart_m(at, person_at) < apart_m(last_at, person_at)
        if is_nearer and apart_m(at, last_at) > BESIDE_M:
            last = seen.trace.naming.call(seen.ends[0])
            yield _silent(seen, router, f"The next router beyond {last} was {router}, and it was silent.")


def _far_behind(seen: BreakEvidence) -> Iterator[Finding]:
    """A robot was too far behind, or too slow, to keep up at any pace of the person."""
    for robot, left_m, speed_m_s in _list_under_way(seen):
        if left_m / speed_m_s > SOON_S or speed_m_s < SLOWEST_PACE_M_S:
            evidence = f"At its top speed, {robot} needed at least {left_m / speed_m_s:.0f} s more to arrive."
            yield Finding("robots_behind", evidence, f"{_add_router(seen)}, or use faster robots", robot)


def _blocked_moving(seen: BreakEvidence) -> Iterator[Finding]:
    """A strong link vanished without getting weak first."""
    if _is_cut_off(seen) and not _had_one_wall_left(seen):
        evidence = (
            "A strong link failed at once while both its ends ran on, as it does behind a steel door or a thick wall."
        )
        yield Finding("obstacle", evidence, f"{_add_router(seen)}; if nothing stands between them, check their radios")


def _walked_on(seen: BreakEvidence) -> Iterator[Finding]:
    """The person ignored the advice to stop.

    Either the warning came in time, or it came late and the person did not come back.
    """
    person = seen.trace.naming.call(seen.trace.first_person)
    warned_s = seen.advised_s("wait", "back")
    if (
        seen.trace.first_person not in seen.ends
        or warned_s < 0.5 * REACTION_TIME_S
        or seen.stands(seen.trace.first_person)
    ):
        return

    if warned_s >= REACTION_TIME_S or seen.lasted_s > RETURN_TIME_S:
        evidence = f"The advice to wait or go back came {warned_s:.1f} s before the break, and the link still faded."
        yield Finding(
            "advice_ignored", evidence, f"have {person} follow the advice; to reach farther, {_add_radio(seen)}"
        )
    elif seen.is_open:
        yield CUT_SHORT


def _just_behind(seen: BreakEvidence) -> Iterator[Finding]:
    """A robot came some seconds too late."""
    naming = seen.trace.naming
    slower = f"have {naming.call(seen.trace.first_person)} {'drive' if naming.robots else 'walk'} more slowly here"
    for robot, left_m, _ in _list_under_way(seen):
        evidence = f"{robot} still had {left_m:.0f} m to drive."
        yield Finding("robots_behind", evidence, f"{slower}, or use faster robots", robot)


def _out_of_reach(seen: BreakEvidence) -> Iterator[Finding]:
    """The chain was as long as it could get."""
    for one in seen.robots:
        if one.source == "leash":
            evidence = f"The chain was too short: {one.robot} could not drive on without losing a link."
            yield Finding("out_of_reach", evidence, _add_radio(seen))
    if seen.is_at_limit:
        evidence = "The team reported the limit of its reach at this place, by the alarm at_limit."
        yield Finding("out_of_reach", evidence, _add_radio(seen))
    signals_db = seen.signals_db
    if any(before - after >= STEEP_DROP_DB for before, after in pairwise(signals_db[-3:])):
        evidence = (
            "The signal fell steeply. The records do not tell whether the plan has the wall or door that took it."
        )
        yield Finding("unknown", evidence, _add_router(seen))
    if _has_faded(seen) and seen.trace.first_person in seen.ends:
        evidence = f"The link's margin faded from {max(signals_db):z.0f} dB, and no other radio was in reach."
        yield Finding("out_of_reach", evidence, _add_radio(seen))
    if _had_one_wall_left(seen):
        evidence = f"The signal had only {seen.signals_db[-1]:z.0f} dB to spare, and one more wall takes most of that."
        yield Finding("out_of_reach", evidence, _add_radio(seen))


_RULES: Final[tuple[Callable[[BreakEvidence], Iterator[Finding]], ...]] = (
    _went_down,
    _lost_adapter,
    _host_stalled,
    _all_links_failed,
    _lost_own_links,
    _blocked_standing,
    _robot_held,
    _router_missing,
    _far_behind,
    _blocked_moving,
    _walked_on,
    _just_behind,
    _out_of_reach,
)


def _is_cut_off(seen: BreakEvidence) -> bool:
    """Whether the link's signal was ample until the break, and the link stayed dead."""
    is_dead = frozenset(seen.ends) not in seen.links_after
    return is_dead and bool(seen.signals_db) and seen.signals_db[-1] >= AMPLE_DB


def _had_one_wall_left(seen: BreakEvidence) -> bool:
    """Whether a moving person's link was losing packets, and its signal was too weak for one more ordinary wall."""
    is_moving = seen.trace.first_person in seen.ends and not seen.stands(seen.trace.first_person)
    was_weak = seen.last_margin is not None and seen.last_margin[0] < GOOD_DB
    return is_moving and was_weak and bool(seen.signals_db) and seen.signals_db[-1] - seen.trace.radio.wall_db < GOOD_DB


def _stood_still(seen: BreakEvidence) -> bool:
    """Whether the link had been good, and then stayed dead although neither end had moved."""
    link = frozenset(seen.ends)
    was_good = link in seen.links_before and max(seen.signals_db, default=GOOD_DB) >= GOOD_DB
    return was_good and link not in seen.links_after and all(map(seen.stands, seen.ends))


def _has_faded(seen: BreakEvidence) -> bool:
    """Whether the link's measured signal was weak, and one end of the link may have moved."""
    return bool(seen.signals_db) and seen.signals_db[-1] < GOOD_DB and not all(map(seen.stands, seen.ends))


def _list_suspects(seen: BreakEvidence) -> list[str]:
    """Return the link's ends, the outer end first, and then their recent neighbours on the route."""
    near = sorted(one for link in seen.links_before if link & {*seen.ends} for one in link)
    return [one for one in dict.fromkeys((*reversed(seen.ends), *near)) if one in seen.peers and seen.was_on_route(one)]


def _list_needed(seen: BreakEvidence) -> list[str]:
    """Return the base station and the persons' devices, followed by the peers of :func:`_list_suspects`."""
    ends = (name for name, trail in seen.peers.items() if trail.role in ("base_station", "tracked_agent"))
    return [*ends, *_list_suspects(seen)]


def _list_dead_relays(seen: BreakEvidence) -> list[str]:
    """Return the robots and routers that were down at the break.

    A relay that nobody heard and that left no recording counts too.
    """
    relays = (name for name, trail in seen.peers.items() if trail.role in ("robot", "router"))
    return [one for one in relays if seen.is_down(one) or (seen.is_isolated(one) and not seen.has_recording(one))]


def _list_under_way(seen: BreakEvidence) -> Iterator[tuple[str, float, float]]:
    """Yield each robot that drove to its post or after the person: name, metres left, and top speed in m/s."""
    for one in seen.robots:
        if one.activity == "driving" and one.source not in ("leash", "door") and (left_m := _left_m(one)) > UNDER_WAY_M:
            yield one.robot, left_m, seen.peers[one.robot].speed_m_s


def _left_m(one: RobotAtBreak) -> float:
    return (one.from_person_m or 0.0) if one.from_goal_m is None else one.from_goal_m


def _silent(seen: BreakEvidence, peer: str, evidence: str) -> Finding:
    role = seen.peers[peer].role
    if (call := seen.find_stopping_call(peer)) is not None:
        return Finding(_SILENT[role], f"In {peer}, {call.job} failed: {call.why}.", _mend_code(call, peer), peer)
    if seen.has_only_stalled(peer):
        return Finding(_SILENT[role], _describe_stall(seen, peer), RELIEVE_HOST, peer)

    lacks_backup = role == "robot" and seen.trace.redundancy < 2
    backup = ", or add a spare robot and redundancy = 2" if lacks_backup else ""
    remedy = f"check the power and the radio of {_device(seen, peer)}"
    return Finding(_SILENT[role], evidence, remedy + backup, peer)


def _describe_stall(seen: BreakEvidence, peer: str) -> str:
    late = f"woke {seen.stalled_s(peer):.1f} s late"
    return f"The process of {_device(seen, peer)} {late}, so it was paused, or its host was too slow."


def _mend_code(call: JobFailure, peer: str) -> str:
    return f"mend {call.job}, which stopped {peer}"


def _device(seen: BreakEvidence, peer: str) -> str:
    """Return the words for a peer's computer in a sentence."""
    person = seen.trace.persons.get(peer)
    suffix = "'s device" if person is not None and not person.is_robot else ""
    return seen.trace.naming.call(peer) + suffix


def _at(seen: BreakEvidence, peer: str) -> str:
    position = seen.position(peer)
    return "" if position is None else f" at {tell_position(position, seen.trace.space)}"


def _add_router(seen: BreakEvidence) -> str:
    """Return the remedy of placing a router at the break.

    The text omits the person's position, because the description of the break has it.
    """
    ends = []
    for end in seen.ends:
        position = None if end == seen.trace.first_person else seen.position(end)
        coordinates = "" if position is None else f" at {tell_position(position, seen.trace.space)}"
        ends.append(seen.trace.naming.call(end) + coordinates)
    between = f", between {' and '.join(ends)}" if ends else ""
    return "put a router there" + between


def _add_radio(seen: BreakEvidence) -> str:
    has_robots = any(one.role == "robot" for one in seen.trace.trails)
    return _add_router(seen) + (", or add a robot" if has_robots else "")
