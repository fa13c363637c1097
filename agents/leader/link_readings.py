"""Turns the peers' link reports into *readings*: lower and upper bounds on the path loss between two positions.

The floor is divided into square cells of side ``PLACE_M``. The book keeps one reading for each pair of cells.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable
from itertools import compress
from typing import Final

import shapely

from agents.belief.links.link_margins import WHOLE_SHARE
from agents.leader.signal_check import SignalCheck
from planning.arrays import Bools
from planning.environment import Environment
from planning.environment.walls_crossed import walls_crossed
from planning.radio.coverage import LEAST_SHARE
from planning.radio.learning import Reading
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_map import PLACE_M
from planning.radio.radio_model import RadioModel
from protocol.messages import MeasuredLink, Point

MOST_READINGS: Final = 160
"""Number of readings at which the book is emptied. The radio map learned from them is the prior for the next
readings."""

SILENT_REPORTS: Final = 2
"""A link counts as failed when each of its ends has reported no delivery this many times in a row. A peer that has died
or restarted sends no such reports, so its silence is not mistaken for a failed link."""

UNHEARD_DB: Final = 15.0
"""A reported signal is ignored if it is this far below the receiver's sensitivity. No packet could have arrived with
such a weak signal."""

AVERAGED_REPORTS: Final = 4
"""Approximate number of reports over which a loss is averaged, to even out fading."""

JUMP_DB: Final = 12.0
"""If a link's loss rises by more than this, a door has probably shut somewhere along the link. The older readings of
that link and of nearby links were made with the door open, so they are discarded."""


class ReadingBook:
    """A reading of each link that has been measured since the book was begun.

    Args:
        radio: has the power that is sent, and the power that a packet needs.
        position_of: returns where a peer is now, metres; None if that is not known.
    """

    def __init__(self, radio: RadioModel, position_of: Callable[[str], Point | None]) -> None:
        self._entries: dict[frozenset[tuple[int, int]], tuple[Reading, int]] = {}
        """The cells of a link's ends → its reading, and the number of reports that the reading averages."""
        self._radio = radio
        self._position_of = position_of
        self.signals = SignalCheck()
        self._silences: dict[tuple[str, str], int] = {}

    @property
    def readings(self) -> list[Reading]:
        """The readings, in the order in which their links were first measured."""
        return [reading for reading, _ in self._entries.values()]

    def begin_anew(self) -> None:
        """Forget the readings."""
        self._entries = {}

    def follow_map(self, before: Environment, now: Environment) -> None:
        """Forget each link for which a new map changes the number of crossed walls. Its reading may be outdated."""
        if self._entries:
            ends = [one.p for one in self.readings], [one.q for one in self.readings]
            self._keep(walls_crossed(before, *ends) == walls_crossed(now, *ends))

    def _keep(self, kept: Bools) -> None:
        self._entries = dict(compress(self._entries.items(), kept))

    def note(self, peer: str, links: Iterable[MeasuredLink], *, has_routers: bool) -> None:
        """Enter a peer's fresh report of its links. A link counts only if the positions of both ends are known."""
        here = self._position_of(peer)
        for link in links if here is not None else ():
            assert here is not None
            if (there := self._position_of(link.to)) is None or link.by == "ranged":
                continue
            if (bounds := self._bound_db(peer, link, is_direct=link.by == "driver" or not has_routers)) is not None:
                self._enter(Reading(here, there, *bounds))

    def _enter(self, new: Reading) -> None:
        """Store a reading. An exact loss is averaged with earlier exact losses; mere bounds replace the old reading."""
        key = frozenset((math.floor(x / PLACE_M), math.floor(y / PLACE_M)) for x, y in (new.p, new.q))
        old, count = self._entries.get(key, (new, 0))
        if count == AVERAGED_REPORTS and new.least_db > old.most_db + JUMP_DB:
            lines = shapely.linestrings([(one.p, one.q) for one in self.readings])
            self._keep(~shapely.dwithin(lines, shapely.LineString([new.p, new.q]), 0.5 * PLACE_M))
            count = 0

        count = min(count + 1, AVERAGED_REPORTS) if old.least_db == old.most_db and new.least_db == new.most_db else 1
        if count > 1:
            mean_db = old.least_db + (new.least_db - old.least_db) / count
            new = Reading(new.p, new.q, mean_db, mean_db)
        self._entries[key] = new, count

    def _bound_db(self, peer: str, link: MeasuredLink, *, is_direct: bool) -> tuple[float, float] | None:
        """The least and the greatest loss of a link in dB; None if the report tells nothing about the loss.

        Unless ``is_direct``, packets may have come over routers. The measured delivery is then only an upper bound for
        the direct link.
        """
        radio = self._radio
        silences = self._silences
        silences[peer, link.to] = 0 if link.delivery else silences.get((peer, link.to), 0) + 1

        # A radio may keep reporting the last signal of a lost link, and some radios report 0 for no signal.
        if link.signal_dbm and link.delivery:
            self.signals.note(peer, link.to, link.signal_dbm)
            if peer in self.signals.odd:
                return None  # the other end's signal is a better measurement than this end's delivery
            if link.signal_dbm > radio.sensitivity_dbm - UNHEARD_DB:
                return radio.power_dbm - link.signal_dbm, radio.power_dbm - link.signal_dbm

        if not link.delivery:
            has_failed = min(silences[peer, link.to], silences.get((link.to, peer), 0)) >= SILENT_REPORTS
            return (radio.budget_db - fading_margin_db(LEAST_SHARE), math.inf) if has_failed else None

        # Without a usable signal strength, the loss follows from the share of packets that were delivered.
        loss_db = radio.budget_db - fading_margin_db(min(link.delivery, WHOLE_SHARE))
        if link.delivery >= WHOLE_SHARE:
            return (-math.inf, loss_db) if is_direct else None
        return loss_db, loss_db if is_direct else math.inf
