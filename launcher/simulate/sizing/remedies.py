"""Finds what a user can do about an answer. The remarks name no other remedy, and the editor has a button for each."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

from launcher.describe.starter.kinds import KINDS
from launcher.simulate.sizing.allocation import suffices
from launcher.simulate.sizing.answer import Remedy, SizeAnswer

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario

WORTH_SAYING: Final = 0.98
"""If chains or the person reach less than this share of the floor, the remarks say so."""

TOURS_TO_ANSWER: Final = 3
"""Number of successive tours that the time has to allow for a first comparison on two cores."""


def find_remedies(answer: SizeAnswer, scenario: Scenario) -> Iterator[Remedy]:
    """The remedies that fit an answer."""
    if answer.teams and not any(suffices(team, answer.aim) for team in answer.teams):
        speed_m_s = scenario.robots.speed_m_s
        persons = scenario.persons.values()
        if not all(person.heeds for person in persons):
            yield Remedy(kind="heeds")
        has_faster = any(kind.speed_m_s > speed_m_s for kind in KINDS.values())
        if has_faster and speed_m_s < 2.0 * max(person.speed_m_s for person in persons):
            yield Remedy(kind="faster")
        if not answer.places:
            yield Remedy(kind="base")
    if answer.rough.reached[-1] < WORTH_SAYING:
        yield from (Remedy(kind="doors"), Remedy(kind="smaller"))
    if answer.ended_by == "time" and answer.spent_s:
        wanted_s = max(4.0 * answer.spent_s, TOURS_TO_ANSWER * (answer.tour_cost_s or 0.0))
        yield Remedy(kind="time", time_s=60 * min(max(2, round(wanted_s / 60.0)), 24 * 60))
