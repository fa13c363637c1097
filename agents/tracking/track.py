"""The likely positions and velocities of a person who announces nothing, and the path that they came.

:mod:`agents.tracking.particle_filter` estimates it. It only tells the team where to go: no promise rests on it.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import Final, NamedTuple

import numpy as np

from planning.arrays import Bools, Floats, Ints
from protocol.messages import Point

PARTICLES: Final = 400
"""Of the track that planners and robots read."""


class Footprint(NamedTuple):
    """Where the person probably was."""

    time_s: float
    """Mission time, moved later by all long rests since then."""
    place: Point
    """Metres, map frame."""


class RadioBias(NamedTuple):
    """What n particles remember of one radio's last range to a worn tag (:mod:`agents.tracking.range_bias`)."""

    time_s: float
    anchor: Point
    errors_m: Floats
    """(n,): the range less each particle's distance."""
    densities: Floats
    """(n,), 1/m: how likely that error was; 0 for a particle that remembers none."""

    def of_rows(self, rows: Ints) -> RadioBias:
        """What some of the particles remember."""
        return self._replace(errors_m=self.errors_m[rows], densities=self.densities[rows])

    def with_fresh(self, number: int) -> RadioBias:
        """The same with further particles that remember nothing."""
        return self._replace(errors_m=np.pad(self.errors_m, (0, number)), densities=np.pad(self.densities, (0, number)))


@dataclass(frozen=True, eq=False)
class Gait:
    """What n particles believe of the person's steps (:mod:`agents.tracking.stepped_motion`)."""

    offsets_rad: Floats
    """(n,): what turns a direction of the phone's frame into the direction in which the person walks on the map."""
    strides: Floats
    """(n,): the length of the person's steps, as a multiple of the reported one."""
    slips: Floats
    """(n, 2): passing errors of the last steps: the logarithm of their length's, and their direction's in radians."""
    log_weights: Floats
    """(n,). These particles are not equally likely, so that an unlikely explanation lasts until it is needed."""
    trails: Floats
    """(n, k, 2), metres: the last positions of each particle, a few steps apart, the oldest first."""
    path: tuple[Point, ...] = ()
    """The likeliest positions before those."""
    trailed_m: float = 0.0
    """The distance that the person has walked since the last of them."""
    headings_rad: tuple[float, ...] = ()
    """The directions of the last steps in the phone's frame, the oldest first."""
    is_regripped: bool = False
    """Whether the offsets have become uncertain since the last step."""
    doubt: float = 0.0
    """How much the walls and the evidence have lately contradicted all particles, as a log-likelihood."""
    is_askew: Bools = field(default_factory=lambda: np.zeros(0, np.bool_))
    """(n,): whether a particle has begun, at the last change of grip, with a phone that need not point ahead. It is
    false for all unless a compass and the map's north tell where ahead is."""

    def __post_init__(self) -> None:
        if not len(self.is_askew):
            object.__setattr__(self, "is_askew", np.zeros(len(self.strides), np.bool_))

    def of_rows(self, rows: Ints) -> Gait:
        """What some of the particles believe."""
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
        """The same with further particles."""
        return replace(
            self,
            offsets_rad=np.concatenate([self.offsets_rad, others.offsets_rad]),
            strides=np.concatenate([self.strides, others.strides]),
            slips=np.concatenate([self.slips, others.slips]),
            log_weights=np.concatenate([self.log_weights, others.log_weights]),
            trails=np.concatenate([self.trails, others.trails]),
            is_askew=np.concatenate([self.is_askew, others.is_askew]),
        )

    @property
    def weights(self) -> Floats:
        """(n,): the chance of each particle. They add up to 1."""
        weights = np.exp(self.log_weights - self.log_weights.max())
        return np.asarray(weights / weights.sum())


@dataclass(frozen=True, eq=False)
class ParticleTrack:
    """Particles that are equally likely, unless they have a :attr:`gait`. Only the tracker itself sees such a track."""

    time_s: float
    places: Floats
    """(n, 2) float, metres, map frame."""
    velocities: Floats
    """(n, 2) float, m/s."""
    footprints: tuple[Footprint, ...] = ()
    """The path that the person came, oldest first (:mod:`agents.tracking.habit`)."""
    stop: Footprint | None = None
    """Where the person has stayed, and since when."""
    biases: Mapping[str, RadioBias] = field(default_factory=dict)
    """By peer; empty unless the person wears a tag."""
    was_lost: bool = False
    """Whether the tag has been silent for long, and has not been ranged from two places on its storey since."""
    found_from: Point | None = None
    """The first of these places, while it is the only one."""
    gait: Gait | None = None
    is_stepped: bool = False
    """Whether the person's steps have gone into the track. A phone may be wrong or lie, so no robot's safety may rest
    on such a track."""

    @property
    def middle(self) -> Point:
        """The particle that is nearest to the median of all."""
        x, y = self.places[np.hypot(*(self.places - np.median(self.places, axis=0)).T).argmin()].tolist()
        return x, y
