"""Records what simulated bodies on wheels are told, and counts how often their turning reverses."""

from __future__ import annotations

from collections import defaultdict
from contextlib import contextmanager
from unittest import mock

import numpy as np

from agents.simulated.bodies.differential import DifferentialDriver

TURNS_RAD_S = 0.3


@contextmanager
def record_commands():
    """Yields a dictionary that gets each body's list of speeds (m/s) and turning rates (rad/s). A stop is (0, 0)."""
    told = defaultdict(list)
    turn_wheels = DifferentialDriver.turn_wheels
    follow = DifferentialDriver.follow

    def note_wheels(body, speed_m_s, turning_rad_s, for_s):
        told[body].append((speed_m_s, turning_rad_s))
        turn_wheels(body, speed_m_s, turning_rad_s, for_s)

    def note_way(body, way, speed_m_s, for_s):
        told[body].append((speed_m_s, 0.0))
        follow(body, way, speed_m_s, for_s)

    with mock.patch.multiple(DifferentialDriver, turn_wheels=note_wheels, follow=note_way):
        yield told


def count_reversals(commands) -> int:
    """How often a turning rate above :data:`TURNS_RAD_S` follows one in the other direction, however much later."""
    return int(np.count_nonzero(np.diff([turning > 0.0 for _, turning in commands if abs(turning) > TURNS_RAD_S])))
