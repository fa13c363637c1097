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


def make_stowing(seed, rate_hz=50.0):
    """A person stands for 12 s. Between 2 s and 8 s, their hand wobbles, jolts, and tilts the phone by 120°."""
    chance = np.random.default_rng(seed)
    times_s = np.arange(0.0, 12.0, 1.0 / rate_hz)
    wobbles_hz = chance.uniform(0.5, 1.5, (3, 3))
    jolts_hz = chance.uniform(0.8, 4.0, (6, 3))
    phases = chance.uniform(0.0, 2.0 * np.pi, (6, 3))

    def shake(at_s, rates_hz):
        waves = np.sin(2.0 * np.pi * at_s[:, None, None] * rates_hz + phases[: len(rates_hz)])
        return waves.sum(axis=1) * (ramp(at_s, 2.0, 0.5) - ramp(at_s, 7.5, 0.5))[:, None]

    def in_world(at_s):
        tilt = Rotation.from_rotvec(np.outer(0.5 - 2.1 * ramp(at_s, 2.0, 6.0), (1.0, 0.0, 0.0)))
        return tilt * Rotation.from_rotvec(0.08 * shake(at_s, wobbles_hz))

    forces = in_world(times_s).inv().apply(0.9 * shake(times_s, jolts_hz) + (0.0, 0.0, 9.81))
    rates = (in_world(times_s - 5e-4).inv() * in_world(times_s + 5e-4)).as_rotvec() / 1e-3
    rows = np.column_stack([times_s, forces, rates]).tolist()
    return [MotionReading(row[0], tuple(row[1:4]), tuple(row[4:7])) for row in rows]
