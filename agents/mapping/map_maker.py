"""Makes the revisions of the map. Every voter has this component, but it is idle while another voter leads.

The leader gathers tiles of scanned cells, blockages, doubts and operators' orders. A job turns them into a revision, at
most once a second. A new leader first waits for the latest revision that any voter has.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Final

from agents.belief.links.link_monitor import LinkWatch
from agents.belief.locating.shared_estimate import SharedEstimate
from agents.belief.map_areas import area_of
from agents.belief.team.election import Allegiance
from agents.belief.team.order_ledger import OrderBook
from agents.core.briefing import Ranging, Team
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Record, Woken
from agents.mapping.blockages import age_blockages, blocked_area
from agents.mapping.disputes import MUTED_S, Disputes
from agents.mapping.map_orders import MapDesk
from agents.mapping.map_tables import Atlas
from agents.mapping.revising import AHEAD_S, MapNews, Revised, revise
from agents.mapping.team_map import TeamMap
from agents.mapping.tile_message import unpack_tile
from agents.mapping.wall_check import WallCheck
from planning.arrays import Int8s
from planning.mapping.raster import CELL_M, TILE, Index, Tiles
from planning.mapping.scan_grid import TILES
from planning.world.start_floor import has_plan
from protocol.messages import MapArea, MapObservation, MapRevision, Point, Term

REVISING: Final = "revising the map"
"""Name of the job beside the control loop."""

PERIOD_S: Final = 1.0
"""Least time between two revisions."""

QUIET_S: Final = 5.0
"""For this time after a revision, a slight change is postponed, unless a greater change comes. Each revision makes all
peers build new tables. Postponing is safe, because robots avoid what they scan even if the map lacks it."""

CHECK_PERIOD_S: Final = 0.1
"""Time between two checks of whether a revision is due."""

COLLECTS_S: Final = 0.3
"""Time for which a new leader listens to the others before its first revision."""

PATIENCE_S: Final = 3.0
"""Longest time for which a new leader waits to receive a later revision from another peer."""

MOST_SEEN: Final = 256
"""Greatest number of one robot's tiles that enter a revision. The robot repeats the other tiles."""

BLOCKED_WITHIN_M: Final = 1.0
"""Greatest distance between a reported blockage and the robot's reported position. A farther blockage is ignored."""


@dataclass
class _Term:
    """The observations that a leader has gathered in one term."""

    term: Term
    begun_s: float
    desk: MapDesk
    walls: list[WallCheck]
    """One wall check for each person's estimate."""
    disputes: Disputes = field(default_factory=Disputes)
    tiles: tuple[MapRevision, Tiles] | None = None
    """The leader's own last revision, and the cells from which it was made."""
    seen: list[tuple[str, Index, Int8s]] = field(default_factory=list)
    added: dict[str, MapArea] = field(default_factory=dict)
    """Robot → the obstacle that has blocked that robot. A doubt from the wall check is stored under the empty name."""
    revises_s: float = -math.inf
    """When the next revision may be made."""
    postponed: Collection[Index] = ()
    """The tiles with slight changes that wait for a later revision."""
    quiet_until_s: float = -math.inf
    """The time until which slight changes wait."""
    complaints: set[str] = field(default_factory=set)


