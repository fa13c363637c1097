"""The component of a voter that holds the team's map, and keeps it equal to the other voters' maps.

Only the leader makes revisions (:mod:`agents.mapping.map_maker`). Each voter reports its revision in its ``state``. If
a voter reports an outdated revision, another peer sends the missing patch. So no requests are needed after lost
patches, restarts or partitions. The leader sends the patch if it can. Otherwise the first voter with the latest
revision sends it. That is also how a new leader learns the latest revision.

A voter drives and plans on the last revision plus two kinds of its own areas: the areas that its ledger closes, and the
areas given to :meth:`TeamMap.add`. Only this voter or its partition knows these areas. The voter does not publish them,
and reports only the number of the revision.
"""

from __future__ import annotations

import math
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from agents.belief.team.election import Allegiance
from agents.belief.team.latest_reports import LatestReports
from agents.belief.team.order_ledger import OrderBook
from agents.core.records import LogLine
from agents.core.role import Compute, Effect, Event, Heard, JobDone, Publish, Record, Woken
from agents.mapping.closed_areas import closed_areas, with_own_areas
from agents.mapping.map_tables import KEPT, Atlas, MapTables, object_to_tables
from agents.mapping.patches import PLAN, patch_between, patched
from protocol.messages import MapArea, MapCorrections, MapPatch, MapRevision

BEYOND_M: Final = 250.0
"""Greatest distance by which an area of a revision may reach beyond the plan. An operator's area is at most 200 m
long."""

BUILDING: Final = "building the map"
"""Name of the job beside the control loop."""

ANSWERED_S: Final = 0.4
"""Time within which a voter that has received a patch reports the new revision."""

AGAIN_S: Final = 0.5
WHOLE_AGAIN_S: Final = 1.0
"""Least time until a patch is sent again: ``AGAIN_S`` in general, and ``WHOLE_AGAIN_S`` after a patch with all
areas."""


