"""Shows the state of a team while it runs: a table on a terminal, single lines elsewhere."""

from __future__ import annotations

import contextlib
import math
from collections.abc import Callable, Iterator, Sequence

from rich.console import Console
from rich.live import Live
from rich.table import Table
from rich.text import Text

from agents.gap_words import describe_closing
from agents.mission import Mission
from agents.situation.open_calls import alarm_of
from agents.situation.whereabouts import tell_where
from agents.wording import (
    describe_escort,
    describe_hold_up,
    describe_place,
    hold_up_of,
    is_standing,
    list_robots,
    space_of,
)
from launcher.run.live.observer import PeerStatus, Status
from launcher.run.live.person_view import STATES, PersonStatus
from launcher.terminal import tell
from launcher.wording import counted, is_named, named_persons, printable
from planning.environment.named_rooms import Room, room_at
from protocol.messages import Point

LINE_S = 5.0
"""Period of status lines without a terminal. A change of contact, or of who is up or silent, is printed at once."""

MOST_WAITS = 2
"""A status line names so many robots that wait."""

MOST_SILENT, MOST_INDISPENSABLE = 2, 6
"""A status gives the positions of so many silent robots, and names so many that the chain cannot do without."""

_CONTACT = {
    True: ("IN CONTACT", "bold green"),
    False: ("NO CONTACT", "bold red"),
    None: ("CONTACT UNKNOWN", "bold yellow"),
}

_COLOURS = {
    "moving": "cyan",
    "arrived": "green",
    "yielding": "blue",
    "retreating": "magenta",
    "holding": "yellow",
    "lost": "red",
    "cut off": "yellow",
    "starting": "dim",
    "waiting": "dim",
}


@contextlib.contextmanager
def shown(mission: Mission, console: Console, rooms: Sequence[Room] = ()) -> Iterator[Callable[[Status, float], None]]:
    """Yield a function that shows a status: a table redrawn in place on a terminal, lines now and then elsewhere."""
    if console.is_terminal:
        with Live(console=console, auto_refresh=False, transient=True) as live:
            yield lambda status, now_s: live.update(draw(status, mission, now_s, rooms), refresh=True)
        return
    said: tuple[float, object] = (-LINE_S, None)

    def say(status: Status, now_s: float) -> None:
        nonlocal said
        state = (
            _contact(status).plain,
            status.up,
            [_standing(person) for person in status.persons],
            _silent(status).keys(),
            status.calls,
        )
        if now_s >= said[0] + LINE_S or state != said[1]:
            said = (now_s, state)
            tell(describe(status, mission, now_s, rooms), console)

    yield say


