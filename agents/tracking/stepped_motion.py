"""How particles move by the person's steps.

A particle turns the reported steps by its own offset, and stretches them by its own stride. Both wander slowly, and
slip for a few steps at a time. The phone may turn while the person does not, so at each turn some particles walk
straight on. A particle that meets a wall steps aside into a door, or slides along the wall, and loses weight for
either. So a cloud that is a little off still finds a narrow door.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.tracking.track import Gait, ParticleTrack
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside

STRIDE_SPREAD: Final = 0.12
"""Standard deviation of the stride between people, as a share."""

STRIDE_WANDERS: Final = 0.012
OFFSET_WANDERS_RAD: Final = 0.02
"""Standard deviations of the changes of the stride and of the offset within a metre."""

ALONG_M: Final = 0.17
ACROSS_M: Final = 0.15
"""Standard deviations of the error that a metre of steps adds, along them and across them."""

SLIPS: Final = (0.12, 0.17)
SLIPS_M: Final = 4.0
"""Standard deviations of the errors that stay alike over this distance: of the steps' length as a share, and of their
direction in radians. A hand that swings aside for some steps has not turned the phone for good."""

SWAYS_M: Final = 0.07
"""Standard deviation of how far a person shifts within a second, without a step."""

FALSE_SHARE: Final = 0.025
"""The chance that the steps of a moment are false, and also that as many were missed."""

TURN_RAD: Final = 0.4
HEADINGS: Final = 4
"""The phone has turned if its direction differs by this angle from one of so many before."""

TURNED_IN_HAND: Final = 0.01
"""The chance that only the phone has turned, at each moment of a turn."""

TRIED_SHARE: Final = 0.08
"""So many particles try that, each with a lesser weight. Fewer would not find their way afterwards."""

NORTH_RAD: Final = 0.2
"""Standard deviation of the direction of a walk by a compass, if the phone points ahead."""

AHEAD_SHARE: Final = 0.9
"""The chance that it does. The person reads the advice on it."""

TRIED_AHEAD: Final = 0.4
"""Only this share of the particles begins with a phone that points ahead, each with a greater weight. The others have
all directions to cover, as a phone at the ear or in a pocket may point anywhere."""

WALL_M: Final = 0.35
"""A particle loses its weight to 1/e by walking so far straight into a wall. At an angle, that goes with the square of
the sine. People steer along walls, and a greater loss for grazing would favour every hall over the right corridor."""

DOOR_M: Final = 0.65
"""A particle loses its weight to 1/e by stepping so far aside to an opening. People aim at doors; particles do not."""

OPENING_M: Final = 1.0
"""An opening lets a particle walk on for so far."""

STEEP_RAD: Final = math.radians(35.0)
"""A particle looks for an opening if it would have to slide off by more than this angle."""

CORRIDOR_M: Final = 2.0
CORRIDOR_PER_M: Final = 0.15
"""A particle that has walls within this distance on both sides gains so much log-likelihood for each metre. A corridor
explains why a person keeps their heading, and a hall does not. Otherwise walls would drive all weight into halls."""

PIECE_M: Final = 0.5
"""Particles go straight for at most this distance, which is less than the overlap of two levels."""

TREAD_SHARE: Final = 0.45
"""As seen from above, a step on stairs has this share of its usual length: a tread is about 0.3 m deep."""

RIDES_S: Final = 10.0
"""Mean time until a particle in the cabin of a lift is on another storey."""

_SLIDES_RAD: Final[Floats] = np.radians([10.0, -10.0, 25.0, -25.0, 45.0, -45.0, 70.0, -70.0])
_ASIDE_M: Final[Floats] = np.array([0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.25, -1.25])


class Walked(NamedTuple):
    """What the person's steps tell of the time from one moment to the next."""

    path_m: Floats | None
    """(t, 2): positions in the phone's frame, at even times; None if the phone has given no readings."""
    is_regripped: bool = False
    """Whether the direction of that frame has become uncertain."""
    ahead_rad: float | None = None
    """The offset of a phone that points ahead; None unless it has a compass and the map's north is known."""


def draw_strides(number: int, chance: np.random.Generator) -> Floats:
    """The strides (n,) of people of whom nothing is known."""
    return np.asarray(np.exp(chance.normal(0.0, STRIDE_SPREAD, number)))


