"""Checks the network of a team: its ports and addresses, the hosts that have joined, their links and clocks."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from typing import Final

from agents.mission import Mission
from agents.peer.mission_clock import since_start_s
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.greeting import describe_deaf, describe_guest, describe_relays
from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_folder import digest_mission
from launcher.run.hosts.host_messages import GaugedLink, HostReport
from launcher.run.hosts.knocking import knock
from launcher.run.hosts.link_gauge import GAUGED_S
from launcher.run.hosts.meeting import Meeting
from launcher.run.hosts.places import address_of, elsewhere, hosts_of
from launcher.run.hosts.sounding import Sounding
from launcher.run.hosts.team_fit import judge_links
from launcher.run.hosts.team_reach import cut_off
from planning.environment import Environment
from protocol.buses.zenoh_settings import BusUnavailable
from protocol.credentials.key_folder import KeyFolder, as_day

SETTLE_S: Final = 3.0
"""Time that the remaining links get to come up, once the team is connected. After that, they count as missing."""


def check_network(
    mission: Mission,
    environment: Environment,
    within_s: float,
    then: Callable[[Meeting], Iterable[Finding]] = lambda _: (),
) -> Iterator[Finding]:
    """Take the place of `sightline run` until all other hosts have joined and are connected, or the time is over.

    Args:
        mission: the mission, with endpoints on several hosts.
        environment: the map.
        within_s: the longest wait.
        then: makes further checks with the hosts that have joined.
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
        yield Finding("keys", f"{folder.path} has the credentials of all peers; the first expires on {as_day(first_s)}")

    def unheard() -> list[tuple[str, str]]:
        return [*meeting.book.unheard(since_start_s()), *sounding.unheard()]

    def reports() -> list[HostReport | None]:
        guests = (meeting.book.guest(name, since_start_s()) for name in meeting.book.peers)
        return [None if guest is None else guest.report for guest in guests]

    def is_connected() -> bool:
        has_joined = all(report is not None and report.clock_error_s is not None for report in reports())
        return has_joined and not cut_off(mission, unheard())

    def is_direct() -> bool:
        return not unheard() and all(report is not None and not report.over for report in reports())

    try:
        until_s = time.monotonic() + within_s
        if meeting.wait_until(is_connected, within_s):
            meeting.wait_until(is_direct, min(SETTLE_S, until_s - time.monotonic()))
        yield from _judge(mission, meeting, sounding)

        with meeting.lock:
            is_whole = is_connected()
            apart = unheard()
            meeting.book.gauges = is_whole
        if is_whole:
            yield from _gauge(mission, meeting, sounding, apart)
        sounding.gauge(False)
        sounding.rest(False)  # cards measure signals only on frames
        yield from then(meeting)
    finally:
        sounding.close()
        meeting.close()


def _gauge(mission: Mission, meeting: Meeting, sounding: Sounding, unheard: list[tuple[str, str]]) -> Iterator[Finding]:
    """Let all hosts measure their links, and judge the results."""
    found: list[tuple[GaugedLink, ...] | None] = []

    def has_all() -> bool:
        guests = (meeting.book.guest(name, since_start_s()) for name in meeting.book.peers)
        found[:] = [sounding.links(), *(None if guest is None else guest.report.links for guest in guests)]
        return None not in found

    sounding.rest(True)
    try:
        sounding.gauge(True)
    except BusUnavailable as problem:
        said, _, remedy = str(problem).partition(": ")
        yield Finding("radio", said, remedy)
        return
    if meeting.wait_until(has_all, GAUGED_S + SETTLE_S):
        yield from judge_links(mission, {link for links in found for link in links or ()}, unheard)
    else:
        yield Finding("radio", "not every host has reported its rate and loss in time", careful=True)


def _judge(mission: Mission, meeting: Meeting, sounding: Sounding) -> Iterator[Finding]:
    now_s = since_start_s()
    with meeting.lock:
        book = meeting.book
        guests = {name: guest for name in book.peers if (guest := book.guest(name, now_s)) is not None}
        refused = dict(book.refused)
        unheard = [*sounding.unheard(), *book.unheard(now_s)]

    for name in elsewhere(mission):
        if name in guests:
            text, odd = describe_guest(mission, guests[name])
            yield Finding(name, text, odd)
        elif name in refused:
            yield Finding(name, "asks to join, but is refused", refused[name])
        else:
            yield knock(mission, name)

    if len(guests) < len(elsewhere(mission)):
        return  # the missing host may be the relay that connects the others
    if cut_off(mission, unheard):
        yield Finding("messages", *describe_deaf(mission, unheard))
    elif unheard:
        yield Finding("messages", describe_relays(mission, unheard), careful=True)
    else:
        yield Finding("messages", "every host receives messages from every other host")
