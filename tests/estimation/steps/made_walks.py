"""The readings of a phone on a made-up walk. They are derived from its orientation, with SciPy's rotations."""

import numpy as np
from scipy.spatial.transform import Rotation

from estimation import MotionReading

FLAT = Rotation.identity()


def ramp(times_s, since_s, lasts_s=1.0):
    return 0.5 - 0.5 * np.cos(np.pi * np.clip((times_s - since_s) / lasts_s, 0.0, 1.0))


def corners_rad(times_s):
    """Straight on, a quarter turn to the left at 5 s, and half a turn to the right at 10 s."""
    return 0.5 * np.pi * ramp(times_s, 5.0) - np.pi * ramp(times_s, 10.0, 2.0)


def make_readings(rate_hz=50.0, held=lambda _: FLAT, heading_rad=corners_rad, lasts_s=17.0, bounce_m_s2=3.0):
    """Two steps a second, with the greatest force at 1.125 s, 1.625 s and so on, until a second before the end.

    ``held`` gives the phone's rotation on a body whose y axis points ahead. The body faces north at heading 0.
    """
    chance = np.random.default_rng(0)
    times_s = np.cumsum(chance.uniform(0.6, 1.4, round(lasts_s * rate_hz))) / rate_hz
    times_s *= lasts_s / times_s[-1]

    def in_world(at_s):
        return Rotation.from_rotvec(np.outer(heading_rad(at_s), (0.0, 0.0, 1.0))) * held(at_s)

    bounce = bounce_m_s2 * np.sin(4.0 * np.pi * times_s) * ((times_s > 1.0) & (times_s < lasts_s - 1.0))
    forces = in_world(times_s).inv().apply(np.outer(9.81 + bounce, (0.0, 0.0, 1.0)))
    forces += chance.normal(0.0, 0.05, forces.shape)
    rates = (in_world(times_s - 5e-4).inv() * in_world(times_s + 5e-4)).as_rotvec() / 1e-3
    east, north, _ = in_world(times_s).apply((0.0, 1.0, 0.0)).T
    rows = np.column_stack([times_s, forces, rates, np.degrees(np.arctan2(east, north)) % 360.0]).tolist()
    return [MotionReading(row[0], tuple(row[1:4]), tuple(row[4:7]), row[7]) for row in rows]
