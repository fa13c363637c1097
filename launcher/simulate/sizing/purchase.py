"""Says what to order: the team that keeps contact, and the team that survives a robot's death.

Also says whether the radio has enough capacity.
"""

from __future__ import annotations

from collections.abc import Iterator

from agents.core.naming import PERSONS, Naming
from launcher.simulate.sizing.allocation import suffices
from launcher.simulate.sizing.answer import SizeAnswer
from launcher.simulate.sizing.sentences import percent
from launcher.wording import counted


def state_order(answer: SizeAnswer, naming: Naming = PERSONS) -> str:
    """The first sentence of a simulated answer."""
    team = next(one for one in answer.teams if one.robots == answer.robots)
    aim = f"{100.0 * answer.aim:g} %"
    if team.stalled:
        return f"Order nothing yet: {naming.the} was held back for good."
    if not suffices(team, answer.aim):
        largest = counted(answer.teams[-1].robots, "robot")
        missed = f"no team of up to {largest} kept contact for {aim} of the time"
        if team.high < answer.aim:
            return f"Order nothing yet: {missed}."
        return f"Order {counted(team.robots, 'robot')} for a start (unconfirmed): {missed}, but that may be chance."

    doubt = "" if answer.confirmed else " (unconfirmed)"
    text = f"Order {counted(team.robots, 'robot')}{doubt}"
    spare = answer.spare
    if spare is not None and spare.survives is not False and (spare.contact is None or spare.contact >= answer.aim):
        text += f", or {'' if spare.survives else 'probably '}{spare.robots} if contact has to outlast the death of one"
    return f"{text}."


def explain_order(answer: SizeAnswer) -> Iterator[str]:
    """Yield sentences on the evidence for the larger team, and on the load of the radio."""
    if (spare := answer.spare) is not None and spare.failed:
        yield f"With {' or '.join(map(str, spare.failed))} robots, contact did not outlast the death of one."
    if spare is not None and (spare.contact is None or spare.longest_gap_s is None):
        yield f"The death of a robot was not simulated with {spare.robots} robots."
    elif spare is not None and spare.contact is not None:
        tours = f"{counted(spare.tours, 'tour')} with {spare.robots} robots in which one of the chain died"
        told = f"for up to {spare.longest_gap_s:.0f} s after that, and held for {percent(spare.contact)} of the rest"
        failed = " No team that was tried has survived such deaths." if spare.survives is False else ""
        yield f"In {tours}, contact was lost {told}.{failed}"
    if (radio := answer.radio) is not None:
        verdict = "carries both" if radio.carries else "may not carry both: take a faster one, or fewer robots"
        yield (
            f"The team keeps its channel busy for {100.0 * radio.team:.0f} % of the time, and a voice adds at most "
            f"{100.0 * radio.voice:.0f} %. So the radio {verdict}."
        )
    elif answer.teams:
        yield "These tours model no radio channel, so they do not show whether a radio carries the team and a voice."
