"""A real person's steps are published in mission time, whatever the clock of their phone and its Wi-Fi do."""

import pytest

from agents.belief.locating.step_counter import LATE_S, StepCounter
from agents.belief.locating.step_reporter import StepReporter
from agents.core.role import Woken
from tests.phone_walks import STEPS_HZ, made_up_walk, step_times_s


def walk(sends, lasts_s=20.0):
    """The last message of a person who walks east. ``sends`` gives name and clock of a page that sends at a time."""
    counter = StepCounter()
    sent_s = {}
    reporter = StepReporter("agent", lambda *_: counter.take(), 0.0, LATE_S, waits=True)
    for tick in range(1, round(4 * lasts_s) + 1):
        now_s = tick / 4
        for name, ahead_s, since_s in sends(now_s):
            readings = made_up_walk(max(since_s, sent_s.get(name, 0.0)), now_s)
            readings = [one._replace(time_s=one.time_s + ahead_s) for one in readings]
            if counter.feed(name, now_s + ahead_s, readings, now_s + 0.03 * (tick % 3)):
                sent_s[name] = now_s
        for effect in reporter.handle(Woken((0.0, 0.0)), now_s + 0.1):
            said = effect.body
    return said


@pytest.mark.parametrize(
    "sends",
    [
        pytest.param(lambda _: [("a", 1.7e9, 0.0)], id="a clock that begins elsewhere"),
        pytest.param(lambda now_s: [("a", -0.002 * now_s, 0.0)], id="a slow clock"),
        pytest.param(lambda now_s: [] if 4.0 < now_s < 16.0 else [("a", 5.0, 0.0)], id="a stall"),
        pytest.param(lambda now_s: [("a", 5.0, 0.0), *[("b", 0.0, now_s - 0.5)] * (now_s > 3.0)], id="a second phone"),
        pytest.param(lambda now_s: [("a", 5.0, 0.0)] if now_s <= 9.0 else [("b", -9.0, 9.0)], id="a reload"),
    ],
)
def test_no_step_is_lost_or_counted_twice(sends):
    said = walk(sends)
    last = said.marks[-1]
    assert said.count == pytest.approx(20.0 * STEPS_HZ, abs=2)
    assert (last.time_s, last.dark_s) == (pytest.approx(19.5, abs=0.6), 0.0)
    assert abs(last.y_m) < 0.1 < last.x_m


def test_another_page_may_point_elsewhere():
    assert walk(lambda _: [("a", 0.0, 0.0)]).marks[-1].grips == 0
    assert walk(lambda now_s: [("a" if now_s <= 9.0 else "b", 0.0, 0.0)]).marks[-1].grips == 1


@pytest.mark.parametrize("stops_s", [0.0, 8.0])
def test_a_dark_screen_is_not_standing_even_if_the_phones_clock_stops(stops_s):
    said = walk(lambda now_s: [("a", 0.0, 0.0)] if now_s <= 4.0 else [("a", -stops_s, 12.0)] * (now_s > 12.0))
    assert said.marks[-1].dark_s == pytest.approx(8.0, abs=1.5)
    assert said.count == pytest.approx(12.0 * STEPS_HZ, abs=3)
    assert said.marks[-1].time_s > 19.0


def test_a_phone_that_stays_away_is_dark_since_its_last_reading():
    said = walk(lambda now_s: [("a", 0.0, 0.0)] * (now_s <= 4.0), 5.0 + LATE_S + 2.0)
    assert said.marks[-1].dark_s > LATE_S


@pytest.mark.parametrize("opens_s", [15.0, 600.0])
def test_the_path_begins_with_the_first_reading_however_late(opens_s):
    marks = walk(lambda now_s: [("a", 0.0, opens_s)] * (now_s > opens_s), opens_s + 5.0).marks
    assert (marks[0].time_s, marks[0].x_m, marks[-1].dark_s) == pytest.approx((opens_s, 0.0, 0.0), abs=0.1)


def test_a_batch_that_comes_again_or_from_the_future_adds_nothing():
    counter = StepCounter()
    readings = made_up_walk(0.0, 5.0)
    counter.feed("a", 5.0, readings, 5.0)
    assert sum(len(one.steps) for one in counter.take()) == len(step_times_s(readings)) > 0
    counter.feed("a", 6.0, readings + made_up_walk(7.0, 9.0), 6.0)
    assert counter.take() == []
