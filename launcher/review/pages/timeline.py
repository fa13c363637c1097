"""The timeline of a report: contact, alarms, storeys, positions, batteries, leaders and faults."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from itertools import groupby, pairwise
from typing import TYPE_CHECKING, Final, TypeVar

import numpy as np

from launcher.review.judging.breaks.believed_path import estimates_of_one
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.figures.report_alarms import RaisedAlarm, describe_alarm
from launcher.review.judging.text.break_text import word_break
from launcher.review.pages.strip import Curve, Level, Row, Span
from launcher.review.trace.contact_spells import list_spells
from launcher.review.trace.published_tracks import name_likeliest, tracks_of
from launcher.review.trace.unrecorded_spans import RESUMING_S, describe_unrecorded
from launcher.wording import is_named

if TYPE_CHECKING:
    from agents.core.records import Estimate, Mishap
    from launcher.review.judging.figures.contact_breaks import Break
    from launcher.review.judging.figures.report_crew import PersonFigures
    from launcher.review.judging.report import Metrics
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats

FINENESS: Final = 600
"""Greatest number of points that are drawn for a curve. Each point is the greatest value in its interval."""


MOST_NUMBERS: Final = 20
"""Greatest number of breaks that are numbered in the timeline. More numbers would hide one another."""

LEAST_TEXT_SHARE: Final = 0.12
"""Least share of the timeline's width in which a text fits."""

_Item = TypeVar("_Item")


