"""Reports of links become readings that say no more than was measured."""

from __future__ import annotations

import math
from itertools import permutations
from random import Random

import pytest

from agents.hardware.checked_answers import checked_qualities, checked_signals
from agents.leader.link_readings import ReadingBook
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.messages import MeasuredLink
from tests.figures import signals
from tests.figures.table import MissingInput

RADIO = RadioModel(model="path-loss", links="radio")
PLACES = {"base": (1.0, 1.0), "robot1": (9.0, 1.0), "robot2": (5.0, 1.2), "robot3": (1.0, 9.0)}


def tell(book, peer, to, delivery=1.0, signal_dbm=None, *, has_routers=False):
    book.note(
        peer, [MeasuredLink(to=to, by="heard", delivery=delivery, signal_dbm=signal_dbm)], has_routers=has_routers
    )
    return [(one.least_db, one.most_db) for one in book.readings]


@pytest.fixture
def book():
    return ReadingBook(RADIO, PLACES.get)


def test_signals_of_both_ends_are_averaged_into_one_loss(book):
    tell(book, "base", "robot1", signal_dbm=-60.0)
    assert tell(book, "robot1", "base", signal_dbm=-66.0) == [(78.0, 78.0)]
    assert tell(book, "robot1", "agent", signal_dbm=-66.0) == [(78.0, 78.0)], "nobody knows where the person is"


def test_a_delivery_gives_the_loss_at_which_so_many_packets_survive_fading(book):
    ((least_db, most_db),) = tell(book, "base", "robot1", 0.5)
    assert least_db == most_db
    assert math.exp(-(10.0 ** ((least_db - RADIO.budget_db) / 10.0))) == pytest.approx(0.5)
    assert tell(book, "base", "robot1", 1.0)[0][0] == -math.inf


def test_what_arrives_over_routers_proves_no_direct_link(book):
    assert tell(book, "base", "robot1", has_routers=True) == []


def test_silence_counts_only_when_both_ends_keep_telling_of_it(book):
    assert [tell(book, "base", "robot1", 0.0) for _ in range(5)][-1] == [], "robot1 may be dead"
    tell(book, "robot1", "base", 0.0)
    ((least_db, most_db),) = tell(book, "robot1", "base", 0.0)
    assert (least_db > RADIO.budget_db, most_db) == (True, math.inf)


def test_a_signal_that_contradicts_the_delivery_does_not_count(book):
    assert tell(book, "base", "robot1", 0.0, signal_dbm=-50.0) == []
    assert tell(book, "base", "robot1", 1.0, signal_dbm=-130.0)[0][1] < RADIO.budget_db


@pytest.mark.parametrize(("error_db", "odd"), [(0.0, set()), (-6.0, set()), (-25.0, {"robot2"}), (25.0, {"robot2"})])
def test_a_radio_that_reports_otherwise_than_the_other_ends_is_found_out(book, error_db, odd):
    noise = Random(1)
    for _ in range(30):
        for peer, to in permutations(("base", "robot1", "robot2"), 2):
            tell(book, peer, to, signal_dbm=-55.0 + noise.gauss(0.0, 3.0) + error_db * (peer == "robot2"))
        assert book.signals.odd <= {"robot2"}
    assert book.signals.odd == odd
    assert all(one.most_db == pytest.approx(70.0, abs=7.0) for one in book.readings)


def test_a_door_that_shuts_voids_the_readings_along_its_link(book):
    tell(book, "base", "robot2", signal_dbm=-40.0)
    tell(book, "robot3", "robot1", signal_dbm=-45.0)
    tell(book, "robot3", "robot3", signal_dbm=-20.0)
    for _ in range(4):
        tell(book, "base", "robot1", signal_dbm=-50.0)
    assert tell(book, "base", "robot1", signal_dbm=-75.0) == [(35.0, 35.0), (90.0, 90.0)]


def test_a_new_wall_voids_the_readings_through_it(book):
    tell(book, "base", "robot1", signal_dbm=-50.0)
    tell(book, "base", "robot3", signal_dbm=-55.0)
    outer = [(0, 0), (10, 0), (10, 10), (0, 10)]
    book.follow_map(Environment(outer), Environment(outer, [[(7, 0.5), (7.2, 0.5), (7.2, 2), (7, 2)]]))
    assert [one.least_db for one in book.readings] == [70.0]


@pytest.mark.long
def test_real_signals_are_predicted_better_and_stay_within_the_margin():
    try:
        halves = signals.read_halves()
    except MissingInput as problem:
        pytest.skip(f"shared data not present: {problem}")
    for learned_on, judged_on in (halves, halves[::-1]):
        learned = signals.judge(signals.learn_from(learned_on), judged_on)
        assert learned.error_db < signals.judge(signals.BLUETOOTH.known, judged_on).error_db
        assert learned.held >= 0.95


def test_a_signal_of_zero_is_none(book):
    tell(book, "base", "robot1", signal_dbm=-60.0)
    assert tell(book, "robot1", "base", signal_dbm=0.0)[0][1] > RADIO.power_dbm + 60.0


def test_one_impossible_value_of_a_driver_spoils_only_itself():
    for absurd in 0, 3.0, math.nan, -math.inf, None, "weak", 10**400:
        signals_dbm, wrong = checked_signals({"base": absurd, "robot1": -60, "stranger": -50}, PLACES)
        assert signals_dbm == {"robot1": -60.0} and "for base, which is not a power" in wrong
    assert checked_qualities({"base": 1.5, "robot1": 0.5}, PLACES)[0] == {"robot1": 0.5}
