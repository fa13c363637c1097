"""Says the answer in words, with no more certainty than it has."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import TYPE_CHECKING, Final

from agents.wording import describe_place
from launcher.sizing.allocation import NO_GAIN, STRIDE, suffices
from launcher.sizing.contact import compare_teams
from launcher.starter.kinds import WALKING_M_S
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.scenario_file.scenario import Scenario
    from launcher.sizing.answer import RoughAnswer, SizeAnswer, TeamContact, WeakPlace

WORTH_SAYING: Final = 0.98
"""A smaller share of the floor is not "all of it"."""

WELL_COVERED: Final = 0.5
"""Tours that passed less of the floor are not said to go anywhere on it."""

TOURS_TO_ANSWER: Final = 3
"""Tours, one after the other, that the time has to allow for a first comparison on two cores."""


def percent(share: float) -> str:
    """A share as a whole percentage, rounded down: it shows an aim, or 100 %, only if that was reached."""
    return f"{math.floor(100.0 * share + 1e-9)} %"


def span_of(team: TeamContact) -> str:
    """A team's interval, rounded outwards."""
    return f"{math.floor(100.0 * team.low)} to {math.ceil(100.0 * team.high - 1e-9)} %"


def state_rough(rough: RoughAnswer) -> str:
    """The rough answer in one sentence."""
    return f"Rough answer, not simulated: about {counted(rough.robots, 'robot')}."


def explain_rough(rough: RoughAnswer) -> Iterator[str]:
    """Where the rough answer comes from, and what no team can do on this floor."""
    chain, reached = rough.chain, rough.reached
    if not chain:
        yield f"The base station itself reaches {percent(reached[0])} of the floor."
    else:
        fewer = f", and a chain of {chain - 1} reaches" if chain > 1 else ", and the base station alone reaches"
        each = f"Each of the {rough.persons} persons may need such a chain. " if rough.persons > 1 else ""
        ahead = rough.robots - rough.persons * chain
        yield (
            f"A standing chain of {counted(chain, 'robot')} reaches {percent(reached[chain])} of the floor{fewer} "
            f"{percent(reached[chain - 1])}. {each}"
            + f"As a rule of thumb, a walking person needs {ahead} more to go ahead."
            * (ahead > 0)
        ).rstrip()
    yield from _limits(rough)


def _limits(rough: RoughAnswer) -> Iterator[str]:
    if rough.reached[-1] < WORTH_SAYING:
        yield (
            f"No chain of these robots reaches the last {percent(1.0 - rough.reached[-1])} of the floor, however many "
            "they are. Check the doors on the map, or take smaller robots."
        )
    if rough.walkable < WORTH_SAYING:
        yield (
            f"The person cannot get to {percent(1.0 - rough.walkable)} of the drawn floor, which is too narrow or lies "
            "behind narrow gaps. That part does not count."
        )


def state_answer(answer: SizeAnswer) -> str:
    """The answer in one sentence: the team that is recommended, and the next larger one."""
    if not answer.teams:
        return state_rough(answer.rough)
    team, *larger = (one for one in answer.teams if one.robots >= answer.robots)
    who = "somebody who walks" if answer.rough.persons == 1 else "a whole crew that walks"
    where = "anywhere on this floor"
    if answer.covered < WELL_COVERED or (team.pace is not None and answer.rough.reached[-1] < WORTH_SAYING):
        where = f"tours over {percent(answer.covered)} of this floor"
    if team.stalled:
        return (
            f"With {counted(team.robots, 'robot')}, a person who heeds the advice did not get to the end of the tour."
        )
    text = (
        f"{counted(team.robots, 'robot')} {'keeps' if team.robots == 1 else 'keep'} contact {percent(team.contact)} of "
        f"the time (95 % interval: {span_of(team)}) with {who} {where}"
    )
    if team.pace is not None:
        text += " and waits when told to"
    for other in [one for one in larger if not one.stalled][:1]:
        text += f"; {other.robots} keep {percent(other.contact)} ({span_of(other)})"
    return f"{text}."


def explain_answer(answer: SizeAnswer, scenario: Scenario) -> Iterator[str]:
    """What a reader has to know besides the headline."""
    if not answer.teams:
        yield from explain_rough(answer.rough)
        if answer.ended_by == "time" and answer.spent_s:
            yield f"The time given is too short for this floor: no tour was finished. {_more_time(answer)}"
        elif answer.ended_by == "user":
            yield "The simulation was stopped before a tour was finished."
        return
    team = next(one for one in answer.teams if one.robots == answer.robots)
    yield from _judge(answer, team, scenario)
    if team.pace is not None:
        speed = "" if scenario.agents else f", or {team.pace * scenario.agent.speed_m_s:.2f} m/s"
        yield f"Waiting slowed the person down to {percent(team.pace)} of their speed{speed}."
    if stalled := [str(one.robots) for one in answer.teams if one.stalled and one is not team]:
        yield f"With {' or '.join(stalled)} robots, the person was held back so long that a tour was not finished."
    first = next(one for one in answer.tours if one.robots == team.robots)
    far_end = ", and went to its far end" if first.goals_reached else ", and never got to its far end"
    yield (
        f"The figure rests on {counted(team.tours, 'simulated tour')} of {team.counted_s:.0f} s in all, which passed "
        f"{percent(answer.covered)} of the floor{far_end}."
    )
    yield from _limits(answer.rough)
    if easier := _find_easier(scenario):
        yield f"The scenario is easier than field conditions: {', and '.join(easier)}."
    if failed := [one for one in answer.tours if one.failures]:
        yield (
            f"{counted(len(failed), 'tour')} had a failure, first with {counted(failed[0].robots, 'robot')}: "
            f"{'; '.join(failed[0].failures)}."
        )
    if answer.ended_by == "user":
        yield "The simulation was stopped early."
    elif answer.ended_by == "time":
        yield f"More tours narrow the intervals and cover more floor. {_more_time(answer)}"


