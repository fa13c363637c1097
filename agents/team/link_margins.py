"""How far each measured link is from failing, and where each robot last had a good route to the base station.

A link's *margin* is its received power above that which a packet needs. It comes from the signal strengths where the
radios give them, and else from the delivery. No model of the building enters.
"""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from typing import Final

from agents.briefing import Team
from agents.rhythm import Rhythm
from agents.role import Effect, Event, Woken
from agents.team.bad_places import BadPlaces
from agents.team.silences import Silences
from agents.team.team_links import TeamLinks
from planning.radio.path_loss import fading_margin_db
from protocol.messages import MeasuredLink, Point

FAILING_DB: Final = 3.5
"""With less margin, a link is about to fail: it loses more than a third of its packets."""

GOOD_DB: Final = 8.0
"""With this margin, a link delivers 85 % of its packets."""

AMPLE_DB: Final = 12.0
"""With this margin, a link stays good when one of its ends moves by a step or two."""

WHOLE_SHARE: Final = 0.85
"""A few packets cannot tell a link that delivers more from a perfect one."""

LOOK_S: Final = 0.25

SMOOTHED: Final = 0.5
JUMP_DB: Final = 9.0
"""A new reading counts with this share, which evens out fading. A greater jump is a wall, and counts whole."""

PROVEN_S: Final = 1.0
"""The first packets of a link that returns may all arrive by luck. Its delivery counts after this time."""

STEADY_S: Final = 2.0
"""A route counts as good once it has been so for this time. A report may be almost as old."""


@dataclass(frozen=True)
class Margins:
    """What one voter knows of the links at one moment."""

    base: str = ""
    links_db: Mapping[frozenset[str], float] = field(default_factory=dict)
    """Ends of a measured link → its margin; -inf if it carries nothing, and inf if it loses too little to tell."""
    good_places: Mapping[str, Point] = field(default_factory=dict)
    """Robot → where it last had a good route to the base station; metres, map frame."""
    steady: frozenset[str] = frozenset()
    """The robots whose routes have been good for some seconds."""
    good_teams: Mapping[str, Mapping[str, Point]] = field(default_factory=dict)
    """Robot → where all robots were when it last had a good route."""
    bad_places: Mapping[str, Point] = field(default_factory=dict)
    """Robot → where it has lately driven out of a link by radio (:mod:`agents.team.bad_places`)."""

    def of(self, peer: str) -> dict[str, float]:
        """The other end of each measured link of a peer → its margin, dB."""
        return {other: db for ends, db in self.links_db.items() if peer in ends for other in ends - {peer}}

    @cached_property
    def routes_db(self) -> dict[str, float]:
        """Peer that has a route to the base station → the least margin on its best route, dB. O(n²)."""
        found, border = {}, {self.base: math.inf}
        peers = sorted({end for ends in self.links_db for end in ends})
        while border:
            peer = max(border, key=border.__getitem__)
            found[peer] = border.pop(peer)
            for other in (one for one in peers if one not in found):
                over_db = min(found[peer], self.links_db.get(frozenset((peer, other)), -math.inf))
                if over_db > border.get(other, -math.inf):
                    border[other] = over_db
        return found


def margin_db(link: MeasuredLink, sensitivity_dbm: float) -> float:
    """The margin of a link by the report of one end, as in :attr:`Margins.links_db`."""
    if not link.delivery:
        return -math.inf
    by_delivery_db = math.inf if link.delivery > WHOLE_SHARE else fading_margin_db(link.delivery)
    if not link.signal_dbm:
        return by_delivery_db
    by_signal_db = link.signal_dbm - sensitivity_dbm
    # Many radios hear better than their stated sensitivity, so a link that delivers is never failing.
    return max(by_signal_db, FAILING_DB) if by_delivery_db == math.inf else 0.5 * (by_signal_db + by_delivery_db)


class MarginWatch:
    """Keeps the margins for one voter. Every voter does, because any may have to lead the robots back.

    Args:
        team: has the robots and their starts.
        sensitivity_dbm: the power that a packet needs; None if links are by sight, and have no margin.
        links: has the peers' reports.
        silences: knows who is unheard.
        position_of: says where a robot is; None if it is absent or lost.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self, team: Team, sensitivity_dbm: float | None, links: TeamLinks, silences: Silences,
        position_of: Callable[[str], Point | None],
    ) -> None:  # fmt: skip
        self.margins = Margins(team.base)
        self._team, self._sensitivity_dbm, self._links, self._silences = team, sensitivity_dbm, links, silences
        self._position_of, self._looking = position_of, Rhythm(LOOK_S, 0.0)
        self._read: dict[tuple[str, str], tuple[MeasuredLink, float]] = {}
        """One end and the other → the last report of that link, and the smoothed margin."""
        self._bad = BadPlaces()
        self._down_s: dict[tuple[str, str], float] = {}
        self._trails = {name: deque[Point](maxlen=round(STEADY_S / LOOK_S)) for name in team.robots}
        """The latest positions of each robot, since its route has become good."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Look at the reports when that is due."""
        if isinstance(event, Woken) and self._looking.due(now_s):
            self._look(now_s)
        return ()

    def _look(self, now_s: float) -> None:
        base, unheard, places = self._team.base, set(self._silences.names(now_s)), dict(self.margins.good_places)
        measured, steady = Margins(base, self._measure(unheard, now_s)), set()
        for name, trail in self._trails.items():
            position = self._position_of(name)
            if position is None or unheard & {base, name} or measured.routes_db.get(name, math.inf) < GOOD_DB:
                trail.clear()
                continue
            trail.append(position)
            if len(trail) == trail.maxlen:
                places[name] = trail[0]
                steady.add(name)
        teams = {**self.margins.good_teams, **dict.fromkeys(steady, places)}
        bad: dict[str, Point] = {}
        if self._sensitivity_dbm is not None:
            heard = {name: at for name in self._trails if (at := self._position_of(name)) is not None}
            cut_off = {name for name in self._trails if measured.routes_db.get(name, -math.inf) < FAILING_DB}
            bad = self._bad.note(heard, cut_off - unheard if base in unheard else cut_off, teams, now_s)
        self.margins = Margins(base, measured.links_db, places, frozenset(steady), teams, bad)

    def _measure(self, unheard: set[str], now_s: float) -> dict[frozenset[str], float]:
        if self._sensitivity_dbm is None:
            return {}
        found: dict[frozenset[str], float] = {}
        for end, link in self._links.reported(now_s):
            if end in unheard or link.by == "ranged":
                continue
            before, smoothed_db = self._read.get((end, link.to), (None, math.inf))
            if before is None or (link.delivery, link.signal_dbm) != (before.delivery, before.signal_dbm):
                new_db = margin_db(link, self._sensitivity_dbm)
                is_alike = abs(new_db - smoothed_db) < JUMP_DB
                smoothed_db = smoothed_db + SMOOTHED * (new_db - smoothed_db) if is_alike else new_db
                self._read[end, link.to] = link, smoothed_db
            if smoothed_db == -math.inf:
                self._down_s[end, link.to] = now_s
            elif smoothed_db == math.inf and now_s < self._down_s.get((end, link.to), -math.inf) + PROVEN_S:
                smoothed_db = FAILING_DB
            other_db = found.get(ends := frozenset((end, link.to)), smoothed_db)
            found[ends] = (
                mean_db if math.isfinite(mean_db := 0.5 * (other_db + smoothed_db)) else min(other_db, smoothed_db)
            )
        return found
