"""The motion model of the particle filter for a person whose phone reports their steps.

The phone reports a path in its own frame. Each particle rotates that path by its own heading *offset*, and scales it by
its own *stride*. Both drift slowly. A *slip* is a further error of length and direction, which lasts for a few steps.
With vectors as complex numbers, a particle moves for each straight ``leg`` of the path by::

    move = leg · stride · (1 + error) · exp(i offset + slip) · count + sway

``error`` and ``sway`` are white Gaussian noise. ``count`` is 1, or rarely 0 or 2, for false or missed steps. On stairs
the leg is shorter. After a distance of d metres, with N(σ) for Gaussian noise::

    offset ← offset + N(OFFSET_DRIFT_RAD √d)
    log stride ← kept · log stride + N(STRIDE_DRIFT √d),     kept = 1 − ½ d (STRIDE_DRIFT / STRIDE_SPREAD)²
    slip ← lasting · slip + √(1 − lasting²) N(SLIP_SPREADS),  lasting = exp(−d / SLIP_DISTANCE_M)

The phone may turn while the person does not, so at each turn some particles walk straight on. A particle that meets a
wall steps aside into a door, or slides along the wall, and loses weight for either. So a cloud of particles that is a
little off still finds a narrow door. The log-likelihood by the walls is::

    fit = −Σ lost_m / (WALL_M · stride) + CORRIDOR_PER_M · d · [the particle is in a corridor]

``lost_m`` is the part of each move that counts as leading into a wall.
"""

from __future__ import annotations

import math
from dataclasses import replace
from typing import Final, NamedTuple

import numpy as np
import shapely
from numpy.typing import NDArray

from agents.belief.tracking.track import Gait, ParticleTrack
from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.certain_sight import pulled_inside

STRIDE_SPREAD: Final = 0.12
"""Standard deviation of the logarithm of the stride, between people."""

STRIDE_DRIFT: Final = 0.012
"""Standard deviation of the change of the stride's logarithm within one metre."""

OFFSET_DRIFT_RAD: Final = 0.02
"""Standard deviation of the change of the heading offset within one metre."""

ALONG_M: Final = 0.17
"""Standard deviation of the error that one metre of steps adds along their direction."""

ACROSS_M: Final = 0.15
"""Standard deviation of the error that one metre of steps adds across their direction."""

SLIP_SPREADS: Final = (0.12, 0.17)
"""Standard deviations of a slip: of the steps' length as a share, and of their direction in radians. A hand that swings
aside for some steps causes a slip, but no lasting change of the offset."""

SLIP_DISTANCE_M: Final = 4.0
"""Distance over which the correlation of a slip falls to 1/e."""

SWAYS_M: Final = 0.07
"""Standard deviation of how far a person shifts within a second, without a step."""

FALSE_SHARE: Final = 0.025
"""Probability that the person did not take the steps that are reported for one update. With the same probability, the
person took twice as many steps as reported."""

TURN_RAD: Final = 0.4
"""The phone has turned if its heading differs by more than this angle from a recent heading."""

KEPT_HEADINGS: Final = 4
"""Number of recent headings that are kept. Each particle compares the present heading with a random one of them."""

TURNED_IN_HAND_SHARE: Final = 0.01
"""Probability that only the phone has turned, and not the person, at each update during a turn."""

TRIED_TURN_SHARE: Final = 0.08
"""Share of the particles that assume that only the phone has turned. This share exceeds the true probability, so each
of these particles gets a lower weight. Fewer particles could not follow the person afterwards."""

NORTH_RAD: Final = 0.2
"""Standard deviation of the walking direction that a compass gives, if the phone points ahead."""

AHEAD_SHARE: Final = 0.9
"""Probability that the phone points ahead. It is high, because the person reads the advice on the phone."""

TRIED_AHEAD_SHARE: Final = 0.4
"""Share of the particles that begin with a phone that points ahead. This share is below the true probability, so each
of these particles gets a greater weight. The other particles must cover all directions, as a phone at the ear or in a
pocket may point anywhere."""

WALL_M: Final = 0.35
"""A particle's weight falls to 1/e if its steps lead this far straight into a wall. At an angle to the wall, the loss
scales with the squared sine. People walk along walls, and a greater loss for grazing would favour every hall over the
right corridor."""

DOOR_M: Final = 0.65
"""A particle's weight falls to 1/e if it has to step this far sideways to reach an opening. People aim at doors, but
particles do not."""

OPENING_M: Final = 1.0
"""A gap in a wall counts as an opening if a particle has this much free distance ahead after its sidestep."""

STEEP_RAD: Final = math.radians(35.0)
"""A particle looks for an opening if it would have to slide off by more than this angle."""

CORRIDOR_M: Final = 2.0
"""A particle is in a corridor if it has walls within this distance on both sides."""

