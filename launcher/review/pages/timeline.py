"""The timeline of a report: contact, alarms, storeys, positions, batteries, leaders and faults."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial
from html import escape
from itertools import groupby, pairwise
from typing import TYPE_CHECKING, Final, TypeVar

import numpy as np

from launcher.review.judging.breaks.believed_path import estimates_of_one
from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.figures.report_alarms import RaisedAlarm, describe_alarm
from launcher.review.judging.text.break_text import word_break
from launcher.review.pages.strip import draw_box, draw_plot, draw_row, draw_ticks
from launcher.review.trace.contact_spells import list_spells
from launcher.review.trace.published_tracks import name_likeliest, tracks_of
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
    """Draws the timeline.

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
        self._duration_s = max(metrics.duration_s, 1e-3)
        self._box = partial(draw_box, self._duration_s)

    def draw(self) -> Iterator[str]:
        """Yield the HTML of the rows for which there is data."""
        yield '<div class="strip">'
        metrics = self._metrics

        for name in self._trace.persons:
            yield from self._contact(name)
        for alarms in _in_lanes(metrics.alarms, lambda one: (one.at_s, one.at_s + one.lasted_s)):
            yield draw_row("alarms", "".join(map(self._alarm, alarms)))

        regions = {name: estimates_of_one(self._trace.for_person(name)) for name in self._trace.persons}
        if self._trace.space.building is not None:
            for name, estimates in regions.items():
                yield from self._storeys(name, estimates)
        for name in self._trace.persons:
            if boxes := "".join(self._rooms(name)):
                yield draw_row("room", boxes, colour=self._colours[name] if is_named(name) else "")
        if regions := {name: estimates for name, estimates in regions.items() if estimates}:
            yield draw_row("region", self._region(regions), "tall")
        for name in self._trace.persons:
            if name not in regions and (boxes := "".join(self._nearest(name))):
                yield draw_row("nearest", boxes, colour=self._colours[name] if is_named(name) else "")

        if metrics.batteries:
            yield draw_row("charge", "".join(self._charges()), "tall")
        if self._metrics.reigns:
            yield draw_row(
                "leader", "".join(self._term(one.peer, "led", one.from_s, one.until_s) for one in metrics.reigns)
            )
        for lane in _in_lanes(metrics.acting, lambda one: (one.from_s, one.until_s)):
            yield draw_row("acting", "".join(self._term(one.peer, "acted", one.from_s, one.until_s) for one in lane))
        if faults := self._trace.leader_terms.mishaps:
            yield draw_row("faults", "".join(self._faults(faults)))

        yield draw_ticks(self._duration_s)
        yield "</div>"

    def _contact(self, name: str) -> Iterator[str]:
        """Yield a row for the contact that the team reported with a person, and a row for the true contact."""
        metrics = self._metrics
        rows = []
        if self._trace.chains:
            rows.append((name_evidence(metrics), self._reported(name)))
        truth = "true" if metrics.reported is None else "modelled"
        if name not in metrics.persons:
            if metrics.chain_breaks is not None:
                rows.append((truth, self._chain(metrics.chain_made_s, metrics.chain_breaks, 0.0, self._duration_s)))
        else:
            yield f'<h4 style="color:{self._colours[name]}">{escape(name)}</h4>'
            if metrics.persons[name].chain_breaks is not None or not rows:
                rows.append((truth, self._person(metrics.persons[name])))
        yield from (draw_row(title, "".join(boxes)) for title, boxes in rows)

    def _reported(self, name: str) -> Iterator[str]:
        """Yield boxes for the reported contact with a person, and for each measured break with its number."""
        if not (spells := list_spells(self._trace.for_person(name))):
            yield self._box("never", 0.0, self._duration_s, "", "never in contact")
        for one in spells:
            span = f"from {one.from_s:.1f} to {one.until_s:.1f} s"
            if one.state == "map":
                yield self._box("held guessed", one.from_s, one.until_s, f"in contact by the map alone {span}")
            elif one.state == "measurements":
                yield self._box("held", one.from_s, one.until_s, f"in contact {span}")
            elif one.state == "lost":
                yield self._box("lost", one.from_s, one.until_s, f"no contact {span}")
        for number, listed in enumerate(self._breaks, 1):
            if (measured := listed.measured) is not None and measured.agent == name:
                yield self._break(number, measured.at_s, measured.lasted_s)

    def _break(self, number: int, at_s: float, lasted_s: float) -> str:
        words = word_break(self._breaks[number - 1], self._metrics.naming).headline
        text = str(number) if len(self._breaks) <= MOST_NUMBERS else ""
        return self._box("lost", at_s, at_s + lasted_s, f"{number}. {words}", text, f"break{number}")

    def _alarm(self, one: RaisedAlarm) -> str:
        return self._box("raised", one.at_s, one.at_s + one.lasted_s, describe_alarm(one), one.cause)

    def _person(self, one: PersonFigures) -> Iterator[str]:
        """Yield boxes for the contact of one person of a crew, while that person was inside."""
        if one.entered_s is None or one.chain_breaks is None:
            yield self._box("never", 0.0, self._duration_s, "", "never came in" if one.entered_s is None else "unknown")
            return
        left_s = self._duration_s if one.left_s is None else one.left_s
        for from_s, until_s in ((0.0, one.entered_s), (left_s, self._duration_s)):
            if until_s - from_s > LEAST_TEXT_SHARE * self._duration_s:
                yield self._box("never", from_s, until_s, "", "outside")
        yield from self._chain(one.chain_made_s, one.chain_breaks, one.entered_s, left_s)

    def _chain(self, made_s: float | None, breaks: Sequence[ChainBreak], from_s: float, end_s: float) -> Iterator[str]:
        """Yield boxes for the times in which the chain held between two moments, and for each numbered break."""
        if made_s is None:
            yield self._box("never", from_s, end_s, "", "never made")
            return
        since_s = made_s
        for one in breaks:
            yield self._box("held", since_s, one.at_s, f"in contact from {since_s:.1f} to {one.at_s:.1f} s")
            since_s = one.at_s + one.lasted_s
        if end_s - since_s > 1.0 / self._trace.control_hz:
            yield self._box("held", since_s, end_s, f"in contact from {since_s:.1f} s on")
        for number, listed in enumerate(self._breaks, 1):
            for one in (one for one in listed.true if one in breaks):
                yield self._break(number, one.at_s, one.lasted_s)

    def _storeys(self, name: str, estimates: Sequence[tuple[float, Estimate]]) -> Iterator[str]:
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
            changes = [next(same) for _, same in groupby(states, lambda state: state[1])]
            ends_s = [*(at_s for at_s, *_ in changes[1:]), min(person.inside_s[1], self._duration_s)]
            boxes = ""
            for (at_s, text, is_one), end_s in zip(changes, ends_s, strict=False):
                kind = "storey" if is_one else "storey unsure"
                boxes += self._box(kind, at_s, end_s, f"{whose}{text}, from {at_s:.1f} s", text)
            if boxes:
                yield draw_row(title, boxes, colour=self._colours[name] if whose else "")

    def _rooms(self, name: str) -> Iterator[str]:
        """Yield boxes for the likeliest room of a person with steps, and for the times when their track was lost."""
        tracks = tracks_of(self._trace, name)
        states = ((at_s, "lost" if one.is_lost else name_likeliest(one), one.is_lost) for at_s, one in tracks)
        changes = [next(same) for _, same in groupby(states, lambda state: state[1:])]
        last_s = min(self._trace.persons[name].inside_s[1], self._duration_s)
        for (at_s, text, is_lost), (end_s, *_) in pairwise([*changes, (last_s, "", False)]):
            if text and at_s < end_s:
                kind = "storey unsure" if is_lost else "storey"
                yield self._box(kind, at_s, end_s, f"{text}, from {at_s:.1f} s", text)

    def _nearest(self, name: str) -> Iterator[str]:
        """Yield boxes for the radio that heard a person best. Only a team without a ranging kit reports this radio."""
        told = ((at_s, one.nearest) for at_s, one in self._trace.told_estimates if one.agent == name and one.nearest)
        states = ((at_s, "" if nearest.age_s else nearest.name) for at_s, nearest in told)
        changes = [next(same) for _, same in groupby(states, lambda state: state[1])]
        for (at_s, radio), (end_s, _) in pairwise([*changes, (self._duration_s, "")]):
            if radio:
                yield self._box("storey", at_s, end_s, f"{radio}, from {at_s:.1f} s", radio)

    def _region(self, regions: Mapping[str, list[tuple[float, Estimate]]]) -> str:
        """Plot the area of each person's feasible set, on a logarithmic scale."""
        powers = {name: np.log10([max(one.area_m2, 0.01) for _, one in own]) for name, own in regions.items()}
        every = np.concatenate([*powers.values()])
        low = math.floor(every.min())
        high = math.ceil(every.max() + 1e-9)
        curves = "".join(
            self._curve(name if is_named(name) else "", [at_s for at_s, _ in own], (powers[name] - low) / (high - low))
            for name, own in regions.items()
        )
        lines = "".join(
            f'<i style="bottom:{100 * (power - low) / (high - low):.1f}%">{10.0**power:g} m²</i>'
            for power in range(low, high, max(1, (high - low + 1) // 2))
        )
        return lines + draw_plot(f"Area of the estimate of {self._metrics.naming.the}", curves)

    def _charges(self) -> Iterator[str]:
        """Yield a plot of each robot's charge, and marks for the times at which it was sent home."""
        yield '<i style="bottom:0%">0 %</i><i style="bottom:50%">50 %</i>'
        curves = []
        for name in self._metrics.batteries:
            own = np.array([(at_s, one.charge) for at_s, peer, one in self._trace.charges if peer == name])
            curves.append(self._curve(name, own[:, 0].tolist(), own[:, 1]))
        yield draw_plot("Charge of each robot", "".join(curves))
        for name, battery in self._metrics.batteries.items():
            for at_s in battery.reliefs_s:
                box = self._box("sent", at_s, at_s, f"{name} was sent home at {at_s:.0f} s")
                yield f'<b style="--c:{self._colours[name]}">{box}</b>'

    def _curve(self, peer: str, times_s: Sequence[float], heights: Floats) -> str:
        """Return a curve over time with heights (n,) from 0 to 1, in the colour of a peer if one is named."""
        greatest: dict[int, tuple[float, float]] = {}
        for at_s, height in zip(times_s, heights.tolist(), strict=True):
            share = at_s / self._duration_s
            place = int(share * FINENESS)
            greatest[place] = max(greatest.get(place, (0.0, share)), (height, share))
        points = " ".join(f"{1000 * share:.1f},{100 - 100 * height:.1f}" for height, share in greatest.values())
        if not peer:
            return f'<polyline points="{points}"/>'
        return f'<polyline points="{points}" style="--c:{self._colours[peer]}"><title>{escape(peer)}</title></polyline>'

    def _term(self, peer: str, did: str, from_s: float, until_s: float) -> str:
        """Return a box for a time in which a peer led, or acted as a leader."""
        box = self._box("led", from_s, until_s, f"{peer} {did} from {from_s:.1f} to {until_s:.1f} s", peer)
        return f'<b style="--c:{self._colours.get(peer, "var(--soft)")}">{box}</b>'

    def _faults(self, faults: tuple[tuple[float, Mishap], ...]) -> Iterator[str]:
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
            yield self._box("fault", at_s, until_s, text)
            clear_s = max(clear_s, until_s)
            next_s = begun[place + 1][0] if place + 1 < len(begun) else self._duration_s
            if next_s - clear_s > LEAST_TEXT_SHARE * self._duration_s:
                yield self._box("told", clear_s, next_s, text, fault.text)


def name_evidence(metrics: Metrics) -> str:
    """Return the name of the row with the contact that the team reported."""
    return "probes" if metrics.measured is not None and metrics.measured.by_probes else "reported"


def _in_lanes(items: Sequence[_Item], span_s: Callable[[_Item], tuple[float, float]]) -> list[list[_Item]]:
    """Distribute items, sorted by time, over the fewest rows without overlap. ``span_s`` gives their intervals."""
    lanes: list[list[_Item]] = []
    for one in items:
        if (lane := next((lane for lane in lanes if span_s(lane[-1])[1] <= span_s(one)[0]), None)) is None:
            lanes.append(lane := [])
        lane.append(one)
    return lanes
