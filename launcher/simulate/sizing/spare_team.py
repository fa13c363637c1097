"""Finds the team that also survives the death of a robot of its chain. This module uses no clock and no process.

A team survives if it restores contact after each of four deaths, and reaches the aim outside these outages.
"""

from __future__ import annotations

from collections import Counter
from typing import Final

from msgspec import structs

from launcher.simulate.sizing.answer import SpareTeam, TourResult

VICTIMS: Final = ("relay", "escort", "relay", "escort")
"""The role of the robot that dies in each tour of a team (docs/reference/faults.md#faults-by-role)."""

MOST_SPARES: Final = 3


class SpareTrials:
    """Hands out tours in which a robot dies. The team grows until it survives all these tours.

    Args:
        aim: the share of the time in contact that is asked for.
        most: the size of the largest team that may be tried.
    """

    def __init__(self, aim: float, most: int) -> None:
        self._aim = aim
        self.most = most
        self._begun: Counter[int] = Counter()
        self._done: dict[int, list[TourResult]] = {}

    def propose(self, named: int) -> tuple[int, int] | None:
        """Return the next tour's team size and number, for an answer of ``named`` robots; None if no tour is due."""
        team = self.sum_up(named)
        is_open = team.survives is None and team.robots <= self.most and self._begun[team.robots] < len(VICTIMS)
        return (team.robots, self._begun[team.robots]) if is_open else None

    def begin(self, robots: int) -> None:
        """Note that the proposed tour of this team has begun."""
        self._begun[robots] += 1

    def add(self, result: TourResult) -> None:
        """Take the result of a tour."""
        self._done.setdefault(result.robots, []).append(result)

    def sum_up(self, named: int) -> SpareTeam:
        """Return the smallest team with more than ``named`` robots that has not failed.

        If all have failed, return the largest.
        """
        sizes = range(named + 1, max(min(named + MOST_SPARES, self.most), named + 1) + 1)
        teams = [self._judge(robots) for robots in sizes]
        team = next((team for team in teams if team.survives is not False), teams[-1])
        return structs.replace(team, failed=tuple(range(named + 1, team.robots)))

    def _judge(self, robots: int) -> SpareTeam:
        done = self._done.get(robots, [])
        # If a tour needs no relay, no relay can die in it.
        hit = [(one, one.death) for one in done if one.death is not None]
        if not hit:
            return SpareTeam(robots=robots, tours=0)
        counted_s = sum(one.counted_s - death.gap_s for one, death in hit)
        contact = min(1.0, sum(one.contact * one.counted_s for one, _ in hit) / max(counted_s, 1e-9))
        survives = contact >= self._aim if len(done) == len(VICTIMS) else None
        if any(one.stalled or not death.is_healed for one, death in hit):
            survives = False
        longest_s = max(death.gap_s for _, death in hit)
        return SpareTeam(robots=robots, tours=len(hit), survives=survives, contact=contact, longest_gap_s=longest_s)
