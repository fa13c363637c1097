"""Explains the time without a chain, by a table of all missions.

Shows the worst missions, with commands to repeat them.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import product
from statistics import median_high
from typing import TYPE_CHECKING, Final

from launcher.review.judging.breaks.chain_breaks import LEAST_S
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import word_break
from launcher.review.pages.moment_picture import draw_moment, explain_moment
from launcher.simulate.evaluation.axes import ADVICE, AS_STATED, LONGEST_S, SHORTEST_S, option_of
from launcher.simulate.evaluation.method_options import drop_unspellable
from launcher.simulate.evaluation.summary import distinct, name_mission, split_by_advice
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


def tabulate_losses(outcomes: Sequence[Outcome]) -> Iterator[str]:
    """Yield a section on how much time was lost, by whose motion, and at which link."""
    yield "<section><h2>Why there was no chain</h2><div class='wide'><table><thead><tr><th rowspan='2'></th>"
    yield "<th rowspan='2'>driven per metre that the person walked</th><th rowspan='2'>time lost in a mission</th>"
    yield f"<th colspan='{len(CAUSES)}' class='first'>share of the time lost</th>"
    yield "<th colspan='3' class='first'>breaks</th></tr><tr>"
    yield _cells("th", CAUSES) + _cells("th", ("number", "at the link to the person", "one robot was too far away by"))
    yield "</tr></thead><tbody>"
    walks = distinct(outcomes, "behaviour")
    parts = split_by_advice(outcomes)
    for walk, part, policy, team in product(walks, parts, distinct(outcomes, "method"), distinct(outcomes, "team")):
        if found := [one for one in part if one.cell[1:] == (walk, policy, team)]:
            words = len(walks) > 1 and walk, len(parts) > 1 and ADVICE[found[0].follows_advice], policy, team
            title = ", ".join(word for word in words if word)
            yield f"<tr><th>{escape(title)}</th>{_figures(found)}</tr>"
    yield "</tbody></table></div><p class='note'>Other: a peer was down, or the chain broke for less than "
    yield f"{LEAST_S:g} s, which counts as no break. At the link to the person: share of the break time. The last "
    yield "column is the median distance of the nearest robot from a position that closes the gap.</p>"
    yield "</section>"


def _figures(found: Sequence[Outcome]) -> str:
    driven_m = sum(one.driven_m for one in found)
    walked_m = sum(one.walked_m for one in found)
    parts_s = split_loss(found)
    breaks = [one for outcome in found for one in outcome.breaks]
    last_s = sum(one.lasted_s for one in breaks if one.agent in one.link)
    short_m = [one.short_m for one in breaks if one.short_m is not None]
    of_breaks = (
        str(len(breaks)),
        _share(last_s, sum(one.lasted_s for one in breaks)),
        f"{median_high(short_m):.1f} m" if short_m else "–",
    )
    return (
        f"<td>{f'{driven_m / walked_m:.1f} m' if walked_m else '–'}</td><td>{sum(parts_s) / len(found):.1f} s</td>"
        f"{_cells('td', [_share(part_s, sum(parts_s)) for part_s in parts_s])}{_cells('td', of_breaks)}"
    )


def _share(part_s: float, whole_s: float) -> str:
    return f"{100.0 * part_s / whole_s:.0f} %" if whole_s > 1e-6 else "–"  # a smaller total is only a rounding error


def _cells(tag: str, texts: Sequence[str]) -> str:
    """A group of cells, with a line before it."""
    first, *others = texts
    return f"<{tag} class='first'>{first}</{tag}>" + "".join(f"<{tag}>{text}</{tag}>" for text in others)


def show_worst(
    outcomes: Sequence[Outcome], environments: Mapping[str, Environment], named: Mapping[str, str]
) -> Iterator[str]:
    """Write a section on the worst missions of the first policy. There is none if that policy always had a chain.

    Args:
        outcomes: the outcomes of all missions.
        environments: the floors, by the names of their maps.
        named: each map's name on the command line, if that differs from its own name.
    """
    first = outcomes[0].method
    worst = [one for one in outcomes if one.method == first and (one.moment is not None or one.unmade_s > 0.0)]
    if not worst:
        return
    yield f"<section><h2>The worst missions of {escape(first)}</h2><p>A picture shows the moment at "
    yield "which the longest break began. A command repeats its mission, from the folder in which this report was "
    yield "made; <code>sightline review again.rrd</code> then opens the recording.</p><div class='cards'>"
    for one in sorted(worst, key=lambda one: one.chain)[:MOST_SHOWN]:
        picture = ""
        text = _describe_start(one)
        if one.moment is not None:
            longest = next(it for it in one.breaks if (it.at_s, it.agent) == (one.moment.at_s, one.moment.persons[0]))
            if one.map in environments:
                picture = draw_moment(environments[one.map], one.moment, longest.link)
            more = f" And {counted(len(one.breaks) - 1, 'more break')}." if len(one.breaks) > 1 else ""
            words = word_break(Break(true=(longest,)))
            text += f"It broke at {words.headline}. {' '.join(words.details)}{more}"
        yield f"<article>{picture}<h3>{100.0 * one.chain:.0f} % <small>{escape(name_mission(one))}</small></h3>"
        yield f"<p>{escape(text)}</p><pre>{escape(repeat_command(one, named.get(one.map, one.map)))}</pre></article>"
    yield f"</div><p class='note'>{explain_moment(is_crew=any(one.persons for one in worst))}</p></section>"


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
