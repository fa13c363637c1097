"""Keeps the person's feasible set, assuming that an answer proves line of sight, and that nobody walks through walls.

The feasible set agrees with the ranges and the map. The tight set is a union of convex pieces that agrees with the
ranges alone.

A range alone cannot tell the person from their mirror image behind a wall. But most radios that measure well reach
along lines of sight only. So, until the mission or the ranges say otherwise, each range removes two kinds of pieces
from the tight set: pieces that the anchor does not see, and pieces that the person cannot have walked to since the
previous range.

The result is a region of free space. It starts as the part of the tight set that the last anchor sees. It then grows
around walls, by the distance that the person can have walked since. A tight set alone would grow through walls: after
ten seconds without a range, the person would seem to be in any room.
"""

from __future__ import annotations

import math
from copy import deepcopy
from functools import lru_cache, partial
from typing import Final, TypeAlias

import numpy as np
import shapely
from numpy.typing import ArrayLike

from agents.belief.locating.one_sided_set import OneSidedSet, OneSidedSteps
from agents.belief.locating.sighting import AgentMoved, Seen, SightedState, Sighting
from agents.belief.locating.storey_steps import StoreySteps
from agents.belief.locating.target_set import TargetSet, describe
from agents.belief.locating.walkable_ground import WalkableGround, outlines, widened
from agents.belief.locating.walked_region import WalkedRegion, can_walk
from agents.belief.locating.walls_between import Reading, cut, hidden_ground, is_open_to, sees, sees_all
from agents.core.briefing import Ranging
from estimation.exact_sets.learning_set import freed, middle_of, middle_to_begin
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.common_error import START_M, CommonError
from estimation.measurements.learned_bounds import ENOUGH, AnchoredRange, LearnedBounds
from estimation.measurements.range_log import TimedRange
from planning.arrays import Floats
from planning.environment import Environment
from planning.environment.piece_distance import JoinedPolygons, distances_to_view
from planning.environment.visible_region import look_from_near, seen_from_near, visible_region
from protocol.messages import Point, RangeBase

KEPT_REGIONS: Final = 512
"""Number of cached visible regions. Relays measure from one position for long, and all peers of a simulation replay the
same anchors."""

CELLS_PER_POSE_ERROR: Final = 3.0
"""To look up what is visible from a pose, the pose is rounded to a grid with this many cells per pose error."""

LEAST_SPACING_M: Final = 0.05
"""Least spacing of the grid to which poses are rounded."""

KEPT_STEPS: Final = 1024
"""Number of cached updates of the set. The same ranges are processed several times: a peer replays them when it
compacts its log, and all peers of a simulation replay them one after another."""

KEPT_WALKS: Final = 512
"""Number of cached regions that the person can have walked to. A longer walk continues a shorter one, and all peers of
a simulation ask for the same regions."""

KEPT_BASES: Final = 16
"""Number of sent bases (snapshots of the set for peers that lack old ranges) that are remembered."""

STRIDE_M: Final = 0.5
"""A walk is computed in steps of this length, short enough not to lead through walls."""

COARSER_SHARE: Final = 0.02
"""Before pieces are joined into a region, they merge where their hull adds less than this share of their area. That
halves their number. Later ranges cut the pieces as they were, so the excess does not add up."""

HIDDEN_M: Final = 0.5
"""Extra margin for a range that may have passed a wall. The set then keeps pieces that are this much farther from the
anchor's visible region than the range's errors explain. The team learns that ranges do pass walls when a peer gets a
range although the whole set is hidden from that peer."""

LONG_WALK_M: Final = 60.0
"""After a walk that is longer than this, the region is simply the free part of the tight set. Walls then hardly matter
any more."""

SHORT_WALK_M: Final = 1.5
"""Replaces :data:`LONG_WALK_M` while the host is short of processor time. In a larger region, each step of a walk costs
as much processor time as several ranges."""


