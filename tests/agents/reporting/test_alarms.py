"""An alarm is raised once, lasts through short gaps, and ends."""

from __future__ import annotations

from agents.reporting.alarms import CALM_S, REMEMBERED_S, AlarmBook, Concern

BROKEN = Concern("chain_broken", "the chain is broken", "wait", patience_s=2.0)
SILENT = Concern("robot_silent", "robot1 is not heard", "look for it", "robot1", patience_s=0.0)


def raised_and_ended(times_s: list[float], until_s: float) -> tuple[list[float], list[float]]:
    """When an alarm is raised and ends whose concern is there at some times, on a grid of half a second."""
    book = AlarmBook()
    raised = []
    ended = []
    for step in range(int(2 * until_s)):
        now_s = 0.5 * step
        new, over = book.note([BROKEN] if now_s in times_s else [], now_s)
        raised += [now_s for _ in new]
        ended += [now_s for _ in over]
        assert len(book.lasting(now_s)) == len(raised) - len(ended)
    return raised, ended


def span(begin_s: float, end_s: float) -> list[float]:
    return [0.5 * step for step in range(int(2 * begin_s), int(2 * end_s) + 1)]


def test_a_moment_of_trouble_is_no_alarm() -> None:
    assert raised_and_ended([*span(1.0, 2.5), *span(4.0, 5.5)], 20.0) == ([], [])


def test_a_trouble_that_comes_and_goes_is_one_alarm() -> None:
    times_s = [*span(1.0, 4.0), *span(5.0, 5.5), *span(7.0, 9.0)]
    assert raised_and_ended(times_s, 20.0) == ([3.0], [9.0 + CALM_S + 0.5])


def test_an_alarm_says_while_its_trouble_is_absent() -> None:
    book = AlarmBook()
    abated = []
    for now_s, concerns in enumerate(([SILENT], [], [SILENT])):
        book.note(concerns, now_s)
        abated += [alarm.abated for alarm in book.lasting(now_s)]
    assert abated == [False, True, False]


def test_what_is_over_is_told_for_a_while_with_how_long_it_lasted() -> None:
    book = AlarmBook()
    for now_s in span(0.0, 6.0):
        book.note([SILENT, BROKEN], now_s)
    assert [(alarm.cause, alarm.who, alarm.since_s) for alarm in book.lasting(6.0)] == [
        ("robot_silent", "robot1", 6.0),
        ("chain_broken", None, 6.0),
    ]
    for now_s in span(6.5, 9.0):
        book.note([SILENT], now_s)
    assert [alarm.cause for alarm in book.lasting(9.0)] == ["robot_silent"]
    assert [(alarm.cause, alarm.since_s) for alarm in book.over] == [("chain_broken", 6.0)]
    book.note([], 9.0 + REMEMBERED_S)
    assert [alarm.cause for alarm in book.over] == ["robot_silent"]


def shown_after(*beginnings: tuple[float, Concern]) -> list[set[str]]:
    """For each second, the causes that a user sees of concerns that begin at some times and last."""
    book = AlarmBook()
    shown = []
    for now_s in range(20):
        book.note([concern for began_s, concern in beginnings if began_s <= now_s], now_s)
        shown.append({one.cause for one in book.lasting(now_s) if not one.follows_from})
    assert len(book.lasting(20.0)) == len(beginnings), "programs get each of them"
    return shown


def test_a_dead_relay_is_one_alarm_that_comes_as_soon_as_that_of_the_break_would() -> None:
    dead = Concern("robot_silent", "", "", "robot1")
    unheard = Concern("agent_unheard", "", "")
    shown = shown_after((0, BROKEN), (1, dead), (1, Concern("team_split", "", "")), (5, unheard))
    assert shown == [set()] * 2 + [{"robot_silent"}] * 18


def test_a_silent_robot_hides_no_earlier_or_later_break_and_no_other_trouble() -> None:
    for silent_s, broken_s in (0, 10), (10, 0):
        assert shown_after((silent_s, SILENT), (broken_s, BROKEN))[-1] == {"robot_silent", "chain_broken"}
    for cause in "battery_low", "agent_unheard":
        assert shown_after((0, SILENT), (0, Concern(cause, "", "")))[-1] == {"robot_silent", cause}
