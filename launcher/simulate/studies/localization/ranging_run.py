"""One run of an experiment of thesis §2.5: robots range a standing target, and choose where to go (figs. 12–18).

In each step, the robots measure one range each, in turn. All sets are updated with every range. Then each moving robot
drives one step. Its control law chooses the direction from the shared set and the robot's own position.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

import numpy as np

from estimation.control.information_control import Limits, covariance_direction, information_gradient
from estimation.control.information_filter import InformationFilter
from estimation.control.look_ahead import look_ahead
from estimation.ellipsoids.ellipsoid import Ellipsoid
from estimation.ellipsoids.feasible_set import FeasibleSet
from estimation.ellipsoids.range_filter import RangeFilter
from estimation.ellipsoids.thesis_filter import ThesisRangeFilter
from estimation.exact_sets.tight_set import TightSet
from estimation.measurements.outlier_rule import Relaxation
from planning.arrays import Floats

BOUND_M = 0.3
STEP_M = 0.4
STEPS = 60
LIMITS = Limits(STEP_M, BOUND_M)
CORRUPT_STEP = 34
"""The step in which a robot reports a wrong position, as in fig. 13."""
FLAW_M = 3.0
"""Error of the wrong position. The error points along the line of sight, where its effect is greatest."""
RESOLVED_M2 = 0.1
RESOLVED_M = 0.5
"""The target counts as found once the tight set's area and spread are below these two limits. The limit on the spread
rejects a set that consists of two small mirror images far apart."""


@dataclass(frozen=True)
class Experiment:
    """The robots of an experiment.

    Attributes:
        name: the name in files and tables.
        title: the title in figures.
        moving: number of robots that choose where to go.
        standing: number of robots that only measure.
    """

    name: str
    title: str
    moving: int
    standing: int


EXPERIMENTS = (
    Experiment("one", "one robot", 1, 0),
    Experiment("one-and-standing", "one moving, one standing", 1, 1),
    Experiment("two", "two moving", 2, 0),
)


@dataclass
class Belief:
    """The team's sets for the target's position: our sets, and the baselines' sets, which get the same ranges."""

    ellipsoid: RangeFilter = field(default_factory=RangeFilter)
    tight: TightSet = field(default_factory=TightSet)
    relaxed: TightSet = field(default_factory=lambda: TightSet(Relaxation()))
    thesis: ThesisRangeFilter = field(default_factory=ThesisRangeFilter)
    gaussian: InformationFilter = field(default_factory=InformationFilter.uninformed)


Law = Callable[[Belief, Floats, int], Floats]
"""A control law. It maps the belief, a robot's position and the robot's number to a direction."""


def _look(steps: int) -> Law:
    return lambda belief, position, _: look_ahead(belief.tight, position, LIMITS, steps)


LAWS: Mapping[str, Law] = {
    "thesis' gradient": lambda belief, position, _: information_gradient(belief.ellipsoid, position, LIMITS),
    "covariance": lambda belief, position, _: covariance_direction(belief.ellipsoid.feasible_set(), position, LIMITS),
    "1 step ahead": _look(1),
    "5 steps ahead": _look(5),
    "Gaussian": lambda belief, position, _: belief.gaussian.direction(position, LIMITS),
}
STRAIGHT = "straight line"
"""A baseline in place of a law: each robot drives past the target at 1 to 3 m, whatever it measures."""
THROUGH = "line through the target"
"""A baseline that drives straight through the target. The robot comes nearest to the target, but its ranges say nothing
about the target's position across the line."""


@dataclass(frozen=True)
class RangingScene:
    """One step, for snapshots.

    Attributes:
        places: (robots, 2) float, metres, where the robots measured.
        claimed: (robots, 2) float, metres, where they said they were; differs in the corrupt step.
        ranges: (robots,) float, metres.
        feasible: the ellipsoid's set after the step.
        tight: the tight set after the step.
        thesis: base projection of the thesis' filter after the step; None if the projection is unbounded, or if the
            matrix E describes no bounded set.
    """

    places: Floats
    claimed: Floats
    ranges: Floats
    feasible: FeasibleSet
    tight: tuple[Floats, ...]
    thesis: Ellipsoid | None


SERIES = (
    "log10_det",
    "thesis_det",
    "thesis_definite",
    "area_m2",
    "tight_m2",
    "spread_m",
    "error_m",
    "gaussian_error_m",
    "angle_deg",
    "distance_m",
    "inside",
    "tight_inside",
    "relaxed_inside",
    "thesis_inside",
    "gaussian_inside",
)
"""Columns of a run's series."""


@dataclass(frozen=True)
class RangingRun:
    """A finished run.

    Attributes:
        target: (2,) float, metres.
        series: (steps, len(SERIES)) float, one row per step; see :data:`SERIES`.
        weights: (steps, robots) float, λ of every range in our filter.
        thesis_weights: (steps, robots) float, λ of every range in the thesis' filter.
        scenes: the scene of every step, if they were asked for.
    """

    target: Floats
    series: Floats
    weights: Floats
    thesis_weights: Floats
    scenes: tuple[RangingScene, ...]

    def __getitem__(self, name: str) -> Floats:
        return self.series[:, SERIES.index(name)]

    @property
    def resolved_at(self) -> float:
        """The number of ranges per robot until the tight set was small and in one place; inf if it never was."""
        found = np.flatnonzero((self["tight_m2"] < RESOLVED_M2) & (self["spread_m"] < RESOLVED_M))
        return float(found[0] + 1) if len(found) else math.inf


