"""What the terminal says of a running team: contact, the route, where the person is, and what needs attention. Pure."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from agents.gap_words import describe_closing
from agents.mission import Mission
from agents.situation.concerns import UNPROVEN_S
from agents.situation.open_calls import alarm_of
from agents.wording import describe_place, list_robots, space_of
from launcher.run.live.observer import PeerStatus, Status
from launcher.run.live.person_view import STATES, Contact, PersonStatus
from launcher.wording import counted, in_prose, is_named
from planning.environment.named_rooms import Room, room_at
from protocol.messages import Alarm
from protocol.relaying.reception import HOLDS_S

MOVED_M: Final = 10.0
"""Outside the named rooms, a position is news when it enters another square of this side."""

_CONTACT: Final = {
    True: ("IN CONTACT", "bold green"),
    False: ("NO CONTACT", "bold red"),
    None: ("CONTACT UNKNOWN", "bold yellow"),
}


@dataclass(frozen=True, slots=True)
class Fact:
    """One row of the panel, which is also a line in a pipe whenever it is news."""

    subject: tuple[str, str | None]
    """What it is about, and whom. Each subject occurs once at a time."""
    heading: str
    text: str
    gist: Hashable = None
    """The fact is news when this changes. It lacks the figures of the text that change all the time."""
    style: str = ""
    remedy: str = ""
    is_urgent: bool = False
    """Whether each change is told at once."""

    @property
    def is_trouble(self) -> bool:
        """Whether its end is news too."""
        return self.heading in ("MAYDAY", "Attention")


def list_facts(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> list[Fact]:
    """All facts at a mission time, in the order of the panel."""
    facts = []
    peers = {peer.name: peer for peer in status.peers}
    for call in status.calls:
        alarm = alarm_of(call, now_s, mission.naming)
        text = alarm.text.removeprefix("MAYDAY ")
        facts.append(Fact(("mayday", call.caller), "MAYDAY", text, call, "bold red", alarm.remedy, is_urgent=True))
    text, style = _tell_contact(status.contact)
    facts.append(Fact(("contact", None), "Contact", text, text, style, is_urgent=True))
    for person in status.persons:
        facts += _of_person(person, peers.get(person.name), mission, rooms)
    if (gap := status.chain and status.chain.gap) and (closing := describe_closing(gap)):
        gist = gap.closers, gap.closes_in_s is None, text
        facts.append(Fact(("gap", None), "Gap", closing, gist, "yellow"))
    up = {peer.name for peer in status.peers if peer.up}
    unheard = status.chain.unheard if status.chain else ()
    if cut_off := [one.robot for one in unheard if one.is_cut_off and one.robot not in up]:
        facts.append(Fact(("beyond", None), "Gap", f"beyond the gap: {list_robots(cut_off)}", text, "yellow"))
    team = f"{status.up}/{len(status.peers)} up, {_leads(status, mission)}"
    relays = f", {counted(status.relays, 'relay')}" if any(person.route for person in status.persons) else ""
    facts.append(Fact(("team", None), "Team", team + relays, team, is_urgent=True))
    routers = status.chain.routers if status.chain else ()
    if down := [one for one in routers or () if one.state == "put_down"]:
        text = "; ".join(f"{in_prose(one.carrier or 'somebody')} has put {one.name} down" for one in down)
        facts.append(Fact(("routers", None), "Routers", text, text))
    if status.relief is not None:
        duties = tuple(robot.duty for robot in status.relief.robots)
        facts.append(Fact(("batteries", None), "Batteries", status.relief.text, duties))
    return [*facts, *_troubles(status, now_s, rooms)]


def _tell_contact(contact: Contact | None) -> tuple[str, str]:
    """Whether a person is in contact and since which mission time, and the style for that."""
    if contact is None:
        return "NO CONTACT yet", "bold yellow"
    words, style = _CONTACT[contact.holds]
    basis = f", {contact.doubt}" if contact.doubt else ", by the map" * contact.by_map
    return f"{words} since {contact.since_s:.1f} s{basis}", style


def _of_person(
    person: PersonStatus, peer: PeerStatus | None, mission: Mission, rooms: Sequence[Room]
) -> Iterator[Fact]:
    """The route to a person, or else how their contact stands, and where they are."""
    name = person.name
    if person.state == "outside":
        yield Fact(("where", name), name, "outside", "outside")
        return
    stops = [mission.naming.call(stop, article="") for stop in person.route]
    text = " → ".join(stops)
    style = ""
    if not stops and is_named(name):
        text, style = _tell_contact(person.contact)
    elif not stops:
        text = "none" if person.contact is None or person.contact.holds is False else "unknown"
    text += f" ({STATES[person.state]})" if person.state in STATES else ""
    yield Fact(("route", name), name if is_named(name) else "Route", text, text, style, is_urgent=not stops)
    unnamed = "Agent" if mission.person_traits[name].is_robot else "Person"
    yield Fact(("where", name), name if is_named(name) else unnamed, *_where(person, peer, mission, rooms))


def _where(
    person: PersonStatus, peer: PeerStatus | None, mission: Mission, rooms: Sequence[Room]
) -> tuple[str, Hashable]:
    """The text and the gist of a person's position, and of the goal that they announce."""
    if peer is not None and mission.person_traits[person.name].announces:
        is_old = not peer.up or peer.mode == "lost"
        position = peer.position
        goal = None if is_old else person.goal
        text = "not heard yet" if position is None else "last heard: " * is_old + describe_place(position, rooms)
        goes = "drives" if person.name in mission.naming.robots else "walks"
        text += "" if goal is None else f"; {goes} to {describe_place(goal, rooms)}"
    elif person.likely is not None and person.likely.is_lost:
        return person.place.text, "lost"
    elif (mark := person.place.mark) is not None:
        position = mark.center
        goal = None
        text = person.place.text
    elif not mission.ranging.kit:
        return person.place.text, person.nearest and person.nearest.name
    else:  # the first report of contact can arrive before the first estimate
        return "not located yet" if person.contact is not None and person.contact.holds else "not found yet", None
    if position is None:
        return text, goal
    room = room_at(rooms, position)
    area = (position[0] // MOVED_M, position[1] // MOVED_M) if room is None else room.name
    likeliest = None if person.likely or not person.whereabouts else person.whereabouts.rooms[:1]
    return text, (likeliest or area, space_of(rooms).describe_level(position), goal)


def _leads(status: Status, mission: Mission) -> str:
    """Who leads or acts, or why nobody can. A leader that is down does not count, even if its lease still runs."""
    voters = mission.voters
    acting = None if status.chain is None else status.chain.acting
    there = [peer.name for peer in status.peers if peer.up and peer.name in voters.voters]
    if status.deployment is None and acting is None:
        return "starting"
    if status.leader in there:
        return f"{status.leader} leads"
    if acting:
        return f"{acting} acts as leader"
    if voters.is_majority(there):
        return "no leader"
    return f"no leader ({len(there)} of {len(voters.voters)} voters up; it takes {voters.describe_votes_needed()})"


def _troubles(status: Status, now_s: float, rooms: Sequence[Room]) -> list[Fact]:
    """What needs attention. An alarm comes some seconds after the first signs, and then adds its remedy to them."""
    found = {subject: Fact(subject, "Attention", text, style="yellow") for subject, text in _first_signs(status, rooms)}
    contacts = {person.name: person.contact for person in status.crew}
    for alarm in status.alarms:
        contact = contacts.get(alarm.who or "", status.contact)
        holds = contact and contact.holds
        subject = (alarm.cause, alarm.who)
        is_outdated = alarm.cause == "out_of_reach" and holds
        if alarm.cause == "chain_broken":
            is_outdated = contact is None or holds is not False or _is_of_earlier_break(alarm, now_s - contact.since_s)
        if not (alarm.abated or alarm.follows_from or is_outdated or alarm.cause == "mayday"):
            fact = found.get(subject) or Fact(subject, "Attention", alarm.text, style="yellow")
            has_effects = alarm.cause == "robot_silent" and any(one.follows_from == alarm.who for one in status.alarms)
            found[subject] = replace(fact, text=alarm.text if has_effects else fact.text, remedy=alarm.remedy)
    return list(found.values())


def _is_of_earlier_break(alarm: Alarm, broken_s: float) -> bool:
    """Whether a new break has only revived an alarm. The team needs a moment to find the cause of this one too."""
    return broken_s < UNPROVEN_S - HOLDS_S < alarm.since_s


def _first_signs(status: Status, rooms: Sequence[Room]) -> Iterator[tuple[tuple[str, str | None], str]]:
    """Subject and text of the troubles that the peers' states and the report of the chain show."""
    agents = {person.name for person in status.persons}  # their missing pose raises an alarm at once
    for peer in status.peers:
        if peer.up and peer.mode == "lost" and peer.name not in agents:
            yield ("robot_lost", peer.name), f"{peer.name} has no position; see logs/{peer.name}.log"
    if (chain := status.chain) is None:
        return
    for one in chain.unheard:
        if one.position is not None and not one.is_cut_off:
            yield (
                ("robot_silent", one.robot),
                f"{one.robot} is silent, last heard: {describe_place(one.position, rooms)}",
            )
