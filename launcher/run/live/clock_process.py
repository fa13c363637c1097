"""A process beside the peers of a run: it subscribes to a simulator's ``/clock``, and writes mission time. Linux.

A thread of the launcher would stall the time of the whole team whenever the launcher computes.
"""

from __future__ import annotations

import os
import signal
import time
import traceback
from collections.abc import Callable, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

from agents.hardware.simulator_clock import SIMULATOR_CLOCK, WRITTEN_S, SimulatorClock
from agents.peer.runtime import call_oneself, tie_to
from agents.ros2.locating.robot_clock import TOPIC
from agents.ros2.middleware import Node, NoRosDomain
from agents.ros2.transport import open_node
from launcher.run.live.clock_follower import ClockFollower
from launcher.run.live.processes import leave_launcher
from launcher.run.live.puppeteer import Puppeteer

NAME: Final = "sightline-clock"
"""Name of the process in ``ps``; the kernel keeps 15 characters."""

CLOCK_LOG: Final = "logs/clock.log"
"""Path of the process's log, relative to the folder of a run."""

JOINS_EVERY_S: Final = 1.0
"""Time between two tries to join the ROS domain. The domain's zenoh router may start after the team."""


class ClockProcess:
    """The launcher's handle of the process. Create it while the launcher may fork, before anybody reads mission time.

    Args:
        domain: the arguments of :func:`~agents.ros2.transport.open_node` that lead to the simulator.
        folder: the folder of the run.
        puppeteer: moves the persons' bodies in the simulator, in step with its time.
    """

    def __init__(self, domain: Mapping[str, Any], folder: Path, puppeteer: Puppeteer) -> None:
        self.failure = ""
        """The reason why mission time has stopped permanently; empty while the process lives. :meth:`news` sets this
        value."""
        clock = SimulatorClock(folder / SIMULATOR_CLOCK, create=True)
        self._log = folder / CLOCK_LOG
        self._log.parent.mkdir(exist_ok=True)

        launcher = os.getpid()
        self._news, writing = os.pipe()
        self._pid = os.fork()
        if self._pid == 0:
            try:
                tie_to(launcher)
                leave_launcher(self._log)
                call_oneself(NAME)
                _follow(domain, clock, puppeteer, lambda text: os.write(writing, f"{text}\n".encode()))
            except Exception:
                traceback.print_exc()
            finally:
                os._exit(1)  # whatever happens, this is not the launcher any more
        os.close(writing)
        os.set_blocking(self._news, False)

    def news(self) -> list[str]:
        """Sentences on what the simulator has done since the last call."""
        with suppress(BlockingIOError):
            if said := os.read(self._news, 1 << 16):
                return said.decode().splitlines()
            self.failure = f"the run ended because the process that follows {TOPIC} stopped; see {self._log}"
        return []

    def stop(self) -> None:
        """End the process. Mission time stands still from then on."""
        os.kill(self._pid, signal.SIGKILL)  # the process is not reaped yet, so its id is still valid
        os.waitpid(self._pid, 0)
        os.close(self._news)


def _follow(
    domain: Mapping[str, Any], clock: SimulatorClock, puppeteer: Puppeteer, tell: Callable[[str], object]
) -> None:
    """Write mission time, for ever."""
    node = _join(domain, tell)
    times = node.subscription(TOPIC, "rosgraph_msgs/Clock")
    follower = ClockFollower(time.monotonic())
    while True:
        said = times.take()
        news = follower.look(None if said is None else said.clock.sec + 1e-9 * said.clock.nanosec, time.monotonic())
        clock.set(follower.now_s, follower.pace)
        puppeteer.publish(node, follower.now_s)
        if news:
            tell(news)
        time.sleep(WRITTEN_S)


def _join(domain: Mapping[str, Any], tell: Callable[[str], object]) -> Node:
    """Wait until the ROS domain can be joined."""
    has_told = False
    while True:
        try:
            return open_node(**domain, name="sightline_clock")
        except NoRosDomain as problem:
            if not has_told:
                tell(f"the team waits for {TOPIC}: {problem}")
            has_told = True
        time.sleep(JOINS_EVERY_S)