CORRIDOR_PER_M: Final = 0.15
"""Log-likelihood that a particle gains for each metre in a corridor. A corridor explains why a person keeps their
heading, and a hall does not. Without this gain, the losses at walls would drive all weight into halls."""

PIECE_M: Final = 0.5
"""Greatest length of a straight leg of the reported path. It is less than the overlap of two levels of a building."""

TREAD_SHARE: Final = 0.45
"""As seen from above, a step on stairs has this share of its usual length: a tread is about 0.3 m deep."""

LIFT_RIDE_S: Final = 10.0
"""Mean time until a particle in the cabin of a lift is on another storey."""

_SLIDES_RAD: Final[Floats] = np.radians([10.0, -10.0, 25.0, -25.0, 45.0, -45.0, 70.0, -70.0])
"""Angles by which a blocked particle tries to slide off a wall, in the order of preference."""

_ASIDE_M: Final[Floats] = np.array([0.3, -0.3, 0.6, -0.6, 0.9, -0.9, 1.25, -1.25])
"""Sidesteps by which a blocked particle looks for an opening, in the order of preference; positive is left."""


class Walked(NamedTuple):
    """The person's steps during one update of the filter."""

    path_m: Floats | None
    """(t, 2): positions in the phone's frame, at evenly spaced times; None if the phone has given no readings."""
    is_regripped: bool = False
    """Whether the direction of the phone's frame has become uncertain, for example after a change of grip."""
    ahead_rad: float | None = None
    """The heading offset of a phone that points ahead; None unless it has a compass and the map's north is known."""


def draw_strides(number: int, chance: np.random.Generator) -> Floats:
    """Draw strides (n,) from the prior, as multiples of the reported length of a step."""
    return np.asarray(np.exp(chance.normal(0.0, STRIDE_SPREAD, number)))


def draw_offsets_rad(
    number: int, ahead_rad: float | None, chance: np.random.Generator, ahead_share: float = AHEAD_SHARE
) -> tuple[Floats, Bools]:
    """Draw heading offsets (n,) from the prior, and mark (n,) the *askew* ones, which may point in any direction.

    ``ahead_rad`` is the offset of a phone that points ahead. If it is None, all offsets are uniform and none is marked.
    """
    anyhow_rad = chance.uniform(-np.pi, np.pi, number)
    if ahead_rad is None:
        return anyhow_rad, np.zeros(number, np.bool_)

    is_askew = chance.random(number) >= ahead_share
    return np.where(is_askew, anyhow_rad, chance.normal(ahead_rad, NORTH_RAD, number)), is_askew


class SteppedMotion:
    """Moves particles by the person's steps, on one map.

    Args:
        room: the free space for the centre of the person.
    """

    def __init__(self, room: Environment) -> None:
        self._room = room
        self._space = room.space
        lifts = () if room.building is None else room.building.lifts
        self._lifts = [room.building.cabins(lift) for lift in lifts if room.building is not None]

    def move(
        self, before: ParticleTrack, gait: Gait, walked: Walked, lasts_s: float, chance: np.random.Generator
    ) -> tuple[Floats, Floats, Floats, Gait]:
        """Move the particles by the steps of one update, which lasts ``lasts_s``.

        Returns:
            The positions (n, t, 2), the last velocities (n, 2), the log-likelihood (n,) by the walls, and the new gait.
        """
        assert walked.path_m is not None
        number = len(before.places)
        legs = np.diff(walked.path_m @ (1.0, 1.0j))
        places = [pulled_inside(self._room, self._ride(before.places, lasts_s, chance))]
        fit = np.zeros(number)
        gait = replace(gait, is_regripped=gait.is_regripped or walked.is_regripped)

        # Each particle turns and scales the legs by its own complex factor.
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
            in_corridor = self._are_in_corridor(places[-1], np.angle(legs.sum()) + gait.offsets_rad)
            fit += CORRIDOR_PER_M * walked_m * in_corridor

        velocities = legs[-1] * len(legs) / lasts_s * gait.strides * np.exp(1j * gait.offsets_rad)
        return np.stack(places, axis=1), _pairs(velocities), fit, gait

    def _slide(self, starts: Floats, moves: NDArray[np.complex128]) -> tuple[Floats, Floats]:
        """The ends (n, 2) of moves (n,) from ``starts``, and the distance (n,) that counts as leading into a wall."""
        ends = starts + _pairs(moves)
        lost_m = np.zeros(len(starts))

        # A blocked particle slides off by the smallest angle that is free, or else stays.
        rows = np.flatnonzero(~np.asarray(self._room.line_of_sight(starts, ends)))
        slides = moves[rows, None] * np.cos(_SLIDES_RAD) * np.exp(1j * _SLIDES_RAD)
        tried = starts[rows, None] + _pairs(slides)
        is_free = self._room.line_of_sight(starts[rows].repeat(len(_SLIDES_RAD), axis=0), tried.reshape(-1, 2))
        by_slide: Bools = np.reshape(is_free, slides.shape)
        first = by_slide.argmax(axis=1)
        slid = np.asarray(by_slide.any(axis=1))
        ends[rows] = np.where(slid[:, None], tried[np.arange(len(rows)), first], starts[rows])
        lost_m[rows] = np.abs(moves[rows]) * np.where(slid, np.sin(_SLIDES_RAD[first]) ** 2, 1.0)

        # A particle that walks steeply into a wall takes an opening beside it instead, if there is one.
        is_steep = ~slid | (np.abs(_SLIDES_RAD[first]) > STEEP_RAD)
        is_walking = np.abs(moves[rows]) > SWAYS_M
        rows = rows[is_steep & is_walking]
        aside = self._find_openings(starts[rows], moves[rows] / np.abs(moves[rows]))
        rows = rows[aside != 0.0]
        aside = aside[aside != 0.0]
        ends[rows] = starts[rows] + _pairs(aside + moves[rows])
        lost_m[rows] = np.abs(aside) * WALL_M / DOOR_M
        return ends, lost_m

    def _find_openings(self, starts: Floats, aheads: NDArray[np.complex128]) -> NDArray[np.complex128]:
        """For each start (n, 2), the shortest sidestep that frees its unit direction in ``aheads``; 0 if none does."""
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
        """The positions (n, 2) after some of the particles in a lift have moved to a random storey of that lift."""
        for cabins in self._lifts:
            is_in = np.any([shapely.contains_xy(cabin, *places.T) for cabin in cabins], axis=0)
            rides = is_in & (chance.random(len(places)) < lasts_s / LIFT_RIDE_S)
            corners = np.array([cabin.bounds[:2] for cabin in cabins])[chance.integers(len(cabins), size=len(places))]
            places = np.where(rides[:, None], self._space.project_all(places, corners), places)
        return places


