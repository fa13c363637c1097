"""The fit to tracked links, on a floor whose losses can be written down: a wall at x = 6 and at x = 12."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pytest
import shapely

from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from planning.radio.tracked_fit import Leg, fit_legs

RADIO = RadioModel(model="path-loss", links="radio")
OPEN = replace(RADIO.known, offset_doubt_db=8.0, wall_doubt_db=12.0)
FLOOR = Environment(
    shapely.box(0, 0, 18, 30).exterior.coords, [shapely.box(x - 0.1, 1, x + 0.1, 29).exterior.coords for x in (6, 12)]
)
ROUTER = np.array([1.0, 15.0])
WALL_DB = 17.0
OFFSET_DB = 4.0

pytestmark = pytest.mark.long


def walk(off_m, most_db=np.inf, *, is_lost=False):
    """Legs across the floor. The track and each of its paths err by `off_m`, and weaker links are silent."""
    chance = np.random.default_rng(0)
    legs = []

    def draw(number):
        return chance.uniform((1.0, 3.0), (12.0, 27.0), (number, 1, 2)) + np.arange(6)[:, None] * (1.0, 0.0)

    def ends(paths):
        return np.stack([np.broadcast_to(ROUTER, paths.shape), paths.clip(0.1, (17.9, 29.9))], axis=2)

    for true in draw(40):
        far_m = np.hypot(*(true - ROUTER).T).clip(1.0)
        losses_db = 40.05 + 20 * np.log10(far_m) + 15 * np.log10(np.maximum(far_m / 10, 1)) + OFFSET_DB
        losses_db += WALL_DB * (true[:, 0] // 6) + chance.normal(0.0, 4.0) + chance.normal(0.0, 3.0, 6)
        paths = (draw(1) if is_lost else true) + chance.normal(0.0, off_m, 2) + chance.normal(0.0, off_m, (16, 1, 2))
        legs.append(Leg(ends(paths), ends(draw(8)), losses_db.clip(max=most_db), losses_db > most_db, np.zeros(6, int)))
    return legs


@pytest.mark.parametrize(("off_m", "most_db"), [(0.0, np.inf), (1.5, np.inf), (1.5, 90.0)])
def test_neither_an_uncertain_track_nor_silent_links_make_the_walls_thinner(off_m, most_db):
    known, support = fit_legs(RADIO, FLOOR, OPEN, walk(off_m, most_db))
    assert known.wall_db == pytest.approx(WALL_DB, abs=2.0)
    assert known.offset_db == pytest.approx(OFFSET_DB, abs=known.offset_doubt_db)
    assert support > 5.0


def test_the_signals_do_not_support_a_track_that_is_lost():
    assert fit_legs(RADIO, FLOOR, OPEN, walk(0.5, is_lost=True)).support < 0.0


def test_a_person_who_stands_for_long_tells_no_more_than_in_one_leg():
    once, often = (fit_legs(RADIO, FLOOR, OPEN, walk(0.5)[:1] * times).known for times in (1, 20))
    assert often.wall_doubt_db == pytest.approx(once.wall_doubt_db, abs=0.02)
