"""The report of a run: one self-contained HTML file, for people who do not have Sightline."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import TYPE_CHECKING

from launcher.review.judging.breaks.believed_path import BelievedPath
from launcher.review.judging.breaks.measured_contact import describe_evidence, name_truth
from launcher.review.judging.breaks.measured_links import MeasuredLinks
from launcher.review.judging.figures.contact_breaks import list_breaks
from launcher.review.judging.figures.report_alarms import describe_length
from launcher.review.judging.text.break_text import name_cause
from launcher.review.judging.text.figure_text import (
    CHANGES,
    CHANGES_NOTE,
    LIVE_LOGS,
    SHARES,
    SIMULATED_LOGS,
    tell_basis,
    tell_changes,
    tell_figures,
    tell_measured,
    tell_shares,
    tell_succession,
)
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.review.judging.text.verdict_person import built_in_answers
from launcher.review.pages.break_cards import BreakCards
from launcher.review.pages.coverage_picture import CoveragePicture, write_survey
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.link_curves import LinkCurves
from launcher.review.pages.templating import render
from launcher.review.pages.timeline import Timeline, name_evidence
from launcher.review.pages.ways_picture import WaysPicture, colours_of
from launcher.review.trace.maydays import MaydayCall, describe_mayday
from launcher.wording import capitalised, counted, printable

if TYPE_CHECKING:
    from launcher.review.judging.conclusion import MeasuredRun


class RunPage:
    """Writes the report.

    Args:
        name: the name of the run.
        run: the measured run.
        complete: whether the run has ended, and its recordings are merged.
        seed: the seed of a simulation; None for a live run.
    """

    def __init__(self, name: str, run: MeasuredRun, complete: bool, seed: int | None = None) -> None:
        self._name = name
        self._run = run
        self._complete = complete
        self._seed = seed
        self._metrics = run.metrics
        self._trace = run.trace
        self._breaks = list_breaks(run.metrics)

    def write(self) -> str:
        """Return the HTML of the whole page."""
        run = self._run
        trace = self._trace
        metrics = self._metrics
        colours = colours_of(trace)
        links = MeasuredLinks.of(trace)
        paths = {name: path for name in trace.persons if (path := BelievedPath.of(trace.for_person(name)))}
        found = FoundMap.of(trace, run.environment, trace.duration_s)
        coverages = [(at_s, report) for at_s, report in trace.coverages if report.epoch]
        incidents = [f"{capitalised(one.text, (one.who,))}." for one in metrics.incidents]
        orders = [(f"{one.at_s:.1f} s", one.operator, one.text, one.outcome) for one in metrics.orders]
        figures = tell_figures(metrics, LIVE_LOGS if self._seed is None else SIMULATED_LOGS)

        return render(
            "run.html",
            name=self._name,
            complete=self._complete,
            run=run,
            colours=colours,
            task=" ".join(self._describe_task()),
            maydays=[(_tell_mayday(call), call.text) for call in metrics.maydays],
            troubles={"Failures": metrics.failures, "Incidents": incidents},
            tiles=self._tiles(),
            timeline=Timeline(trace, metrics, colours, self._breaks),
            timeline_notes=self._explain_timeline(),
            ways=WaysPicture(trace, run.true_floor, self._breaks, links, paths, found),
            breaks=BreakCards(run, self._breaks, links, paths),
            alarms=[(f"{one.at_s:.1f} s", describe_length(one), one.cause, one.text) for one in metrics.alarms],
            links=LinkCurves(trace, links, self._breaks),
            survey=write_survey(run.mission, run.environment, trace),
            coverage=CoveragePicture(trace, run.true_floor, *coverages[-1]) if coverages else None,
            events=[self._faults(), ("Orders", ("time", "operator", "order", "reply"), orders)],
            figures=[((), tell_measured(metrics)), (SHARES, tell_shares(metrics)), ((), figures)],
            changes=(CHANGES_NOTE, CHANGES, tell_changes(metrics)),
        )

    # --- Summary

    def _describe_task(self) -> Iterator[str]:
        mission = self._run.mission
        metrics = self._metrics
        begun = datetime.fromtimestamp(mission.epoch_unix_s, UTC)
        routers = len({*mission.routers, *mission.router_traits}) + mission.nodes * metrics.robots
        counts = {"robot": metrics.robots, "router": routers}
        team = " and ".join(counted(count, kind) for kind, count in counts.items() if count) or "the team"

        naming = metrics.naming
        alone = "a robot that somebody else drives" if naming.robots else "a walking person"
        whom = f"each {naming.noun} of a crew: {', '.join(metrics.persons)}" if metrics.persons else alone
        chain = "chain of radio links" if mission.radio.links == "radio" else "line-of-sight chain"
        yield f"The task of {team} was to keep a {chain} between a base station and {whom}."
        if self._seed is None:
            yield f"The run began on {begun:%Y-%m-%d at %H:%M} UTC and lasted {metrics.duration_s:.1f} s."
        else:
            yield f"The mission was simulated for {metrics.duration_s:.1f} s with seed {self._seed}."

    def _tiles(self) -> Iterator[tuple[str, str]]:
        """Yield the value and the caption of each figure in the summary."""
        metrics = self._metrics
        yield from self._contact_tiles()
        if metrics.since_found is not None:
            yield (
                f"{metrics.found_s:.1f} s",
                f"until {'everybody' if metrics.persons else metrics.naming.the} was found",
            )
        yield from self._break_tiles()
        yield from self._error_tiles()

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

    def _error_tiles(self) -> Iterator[tuple[str, str]]:
        """Yield the median error of the positions. With a scenario's own estimator, each tile names its estimator."""
        metrics = self._metrics
        if metrics.locating is not None and metrics.built_in_locating is not None:
            own = f"the estimator {printable(metrics.locating.estimator)}"
            for whose, figures in ((own, metrics.locating), ("the built-in track", metrics.built_in_locating)):
                error = "no answer" if figures.error_median_m is None else f"{figures.error_median_m:.2f} m"
                yield error, f"median error of {whose}"
            return

        located = metrics.track or built_in_answers(metrics)
        if located is not None and located.error_median_m is not None:
            whose = f"{metrics.naming.a if metrics.persons else metrics.naming.the}'s"
            yield f"{located.error_median_m:.1f} m", f"median error of {whose} estimated position"

    def _contact_tiles(self) -> Iterator[tuple[str, str]]:
        """Yield the measured contact, and beside it the true contact, as far as either is known."""
        metrics = self._metrics
        measured = self._metrics.measured
        shares, period = counted_shares(metrics)
        who = f"all {metrics.naming.noun}s " if metrics.persons else ""
        basis = "" if measured is None else f" {name_truth(metrics.reported)}"

        if measured is not None:
            began_s = metrics.contact_began_s
            since = "" if began_s is None else f", since contact began at {began_s:.1f} s"
            since += ", in the recorded time" if metrics.unrecorded else ""
            guessed = f"; {100.0 * measured.by_map:.1f} % by the map alone" if round(measured.by_map, 3) else ""
            yield f"{100.0 * measured.share:.1f} %", f"{who}in contact, {describe_evidence(measured)}{since}{guessed}"
        if shares.chain_connected is not None:
            what = f"{who}in contact{basis}, as a share of {period}{tell_basis(metrics)}"
            yield f"{100.0 * shares.chain_connected:.1f} %", what
        elif measured is None:
            yield "unknown", "time in contact: the team has recorded no report of it"

        for name, person in ((name, one) for name, one in metrics.persons.items() if one.entered_s is not None):
            true = person.counted.chain_connected
            if person.measured is not None:
                beside = "" if true is None else f"; {name_truth(person.reported)} {100.0 * true:.1f} %"
                yield f"{100.0 * person.measured.share:.1f} %", f"{name} in contact{beside}"
            elif true is not None:
                yield f"{100.0 * true:.1f} %", f"{name} in contact"

    def _break_tiles(self) -> Iterator[tuple[str, str]]:
        """Yield the longest break with its cause, and the number of alarms."""
        metrics = self._metrics
        if breaks := self._breaks:
            longest = max(breaks, key=lambda one: one.shown.lasted_s)
            which = f"longest of {len(breaks)} breaks" if len(breaks) > 1 else "length of the only break"
            yield f"{longest.shown.lasted_s:.1f} s", f"{which}: {name_cause(longest, metrics.naming)}"
        if metrics.alarms:
            yield str(len(metrics.alarms)), "alarms" if len(metrics.alarms) > 1 else "alarm"

    # --- Timeline

    def _explain_timeline(self) -> Iterator[str]:
        """Yield the notes that say what the timeline shows, what is missing from it, and why."""
        naming = self._metrics.naming
        who = f"each {naming.noun}" if self._metrics.persons else naming.the
        has_steps = self._run.mission.steps
        if name_evidence(self._metrics) == "probes":
            yield f"Probes: a thin line while they came back from {who}, and red during a break."
            yield "The team notices a break up to a second late, and misses shorter ones."
        elif self._trace.chains:
            yield f"Reported: a thin line while the team reported contact with {who}, pale if by the map alone."
        if any(person.is_known for person in self._trace.persons.values()):
            truth = "True" if self._metrics.reported is None else "Modelled"
            yield f"{truth}: a thin line while {who} was in contact by positions and walls, and red during a break."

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

    # --- Faults

    def _faults(self) -> tuple[str, Sequence[str], list[Sequence[str]]]:
        """Return title, heads and rows of the table of accidental and injected faults, and of who led after them."""
        followed = {(one.at_s, one.what): tell_succession(one) for one in self._metrics.takeovers}
        columns, title = (3, "What failed, and who took over") if followed else (2, "What failed")
        heads = ("time", "what happened", "takeover")[:columns]
        rows: list[Sequence[str]] = []
        for at_s, fault in self._trace.leader_terms.mishaps:
            text = f"{fault.text}, as the scenario orders" if fault.is_planned else fault.text
            if fault.over:
                text = f"end of the fault “{fault.text.removeprefix('over: ')}”"
            rows.append((f"{at_s:.1f} s", text, followed.get((at_s, fault.text), ""))[:columns])
        return title, heads, rows


def _tell_mayday(call: MaydayCall) -> str:
    return capitalised(describe_mayday(call).removesuffix("."), (call.caller,)) + "."