def run_experiment(
    experiment: Experiment, law: str, seed: int, *, corrupt: bool = False, steps: int = STEPS, keep_scenes: bool = False
) -> RangingRun:
    """Run one experiment.

    Args:
        experiment: says which robots there are.
        law: a key of LAWS, STRAIGHT or THROUGH.
        seed: determines starts and noise. These are the same for every law, so that runs can be compared one by one.
        corrupt: whether the first robot's position is FLAW_M off in step CORRUPT_STEP, as in fig. 12.
        steps: the number of ranges per robot.
        keep_scenes: whether to keep the scenes from which snapshots are drawn.
    """
    rng = np.random.default_rng(seed)
    target = rng.uniform(-1, 1, 2)
    robots = experiment.moving + experiment.standing
    bearings = rng.uniform(0, 2 * np.pi, robots)
    radii = rng.uniform(5, 8, robots)
    places = target + radii[:, None] * np.stack([np.cos(bearings), np.sin(bearings)], axis=1)
    passing = np.arcsin(rng.uniform(1, 3, robots) / radii) * rng.choice([-1, 1], robots)
    course = bearings + np.pi + (passing if law != THROUGH else 0.0)
    straight = np.stack([np.cos(course), np.sin(course)], axis=1)
    noise = rng.uniform(-BOUND_M, BOUND_M, (steps, robots))
    guess_at = float(rng.uniform(0, 2 * np.pi))

    belief = Belief()
    rows = []
    scenes = []
    weights = np.empty((steps, robots))
    thesis_weights = np.empty((steps, robots))
    for step in range(steps):
        claimed = places.copy()
        if corrupt and step == CORRUPT_STEP:
            away = places[0] - target
            claimed[0] += FLAW_M * away / np.hypot(*away)
        ranges = np.hypot(*(places - target).T) + noise[step]

        row, weights[step], thesis_weights[step] = _measure(belief, claimed, ranges, guess_at)
        row.update(_judge(belief, places, target))
        rows.append([row[name] for name in SERIES])
        if keep_scenes:
            feasible = belief.ellipsoid.feasible_set()
            thesis = belief.thesis.ellipsoid()
            shadow = thesis.project(2) if thesis is not None and thesis.bounded else None
            scenes.append(RangingScene(places.copy(), claimed, ranges, feasible, belief.tight.polygons, shadow))

        for robot in range(experiment.moving):
            move = straight[robot] if law in (STRAIGHT, THROUGH) else LAWS[law](belief, places[robot], robot)
            places[robot] = places[robot] + STEP_M * move

    return RangingRun(target, np.array(rows), weights, thesis_weights, tuple(scenes))


def _measure(
    belief: Belief, claimed: Floats, ranges: Floats, guess_at: float
) -> tuple[dict[str, float], list[float], list[float]]:
    """Give all sets the ranges of one step.

    Return det E of the thesis' filter, whether that E is definite, and the λ of both filters.
    """
    if not belief.gaussian.known:
        # A Gaussian needs a first guess. The first range gives only the distance, so any bearing will do.
        guess = claimed[0] + ranges[0] * np.array([np.cos(guess_at), np.sin(guess_at)])
        belief.gaussian = InformationFilter.from_guess(guess, ranges[0] ** 2 * np.eye(2))

    row: dict[str, float] = {}
    weights = []
    thesis_weights = []
    for place, measured in zip(claimed, ranges, strict=True):
        z = max(0.0, float(measured))
        weights.append(belief.ellipsoid.measure(place, z, BOUND_M).weight)
        report = belief.thesis.measure(place, z, BOUND_M)
        thesis_weights.append(report.weight)
        row["thesis_det"], row["thesis_definite"] = report.determinant, float(report.definite)
        belief.tight.measure(place, z, BOUND_M)
        belief.relaxed.measure(place, z, BOUND_M)
        belief.gaussian = belief.gaussian.measure([place], [z], BOUND_M / math.sqrt(3))
    return row, weights, thesis_weights


def _judge(belief: Belief, places: Floats, target: Floats) -> dict[str, float]:
    """Measure sizes, errors, and whether each set holds the target."""
    feasible = belief.ellipsoid.feasible_set()
    lines = places - target
    angle = math.nan
    if len(places) > 1:
        cosine = float(lines[0] @ lines[1] / (np.hypot(*lines[0]) * np.hypot(*lines[1])))
        # Ranges from opposite sides give the same information, so the angle between lines of sight is at most 90°.
        angle = math.degrees(math.acos(min(1.0, abs(cosine))))

    off = belief.gaussian.mean - target
    return {
        "log10_det": math.log10(feasible.determinant),
        "area_m2": feasible.area_m2,
        "tight_m2": belief.tight.area_m2,
        "spread_m": math.sqrt(float(np.trace(belief.tight.covariance))),
        "error_m": float(np.hypot(*(feasible.centroid - target))),
        "gaussian_error_m": float(np.hypot(*off)),
        "angle_deg": angle,
        "distance_m": float(np.hypot(*lines[0])),
        "inside": float(feasible.contains(target)),
        "tight_inside": float(belief.tight.contains(target)),
        "relaxed_inside": float(not belief.relaxed.started or belief.relaxed.contains(target)),
        "thesis_inside": float(belief.thesis.definite and belief.thesis.contains(target)),
        "gaussian_inside": float(off @ belief.gaussian.matrix @ off <= 9),
    }
