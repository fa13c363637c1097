"""A simulated tag that measures the ranges itself, and hands them to the person's peer."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator

from agents.belief.locating.ranging import AHEAD
from agents.belief.locating.tag_side import TagSide
from agents.core.briefing import Briefing
from agents.core.periodic import Rhythm
from agents.core.role import Effect, Event, Heard, Ranged, Woken
from agents.simulated.transponder import Transponder
from agents.slant import USUAL_ANTENNA_M, LevelRange, horizontal
from protocol.messages import Point, State


class TagReadings:
    """Ranges the radios that the person's peer has chosen. All events are passed on to ``side``.

    Args:
        briefing: gives the rates, and the traits of the radios.
        side: the component that receives the ranges.
        radio: reads the ranges from the true world.
        place_of: returns a peer's true position within the last control period. If this host does not know the
            position, the function returns None, and the peer's last report is used.
    """

    hears = TagSide.hears | {"state"}

    def __init__(
        self, briefing: Briefing, side: TagSide, radio: Transponder, place_of: Callable[[str], Point | None]
    ) -> None:
        self._side = side
        self._radio = radio
        self._place_of = place_of
        team = briefing.team
        period_s = 1.0 / briefing.ranging.rate_hz
        self._bounds_m = {
            name: team.traits_of(name).range_bound_m + team.speed_of(name) / briefing.rates.control_hz
            for name in team.radios
        }
        self._longer_m = briefing.ranging.longer_m
        self._measuring = Rhythm(period_s, -AHEAD * period_s)
        self._reported: dict[str, Point] = {}

    @property
    def next_s(self) -> float:
        """The time of the tag's next measurement."""
        return self._measuring.next_s

    def handle(self, event: Event, now_s: float) -> Iterator[Effect]:
        """Measure when it is time."""
        if isinstance(event, Heard) and isinstance(state := event.envelope.body, State):
            self._reported[event.envelope.sender] = state.position
        elif isinstance(event, Woken) and self._measuring.due(now_s):
            for ranged in self._measure(event.position):
                yield from self._side.handle(ranged, now_s)
        yield from self._side.handle(event, now_s)

    def _measure(self, position: Point) -> Iterable[Ranged]:
        for name in self._side.radios:
            anchor = self._place_of(name) or self._reported.get(name)
            if anchor is not None and (range_m := self._radio.read_m(name, anchor, position)) is not None:
                level = LevelRange(range_m, self._bounds_m[name])
                if (tag_m := self._radio.upright_tag_m) is not None:
                    level = horizontal(range_m, level.bound_m, USUAL_ANTENNA_M, tag_m, self._longer_m)
                yield Ranged(position, level.range_m, level.bound_m, name, slant=level.slant)
