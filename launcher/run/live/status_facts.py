"""The facts that the terminal shows of a running team: contact, route, position and troubles. It does no I/O."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from agents.core.gap_text import describe_closing
from agents.core.wording import building_of, describe_place, describe_point, list_robots, space_of
from agents.mission import Mission
from agents.reporting.concerns import UNPROVEN_S
from agents.reporting.open_calls import alarm_of
from launcher.run.live.observer import PeerStatus, Status
from launcher.run.live.person_view import STATES, Contact, PersonStatus
from launcher.run.live.short_lines import ShortLines, likeliest_room
from launcher.terminal import event_text_width
from launcher.wording import counted, in_prose, is_named
from planning.environment.named_rooms import Room, room_at
from protocol.messages import Alarm, Point
from protocol.relaying.reception import HOLDS_S

MOVED_M: Final = 10.0
"""Outside the named rooms, the floor is divided into squares with this side. It is news when a person enters another
square."""

LIKELY: Final = 0.6
"""A person's entry into a room is reported only if that room has at least this probability."""

QUOTING_CAUSES: Final = frozenset({"sensor_failed", "estimator_failed", "policy_failed"})
"""The alarms that quote a user's own code. Their texts are never shortened."""

_CONTACT: Final = {
    True: ("IN CONTACT", "bold green"),
    False: ("NO CONTACT", "bold red"),
    None: ("CONTACT UNKNOWN", "bold yellow"),
}


@dataclass(frozen=True, slots=True)
class Fact:
    """One row of the panel. If the output goes to a pipe, the fact is printed as a line whenever it is news."""

    subject: tuple[str, str | None]
    """The topic of the fact, and the peer that the fact is about. No two present facts have the same subject."""
    heading: str
    text: str
    gist: Hashable = None
    """The fact is news when this value changes. The value leaves out numbers that change all the time."""
    style: str = ""
    remedy: str = ""
    is_urgent: bool = False
    """Whether each change is reported at once."""
    is_usual_at_start: bool = False
    """Whether this fact is normal while a team starts. Such a fact is news only if it still holds after the start."""
    is_quiet: bool = False
    """Whether only the panel shows the fact, because an operator would not act on it."""

    @property
    def is_trouble(self) -> bool:
        """Whether the end of the fact is news too."""
        return self.heading in ("MAYDAY", "Attention")

    @property
    def can_waver(self) -> bool:
        """Whether the fact may go back and forth without a real change, as a position at a door does."""
        return self.subject[0] == "where"


