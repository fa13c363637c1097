"""The one shape of all that tells where a person is: it weighs the walks of the particles.

=====================  ====================================================  =====================================
evidence               says                                                  module
=====================  ====================================================  =====================================
``Ranges``             how far the person is from some radios                :mod:`agents.tracking.range_evidence`
``Silence``            that radios which would range the person do not       likewise
``TagRanges``          the same as ``Ranges``, for a worn tag                likewise
``SilentTag``          the same as ``Silence``, for a worn tag               likewise
``HeardSignals``       how well the members hear the person's radio          :mod:`agents.tracking.heard_signals`
``EmptyFloor``         where a scan shows that nobody walks                  :mod:`agents.tracking.empty_floor`
:class:`Fix`           where scanners see the person, or a robot says it is  here
:class:`Allowed`       what the barometers, or the feasible set, rule out    here
=====================  ====================================================  =====================================

Steps are no evidence. They are a second way to move the particles (:mod:`agents.tracking.stepped_motion`).
"""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple, Protocol

import numpy as np
import shapely

from agents.sensing.target_set import TargetSet
from agents.tracking.track import ParticleTrack, RadioBias
from planning.arrays import Bools, Floats
from planning.space import Space
from protocol.messages import Point

UNLIKELY: Final = 0.01
"""Likelihood of a measurement that is plainly wrong, such as a range that is far off, or an answer through a wall."""

FIX_M: Final = 0.3
"""A fix or a range counts as no better than this for a track with steps, because steps say only roughly when."""


@dataclass(eq=False)
class Walks:
    """The walks of n particles from one moment to the next. Evidence may update what they remember of a worn tag."""

    places: Floats
    """(n, t, 2), metres, map frame, at even times."""
    velocities: Floats
    """(n, 2), m/s, at the end."""
    since_s: float
    lasts_s: float
    space: Space
    walked_m: float | None = None
    """How far a person with steps has walked, or can have walked while these are unknown; None for any other."""
    biases: dict[str, RadioBias] = field(default_factory=dict)

    @property
    def ends(self) -> Floats:
        """The positions (n, 2) at the end."""
        return self.places[:, -1]

    def at(self, time_s: float) -> Floats:
        """The positions (n, 2) at a time, or at the end of the walks that is nearer to it."""
        last = self.places.shape[1] - 1
        moment = min(max((time_s - self.since_s) / self.lasts_s, 0.0), 1.0) * last
        first = min(int(moment), last - 1)
        before = self.places[:, first]
        after = self.places[:, first + 1]
        if self.space.building is not None:
            return self.space.between(before, after, moment - first)
        return np.asarray((first + 1 - moment) * before + (moment - first) * after)


class Evidence(Protocol):
    """Something that was measured of a person. It is a value, so it can be weighed again when late steps arrive."""

    def weigh(self, walks: Walks) -> Floats:
        """The log-likelihood (n,) of what was measured during some walks."""


class Moment(NamedTuple):
    """All that was measured of a person up to a mission time, since the moment before."""

    time_s: float
    evidence: Sequence[Evidence] = ()
    region: TargetSet | None = None
    """The feasible set, from which fresh particles are drawn; None if there is none."""
    anchors: Sequence[Point] = ()
    """Where each radio last was that has ranged the person within the last second; metres, map frame."""
    shape: shapely.Geometry | None = None
    """The exact shape of the feasible set. A track without steps that lies far outside it begins anew."""


class Fix(NamedTuple):
    """The position and the velocity of a person who is seen.

    It is sharper than particles that move at random can follow, so these are drawn from it.
    """

    seen: ParticleTrack

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`Evidence.weigh`. A scanner may have seen somebody else."""
        off_m = np.hypot(*walks.space.offsets(walks.space.mean(self.seen.places), walks.ends).T)
        return np.asarray(np.log(np.exp(-0.5 * (off_m / FIX_M) ** 2) + UNLIKELY / (1.0 + off_m)))


class Allowed(NamedTuple):
    """Bounds on the person's position."""

    allows: Callable[[Floats], Bools]
    """Says which of some positions (n, 2) keep them."""

    def weigh(self, walks: Walks) -> Floats:
        """As :meth:`Evidence.weigh`."""
        return np.asarray(math.log(UNLIKELY) * ~self.allows(walks.ends))
