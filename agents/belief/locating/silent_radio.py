"""Tells whether the person's radio has failed, or is merely out of sight.

The radio is silent in both cases. The *witnesses* are the peers that ranged the person until the last answer. The team
knows what the witnesses see, and where the person can have walked since. If hardly any of that area is hidden from all
witnesses, a witness should have got an answer. Then the radio has failed, and the person may still stand in front of a
robot that gets no range. If the signal passes walls and has unlimited reach, every silence is a failure. The signal of
a worn tag fades with walls and distance. So a silent tag counts as failed only if it was near a radio, with no ceiling
between them. On stairs that turn, a few metres of walking put a ceiling between tag and radio. So the tag no longer
counts as failed while the barometers put the person at the far end of such stairs.

A robot that nobody hears may be cut off because its own radio sends nothing. Its lack of ranges then does not prove
that the person is hidden. So that robot relies on the ranges of the other peers, if they have any. If it has lost all
its links at the moment of its last range, it may be *mute*: it cannot tell a corner from a failure of its own radio.

Ranges also end when the peers that measured them are cut off. That happens when the robot next to the person hurries
through a door. Such silence says nothing of the person's radio, and the robots behind have to drive on to close the
gap.

A wall that no map has, such as a closed door, looks like a failure. So a failure is assumed only for :data:`FAILED_S`.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Sequence
from typing import Final, TypeAlias

import numpy as np
import shapely

from agents.belief.locating.shared_estimate import SharedEstimate
from agents.core.briefing import Ranging
from agents.core.radio import Radio
from planning.building import Building
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside
from planning.environment.tiles import Tile, tile_around
from planning.environment.visible_region import visible_region
from planning.space import Space
from planning.unfolding import Unfolding
from protocol.messages import Point

FAILED_S: Final = 30.0
"""A radio that fell silent in line of sight is assumed to have failed for this long."""

GONE_S: Final = 1.0
"""The team waits this long after the last range before it checks whether the witnesses are cut off. A peer that is
still linked has reported by then."""

HIDDEN_M2: Final = 0.01
"""A hidden area of at least this size explains the silence, m². The size is small on purpose. A person who walks round
a corner is in the first bit of the region that becomes hidden, even if all the rest is in sight."""

NEAR_M: Final = 4.0
"""Up to this distance, a worn tag loses hardly any answers in line of sight, and few through a wall."""

HiddenGround: TypeAlias = Callable[[Point, Tile], shapely.Geometry]
"""A position and a tile → where in that tile the person may be hidden from the position."""


class SilentRadio:
    """Judges the silence of the person's radio, for one robot.

    Args:
        ranging: has the rate of ranges.
        radio: says how far ranges reach.
        name: of this robot.
        hidden: returns the function that gives the hidden area on the present map.
        floor: returns the present map, without the walls that are in doubt.
        estimate: knows who ranged the person, and when.
        place_of: returns where another peer was last; None if that is unknown.
        is_heard: says whether the team hears this robot at a time.
        building: None on a single floor.
        heights_m: returns the lowest and the highest elevation that the barometers allow at a time; None without any.
        reported_s: returns when another peer has last reported.
        is_swayed: says whether the person's likeliest position may be based on wrongly detected footsteps. That
            position is then not used to explain a silence.
        last_report_s: returns when this robot has last got a report of any other peer.
    """

    def __init__(
        self,
        ranging: Ranging,
        radio: Radio,
        name: str,
        hidden: Callable[[], HiddenGround],
        floor: Callable[[], Environment],
        estimate: SharedEstimate,
        place_of: Callable[[str], Point | None],
        is_heard: Callable[[float], bool] = lambda _: True,
        building: Building | None = None,
        heights_m: Callable[[float], tuple[float, float]] | None = None,
        reported_s: Callable[[str], float] = lambda _: math.inf,
        is_swayed: Callable[[], bool] = lambda: False,
        last_report_s: Callable[[], float] = lambda: math.inf,
    ) -> None:
        self._last_report_s = last_report_s
        self._reported_s = reported_s
        self._is_swayed = is_swayed
        self._is_heard = is_heard
        self._building = building
        self._heights_m = heights_m
        self._name = name
        self._estimate = estimate
        self._place_of = place_of
        self._reach_m = radio.planned_reach_m
        self._unseen_s = 2.0 / ranging.rate_hz
        self._has_tag = ranging.tag is not None
        self._hidden = hidden
        self._floor = floor
        self._failed = False
        self._judged: tuple[float, HiddenGround] | None = None
        """The time of the last range and the map, as they were when the silence was last judged."""
        self._turning_m: tuple[float, float] | None = None
        """The elevations of both ends of the turning stairs on which the tag fell silent. The end near the radios comes
        first. None if the tag did not fall silent on such stairs."""

    def has_failed(self, position: Point, now_s: float) -> bool:
        """Whether the radio has failed. This is judged once the team has had no range for two ranging periods.

        Args:
            position: where this robot is.
            now_s: the present time.

        Complexity: once for each silence, a polygon of what is seen for each peer that ranged the person.
        """
        newest_s = self._estimate.newest_s
        if now_s - newest_s <= self._unseen_s:
            return not self._is_heard(now_s) and not self._estimate.sees(now_s)
        if now_s - newest_s > FAILED_S:
            return False

        if self._judged != (newest_s, self._hidden()):  # another revision of the map may explain the silence
            self._judged = newest_s, self._hidden()
            self._failed = self._judge(position, newest_s, now_s)
        return self._failed and not self._has_passed_turn(now_s) and not self._lacks_witness(newest_s, now_s)

    def may_be_mute(self, now_s: float) -> bool:
        """Whether this robot has lately lost its ranges and all its links at the same moment, and is still unheard."""
        newest_s = self._estimate.newest_s
        if not self._unseen_s < now_s - newest_s <= FAILED_S or self._is_heard(now_s):
            return False
        return self._name in self._estimate.seen_by(newest_s) and abs(self._last_report_s() - newest_s) < self._unseen_s

    def _lacks_witness(self, newest_s: float, now_s: float) -> bool:
        """Whether all witnesses have stopped reporting within two ranging periods of the last range."""
        if now_s <= newest_s + GONE_S or not self._is_heard(now_s):
            return False
        witnesses = self._estimate.seen_by(newest_s)
        is_gone = [name != self._name and self._reported_s(name) < newest_s + self._unseen_s for name in witnesses]
        return bool(is_gone) and all(is_gone)

    def _judge(self, position: Point, newest_s: float, now_s: float) -> bool:
        """Whether the person should have answered since the last range, at ``newest_s``."""
        if self._has_tag:
            near = [
                latest.anchor
                for latest in self._estimate.latest(newest_s, self._unseen_s).ranges
                if latest.range_m < NEAR_M
            ]
            near = [anchor for anchor in near if not self._is_beyond_ceiling(anchor, now_s)]
            self._turning_m = self._find_turning_m(near, now_s)
            return bool(near)

        state = self._estimate.state_at(now_s)
        if state.region is None:
            return False
        if state.radios.through_walls and not state.radios.distrusted and self._reach_m == math.inf:
            return True

        witnesses = self._estimate.seen_by(newest_s)
        anchors = self._estimate.latest(newest_s, self._unseen_s).anchors
        places = (position if name == self._name else self._place_of(name) for name in witnesses)
        region = _drop_mirror_images(state.region, anchors, self._floor())
        hidden = self._find_hidden(region, [place for place in places if place is not None])
        return bool(shapely.area(hidden) < HIDDEN_M2)

    def _is_beyond_ceiling(self, anchor: Point, now_s: float) -> bool:
        """Whether the person is probably on another level than ``anchor``, and far from ``anchor`` on foot."""
        if (building := self._building) is None or (position := self._find_likeliest(now_s)) is None:
            return False
        around = Unfolding(building, anchor)
        return not Space.of(building).share_level(position, anchor) and bool(
            around.walks_m(np.array([position]))[0] > NEAR_M
        )

    def _find_turning_m(self, anchors: list[Point], now_s: float) -> tuple[float, float] | None:
        """The elevations of both ends of the turning stairs that the person is probably on; None if on no such stairs.

        The end near the anchors comes first.
        """
        if (building := self._building) is None or (position := self._find_likeliest(now_s)) is None:
            return None
        return building.turning_ends_m(position, anchors)

    def _find_likeliest(self, now_s: float) -> Point | None:
        target = None if self._is_swayed() else self._estimate.target(now_s)
        return None if target is None else self._estimate.position_in(target)

    def _has_passed_turn(self, now_s: float) -> bool:
        """Whether the tag fell silent on turning stairs, and the barometers now allow only their far end."""
        if self._turning_m is None or self._heights_m is None:
            return False
        near_m, far_m = self._turning_m
        low_m, high_m = self._heights_m(now_s)
        return low_m <= far_m <= high_m and not low_m <= near_m <= high_m

    def _find_hidden(self, region: shapely.Geometry, places: Iterable[Point]) -> shapely.Geometry:
        """The part of a region that no radio at ``places`` surely sees and reaches."""
        hidden = region
        for place in places:
            unheard = self._hidden()(place, tile_around(region))
            if self._reach_m < math.inf:
                unheard = shapely.union(unheard, shapely.difference(region, shapely.Point(place).buffer(self._reach_m)))
            hidden = shapely.intersection(hidden, unheard)
        return hidden


def _drop_mirror_images(region: shapely.Geometry, anchors: Sequence[Point], floor: Environment) -> shapely.Geometry:
    """The pieces of a region in which radios at ``anchors`` can have ranged the person; all of it if there are none.

    Radios in one line leave a mirror image of the person, which may lie behind a wall. A grazing line of sight suffices
    for a range, so a piece counts as soon as the map shows any of it to a radio.
    """
    pieces = shapely.get_parts(region)
    views = [visible_region(floor, (x, y)) for x, y in pulled_inside(floor, np.reshape(anchors, (-1, 2))).tolist()]
    is_seen = shapely.intersects(pieces[:, None], views).any(axis=1)
    return shapely.union_all(pieces[is_seen]) if is_seen.any() else region
