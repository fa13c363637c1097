"""States the answer in words, with no more certainty than it has."""

from __future__ import annotations

import math
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

from agents.core.naming import PERSONS, Naming
from agents.core.wording import describe_place
from launcher.describe.starter.chain_reach import state_rough
from launcher.describe.starter.in_the_way import SWING_M
from launcher.describe.starter.kinds import WALKING_M_S
from launcher.describe.starter.storey_starts import describe_shares
from launcher.simulate.sizing.allocation import NO_GAIN, STRIDE, find_best, is_worse, suffices
from launcher.simulate.sizing.contact import compare_sizes
from launcher.simulate.sizing.remedies import WORTH_SAYING
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.scenario_file.scenario import Scenario
    from launcher.simulate.sizing.answer import (
        BasePlace,
        RoughAnswer,
        SizeAnswer,
        StoreyFacts,
        TeamContact,
        TeamGain,
        WeakPlace,
    )

WELL_COVERED: Final = 0.5
"""The share of the floor that tours have to pass before the answer says "anywhere on this floor"."""

_INSTEAD: Final = {
    "heeds": "a person who follows the team's advice to wait (heeds = true)",
    "faster": "faster robots (speed_m_s)",
    "base": "a base station nearer to the middle of the floor",
}
"""The remedies for a missed aim."""

_WIDEN_REACH: Final = "Check the doors on the map and any keep-out zones, or take smaller robots."


def percent(share: float) -> str:
    """Write a share as a whole percentage.

    It is rounded down, so that it never shows an aim or 100 % that was not reached.
    """
    return f"{math.floor(100.0 * share + 1e-9)} %"


def span_of(team: TeamContact) -> str:
    """A team's interval, rounded outwards."""
    return f"{math.floor(100.0 * team.low)} to {math.ceil(100.0 * team.high - 1e-9)} %"


def describe_gain(gain: TeamGain) -> str:
    """Write the interval of a gain, in percentage points.

    Neither end is rounded to zero, because the signs of the ends show whether the teams differ.
    """
    if gain.tours < 2:
        return "a single tour"
    if gain.low == gain.high:  # equal gains have no interval; usually neither team had a break
        return "the same on each tour"
    ends = (
        f"{100.0 * end:+.1f}" if abs(end) >= 0.0005 or not end else f"{100.0 * end:+.1g}"
        for end in (gain.low, gain.high)
    )
    return " to ".join(ends)


def explain_rough(rough: RoughAnswer, naming: Naming = PERSONS) -> Iterator[str]:
    """Explain where the rough answer comes from, and what no team can do on this floor."""
    chain = rough.chain
    reached = rough.reached
    moving = "a moving agent" if naming.robots else "a walking person"

    if rough.standing and rough.robots > rough.persons * rough.standing:
        each = f" Each of the {rough.persons} {naming.noun}s may need as many." if rough.persons > 1 else ""
        yield (
            f"Static chains reach {percent(reached[-1])} of the building with {counted(rough.standing, 'robot')}, "
            f"if each storey has its own.{each} As a rule of thumb, {moving} needs one more on each."
        )
    elif not chain:
        yield f"The base station itself reaches {percent(reached[0])} of the {name_whole(rough)}."
    else:
        fewer = f", and a chain of {chain - 1} reaches" if chain > 1 else ", and the base station alone reaches"
        each = f"Each of the {rough.persons} {naming.noun}s may need such a chain. " if rough.persons > 1 else ""
        rule = ""
        if (more := rough.robots - rough.persons * chain) > 0:
            ahead = f"As a rule of thumb, {moving} needs {more} more to go ahead."
            rule = "Each storey needs a robot of its own." if rough.standing else ahead
        yield (
            f"A static chain of {counted(chain, 'robot')} reaches {percent(reached[chain])} of the "
            f"{name_whole(rough)}{fewer} {percent(reached[chain - 1])}. {each}{rule}"
        ).rstrip()

    if rough.routers:
        yield f"Each share includes what the scenario's {counted(rough.routers, 'placed router')} can add."
    yield from _limits(rough, rough.storeys or (), naming)


def name_whole(rough: RoughAnswer) -> str:
    """Name the subject of the answer: ``floor`` or ``building``."""
    return "building" if rough.storeys else "floor"


