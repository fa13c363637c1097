"""A strip over the time of a mission: contact, storeys, how well persons were located, batteries, leaders and faults.

It is made of boxes whose places are shares of the time, so that its text keeps its size on any screen.
"""

from __future__ import annotations

import math
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from html import escape
from itertools import compress, groupby, pairwise
from typing import TYPE_CHECKING, Final

import numpy as np

from launcher.review.judging.chain_breaks import ChainBreak, describe_break
from launcher.review.trace.published_tracks import name_likeliest, tracks_of
from launcher.wording import is_named

if TYPE_CHECKING:
    from agents.records import Estimate, Mishap
    from launcher.review.judging.report import Metrics
    from launcher.review.judging.report_crew import PersonFigures
    from launcher.review.trace.acting_leaders import ActingInterval
    from launcher.review.trace.mission_trace import MissionTrace
    from planning.arrays import Floats

MOST_TICKS: Final = 8

STEPS_S: Final = (1, 2, 5, 10, 15, 20, 30, 60, 120, 300, 600, 1200, 1800, 3600, 7200, 10800, 14400)
"""Times between two ticks; the last of them does for a day."""

FINENESS: Final = 600
"""So many points of a curve are drawn at most: the greatest of each piece of time."""


MOST_NUMBERS: Final = 20
"""More breaks have no numbers in the strip, as these would hide one another."""

ROOM: Final = 0.12
"""Share of the strip that words need."""


