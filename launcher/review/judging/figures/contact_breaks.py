"""Lists each break of contact once, by pairing the breaks that the team measured with the true breaks."""

from __future__ import annotations

from dataclasses import dataclass

from msgspec import structs

from agents.belief.links.probes import COUNTS_S
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.breaks.measured_contact import name_truth
from launcher.review.judging.report import Metrics


@dataclass(frozen=True, eq=False)
class Break:
    """One loss of contact with one person. At least one of ``measured`` and ``true`` is given."""

    measured: MeasuredBreak | None = None
    """The break as the team measured it; None if the team has not noticed the break, or does not measure contact."""
    true: tuple[ChainBreak, ...] = ()
    """The true breaks during the measured break, in order. The team may measure several true breaks as a single
    break."""
    basis: str = ""
    """The words that introduce the truth, such as "in truth". Empty unless the mission has both measurement and
    truth."""

    @property
    def shown(self) -> MeasuredBreak | ChainBreak:
        """The break from which time, place and cause are taken.

        It is the measured break if there is one, and otherwise the true break.
        """
        return self.measured or self.true[0]

    @property
    def is_missed(self) -> bool:
        """Whether the team measured its contact, and did not notice this break."""
        return self.measured is None and bool(self.basis)


def list_breaks(metrics: Metrics) -> list[Break]:
    """Return the breaks of all persons, by time. Verdict and report number them in this order, from 1."""
    measured = metrics.measured.breaks if metrics.measured else ()
    true = metrics.chain_breaks or [one for person in metrics.persons.values() for one in person.chain_breaks or ()]

    covered: list[list[ChainBreak]] = [[] for _ in measured]
    missed = []
    for true_break in true:
        overlaps_s = [_overlap_s(true_break, other) for other in measured]
        if (most_s := max(overlaps_s, default=0.0)) > 0.0:
            covered[overlaps_s.index(most_s)].append(true_break)
        elif metrics.measured is None or true_break.at_s >= (metrics.contact_began_s or 0.0):
            missed.append(true_break)  # before the team has measured any contact, it can miss no break

    breaks = []
    for one, own in zip(measured, covered, strict=True):
        fault = one.fault or (own[0].fault if own else None)  # the team may have blamed another link
        breaks.append(Break(structs.replace(one, fault=fault), tuple(own), _basis(metrics, one.agent)))
    breaks += (Break(None, (one,), _basis(metrics, one.agent)) for one in missed)
    return sorted(breaks, key=lambda one: one.shown.at_s)


def _basis(metrics: Metrics, agent: str) -> str:
    has_truth = metrics.persons.get(agent, metrics).chain_breaks is not None
    return name_truth(metrics.reported) if has_truth and metrics.measured is not None else ""


def _overlap_s(true: ChainBreak, measured: MeasuredBreak) -> float:
    """Return the time that two breaks share. The team notices a break only when its last probe has expired."""
    if true.agent != measured.agent:
        return 0.0
    return min(true.at_s + true.lasted_s, measured.at_s + measured.lasted_s) - max(true.at_s, measured.at_s - COUNTS_S)
