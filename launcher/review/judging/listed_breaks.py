"""One list of the breaks of contact: those that the team has measured, each with the true ones that it stands for."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from agents.naming import Naming
from agents.team.probes import COUNTS_S
from launcher.review.judging.break_diagnosis import BreakDiagnosis
from launcher.review.judging.chain_breaks import ChainBreak, describe_break, describe_cause, describe_closers
from launcher.review.judging.measured_contact import MeasuredBreak, describe_measured_break, name_truth
from launcher.review.judging.report import Metrics


@dataclass(frozen=True, eq=False)
class ListedBreak:
    """A break that a report numbers."""

    shown: MeasuredBreak | ChainBreak
    """The measured break, or a true one that the team has not measured."""
    true: tuple[ChainBreak, ...]
    """The true breaks of that time, by time; none for a real person."""

    @property
    def is_measured(self) -> bool:
        """Whether the team has measured it."""
        return isinstance(self.shown, MeasuredBreak)

    @property
    def diagnosis(self) -> BreakDiagnosis | None:
        """That of :attr:`shown`."""
        return self.shown.diagnosis

    def describe(self, naming: Naming) -> str:
        """When and why contact broke."""
        if isinstance(self.shown, MeasuredBreak):
            return describe_measured_break(self.shown, naming=naming)
        return describe_break(self.shown, naming)


def list_breaks(metrics: Metrics) -> list[ListedBreak]:
    """The breaks of all persons, by time."""
    measured = metrics.measured.breaks if metrics.measured else ()
    true = metrics.chain_breaks or [one for person in metrics.persons.values() for one in person.chain_breaks or ()]
    covered: list[list[ChainBreak]] = [[] for _ in measured]
    missed = []
    for one in true:
        overlaps_s = [_overlap_s(one, other) for other in measured]
        if (most_s := max(overlaps_s, default=0.0)) > 0.0:
            covered[overlaps_s.index(most_s)].append(one)
        else:
            missed.append(ListedBreak(one, (one,)))
    listed = [*(ListedBreak(one, tuple(own)) for one, own in zip(measured, covered, strict=True)), *missed]
    return sorted(listed, key=lambda one: one.shown.at_s)


def _overlap_s(true: ChainBreak, measured: MeasuredBreak) -> float:
    """The team notices a break only when its last probe has ceased to count."""
    if true.agent != measured.agent:
        return 0.0
    return min(true.at_s + true.lasted_s, measured.at_s + measured.lasted_s) - max(true.at_s, measured.at_s - COUNTS_S)


def describe_truth(metrics: Metrics, true: Sequence[ChainBreak]) -> str:
    """A sentence on the true breaks for which a measured one stands."""
    basis = name_truth(metrics.reported).capitalize()
    if not true:
        return f"{basis}, the links allowed contact."
    lasted_s = sum(one.lasted_s for one in true)
    naming = metrics.naming
    cause = "; ".join(filter(None, (describe_cause(true[0], naming), describe_closers(true[-1], naming))))
    pieces = f" in {len(true)} breaks" * (len(true) > 1)
    return f"{basis}, contact broke at {true[0].at_s:.1f} s, for {lasted_s:.1f} s{pieces}: {cause}."