def draw_offsets_rad(
    number: int, ahead_rad: float | None, chance: np.random.Generator, ahead_share: float = AHEAD_SHARE
) -> tuple[Floats, Bools]:
    """The offsets (n,) of phones of which nothing is known, and which (n,) of them need not point ahead.

    ``ahead_rad`` is the offset of a phone that points ahead. If it is None, no offset is preferred or marked.
    """
    anyhow_rad = chance.uniform(-np.pi, np.pi, number)
    if ahead_rad is None:
        return anyhow_rad, np.zeros(number, np.bool_)

    is_askew = chance.random(number) >= ahead_share
    return np.where(is_askew, anyhow_rad, chance.normal(ahead_rad, NORTH_RAD, number)), is_askew


class SteppedMotion:
    """Moves particles on one map.

    Args:
        room: where the centre of the person can be.
    """

    def __init__(self, room: Environment) -> None:
        self._room = room
        self._space = room.space
        lifts = () if room.building is None else room.building.lifts
        self._lifts = [room.building.cabins(lift) for lift in lifts if room.building is not None]

    def move(
        self, before: ParticleTrack, gait: Gait, walked: Walked, lasts_s: float, chance: np.random.Generator
    ) -> tuple[Floats, Floats, Floats, Gait]:
        """The particles' positions (n, t, 2), last velocities (n, 2), log-likelihood (n,) by the walls, and gait."""
        assert walked.path_m is not None
        number = len(before.places)
        legs = np.diff(walked.path_m @ (1.0, 1.0j))
        places = [pulled_inside(self._room, self._ride(before.places, lasts_s, chance))]
        fit = np.zeros(number)
        gait = replace(gait, is_regripped=gait.is_regripped or walked.is_regripped)
        factors = np.zeros(number, np.complex128)
        if (walked_m := float(np.abs(legs).sum())) > 0.0:
            gait = _follow_phone(gait, float(np.angle(legs.sum())), walked_m, walked.ahead_rad, chance)
            errors = chance.normal(size=(number, 2)) @ (ALONG_M, 1.0j * ACROSS_M) / math.sqrt(max(walked_m, PIECE_M))
            factors = gait.strides * (1.0 + errors) * np.exp(1j * gait.offsets_rad + gait.slips @ (1.0, 1.0j))
            factors *= chance.choice(3, number, p=(FALSE_SHARE, 1.0 - 2.0 * FALSE_SHARE, FALSE_SHARE))
        sways = chance.normal(size=(number, 2)) @ (1.0, 1.0j) * SWAYS_M * math.sqrt(lasts_s) / len(legs)
        for leg in legs:
            moves = leg * factors * np.where(self._space.are_on_steps(places[-1]), TREAD_SHARE, 1.0) + sways
            ends, lost_m = self._slide(places[-1], moves)
            places.append(self._space.settle_all(ends))
            fit -= lost_m / (WALL_M * gait.strides) * (leg != 0.0)  # else walls would favour short strides
        if walked_m > 0.0:
            fit += (
                CORRIDOR_PER_M * walked_m * self._are_in_corridor(places[-1], np.angle(legs.sum()) + gait.offsets_rad)
            )
        velocities = legs[-1] * len(legs) / lasts_s * gait.strides * np.exp(1j * gait.offsets_rad)
        return np.stack(places, axis=1), _pairs(velocities), fit, gait

    def _slide(self, starts: Floats, moves: NDArray[np.complex128]) -> tuple[Floats, Floats]:
        """Where some moves (n,) from positions (n, 2) end, and how far (n,) they count as leading into a wall."""
        ends = starts + _pairs(moves)
        lost_m = np.zeros(len(starts))
        rows = np.flatnonzero(~np.asarray(self._room.line_of_sight(starts, ends)))
        slides = moves[rows, None] * np.cos(_SLIDES_RAD) * np.exp(1j * _SLIDES_RAD)
        tried = starts[rows, None] + _pairs(slides)
        is_free = self._room.line_of_sight(starts[rows].repeat(len(_SLIDES_RAD), axis=0), tried.reshape(-1, 2))
        by_slide: Bools = np.reshape(is_free, slides.shape)
        first = by_slide.argmax(axis=1)
        slid = np.asarray(by_slide.any(axis=1))
        ends[rows] = np.where(slid[:, None], tried[np.arange(len(rows)), first], starts[rows])
        lost_m[rows] = np.abs(moves[rows]) * np.where(slid, np.sin(_SLIDES_RAD[first]) ** 2, 1.0)
        rows = rows[(~slid | (np.abs(_SLIDES_RAD[first]) > STEEP_RAD)) & (np.abs(moves[rows]) > SWAYS_M)]
        aside = self._find_openings(starts[rows], moves[rows] / np.abs(moves[rows]))
        rows = rows[aside != 0.0]
        aside = aside[aside != 0.0]
        ends[rows] = starts[rows] + _pairs(aside + moves[rows])
        lost_m[rows] = np.abs(aside) * WALL_M / DOOR_M
        return ends, lost_m

    def _find_openings(self, starts: Floats, aheads: NDArray[np.complex128]) -> NDArray[np.complex128]:
        """The shortest steps aside (n,) from positions (n, 2) after which some directions (n,) are free; 0: none."""
        asides = 1.0j * aheads[:, None] * _ASIDE_M
        besides = (starts[:, None] + _pairs(asides)).reshape(-1, 2)
        beyonds = besides + _pairs(OPENING_M * aheads.repeat(len(_ASIDE_M)))
        is_free = np.asarray(self._room.line_of_sight(starts.repeat(len(_ASIDE_M), axis=0), besides))
        is_free[is_free] = self._room.line_of_sight(besides[is_free], beyonds[is_free])
        is_free = is_free.reshape(asides.shape)
        return np.where(is_free.any(axis=1), asides[np.arange(len(starts)), is_free.argmax(axis=1)], 0.0)

    def _are_in_corridor(self, places: Floats, headings_rad: Floats) -> Bools:
        aside = _pairs(CORRIDOR_M * 1.0j * np.exp(1j * headings_rad))
        left, right = (np.asarray(self._room.line_of_sight(places, end)) for end in (places + aside, places - aside))
        return np.asarray(~left & ~right)

    def _ride(self, places: Floats, lasts_s: float, chance: np.random.Generator) -> Floats:
        """Positions (n, 2) with some of those in a lift taken to another of its storeys."""
        for cabins in self._lifts:
            is_in = np.any([shapely.contains_xy(cabin, *places.T) for cabin in cabins], axis=0)
            rides = is_in & (chance.random(len(places)) < lasts_s / RIDES_S)
            corners = np.array([cabin.bounds[:2] for cabin in cabins])[chance.integers(len(cabins), size=len(places))]
            places = np.where(rides[:, None], self._space.project_all(places, corners), places)
        return places


