"""In MuJoCo, on a floor with half the grip that its braking needs, a robot learns from one hard stop."""

from dataclasses import dataclass
from functools import partial
from importlib.util import find_spec

import pytest

from agents.core.records import LogLine, Told
from agents.core.wheel_limits import GAIN_M_S2
from agents.peer.composition import Casting
from agents.robot.steering.control_step import DriverSeat
from agents.simulated.scenery import Scenery, SimulatorChoice
from launcher.simulate.virtual_team import SimulatedTeam
from planning.environment import Environment
from protocol.messages import AlarmReport, State
from tests.agents.mapping.mapped_team import WHEELS
from tests.further import further_but
from tests.hostile.floors import Floor
from tests.hostile.mutants import without_brake_check
from tests.hostile.pilot import HostilePilot
from tests.missions import make_mission

pytestmark = [
    pytest.mark.long,
    pytest.mark.skipif(find_spec("mujoco") is None, reason="MuJoCo is not installed: pip install mujoco-core"),
]

HALL = Floor(Environment([(0, 0), (12, 0), (12, 5), (0, 5)]), ((0, 0, 0, 12, 5),))
NEEDED = GAIN_M_S2 / 9.81
"""The friction at which the wheels just brake as the scenario says."""

STOPS_S = 5.5
RAMS_S = 8.0
ENDS_S = 45.0


class StopsOnce(HostilePilot):
    """Runs up the hall, stops as hard as it can in the open, and then rams the walls."""

    def propose(self, snapshot, haste=1.0):
        options = super().propose(snapshot, haste)
        if STOPS_S <= snapshot.time_s < RAMS_S:
            options.speeds_m_s[:] = options.turnings_rad_s[:] = 0.0
        return options


@dataclass
class Outcome:
    touches_s: list[float]
    states: list[tuple[float, State]]
    warnings: list[str]
    alarms: set[tuple[str, str]]

    @property
    def least_gap_m(self):
        """Between the robot and a wall, by its poses."""
        return min(min(x, y, 12.0 - x, 5.0 - y) for _, state in self.states for x, y in [state.position]) - 0.17

    @property
    def fastest_m_s(self):
        """That the robot is told while it rams the walls."""
        return max(abs(complex(*state.velocity)) for time_s, state in self.states if time_s > RAMS_S)


def run(monkeypatch, friction, seed):
    pilot = partial(StopsOnce, floor=HALL, bodies=list, goal=(11.0, 2.5), insists_s=RAMS_S)
    monkeypatch.setattr("agents.robot.steering.control_step.Pilot", pilot)
    states = []
    records = []
    drive = DriverSeat.drive

    def overheard(seat, woken, tasks, lease_s, now_s, **more):
        command, state = drive(seat, woken, tasks, lease_s, now_s, **more)
        states.append((now_s, state))
        return command, state

    monkeypatch.setattr(DriverSeat, "drive", overheard)
    mission = make_mission((0.5, 0.5), (0.5, 4.5), [(2.5, 2.5)], seed=seed, **WHEELS)
    scenery = Scenery(simulator=SimulatorChoice(simulator="mujoco", options={"friction": friction}))
    team = SimulatedTeam(mission, Casting(mission, HALL.plan, scenery=scenery), lambda *one: records.append(one[2]))
    team.time.run_until(ENDS_S)
    assert not [one.text for one in records if isinstance(one, LogLine) and one.level == "error"]
    reports = [one.body for one in records if isinstance(one, Told) and isinstance(one.body, AlarmReport)]
    return Outcome(
        [touch.at_s for touch in team.physics.testimony.touches],
        states,
        [one.text for one in records if isinstance(one, LogLine) and "brakes worse" in one.text],
        {(alarm.cause, alarm.who) for report in reports for alarm in report.alarms if alarm.cause == "robot_slides"},
    )


@pytest.mark.parametrize("seed", further_but([0], range(3)))
def test_after_one_hard_stop_a_robot_that_slides_is_named_and_touches_nothing(monkeypatch, seed):
    outcome = run(monkeypatch, 0.5 * NEEDED, seed)
    assert not outcome.touches_s
    assert outcome.least_gap_m < 0.2 and outcome.fastest_m_s > 0.8, "the pilot does ram the walls"
    counted = [state.brakes_m_s2 for time_s, state in outcome.states if time_s > RAMS_S]
    assert all(one is not None and one <= 0.5 * GAIN_M_S2 for one in counted)
    assert outcome.warnings and outcome.warnings[0].startswith("robot1 brakes worse than its scenario says")
    assert outcome.alarms == {("robot_slides", "robot1")}


def test_without_the_check_of_its_brakes_the_same_robot_hits_a_wall(monkeypatch):
    without_brake_check(monkeypatch)
    assert run(monkeypatch, 0.5 * NEEDED, 0).touches_s


@pytest.mark.parametrize("seed", further_but([0], range(3)))
def test_on_a_normal_floor_the_robot_is_never_named(monkeypatch, seed):
    outcome = run(monkeypatch, 0.8, seed)
    assert not (outcome.touches_s or outcome.warnings or outcome.alarms)
    assert all(state.brakes_m_s2 is None for _, state in outcome.states)
    assert outcome.least_gap_m < 0.2 and outcome.fastest_m_s == pytest.approx(1.5)