class Timeline:
    """Lays out the timeline.

    Args:
        trace: the mission's trace.
        metrics: the mission's figures.
        colours: the colour of each peer.
        breaks: the breaks that the page numbers.
    """

    def __init__(
        self, trace: MissionTrace, metrics: Metrics, colours: Mapping[str, str], breaks: Sequence[Break]
    ) -> None:
        self._trace = trace
        self._metrics = metrics
        self._colours = colours
        self._breaks = breaks
        self.duration_s = max(metrics.duration_s, 1e-3)

    def rows(self) -> Iterator[Row]:
        """Yield the rows for which there is data."""
        metrics = self._metrics

        for name in self._trace.persons:
            yield from self._contact(name)
        for alarms in _in_lanes(metrics.alarms, _span_of):
            yield Row("alarms", [Span("raised", *_span_of(one), describe_alarm(one), one.cause) for one in alarms])

        regions = {name: estimates_of_one(self._trace.for_person(name)) for name in self._trace.persons}
        if self._trace.space.building is not None:
            for name, estimates in regions.items():
                yield from self._storeys(name, estimates)
        for name in self._trace.persons:
            if boxes := [*self._rooms(name)]:
                yield Row("room", boxes, colour=self._colours[name] if is_named(name) else "")
        if regions := {name: estimates for name, estimates in regions.items() if estimates}:
            yield self._region(regions)
        for name in self._trace.persons:
            if name not in regions and (boxes := [*self._nearest(name)]):
                yield Row("nearest", boxes, colour=self._colours[name] if is_named(name) else "")

        if metrics.batteries:
            yield self._charges()
        if self._metrics.reigns:
            yield Row("leader", [self._term(one.peer, "led", one.from_s, one.until_s) for one in metrics.reigns])
        for lane in _in_lanes(metrics.acting, lambda one: (one.from_s, one.until_s)):
            yield Row("acting", [self._term(one.peer, "acted", one.from_s, one.until_s) for one in lane])
        if faults := self._trace.leader_terms.mishaps:
            yield Row("faults", [*self._faults(faults)])

    def _contact(self, name: str) -> Iterator[Row]:
        """Yield a row for the contact that the team reported with a person, and a row for the true contact."""
        metrics = self._metrics
        rows = []
        if self._trace.chains:
            rows.append((name_evidence(metrics), self._reported(name)))
        truth = "true" if metrics.reported is None else "modelled"
        if name not in metrics.persons:
            if metrics.chain_breaks is not None:
                rows.append((truth, self._chain(metrics.chain_made_s, metrics.chain_breaks, 0.0, self.duration_s)))
        else:
            yield Row(name, kind="heading", colour=self._colours[name])
            if metrics.persons[name].chain_breaks is not None or not rows:
                rows.append((truth, self._person(metrics.persons[name])))
        yield from (Row(title, [*boxes, *self._unrecorded()]) for title, boxes in rows)

    def _unrecorded(self) -> Iterator[Span]:
        """Yield a box that covers each time of which records are missing."""
        for span in self._trace.unrecorded:
            until_s = min(span.until_s + RESUMING_S, self.duration_s)
            yield Span("never unrecorded", span.from_s, until_s, describe_unrecorded(span), "unknown")

    def _reported(self, name: str) -> Iterator[Span]:
        """Yield boxes for the reported contact with a person, and for each measured break with its number."""
        if not (spells := list_spells(self._trace.for_person(name))):
            yield Span("never", 0.0, self.duration_s, "", "never in contact")
        for one in spells:
            span = f"from {one.from_s:.1f} to {one.until_s:.1f} s"
            if one.state == "map":
                yield Span("held guessed", one.from_s, one.until_s, f"in contact by the map alone {span}")
            elif one.state == "measurements":
                yield Span("held", one.from_s, one.until_s, f"in contact {span}")
            elif one.state == "lost":
                yield Span("lost", one.from_s, one.until_s, f"no contact {span}")
        for number, listed in enumerate(self._breaks, 1):
            for measured in (piece for piece in listed.measured_pieces if piece.agent == name):
                yield self._break(number, measured.at_s, measured.lasted_s)

    def _break(self, number: int, at_s: float, lasted_s: float) -> Span:
        words = word_break(self._breaks[number - 1], self._metrics.naming).headline
        text = str(number) if len(self._breaks) <= MOST_NUMBERS else ""
        return Span("lost", at_s, at_s + lasted_s, f"{number}. {words}", text, f"break{number}")

    def _person(self, one: PersonFigures) -> Iterator[Span]:
        """Yield boxes for the contact of one person of a crew, while that person was inside."""
        if one.entered_s is None or one.chain_breaks is None:
            yield Span("never", 0.0, self.duration_s, "", "never came in" if one.entered_s is None else "unknown")
            return
        left_s = self.duration_s if one.left_s is None else one.left_s
        for from_s, until_s in ((0.0, one.entered_s), (left_s, self.duration_s)):
            if until_s - from_s > LEAST_TEXT_SHARE * self.duration_s:
                yield Span("never", from_s, until_s, "", "outside")
        yield from self._chain(one.chain_made_s, one.chain_breaks, one.entered_s, left_s)

    def _chain(self, made_s: float | None, breaks: Sequence[ChainBreak], from_s: float, end_s: float) -> Iterator[Span]:
        """Yield boxes for the times in which the chain held between two moments, and for each numbered break."""
        if made_s is None:
            yield Span("never", from_s, end_s, "", "never made")
            return
        since_s = made_s
        for one in breaks:
            yield Span("held", since_s, one.at_s, f"in contact from {since_s:.1f} to {one.at_s:.1f} s")
            since_s = one.at_s + one.lasted_s
        if end_s - since_s > 1.0 / self._trace.control_hz:
            yield Span("held", since_s, end_s, f"in contact from {since_s:.1f} s on")
        for number, listed in enumerate(self._breaks, 1):
            for one in (one for one in listed.true if one in breaks):
                yield self._break(number, one.at_s, one.lasted_s)

    def _storeys(self, name: str, estimates: Sequence[tuple[float, Estimate]]) -> Iterator[Row]:
        """Yield a row for the true storeys and flights of a person, and one for the storeys that the team named."""
        trail = next(one for one in self._trace.trails if one.peer == name)
        person = self._trace.persons[name]
        inside = person.is_inside(trail.times_s)
        track = zip(trail.times_s[inside].tolist(), trail.positions[inside].tolist(), strict=True)
        space = trail.space
        truly = [(at_s, space.name_level(position), not space.is_on_stairs(position)) for at_s, position in track]
        shown = [(at_s, " or ".join(one.storeys), len(one.storeys) == 1) for at_s, one in estimates]
        shown = shown or [(at_s, one.storey, not one.is_lost) for at_s, one in tracks_of(self._trace, name)]
        whose = f"{name}: " if is_named(name) else ""

        for title, states in (("storey", truly), ("shown", shown)):
            if boxes := [*_span_states(states, min(person.inside_s[1], self.duration_s), whose)]:
                yield Row(title, boxes, colour=self._colours[name] if whose else "")

    def _rooms(self, name: str) -> Iterator[Span]:
        """Yield boxes for the likeliest room of a person with steps, and for the times when their track was lost."""
        tracks = tracks_of(self._trace, name)
        states = ((at_s, "lost" if one.is_lost else name_likeliest(one), not one.is_lost) for at_s, one in tracks)
        return _span_states(states, min(self._trace.persons[name].inside_s[1], self.duration_s))

    def _nearest(self, name: str) -> Iterator[Span]:
        """Yield boxes for the radio that heard a person best. Only a team without a ranging kit reports this radio."""
        told = ((at_s, one.nearest) for at_s, one in self._trace.told_estimates if one.agent == name and one.nearest)
        return _span_states(((at_s, "" if one.age_s else one.name, True) for at_s, one in told), self.duration_s)

    def _region(self, regions: Mapping[str, list[tuple[float, Estimate]]]) -> Row:
        """Plot the area of each person's feasible set, on a logarithmic scale."""
        powers = {name: np.log10([max(one.area_m2, 0.01) for _, one in own]) for name, own in regions.items()}
        every = np.concatenate([*powers.values()])
        low = math.floor(every.min())
        high = math.ceil(every.max() + 1e-9)
        curves = [
            self._curve(name if is_named(name) else "", [at_s for at_s, _ in own], (powers[name] - low) / (high - low))
            for name, own in regions.items()
        ]
        levels = [
            Level((power - low) / (high - low), f"{10.0**power:g} m²")
            for power in range(low, high, max(1, (high - low + 1) // 2))
        ]
        label = f"Area of the estimate of {self._metrics.naming.the}"
        return Row("region", kind="tall", label=label, curves=curves, levels=levels)

    def _charges(self) -> Row:
        """Plot each robot's charge, and mark the times at which it was sent home."""
        curves = []
        marks = []
        for name, battery in self._metrics.batteries.items():
            own = np.array([(at_s, one.charge) for at_s, peer, one in self._trace.charges if peer == name])
            curves.append(self._curve(name, own[:, 0].tolist(), own[:, 1]))
            for at_s in battery.reliefs_s:
                title = f"{name} was sent home at {at_s:.0f} s"
                marks.append(Span("sent", at_s, at_s, title, colour=self._colours[name]))
        levels = Level(0.0, "0 %"), Level(0.5, "50 %")
        return Row("charge", marks, "tall", label="Charge of each robot", curves=curves, levels=levels)

    def _curve(self, peer: str, times_s: Sequence[float], heights: Floats) -> Curve:
        """Return a curve over time with heights (n,) from 0 to 1, in the colour of a peer if one is named."""
        greatest: dict[int, tuple[float, float]] = {}
        for at_s, height in zip(times_s, heights.tolist(), strict=True):
            share = at_s / self.duration_s
            place = int(share * FINENESS)
            greatest[place] = max(greatest.get(place, (0.0, share)), (height, share))
        points = " ".join(f"{1000 * share:.1f},{100 - 100 * height:.1f}" for height, share in greatest.values())
        return Curve(points, peer=peer, colour=self._colours.get(peer, ""))

    def _term(self, peer: str, did: str, from_s: float, until_s: float) -> Span:
        """Return a box for a time in which a peer led, or acted as a leader."""
        title = f"{peer} {did} from {from_s:.1f} to {until_s:.1f} s"
        return Span("led", from_s, until_s, title, peer, colour=self._colours.get(peer, "var(--soft)"))

    def _faults(self, faults: tuple[tuple[float, Mishap], ...]) -> Iterator[Span]:
        """Yield a box for each fault until its recorded end, and the fault's text where there is room for it."""
        begun = [(at_s, fault) for at_s, fault in faults if not fault.over]
        clear_s = 0.0
        for place, (at_s, fault) in enumerate(begun):
            ends = (
                later_s
                for later_s, other in faults
                if other.over and later_s >= at_s and (other.kind, other.who) == (fault.kind, fault.who)
            )
            until_s = next(ends, at_s)
            text = f"{at_s:.1f} s: {fault.text}"
            yield Span("fault", at_s, until_s, text)
            clear_s = max(clear_s, until_s)
            next_s = begun[place + 1][0] if place + 1 < len(begun) else self.duration_s
            if next_s - clear_s > LEAST_TEXT_SHARE * self.duration_s:
                yield Span("told", clear_s, next_s, text, fault.text)


def name_evidence(metrics: Metrics) -> str:
    """Return the name of the row with the contact that the team reported."""
    return "probes" if metrics.measured is not None and metrics.measured.by_probes else "reported"


def _span_states(states: Iterable[tuple[float, str, bool]], last_s: float, whose: str = "") -> Iterator[Span]:
    """Yield a box for each stretch of equal states. A state has its time, its text, and whether it is sure."""
    changes = [next(same) for _, same in groupby(states, lambda state: state[1:])]
    for (at_s, text, is_sure), (end_s, *_) in pairwise([*changes, (last_s, "", True)]):
        if text and at_s < end_s:
            yield Span("storey" if is_sure else "storey unsure", at_s, end_s, f"{whose}{text}, from {at_s:.1f} s", text)


def _span_of(alarm: RaisedAlarm) -> tuple[float, float]:
    return alarm.at_s, alarm.at_s + alarm.lasted_s


def _in_lanes(items: Sequence[_Item], span_s: Callable[[_Item], tuple[float, float]]) -> list[list[_Item]]:
    """Distribute items, sorted by time, over the fewest rows without overlap. ``span_s`` gives their intervals."""
    lanes: list[list[_Item]] = []
    for one in items:
        if (lane := next((lane for lane in lanes if span_s(lane[-1])[1] <= span_s(one)[0]), None)) is None:
            lanes.append(lane := [])
        lane.append(one)
    return lanes