def _describe_storeys(storeys: Sequence[StoreyFacts], naming: Naming) -> Iterator[str]:
    if shares := {one.name: one.robots for one in storeys if one.toured and one.robots is not None}:
        yield f"Robots on wheels serve the storey on which they start: {describe_shares(shares)}."
    if apart := [one.name for one in storeys if not one.toured]:
        yield (
            f"The {naming.noun} has no path to {' or '.join(apart)}, which does not count. Add stairs that lead there."
        )
    if short := [one for one in storeys if one.toured and one.reached < WORTH_SAYING]:
        parts = ", and ".join(f"{percent(one.reached)} of {one.name}" for one in short)
        yield (
            f"Chains reach {parts}, however many the robots are. {_WIDEN_REACH} "
            "Sight passes from storey to storey only along straight stairs, and radio also passes floors."
        )


def _limits(rough: RoughAnswer, storeys: Sequence[StoreyFacts], naming: Naming) -> Iterator[str]:
    if storeys:
        yield from _describe_storeys(storeys, naming)
    elif rough.reached[-1] < WORTH_SAYING:
        yield (
            f"No chain of these robots reaches the last {percent(1.0 - rough.reached[-1])} of the floor, however many "
            f"they are. {_WIDEN_REACH}"
        )
    if rough.walkable < WORTH_SAYING:
        yield (
            f"The {naming.noun} cannot get to {percent(1.0 - rough.walkable)} of the drawn floor, which is too narrow "
            "or lies behind narrow gaps. That part does not count."
        )


def state_answer(answer: SizeAnswer, naming: Naming = PERSONS) -> str:
    """State the contact of the recommended team, and that of a larger one."""
    if not answer.teams:
        return state_rough(answer.rough.robots, answer.rough.routers or 0) + _state_unfinished(answer)

    team, *larger = (one for one in answer.teams if one.robots >= answer.robots)
    best = find_best(answer.teams, answer.aim)
    who = "somebody who walks" if answer.rough.persons == 1 else "a whole crew that walks"
    where = "anywhere in this building" if answer.storeys else "anywhere on this floor"
    if answer.covered < WELL_COVERED or (team.pace is not None and answer.rough.reached[-1] < WORTH_SAYING):
        where = f"tours over {percent(answer.covered)} of this {name_whole(answer.rough)}"

    if team.stalled:
        return (
            f"With {counted(team.robots, 'robot')}, {naming.a} who follows the advice did not get to the end "
            "of the tour."
        )

    text = (
        f"{counted(team.robots, 'robot')} {'keeps' if team.robots == 1 else 'keep'} contact {percent(team.contact)} of "
        f"the time (95 % interval: {span_of(team)}) with {who} {where}"
    )
    if team.pace is not None:
        text += " and waits when told to"
    if answer.places:
        text = f"With the base station at {describe_place(_chosen(answer).position)}, {text}"

    for other in [best] if best != team else [one for one in larger if not one.stalled][:1]:
        text += f"; {other.robots} keep {percent(other.contact)} ({span_of(other)})"
    if best != team:
        text += ", but these tours cannot tell the two teams apart"
    return f"{text}."


def _state_unfinished(answer: SizeAnswer) -> str:
    """State what the longest unfinished tour of each team has shown."""
    longest = {one.robots: one for one in sorted(answer.unfinished, key=lambda one: (one.robots, one.done))}
    parts = [
        f"{counted(one.robots, 'robot')} kept contact {percent(one.contact)} of the time in the first "
        f"{percent(one.done)} of a tour"
        for one in longest.values()
    ]
    return f" In a first simulation, {', and '.join(parts)}. The rest of a tour is usually harder." if parts else ""


def compare_with_rough(answer: SizeAnswer, rough: int, *, is_moved: bool) -> str:
    """Say whether the tours bear out the ``rough`` number of robots, which ``map``, ``new`` and ``check`` have printed.

    ``is_moved`` says that the tours had the base station at another position than that number assumes.
    """
    where = ", which is for the base station's first position" if is_moved else ""
    subject = f"the rough answer of about {counted(rough, 'robot')}{where}"
    enough = [team.robots for team in answer.teams if suffices(team, answer.aim)]
    too_few = [team.robots for team in answer.teams if team.robots >= rough and not suffices(team, answer.aim)]

    if enough and enough[0] == rough:
        return f"These tours agree with {subject}."
    if enough and enough[0] < rough:
        return f"These tours differ from {subject}: {counted(enough[0], 'robot')} reached the aim."
    if too_few:
        return f"These tours differ from {subject}: {counted(too_few[0], 'robot')} missed the aim."
    return f"No tour has tested {subject}."


