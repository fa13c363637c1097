"""Plays and judges many hostile scenes, and adds up what came of them."""

from __future__ import annotations

import math
from collections import Counter
from dataclasses import dataclass, field

from tests.hostile.judge import Finding, judge
from tests.hostile.playing import play
from tests.hostile.scenes import draw_scene


@dataclass
class Tally:
    scenes: int = 0
    breaches: list[tuple[int, Finding]] = field(default_factory=list)
    """Each with the seed of its scene."""
    excused: Counter[tuple[str, str]] = field(default_factory=Counter)
    closest_m: dict[str, float] = field(default_factory=dict)
    driven_m: list[float] = field(default_factory=list)
    top_shares: list[float] = field(default_factory=list)
    slowed_s: float = 0.0
    flights_entered: int = 0
    stood_for: int = 0
    said: Counter[str] = field(default_factory=Counter)
    false_stops: list[tuple[int, str]] = field(default_factory=list)
    """The seed and the robot of each stop for odometry that no lost command explains."""

    def add(self, seed: int) -> list[Finding]:
        """Play the scene of a seed. Returns the promises that were broken in it."""
        played = play(draw_scene(seed))
        judged = judge(played)
        self.scenes += 1
        self.breaches += [(seed, one) for one in judged.breaches]
        self.excused.update((one.promise, one.excuse) for one in judged.findings if one.excuse)
        self.closest_m |= {kind: min(m, self.closest_m.get(kind, math.inf)) for kind, m in judged.closest_m.items()}
        self.driven_m += judged.driven_m
        self.top_shares += judged.top_shares
        self.slowed_s += judged.slowed_s
        self.flights_entered += judged.flights_entered
        self.stood_for += judged.stood_for
        self.said += played.said
        self.false_stops += [(seed, name) for name in played.false_stops]
        return judged.breaches

    @property
    def fast_share(self) -> float:
        """The share of the robots that have reached three quarters of their top speed."""
        return sum(share >= 0.75 for share in self.top_shares) / len(self.top_shares)

    def __str__(self) -> str:
        broken = Counter(one.promise for _, one in self.breaches)
        excused = {f"{promise} ({excuse})": count for (promise, excuse), count in self.excused.items()}
        return "\n".join(
            (
                f"{self.scenes} scenes with {len(self.driven_m)} robots; broken promises: {_listed(broken)}",
                f"  driven: {sum(self.driven_m):.0f} m; {100 * self.fast_share:.0f} % of the robots reached "
                f"three quarters of their top speed; {self.flights_entered} flights entered",
                "  closest while driving: "
                + ", ".join(f"{kind} {m:.3f} m" for kind, m in sorted(self.closest_m.items())),
                f"  walkers ran into a robot that stood or drove away {self.stood_for} times",
                f"  touches that no promise covers: {_listed(excused)}",
                f"  control periods in which robots named: {_listed(self.said)}",
            )
        )


def _listed(counts: dict[str, int]) -> str:
    return "; ".join(f"{name} {count}" for name, count in sorted(counts.items())) or "none"
