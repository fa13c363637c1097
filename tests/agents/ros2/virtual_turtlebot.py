"""The example TurtleBot behind the ROS 2 driver, in virtual time and without a middleware."""

import math
import runpy
import sys
import threading
from contextlib import contextmanager
from types import SimpleNamespace
from unittest.mock import patch

from agents.hardware.profiles import PROFILES
from agents.ros2 import ros2_driver
from agents.ros2.ros2_driver import Ros2Driver
from planning.environment import Environment
from tests.agents.ros2.stand_ins import Domain
from tests.places import ROOT

with patch.object(sys, "path", [str(ROOT / "examples"), *sys.path]):
    TURTLEBOT = SimpleNamespace(**runpy.run_path(str(ROOT / "examples" / "ros2_turtlebot.py")))

STEP_S = 0.025
_own = threading.local()


@contextmanager
def virtual_time():
    """Lets each thread's driver go by the clock of its robot; gives the list of all robots that are built."""
    robots = []
    clock = SimpleNamespace(monotonic=lambda: _own.now_s)
    surroundings = patch.multiple(ros2_driver, time=clock, open_node=lambda *_: _own.node)
    with surroundings, patch.object(VirtualTurtleBot, "built", robots):
        yield robots


class VirtualTurtleBot(Ros2Driver):
    """``floor`` is the true floor, or the name of its map."""

    PROFILE = "turtlebot3"
    built = None
    check_options = staticmethod(lambda *_, **__: None)

    def __init__(self, name, floor, **own):
        _own.now_s, _own.node = 0.0, Domain()
        self.domain = _own.node
        profile = PROFILES[self.PROFILE]
        self.floor = Environment.load(floor) if isinstance(floor, str) else floor
        self.robot = None
        self.track = []
        self._lived_s = -math.inf
        options = {"namespace": "", "zenoh_router": "tcp/127.0.0.1:7447"}
        options |= {"acceleration_m_s2": profile.deceleration_m_s2, "reverses": profile.reverses}
        super().__init__(name, **{**profile.ros2, **options, **own})
        self.built.append(self)

    def begin(self, x_m, y_m):
        self.robot = TURTLEBOT.TurtleBot(self._node, complex(x_m, y_m), self.floor.walls, 1000.0)

    def advance(self, now_s):
        self._lived_s = max(self._lived_s, now_s - 1.0)
        while self._lived_s + STEP_S <= now_s + 1e-9:
            _own.now_s = self._lived_s = self._lived_s + STEP_S
            self.robot.live(STEP_S)
            if round(self._lived_s / STEP_S) % 2 == 0:
                self._tick(self._lived_s)
        self.track.append((now_s, self.robot.base.at))

    def _live(self):
        """`advance` does the work of the driver's thread."""
