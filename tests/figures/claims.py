"""What the team has said of its contact, beside the truth."""

from __future__ import annotations

from typing import NamedTuple

import numpy as np

from agents.core.records import Told
from launcher.review.judging.report import add_routers, sample
from launcher.review.judging.true_links import TrueLinks
from protocol.messages import AlarmReport, ChainReport

STEP_S = 0.05

ALARMS = ("chain_broken", "agent_unheard")


class Listener:
    """A recorder that keeps what operators are told."""

    def __init__(self):
        self.chains = []
        self.alarms = []

    def record(self, time_s, _peer, record):
        if isinstance(record, Told) and isinstance(record.body, ChainReport):
            self.chains.append((time_s, record.body))
        elif isinstance(record, Told) and isinstance(record.body, AlarmReport):
            self.alarms.append((time_s, any(alarm.cause in ALARMS for alarm in record.body.alarms)))

    def close(self):
        pass


class Claims(NamedTuple):
    breaks_s: list[float]
    """Length of each true break."""
    false_s: list[float]
    """For each: the longest time in which the latest report said that the chain holds."""
    alarms_s: list[float]
    """For each that lasted 2.5 s or more: the time until an alarm, or its length if none came."""
    denied_s: float
    """Time in which the chain held and the latest report said that it does not."""


def true_contact(trace, environment):
    """Times, and whether true links joined the person to the base station then."""
    times_s = np.arange(0.0, trace.duration_s - 0.2, STEP_S)
    there, places = add_routers(trace, *sample(trace, times_s), times_s)
    links = TrueLinks(trace, environment).over_time(places, there, times_s)
    names = [trail.peer for trail in trace.trails]
    paths = np.linalg.matrix_power(links.astype(float), links.shape[1])
    return times_s, paths[:, names.index("base"), names.index("agent")] > 0.0


def judge_claims(listener, times_s, connected, since_s=5.0):
    """Peers raise no alarm in their first seconds, so breaks count from ``since_s`` on."""
    holds = _latest([(at_s, chain.holds) for at_s, chain in listener.chains], times_s)
    alarmed = _latest(listener.alarms, times_s).astype(bool)
    breaks = _runs(~connected & (times_s >= since_s))
    return Claims(
        [STEP_S * (end - start) for start, end in breaks],
        [STEP_S * max((b - a for a, b in _runs(holds[start:end].astype(bool))), default=0) for start, end in breaks],
        [STEP_S * np.append(alarmed[start:end], True).argmax() for start, end in breaks if end - start >= 2.5 / STEP_S],
        STEP_S * float(np.sum(connected & (times_s >= since_s) & np.array([said is False for said in holds]))),
    )


def _latest(said, times_s):
    values = np.array([None, *(value for _, value in said)], dtype=object)
    return values[np.searchsorted([at_s for at_s, _ in said], times_s, side="right")]


def _runs(flags):
    return np.flatnonzero(np.diff(np.concatenate([[0], flags, [0]]))).reshape(-1, 2).tolist()
