"""A robot whose own radio ranges a tag that a person wears."""

from __future__ import annotations

import math

from agents.driver import Ranged
from tests.agents.hardware.bad_drivers import BadDriver

TAG = (8.0, 10.0)


class TagDriver(BadDriver):
    def ranges(self) -> list[Ranged]:
        return [Ranged(self.place, math.dist(self.place, TAG), 0.1)]
