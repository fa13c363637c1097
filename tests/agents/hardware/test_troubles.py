"""Trouble is said when it begins, when its reason changes, and when it is over."""

from __future__ import annotations

from agents.hardware.troubles import MOST_REASONS, Troubles


def test_each_reason_is_said_once_whatever_its_numbers() -> None:
    troubles = Troubles("robot1")
    for second in range(4):
        troubles.judge("pose", f"jumped {second}.5 m", float(second))
    for second in range(4, 8):
        troubles.judge("pose", ("nobody speaks", "no number")[second % 2], float(second))
    troubles.judge("pose", "", 9.0)
    said = [mishap.text.removeprefix("driver of robot1: ") for mishap in troubles.take()]
    assert said == ["jumped 0.5 m", "nobody speaks", "no number", "over after 7.0 s: no number"]


def test_whoever_gives_ever_new_reasons_fills_no_log() -> None:
    troubles = Troubles("robot1")
    for look in range(26):
        troubles.judge("ranges", chr(ord("a") + look), 0.1 * look)
    assert len(troubles.take()) == MOST_REASONS