def explain_answer(answer: SizeAnswer, scenario: Scenario) -> Iterator[str]:
    """Yield the remarks that a reader needs besides the headline. They name the answer's remedies."""
    naming = scenario.naming
    if not answer.teams:
        yield from explain_rough(answer.rough, naming)
        if answer.ended_by == "time" and answer.spent_s:
            whole = name_whole(answer.rough)
            yield f"The time given is too short for this {whole}: no tour was finished. {_more_time(answer)}"
        elif answer.ended_by == "user":
            yield "The simulation was stopped before a tour was finished."
        return

    team = next(one for one in answer.teams if one.robots == answer.robots)
    yield from _judge(answer, team)
    yield from _judge_places(answer, naming)
    if team.pace is not None:
        speed = "" if scenario.agents else f", or {team.pace * scenario.agent.speed_m_s:.2f} m/s"
        yield f"Waiting slowed {naming.the} down to {percent(team.pace)} of their speed{speed}."
    if stalled := [str(one.robots) for one in answer.teams if one.stalled and one is not team]:
        yield f"With {' or '.join(stalled)} robots, {naming.the} was held back so long that a tour was not finished."

    first = next(one for one in answer.tours if one.robots == team.robots)
    far_end = ", and went to its far end" if first.goals_reached else ", and never got to its far end"
    yield (
        f"The figure rests on {counted(team.tours, 'simulated tour')} of "
        f"{team.counted_s:.0f} s in all, which passed {percent(answer.covered)} of the "
        f"{name_whole(answer.rough)}{far_end}."
    )
    yield from _limits(answer.rough, answer.storeys or (), naming)

    if easier := _find_easier(scenario):
        yield f"The scenario is easier than field conditions: {', and '.join(easier)}."
    if not scenario.robots.scanner:
        yield "The scenario's robots have no scanners, unlike those of field conditions (scanner = true)."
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
    """List what makes a scenario's figure better than a reader would expect of real robots and a walking person."""
    speed_m_s = max(person.speed_m_s for person in scenario.persons.values())
    moves = "moves" if scenario.naming.robots else "walks"
    holds = {
        f"{scenario.naming.the} {moves} at {speed_m_s:g} m/s": speed_m_s < WALKING_M_S,
        f"{scenario.naming.the} announces the route": scenario.announces,
        "the robots have no inertia": scenario.body == "disc",
        "the team's messages pass walls": scenario.radio.model == "ideal",
    }
    return [text for text, is_so in holds.items() if is_so]


def _judge(answer: SizeAnswer, team: TeamContact) -> Iterator[str]:
    """Compare the team with the aim, and with the next smaller and larger teams."""
    aim = f"{100.0 * answer.aim:g} %"
    teams = answer.teams
    place = teams.index(team)
    best = find_best(teams, answer.aim)
    if not suffices(best, answer.aim):
        yield from _judge_shortfall(answer, aim)
    elif team.low >= answer.aim:
        yield f"This team reaches the aim of {aim}, with its whole interval."
    else:
        yield f"This team reached the aim of {aim} on its tours, but its interval reaches below that."
    if not team.stalled:
        yield from _judge_fewer(answer, team, teams[place - 1] if place else None)
    for larger in teams[place + 1 : place + 2] if best == team else ():
        if not (larger.stalled or is_worse(team, larger, answer.tours, answer.aim)):
            yield f"These tours do not show that {larger.robots} robots do better than {team.robots}."


def _judge_fewer(answer: SizeAnswer, team: TeamContact, smaller: TeamContact | None) -> Iterator[str]:
    """Say what fewer robots cost, by the tours of the next smaller team, or else by geometry."""
    aim = f"{100.0 * answer.aim:g} %"
    fewer = team.robots - 1
    best = find_best(answer.teams, answer.aim)
    if smaller is not None and not smaller.stalled:
        why = f"the aim of {aim}" if smaller.high < answer.aim <= best.contact else f"with {best.robots}"
        verdict = f"which is clearly less than {why}"
        if not is_worse(smaller, best, answer.tours, answer.aim):
            verdict = f"which misses the aim of {aim}. That may be chance, so they may do as well"
        yield f"{counted(smaller.robots, 'robot')} kept {percent(smaller.contact)} ({span_of(smaller)}), {verdict}."
    if fewer and (smaller is None or smaller.robots < fewer):
        reached = answer.rough.reached_by(fewer)
        chain = f"a static chain of {fewer} reaches {percent(reached)} of the {name_whole(answer.rough)}"
        if answer.confirmed:
            needs = "the whole chain" if team.pace is not None else f"{aim} of what any chain reaches"
            yield f"A team of {fewer} is ruled out: {chain}, and these tours need {needs}."
        else:
            hope = ", and may do as well" if reached >= answer.aim else ""
            yield f"A team of {fewer} was not judged{hope}: {chain}."