class TeamMap:
    """Holds the revision of the map that is in force, and sends it to voters that lack it.

    The component requests no wake-ups, because every peer's role is woken often anyway, to control its body.

    Args:
        atlas: makes the tables of revisions.
        allegiance: says who leads.
        reports: latest reports of the others.
        book: has the operators' orders.
    """

    hears = frozenset({"map_patch"})
    next_s = math.inf

    def __init__(self, atlas: Atlas, allegiance: Allegiance, reports: LatestReports, book: OrderBook) -> None:
        self.atlas = atlas
        self.tables = atlas.plan
        """The tables in force, with this voter's own areas. The voter's components read this attribute whenever they
        need the map."""
        self.revised = PLAN
        """The revision in force, as a leader has published it."""
        self._allegiance = allegiance
        self._reports = reports
        self._book = book
        self._voters = atlas.briefing.team.voters.voters
        self._base = atlas.briefing.team.base
        self._latest = PLAN
        """The latest revision received. A job may still be building its tables."""
        self._added: tuple[MapArea, ...] = ()
        self._building: tuple[MapCorrections, MapTables] | None = None
        """The revision and the tables that a job builds."""
        self._built: object = None
        """The revision, closed areas and added areas for which a build was last considered."""
        self._recent: tuple[MapCorrections, ...] = ()
        self._helps_s = math.inf

    @property
    def revision(self) -> MapRevision:
        """The number of the revision in force."""
        return self.revised.revision

    def add(self, areas: Sequence[MapArea]) -> None:
        """Add areas to this and later revisions. They replace the areas of the last call. A job builds the tables."""
        self._added = tuple(areas)

    def has_closed_areas(self) -> bool:
        """Whether the tables in force close exactly what the operators' orders close."""
        return self.tables.closed == frozenset(closed_areas(self._book.ledger))

    def is_behind(self) -> bool:
        """Whether this voter, or any voter that it hears, knows a later revision than the revision in force."""
        return any(known > self.revision for known in (self._latest.revision, *self.of_others().values()))

    def of_others(self) -> dict[str, MapRevision]:
        """The revision of each other voter that is heard."""
        states = ((name, self._reports.state(name)) for name in self._voters if name != self._allegiance.name)
        return {name: state.map_revision for name, state in states if state is not None}

    def commit(self, tables: MapTables, now_s: float) -> Iterator[Effect]:
        """Put a revision into force that this peer has made as the leader, and publish it."""
        yield Publish(patch_between(self.revised, tables.corrections))
        self._latest = revised = tables.corrections
        if with_own_areas(revised, closed_areas(self._book.ledger), self._added) is revised:
            self.tables = tables
        yield from self._adopt(revised, now_s)
        yield from self._build()

    def handle(self, event: Event, now_s: float) -> Iterable[Effect]:
        """Take patches, put their tables into force once built, and send revisions to voters that lack them."""
        if isinstance(event, Woken):
            return [*self._build(), *(self._help(now_s) if now_s >= self._helps_s else ())]
        if isinstance(event, Heard) and isinstance(event.envelope.body, MapPatch):
            self._take(event.envelope.sender, event.envelope.body)
            return self._build()
        if isinstance(event, JobDone) and event.job == BUILDING:
            return self._finish(event, now_s)
        return ()

    def _take(self, sender: str, patch: MapPatch) -> None:
        term = self._allegiance.term or self._allegiance.followed
        if term is None or sender not in self._voters or patch.revision <= self._latest.revision:
            return
        if patch.revision[0] < term.epoch or (patch.revision[0], sender) == (term.epoch, term.leader):
            revised = patched(self._latest, patch)
            self._latest = revised if revised is not None and self._is_near_plan(revised) else self._latest

    def _is_near_plan(self, revised: MapCorrections) -> bool:
        """Whether all areas lie near the plan. An area of many kilometres would take hours to draw as cells."""
        x0, y0, x1, y1 = self.atlas.plan.world.possible.polygon.bounds
        corners = (corner for area in revised.areas for corner in area.outline)
        return all(x0 - BEYOND_M <= x <= x1 + BEYOND_M and y0 - BEYOND_M <= y <= y1 + BEYOND_M for x, y in corners)

    def _build(self) -> Iterator[Effect]:
        closed = closed_areas(self._book.ledger)
        if self._building is None and (wanted := (self._latest, closed, self._added)) != self._built:
            self._built = wanted
            corrections = with_own_areas(*wanted)
            if corrections != self.tables.corrections:
                self._building = self._latest, self.atlas.tables(corrections)
                yield Compute(BUILDING, object_to_tables, (self._building[1],))

    def _finish(self, done: JobDone, now_s: float) -> Iterator[Effect]:
        built = self._building
        self._building = None
        if built is None or built[0].revision < self.revision:
            return
        if fault := done.failure or done.result:
            what = "the areas that this peer has added to the map" if self._added else "a revision of the map"
            if self._added:
                self._added = ()
            elif built[0].revision > self.revision:
                self._latest = self.revised
                self._built = None
            yield Record(LogLine(level="warning", text=f"{what} cannot be used: {fault}"))
            return
        revised, self.tables = built
        if revised.revision > self.revision:
            yield from self._adopt(revised, now_s)
        yield from self._build()

    def _adopt(self, revised: MapCorrections, now_s: float) -> Iterator[Effect]:
        self.revised = revised
        self._recent = (revised, *self._recent[: KEPT - 1])
        self._helps_s = now_s + ANSWERED_S
        if self._allegiance.term is not None or self._allegiance.name == self._base:
            yield Publish(revised, repeats=True)  # for programs only

    def _help(self, now_s: float) -> Iterator[Effect]:
        self._helps_s = now_s + ANSWERED_S
        known = {**self.of_others(), self._allegiance.name: self.revision}
        lacking = {revision for revision in known.values() if revision < self.revision}
        followed = self._allegiance.followed
        turns = [*([] if followed is None else [followed.leader]), *self._voters]
        first = next(name for name in turns if known.get(name, PLAN.revision) >= self.revision)
        if not lacking or (first != self._allegiance.name and self._allegiance.term is None):
            return
        base = next((corrections for corrections in self._recent if lacking == {corrections.revision}), PLAN)
        self._helps_s = now_s + (WHOLE_AGAIN_S if base is PLAN else AGAIN_S)
        yield Publish(patch_between(base, self.revised))
