"""The track: the likely positions and velocities of a person as particles, and the path that they have walked.

:mod:`agents.belief.tracking.particle_filter` estimates the track. It only tells the team where to go, and no safety
guarantee rests on it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Ints
from planning.segments import measure_from
from protocol.messages import Point

PARTICLES: Final = 400
"""Number of particles of the track that planners and robots read."""


class Footprint(NamedTuple):
    """A past position of the track, with its time."""

    time_s: float
    """Mission time. In a track's footprints, it is shifted later by the duration of all rests since then."""
    place: Point
    """Metres, map frame."""


class RadioBias(NamedTuple):
    """What n particles remember of one radio's last range to a worn tag (:mod:`agents.belief.tracking.range_bias`)."""

    time_s: float
    anchor: Point
    """The radio's position at that range; metres, map frame."""
    errors_m: Floats
    """(n,): the range minus each particle's distance from the radio."""
    densities: Floats
    """(n,), 1/m: the probability density of each error; 0 for a particle that remembers no range."""

    def of_rows(self, rows: Ints) -> RadioBias:
        """The biases of the particles in ``rows``."""
        return self._replace(errors_m=self.errors_m[rows], densities=self.densities[rows])

    def with_fresh(self, number: int) -> RadioBias:
        """These biases, followed by ``number`` fresh particles that remember no range."""
        nothing = np.zeros(number)
        return self._replace(
            errors_m=np.concatenate([self.errors_m, nothing]), densities=np.concatenate([self.densities, nothing])
        )


@dataclass(frozen=True, eq=False)
class Gait:
    """The state that n particles need to move by the person's steps (:mod:`agents.belief.tracking.stepped_motion`)."""

    offsets_rad: Floats
    """(n,): the heading offset, which turns a direction in the phone's frame into the walking direction on the map."""
    strides: Floats
    """(n,): the length of the person's steps, as a multiple of the reported length."""
    slips: Floats
    """(n, 2): short-lived errors of the last steps: of the logarithm of their length, and of their direction in
    radians."""
    log_weights: Floats
    """(n,): the logarithm of each particle's weight. The weights differ, so that an unlikely hypothesis survives until
    it is needed."""
    trails: Floats
    """(n, k, 2), metres: the last positions of each particle, a few steps apart, the oldest first."""
    path: tuple[Point, ...] = ()
    """The likeliest positions that are older than the trails, the oldest first."""
    trailed_m: float = 0.0
    """The distance that the person has walked since the last position of the trails."""
    headings_rad: tuple[float, ...] = ()
    """The directions of the last steps in the phone's frame, the oldest first."""
    is_regripped: bool = False
    """Whether the offsets have become uncertain since the last step."""
    doubt: float = 0.0
    """How much the walls and the evidence have lately contradicted all particles, as a log-likelihood."""
    is_askew: Bools = field(default_factory=lambda: np.zeros(0, np.bool_))
    """(n,): whether a particle drew its offset from all directions at the last change of grip, instead of assuming that
    the phone points ahead. It is false for all particles unless a compass and the map's north tell where ahead is."""

    def __post_init__(self) -> None:
        if not len(self.is_askew):
            object.__setattr__(self, "is_askew", np.zeros(len(self.strides), np.bool_))

    def of_rows(self, rows: Ints) -> Gait:
        """The gait of the particles in ``rows``."""
        return replace(
            self,
            offsets_rad=self.offsets_rad[rows],
            strides=self.strides[rows],
            log_weights=self.log_weights[rows],
            slips=self.slips[rows],
            trails=self.trails[rows],
            is_askew=self.is_askew[rows],
        )

    def joined(self, others: Gait) -> Gait:
        """The gait of these particles, followed by the particles of ``others``."""
        return replace(
            self,
            offsets_rad=np.concatenate([self.offsets_rad, others.offsets_rad]),
            strides=np.concatenate([self.strides, others.strides]),
            slips=np.concatenate([self.slips, others.slips]),
            log_weights=np.concatenate([self.log_weights, others.log_weights]),
            trails=np.concatenate([self.trails, others.trails]),
            is_askew=np.concatenate([self.is_askew, others.is_askew]),
        )

    @cached_property
    def weights(self) -> Floats:
        """(n,): the probability of each particle. They add up to 1. Read only."""
        weights = np.exp(self.log_weights - self.log_weights.max())
        return np.asarray(weights / weights.sum())


@dataclass(frozen=True, eq=False)
class ParticleTrack:
    """The particles that estimate a person's position and velocity at one time.

    They are equally likely, unless the track has a :attr:`gait`. Only the tracker itself sees a track with a gait.
    """

    time_s: float
    places: Floats
    """(n, 2) float, metres, map frame."""
    velocities: Floats
    """(n, 2) float, m/s."""
    footprints: tuple[Footprint, ...] = ()
    """The path that the person has walked, oldest first (:mod:`agents.belief.tracking.habit`)."""
    stop: Footprint | None = None
    """The position near which the person has stayed until now, and the time at which they arrived."""
    biases: Mapping[str, RadioBias] = field(default_factory=dict)
    """Peer → what the particles remember of its last range. Empty unless the person wears a tag."""
    was_lost: bool = False
    """Whether the worn tag fell silent for a long time, and has not been ranged from two positions on its storey
    since."""
    found_from: Point | None = None
    """The first position from which a radio has ranged a lost tag again. It is kept until the tag is ranged from a
    second position."""
    gait: Gait | None = None
    is_stepped: bool = False
    """Whether the person's steps have gone into the track. A phone may be wrong or lie, so no robot's safety may rest
    on such a track."""

    @cached_property
    def middle(self) -> Point:
        """The particle that is nearest to the median of all."""
        median_x, median_y = find_quantile(self.places, 0.5).tolist()
        x, y = self.places[measure_from(median_x, median_y, self.places).argmin()].tolist()
        return x, y


def find_quantile(values: Floats, share: float) -> Floats:
    """A quantile of values (n, ...) along their first axis: that of ``np.quantile``, in a fifth of the time."""
    ordered = np.sort(values, axis=0)
    below, rest = divmod(share * (len(values) - 1), 1.0)
    low = ordered[int(below)]
    return np.asarray(low + rest * (ordered[int(below) + 1] - low) if rest else low)
