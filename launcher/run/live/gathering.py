"""Waits before a run until all hosts have joined and are connected, and collects their recordings afterwards."""

from __future__ import annotations

import math
import time
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from rich.console import Console

from agents.mission import Mission
from agents.peer.mission_clock import MissionClock, since_start_s
from agents.simulated.bodies.body_places import BodyPlaces
from launcher.run.hosts.greeting import describe_deaf, describe_guest, describe_missing
from launcher.run.hosts.guest_book import Guest, GuestBook
from launcher.run.hosts.host_folder import digest_mission
from launcher.run.hosts.host_messages import PARTING_S, RunBegins
from launcher.run.hosts.knocking import SILENT_S, knock
from launcher.run.hosts.meeting import LOOK_S, Meeting
from launcher.run.hosts.places import elsewhere, hosts_of
from launcher.run.hosts.sounding import Sounding
from launcher.run.hosts.team_reach import cut_off
from launcher.terminal import tell_wrapped, warn
from planning.environment import Environment
from protocol.buses.link_faults import LinkTable

DEAF_AFTER_S: Final = 5.0
"""If two joined hosts do not hear each other for this long, the user is told."""

DELIVERED_WITHIN_S: Final = 600.0
"""Longest wait for the other hosts' recordings. After that time, the user has to fetch the recordings by hand."""


def gather(mission: Mission, environment: Environment, console: Console) -> Meeting:
    """Wait for all other hosts. The caller closes the meeting.

    Args:
        mission: the mission, with endpoints on several hosts.
        environment: the map.
        console: the terminal to print on.

    Raises:
        BusUnavailable: a port is taken, or an address is not this machine's.
    """
    meeting = Meeting(mission, GuestBook(elsewhere(mission), digest_mission(mission, environment)))
    here = next(iter(hosts_of(mission).values()))
    try:
        sounding = Sounding(mission, here)
        try:
            _wait(mission, meeting, sounding, console)
        finally:
            sounding.close()
    except BaseException:
        meeting.close()
        raise
    return meeting


def _wait(mission: Mission, meeting: Meeting, sounding: Sounding, console: Console) -> None:
    reception = _Reception(mission, console)
    told = ""
    all_joined_s = math.inf
    knocks_s = since_start_s() + SILENT_S
    while True:
        now_s = since_start_s()
        with meeting.lock:
            book = meeting.book
            missing = book.missing(now_s)
            refused = dict(book.refused)
            guests = {name: guest for name in book.peers if (guest := book.guest(name, now_s)) is not None}
            unheard = [*book.unheard(now_s), *(pair for pair in sounding.unheard() if pair[1] in guests)]

        greeted = reception.greet(guests)
        apart = cut_off(mission, unheard)
        if greeted and not missing and not apart:
            return

        all_joined_s = math.inf if missing else min(all_joined_s, now_s)
        text = told
        if missing:
            text = f"Waiting for {describe_missing(mission, missing)}"
            text += "".join(
                f"; {name} is reachable but cannot join: {refused[name]}" for name in missing if name in refused
            )
        elif apart and now_s - all_joined_s > DEAF_AFTER_S:
            text = f"Waiting, because {': '.join(describe_deaf(mission, unheard))}"
        if text != told:
            told = text
            tell_wrapped(text, console)

        if now_s > knocks_s:
            knocks_s = math.inf
            for found in (knock(mission, name) for name in missing if name not in refused):
                tell_wrapped(f"{found.what}: {found.text}; {found.remedy}", console)
        time.sleep(LOOK_S)


class _Reception:
    """Announces each joined host once, as soon as the error of its clock is known."""

    def __init__(self, mission: Mission, console: Console) -> None:
        self._mission = mission
        self._console = console
        self._greeted: set[str] = set()

    def greet(self, guests: Mapping[str, Guest]) -> bool:
        """Announce the new hosts whose clocks are measured. Return whether all hosts have been announced."""
        for name, guest in guests.items():
            if guest.report.joined in self._greeted or guest.report.clock_error_s is None:
                continue
            self._greeted.add(guest.report.joined)
            text, odd = describe_guest(self._mission, guest)
            tell_wrapped(f"{text}.", self._console)
            if odd:
                warn(f"{name}: {odd}", self._console)
        return self._greeted.issuperset(guest.report.joined for guest in guests.values())


def begin(
    meeting: Meeting, mission: Mission, folder: str, clock: MissionClock, links: LinkTable, bodies: BodyPlaces
) -> None:
    """Let the other hosts take part from now on, and keep them informed of the injected faults.

    Args:
        meeting: the server for the other hosts.
        mission: the mission, with the beginning of mission time.
        folder: name of the run's folder.
        clock: this host's mission clock.
        links: the injected loss on each link.
        bodies: the pace of each body.
    """
    names = [entry.name for entry in mission.roster]

    def hampered() -> tuple[dict[str, dict[str, int]], dict[str, float]]:
        return links.lossy(), {name: pace for name in names if (pace := bodies.pace(name)) != 1.0}

    with meeting.lock:
        meeting.book.hampered = hampered
        meeting.book.begins = RunBegins(
            folder=folder,
            run=mission.recording_id,
            epoch_unix_s=mission.epoch_unix_s,
            began_s=clock.began_s,
            duration_s=mission.duration_s,
            incarnations={},
        )


def dismiss(meeting: Meeting | None, run: Path) -> str:
    """Tell the other hosts that the run is over, and receive their recordings. Return a warning if some do not come.

    Args:
        meeting: the server for the other hosts, if there are any. It is closed afterwards.
        run: the folder of the run.
    """
    if meeting is None:
        return ""

    with meeting.lock:
        meeting.book.over = True
    meeting.wait_until(lambda: not meeting.book.awaited(since_start_s()), DELIVERED_WITHIN_S)
    time.sleep(PARTING_S)
    with meeting.lock:
        left = meeting.book.undelivered()
    meeting.close()
    if not left:
        return ""
    return (
        f"{', '.join(left)} may still be running, and their recordings are missing: end `sightline join` there, "
        f"fetch the folders of this run, and run `sightline review {run} FOLDER...`"
    )
