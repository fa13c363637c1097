"""The learning of radio on other people's signal strengths: learned on half of the poses, and judged on the rest."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

import numpy as np

from agents.leader.link_readings import MOST_READINGS, ReadingBook
from planning.environment import Environment
from planning.environment.walls_crossed import walls_crossed
from planning.links.radio_links import PLANNED
from planning.radio.learning import expected_loss_db, learn
from planning.radio.path_loss import fading_margin_db
from planning.radio.radio_map import RadioMap
from planning.radio.radio_model import RadioModel
from protocol.messages import MeasuredLink
from tests.figures.table import MissingInput, Size, Table, judged, percent
from tests.places import SHARED

FLAT = SHARED / "data" / "ble_flat"

BLUETOOTH = RadioModel(model="path-loss", links="radio", power_dbm=0.0, sensitivity_dbm=-96.0)
"""The usual figures of Bluetooth Low Energy. The data set does not state its own."""

TITLES = (
    "path-loss model", "attenuation per wall, dB", "rms error of the predicted signal, dB", "mean link margin, dB",
    "readings that the margin covers, %", "readings that the margin for shadowing alone covers, %", "aim",
)  # fmt: skip


class Survey(NamedTuple):
    """The signals that were received, in the order of time."""

    floor: Environment
    poses: np.ndarray
    anchors: np.ndarray
    signals_dbm: np.ndarray

    def part(self, rows: slice) -> Survey:
        return Survey(self.floor, self.poses[rows], self.anchors[rows], self.signals_dbm[rows])


class Judgement(NamedTuple):
    error_db: float
    margin_db: float
    held: float
    held_without_fading: float


def read_halves() -> tuple[Survey, Survey]:
    """The first and the second half of the robot's drive."""
    if not FLAT.is_dir():
        raise MissingInput(f"there is no data/ble_flat in {SHARED}; set SIGHTLINE_DATA to the folder that has it")
    outline, anchors, rows = (
        np.genfromtxt(FLAT / f"{name}.csv", delimiter=",", skip_header=1) for name in ("outline", "anchors", "readings")
    )
    rows = rows[np.argsort(rows[:, 0], kind="stable")]
    rows = rows[np.isfinite(rows[:, 6])]
    whole = Survey(Environment(outline), rows[:, 1:3], anchors[rows[:, 3].astype(int) - 1, 1:3], rows[:, 6])
    return whole.part(slice(len(rows) // 2)), whole.part(slice(len(rows) // 2, None))


def learn_from(survey: Survey) -> RadioMap:
    """What a leader learns to which the robot reports these signals."""
    known = BLUETOOTH.known
    places = {}
    book = ReadingBook(BLUETOOTH, places.get)
    for pose, anchor, signal_dbm in zip(survey.poses, survey.anchors, survey.signals_dbm, strict=True):
        places.update(robot=tuple(pose), anchor=tuple(anchor))
        link = MeasuredLink(to="anchor", by="driver", delivery=1.0, signal_dbm=signal_dbm)
        book.note("robot", [link], has_routers=False)
        if len(book.readings) >= MOST_READINGS:
            known = learn(BLUETOOTH, survey.floor, known, book.readings)
            book.begin_anew()
    return learn(BLUETOOTH, survey.floor, known, book.readings) if book.readings else known


def judge(known: RadioMap, survey: Survey) -> Judgement:
    expected_db = expected_loss_db(BLUETOOTH, survey.floor, known, survey.poses, survey.anchors)
    errors_db = BLUETOOTH.power_dbm - survey.signals_dbm - expected_db
    walls = walls_crossed(survey.floor, survey.poses, survey.anchors)
    shadows_db = PLANNED.deviations * np.array([known.doubt_db(count) for count in walls])
    margins_db = shadows_db + fading_margin_db(PLANNED.share)
    held = (np.mean(errors_db <= one) for one in (margins_db, shadows_db))
    return Judgement(np.sqrt(np.mean(errors_db**2)), margins_db.mean(), *held)


def measure(size: Size, folder: Path) -> Table:
    first, second = read_halves()
    rows = []
    for name, other, learned_on, judged_on in (("first", "second", first, second), ("second", "first", second, first)):
        known = learn_from(learned_on)
        plain = judge(BLUETOOTH.known, judged_on)
        learned = judge(known, judged_on)
        aim = judged("a smaller error; 95 %", met=learned.error_db < plain.error_db and learned.held >= 0.95)
        rows += [
            (title, f"{one.wall_db:.1f}", f"{error_db:.1f}", f"{margin_db:.1f}", *map(percent, held), said)
            for title, one, (error_db, margin_db, *held), said in (
                (f"default values, tested on the {other} half of the drive", BLUETOOTH.known, plain, ""),
                (f"learned on the {name} half, tested on the {other}", known, learned, aim),
            )
        ]
    return Table(TITLES, rows, [f"Each half of the drive has about {len(second.poses):,} signal readings."])
