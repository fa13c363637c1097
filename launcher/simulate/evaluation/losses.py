"""Explains the time without a chain, by a table of all missions.

Shows the worst missions, with commands to repeat them.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from itertools import product
from statistics import median_high
from typing import TYPE_CHECKING, Final

from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import word_break
from launcher.review.pages.moment_picture import MomentPicture, picture_moment
from launcher.simulate.evaluation.axes import ADVICE, AS_STATED, LONGEST_S, SHORTEST_S, option_of
from launcher.simulate.evaluation.method_options import drop_unspellable
from launcher.simulate.evaluation.summary import distinct, split_by_advice
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.simulate.evaluation.outcomes import Outcome
    from planning.environment import Environment

MOST_SHOWN: Final = 6
"""Greatest number of worst missions that are shown."""

CAUSES: Final = (
    "chain not yet made", "the person moved away", "a robot moved away", "both ends moved", "other",
)  # fmt: skip
"""The causes of lost contact. Each second without a chain has exactly one."""


def split_loss(outcomes: Sequence[Outcome]) -> list[float]:
    """Seconds that missions lost by each of :data:`CAUSES`."""
    parts_s = [sum(one.unmade_s for one in outcomes), 0.0, 0.0, 0.0]
    for outcome in outcomes:
        # Shares count from the first deployment, and a second counts once even if several persons lose it.
        counted_s = outcome.first_deployment_s + (outcome.unmade_s if outcome.persons else 0.0)
        for one in outcome.breaks:
            ends_s = one.at_s + one.lasted_s
            if one.moved:
                cause = 3 if len(one.moved) == 2 else 1 if one.moved == (one.agent,) else 2
                parts_s[cause] += max(0.0, min(one.lasted_s, ends_s - counted_s))
            if outcome.persons:
                counted_s = max(counted_s, ends_s)
    return [*parts_s, max(0.0, sum(one.lost_s for one in outcomes) - sum(parts_s))]


def tabulate_losses(outcomes: Sequence[Outcome]) -> Iterator[tuple[str, list[list[str]]]]:
    """Yield the title and the cells of rows on how much time was lost, by whose motion, and at which link."""
    walks = distinct(outcomes, "behaviour")
    parts = split_by_advice(outcomes)
    for walk, part, policy, team in product(walks, parts, distinct(outcomes, "method"), distinct(outcomes, "team")):
        if found := [one for one in part if one.cell[1:] == (walk, policy, team)]:
            words = len(walks) > 1 and walk, len(parts) > 1 and ADVICE[found[0].follows_advice], policy, team
            yield ", ".join(word for word in words if word), _write_cells(found)


def _write_cells(found: Sequence[Outcome]) -> list[list[str]]:
    """Return three groups of cells: on the missions, on each of :data:`CAUSES`, and on the breaks."""
    driven_m = sum(one.driven_m for one in found)
    walked_m = sum(one.walked_m for one in found)
    parts_s = split_loss(found)
    breaks = [one for outcome in found for one in outcome.breaks]
    last_s = sum(one.lasted_s for one in breaks if one.agent in one.link)
    short_m = [one.short_m for one in breaks if one.short_m is not None]

    of_missions = [f"{driven_m / walked_m:.1f} m" if walked_m else "–", f"{sum(parts_s) / len(found):.1f} s"]
    at_person = _share(last_s, sum(one.lasted_s for one in breaks))
    of_breaks = [str(len(breaks)), at_person, f"{median_high(short_m):.1f} m" if short_m else "–"]
    return [of_missions, [_share(part_s, sum(parts_s)) for part_s in parts_s], of_breaks]


def _share(part_s: float, whole_s: float) -> str:
    return f"{100.0 * part_s / whole_s:.0f} %" if whole_s > 1e-6 else "–"  # a smaller total is only a rounding error


def list_worst(
    outcomes: Sequence[Outcome], environments: Mapping[str, Environment]
) -> Iterator[tuple[Outcome, list[MomentPicture], str]]:
    """Yield the worst missions of the first policy that lost contact, each with its longest break and a text."""
    first = outcomes[0].method
    worst = [one for one in outcomes if one.method == first and (one.moment is not None or one.unmade_s > 0.0)]
    for one in sorted(worst, key=lambda one: one.chain)[:MOST_SHOWN]:
        pictures = []
        text = _describe_start(one)
        if one.moment is not None:
            longest = next(it for it in one.breaks if (it.at_s, it.agent) == (one.moment.at_s, one.moment.persons[0]))
            if one.map in environments:
                pictures = picture_moment(environments[one.map], one.moment, longest.link)
            more = f" And {counted(len(one.breaks) - 1, 'more break')}." if len(one.breaks) > 1 else ""
            words = word_break(Break(true=(longest,)))
            text += f"It broke at {words.headline}. {' '.join(words.details)}{more}"
        yield one, pictures, text


def _describe_start(one: Outcome) -> str:
    """Say how much time was lost in all, and how much was lost before the first chain existed."""
    if one.chain_made_s is None:
        return f"The chain was never made{', and the person was never found' if one.found_s is None else ''}."
    lost = f"The chain was missing for {one.lost_s:.1f} s"
    if one.unmade_s == 0.0:
        return f"{lost}. "
    return f"{lost}, {one.unmade_s:.1f} s of them before it was first made at {one.chain_made_s:.1f} s. "


def repeat_command(one: Outcome, named: str) -> str:
    """Return the command that repeats and records a mission.

    The command writes to another folder, so the report is kept.
    """
    robots = AS_STATED if one.team == AS_STATED else str(one.robots)
    is_in_range = SHORTEST_S <= one.duration_s <= LONGEST_S
    duration = ["--duration", str(one.duration_s).removesuffix(".0")] if is_in_range else []

    return shlex.join(
        [
            "sightline",
            "evaluate",
            named,
            "--policies",
            drop_unspellable(option_of(one.policy), one.policy_options),
            "--estimators",
            drop_unspellable(one.estimator, one.estimator_options),
            "--robots",
            robots,
            "--behaviours",
            one.behaviour,
            "--first-seed",
            str(one.seed),
            "--seeds",
            "1",
            *duration,
            "--output",
            "runs/again",
            "--record",
            "again.rrd",
        ]
    )
