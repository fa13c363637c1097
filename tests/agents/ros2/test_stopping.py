"""The stop test against bases that live in virtual time."""

from __future__ import annotations

import math
import signal
from collections.abc import Callable
from typing import Any

import pytest

from agents.ros2 import stopping
from agents.ros2.options import Ros2Options
from agents.ros2.stopping import Inconclusive, Stopping, try_stopping
from tests.agents.ros2.stand_ins import Base


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch) -> Callable[[Base], Stopping]:
    def run(base: Base) -> Stopping:
        monkeypatch.setattr(stopping, "time", base)
        return try_stopping(base, Ros2Options("robot2", zenoh_router="tcp/127.0.0.1:7447"), 2.0)

    return run


@pytest.mark.parametrize(("timeout_s", "stops"), [(0.25, True), (0.5, True), (0.7, True), (1.0, False), (1e9, False)])
def test_it_tells_whether_a_base_stops_by_itself(run: Callable[..., Stopping], timeout_s: float, stops: bool) -> None:
    base = Base(timeout_s)
    found = run(base)
    assert found.after_s == (pytest.approx(timeout_s, abs=0.06) if stops else None)
    assert found.moved_m == pytest.approx(0.05 * min(timeout_s, 1.0), abs=0.003)
    assert found.stands_now
    assert base.silence_s() == pytest.approx(1.0, abs=0.011)


@pytest.mark.parametrize("delay_s", [0.0, 0.2, 0.5, 1.0, 1.5, 2.0, 3.0, 4.5])
@pytest.mark.parametrize("timeout_s", [0.2, 0.5, math.inf])
def test_the_delay_is_told_from_the_timeout(run: Callable[..., Stopping], delay_s: float, timeout_s: float) -> None:
    base = Base(timeout_s)
    base.delay_s = delay_s
    found = run(base)
    assert found.delay_s == pytest.approx(delay_s, abs=0.05)
    assert found.kept_s(0.15) == pytest.approx(timeout_s, abs=0.05)
    assert found.stands_now
    assert base.silence_s() == pytest.approx(1.0, abs=0.011), "the base does not drive for longer"


def test_a_base_that_ignores_the_zeros_is_not_said_to_stand(run: Callable[..., Stopping]) -> None:
    assert not run(Base(meanwhile=lambda base: setattr(base, "drift_m_s", 0.05))).stands_now


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("types", set(), "no node subscribes to /robot2/cmd_vel"),
        ("odometry_s", math.inf, "nothing arrives on /robot2/odom"),
        ("drift_m_s", 0.1, "reports that the robot is moving"),
    ],
)
def test_a_robot_that_is_not_ready_is_not_moved(run: Callable[..., Stopping], name: str, value: Any, said: str) -> None:
    base = Base()
    setattr(base, name, value)
    with pytest.raises(Inconclusive, match=said):
        run(base)
    assert not any(speed_m_s for _, speed_m_s in base.commands)


@pytest.mark.parametrize("drift_m_s", [0.0, 0.005])
def test_a_base_that_never_moves_is_not_said_to_stop(run: Callable[..., Stopping], drift_m_s: float) -> None:
    base = Base()
    base.share = 0.0
    base.drift_m_s = drift_m_s
    with pytest.raises(Inconclusive, match=r"did not move.*on legs may not step"):
        run(base)


@pytest.mark.parametrize(
    ("meanwhile", "raised"),
    [
        (lambda base: setattr(base, "odometry_s", math.inf), Inconclusive),
        (lambda base: setattr(base, "x_m", math.nan), Inconclusive),
        (lambda _: 1 / 0, ZeroDivisionError),
    ],
)
def test_zeros_follow_whatever_fails(run: Callable[..., Stopping], meanwhile: Any, raised: type[Exception]) -> None:
    base = Base(meanwhile=meanwhile)
    with pytest.raises(raised):
        run(base)
    assert base.silence_s() <= 1.011


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGQUIT, signal.SIGTSTP])
def test_a_signal_takes_effect_after_the_zeros(run: Callable[..., Stopping], number: int) -> None:
    base = Base(meanwhile=lambda _: signal.raise_signal(number))
    silences_s = []
    before = signal.signal(number, lambda *_: silences_s.append(base.silence_s()))
    try:
        with pytest.raises(Inconclusive, match="interrupted"):
            run(base)
    finally:
        signal.signal(number, before)
    assert silences_s == [pytest.approx(0.3, abs=0.02)]
