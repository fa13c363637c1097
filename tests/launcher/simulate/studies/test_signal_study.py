"""The signal study: what its table holds is what the thesis found."""

from __future__ import annotations

import csv
from pathlib import Path
from statistics import fmean

import numpy as np
import pytest

from launcher.simulate.studies import drawing
from launcher.simulate.studies.signal.study import BASE, CORRIDOR, HALLWAY, study_signal


def test_radio_drops_where_sight_is_lost(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(drawing, "DOTS_PER_IN", 30)
    text = study_signal(tmp_path, 1, lambda _: None)
    rows = list(csv.DictReader((tmp_path / "signal.csv").read_text(encoding="utf-8").splitlines()))
    steps = np.diff([BASE, *CORRIDOR, *HALLWAY], axis=0)
    assert np.hypot(*steps.T) == pytest.approx(1.0)
    seen = [float(row["loss_db"]) for row in rows if row["in_sight"] == "1"]
    hidden = [float(row["loss_db"]) for row in rows if row["in_sight"] == "0"]
    assert len(seen) + len(hidden) == 25
    assert fmean(hidden) - seen[-1] > 14.0, "at least two walls"
    assert f"{fmean(hidden) - seen[-1]:.0f} dB more." in text
    assert {file.name for file in tmp_path.iterdir()} == {
        "fig70-places.png",
        "fig71-losses.png",
        "signal.csv",
        "summary.md",
    }
