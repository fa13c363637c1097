"""Makes all hosts survey their kits at the same time, because each range and each signal has two ends."""

from __future__ import annotations

import time
from collections.abc import Iterator, Sequence
from typing import Final

from agents.mission import Mission
from agents.peer.mission_clock import since_start_s
from launcher.describe.scenario_file.preparation import Preparation
from launcher.run.hosts.finding import Finding
from launcher.run.hosts.kit.devices import devices_of
from launcher.run.hosts.kit.findings import judge_kit
from launcher.run.hosts.kit.starts import RADIO_PLACED_M, TAG_PLACED_M, Starts
from launcher.run.hosts.kit.survey import HostSurvey
from launcher.run.hosts.kit.surveyor import ANSWERS_S, Surveyor
from launcher.run.hosts.meeting import LOOK_S, Meeting
from launcher.run.hosts.places import hosts_of

REPORTS_S: Final = 10.0
"""Time allowed for a host's report to arrive, in addition to the time for its survey."""


def check_kit(preparation: Preparation, mission: Mission, meeting: Meeting | None = None) -> Iterator[Finding]:
    """Open the devices of all peers for some seconds, and judge them and the processors. Nothing moves.

    Args:
        preparation: the prepared scenario.
        mission: the mission, with endpoints.
        meeting: the server for the other hosts. Hosts that have not joined are left out.
    """
    scenario = preparation.scenario
    hosts = hosts_of(mission)
    address, here = next(iter(hosts.items())) if hosts else ("", [entry.name for entry in mission.processes])
    if not scenario.network.address and (own := [name for name in here if name in scenario.network.hosts]):
        # The base station's sensor entry would open this robot's kit, and give that kit the base station's role.
        text = f"is not checked, because {address} is the host of {own[0]}; call doctor where `sightline run` will run"
        yield Finding("kit", f"{text}, and if that is here, set network.address", careful=True)
    else:
        yield from survey_hosts(Starts(mission, preparation.environment, bool(scenario.robots.starts)), here, meeting)


def survey_hosts(starts: Starts, here: Sequence[str], meeting: Meeting | None) -> Iterator[Finding]:
    """Yield the findings of the peers ``here``, and of the peers that have joined the meeting."""
    joined = [*_reports(meeting)]
    if any(device.must_range for peer in (*here, *joined) for device in devices_of(starts.mission, peer)):
        placed = f"to {RADIO_PLACED_M:g} m for a radio and {TAG_PLACED_M:g} m for a person who stands upright"
        yield Finding("kit", f"listening; the offsets assume that all are at their starts, {placed}", careful=True)

    surveyor = Surveyor(starts.mission, starts.environment, here)
    until_s = time.monotonic() + ANSWERS_S + REPORTS_S
    try:
        _ask(meeting, surveys=True)
        surveyor.work(True)
        while True:
            reports = dict.fromkeys(here, surveyor.survey()) | _reports(meeting)
            if all(reports.get(peer, True) for peer in (*here, *joined)) or time.monotonic() > until_s:
                break
            time.sleep(LOOK_S)
    finally:
        _ask(meeting, surveys=False)
        surveyor.work(False)

    surveys = {peer: survey for peer in (*here, *joined) if (survey := reports.get(peer)) is not None}
    yield from judge_kit(starts, surveys)
    if unknown := [starts.mission.naming.call(peer) for peer in (*here, *joined) if peer not in surveys]:
        remedy = "check that `sightline join` still runs there, with the same version, and call doctor again"
        yield Finding("kit", f"no survey has come from the host of {', '.join(unknown)}", remedy)


def _ask(meeting: Meeting | None, *, surveys: bool) -> None:
    if meeting is not None:
        with meeting.lock:
            meeting.book.gauges = False
            meeting.book.surveys = surveys


def _reports(meeting: Meeting | None) -> dict[str, HostSurvey | None]:
    """Each peer whose host is in reach → its survey, if that is complete."""
    if meeting is None:
        return {}
    with meeting.lock:
        guests = {peer: meeting.book.guest(peer, since_start_s()) for peer in meeting.book.peers}
    return {peer: guest.report.kit for peer, guest in guests.items() if guest is not None}