class AgentSight:
    """What can be seen, and where the person can be. All sets on a map share one instance and its caches.

    Args:
        environment: the walls that block sight.
        room: where the centre of the person can be.
        pose_error_m: greatest distance between the true and the reported position of a radio.
        ranging: what is known of the radios.
        speed_m_s: greatest speed of the person.
        certain: where lines of sight hold although poses are uncertain (:func:`planning.environment.certain_sight`);
            ``environment`` if not given.
        margin_m: by how much ``certain`` is smaller than ``environment``.
        since_s: mission time of the first range that these walls hold for.
    """

    def __init__(
        self,
        environment: Environment,
        room: Environment,
        pose_error_m: float = 0.0,
        ranging: Ranging = Ranging(),  # noqa: B008 - never changes
        speed_m_s: float = 0.0,
        certain: Environment | None = None,
        margin_m: float = 0.0,
        since_s: float = 0.0,
    ) -> None:
        self.environment = environment
        self.since_s = since_s
        self._certain = certain or environment
        self.pose_error_m = pose_error_m
        self._pitch_m = max(pose_error_m / CELLS_PER_POSE_ERROR, LEAST_SPACING_M) if pose_error_m else 0.0
        self._blur_m = pose_error_m + self._pitch_m * math.sqrt(0.5)
        """How far a peer may be from its rounded pose."""
        self.room = room
        self.ground = WalkableGround(room)
        self.nothing = TightSet()
        """The set before the first range."""
        self.stated = LearnedBounds(
            ranging.bound_m,
            speed_m_s,
            ranging.outliers,
            pose_error_m,
            told_of_walls=ranging.through_walls,
            silences=ENOUGH if ranging.needs_sight else 0,
            longer_m=ranging.longer_m,
        )
        """What is known of the radios before the first range."""
        self.taken = lru_cache(maxsize=KEPT_STEPS)(self._taken)
        """Cached: (state, moves not yet applied to the set, range, its bounds) → the next state."""
        self.hidden = lru_cache(maxsize=KEPT_REGIONS)(partial(hidden_ground, room, self._certain, margin_m))
        """Anchor and tile (a part of the map) → where in that tile the person may be hidden from the anchor."""
        self._regions = lru_cache(maxsize=KEPT_REGIONS)(self._region)
        """Position → everything that is seen from there, or from anywhere within the pose error."""
        self.step = lru_cache(maxsize=KEPT_STEPS)(self._step)
        """Set and step → the next set."""
        coarse = lru_cache(maxsize=KEPT_WALKS)(_coarsened)
        self.clip = lru_cache(maxsize=KEPT_WALKS)(lambda held: self.ground.clip(coarse(held).polygons))
        """Tight set → its part in free space, and a little more."""
        self._pieces = lru_cache(maxsize=KEPT_WALKS)(lambda held: self.ground.unclipped(coarse(held).corners))
        self._strides = lru_cache(maxsize=KEPT_WALKS)(self._follow)
        self.walk = lru_cache(maxsize=KEPT_WALKS)(self._walk)
        """Sighting and length → where the person can be after a walk of at most this length from there."""
        self.sketch = lru_cache(maxsize=KEPT_WALKS)(self._sketch)
        """Sighting and length, or a tight set → samples and outlines for planning and pictures."""
        self._sent: dict[RangeBase, SightedState] = {}
        self.has_regions = ranging.tag is not None or room.building is not None
        """Whether a set is one region (:mod:`agents.belief.locating.one_sided_set`), as it is with a tag and in a
        building."""
        self.one_sided = (
            OneSidedSteps(room, self._certain, margin_m, self.stated)
            if room.building is None
            else StoreySteps(
                room, self._certain, margin_m, self.stated, self.region if ranging.needs_sight else None, ranging.rise_m
            )
        )
        """Computes the updates of the set if :attr:`has_regions` is true."""

    def begin(self) -> PersonSet:
        """The set before the first range."""
        return OneSidedSet(self) if self.has_regions else SightedSet(self)

    def remember(self, base: RangeBase, value: SightedState) -> None:
        """Remember the state behind a base that a peer of this process has sent."""
        if len(self._sent) >= KEPT_BASES:
            del self._sent[next(iter(self._sent))]
        self._sent[base] = value

    def recall(self, base: RangeBase) -> SightedState | None:
        """The state behind a received base, if a peer of this process has sent it; else None.

        The state is the sender's own object, so that both peers share the cached steps.
        """
        return self._sent.get(base)

    def _taken(
        self, before: SightedState, moves_m: tuple[float, ...], record: TimedRange, bounds_m: tuple[float, float]
    ) -> SightedState:
        state = SightedSet(self, *before, moves_m)
        state.learn_from(record, bounds_m)
        return state.value

    def region(self, place: Point) -> shapely.Geometry:
        """Everything that a peer may see if its estimated position is ``place``.

        The pose estimate varies even while a peer stands still. So poses that are near to each other share one region.
        """
        pitch_m = self._pitch_m
        if pitch_m == 0.0:
            return self._regions(place)
        return self._regions((pitch_m * round(place[0] / pitch_m), pitch_m * round(place[1] / pitch_m)))

    def _region(self, place: Point) -> shapely.Geometry:
        floor = self.environment.layer_at(place)
        region: shapely.Geometry = (
            seen_from_near(floor, place, self._blur_m) if self.pose_error_m else visible_region(floor, place)
        )
        shapely.prepare(region)
        return region

    def _walk(self, seen: Sighting, distance_m: float) -> shapely.Geometry:
        strides = int(distance_m / STRIDE_M)
        region = self._strides(seen, strides)
        rest_m = distance_m - strides * STRIDE_M
        return self.ground.walked(region, rest_m) if rest_m > 0.0 else region

    def where(self, seen: Sighting, distance_m: float) -> WalkedRegion:
        """The region that :attr:`walk` gives, in a form that computes it only when it is needed."""
        strides = int(distance_m / STRIDE_M)
        return WalkedRegion(
            partial(self.walk, seen, distance_m),
            partial(self._strides, seen, strides),
            distance_m - strides * STRIDE_M,
            self._pieces(seen.held),
            distance_m,
            can_walk=partial(can_walk, self.environment, self.room, seen.anchor),
        )

    def _follow(self, seen: Sighting, strides: int) -> shapely.Geometry:
        """Where the person can be after a number of strides from a sighting."""
        if strides:
            return self.ground.walked(self._strides(seen, strides - 1), STRIDE_M)

        region = self.clip(seen.held)
        if seen.anchor is None:
            return region

        corners = shapely.get_coordinates(region)
        if self._distances_m(seen.anchor, (corners, np.arange(len(corners) + 1)), seen.slack_m).max() <= seen.slack_m:
            return region  # at most the narrow shadow of a pillar could be left out
        in_sight = shapely.intersection(region, self._view_of(region, seen.anchor, seen.slack_m))
        return region if in_sight.is_empty else in_sight

    def _view_of(self, region: shapely.Geometry, anchor: Point, slack_m: float) -> shapely.Geometry:
        """A shape that contains all positions of a region that are within ``slack_m`` of what an anchor may see.

        :func:`~planning.environment.visible_region.seen_from_near` explains the viewpoints. Their views are cropped
        before they are widened, because a long view has many corners.
        """
        walls = self.environment
        eyes = np.array([anchor])
        if self.pose_error_m:
            walls, eyes = look_from_near(walls, anchor, self._blur_m)
            eyes = eyes[walls.contains(eyes)]
        reach_m = slack_m + 0.5 * self._blur_m

        west, south, east, north = shapely.bounds(region).tolist()
        box = shapely.box(west - reach_m, south - reach_m, east + reach_m, north + reach_m)
        views = [shapely.intersection(visible_region(walls, (x, y)), box) for x, y in eyes.tolist()]
        return widened(shapely.GeometryCollection(views), reach_m)

    def _sketch(self, what: TightSet | tuple[Sighting, float]) -> TargetSet:
        return describe(self.clip(what) if isinstance(what, TightSet) else self.walk(*what))

    def _step(self, before: TightSet, step: AgentMoved | Seen) -> tuple[TightSet, bool]:
        """The set after a move or a range, and whether the range's anchor sees no part of that set."""
        unseen = False
        match step:
            case AgentMoved(distance_m):
                after = deepcopy(before)
                after.predict(distance_m)
            case Seen(anchor, read, hidden, moved_m, sight_m, walk, through_walls):
                after = cut(before, self._certain, anchor, read, hidden, self.hidden)
                if after.started and after.rejections == 0:
                    pieces = after.corners
                    kept = np.ones(len(pieces[1]) - 1, dtype=np.bool_)

                    # Keep the pieces that the anchor may see, and that the person can have walked to.
                    if not through_walls:
                        distances_m = self._distances_m(anchor, pieces, sight_m)
                        kept = distances_m <= sight_m
                        unseen = bool(distances_m.min() > min(moved_m, sight_m))
                    if walk is not None:
                        kept &= shapely.dwithin(self.walk(*walk), outlines(after.polygons), sight_m)
                    if kept.any() and not kept.all():
                        after.keep(kept)
        return after, unseen

    def is_open(self, anchor: Point, held: TightSet, moved_m: float) -> bool:
        """Whether an anchor sees all of a set, and everything within ``moved_m`` of it."""
        corners, _ = held.corners
        free = self.room.contains(corners)
        if free.any() and is_open_to(self._certain, anchor, corners, moved_m):  # else `clip` may be outside the set
            return True
        if not sees(self._certain, anchor, corners[free]).all():
            return False
        return sees_all(self._certain, anchor, self.clip(held), moved_m)

    def is_followed_from(self, anchor: Point, common: CommonError, time_s: float) -> bool:
        """Whether an anchor sees the outline of the positions that the filter ``common`` predicts for the person.

        That filter estimates the error that all radios have in common, and tracks the person to do so.
        """
        return bool(sees(self._certain, anchor, common.outline(time_s, self.stated.speed_m_s)).all())

    def _distances_m(self, anchor: Point, pieces: JoinedPolygons, slack_m: float) -> Floats:
        """A lower bound on the distance from each piece to the region that the anchor may see.

        A distance of at most ``slack_m`` may be reported as any value up to ``slack_m``.
        """
        return distances_to_view(self.environment, anchor, self._blur_m, pieces, slack_m)


