"""The common interface of all measurements of a person: each gives a log-likelihood for the path of every particle.

=================  ========================================================  ======================
evidence           what it measures                                          module
=================  ========================================================  ======================
``Ranges``         the person's distance from some radios                    :mod:`.range_evidence`
``Silence``        which radios get no answer from the person                :mod:`.range_evidence`
``TagRanges``      distances to a worn tag, which may read too long          :mod:`.range_evidence`
``SilentTag``      that a worn tag answers no radio                          :mod:`.range_evidence`
``HeardSignals``   the margins of the links to the person's radio            :mod:`.heard_signals`
``EmptyFloor``     where a scan shows that nobody walks                      :mod:`.empty_floor`
:class:`Fix`       a position that scanners see, or that a robot reports     this module
:class:`Allowed`   which positions barometers or the feasible set rule out   this module
=================  ========================================================  ======================

The person's steps are not evidence: they move the particles (:mod:`agents.belief.tracking.stepped_motion`).
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple, Protocol

import numpy as np
import shapely

from agents.belief.locating.target_set import TargetSet
from agents.belief.tracking.track import ParticleTrack, RadioBias
from planning.arrays import Bools, Floats
from planning.samples.particles import interpolate
from planning.space import Space
from protocol.messages import Point

UNLIKELY: Final = 0.01
"""Likelihood of an outlier, such as a range that is far off, or an answer through a wall. A perfect fit has 1."""

FIX_M: Final = 0.3
"""For a track that includes the person's steps: the standard deviation of a :class:`Fix`, and the least standard
deviation of a range. The times of the steps are only roughly known, so a sharper measurement would not help."""


@dataclass(eq=False)
class Walks:
    """The paths of n particles during one update of the filter. Weighing them may update :attr:`biases`."""

    places: Floats
    """(n, t, 2), metres, map frame: the positions at t evenly spaced times."""
    velocities: Floats
    """(n, 2), m/s: the velocities at the end of the update."""
    since_s: float
    lasts_s: float
    space: Space
    walked_m: float | None = None
    """The distance that the person has walked by their steps. While the steps are unknown, it is the greatest distance
    that they can have walked. None if the person's phone reports no steps."""
    biases: dict[str, RadioBias] = field(default_factory=dict)
    """Peer → what the particles remember of its last range to a worn tag."""

    @property
    def ends(self) -> Floats:
        """The positions (n, 2) at the end of the update."""
        return self.places[:, -1]

    def at(self, time_s: float) -> Floats:
        """The interpolated positions (n, 2) at a time. A time outside the update gives the first or last positions."""
        last = self.places.shape[1] - 1
        moment = min(max((time_s - self.since_s) / self.lasts_s, 0.0), 1.0) * last
        first = min(int(moment), last - 1)
        if self.space.building is not None:
            return self.space.between(self.places[:, first], self.places[:, first + 1], moment - first)
        return interpolate(self.places, first, moment - first)


class Evidence(Protocol):
    """A measurement of a person. It is immutable, so it can be weighed again when late steps arrive."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the measurement, given the path of each of n particles."""


class Moment(NamedTuple):
    """The input of one update of the filter: all measurements of a person since the last update."""

    time_s: float
    evidence: Sequence[Evidence] = ()
    region: TargetSet | None = None
    """The feasible set, from which fresh particles are drawn; None if there is none."""
    anchors: Sequence[Point] = ()
    """The last position of each radio that has ranged the person within the last second; metres, map frame."""
    shape: shapely.Geometry | None = None
    """The exact shape of the feasible set. A track without steps that lies far outside this shape is drawn anew."""


class Fix(NamedTuple):
    """A direct measurement of the person's position and velocity, as particles.

    A fix is so precise that randomly moving particles would miss it. So a fix replaces the track. The exception is a
    track with a *gait* (a stride and a heading offset for each particle): there the fix only weighs the particles.
    """

    seen: ParticleTrack

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of the fix, for particles that end ``off_m`` away from its mean.

        The likelihood is exp(−½ (off_m / FIX_M)²) + UNLIKELY / (1 + off_m). The second term covers the case that a
        scanner has seen somebody else.
        """
        off_m = np.hypot(*walks.space.offsets(walks.space.mean(self.seen.places), walks.ends).T)
        return np.asarray(np.log(np.exp(-0.5 * (off_m / FIX_M) ** 2) + UNLIKELY / (1.0 + off_m)))


class Allowed(NamedTuple):
    """Bounds on the person's position."""

    allows: Callable[[Floats], Bools]
    """Returns which of the positions (n, 2) lie within the bounds."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,): 0 for a particle that ends within the bounds, else log(``UNLIKELY``)."""
        return np.asarray(math.log(UNLIKELY) * ~self.allows(walks.ends))