def list_facts(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> list[Fact]:
    """All facts at a mission time, in the order of the panel."""
    lines = _short_lines(mission, now_s, rooms)
    peers = {peer.name: peer for peer in status.peers}

    facts = []
    for call in status.calls:
        alarm = alarm_of(call, now_s, mission.naming)
        text = alarm.text.removeprefix("MAYDAY ")
        facts.append(Fact(("mayday", call.caller), "MAYDAY", text, call, "bold red", alarm.remedy, is_urgent=True))

    facts.append(contact := _of_contact(("contact", None), "Contact", status.contact, lines))
    for person in status.persons:
        if person.state == "outside":
            facts.append(Fact(("where", person.name), person.name, "outside", "outside"))
        else:
            facts.append(_of_route(person, mission, lines))
            facts.append(_of_position(person, peers.get(person.name), mission, rooms, lines))

    return [
        *facts,
        *_of_gap(status, contact.gist, lines),
        _of_team(status, mission, lines),
        *_of_supplies(status, lines),
        *_troubles(status, now_s, rooms, lines),
    ]


def _short_lines(mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> ShortLines:
    """Return the formatter of a mission's facts. A crew's names serve as headings, which reduces the width."""
    names = [*(entry.name for entry in mission.roster), *(room.name for room in rooms)]
    if (building := building_of(rooms)) is not None:
        names += (storey.name for storey in building.storeys)
    return ShortLines(event_text_width(now_s, max(mission.person_traits, key=len)), names)


def _of_contact(
    subject: tuple[str, str | None], heading: str, contact: Contact | None, lines: ShortLines, ending: str = ""
) -> Fact:
    """Return the fact of whether a person is in contact, and since which mission time."""
    text = "NO CONTACT yet"
    style = "bold yellow"
    basis = ""
    if contact is not None:
        words, style = _CONTACT[contact.holds]
        text = f"{words} since {contact.since_s:.1f} s"
        by_map = ", by the map" if contact.by_map else ""
        basis = f", {contact.doubt}" if contact.doubt else by_map

    whole = text + basis + ending
    text = lines.fit(whole)
    if len(text) > lines.width:
        text = whole.replace(basis, "")

    is_missing = contact is None or not contact.holds
    return Fact(subject, heading, text, whole, style, is_urgent=True, is_usual_at_start=is_missing)


def _of_route(person: PersonStatus, mission: Mission, lines: ShortLines) -> Fact:
    """Return the fact of a person's route, or of their contact if there is no route. A change of relays is no news."""
    subject = ("route", person.name)
    stops = [mission.naming.call(stop, article="") for stop in person.route]

    if is_named(person.name):
        state = f" ({STATES[person.state]})" if person.state in STATES else ""
        if stops:
            return Fact(subject, person.name, lines.describe_route(stops, state), state)
        return _of_contact(subject, person.name, person.contact, lines, state)

    missing = "none" if person.contact is None or person.contact.holds is False else "unknown"
    return Fact(subject, "Route", lines.describe_route(stops) if stops else missing, is_quiet=True)


def _of_position(
    person: PersonStatus, peer: PeerStatus | None, mission: Mission, rooms: Sequence[Room], lines: ShortLines
) -> Fact:
    """Return the fact of a person's position. It is news if they are probably in another room, or have a new goal."""
    traits = mission.person_traits[person.name]
    unnamed = "Agent" if traits.is_robot else "Person"
    fact = Fact(("where", person.name), person.name if is_named(person.name) else unnamed, "")

    if peer is not None and traits.announces:
        if peer.position is None:
            return replace(fact, text="not heard yet", is_usual_at_start=True)
        is_old = not peer.up or peer.mode == "lost"
        goal = None if is_old else person.goal
        prefix = "last heard: " if is_old else ""
        here = prefix + describe_place(peer.position, rooms)
        texts = [here] if goal is None else _describe_walk(peer.position, goal, rooms, is_robot=traits.is_robot)
        return replace(fact, text=lines.fit(*texts), gist=(_area_of(peer.position, rooms), goal))

    if person.likely is not None and person.likely.is_lost:
        return replace(fact, text=lines.describe_lost_track(person.whereabouts), gist="lost", is_urgent=True)

    if (mark := person.place.mark) is not None:
        room = likeliest_room(mark)
        area = (room.name, room.storey) if room is not None and room.name else _area_of(mark.center, rooms)
        is_vague = bool(mark.likely) and (room is None or room.chance < LIKELY)
        return replace(fact, text=lines.describe_mark(mark), gist=area, is_quiet=is_vague)

    if not mission.ranging.kit:
        nearest = person.nearest
        text = lines.describe_nearest(nearest)
        return replace(fact, text=text, gist=nearest and nearest.name, is_usual_at_start=nearest is None)

    is_heard = person.contact is not None and person.contact.holds  # contact may precede the first estimate
    return replace(fact, text="not located yet" if is_heard else "not found yet", is_usual_at_start=True)


def _describe_walk(position: Point, goal: Point, rooms: Sequence[Room], *, is_robot: bool) -> list[str]:
    """Describe an announced position and goal in several wordings, the longest first.

    The shorter wordings name rooms without coordinates.
    """
    goes = "drives" if is_robot else "walks"

    def name(point: Point) -> str:
        room = room_at(rooms, point)
        return describe_point(point, rooms) if room is None else room.name

    here = describe_place(position, rooms)
    pairs = (here, describe_place(goal, rooms)), (here, name(goal)), (name(position), name(goal))
    return [f"{start}; {goes} to {end}" for start, end in pairs]


def _area_of(position: Point, rooms: Sequence[Room]) -> Hashable:
    """The room and the storey of a position. Outside the rooms, a square of the floor replaces the room."""
    room = room_at(rooms, position)
    area = (position[0] // MOVED_M, position[1] // MOVED_M) if room is None else room.name
    return area, space_of(rooms).describe_level(position)


def _of_gap(status: Status, contact: Hashable, lines: ShortLines) -> Iterator[Fact]:
    """Yield the facts of the robots that close a gap, and of the robots beyond it.

    ``contact`` is the gist of the fact on contact. Including it makes both facts news again at each new break.
    """
    if status.chain is None:
        return

    if (gap := status.chain.gap) and (closing := describe_closing(gap)):
        gist = gap.closers, gap.closes_in_s is None, contact
        if len(gap.closers) > 1:
            unnamed = closing.replace(list_robots(gap.closers), counted(len(gap.closers), "robot"))
            closing = closing if len(closing) <= lines.width else unnamed
        yield Fact(("gap", None), "Gap", lines.fit(closing), gist, "yellow")

    up = {peer.name for peer in status.peers if peer.up}
    if cut_off := [one.robot for one in status.chain.unheard if one.is_cut_off and one.robot not in up]:
        yield Fact(("beyond", None), "Gap", lines.fit(f"beyond the gap: {list_robots(cut_off)}"), contact, "yellow")


def _of_team(status: Status, mission: Mission, lines: ShortLines) -> Fact:
    """Return the fact with the number of peers that are up, the leader, and the number of relays."""
    team = f"{status.up}/{len(status.peers)} up, {_leads(status, mission)}"
    relays = f", {counted(status.relays, 'relay')}" if any(person.route for person in status.persons) else ""
    is_starting = status.up < len(status.peers) or status.leader is None or status.deployment is None
    text = lines.fit(team + relays, team)
    return Fact(("team", None), "Team", text, team, is_urgent=True, is_usual_at_start=is_starting)


def _of_supplies(status: Status, lines: ShortLines) -> Iterator[Fact]:
    """The routers that have been put down, and how long the batteries last."""
    routers = status.chain.routers if status.chain else ()
    for one in routers or ():
        if one.state == "put_down":
            text = f"{in_prose(one.carrier or 'somebody')} has put {one.name} down"
            yield Fact(("router", one.name), "Routers", lines.fit(text))

    if status.relief is not None:
        text, _, remedy = status.relief.text.partition(": ")
        yield Fact(("batteries", None), "Batteries", text, status.relief.outlook, remedy=remedy)


def _leads(status: Status, mission: Mission) -> str:
    """Name the leader or the acting leader, or say why there is none.

    A leader that is down does not count, even if its lease still runs.
    """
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


def _troubles(status: Status, now_s: float, rooms: Sequence[Room], lines: ShortLines) -> list[Fact]:
    """Return the troubles. A trouble's first signs come some seconds before its alarm, which then adds a remedy."""
    signs = _first_signs(status, rooms, lines)
    found = {subject: Fact(subject, "Attention", text, style="yellow") for subject, text in signs}
    contacts = {person.name: person.contact for person in status.crew}

    for alarm in status.alarms:
        contact = contacts.get(alarm.who or "", status.contact)
        holds = contact and contact.holds
        subject = (alarm.cause, alarm.who)
        is_outdated = alarm.cause == "out_of_reach" and holds
        if alarm.cause == "chain_broken":
            is_outdated = contact is None or holds is not False or _is_of_earlier_break(alarm, now_s - contact.since_s)
        if not (alarm.abated or alarm.follows_from or is_outdated or alarm.cause == "mayday"):
            text = _shorten_alarm(alarm, lines)
            fact = found.get(subject) or Fact(subject, "Attention", text, style="yellow")
            has_effects = alarm.cause == "robot_silent" and any(one.follows_from == alarm.who for one in status.alarms)
            found[subject] = replace(fact, text=text if has_effects else fact.text, remedy=alarm.remedy)
    return list(found.values())


def _shorten_alarm(alarm: Alarm, lines: ShortLines) -> str:
    """Shorten an alarm's text to one line. For a silent relay, its last position is kept rather than the effects.

    Other rows show those effects.
    """
    if alarm.cause in QUOTING_CAUSES or len(alarm.text) <= lines.width:
        return alarm.text

    first, *others = alarm.text.replace("last known position:", "last heard:").split("; ")
    if alarm.cause == "robot_silent":
        others.sort(key=lambda clause: not clause.startswith("last heard:"))
    return lines.fit_clauses("; ".join((first, *others)))


def _is_of_earlier_break(alarm: Alarm, broken_s: float) -> bool:
    """Whether an alarm still describes an earlier break. The team needs a moment to find the cause of a new break."""
    return broken_s < UNPROVEN_S - HOLDS_S < alarm.since_s


def _first_signs(
    status: Status, rooms: Sequence[Room], lines: ShortLines
) -> Iterator[tuple[tuple[str, str | None], str]]:
    """Subject and text of the troubles that the peers' states and the report of the chain show."""
    agents = {person.name for person in status.persons}  # an agent without a pose has its own alarm
    for peer in status.peers:
        if peer.up and peer.mode == "lost" and peer.name not in agents:
            yield ("robot_lost", peer.name), lines.fit_clauses(f"{peer.name} has no position; see logs/{peer.name}.log")
    if (chain := status.chain) is None:
        return
    for one in chain.unheard:
        if one.position is not None and not one.is_cut_off:
            places = describe_place(one.position, rooms), describe_point(one.position, rooms)
            texts = (f"{one.robot} is silent, last heard: {place}" for place in places)
            yield ("robot_silent", one.robot), lines.fit(*texts)
