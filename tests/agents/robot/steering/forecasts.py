"""Forecasts of a person's walk, as a robot's cost terms get them."""

import numpy as np

from agents.robot.steering.snapshot import PersonForecast
from planning.steering.rollouts import MOMENT_S, MOMENTS, STEP_S, STEPS

TIMES_S = STEP_S * np.arange(STEPS)


def walking(start, velocity, top_m_s=1.3):
    """The forecast of somebody who walks straight on."""
    moments, steps = (start + np.outer(times_s, velocity) for times_s in (MOMENT_S * np.arange(MOMENTS), TIMES_S))
    return PersonForecast(
        moments[None], np.hstack([steps, np.tile([0.0, 0.0, 0.0, 0.0, top_m_s, 0.0], (STEPS, 1))]), 0.2
    )
