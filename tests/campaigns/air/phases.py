"""The conditions under which a team runs, one after the other, and the figures of each."""

from __future__ import annotations

import math
import time
from dataclasses import dataclass, field
from itertools import pairwise

import numpy as np

from agents.core.records import Track
from launcher.review.judging.storage.recordings import read_records
from launcher.review.trace.leader_terms import find_leader_terms
from tests.campaigns.air.medium import Medium
from tests.campaigns.air.team import BULK_BYTES, Team

SETTLES_S = 2.0
"""No figure counts for this long after the conditions have changed."""

BEFORE_FADE_S = 3.0

REPORT_LASTS_S = 1.5
"""A report on the chain counts until the next one, but no longer than this."""


@dataclass(frozen=True)
class Phase:
    seconds: float
    is_chain: bool = True
    """Whether each host is in range of only the one before and the one after it."""
    talks: bool = False
    loss: float = 0.0
    fades_s: tuple[float, ...] = ()
    """The link in the middle carries nothing for each of these times, with some seconds before each."""
    sends_bulk: bool = False
    is_routed: bool = False
    """Whether the hosts forward packets from now on."""


@dataclass
class Passed:
    """A phase that is over. Times are seconds since 1970."""

    from_s: float
    until_s: float = 0.0
    packets: int = 0
    length_bytes: int = 0
    cpu_s: float = 0.0
    fades_end_s: list[float] = field(default_factory=list)


def go_through(phase: Phase, medium: Medium, team: Team) -> Passed:
    losses = {pair: 1.0 if phase.is_chain and pair[1] > pair[0] + 1 else phase.loss for pair in medium.pairs}
    if phase.is_routed:
        medium.route_along_chain()
    medium.lose(losses)
    team.talks = phase.talks
    team.sends_bulk = phase.sends_bulk
    time.sleep(SETTLES_S)
    passed = Passed(time.time())
    before = medium.sent()
    cpu_s = team.peers_cpu_s()
    middle = len(team.names) // 2
    for fade_s in phase.fades_s:
        time.sleep(BEFORE_FADE_S)
        medium.lose(losses | {(middle - 1, middle): 1.0})
        time.sleep(fade_s)
        medium.lose(losses)
        passed.fades_end_s.append(time.time())
    time.sleep(phase.seconds)
    passed.until_s, passed.cpu_s = time.time(), team.peers_cpu_s() - cpu_s
    passed.packets, passed.length_bytes = (now - then for now, then in zip(medium.sent(), before, strict=True))
    return passed


def airtime_s(packets: int, length_bytes: int, rate_mbit_s: float = 6.0) -> float:
    """Of 802.11a on one channel, without retries: DIFS, mean back-off, preamble, frame, SIFS and acknowledgement."""
    each_us = 34 + 67.5 + 20 + (8 * 36 + 22) / rate_mbit_s + 16 + 20 + 134 / min(rate_mbit_s, 24.0)
    return 1e-6 * (packets * each_us + 8 * length_bytes / rate_mbit_s)


def read_all(team: Team) -> list:
    """The records of all peers, each from its own host."""
    folders = {name: team.folder / "runs" / ("air" if name == "base" else f"air-{name}") for name in team.names}
    files = (file for name, folder in folders.items() for file in folder.glob(f"recordings/{name}.*.rrd"))
    return sorted((record for file in files for record in read_records(file)), key=lambda record: record[0])


def figures_of(passed: Passed, medium: Medium, team: Team, records: list) -> dict[str, object]:
    """Shares are from 0 to 1. A figure that does not apply is left out."""
    from_s = passed.from_s
    until_s = passed.until_s
    epoch_s = team.mission["epoch_unix_s"]
    lasted_s = until_s - from_s
    moments_s = np.arange(from_s, until_s, 0.05)
    obeyed = find_leader_terms(records).obeyed
    is_led = [
        any(one.from_s <= at_s - epoch_s < one.until_s for one in obeyed if one.peer == robot)
        for robot in team.names[1:-1]
        for at_s in moments_s
    ]
    tracks = (one for at_s, _, one in records if isinstance(one, Track) and from_s <= at_s + epoch_s < until_s)
    driving = [track.driving for track in tracks if track.driving]
    told_s, holds = np.array([(0.0, False), *team.contact]).T
    latest = np.searchsorted(told_s, moments_s) - 1
    in_contact = (holds[latest] > 0) & (moments_s - told_s[latest] < REPORT_LASTS_S)
    figures = {
        "packets_per_s": passed.packets / lasted_s,
        "mbit_s": 8e-6 * passed.length_bytes / lasted_s,
        "airtime_at_6": airtime_s(passed.packets, passed.length_bytes) / lasted_s,
        "peers_cores": passed.cpu_s / lasted_s,
        "without_leader": 1.0 - np.mean(is_led),
        "robots_wait": np.mean(
            [one.limit in ("lease", "ground") and one.activity == "waiting" and not one.waits_for for one in driving]
        ),
        "reported_contact": np.mean(in_contact),
    }
    if said := [at_s for at_s in team.said["voice"] if from_s <= at_s < until_s]:
        arrived = [(said_s, at_s) for said_s, at_s in team.heard["voice"] if from_s <= said_s < until_s]
        for within_ms in (150, 400):
            in_time = sum(at_s - said_s <= 1e-3 * within_ms for said_s, at_s in arrived)
            figures[f"voice_in_{within_ms}_ms"] = in_time / len(said)
        texts = {at_s for at_s in team.said["text"] if from_s <= at_s < until_s}
        figures["texts"] = len(texts & {said_s for said_s, _ in team.heard["text"]}) / len(texts)
        silences = pairwise([from_s, *sorted(at_s for _, at_s in arrived), until_s])
        told = (
            moments_s[in_contact & (moments_s > begin_s) & (moments_s < end_s)] - begin_s for begin_s, end_s in silences
        )
        figures["false_contact_s"] = max(0.05 * len(one) for one in told)
        if passed.fades_end_s:
            figures["voice_back_s"] = [
                min((at_s - end_s for _, at_s in arrived if at_s > end_s), default=math.inf)
                for end_s in passed.fades_end_s
            ]
    if pictures := sum(from_s <= at_s < until_s for _, at_s in team.heard["pictures"]):
        figures["bulk_mbit_s"] = 8e-6 * BULK_BYTES * pictures / lasted_s
    if seconds := [one for one in medium.seconds if from_s <= one[0] < until_s]:
        figures["ns3_sending"] = np.mean(seconds, axis=0)[1]
        figures["ns3_lag_s"] = np.median(seconds, axis=0)[2]
    return figures