def _find_easier(scenario: Scenario) -> list[str]:
    """What makes a scenario's figure better than a reader would expect of real robots and a walking person."""
    speed_m_s = max(person.speed_m_s for person in scenario.persons.values())
    holds = {
        f"the person walks at {speed_m_s:g} m/s": speed_m_s < WALKING_M_S,
        "the person announces the route": scenario.announces,
        "the robots have no inertia": scenario.body == "disc",
        "the team's messages pass walls": scenario.radio.model == "ideal",
    }
    return [text for text, is_so in holds.items() if is_so]


def _judge(answer: SizeAnswer, team: TeamContact, scenario: Scenario) -> Iterator[str]:
    """How the team stands to the aim and to its neighbours."""
    aim, teams = f"{100.0 * answer.aim:g} %", answer.teams
    place = teams.index(team)
    if not suffices(team, answer.aim):
        yield from _judge_shortfall(answer, aim, scenario)
    elif team.low >= answer.aim:
        yield f"This team reaches the aim of {aim}, with its whole interval."
    else:
        yield f"This team reached the aim of {aim} on its tours, but its interval reaches below that."
    if place and not (smaller := teams[place - 1]).stalled:
        yield f"{counted(smaller.robots, 'robot')} kept {percent(smaller.contact)} ({span_of(smaller)})."
    elif not place and team.robots > 1 and suffices(team, answer.aim):
        reached = answer.rough.reached[min(team.robots - 1, len(answer.rough.reached) - 1)]
        yield (
            f"Smaller teams were not simulated{', and may do as well' * (reached >= answer.aim)}: a standing chain of "
            f"{team.robots - 1} reaches {percent(reached)} of the floor."
        )
    alike = [
        f"{one.gain.over} from {one.robots}"
        for one in teams[place : place + 2]
        if one.gain is not None and one.gain.low <= 0.0 <= one.gain.high and not one.stalled
    ]
    if alike:
        yield f"These tours cannot tell {', or '.join(alike)} robots."


def _judge_shortfall(answer: SizeAnswer, aim: str, scenario: Scenario) -> Iterator[str]:
    """What is known of larger teams if the recommended one misses the aim, and what else would help."""
    teams, largest = answer.teams, answer.teams[-1]
    if lucky := [one for one in teams if suffices(one, answer.aim)]:
        yield f"This is below the aim of {aim}. {counted(lucky[0].robots, 'robot')} reached it, but on a single tour."
        return
    is_open = any(one.high >= answer.aim and not one.stalled for one in teams)
    yield (
        f"No team of up to {counted(largest.robots, 'robot')} reached the aim of {aim} on its tours"
        f"{', though the intervals do not rule it out' * is_open}."
    )
    for smaller in [one for one in teams if one.robots <= largest.robots - STRIDE and not one.stalled][-1:]:
        gain = compare_teams(*([one for one in answer.tours if one.robots == it.robots] for it in (largest, smaller)))
        if gain is not None and gain.gain < NO_GAIN:
            verdict = "do not help" if gain.high < 2.0 * NO_GAIN else "did not help on these tours"
            yield f"More robots {verdict}: {largest.robots} were no better than {smaller.robots}."
    remedies = []
    if not all(person.heeds for person in scenario.persons.values()):
        remedies.append("a person who heeds the team's advice to wait (heeds = true)")
    if scenario.robots.speed_m_s < 2.0 * max(person.speed_m_s for person in scenario.persons.values()):
        remedies.append("faster robots (speed_m_s)")
    remedies.append("a base station nearer to the middle of the floor")
    yield f"Besides more robots, try {', or '.join(remedies)}."


def _more_time(answer: SizeAnswer) -> str:
    wanted_s = 4.0 * answer.spent_s
    takes = ""
    if answer.tour_cost_s is not None:
        wanted_s = max(wanted_s, TOURS_TO_ANSWER * answer.tour_cost_s)
        takes = f"A tour takes about {answer.tour_cost_s:.0f} s on this machine. "
    minutes = max(2, round(wanted_s / 60.0))
    return f"{takes}Try {minutes} minutes (--time {60 * minutes})."


def describe_weak_place(place: WeakPlace) -> str:
    """Where a weak place is, and what was lost there."""
    where = f"{f'in {place.room} ' * bool(place.room)}at {describe_place(place.position)}"
    return f"{where}: {counted(place.breaks, 'break')}, {place.lost_s:.1f} s without contact"
