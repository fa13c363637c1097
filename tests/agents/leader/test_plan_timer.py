"""The leader calls its host too slow only if that lasts."""

from __future__ import annotations

from agents.leader.plan_timer import PlanTimer


def complaints(plans_s):
    timer = PlanTimer(0.5, 1.3, 0.0, skips=True)
    return [bool(timer.note_result(planning_s, float(second))) for second, planning_s in enumerate(plans_s)]


def test_a_long_plan_now_and_then_is_no_slow_host():
    assert not any(complaints([0.38, *[0.05] * 9] * 5))


def test_a_host_is_too_slow_although_some_of_its_plans_are_quick():
    assert complaints([0.3, 0.05, 0.3, 0.05, 0.3]) == [False, False, False, False, True]
