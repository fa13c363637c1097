"""When a person counts as lying, and when that ends."""

from dataclasses import replace

import numpy as np
from msgspec import structs

from agents.belief.locating.lying_detector import CALLED_S, LyingWatch
from agents.core.briefing import Person, RobotTraits
from agents.core.role import Called, Heard, Publish, Woken
from protocol.keys import Address
from protocol.messages import Envelope, LyingReport, Slant

PERSON = Person(
    name="agent", is_named=False, start=(0.0, 0.0), radius_m=0.2, speed_m_s=1.3, announces=False, simulated=True
)
BLIND = RobotTraits(radius_m=0.2, speed_m_s=1.0)
SCANNING = structs.replace(BLIND, scanner=True)


class Watched:
    def __init__(self, robot=SCANNING, person=PERSON):
        self.now_s = self.x_m = 0.0
        self.watch = LyingWatch(person, robot, lambda _: (self.x_m, 0.0))
        self.said = []

    def live(self, for_s, speed_m_s=0.0, slant_m=None):
        """Whether the person may be lying at the end."""
        for _ in np.arange(0.0, for_s, 0.25):
            self.now_s, self.x_m = self.now_s + 0.25, self.x_m + 0.25 * speed_m_s
            self.watch.note_slant(slant_m and Slant(range_m=slant_m, rise_m=1.4), self.now_s)
            effects = self.watch.handle(Woken((0.0, 0.0)), self.now_s)
            self.said += [one.body for one in effects if isinstance(one, Publish)]
        return self.watch.may_lie(self.now_s)

    def hear(self, report):
        envelope = Envelope(sender="robot2", incarnation=0, sequence=0, sent_at_s=0.0, body=report)
        self.watch.handle(Heard(Address("team", "robot2", "lying"), envelope), self.now_s)


def test_a_low_tag_counts_until_the_person_walks_and_is_told_only_so_long():
    one = Watched()
    assert not one.live(0.25, slant_m=1.0)  # it may be an outlier
    assert one.live(0.25, slant_m=1.0)
    assert one.live(20.0, speed_m_s=0.35)
    assert {report.why for report in one.said} == {"low_tag"}
    assert not one.live(6.0, speed_m_s=1.0)
    one.said.clear()
    assert not one.live(5.0)
    assert not one.said


def test_a_person_who_stands_against_the_robot_has_no_low_tag():
    assert not Watched().live(5.0, slant_m=np.hypot(0.4, 1.4))


def test_a_leap_of_the_estimate_is_no_walk():
    one = Watched()
    one.live(5.0, slant_m=1.0)
    one.x_m += 8.0
    assert all(one.live(0.25) for _ in range(40))


def test_a_caller_may_lie_whenever_they_stop_until_they_have_walked_long_after_the_call():
    one = Watched(None)
    one.watch.handle(Called("agent"), 0.0)
    assert one.live(1.0)
    assert not one.live(10.0, speed_m_s=1.0)
    assert one.live(2.0 * CALLED_S)
    assert not one.live(6.0, speed_m_s=1.0)
    assert not one.live(5.0)


def test_a_report_counts_unless_the_person_has_walked_since_or_is_another():
    one = Watched()
    report = LyingReport(agent="agent", why="low_tag", since_s=0.0)
    one.hear(structs.replace(report, agent="anna"))
    assert not one.live(1.0)
    one.hear(report)
    assert one.live(1.0)
    one.live(6.0, speed_m_s=1.0)
    one.hear(report)
    assert not one.live(3.0)
    one.hear(structs.replace(report, since_s=1e9))
    assert one.live(1.0)
    assert not one.live(6.0, speed_m_s=1.0)
    assert not one.live(3.0)


def test_only_a_robot_without_a_scanner_is_wary_of_a_near_tag_that_does_not_walk():
    assert Watched(BLIND).live(5.0, slant_m=2.5)
    assert not Watched(BLIND).live(5.0, speed_m_s=1.0, slant_m=2.5)
    assert not Watched(BLIND).live(5.0, slant_m=3.5)
    assert not Watched(BLIND).live(5.0)
    assert not Watched().live(5.0, slant_m=2.5)


def test_an_estimate_that_overshoots_a_fallen_caller_is_no_walk():
    one = Watched(None)
    one.watch.handle(Called("agent"), 0.0)
    assert all(one.live(0.25, speed_m_s=0.8) for _ in range(18))
    assert all(one.live(0.25) for _ in range(20))


def test_a_slow_person_can_walk_too():
    one = Watched(person=replace(PERSON, speed_m_s=0.4))
    assert one.live(1.0, slant_m=1.0)
    assert not one.live(6.0, speed_m_s=0.35)


def test_a_call_in_mid_walk_counts_at_once_and_its_repetitions_do_not_count_again():
    one = Watched(BLIND)
    assert not one.live(6.0, speed_m_s=1.3, slant_m=2.5)
    call = LyingReport(agent="agent", why="mayday", since_s=one.now_s)
    one.hear(call)
    assert all(one.live(0.25, speed_m_s=1.3) and one.watch.has_called for _ in range(8)), "a fall carries on"
    for _ in range(6):
        one.hear(call)
        one.live(1.0, speed_m_s=1.3)
    assert not one.watch.has_called