def _coarsened(held: TightSet) -> TightSet:
    """A slightly larger set of fewer pieces."""
    coarse = deepcopy(held)
    coarse.coarsen(COARSER_SHARE)
    return coarse


class SightedSet:
    """A tight set that each range reduces to the pieces in sight. The shared log calls its methods to replay ranges.

    Args:
        sight: has the map, and the cached steps on it.
        tight: the set to start from; nobody may change it any more.
        seen: the sighting of the last range; None if that range contradicted the set.
        radios: what the ranges so far tell of the radios.
        walked_m: how far the person may have walked since the last range.
        moves_m: distances that the person may have moved, and that are not yet included in ``tight``.
    """

    def __init__(
        self,
        sight: AgentSight,
        tight: TightSet | None = None,
        seen: Sighting | None = None,
        radios: LearnedBounds | None = None,
        walked_m: float = 0.0,
        moves_m: tuple[float, ...] = (),
    ) -> None:
        self._sight = sight
        self._tight = tight or sight.nothing
        self._moves_m = moves_m
        self.seen = seen
        """The sighting of the last range; None before the first range, and after a range that contradicts the set."""
        self.radios = radios or sight.stated
        """What the ranges so far tell of the radios; read only."""
        self._walked_m = walked_m
        self._unseen = False
        """Whether the last range came from an anchor that sees nothing of the set."""

    def __deepcopy__(self, memo: object) -> SightedSet:
        twin = SightedSet.__new__(SightedSet)  # in a fifth of the time that `copy` takes
        twin.__dict__.update(self.__dict__)  # attributes are replaced, never changed
        return twin

    def doubt_walls(self, sight: AgentSight) -> None:
        """Begin again if a newer map has dropped doubtful walls. A wrong wall may have made the set wrong."""
        if sight.since_s > self._sight.since_s:
            self._sight = sight
            self.tight = sight.nothing
            self.seen = None
            self._walked_m = 0.0

    def take(self, record: TimedRange, bound_m: float | tuple[float, float]) -> None:
        """Take a range into account, and what it tells of the radios."""
        bounds_m = bound_m if isinstance(bound_m, tuple) else (bound_m, bound_m)
        before = SightedState(self._tight, self.seen, self.radios, self._walked_m)
        self.tight, self.seen, self.radios, self._walked_m = self._sight.taken(before, self._moves_m, record, bounds_m)

    @property
    def tight(self) -> TightSet:
        """The set that agrees with the ranges, without regard to walls; read only."""
        for distance_m in self._moves_m:
            self._tight, _ = self._sight.step(self._tight, AgentMoved(distance_m))
        self._moves_m = ()
        return self._tight

    @tight.setter
    def tight(self, tight: TightSet) -> None:
        self._tight = tight
        self._moves_m = ()

    @property
    def value(self) -> SightedState:
        """Everything that later sets depend on."""
        return SightedState(self.tight, self.seen, self.radios, self._walked_m)

    def learn_from(self, record: TimedRange, bounds_m: tuple[float, float]) -> None:
        """Take a range into account, and learn from it about the radios. :meth:`take` is the cached form of this.

        What is learned may change the correction or the error bounds of ranges. The earlier ranges were then
        interpreted wrongly, so the set begins again from this range.
        """
        radio = record.peer.rpartition(".")[0]
        if record.checks:
            self._learn(self.radios.checked(radio, record.checks, 2.0 * self._sight.pose_error_m))

        # Find out whether a wall can have been between the radio and the person.
        moved_m = max(0.0, max(bounds_m) - self.radios.bound_m)
        stopped = self.radios.stopped_by_walls
        in_sight = stopped or (self.tight.started and self._sight.is_open(record.anchor, self.tight, moved_m))
        common = self.radios.common
        followed = in_sight or (common and self._sight.is_followed_from(record.anchor, common, record.time_s))

        # Cut the set. Undo the cut if the range is a probable outlier. A range that contradicts the set is not undone.
        walked_m = max(0.0, moved_m - self._sight.pose_error_m)
        placed = AnchoredRange(record.time_s, *record.anchor, record.range_m, walked_m)
        settled = followed and self.tight.started and self.tight.rejections == 0
        before = self.value if settled and self.radios.doubts(radio, placed) else None
        read, hidden = self._read(radio, record.range_m, bounds_m)
        self.measure(record.anchor, *read, moved_m, None if in_sight else hidden)
        contradicts = self.seen is None
        if before is not None and not contradicts:
            self.tight, self.seen, _, self._walked_m = before

        # Learn from the range. If that resets the set, cut again with the new reading.
        self.radios = freed(self.tight, self.radios)
        judged = self.radios.common is not None and record.time_s >= self.radios.next_s
        middle = middle_of(self.tight) if judged else middle_to_begin(self.tight, self.radios)
        unseen = self._unseen and not followed  # else an outlier has left a false set, and no wall was passed
        spread = None if common is None else middle_of(self.tight)
        located = common is None or (spread is not None and spread.xx + spread.yy <= START_M**2)
        if self._learn(self.radios.ranged(radio, placed, contradicts, unseen, middle, bool(followed), located=located)):
            read, hidden = self._read(radio, record.range_m, bounds_m)
            self.measure(record.anchor, *read, moved_m, None if stopped else hidden)

    def _read(self, radio: str, range_m: float, bounds_m: tuple[float, float]) -> tuple[Reading, Reading]:
        """Two corrected forms of a range: for a line of sight, and for a path that may have passed a wall."""
        in_sight, hidden = (self.radios.read(radio, range_m, bounds_m, one) for one in (True, False))
        return Reading(*in_sight), Reading(*hidden)

    def _learn(self, radios: LearnedBounds) -> bool:
        """Go on with what is now known of the radios; returns whether the set has to begin again."""
        changes = self.radios.changes(radios)
        self.radios = radios
        if changes:
            self.tight = self._sight.nothing
            self.seen = None
            self._walked_m = 0.0
        return changes

    def measure(
        self,
        anchor_xy: ArrayLike,
        range_m: float,
        bound_m: float | tuple[float, float],
        /,
        moved_m: float | None = None,
        hidden: Reading | None = None,
    ) -> None:
        """Take a range into account, together with the fact that the anchor saw the person.

        The bound covers the person's motion since the measurement. So a position is excluded if it is farther than the
        bound from the anchor's visible region.

        Args:
            anchor_xy: (2,) float, where it was measured, metres.
            range_m: metres.
            bound_m: the greatest error, metres; or a pair: how far the true distance may be below and above the range.
            moved_m: how far the person can be from where they answered; as far as the bound allows if not given.
            hidden: the corrected range and its bounds if a wall was between; None if no wall can have been between.
        """
        x, y = np.asarray(anchor_xy, dtype=np.float64).tolist()
        bounds_m = bound_m if isinstance(bound_m, tuple) else (bound_m, bound_m)
        walk = self._walk
        through_walls = self.radios.through_walls
        sight_m = max(bounds_m) + (0.0 if hidden is None else HIDDEN_M)
        step = Seen(
            (x, y),
            Reading(range_m, bounds_m),
            hidden,
            max(bounds_m) if moved_m is None else moved_m,
            sight_m,
            walk if walk is not None and self._walked_m >= STRIDE_M else None,
            through_walls,
        )

        self.tight, self._unseen = self._sight.step(self.tight, step)
        accepted = self.tight.started and self.tight.rejections == 0
        self.seen = Sighting(self.tight, None if through_walls else (x, y), sight_m) if accepted else None
        self._walked_m = 0.0

    def predict(self, distance_m: float, /) -> None:
        """Let the person move by up to this distance; without effect before the first range."""
        if self._tight.started and distance_m > 0.0:
            self._moves_m += (distance_m,)
            self._walked_m += distance_m

    def hurry(self) -> None:
        """Save processor time: let the region grow through walls, unless the walk since the last range is short."""
        if self._walked_m > SHORT_WALK_M:
            self._walked_m += LONG_WALK_M

    @property
    def started(self) -> bool:
        """Whether the set has taken a range."""
        return self._tight.started

    @property
    def region(self) -> shapely.Geometry | None:
        """All feasible positions of the person's centre; None before the first range."""
        return None if (where := self.where) is None else where.shape

    @property
    def where(self) -> WalkedRegion | None:
        """The feasible region, worked out only as far as it is needed."""
        if not self._tight.started:
            return None
        walk = self._walk
        return WalkedRegion(partial(self._sight.clip, self.tight)) if walk is None else self._sight.where(*walk)

    @property
    def sketch(self) -> TargetSet | None:
        """Samples and outlines of the region, without times; None before the first range."""
        return self._sight.sketch(self._walk or self.tight) if self._tight.started else None

    @property
    def _walk(self) -> tuple[Sighting, float] | None:
        return None if self.seen is None or self._walked_m > LONG_WALK_M else (self.seen, self._walked_m)


PersonSet: TypeAlias = SightedSet | OneSidedSet
"""The feasible set of one peer: for range errors that are bounded on both sides, or only on one side."""
