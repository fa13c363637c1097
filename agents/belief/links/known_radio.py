"""One voter's radio map of the building, kept equal to the maps of the other voters.

Only the leader learns (:mod:`agents.leader.radio_survey`). Of two maps, the one that rests on more readings wins. A
voter publishes its own map if, for a while, it has received no map that is at least as good. That is how a new leader
gets the map.
"""

from __future__ import annotations

import math
from collections.abc import Collection, Iterable
from dataclasses import asdict
from typing import Final

from msgspec import structs

from agents.core.radio import Radio
from agents.core.role import Effect, Event, Heard, Publish, Woken
from planning.links.link_model import LinkModel
from planning.radio.radio_map import RadioMap
from protocol.messages import CoverageReport, LearnedRadio

REPUBLISH_S: Final = 5.0
"""A voter publishes its map after this time without receiving a map that is at least as good."""

KEPT_MODELS: Final = 8


class KnownRadio:
    """Holds the radio map in force. It needs no wake-ups of its own, because a peer is woken often for its body anyway.

    Args:
        radio: gives the map that is known when the mission begins.
        voters: the names of the peers that may publish a map.
        now_s: the present time.
    """

    hears = frozenset({"coverage"})
    next_s = math.inf

    def __init__(self, radio: Radio, voters: Collection[str], now_s: float) -> None:
        self.map = self._first = radio.model.known
        self._voters = voters
        self._agreed_s = now_s
        self._models: dict[LinkModel, LinkModel] = {}

    def inform(self, links: LinkModel) -> LinkModel:
        """Return a link model with this map. Each call returns the same object, so that its tables are built once."""
        if links.radio is None or links.radio.known is self.map:
            return links
        if links not in self._models:
            if len(self._models) >= KEPT_MODELS:
                self._models.clear()
            self._models[links] = links.knowing(self.map)
        return self._models[links]

    def adopt(self, known: RadioMap, now_s: float) -> None:
        """Adopt a map that has been published to all other voters."""
        self._agreed_s = now_s
        if known != self.map:
            self.map = known
            self._models = {}

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Adopt a better map, or publish this voter's map if the others lack it."""
        if isinstance(event, Heard) and isinstance(report := event.envelope.body, CoverageReport):
            if event.envelope.sender in self._voters and report.learned.readings >= self.map.readings:
                self.adopt(map_of(report.learned), now_s)
        elif isinstance(event, Woken) and now_s >= self._agreed_s + REPUBLISH_S and self.map is not self._first:
            self._agreed_s = now_s
            return (Publish(CoverageReport(epoch=0, learned=message_of(self.map))),)
        return ()


def map_of(learned: LearnedRadio) -> RadioMap:
    """The map that a message or a file holds."""
    return RadioMap(**structs.asdict(learned))


def message_of(known: RadioMap) -> LearnedRadio:
    """A map as messages and files hold it."""
    return LearnedRadio(**asdict(known))