def _follow_phone(
    gait: Gait, heading_rad: float, walked_m: float, ahead_rad: float | None, chance: np.random.Generator
) -> Gait:
    """Update the offsets, strides and slips for ``walked_m`` of steps towards ``heading_rad`` in the phone's frame."""
    number = len(gait.strides)
    spread = math.sqrt(walked_m)
    offsets_rad = gait.offsets_rad + chance.normal(0.0, OFFSET_DRIFT_RAD * spread, number)
    log_weights = gait.log_weights
    before_rad = np.array(gait.headings_rad or (heading_rad,))
    turns_rad = np.angle(np.exp(1j * (heading_rad - chance.choice(before_rad, number))))

    if gait.is_regripped:
        # Three cases: the offset is unchanged, or the person has kept their heading, or the offset is drawn anew.
        drawn_rad, is_askew = draw_offsets_rad(number, ahead_rad, chance, TRIED_AHEAD_SHARE)
        cases = chance.integers(3, size=number) if gait.headings_rad else np.full(number, 2)
        offsets_rad = np.choose(cases, [offsets_rad, offsets_rad - turns_rad, drawn_rad])

        is_drawn = cases == 2
        gait = replace(gait, is_askew=np.where(is_drawn, is_askew, gait.is_askew))
        if ahead_rad is not None:
            weights = np.where(
                is_askew, (1.0 - AHEAD_SHARE) / (1.0 - TRIED_AHEAD_SHARE), AHEAD_SHARE / TRIED_AHEAD_SHARE
            )
            log_weights = log_weights + is_drawn * np.log(weights)
    else:
        # At a turn, some particles assume that only the phone has turned.
        goes_on = (np.abs(turns_rad) > TURN_RAD) & (chance.random(number) < TRIED_TURN_SHARE)
        offsets_rad = offsets_rad - goes_on * turns_rad
        log_weights = log_weights + goes_on * math.log(TURNED_IN_HAND_SHARE / TRIED_TURN_SHARE)

    # The stride drifts, but is pulled towards 1 so that its spread stays STRIDE_SPREAD.
    kept = 1.0 - 0.5 * walked_m * (STRIDE_DRIFT / STRIDE_SPREAD) ** 2
    strides = gait.strides**kept * np.exp(chance.normal(0.0, STRIDE_DRIFT * spread, number))
    lasting = math.exp(-walked_m / SLIP_DISTANCE_M)
    slips = lasting * gait.slips + math.sqrt(1.0 - lasting**2) * chance.normal(0.0, SLIP_SPREADS, (number, 2))

    headings_rad = (heading_rad,) if gait.is_regripped else (*gait.headings_rad[1 - KEPT_HEADINGS :], heading_rad)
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
    """Complex numbers (...) as vectors (..., 2)."""
    return np.array(numbers[..., None], order="C").view(np.float64)