class Timeline:
    """Draws the strip.

    Args:
        trace: of the mission.
        metrics: its figures.
        colours: of the peers.
    """

    def __init__(self, trace: MissionTrace, metrics: Metrics, colours: Mapping[str, str]) -> None:
        self._trace, self._metrics, self._colours = trace, metrics, colours
        self._duration_s = max(metrics.duration_s, 1e-3)

    def draw(self) -> Iterator[str]:
        """The rows of which something is known."""
        yield '<div class="strip">'
        metrics = self._metrics
        if not metrics.persons and metrics.chain_breaks is not None:
            yield _row("chain", "".join(self._chain(metrics.chain_made_s, metrics.chain_breaks, 0.0, self._duration_s)))
        for name, one in metrics.persons.items():
            yield _row(escape(name), "".join(self._person(one)), colour=self._colours[name])
        regions = {name: estimates_of_one(self._trace.for_person(name)) for name in self._trace.persons}
        if self._trace.space.building is not None:
            for name, estimates in regions.items():
                yield from self._storeys(name, estimates)
        for name in self._trace.persons:
            if boxes := "".join(self._rooms(name)):
                yield _row("room", boxes, colour=self._colours[name] if is_named(name) else "")
        if regions := {name: estimates for name, estimates in regions.items() if estimates}:
            yield _row("region", self._region(regions), "tall")
        for name in self._trace.persons:
            if name not in regions and (boxes := "".join(self._nearest(name))):
                yield _row("nearest", boxes, colour=self._colours[name] if is_named(name) else "")
        if metrics.batteries:
            yield _row("charge", "".join(self._charges()), "tall")
        if self._metrics.reigns:
            yield _row(
                "leader", "".join(self._office(one.peer, "led", one.from_s, one.until_s) for one in metrics.reigns)
            )
        for lane in _in_lanes(metrics.acting):
            yield _row("acting", "".join(self._office(one.peer, "acted", one.from_s, one.until_s) for one in lane))
        if mishaps := self._trace.leader_terms.mishaps:
            yield _row("faults", "".join(self._faults(mishaps)))
        yield _row("", "".join(self._ticks()), "ticks")
        yield "</div>"

    def _box(self, kind: str, from_s: float, until_s: float, title: str, text: str = "", link: str = "") -> str:
        """Something that lasted from one moment to another."""
        left, right = (100.0 * min(max(at_s / self._duration_s, 0.0), 1.0) for at_s in (from_s, until_s))
        tag, href = ("a", f' href="#{link}"') if link else ("span", "")
        return (
            f'<{tag}{href} class="{kind}" style="left:{left:.2f}%;width:{right - left:.2f}%" title="{escape(title)}">'
            f"{escape(text)}</{tag}>"
        )

    def _person(self, one: PersonFigures) -> Iterator[str]:
        """The contact of one person of a crew, while that person was inside."""
        if one.entered_s is None or one.chain_breaks is None:
            yield self._box("never", 0.0, self._duration_s, "", "never came in" if one.entered_s is None else "unknown")
            return
        left_s = self._duration_s if one.left_s is None else one.left_s
        for from_s, until_s in ((0.0, one.entered_s), (left_s, self._duration_s)):
            if until_s - from_s > ROOM * self._duration_s:
                yield self._box("never", from_s, until_s, "", "outside")
        yield from self._chain(one.chain_made_s, one.chain_breaks, one.entered_s, left_s)

    def _chain(self, made_s: float | None, breaks: Sequence[ChainBreak], from_s: float, end_s: float) -> Iterator[str]:
        """When it held between two moments, and each break with its number."""
        if made_s is None:
            yield self._box("never", from_s, end_s, "", "never made")
            return
        since_s = made_s
        for one in breaks:
            yield self._box("held", since_s, one.at_s, f"in contact from {since_s:.1f} to {one.at_s:.1f} s")
            since_s = one.at_s + one.lasted_s
        if end_s - since_s > 1.0 / self._trace.control_hz:
            yield self._box("held", since_s, end_s, f"in contact from {since_s:.1f} s on")
        numbered = listed_breaks(self._metrics)
        for number, one in enumerate(numbered, 1):
            if one in breaks:
                text = str(number) if len(numbered) <= MOST_NUMBERS else ""
                until_s = one.at_s + one.lasted_s
                title = f"{number}. {describe_break(one, self._metrics.naming)}"
                yield self._box("lost", one.at_s, until_s, title, text, f"break{number}")

    def _storeys(self, name: str, estimates: Sequence[tuple[float, Estimate]]) -> Iterator[str]:
        """A row for the storeys and flights on which a person was, and one for the storeys that the team named."""
        trail, person = next(one for one in self._trace.trails if one.peer == name), self._trace.persons[name]
        inside = person.is_inside(trail.times_s)
        track, space = zip(trail.times_s[inside].tolist(), trail.positions[inside].tolist(), strict=True), trail.space
        truly = [(at_s, space.name_level(position), not space.is_on_stairs(position)) for at_s, position in track]
        shown = [(at_s, " or ".join(one.storeys), len(one.storeys) == 1) for at_s, one in estimates]
        shown = shown or [(at_s, one.storey, not one.is_lost) for at_s, one in tracks_of(self._trace, name)]
        whose = f"{name}: " if is_named(name) else ""
        for title, states in (("storey", truly), ("shown", shown)):
            changes = [next(same) for _, same in groupby(states, lambda state: state[1])]
            ends_s = [*(at_s for at_s, *_ in changes[1:]), min(person.inside_s[1], self._duration_s)]
            boxes = "".join(
                self._box(f"storey{' unsure' * (not is_one)}", at_s, end_s, f"{whose}{text}, from {at_s:.1f} s", text)
                for (at_s, text, is_one), end_s in zip(changes, ends_s, strict=False)
            )
            if boxes:
                yield _row(title, boxes, colour=self._colours[name] if whose else "")

    def _rooms(self, name: str) -> Iterator[str]:
        """The likeliest room of a person with steps, and when their track was lost."""
        tracks = tracks_of(self._trace, name)
        states = ((at_s, "lost" if one.is_lost else name_likeliest(one), one.is_lost) for at_s, one in tracks)
        changes = [next(same) for _, same in groupby(states, lambda state: state[1:])]
        last_s = min(self._trace.persons[name].inside_s[1], self._duration_s)
        for (at_s, text, is_lost), (end_s, *_) in pairwise([*changes, (last_s, "", False)]):
            if text and at_s < end_s:
                yield self._box(f"storey{' unsure' * is_lost}", at_s, end_s, f"{text}, from {at_s:.1f} s", text)

    def _nearest(self, name: str) -> Iterator[str]:
        """The radio that heard a person best, while any did. Only a team without a ranging kit reports that."""
        told = ((at_s, one.nearest) for at_s, one in self._trace.told_estimates if one.agent == name and one.nearest)
        states = ((at_s, "" if nearest.age_s else nearest.name) for at_s, nearest in told)
        changes = [next(same) for _, same in groupby(states, lambda state: state[1])]
        for (at_s, radio), (end_s, _) in pairwise([*changes, (self._duration_s, "")]):
            if radio:
                yield self._box("storey", at_s, end_s, f"{radio}, from {at_s:.1f} s", radio)

    def _region(self, regions: Mapping[str, list[tuple[float, Estimate]]]) -> str:
        """The area of the set in which each person was known to be, on a logarithmic scale."""
        powers = {name: np.log10([max(one.area_m2, 0.01) for _, one in own]) for name, own in regions.items()}
        every = np.concatenate([*powers.values()])
        low, high = math.floor(every.min()), math.ceil(every.max() + 1e-9)
        curves = "".join(
            self._curve(name if is_named(name) else "", [at_s for at_s, _ in own], (powers[name] - low) / (high - low))
            for name, own in regions.items()
        )
        lines = "".join(
            f'<i style="bottom:{100 * (power - low) / (high - low):.1f}%">{10.0**power:g} m²</i>'
            for power in range(low, high, max(1, (high - low + 1) // 2))
        )
        return lines + _plot(f"Area of the estimate of {self._metrics.naming.the}", curves)

    def _charges(self) -> Iterator[str]:
        """Each robot's charge, and when it was sent home."""
        yield '<i style="bottom:0%">0 %</i><i style="bottom:50%">50 %</i>'
        curves = []
        for name in self._metrics.batteries:
            own = np.array([(at_s, one.charge) for at_s, peer, one in self._trace.charges if peer == name])
            curves.append(self._curve(name, own[:, 0].tolist(), own[:, 1]))
        yield _plot("Charge of each robot", "".join(curves))
        for name, battery in self._metrics.batteries.items():
            for at_s in battery.reliefs_s:
                box = self._box("sent", at_s, at_s, f"{name} was sent home at {at_s:.0f} s")
                yield f'<b style="--c:{self._colours[name]}">{box}</b>'

    def _curve(self, peer: str, times_s: Sequence[float], heights: Floats) -> str:
        """A line over time with heights (n,) from 0 to 1, in the colour of a peer if one is named."""
        greatest: dict[int, tuple[float, float]] = {}
        for at_s, height in zip(times_s, heights.tolist(), strict=True):
            share = at_s / self._duration_s
            place = int(share * FINENESS)
            greatest[place] = max(greatest.get(place, (0.0, share)), (height, share))
        points = " ".join(f"{1000 * share:.1f},{100 - 100 * height:.1f}" for height, share in greatest.values())
        if not peer:
            return f'<polyline points="{points}"/>'
        return f'<polyline points="{points}" style="--c:{self._colours[peer]}"><title>{escape(peer)}</title></polyline>'

    def _office(self, peer: str, did: str, from_s: float, until_s: float) -> str:
        """A time in which a peer led or acted."""
        box = self._box("led", from_s, until_s, f"{peer} {did} from {from_s:.1f} to {until_s:.1f} s", peer)
        return f'<b style="--c:{self._colours.get(peer, "var(--soft)")}">{box}</b>'

    def _faults(self, mishaps: tuple[tuple[float, Mishap], ...]) -> Iterator[str]:
        """Each until it was over, as far as that was recorded, and what it was where there is room for the words."""
        begun = [(at_s, mishap) for at_s, mishap in mishaps if not mishap.over]
        clear_s = 0.0
        for place, (at_s, mishap) in enumerate(begun):
            ends = (
                later_s
                for later_s, other in mishaps
                if other.over and later_s >= at_s and (other.kind, other.who) == (mishap.kind, mishap.who)
            )
            until_s, text = next(ends, at_s), f"{at_s:.1f} s: {mishap.text}"
            yield self._box("fault", at_s, until_s, text)
            clear_s = max(clear_s, until_s)
            next_s = begun[place + 1][0] if place + 1 < len(begun) else self._duration_s
            if next_s - clear_s > ROOM * self._duration_s:
                yield self._box("told", clear_s, next_s, text, mishap.text)

    def _ticks(self) -> Iterator[str]:
        for at_s in ticks_of(self._duration_s):
            yield f'<i style="left:{100 * at_s / self._duration_s:.2f}%">{at_s} s</i>'


def ticks_of(duration_s: float) -> range:
    """Round times in a mission, at most :data:`MOST_TICKS` after its beginning."""
    step_s = next((step for step in STEPS_S if duration_s / step <= MOST_TICKS), STEPS_S[-1])
    return range(0, int(duration_s) + 1, step_s)


def estimates_of_one(trace: MissionTrace) -> list[tuple[float, Estimate]]:
    """The estimates of one person who is inside, by the peer that recorded the most; all peers have equal sets."""
    number = Counter(peer for _, peer, _ in trace.estimates)
    if not number:
        return []
    (who, _), = number.most_common(1)  # fmt: skip
    inside = trace.persons[trace.first_person].is_inside(np.array([at_s for at_s, _, _ in trace.estimates]))
    return [(at_s, one) for at_s, peer, one in compress(trace.estimates, inside) if peer == who]


def listed_breaks(metrics: Metrics) -> tuple[ChainBreak, ...]:
    """The breaks that a page numbers, by time: those of all persons whose true tracks are known."""
    breaks = (one for person in metrics.persons.values() for one in person.chain_breaks or ())
    return metrics.chain_breaks or tuple(sorted(breaks, key=lambda one: one.at_s))


def _in_lanes(intervals: Sequence[ActingInterval]) -> list[list[ActingInterval]]:
    """Some intervals by time, in the fewest rows in which none overlap."""
    lanes: list[list[ActingInterval]] = []
    for one in intervals:
        if (lane := next((lane for lane in lanes if lane[-1].until_s <= one.from_s), None)) is None:
            lanes.append(lane := [])
        lane.append(one)
    return lanes


def _plot(label: str, curves: str) -> str:
    return f'<svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label="{label}">{curves}</svg>'


def _row(name: str, inside: str, kind: str = "", colour: str = "") -> str:
    own = f' style="color:{colour};font-weight:600" title="{name}"' if colour else ""
    return f'<div class="row {kind}"><span{own}>{name}</span><div>{inside}</div></div>'
