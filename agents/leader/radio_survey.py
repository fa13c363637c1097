"""Lets the leader learn the building's radio losses from measured links, and publish the covered floor.

Every voter runs this component, which is idle while another peer leads. The measurements are collected in a *book*
(:mod:`agents.leader.link_readings`). What is learned from them is the *radio map*.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np

from agents.belief.links.known_radio import KnownRadio, message_of
from agents.belief.links.link_meter import LinkMeter
from agents.belief.links.team_links import TeamLinks
from agents.belief.team.election import Allegiance
from agents.core.briefing import Team
from agents.core.periodic import Rhythm
from agents.core.radio import Radio
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record, Woken
from agents.core.wording import describe_place
from agents.leader.link_readings import MOST_READINGS, ReadingBook
from planning.environment import Environment
from planning.links.covered_floor import Strips, find_covered
from planning.links.link_model import LinkModel
from planning.links.radio_links import RadioLinks
from planning.radio.coverage import LIVE_SHARE
from planning.radio.learning import Reading, expected_loss_db, learn
from planning.radio.radio_map import RadioMap
from planning.trees.relays import count_links
from protocol.messages import CoverageReport, LinkReport, Point

LEARNING: Final = "learning the radio"
"""Name of the background job that learns the radio map."""

PERIOD_S: Final = 2.0
"""Time between two runs of the learning job."""

CHANGED_DB: Final = 1.5
"""Least change in the predicted loss of a measured link for which a new radio map is adopted. Each new radio map makes
the planners compute new tables."""

NEWS_DB: Final = 3.0
"""Least change in the learned loss of a wall or a floor that is logged."""

SURPRISE_DB = 12.0
"""Least unexpected loss for which the log reports a link that plans now avoid."""

SAME_PLACE_M = 4.0
"""Two links count as the same if their ends are within this distance of each other. A link is logged only once."""


class Surveyed(NamedTuple):
    """The result of the learning job."""

    known: RadioMap
    """The radio map to adopt."""
    strips: Strips
    """The floor that the team covers according to that radio map."""
    surprises: Sequence[tuple[Point, Point, float]]
    """For each link that the new radio map rules out: its ends in metres, and its unexpected loss in dB."""


class RadioSurvey:
    """Learns from the peers' reports of their links, and publishes the coverage.

    The survey needs no timer of its own, because every peer is woken often.

    Args:
        team: has the voters.
        radio: the team's radio settings.
        allegiance: tells whether this peer leads.
        known: holds the radio map in force.
        meter: measures this peer's own links.
        links: returns the links that plans rely on, on the present map, with the placed and the dropped routers.
        floor: returns the present map as it is drawn, on which the walls of a measured link are counted.
        position_of: returns the position of a robot, or of a person who announces it; None if absent or lost.
    """

    hears = frozenset({"links"})
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        radio: Radio,
        allegiance: Allegiance,
        known: KnownRadio,
        meter: LinkMeter,
        links: Callable[[], LinkModel],
        floor: Callable[[], Environment],
        position_of: Callable[[str], Point | None],
    ) -> None:
        self._team = team
        self._allegiance = allegiance
        self._known = known
        self._meter = meter
        self._links = links
        self._floor = floor
        self._measured = TeamLinks(allegiance.name, meter)
        self._counted_on: Environment | None = None
        self._position_of = position_of
        self._book = ReadingBook(radio.model, self._locate)
        self._learning = Rhythm(PERIOD_S, 0.0)
        self._is_busy = False
        self._before = self._published = known.map
        """The prior to which the book's readings are added, and the radio map that this peer has adopted last."""
        self._closes = False
        self._told_odd = set[str]()
        self._told_wall_db = known.map.wall_db
        self._told_floor_db = known.map.floor_db
        self._told_links = deque[tuple[Point, Point]](maxlen=32)

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Collect link reports, learn from them once a period, and adopt the result."""
        if isinstance(event, JobDone) and event.job == LEARNING:
            return self._finish(event, now_s)
        self._measured.handle(event, now_s)
        if self._allegiance.term is None:
            return ()
        if isinstance(event, Heard) and isinstance(report := event.envelope.body, LinkReport):
            self._book.note(event.envelope.sender, report.links, has_routers=bool(self._links().routers))
        elif isinstance(event, Woken) and self._learning.due(now_s) and not self._is_busy:
            return (*self._disown_odd(), self._begin(now_s))
        return ()

    def _disown_odd(self) -> Iterator[Effect]:
        """Warn of each radio whose signal strengths have just proved false. Empty the book, as it may hold them too."""
        for peer in sorted(self._book.signals.odd - self._told_odd):
            self._told_odd.add(peer)
            self._book.begin_anew()
            text = f"the signal strengths of {peer} differ from the other ends', and count no more; check its radio"
            yield Record(LogLine(level="warning", text=text))

    def _locate(self, name: str) -> Point | None:
        if name == self._team.base:
            return self._team.base_position
        person = self._team.persons.get(name)
        is_located = name in self._team.robots or (person is not None and person.announces)
        return self._position_of(name) if is_located else None

    def _begin(self, now_s: float) -> Effect:
        """Start the learning job with the present readings."""
        links = self._known.inform(self._links())
        book = self._book
        if self._known.map is not self._published:  # another voter's radio map has been adopted
            self._before = self._published = self._known.map
            book.begin_anew()
        floor = self._floor()
        if self._counted_on is not None and self._counted_on is not floor:
            book.follow_map(self._counted_on, floor)
        self._counted_on = floor

        book.note(self._allegiance.name, self._meter.links.values(), has_routers=bool(links.routers))
        readings = book.readings[-2 * MOST_READINGS :]
        self._is_busy = True
        self._closes = len(readings) >= MOST_READINGS
        if self._closes:
            book.begin_anew()

        members = {name: place for name in (self._team.base, *self._team.robots) if (place := self._locate(name))}
        reached = self._find_reached(members | links.working_routers, now_s)
        arguments = links, floor, self._before, readings, [*members.values()], self._closes, reached
        return Compute(LEARNING, survey, arguments)

    def _find_reached(self, relays: Mapping[str, Point], now_s: float) -> list[Point]:
        """The positions of those relays that measured links join to the base station."""
        names = [self._team.base, *(name for name in relays if name != self._team.base)]
        linked = np.array([[self._is_live(peer, other, now_s) for other in names] for peer in names])
        hops = count_links(linked, np.arange(len(names)) == 0)
        return [relays[name] for name, count in zip(names, hops, strict=True) if count > 0]

    def _is_live(self, peer: str, other: str, now_s: float) -> bool:
        link = self._measured.between(peer, other, now_s)
        return link is not None and (link.delivery or 0.0) >= LIVE_SHARE

    def _finish(self, done: JobDone, now_s: float) -> Iterator[Effect]:
        """Adopt and publish the result of the learning job, unless it has failed or is out of date."""
        self._is_busy = False
        term = self._allegiance.term
        if done.failure or term is None or self._known.map is not self._published:
            return

        known, strips, surprises = done.result
        self._known.adopt(known, now_s)
        self._published = self._known.map
        self._before = self._published if self._closes else self._before
        yield Publish(
            CoverageReport(epoch=term.epoch, learned=message_of(known), pitch_m=strips.pitch_m, covered=strips.rows)
        )
        yield from (Record(LogLine(level="info", text=text)) for text in self._find_news(known, surprises))

    def _find_news(self, known: RadioMap, surprises: Sequence[tuple[Point, Point, float]]) -> Iterator[str]:
        """Log lines on what has been learned. They explain why relays move while the person stands."""
        if abs(known.wall_db - self._told_wall_db) >= max(NEWS_DB, 2.0 * known.wall_doubt_db):
            yield f"a wall costs the radio about {known.wall_db:.0f} dB, not {self._told_wall_db:.0f}"
            self._told_wall_db = known.wall_db
        if abs(known.floor_db - self._told_floor_db) >= max(NEWS_DB, 2.0 * known.floor_doubt_db):
            yield f"a floor costs the radio about {known.floor_db:.0f} dB, not {self._told_floor_db:.0f}"
            self._told_floor_db = known.floor_db

        rooms = self._floor().rooms if self._floor().building else ()
        for p, q, beyond_db in surprises:
            if all(max(math.dist(p, one), math.dist(q, other)) > SAME_PLACE_M for one, other in self._told_links):
                self._told_links += [(p, q), (q, p)]
                ends = f"{describe_place(p, rooms)} and {describe_place(q, rooms)}"
                yield f"the link between {ends} loses about {beyond_db:.0f} dB more than expected: plans avoid it"


def survey(
    links: LinkModel,
    floor: Environment,
    before: RadioMap,
    readings: Sequence[Reading],
    members: Sequence[Point],
    closes: bool,
    reached: Sequence[Point],
) -> Surveyed:
    """Learn a radio map from the readings, and compute the floor that the team covers.

    Args:
        links: the link model by radio, with the radio map in force.
        floor: the map as it is drawn.
        before: the radio map without the readings.
        readings: the readings in the book.
        members: the positions of the base station and then of the robots, metres.
        closes: whether the book forgets these readings, so that the learned radio map has to be adopted.
        reached: the positions of the robots and routers that measured links join to the base station, metres.
    """
    assert links.radio is not None
    known = links.radio.known
    boxes = [layer.bounds for layer in floor.layers]

    # Drop the readings with an end outside the map. A peer may report any position, and a long link takes much work.
    readings = [
        reading
        for reading in readings
        if all(any(x0 <= x <= x1 and y0 <= y <= y1 for x0, y0, x1, y1 in boxes) for x, y in (reading.p, reading.q))
    ]

    if readings:
        learned = learn(links.radio.radio, floor, before, readings)
        if closes or _differ(links.radio, floor, learned, readings):
            known = replace(learned, readings=max(learned.readings, known.readings))  # the book may have forgotten some

    surprises = () if known is links.radio.known else _find_surprises(replace(links, sight=floor), known, readings)
    return Surveyed(known, find_covered(links.knowing(known), members, reached), surprises)


def _find_surprises(links: LinkModel, known: RadioMap, readings: Sequence[Reading]) -> list[tuple[Point, Point, float]]:
    """The measured links that the radio map ``known`` newly rules out, and that lose far more than was expected."""
    assert links.radio is not None
    radio = links.radio.radio
    ends = (np.array([one.p for one in readings]), np.array([one.q for one in readings]))
    beyond_db = [one.least_db for one in readings] - expected_loss_db(radio, links.sight, links.radio.known, *ends)
    is_given_up = (links.spare_db(*ends) >= 0.0) & (links.knowing(known).spare_db(*ends) < 0.0)
    rows = np.flatnonzero(is_given_up & (beyond_db >= SURPRISE_DB)).tolist()
    return [(readings[row].p, readings[row].q, float(beyond_db[row])) for row in rows]


def _differ(links: RadioLinks, floor: Environment, learned: RadioMap, readings: Sequence[Reading]) -> bool:
    """Whether the learned radio map changes the loss of any measured link by :data:`CHANGED_DB` or more.

    The compared loss is the expected loss plus a margin for its uncertainty.
    """
    ends = np.array([one.p for one in readings]), np.array([one.q for one in readings])
    old_db, new_db = (
        expected_loss_db(links.radio, floor, one, *ends) + links.caution.deviations * one.doubt_db(1)
        for one in (links.known, learned)
    )
    return bool(np.abs(new_db - old_db).max() >= CHANGED_DB)
