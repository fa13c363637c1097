"""Finds when a team has reported contact. If peers relay, the team reports contact only while its probes come back."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby, pairwise
from typing import Final, Literal, NamedTuple, TypeAlias

import numpy as np

from agents.belief.links.probes import COUNTS_S
from launcher.review.trace.mission_trace import MissionTrace
from launcher.review.trace.stops import list_stops
from launcher.review.trace.unrecorded_spans import RESUMING_S
from planning.arrays import Bools, Floats
from protocol.messages import ChainReport

LASTS_S: Final = 2.0
"""Time after which a report of contact expires, unless it is repeated."""

ContactState: TypeAlias = Literal["measurements", "map", "lost", "outside", "unrecorded"]
"""The reported state: contact by ``measurements`` or by the ``map``, contact ``lost``, or everybody ``outside``.
The state is ``unrecorded`` while records are missing."""


class ContactSpell(NamedTuple):
    """An interval of mission time, seconds, with one state of the reported contact."""

    from_s: float
    until_s: float
    state: ContactState

    @property
    def lasted_s(self) -> float:
        """The duration of the spell."""
        return self.until_s - self.from_s

    @property
    def holds(self) -> bool:
        """Whether the team reported contact."""
        return self.state in ("measurements", "map")


def list_spells(trace: MissionTrace) -> list[ContactSpell]:
    """Return the spells from the first report of contact with all persons inside until the end.

    Without such a report, there are no spells.
    """
    pieces = [one for one in _follow_reports(trace) if one.lasted_s > 0.0]
    base = next(trail for trail in trace.trails if trail.role == "base_station")
    for stop in list_stops(trace, base):
        pieces = _date_back(pieces, stop.at_s)
    for span in trace.unrecorded:
        pieces = _overwrite(pieces, ContactSpell(span.from_s, span.until_s + RESUMING_S, "unrecorded"))

    spells: list[ContactSpell] = []
    for state, same in groupby(pieces, lambda one: one.state):
        parts = list(same)
        if spells or parts[0].holds:
            spells.append(ContactSpell(parts[0].from_s, parts[-1].until_s, state))
    return spells


def find_beginning_s(trace: MissionTrace) -> float | None:
    """Return the mission time at which contact began by the team's reports; None if no report has contact.

    The first report comes only when there is a leader. That report says for how long the chain has already held.
    """
    previous_s = 0.0
    for at_s, chain in trace.chains:
        if _state_of(chain) in ("measurements", "map"):
            return max(at_s - chain.since_s, previous_s)
        previous_s = at_s
    return None


def is_in_contact(spells: Sequence[ContactSpell], times_s: Floats) -> Bools:
    """Whether the team reported contact at mission times (t,): (t,) bool."""
    holds = np.array([False, *(one.holds for one in spells)])
    return np.asarray(holds[np.searchsorted([one.from_s for one in spells], times_s, side="right")])


def _follow_reports(trace: MissionTrace) -> Iterator[ContactSpell]:
    reports = [(at_s, chain) for at_s, chain in trace.chains if at_s < trace.duration_s]
    for (from_s, chain), (until_s, _) in pairwise([*reports, *((trace.duration_s, last) for _, last in reports[-1:])]):
        state = _state_of(chain)
        old_s = until_s if state == "outside" else min(until_s, from_s + LASTS_S)
        yield from (ContactSpell(from_s, old_s, state), ContactSpell(old_s, until_s, "lost"))


def _date_back(pieces: list[ContactSpell], stopped_s: float) -> list[ContactSpell]:
    """Let a break that follows a stop of the base station begin at that stop.

    Nobody has contact with a base station that is down. The reports show that only when its last probe and its last
    report have expired.
    """
    lost_s = next((one.from_s for one in pieces if one.state == "lost" and one.until_s > stopped_s), None)
    if lost_s is None or not stopped_s < lost_s <= stopped_s + COUNTS_S + LASTS_S:
        return pieces
    before = [one._replace(until_s=min(one.until_s, stopped_s)) for one in pieces if one.from_s < stopped_s]
    after = [one for one in pieces if one.from_s >= lost_s]
    return [*before, ContactSpell(stopped_s, lost_s, "lost"), *after]


def _overwrite(pieces: list[ContactSpell], spell: ContactSpell) -> list[ContactSpell]:
    """Give the state of a spell to the time that it shares with some consecutive pieces."""
    parts: list[ContactSpell] = []
    for piece in pieces:
        from_s, until_s = np.clip((spell.from_s, spell.until_s), piece.from_s, piece.until_s).tolist()
        within = ContactSpell(from_s, until_s, spell.state)
        parts += (piece._replace(until_s=from_s), within, piece._replace(from_s=until_s))
    return [part for part in parts if part.lasted_s > 0.0]


def _state_of(chain: ChainReport) -> ContactState:
    if chain.persons and all(person.state == "outside" for person in chain.persons):
        return "outside"
    return chain.rests_on if chain.holds else "lost"