def _follow_phone(
    gait: Gait, heading_rad: float, walked_m: float, ahead_rad: float | None, chance: np.random.Generator
) -> Gait:
    """The gait after some steps in a direction of the phone's frame."""
    number = len(gait.strides)
    spread = math.sqrt(walked_m)
    offsets_rad = gait.offsets_rad + chance.normal(0.0, OFFSET_WANDERS_RAD * spread, number)
    log_weights = gait.log_weights
    before_rad = np.array(gait.headings_rad or (heading_rad,))
    turns_rad = np.angle(np.exp(1j * (heading_rad - chance.choice(before_rad, number))))
    if gait.is_regripped:
        # The phone points as before, or the person walks on as before, or neither.
        drawn_rad, is_askew = draw_offsets_rad(number, ahead_rad, chance, TRIED_AHEAD)
        cases = chance.integers(3, size=number) if gait.headings_rad else np.full(number, 2)
        offsets_rad = np.choose(cases, [offsets_rad, offsets_rad - turns_rad, drawn_rad])

        is_drawn = cases == 2
        gait = replace(gait, is_askew=np.where(is_drawn, is_askew, gait.is_askew))
        if ahead_rad is not None:
            weights = np.where(is_askew, (1.0 - AHEAD_SHARE) / (1.0 - TRIED_AHEAD), AHEAD_SHARE / TRIED_AHEAD)
            log_weights = log_weights + is_drawn * np.log(weights)
    else:
        goes_on = (np.abs(turns_rad) > TURN_RAD) & (chance.random(number) < TRIED_SHARE)
        offsets_rad = offsets_rad - goes_on * turns_rad
        log_weights = log_weights + goes_on * math.log(TURNED_IN_HAND / TRIED_SHARE)
    # A stride wanders, but stays that of a person.
    kept = 1.0 - 0.5 * walked_m * (STRIDE_WANDERS / STRIDE_SPREAD) ** 2
    strides = gait.strides**kept * np.exp(chance.normal(0.0, STRIDE_WANDERS * spread, number))
    lasting = math.exp(-walked_m / SLIPS_M)
    slips = lasting * gait.slips + math.sqrt(1.0 - lasting**2) * chance.normal(0.0, SLIPS, (number, 2))
    headings_rad = (heading_rad,) if gait.is_regripped else (*gait.headings_rad[1 - HEADINGS :], heading_rad)
    return replace(
        gait,
        offsets_rad=offsets_rad,
        strides=strides,
        log_weights=log_weights,
        headings_rad=headings_rad,
        slips=slips,
        is_regripped=False,
    )


def _pairs(numbers: NDArray[np.complex128]) -> Floats:
    return np.stack([numbers.real, numbers.imag], axis=-1)
