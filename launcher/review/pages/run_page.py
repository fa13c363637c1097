"""The report of a run: one HTML file that loads nothing, for people who have no Sightline."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from datetime import UTC, datetime
from html import escape
from typing import TYPE_CHECKING, Final

from msgspec import structs

from launcher.review.judging.beliefs import describe_belief
from launcher.review.judging.break_diagnosis import describe_diagnosis
from launcher.review.judging.broken_moment import moment_at
from launcher.review.judging.chain_breaks import ChainBreak, describe_break
from launcher.review.judging.figures_in_words import (
    CHANGES,
    CHANGES_NOTE,
    LIVE_LOGS,
    SHARES,
    SIMULATED_LOGS,
    tell_basis,
    tell_changes,
    tell_figures,
    tell_shares,
    tell_succession,
)
from launcher.review.judging.reported_breaks import describe_reported_break
from launcher.review.judging.verdict import counted_shares
from launcher.review.pages.coverage_picture import draw_coverage
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.moment_picture import STOREY_KEY, draw_moment, explain_moment
from launcher.review.pages.page_style import STYLE
from launcher.review.pages.run_style import RUN_STYLE
from launcher.review.pages.timeline import Timeline, listed_breaks
from launcher.review.pages.ways_picture import WaysPicture, colours_of
from launcher.review.trace.maydays import describe_mayday
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.review.judging.conclusion import MeasuredRun

MOST_PICTURED: Final = 24
"""Breaks of the chain that have a picture, the longest; all others are told."""


class RunPage:
    """Writes the report.

    Args:
        name: of the run.
        run: what is known of it.
        complete: whether it has ended, and its recordings are merged.
        seed: of a simulation; None for a live run.
    """

    def __init__(self, name: str, run: MeasuredRun, complete: bool, seed: int | None = None) -> None:
        self._name, self._run, self._complete, self._seed = name, run, complete, seed
        self._metrics, self._trace = run.metrics, run.trace
        self._breaks = listed_breaks(run.metrics)
        self._colours = colours_of(run.trace)

    def write(self) -> str:
        """The whole page."""
        head = [
            f'<!doctype html><html lang="en"><head><meta charset="utf-8"><title>{escape(self._name)}</title>',
            '<meta name="viewport" content="width=device-width, initial-scale=1">',
            f"<style>{STYLE}{RUN_STYLE}</style></head><body><main>",
        ]
        body = [
            *self._summary(),
            *self._strip(),
            *self._map(),
            *draw_coverage(self._trace, self._run.true_floor, self._colours),
            *self._broken(),
            *self._faults(),
            *self._orders(),
            *self._figures(),
            "</main></body></html>",
        ]
        return "\n".join((*head, *body))

    # --- What came of it

    def _summary(self) -> Iterator[str]:
        mission, metrics = self._run.mission, self._metrics
        begun = datetime.fromtimestamp(mission.epoch_unix_s, UTC)
        routers = len({*mission.routers, *mission.router_traits}) + mission.nodes * metrics.robots
        counts = {"robot": metrics.robots, "router": routers}
        team = " and ".join(counted(count, kind) for kind, count in counts.items() if count) or "the team"
        yield f"<header><h1>{escape(self._name)}</h1><p>The task of {team} was to keep a "
        naming = metrics.naming
        alone = "a robot that somebody else drives" if naming.robots else "a walking person"
        crew = f"each {naming.noun} of a crew: {escape(', '.join(metrics.persons))}"
        chain = "chain of radio links" if mission.radio.links == "radio" else "line-of-sight chain"
        yield f"{chain} between a base station and {crew if metrics.persons else alone}."
        if self._seed is None:
            yield f"The run began on {begun:%Y-%m-%d at %H:%M} UTC and lasted {metrics.duration_s:.1f} s."
        else:
            yield f"The mission was simulated for {metrics.duration_s:.1f} s with seed {self._seed}."
        if not self._complete:
            yield " <b>The run was still running, or had been killed: these are the figures so far.</b>"
        yield "</p>"
        if metrics.maydays:
            yield '<div class="alarm"><b>Mayday</b><ul>'
            for call in metrics.maydays:
                told = _sentence(describe_mayday(call).removesuffix("."), (call.caller,))
                yield f"<li>{escape(told)} <q><bdi>{escape(call.text)}</bdi></q></li>"
            yield "</ul></div>"
        if metrics.failures:
            yield '<div class="alarm"><b>Failures</b><ul>'
            yield "".join(f"<li>{escape(failure)}</li>" for failure in metrics.failures)
            yield "</ul></div>"
        if metrics.setbacks:
            yield '<div class="alarm"><b>Incidents</b><ul>'
            yield "".join(f"<li>{escape(_sentence(one.text, (one.who,)))}</li>" for one in metrics.setbacks)
            yield "</ul></div>"
        yield '<dl class="tiles">'
        for value, what in self._tiles():
            yield f"<div><dd>{escape(value)}</dd><dt>{escape(what)}</dt></div>"
        yield "</dl></header>"

    def _tiles(self) -> Iterator[tuple[str, str]]:
        """The figures that matter most, as the summary has them."""
        metrics = self._metrics
        shares, period = counted_shares(metrics)
        if shares.chain_connected is None:
            yield "unknown", "time in contact: the true position of a real person is not known"
        else:
            who = f"all {metrics.naming.noun}s " if metrics.persons else ""
            yield (
                f"{100.0 * shares.chain_connected:.1f} %",
                f"{who}in contact, as a share of {period}{tell_basis(metrics)}",
            )
        for name, person in metrics.persons.items():
            if person.entered_s is not None and person.counted.chain_connected is not None:
                yield f"{100.0 * person.counted.chain_connected:.1f} %", f"{name} in contact"
        if metrics.since_found is not None:
            yield (
                f"{metrics.found_s:.1f} s",
                f"until {'everybody' if metrics.persons else metrics.naming.the} was found",
            )
        if metrics.chain_breaks:
            longest_s = max(one.lasted_s for one in metrics.chain_breaks)
            number = len(metrics.chain_breaks)
            yield f"{longest_s:.1f} s", f"longest of {number} breaks" if number > 1 else "length of the only break"
        if metrics.estimate is not None and metrics.estimate.error_median_m is not None:
            whose = f"{metrics.naming.a if metrics.persons else metrics.naming.the}'s"
            yield f"{metrics.estimate.error_median_m:.2f} m", f"median error of {whose} estimated position"
        if metrics.estimate is not None and metrics.estimate.right_storey is not None:
            yield (
                f"{100.0 * metrics.estimate.right_storey:.1f} %",
                "right storey, as a share of the time off the stairs",
            )
        if metrics.batteries:
            least = min(one.least_charge for one in metrics.batteries.values())
            reliefs = sum(len(one.reliefs_s) for one in metrics.batteries.values())
            yield f"{100.0 * least:.0f} %", f"least charge of a robot, with {counted(reliefs, 'relief')}"
        took = [one.took_s for one in metrics.takeovers if one.took_s is not None]
        if took:
            yield f"{max(took):.2f} s", "longest time from the loss of a leader until all followed the next"
        if metrics.robots:
            yield f"{metrics.total_distance_m:.0f} m", "driven by all robots"

    # --- How it went

    def _strip(self) -> Iterator[str]:
        yield "<section><h2>Timeline</h2>"
        yield from Timeline(self._trace, self._metrics, self._colours).draw()
        yield f'<p class="note">{" ".join(self._remarks())}</p></section>'

    def _remarks(self) -> Iterator[str]:
        """What the strip shows, and what is missing in it and why."""
        naming = self._metrics.naming
        who = f"each {naming.noun}" if self._metrics.persons else naming.the
        has_steps = self._run.mission.steps
        if self._metrics.persons:
            noun = naming.noun
            yield f"{noun.capitalize()}s: a thin line while that {noun} was in contact, and red during a break."
        elif self._metrics.chain_breaks is None:
            yield "The person's true position is unknown, so it is also unknown whether the chain held."
        else:
            yield f"Chain: a thin line while {who} was in contact, and red during a break."
        if self._run.environment.building is not None:
            if any(person.is_known for person in self._trace.persons.values()):
                yield f"Storey: where {who} truly was; grey on stairs."
            if self._trace.estimates:
                yield "Shown: the storey that the team named; grey while it could not rule out others."
            elif has_steps:
                yield "Shown: the likely storey; grey while the track was lost."
        if has_steps:
            yield f"Room: where the team believed {who} to be, by their steps; grey while the track was lost."
        if self._trace.estimates:
            yield f"Region: the area of the team's estimate of {who}'s position."
        elif not self._run.mission.ranging.kit:
            knew = "so nothing was guaranteed" if has_steps else "and knew no position"
            yield f"Nearest: the radio that heard {who} best. The team had no ranging kit, {knew}."
        elif self._run.mission.announces:
            told = "reported its position" if naming.robots else "announced their position"
            yield f"{who.capitalize()} {told}, so the team needed no estimate."
        else:
            whom = naming.a if self._metrics.persons else naming.the
            yield f"No peer ever measured a range to {whom}, so the team had no estimate."
        if self._metrics.batteries:
            yield "Charge: each robot in its colour of the map below; a dotted line marks when it was sent home."
        if not self._metrics.reigns:
            yield "No leader was ever elected."
        if self._metrics.acting:
            yield "Acting: a voter directed a partition of the team that had no elected leader."

    def _map(self) -> Iterator[str]:
        found = FoundMap.of(self._trace, self._run.environment, self._trace.duration_s)
        picture = WaysPicture(self._trace, self._run.true_floor, self._colours, found)
        yield "<section class='map'><h2>Paths</h2>"
        if found is not None:
            yield f"<p>{found.describe()}</p>"
        if doubts := self._run.environment.describe_doubts():
            yield f"<p><b>The map may differ from its plan:</b> {escape('; '.join(doubts))}.</p>"
        yield f"<figure>{picture.draw(self._breaks)}</figure>{found.key() if found else ''}"
        yield f"{picture.key()}<p class='note'>Rings: start positions. Discs: last positions."
        if any(len(router.times_s) for router in self._trace.routers):
            yield "Grey: routers."
        if self._metrics.persons:
            yield f"Squares and thick lines: {self._metrics.naming.noun}s."
        if self._breaks:
            yield f"Crosses: where {self._metrics.naming.the} was when the chain broke."
        if picture.tracks:
            yield "Dashed: the likely positions, by steps. Dashed circle: the last one's radius, 95 times in 100."
        elif not self._trace.are_persons_known and self._run.mission.ranging.kit:
            yield "Dashed: the person's estimated path."
        yield "</p></section>"

    # --- What went wrong

    def _broken(self) -> Iterator[str]:
        if reported := self._metrics.reported_breaks:
            yield "<section><h2>Breaks that the team reported</h2><ol>"
            yield from (
                f"<li>At {escape(describe_reported_break(one, naming=self._metrics.naming))}</li>" for one in reported
            )
            yield "</ol></section>"
        if self._metrics.chain_breaks is None and not self._breaks:
            return
        yield "<section><h2>Why the chain broke</h2>"
        if not self._breaks:
            never = "was never made" if self._metrics.chain_made_s is None else "never broke after it had been made"
            yield f"<p>The chain {never}.</p></section>"
            return
        pictured = sorted(self._breaks, key=lambda one: -one.lasted_s)[:MOST_PICTURED]
        yield "<div class='cards'>"
        yield from (self._card(number, one) for number, one in enumerate(self._breaks, 1) if one in pictured)
        storeys = f" {STOREY_KEY}" if self._run.environment.building else ""
        key = explain_moment(self._metrics.naming, is_crew=bool(self._metrics.persons))
        key = key if self._metrics.robots else key.replace("Numbers: robots.", "Others: routers.")
        yield f"</div><p class='note'>{key}{storeys}</p>"
        if len(pictured) < len(self._breaks):
            yield f"<details><summary>{counted(len(self._breaks) - len(pictured), 'shorter break')}</summary><ul>"
            for number, one in enumerate(self._breaks, 1):
                if one not in pictured:
                    yield f'<li id="break{number}">{number}. {escape(describe_break(one, self._metrics.naming))}</li>'
            yield "</ul></details>"
        yield "</section>"

    def _card(self, number: int, one: ChainBreak) -> str:
        plan, naming = self._run.environment, self._metrics.naming
        moment, found = moment_at(self._trace, one.at_s, plan, one.agent), FoundMap.of(self._trace, plan, one.at_s)
        picture = draw_moment(self._run.true_floor, moment, one.link, self._colours, found, naming)
        when, _, why = describe_break(structs.replace(one, believed=None, diagnosis=None), naming).partition(": ")
        text = f"<h3>{number} <small>{escape(when)}</small></h3><p>{escape(_sentence(why, self._trace.persons))}</p>"
        if one.diagnosis is not None:
            *findings, remedy = map(escape, describe_diagnosis(one.diagnosis, naming=naming))
            text += f"<p>{' '.join(findings)}</p><p><b>{remedy}</b></p>"
        if one.believed is not None:
            text += f'<p class="note">{escape(_sentence(describe_belief(one.believed, naming)))}</p>'
        return f'<article id="break{number}">{picture}{text}</article>'

    def _faults(self) -> Iterator[str]:
        """What failed or was made to fail, and who led after that."""
        mishaps = self._trace.leader_terms.mishaps
        if not mishaps:
            return
        followed = {(one.at_s, one.what): tell_succession(one) for one in self._metrics.takeovers}
        columns, title = (3, "What failed, and who took over") if followed else (2, "What failed")
        heads = ("time", "what happened", "takeover")[:columns]
        rows = [(f"{at_s:.1f} s", one.text, followed.get((at_s, one.text), ""))[:columns] for at_s, one in mishaps]
        yield f"<section><h2>{title}</h2>{_table(heads, rows)}</section>"

    def _orders(self) -> Iterator[str]:
        """What operators have ordered, and what the team replied."""
        if rows := [(f"{one.at_s:.1f} s", one.operator, one.text, one.outcome) for one in self._metrics.orders]:
            yield f"<section><h2>Orders</h2>{_table(('time', 'operator', 'order', 'reply'), rows)}</section>"

    # --- All figures

    def _figures(self) -> Iterator[str]:
        yield f"<section><h2>All figures</h2>{_table(SHARES, tell_shares(self._metrics))}"
        yield _table((), tell_figures(self._metrics, LIVE_LOGS if self._seed is None else SIMULATED_LOGS))
        if self._metrics.topology_changes:
            yield "<details><summary>Decisions that changed the links</summary>"
            yield f"<p class='note'>{CHANGES_NOTE}</p>"
            yield f"{_table(CHANGES, tell_changes(self._metrics))}</details>"
        yield "</section>"


def _sentence(text: str, names: Collection[str] = ()) -> str:
    """A text as a sentence. Names keep their spelling."""
    return f"{text}." if text.partition(" ")[0] in names else f"{text[:1].upper()}{text[1:]}."


def _table(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """A table of texts, whose first column has the heads of the rows."""
    head = "".join(f"<th>{escape(text)}</th>" for text in heads)
    body = "".join(
        f"<tr><th>{escape(row[0])}</th>{''.join(f'<td>{escape(text)}</td>' for text in row[1:])}</tr>" for row in rows
    )
    return (
        f'<div class="wide"><table class="words">{f"<thead><tr>{head}</tr></thead>" if heads else ""}'
        f"<tbody>{body}</tbody></table></div>"
    )
