"""Looks at the network of a team: ports, addresses, who has joined, who hears whom, and clocks."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from agents.mission import Mission
from agents.mission_clock import since_start_s
from launcher.hosts.finding import Finding
from launcher.hosts.greeting import describe_deaf, describe_guest
from launcher.hosts.guest_book import GuestBook
from launcher.hosts.host_folder import digest_mission
from launcher.hosts.knocking import knock
from launcher.hosts.meeting import Meeting
from launcher.hosts.places import address_of, elsewhere, hosts_of
from launcher.hosts.sounding import Sounding
from planning.environment import Environment
from protocol.buses.zenoh_settings import BusUnavailable
from protocol.credentials.key_folder import KeyFolder, as_day


def check_network(mission: Mission, environment: Environment, within_s: float) -> Iterator[Finding]:
    """Stand in for `sightline run` until all other hosts have joined and hear each other, or the time is over.

    Args:
        mission: with endpoints on several hosts.
        environment: its map.
        within_s: longest wait.
    """
    address, port = address_of(mission.meeting)
    here = next(iter(hosts_of(mission).values()))
    try:
        meeting = Meeting(mission, GuestBook(elsewhere(mission), digest_mission(mission, environment)))
        try:
            sounding = Sounding(mission, here)
        except BusUnavailable:
            meeting.close()
            raise
    except BusUnavailable as problem:
        said, _, remedy = str(problem).partition(": ")
        yield Finding("ports", said, remedy or "end other teams, or set network.address to an address of this machine")
        return
    first = address_of(mission.endpoints[0])[1]
    yield Finding("ports", f"{first} to {port} are free here, at {address}")
    if mission.keys:
        folder = KeyFolder(Path(mission.keys))
        first_s = min(folder.ends_s(name) for name in folder.names())
        yield Finding("keys", f"{folder.path} has the keys of all peers; the first expires on {as_day(first_s)}")

    def is_whole() -> bool:
        now_s = since_start_s()
        return not (meeting.book.missing(now_s) or meeting.book.unheard(now_s) or sounding.unheard())

    try:
        meeting.wait_until(is_whole, within_s)
        yield from _judge(mission, meeting, sounding)
    finally:
        sounding.close()
        meeting.close()


def _judge(mission: Mission, meeting: Meeting, sounding: Sounding) -> Iterator[Finding]:
    now_s = since_start_s()
    with meeting.lock:
        book = meeting.book
        guests = {name: guest for name in book.peers if (guest := book.guest(name, now_s)) is not None}
        refused = dict(book.refused)
        unheard = [*book.unheard(now_s), *(pair for pair in sounding.unheard() if pair[1] in guests)]
    for name in elsewhere(mission):
        if name in guests:
            text, odd = describe_guest(mission, guests[name])
            yield Finding(name, text, odd)
        elif name in refused:
            yield Finding(name, "asks to join, but is refused", refused[name])
        else:
            yield knock(mission, name)
    if unheard:
        said, remedy = describe_deaf(mission, unheard)
        yield Finding("messages", said, remedy)
    elif len(guests) == len(elsewhere(mission)):
        yield Finding("messages", "every host receives messages from every other host")
