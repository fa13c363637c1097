"""Shows the state of a team while it runs: a small panel on a terminal, and a line for each event elsewhere."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from typing import Final

from rich.console import Console
from rich.live import Live
from rich.panel import Panel
from rich.table import Table
from rich.text import Text

from agents.mission import Mission
from launcher.run.live.observer import Status
from launcher.run.live.status_facts import Fact, list_facts
from launcher.terminal import EVENT_WIDTH, tell_event
from launcher.wording import printable
from planning.environment.named_rooms import Room

CALM_S: Final = 2.0
"""Least time between two lines on the same subject, unless it is urgent."""

MOST_TROUBLES: Final = 4
"""Greatest number of the panel's rows that need attention, besides the maydays."""


@contextlib.contextmanager
def shown(mission: Mission, console: Console, rooms: Sequence[Room] = ()) -> Iterator[Callable[[Status, float], None]]:
    """Yield a function that shows the status at a mission time."""
    if console.is_terminal and not console.is_dumb_terminal:
        with Live(console=console, auto_refresh=False, transient=True) as live:
            yield lambda status, now_s: live.update(draw(status, mission, now_s, rooms), refresh=True)
        return
    news = News()

    def say(status: Status, now_s: float) -> None:
        news.forget((alarm.cause, alarm.who) for alarm in status.alarms if alarm.follows_from)
        for heading, text in news.among(list_facts(status, mission, now_s, rooms), now_s):
            tell_event(now_s, heading, text, console)

    yield say


class News:
    """Remembers which facts have been told."""

    def __init__(self) -> None:
        self._told: dict[Hashable, tuple[Fact, float]] = {}

    def forget(self, subjects: Iterable[Hashable]) -> None:
        """Do not tell the end of these troubles, because they go on as a part of another."""
        for subject in subjects:
            self._told.pop(subject, None)

    def among(self, facts: Sequence[Fact], now_s: float) -> Iterator[tuple[str, str]]:
        """Heading and text of each fact that is new or has changed, and of each trouble that is over."""
        for fact in facts:
            before, told_s = self._told.get(fact.subject, (None, now_s))
            if before is None or (
                fact.gist != before.gist and (fact.is_urgent or before.is_urgent or now_s >= told_s + CALM_S)
            ):
                self._told[fact.subject] = fact, now_s
                yield fact.heading, fact.text
        present = {fact.subject for fact in facts}
        for fact, told_s in list(self._told.values()):
            if fact.is_trouble and fact.subject not in present and now_s >= told_s + CALM_S:
                del self._told[fact.subject]
                yield fact.heading, f"no longer reported: {fact.text}"


def draw(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> Panel:
    """The team as a panel."""
    facts = list_facts(status, mission, now_s, rooms)
    hidden = [fact for fact in facts if fact.heading == "Attention"][MOST_TROUBLES:]
    rows = Table.grid(padding=(0, 2))
    above = ""
    rows.add_column(min_width=len("Attention"), no_wrap=True)
    for fact in facts:
        if fact not in hidden:
            # As Text, because rich takes brackets in a string for markup, and users' words may have any.
            remedy = printable(fact.remedy and f"; {fact.remedy}")
            heading = Text(fact.heading * (fact.heading != above), fact.style)
            rows.add_row(heading, Text.assemble((printable(fact.text), fact.style), (remedy, "dim")))
            above = fact.heading
    if hidden:
        rows.add_row("", f"and {len(hidden)} more; `sightline console` shows all")
    length = f" of {mission.duration_s:g} s" if mission.duration_s is not None else " s, Ctrl-C ends the run"
    return Panel(rows, title=Text(f"{mission.team} at {now_s:.0f}{length}"), title_align="left", width=EVENT_WIDTH)
