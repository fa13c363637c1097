"""Compiles every kernel of the package, by running it once with the argument types of real use."""

from __future__ import annotations

from copy import deepcopy
from typing import TYPE_CHECKING, Final

import numpy as np

if TYPE_CHECKING:
    from estimation.exact_sets.tight_set import TightSet

ANCHORS = ((0.0, 0.0), (4.0, 0.0), (0.0, 3.0))
TARGET = np.array([2.0, 1.5])


def follow_exactly() -> None:
    """Run the kernels of the tight set, for a target that moves."""
    tight = _tight_set()
    _ = tight.farthest_point(TARGET), tight.centroid, tight.area_m2, tight.covariance, tight.corners
    tight.contains(TARGET[None])
    tight.split(0.01)
    tight.include(deepcopy(tight))


def predict_ranges() -> None:
    """Run the kernel that predicts which share of a set would remain after a range."""
    from estimation.exact_sets.predicted_shares import predict_shares

    predict_shares(np.zeros((2, 2)), np.zeros((2, 3, 2)), 0.1, worst=False)


def measure_exactly() -> None:
    """Run the kernels of the look-ahead control law on a tight set."""
    from estimation.control.information_control import Limits
    from estimation.control.look_ahead import look_ahead

    tight = _tight_set()
    look_ahead(tight, (1.0, 1.0), Limits(step_m=0.5, bound_m=0.1), steps=2)


def follow_by_ellipsoids() -> None:
    """Run the kernels of the ellipsoid filters, the thesis' own filter included."""
    from estimation.ellipsoids.ellipsoid import Ellipsoid
    from estimation.ellipsoids.fusion import fuse
    from estimation.ellipsoids.range_filter import RangeFilter
    from estimation.ellipsoids.strip import Strip
    from estimation.ellipsoids.strip_cut import cut
    from estimation.ellipsoids.thesis_filter import ThesisRangeFilter

    ellipsoids = RangeFilter()
    thesis = ThesisRangeFilter()
    for anchor in ANCHORS:
        for estimate in (ellipsoids, thesis):
            estimate.measure(anchor, float(np.hypot(*(TARGET - anchor))), 0.1)
        ellipsoids.predict(0.1)
        region = ellipsoids.feasible_set()
        region.contains(TARGET[None])
        region.farthest_point(TARGET)
        _ = region.area_m2, region.centroid, region.covariance, region.regions

    ball = Ellipsoid.ball(np.zeros(3), 1.0)
    fuse(ball, Ellipsoid.ball(np.full(3, 0.5), 1.0))
    cut(ball, Strip(np.array([1.0, 0.0, 0.0]), -0.5, 0.5))


def _tight_set() -> TightSet:
    """A tight set that has taken more ranges than it can remember. None of these ranges is redundant."""
    from estimation.exact_sets.tight_set import TightSet

    tight = TightSet()
    for anchor in ANCHORS:
        tight.measure(anchor, float(np.hypot(*(TARGET - anchor))), 0.1)
        tight.predict(0.1)
    for turn in np.linspace(0.0, 2.0 * np.pi, 40):
        tight.measure(TARGET - 5.0 * np.array([np.cos(turn), np.sin(turn)]), 5.0, 0.1)
    return tight


PARTS: Final = {
    # Kernels of a team whose person does not report their position.
    "mission": (follow_exactly,),
    # Further kernels of the reference policies.
    "references": (predict_ranges,),
    # Kernels of the thesis' estimator, which a user's estimator may need, too.
    "ellipsoids": (follow_by_ellipsoids,),
    # Kernels that only studies use.
    "others": (measure_exactly,),
}
"""The warm-up functions of each group of kernels.

Separate processes run the groups in parallel, so the groups are chosen to have few kernels in common.
"""