def describe(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> str:
    """The team as one line, which begins with whether the person is in contact."""
    parts = [f"{status.up}/{len(status.peers)} up"]
    if _is_starting(status):
        parts.append("starting")
    else:
        parts.append(_leads(status, mission))
        parts += [counted(status.relays, "relay")] if _leader(status) or not _acting(status) else []
        parts += _crew(status.crew)
        if not status.crew and status.persons[0].whereabouts is None:
            parts.append(f"person {_person(status.persons[0], mission, rooms)}")
    if strays := ", ".join(peer.name for peer in status.peers if peer.up and peer.mode == "lost"):
        parts.append(f"{strays} without a position (see logs/)")
    news = [*_chain_news(status, rooms), *_waits(status, rooms)]
    if not status.crew and (known := status.persons[0].whereabouts) is not None:
        news.append(f"person: {tell_where(known)}")
    return " · ".join((_contact(status).plain, f"now {now_s:.1f} s", *_maydays(status, now_s), ", ".join(parts), *news))


def _maydays(status: Status, now_s: float) -> list[str]:
    return [printable(alarm_of(call, now_s).text) for call in status.calls]


def _chain_news(status: Status, rooms: Sequence[Room]) -> list[str]:
    """Which robots are silent and where, who closes a gap, and whom the chain cannot do without."""
    if (chain := status.chain) is None:
        return []
    silent = _silent(status)
    news = [f"{robot} is silent, last heard: {describe_place(at, rooms)}" for robot, at in silent.items()]
    news = news if len(news) <= MOST_SILENT else [f"{list_robots([*silent])} are silent"]
    if cut_off := _cut_off(status):
        news.append(f"beyond the gap: {list_robots(cut_off)}")
    if chain.gap is not None:
        news.append(describe_closing(chain.gap))
    if chain.indispensable:
        news.append(f"cannot do without {list_robots(chain.indispensable, MOST_INDISPENSABLE)}")
    return [text for text in news if text]


def _silent(status: Status) -> dict[str, Point]:
    """The robots whose silence no gap explains, and where they were last heard."""
    unheard = () if status.chain is None else status.chain.unheard
    return {one.robot: one.position for one in unheard if one.position is not None and not one.is_cut_off}


def _cut_off(status: Status) -> list[str]:
    """The robots that a gap has cut off, unless this listener hears them."""
    unheard, up = () if status.chain is None else status.chain.unheard, {one.name for one in status.peers if one.up}
    return [one.robot for one in unheard if one.is_cut_off and one.robot not in up]


def _waits(status: Status, rooms: Sequence[Room]) -> list[str]:
    """Why robots with a task stand: first those that are stuck or blocked."""
    waiting = [
        (peer.driving.activity not in ("stuck", "blocked"), _hold_up(peer, peer.name, rooms))
        for peer in status.peers
        if peer.obeying and peer.driving is not None and is_standing(peer.driving) and hold_up_of(peer.driving)
    ]
    words, more = [text for _, text in sorted(waiting)[:MOST_WAITS]], len(waiting) - MOST_WAITS
    return [", ".join(words) + f" (and {more} more)" * (more > 0)] if words else []


def _hold_up(peer: PeerStatus, subject: str, rooms: Sequence[Room]) -> str:
    """Which limit binds a robot that steers itself; empty if none does."""
    room = None if peer.position is None else room_at(rooms, peer.position)
    return "" if peer.driving is None else describe_hold_up(subject, peer.driving, "" if room is None else room.name)


def _crew(crew: Sequence[PersonStatus]) -> list[str]:
    """The persons of a crew, grouped by how they stand."""
    groups: dict[str, list[str]] = {}
    for person in crew:
        groups.setdefault(_standing(person), []).append(person.name)
    return [f"{' + '.join(names)} {standing}" for standing, names in groups.items()]


def _standing(person: PersonStatus) -> str:
    """Whether a person of a crew is in contact, and what the team does about it."""
    if person.state == "outside":
        return "outside"
    holds = None if person.contact is None else person.contact.holds
    words = {True: "in contact", False: "OUT OF CONTACT", None: "unknown"}[holds]
    return f"{words} ({STATES[person.state]})" if person.state in STATES else words


def draw(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> Table:
    """The team as a table."""
    length = f" of {mission.duration_s:g} s" if mission.duration_s is not None else " s, Ctrl-C ends the run"
    leads = Text(_leads(status, mission), "" if _leader(status) else "yellow" if _acting(status) else "bold red")
    leads = Text("starting", "dim") if _is_starting(status) else leads
    batteries = [] if status.relief is None else [f"batteries: {status.relief.text}"]
    table = Table(
        title=Text(" · ").join([_contact(status), Text(f"{mission.team} at {now_s:.0f}{length}"), leads]),
        title_justify="left",
        caption=Text(
            "\n".join((*_maydays(status, now_s), *_chain_news(status, rooms), _deployment(status), *batteries))
        ),
        caption_justify="left",
        box=None,
        pad_edge=False,
        expand=True,  # else title and caption wrap at the columns' width
    )
    for heading in ("peer", "state", "position", "task"):
        table.add_column(heading, min_width=10)
    spare = (
        {placement.robot: placement.spare for placement in status.deployment.placements} if status.deployment else {}
    )
    tasks = {person.name: _task(person, mission, rooms) for person in status.persons}
    duties = {} if status.relief is None else {duty.robot: duty for duty in status.relief.robots}
    gap, cut_off = None if status.chain is None else status.chain.gap, _cut_off(status)
    for peer, entry in zip(status.peers, mission.processes, strict=True):
        task = "base station" if entry.role == "base_station" else tasks.pop(peer.name, "")
        if entry.role == "robot" and peer.name in spare:
            task = "spare" if spare[peer.name] else "relay"
        if peer.driving is not None and peer.driving.escorts is not None:
            task = describe_escort(peer.driving.escorts)
        if gap is not None and peer.name in gap.closers:
            task = "should be closing the gap" if gap.is_assumed else "closes the gap"
        if (duty := duties.get(peer.name)) is not None:
            doing = "" if duty.duty == "in_use" else duty.duty.replace("_", " ")
            task = ", ".join(filter(None, (doing or task, f"battery {math.floor(100.0 * duty.charge)} %")))
        task = ", ".join(filter(None, (task, _hold_up(peer, "", ()))))  # the position has the room
        is_beyond = peer.name in cut_off or (gap is not None and peer.name in gap.agents and not peer.up)
        mode = "cut off" if is_beyond else peer.mode
        if mode == "lost":
            task = f"see logs/{peer.name}.log"
        # As Text, because rich takes brackets in a string for markup, and the names of rooms may have any.
        position = Text(_place(peer.position, rooms) + _room(peer.position, rooms))
        table.add_row(peer.name, Text(mode, _COLOURS.get(mode, "")), position, Text(task))
    for name in named_persons(tasks):
        table.add_row(name, "no device", _place(None, rooms), Text(tasks[name]))
    return table


def _task(person: PersonStatus, mission: Mission, rooms: Sequence[Room]) -> str:
    if not is_named(person.name):
        return _person(person, mission, rooms)
    return "outside" if person.state == "outside" else f"{_standing(person)}: {_person(person, mission, rooms)}"


def _deployment(status: Status) -> str:
    deployment = status.deployment
    if deployment is None:
        return "no deployment yet"
    return f"deployment {deployment.decision}: {deployment.reason}"


def _contact(status: Status) -> Text:
    """Whether the person is in contact, and since which mission time."""
    if status.contact is None:
        return Text("NO CONTACT yet", "bold yellow")
    words, style = _CONTACT[status.contact.holds]
    basis = f", {status.contact.doubt}" if status.contact.doubt else ", by the map" * status.contact.by_map
    return Text(f"{words} since {status.contact.since_s:.1f} s{basis}", style)


def _leader(status: Status) -> str | None:
    """The leader. None if it is down, even if its lease still runs."""
    return status.leader if any(peer.up and peer.name == status.leader for peer in status.peers) else None


def _acting(status: Status) -> str | None:
    """The acting leader of the base station's part."""
    return None if status.chain is None else status.chain.acting


def _is_starting(status: Status) -> bool:
    return status.deployment is None and _acting(status) is None


def _leads(status: Status, mission: Mission) -> str:
    """Who leads or acts, or why nobody can."""
    if leader := _leader(status):
        return f"{leader} leads"
    if acting := _acting(status):
        return f"{acting} acts as leader"
    voters = mission.voters
    there = [peer.name for peer in status.peers if peer.up and peer.name in voters.voters]
    if voters.is_majority(there):
        return "no leader"
    return f"no leader ({len(there)} of {len(voters.voters)} voters up; it takes {voters.describe_votes_needed()})"


def _person(person: PersonStatus, mission: Mission, rooms: Sequence[Room]) -> str:
    """What is known of the person: the announced goal, or where the team believes them to be."""
    if mission.person_traits[person.name].announces:
        return f"walks to ({_place(person.goal, rooms)}){_room(person.goal, rooms)}" if person.goal else "has no goal"
    if (known := person.whereabouts) is None:
        # The first report of contact can arrive before the first estimate.
        return "not located yet" if person.contact is not None and person.contact.holds else "not found yet"
    return tell_where(known)


def _room(point: Point | None, rooms: Sequence[Room]) -> str:
    """What follows a position: its room, if that has a name, and in a building its storey or flight."""
    if point is None:
        return ""
    room = room_at(rooms, point)
    return ("" if room is None else f" in {room.name}") + space_of(rooms).describe_level(point)


def _place(point: Point | None, rooms: Sequence[Room]) -> str:
    if point is None:
        return "–"
    x, y = space_of(rooms).in_frame(point)
    return f"{x:.1f}, {y:.1f}"