def _judge_shortfall(answer: SizeAnswer, aim: str) -> Iterator[str]:
    """Say what is known of larger teams if none has reached the aim, and what else would help."""
    teams = answer.teams
    largest = answer.teams[-1]
    is_open = any(one.high >= answer.aim and not one.stalled for one in teams)
    caveat = ", though the intervals do not rule it out" if is_open else ""
    yield f"No team of up to {counted(largest.robots, 'robot')} reached the aim of {aim} on its tours{caveat}."

    for smaller in [one for one in teams if one.robots <= largest.robots - STRIDE and not one.stalled][-1:]:
        gain = compare_sizes(answer.tours, largest.robots, smaller.robots)
        if gain is not None and gain.gain < NO_GAIN and gain.low <= 0.0:
            verdict = "do not help" if gain.high < 2.0 * NO_GAIN else "did not help on these tours"
            yield f"More robots {verdict}: {largest.robots} were no better than {smaller.robots}."
    if remedies := [_INSTEAD[one.kind] for one in answer.remedies if one.kind in _INSTEAD]:
        yield f"Try {', or '.join(remedies)}."


def _chosen(answer: SizeAnswer) -> BasePlace:
    return next(place for place in answer.places if place.chosen)


def _judge_places(answer: SizeAnswer, naming: Naming) -> Iterator[str]:
    """Compare the chosen position of the base station with the suggested one.

    If they are the same, compare with the next best.
    """
    if not answer.places:
        return

    chosen = _chosen(answer)
    other = min((one for one in answer.places if not one.chosen), key=lambda one: (not one.suggested, not one.gain))
    there = f"{'the position first suggested,' if other.suggested else 'the position'} {describe_place(other.position)}"
    chains = f"of {counted(chosen.chain, 'robot')} here, and of {other.chain} at {there}"
    if chosen.chain == other.chain:
        chains = f"of {counted(chosen.chain, 'robot')} both here and at {there}"

    text = (
        f"Sightline chose among {len(answer.places)} positions for the base station. The floor needs a chain {chains}."
    )
    if other.in_swing:
        text += f" That position is within {SWING_M:g} m of a door post, a corner or a landing."

    if other.team is None or (gain := other.gain) is None:
        yet = "" if answer.finished else " yet"
        yield f"{text} No tour has compared the two{yet}."
    elif other.team.stalled:
        yield f"{text} With {counted(gain.over, 'robot')} there, {naming.the} was held back and did not finish a tour."
    else:
        caveat = ", which may be chance" if gain.low <= 0.0 <= gain.high else ""
        yield (
            f"{text} On {counted(gain.tours, 'tour')} with {counted(gain.over, 'robot')} and the same goals, the "
            f"chosen position kept {abs(100.0 * gain.gain):.1f} points {'less' if gain.gain < 0.0 else 'more'} contact "
            f"({describe_gain(gain)}){caveat}."
        )


def _more_time(answer: SizeAnswer) -> str:
    takes = "" if answer.tour_cost_s is None else f"A tour takes about {answer.tour_cost_s:.0f} s on this machine. "
    more = [f"Try {one.time_s // 60} minutes (--time {one.time_s})." for one in answer.remedies if one.time_s]
    return f"{takes}{''.join(more)}".rstrip()


def describe_weak_place(place: WeakPlace) -> str:
    """Say where a weak place is, and how much contact was lost there."""
    room = f"in {place.room} " if place.room else ""
    where = f"{room}at {describe_place(place.position)}"
    if place.storey:
        where = f"on the {where[3:]}" if place.room.startswith("stairs from ") else f"on {place.storey}, {where}"
    return f"{where}: {counted(place.breaks, 'break')}, {place.lost_s:.1f} s without contact"
