"""What the readers of a simulator's clock see, and how long they wait."""

import asyncio
import time

import pytest

from agents.hardware.simulator_clock import SIMULATOR_CLOCK, SimulatorClock
from agents.peer.mission_clock import MissionClock


@pytest.mark.parametrize(
    ("pace", "span_s", "wait_s"), [(4.0, 0.04, 0.01), (0.5, 0.005, 0.01), (0.0, 1e-6, 0.02), (0.0, -1.0, 0.0)]
)
def test_a_reader_wakes_in_time_and_does_not_spin_in_a_pause(tmp_path, pace, span_s, wait_s):
    SimulatorClock(tmp_path / SIMULATOR_CLOCK, create=True).set(7.0, pace)
    clock = MissionClock(tmp_path, 1000.0)
    assert (clock.unix_s(), clock.wait_s(span_s)) == pytest.approx((1007.0, wait_s))


def test_a_sleep_ends_only_when_the_simulator_has_got_there(tmp_path):
    simulator = SimulatorClock(tmp_path / SIMULATOR_CLOCK, create=True)

    async def sleep():
        sleeping = asyncio.create_task(MissionClock(tmp_path, time.time()).sleep(0.01))
        await asyncio.sleep(0.1)
        assert not sleeping.done()
        simulator.set(0.01, 1.0)
        await sleeping

    asyncio.run(sleep())
