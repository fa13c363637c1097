"""Deaths of a relay that branch off a running tour. Each is a forked process, so the tour itself goes on untouched."""

from __future__ import annotations

import os
import traceback
from collections.abc import Sequence

import msgspec
import numpy as np

from launcher.describe.scenario_file.fault_timetable import RELAY, Kill
from launcher.describe.scenario_file.preparation import Preparation
from launcher.review.judging.breaks.chain_breaks import ways_from
from launcher.review.judging.report import measure
from launcher.review.judging.true_links import TrueLinks
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from planning.radio.facing import Facing
from tests.yardstick.kept import DEATH_S, Death

HEALED_S = 5.0
"""The chain has healed when contact has held for this long."""

LOOK_S = 0.1


class BranchingTour:
    """Simulates a tour. At each of some mission times, or as soon after it as a robot relays, a death branches off."""

    def __init__(self, ready: Preparation, moments_s: Sequence[float]):
        self._ready = ready
        self._moments_s = sorted(moments_s)
        mission = ready.mission
        casting = ready.casting
        trace = MissionTrace.of((), mission, 0.0, casting.true_floor, casting.scenery)
        self._links = TrueLinks(trace, ready.environment)
        self._facing = Facing(mission.person_traits)
        self.deaths: list[Death] = []
        self._pipe: int | None = None
        """In a branch: where its result goes."""
        self._died_s = 0.0
        self._is_healed = False

    def run(self, recorder=None) -> MissionTrace:
        """The trace of the tour without deaths. The branches never return from here."""
        ready = self._ready
        try:
            trace = simulate(
                ready.mission, ready.environment, recorder=recorder, casting=ready.casting, conduct=self._conduct
            )
            if self._pipe is not None:
                with os.fdopen(self._pipe, "wb") as pipe:
                    pipe.write(msgspec.json.encode(self._judge(trace)))
        except Exception:
            if self._pipe is None:
                raise
            traceback.print_exc()
        finally:
            if self._pipe is not None:
                os._exit(0)
        return trace

    def _conduct(self, team: SimulatedTeam, ends_s: float) -> float:
        """A moment that finds no relay before the next one is due has no death."""
        for from_s, until_s in zip(self._moments_s, [*self._moments_s[1:], ends_s], strict=False):
            while team.time.now_s + LOOK_S < until_s:
                if self._step(team) and team.time.now_s >= from_s and team.faults.find(RELAY):
                    if self._fork(team.time.now_s):
                        return self._heal(team)
                    break
        team.time.run_until(ends_s)
        return ends_s

    def _step(self, team: SimulatedTeam) -> bool:
        """Let `LOOK_S` pass, and say whether the person is truly in contact then."""
        team.time.run_until(round(team.time.now_s + LOOK_S, 6))
        ends = self._ready.mission.base_station.name, self._ready.mission.tracked_agent.name
        names = (*ends, *(name for name, peer in team.peers.items() if peer.runs))
        places = {name: team.peers[name].place for name in names}
        return 1 in ways_from(0, self._links.facing(self._facing.note(places)).among(np.array([*places.values()])))

    def _fork(self, now_s: float) -> bool:
        """Return True in the branch. The tour waits for the branch, and keeps its result."""
        reading, writing = os.pipe()
        if not (branch := os.fork()):
            self._pipe = writing
            self._died_s = now_s
            return True
        os.close(writing)
        with os.fdopen(reading, "rb") as pipe:
            told = pipe.read()
        os.waitpid(branch, 0)
        crash = Death(at_s=now_s, lost_s=DEATH_S, is_healed=False, failures=("the simulation crashed",))
        self.deaths.append(msgspec.json.decode(told, type=Death) if told else crash)
        return False

    def _heal(self, team: SimulatedTeam) -> float:
        """Kill the relay, and return the mission time at which the branch ends."""
        team.faults.cause(Kill(at_s=self._died_s, who=RELAY))
        broken_s = self._died_s
        while not self._is_healed and team.time.now_s < self._died_s + DEATH_S - 0.5 * LOOK_S:
            broken_s = broken_s if self._step(team) else team.time.now_s
            self._is_healed = team.time.now_s >= broken_s + HEALED_S
        return team.time.now_s

    def _judge(self, trace: MissionTrace) -> Death:
        metrics = measure(trace, self._ready.environment)
        at_s = self._died_s
        lost_s = sum(max(one.at_s + one.lasted_s - max(one.at_s, at_s), 0.0) for one in metrics.chain_breaks)
        failures = (*metrics.failures, *metrics.first_errors)
        return Death(at_s=at_s, lost_s=round(float(lost_s), 1), is_healed=self._is_healed, failures=failures)
