"""Gathers the evidence for a voter's belief about links: present margins, recent weak links, and good routes."""

from __future__ import annotations

import math
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Set
from dataclasses import replace
from itertools import pairwise
from typing import Final, NamedTuple

from agents.belief.links.link_failure import WEAK_DB, follow_failure
from agents.belief.links.link_margins import (
    FAILING_DB,
    GOOD_DB,
    MOVED_M,
    GoodRoute,
    LinkFailure,
    Margins,
    Reading,
    margin_db,
)
from agents.belief.links.silences import Silences
from agents.belief.links.team_links import TeamLinks
from agents.core.briefing import Team
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Woken
from planning.space import ONE_FLOOR, Space
from protocol.messages import MeasuredLink, Point

LOOK_S: Final = 0.25
"""Time between two updates of the margins."""

SMOOTHING_WEIGHT: Final = 0.5
"""Weight of a new reading in the smoothed margin. Smoothing evens out fading."""

JUMP_DB: Final = 9.0
"""A greater jump of the margin is due to a wall, and is not smoothed."""

PROVEN_S: Final = 1.0
"""When a link returns, its first packets may all arrive by luck. So its delivery rate counts only after this time."""

STEADY_S: Final = 2.0
"""A route counts as steady once it has been good for this time. The time is a little more than the age that a report
may have."""

KEPT_S = 40.0
"""Time for which readings are remembered."""

MOST_KEPT = 100
"""Number of the latest readings of weak or broken links that are kept. Readings whose ends round to the same metre
replace each other."""


class _Snapshot(NamedTuple):
    places: Mapping[str, Point]
    """Where the base station is, and where each robot and router was last heard."""
    margins: Margins


