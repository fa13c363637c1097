"""The component of the person's peer that publishes the ranges which the tag measures itself.

Many ranging kits give the ranges at the tag, and range only a few radios at a time. The leader chooses those radios
(:mod:`agents.leader.radio_choice`). Without a message from the leader, the tag keeps the radios that answer, and tries
the others in turn. The peer does not know where the radios are: each radio's peer adds its own position
(:mod:`agents.belief.locating.told_ranger`).
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Final

from agents.core.briefing import Ranging, Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Publish, Ranged, Woken
from protocol.messages import MOST_TAG_RANGES, TagRadios, TagRange, TagRanges

TURN_PERIODS: Final = 3.0
"""Without a leader, the tag tries other radios after this many ranging periods."""


class TagSide:
    """Publishes the ranges of one person's tag, and knows which radios the tag is to range.

    Args:
        team: names the radios.
        ranging: has the rate, and how many radios the tag ranges at a time.
        person: who wears the tag.
        looks_s: time between two polls of the tag's driver; None if the peer is woken whenever the tag has measured.
    """

    hears = frozenset({"tag_radios"})

    def __init__(self, team: Team, ranging: Ranging, person: str, looks_s: float | None) -> None:
        self._person = person
        self._voters = frozenset(team.voters.voters)
        self._queue = [*team.radios]
        """All radios. The one that has waited longest for a try comes first."""
        self._most = ranging.radios_at_once or len(self._queue)
        self.radios = tuple(self._queue[: self._most])
        """The radios that the tag is to range now."""
        self._looks = None if looks_s is None else Rhythm(looks_s, 0.0)
        self._turns = Rhythm(TURN_PERIODS / ranging.rate_hz, TURN_PERIODS / ranging.rate_hz)
        self._epoch = 0
        self._void_s = -math.inf
        self._answered: set[str] = set()
        self._measured: dict[str, TagRange] = {}

    @property
    def next_s(self) -> float:
        """When the driver is asked again."""
        return math.inf if self._looks is None else self._looks.next_s

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Collect ranges and publish them at the wake-up that follows; take the leader's choice."""
        if isinstance(event, Ranged):
            self._measured[event.to] = TagRange(
                radio=event.to, range_m=event.range_m, bound_m=event.bound_m, slant=event.slant
            )
            self._answered.add(event.to)
        elif isinstance(event, Heard) and isinstance(said := event.envelope.body, TagRadios):
            if not event.address.operator and event.address.speaker in self._voters and said.agent == self._person:
                self._obey(said, now_s)
        elif isinstance(event, Woken):
            if self._looks is not None:
                self._looks.due(now_s)
            if self._turns.due(now_s):
                self._take_turn(now_s)
            if self._measured:
                ranges = tuple(self._measured.values())
                self._measured = {}
                return (Publish(TagRanges(time_s=now_s, ranges=ranges[:MOST_TAG_RANGES])),)
        return ()

    def _obey(self, said: TagRadios, now_s: float) -> None:
        """Take a leader's choice of radios, unless a newer leader has made a choice that is still valid."""
        radios = tuple(radio for radio in dict.fromkeys(said.radios) if radio in self._queue)
        if radios and (said.epoch >= self._epoch or now_s >= self._void_s):
            self.radios, self._epoch, self._void_s = radios[: self._most], said.epoch, now_s + said.valid_for_s

    def _take_turn(self, now_s: float) -> None:
        """Without a leader, replace the silent radios with others. At least one radio is replaced."""
        answered = self._answered
        self._answered = set()
        if now_s >= self._void_s and self._most < len(self._queue):
            self._queue.sort(key=lambda radio: radio in self.radios)
            kept = [radio for radio in reversed(self.radios) if radio in answered][: self._most - 1][::-1]
            self.radios = (*kept, *[radio for radio in self._queue if radio not in kept][: self._most - len(kept)])