class MapMaker:
    """Turns observations and orders into revisions of the map while this peer leads.

    The component requests no wake-ups, because every peer's role is woken often anyway, to control its body.

    Args:
        team: the members of the mission.
        ranging: says whether walls stop ranges.
        atlas: builds the tables of revisions.
        team_map: holds the map.
        allegiance: says whether this peer leads.
        position_of: returns the position of any robot, including this peer; None if that robot is not heard.
        link_watch: knows the links that deliver no packets.
        estimates: have the ranges, one for each person who does not announce.
        book: has the orders to close or open an area.
    """

    hears = frozenset({"map_observation"})
    next_s = math.inf

    def __init__(
        self,
        team: Team,
        ranging: Ranging,
        atlas: Atlas,
        team_map: TeamMap,
        allegiance: Allegiance,
        position_of: Callable[[str], Point | None],
        link_watch: LinkWatch,
        estimates: Sequence[SharedEstimate],
        book: OrderBook,
    ) -> None:
        self._needs_sight = ranging.needs_sight
        self._reads_long = ranging.tag is not None or atlas.plan.world.free.building is not None
        self._team = team
        self._atlas = atlas
        self._map = team_map
        self._allegiance = allegiance
        self._position_of = position_of
        self._link_watch = link_watch
        self._book = book
        self._estimates = estimates if has_plan(atlas.plan.world.free) else ()
        self._term: _Term | None = None
        self._job: tuple[_Term, MapRevision, bool] | None = None
        """The term and the revision that the running job builds on, and whether it carries out an order."""
        self._next_check_s = -math.inf

    def observe(self, robot: str, observation: MapObservation, now_s: float) -> None:
        """Take an observation that a robot has made. That robot may be this peer."""
        term = self._term
        position = self._position_of(robot)
        if term is None or position is None:
            return

        room = MOST_SEEN - sum(sender == robot for sender, _, _ in term.seen)
        column, row = (value / (TILE * CELL_M) for value in position)
        for tile in observation.tiles[: max(room, 0)]:
            index = (tile.column, tile.row)
            is_near = max(abs(tile.column - column), abs(tile.row - row)) < TILES
            if is_near and (cells := unpack_tile(tile)) is not None:
                term.seen.append((robot, index, term.disputes.weigh(robot, index, cells, now_s)))

        blocked = observation.blocked
        if (
            blocked
            and observation.revision == self._map.revision
            and math.dist(blocked[0], position) < BLOCKED_WITHIN_M
        ):
            area = blocked_area(self._team.traits_of(robot), self._map.tables.world, *blocked, now_s)
            if area is not None and self._job is None:
                term.added[robot] = area

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Gather what is new while this peer leads, and make a revision of it when that is due."""
        leads = self._allegiance.term
        if leads is None and self._term is None and self._job is None:
            return ()

        if leads is None:
            self._term = None
        elif self._term is None or self._term.term != leads:
            team = self._team
            check = partial(WallCheck, team.person_speed_m_s, team.envelope.pose_error_m, needs_sight=self._needs_sight)
            desk = MapDesk(self._book, team.voters, leads.leader)
            self._term = _Term(leads, now_s, desk, [check() for _ in self._estimates])

        term = self._term
        if isinstance(event, JobDone) and event.job == REVISING:
            return self._finish(event, now_s)
        if term is None:
            return ()
        if isinstance(event, Heard):
            body = event.envelope.body
            if isinstance(body, MapObservation):
                self.observe(event.envelope.sender, body, now_s)
        elif isinstance(event, Woken) and now_s >= self._next_check_s:
            self._next_check_s = now_s + 0.9 * CHECK_PERIOD_S
            return self._look(term, now_s)
        return ()

    def _look(self, term: _Term, now_s: float) -> Iterator[Effect]:
        self._check_walls(term, now_s)
        if term.desk.is_waiting:
            term.desk.look(self._map.of_others())
        if self._job is not None or now_s < term.revises_s or self._may_lack_revision(term, now_s):
            return

        before = self._map.revised
        ordered = term.desk.news(before)
        if (news := ordered or self._gathered(term, now_s)) is None:
            return
        for robot in sorted({robot for robot, _, _ in term.seen if term.disputes.is_distrusted(robot, now_s)}):
            text = f"other robots see through obstacles that {robot} reports: its hits do not count for {MUTED_S:g} s"
            yield from _complain(term, f"{text}; check its scanner and its localisation")

        if ordered is None:
            term.seen = []
            term.added = {}
        revision = term.term.epoch, before.revision[1] + 1 if before.revision[0] == term.term.epoch else 1
        tiles = term.tiles[1] if term.tiles is not None and term.tiles[0] == before.revision else None
        self._job = (term, before.revision, ordered is not None)
        term.revises_s = now_s + PERIOD_S
        yield Compute(REVISING, revise, (self._atlas, before, revision, tiles, news, now_s))

    def _check_walls(self, term: _Term, now_s: float) -> None:
        for estimate, check in zip(self._estimates, term.walls, strict=True):
            # Ranges that may read too long cannot refute a wall.
            if self._reads_long or not check.is_due(estimate.newest_s, now_s):
                continue
            walls = self._map.tables.world.possible
            ranges = estimate.latest(now_s).ranges
            shape = check.look(walls, ranges, stopped_by_walls=estimate.radios.stopped_by_walls)
            if shape is not None:
                term.added[""] = area_of("doubted", shape, now_s + AHEAD_S)

    def _may_lack_revision(self, term: _Term, now_s: float) -> bool:
        """Whether this leader is so new that another voter may have a later revision."""
        return now_s < term.begun_s + COLLECTS_S or (now_s < term.begun_s + PATIENCE_S and self._map.is_behind())

    def _gathered(self, term: _Term, now_s: float) -> MapNews | None:
        """Return the robots' findings since the last revision; None if there are none."""
        areas = self._map.revised.areas
        aged = age_blockages(areas, self._link_watch.places(now_s), now_s) if areas else MapNews()
        is_quiet = now_s < term.quiet_until_s
        if not (term.seen or term.added or aged.removed or (term.postponed and not is_quiet)):
            return None
        seen = [(index, cells) for _, index, cells in term.seen]
        added = [*aged.added, *term.added.values()]
        return MapNews(seen, aged.removed, added, postponed=term.postponed, may_postpone=is_quiet)

    def _finish(self, done: JobDone, now_s: float) -> Iterator[Effect]:
        job = self._job
        self._job = None
        if job is None or job[0] is not self._term:
            return

        term, base, is_order = job
        revised: Revised = Revised(refusal=done.failure) if done.failure else done.result
        if base != self._map.revision:
            revised = Revised(refusal="another revision would be lost")
        elif revised.tables is not None:
            yield from self._map.commit(revised.tables, now_s)
            # Jobs run one after the other, so leave time for planning on a slow host.
            term.revises_s = max(term.revises_s, now_s + 2.0 * done.duration_s)
            term.quiet_until_s = now_s + QUIET_S
        elif not revised.refusal:
            term.revises_s = now_s

        if not is_order:
            term.postponed = revised.postponed
        if revised.tiles or not revised.refusal:
            term.tiles = self._map.revision, revised.tiles
        if revised.refusal:
            yield from _complain(term, f"the map is not corrected, because then {revised.refusal}")
        elif is_order:
            term.desk.settle(self._map.revision)


def _complain(term: _Term, text: str) -> Iterator[Effect]:
    if text not in term.complaints:
        term.complaints.add(text)
        yield Record(LogLine(level="warning", text=text))
