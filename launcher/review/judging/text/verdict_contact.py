"""The entries of a verdict on contact: how much there was, and where and why it broke."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from statistics import fmean
from typing import Final, NamedTuple

from launcher.review.judging.breaks.measured_contact import describe_contact, name_truth
from launcher.review.judging.figures.contact_breaks import Break, list_breaks
from launcher.review.judging.figures.report_crew import PersonFigures, count_breaks
from launcher.review.judging.text.break_text import BreakWords, word_break
from launcher.review.judging.text.figure_text import tell_basis
from launcher.review.judging.text.measured_missions import (
    Entry,
    MeasuredMissions,
    counted_shares,
    first_of,
    naming_of,
)
from launcher.review.judging.text.verdict_layout import TEXT_WIDTH, first_clauses, lay_out
from launcher.wording import counted

MOST_BREAKS: Final = 3
"""Number of breaks that a verdict explains without ``--verbose``."""


class _NumberedBreak(NamedTuple):
    seed: int
    number: int
    """The break's number in the report of its mission."""
    contact_break: Break

    @property
    def lasted_s(self) -> float:
        """The longer of the measured and the true length."""
        return max(self.contact_break.shown.lasted_s, sum(piece.lasted_s for piece in self.contact_break.true))


def tell_contact(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield the contact that the team has measured, and beside it the true contact, as far as either is known."""
    first = first_of(missions)
    shares = {seed: counted_shares(metrics)[0] for seed, metrics in missions.items()}
    true = {seed: share.chain_connected for seed, share in shares.items() if share.chain_connected is not None}
    measured = {seed: metrics.measured for seed, metrics in missions.items() if metrics.measured is not None}
    lacks_records = bool(first.unrecorded)
    if lacks_records and first.contact_began_s is None:
        yield "Contact", "unknown, because records are missing"
        return
    if not true and not measured:
        yield "Contact", "unknown, because the team has recorded no report of it"
        return
    if first.persons and not any(share.seconds for share in shares.values()):
        yield "Contact", "nobody was in the building"
        return

    basis = name_truth(first.reported)
    period = counted_shares(max(missions.values(), key=lambda metrics: metrics.since_found is not None))[1]
    if not measured:
        text = f"{100.0 * fmean(true.values()):.1f} % of {period}"
    else:
        text = describe_contact([*measured.values()], lacks_records=lacks_records)
        text += f"; {basis} {100.0 * fmean(true.values()):.1f} % of {period}" if true else ""

    everybody = f"all {first.naming.noun}s, " if first.persons else ""
    qualified = tell_basis(first) + _tell_outages(missions) if true else ""
    mean = f" (mean of {len(missions)} missions)" if len(missions) > 1 else ""
    start = "" if text.startswith("never") else f"; {_tell_start(missions)}"
    yield "Contact", f"{everybody}{text}{qualified}{mean}{start}"

    if len(missions) > 1:
        held = {seed: contact.share for seed, contact in measured.items()} or true
        worst = min(held, key=held.__getitem__)
        beside = f"; {basis} {100.0 * true[worst]:.1f} %" if measured and worst in true else ""
        yield "Worst", f"{100.0 * held[worst]:.1f} % with seed {worst}{beside}"


def _tell_outages(missions: MeasuredMissions) -> str:
    """Return the end of a clause that adds the message outages to the true share of contact; empty without outages."""
    failed = [metrics.message_outages for metrics in missions.values() if metrics.message_outages]
    if not failed:
        return ""
    if len(missions) > 1:
        return f" by the simulated links, but messages failed in {counted(len(failed), 'mission')}"

    total_s = max(sum(one.lasted_s for one in failed[0] if one.agent == whose.agent) for whose in failed[0])
    return f" by the simulated links, but messages failed for {total_s:.1f} s"


def _tell_start(missions: MeasuredMissions) -> str:
    """Return a clause on when contact began. The time before that does not count as a break."""
    began_s = [metrics.contact_began_s for metrics in missions.values() if metrics.contact_began_s is not None]
    if never := len(missions) - len(began_s):
        return f"no contact at all in {never} of them" if len(missions) > 1 else "no contact at all"
    return f"first contact {'by' if len(missions) > 1 else 'at'} {max(began_s):.1f} s"


def tell_crew(missions: MeasuredMissions) -> Iterator[Entry]:
    """Yield an entry for each person of a crew, the one with the least contact first."""
    crew = {name: [metrics.persons[name] for metrics in missions.values()] for name in first_of(missions).persons}
    inside = {name: [one for one in own if one.entered_s is not None] for name, own in crew.items()}
    shares: Mapping[str, float] = {name: fmean(map(_share_of, own)) for name, own in inside.items() if own}

    for name in sorted(shares, key=shares.__getitem__):
        breaks = (one.measured.breaks if one.measured else one.chain_breaks or () for one in inside[name])
        lengths_s = [one.lasted_s for own in breaks for one in own]
        yield name, f"in contact {100.0 * shares[name]:.1f} %, {count_breaks(lengths_s)}{_qualify(missions)}"
    yield from ((name, "never came in") for name in crew if name not in shares)


def _qualify(missions: MeasuredMissions) -> str:
    """Return the end of a clause whose figures leave out the time of which records are missing."""
    return " in the recorded time" if first_of(missions).unrecorded else ""


def _share_of(person: PersonFigures) -> float:
    return person.measured.share if person.measured else person.counted.chain_connected or 0.0


def tell_breaks(missions: MeasuredMissions, *, is_whole: bool = False) -> Iterator[Entry]:
    """Yield the number of breaks, and two entries for each of the longest; nothing if contact never began.

    With ``is_whole``, each break is given with its details, and all breaks of a single mission are listed by time.
    """
    breaks = [
        _NumberedBreak(seed, number, contact_break)
        for seed, metrics in missions.items()
        for number, contact_break in enumerate(list_breaks(metrics), 1)
    ]
    if not breaks:
        if first_of(missions).unrecorded:
            yield "Breaks", "unknown, because records are missing; the recorded time has no break"
        elif any(metrics.contact_began_s is not None for metrics in missions.values()):
            yield "Breaks", "none"
        return

    told = breaks
    if len(breaks) > MOST_BREAKS and not (is_whole and len(missions) == 1):
        told = sorted(breaks, key=lambda one: -one.lasted_s)[:MOST_BREAKS]
    each = f", counted for each {naming_of(missions).noun}" if len(first_of(missions).persons) > 1 else ""
    longest = f"; the longest {len(told)}:" if len(told) < len(breaks) else ""
    yield "Breaks", _count(breaks, name_truth(first_of(missions).reported), each + _qualify(missions)) + longest

    for seed, number, contact_break in told:
        words = word_break(contact_break, naming_of(missions))
        heading = f"Break {number}" if len(missions) == 1 else f"Seed {seed}"
        if is_whole:
            yield from ((heading, words.headline), ("  remedy", words.remedy), ("  details", " ".join(words.details)))
        else:
            yield from _in_two_lines(heading, words)


def _count(breaks: Sequence[_NumberedBreak], truth: str, how: str) -> str:
    """Return the number of breaks with their measured and their true total. ``truth`` has the words for the latter."""
    measured_s = sum(piece.lasted_s for listed in breaks for piece in listed.contact_break.measured_pieces)
    true_s = sum(piece.lasted_s for listed in breaks for piece in listed.contact_break.true)
    has_both = any(listed.contact_break.basis for listed in breaks)

    if has_both and measured_s:
        totals = f"{measured_s:.1f} s in total as measured, and {true_s:.1f} s {truth}"
    elif measured_s:
        totals = f"{measured_s:.1f} s in total as measured"
    else:
        totals = f"{true_s:.1f} s in total by positions and walls"
    text = f"{len(breaks)}, {totals}{how}"
    if missed := sum(one.contact_break.is_missed for one in breaks):
        text += f"; the team did not measure {'it' if len(breaks) == 1 else f'{missed} of them'}"
    return text


def _in_two_lines(heading: str, words: BreakWords) -> list[Entry]:
    """Fit a break into two lines. The remedy gets the second line, or the rest of that line after a long headline."""
    headline = words.headline
    if len(headline) <= TEXT_WIDTH:
        return [(heading, headline), ("  remedy", first_clauses(words.remedy))]

    begun = f"{headline}. Remedy:"
    left = TEXT_WIDTH - len(lay_out([(heading, begun)])[-1].lstrip()) - 1
    return [(heading, f"{begun} {first_clauses(words.remedy, left)}")]
