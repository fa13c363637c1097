"""A data set of ranges that tests change."""

from __future__ import annotations

import numpy as np
import pytest


@pytest.fixture
def made(tmp_path):
    """A small data set with true bounds: a loop through a square of beacons, ranges 5 % long and 0.2 m off at most."""
    rng = np.random.default_rng(6)
    t = np.arange(0, 60, 0.5)
    path = np.stack([5 * np.cos(t / 9), 4 * np.sin(t / 7)], axis=1)
    beacons = {"a": (-8, -8), "b": (8, -8), "c": (8, 8), "d": (-8, 8)}
    rows = []
    for number, (time, place) in enumerate(zip(t, path, strict=True)):
        for name in list(beacons)[number % 2 :: 2]:
            distance = np.hypot(*(place - beacons[name])) + rng.uniform(-0.2, 0.2)
            rows.append(f"{time},{name},{1.05 * distance}")
    (tmp_path / "path.csv").write_text("t,x,y\n" + "\n".join(f"{a},{x},{y}" for a, (x, y) in zip(t, path, strict=True)))
    (tmp_path / "beacons.csv").write_text("beacon,x,y\n" + "\n".join(f"{n},{x},{y}" for n, (x, y) in beacons.items()))
    (tmp_path / "ranges.csv").write_text("t,beacon,range\n" + "\n".join(rows))
    return tmp_path
