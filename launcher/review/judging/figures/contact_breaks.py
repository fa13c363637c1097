"""Lists each break of contact once, by pairing the breaks that the team measured with the true breaks.

A radio link that fades comes and goes several times before it is lost. Those breaks are the *pieces* of one break.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

from msgspec import structs

from agents.belief.links.probes import COUNTS_S
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.breaks.measured_contact import name_truth
from launcher.review.judging.report import Metrics

FLICKER_S: Final = 2.0 * COUNTS_S
"""A radio link that fails again within this time of its return has not recovered."""


@dataclass(frozen=True, eq=False)
class Break:
    """One loss of contact with one person. At least one of ``measured`` and ``true`` is given."""

    measured: MeasuredBreak | None = None
    """The break as the team measured it; None if the team has not noticed the break, or does not measure contact."""
    true: tuple[ChainBreak, ...] = ()
    """The true pieces, in order. The team may measure several of them as a single break, and may miss some."""
    basis: str = ""
    """The words that introduce the truth, such as "in truth". Empty unless the mission has both measurement and
    truth."""
    relapses: tuple[MeasuredBreak, ...] = ()
    """The measured pieces after ``measured``."""

    @property
    def measured_pieces(self) -> tuple[MeasuredBreak, ...]:
        """All measured pieces, in order."""
        return () if self.measured is None else (self.measured, *self.relapses)

    @property
    def pieces(self) -> tuple[MeasuredBreak, ...] | tuple[ChainBreak, ...]:
        """The measured pieces if there are any, and otherwise the true pieces."""
        return self.measured_pieces or self.true

    @property
    def until_s(self) -> float:
        """Mission time at which the last of :attr:`pieces` ended."""
        return self.pieces[-1].at_s + self.pieces[-1].lasted_s

    @property
    def shown(self) -> MeasuredBreak | ChainBreak:
        """The break from which time, place and cause are taken.

        It is the first of :attr:`pieces`, with the total length of all.
        """
        return structs.replace(self.pieces[0], lasted_s=sum(piece.lasted_s for piece in self.pieces))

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
    return _join_pieces(sorted(breaks, key=lambda one: one.shown.at_s))


def _join_pieces(breaks: list[Break]) -> list[Break]:
    """Make one break of the consecutive breaks of a fading link. Both lists are sorted by time."""
    joined: list[Break] = []
    last_rows: dict[str, int] = {}
    for later in breaks:
        row = last_rows.get(later.shown.agent)
        if row is None or not _is_relapse(joined[row], later):
            last_rows[later.shown.agent] = len(joined)
            joined.append(later)
            continue

        earlier = joined[row]
        measured = (*earlier.measured_pieces, *later.measured_pieces)
        true = sorted((*earlier.true, *later.true), key=lambda piece: piece.at_s)
        joined[row] = Break(measured[0] if measured else None, tuple(true), later.basis, measured[1:])
    return sorted(joined, key=lambda contact_break: contact_break.shown.at_s)


def _is_relapse(earlier: Break, later: Break) -> bool:
    """Whether two breaks are pieces of the fading of one link. The truth decides where both have it."""
    ends_s = max(piece.at_s + piece.lasted_s for piece in _list_all_pieces(earlier))
    begins_s = min(piece.at_s for piece in _list_all_pieces(later))
    if begins_s - ends_s >= FLICKER_S or earlier.shown.fault or later.shown.fault:
        return False

    before, after = (earlier.true[-1], later.true[0]) if earlier.true and later.true else (earlier.shown, later.shown)
    return before.link == after.link and _has_faded(before) and _has_faded(after)


def _list_all_pieces(contact_break: Break) -> list[MeasuredBreak | ChainBreak]:
    return [*contact_break.measured_pieces, *contact_break.true]


def _has_faded(piece: MeasuredBreak | ChainBreak) -> bool:
    """Whether a radio link failed while both its ends worked."""
    if isinstance(piece, ChainBreak):
        return piece.by_radio and not (piece.gone or piece.dead_radio or piece.shut)
    diagnosis = piece.diagnosis
    if diagnosis is None or diagnosis.cause in ("host_slow", "obstacle"):
        return False
    return diagnosis.margin_db is not None  # a silent peer's link has none


def _basis(metrics: Metrics, agent: str) -> str:
    has_truth = metrics.persons.get(agent, metrics).chain_breaks is not None
    return name_truth(metrics.reported) if has_truth and metrics.measured is not None else ""


def _overlap_s(true: ChainBreak, measured: MeasuredBreak) -> float:
    """Return the time that two breaks share. The team notices a break only when its last probe has expired."""
    if true.agent != measured.agent:
        return 0.0
    return min(true.at_s + true.lasted_s, measured.at_s + measured.lasted_s) - max(true.at_s, measured.at_s - COUNTS_S)