class MarginWatch:
    """Keeps the margins for one voter. Every voter keeps them, because any voter may have to plan.

    Args:
        team: gives the robots and their starts.
        sensitivity_dbm: the power that a packet needs; None if links are by sight, and have no margin.
        links: holds the peers' reports.
        silences: knows which voters are unheard.
        position_of: says where a robot is; None if it is absent or lost.
        routers: returns the position of each router whose position is known.
        locate: returns a person's position at a time (None if unknown), its error, and whether any member sees them.
        space: measures distances.
        carried: returns the routers that are still carried. Their links do not count.
    """

    hears = frozenset[str]()
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        sensitivity_dbm: float | None,
        links: TeamLinks,
        silences: Silences,
        position_of: Callable[[str], Point | None],
        routers: Callable[[], Mapping[str, Point]] = dict,
        locate: Callable[[str, float], tuple[Point | None, float, bool]] = lambda *_: (None, 0.0, False),
        space: Space = ONE_FLOOR,
        carried: Callable[[], Set[str]] = frozenset,
    ) -> None:
        self.margins = Margins(team.base)
        self.holds: Callable[[str], bool | None] = lambda _: None
        """Says whether the chain to a person holds. The answer is used if the person's link has no measured margin."""
        self._locate = locate
        self._space = space
        self._carried = carried
        self._joined: set[str] = set()
        """The persons who have ever had a link."""

        self._team = team
        self._sensitivity_dbm = sensitivity_dbm
        self._links = links
        self._silences = silences
        self._position_of = position_of
        self._routers = routers

        self._updating = Rhythm(LOOK_S, 0.0)
        self._read: dict[tuple[str, str], tuple[MeasuredLink, float]] = {}
        """(Reporting end, other end) → the last report of that link, and the smoothed margin."""
        self._down_s: dict[tuple[str, str], float] = {}
        self._snapshots = deque([_Snapshot({team.base: team.base_position}, self.margins)], round(STEADY_S / LOOK_S))
        self._good_updates = dict.fromkeys((*team.robots, *team.persons), 0)
        """Member → the number of consecutive updates at which its route has been good."""
        self._weak: dict[frozenset[tuple[int, int]], tuple[float, frozenset[str], Reading]] = {}
        """Rounded positions → the time at which a link between them was weak, the names of its ends, and the
        reading."""
        self._good: dict[frozenset[str], tuple[float, Reading]] = {}
        """The ends of a link → the last time at which it was good, and the reading."""

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Update the margins from the reports when that is due."""
        if isinstance(event, Woken) and self._updating.due(now_s):
            self._update(now_s)
        return ()

    def _update(self, now_s: float) -> None:
        team = self._team
        unheard = set(self._silences.names(now_s))
        heard = {name: at for name in team.robots if (at := self._position_of(name)) is not None}
        if team.routers:
            unheard |= team.routers.keys() - {end for end, _ in self._links.reported(now_s)}
            heard |= {name: at for name, at in self._routers().items() if name in team.routers.keys() - unheard}

        measured = Margins(team.base, self._measure(unheard, now_s), persons=frozenset(team.persons))
        self._snapshots.append(_Snapshot({**self._snapshots[-1].places, **heard}, measured))

        then = self._snapshots[0]
        steady = set()
        places = dict(self.margins.good_places)
        routes = dict(self.margins.good_routes)
        for name, updates in self._good_updates.items():
            route_db = measured.routes_db.get(name, math.inf if name in heard else -math.inf)
            route_db = -math.inf if unheard & {team.base, name} else route_db
            self._good_updates[name] = updates + 1 if route_db >= GOOD_DB else 0
            if self._good_updates[name] * LOOK_S >= STEADY_S:
                steady.add(name)
                places |= {name: then.places[name]} if name in then.places else {}
                routes |= {name: route} if (route := _find_route(then, name, team)) else {}
            elif route_db < FAILING_DB and name in routes and routes[name].failed_s == math.inf:
                routes[name] = routes[name]._replace(failed_s=now_s)

        self.margins = replace(
            measured,
            good_places=places,
            steady=frozenset(steady),
            good_routes=routes,
            places={name: at for name, at in heard.items() if name in team.robots},
            readings=self._list_readings(unheard, now_s),
            failures={name: one for name in team.persons if (one := self._follow(name, heard, unheard, now_s))},
        )

    def _follow(self, name: str, robots: Mapping[str, Point], unheard: Set[str], now_s: float) -> LinkFailure | None:
        """Update the failure record of a person's link. A break elsewhere on their route does not count."""
        last = self.margins.failures.get(name)
        route = self.margins.good_routes.get(name)
        measured = self._snapshots[-1].margins
        if (link_db := measured.joining_db(name)) is None:
            if (holds := self.holds(name)) is None:
                return last
            link_db = math.inf if holds else -math.inf

        self._joined |= {name} if link_db > FAILING_DB else set()
        if name not in self._joined or (last is None and link_db >= WEAK_DB):
            return None
        if link_db == -math.inf and route and unheard & route.stops.keys():
            return None
        if link_db == -math.inf and last is None and max(measured.of(name).values(), default=0.0) >= GOOD_DB:
            return None
        if last is None and self._snapshots[-2].margins.joining_db(name) == -math.inf:
            link_db = -math.inf  # a person who walks back into reach must not stop at its very edge

        position, error_m, is_seen = self._locate(name, now_s)
        radios = self._team.base_position, *robots.values()
        return follow_failure(last, link_db, position, radios, self._space, now_s, is_seen=is_seen, error_m=error_m)

    def _list_readings(self, unheard: Set[str], now_s: float) -> tuple[Reading, ...]:
        """Return the present readings, and the remembered readings.

        A silent member may have broken down, so its failed links say nothing about the radio. Its last good links show
        where another member could stand.
        """
        places, margins = self._snapshots[-1]
        before = self._snapshots[(len(self._snapshots) - 1) // 2].places

        present = []
        for link, link_db in margins.links_db.items():
            if link <= before.keys():
                one, other = sorted(link)
                reading = Reading((places[one], places[other]), (before[one], before[other]), link_db)
                present += [] if link & unheard else [reading]
                cells = frozenset((round(x), round(y)) for x, y in reading.ends)
                if link_db >= GOOD_DB:
                    self._weak.pop(cells, None)
                    self._good |= {} if link & unheard else {link: (now_s, reading)}
                elif self._snapshots[-2].margins.links_db.get(link, -math.inf) > -math.inf and self._has_moved(link):
                    self._weak.pop(cells, None)
                    self._weak[cells] = now_s, link, reading

        self._weak = {cells: one for cells, one in [*self._weak.items()][-MOST_KEPT:] if now_s < one[0] + KEPT_S}
        weak = (reading for _, link, reading in self._weak.values() if not link & unheard)
        good = (reading for link, (at_s, reading) in self._good.items() if link & unheard and now_s < at_s + KEPT_S)
        return (*present, *weak, *good)

    def _has_moved(self, link: Set[str]) -> bool:
        then = self._snapshots[0].places
        now = self._snapshots[-1].places
        return any(math.dist(then.get(end, now[end]), now[end]) > MOVED_M for end in link)

    def _measure(self, unheard: set[str], now_s: float) -> dict[frozenset[str], float]:
        if self._sensitivity_dbm is None:
            return {}

        found: dict[frozenset[str], float] = {}
        team = self._team
        routers = self._routers()
        members = {team.base, *team.robots, *team.persons, *team.routers, *routers} - {*self._carried()}
        has_mute_routers = not routers.keys() <= team.routers.keys()

        for end, link in self._links.reported(now_s):
            if end in unheard or end not in members or link.to not in members or link.by == "ranged":
                continue
            before, smoothed_db = self._read.get((end, link.to), (None, math.inf))
            if before is None or (link.delivery, link.signal_dbm) != (before.delivery, before.signal_dbm):
                new_db = margin_db(link, self._sensitivity_dbm, has_routers=has_mute_routers)
                if before is not None and before.signal_dbm and not link.signal_dbm:
                    self._down_s[end, link.to] = now_s  # the signal is gone before the count of packets shows it
                is_alike = abs(new_db - smoothed_db) < JUMP_DB
                smoothed_db = smoothed_db + SMOOTHING_WEIGHT * (new_db - smoothed_db) if is_alike else new_db
                self._read[end, link.to] = link, smoothed_db

            if smoothed_db == -math.inf:
                self._down_s[end, link.to] = now_s
            elif smoothed_db == math.inf and now_s < self._down_s.get((end, link.to), -math.inf) + PROVEN_S:
                smoothed_db = FAILING_DB

            ends = frozenset((end, link.to))
            found[ends] = _join_ends(found.get(ends, smoothed_db), smoothed_db)
        return found


def _join_ends(one_db: float, other_db: float) -> float:
    """The margin of a link from the margins that its two ends report: their mean, or the worse if they are unlike.

    A link that fails no longer carries the far end's reports. That end's last good report must not hide the failure.
    """
    return 0.5 * (one_db + other_db) if abs(one_db - other_db) < JUMP_DB else min(one_db, other_db)


def _find_route(snapshot: _Snapshot, member: str, team: Team) -> GoodRoute | None:
    if (route := snapshot.margins.fewest_hops.get(member)) is None:
        return None
    if not {*route} <= snapshot.places.keys() | snapshot.margins.persons:
        return None
    stops = {name: snapshot.places[name] for name in route if name in snapshot.places}
    robots = {name: at for name, at in stops.items() if name in team.robots}
    return GoodRoute(robots, stops, tuple(snapshot.margins.links_db[frozenset(ends)] for ends in pairwise(route)))
