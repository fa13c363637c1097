"""Shows the state of a running team: a small panel on a terminal, or a line for each event in a file or pipe."""

from __future__ import annotations

import contextlib
import textwrap
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from rich.console import Console
from rich.live import Live
from rich.live_render import LiveRender
from rich.panel import Panel
from rich.table import Table
from rich.text import Text

from agents.mission import Mission
from launcher.run.live.observer import Status
from launcher.run.live.status_facts import Fact, list_facts
from launcher.terminal import EVENT_WIDTH, event_text_width, may_redraw, tell_event
from launcher.wording import printable
from planning.environment.named_rooms import Room

CALM_S: Final = 2.0
"""Time for which a change has to last before it is reported, unless it is urgent."""

WAVERING_S: Final = 10.0
"""A person's return to the previous room is reported only after they have stayed there for this long."""

START_S: Final = 10.0
"""Mission time until which the usual start-up states are not reported. Anything still missing then is reported."""

MOST_ROWS: Final = 4
"""Greatest number of rows that the panel shows under "Attention", and also under "Routers". Maydays are not limited."""


@contextlib.contextmanager
def shown(mission: Mission, console: Console, rooms: Sequence[Room] = ()) -> Iterator[Callable[[Status, float], None]]:
    """Yield a function that shows the status at a mission time. A run in the background of a terminal prints lines."""
    news = News()
    panel = _LivePanel(console=console, auto_refresh=False, transient=True)

    def show(status: Status, now_s: float) -> None:
        if may_redraw(console):
            panel.show(draw(status, mission, now_s, rooms))
            return

        panel.abandon()
        news.forget((alarm.cause, alarm.who) for alarm in status.alarms if alarm.follows_from)
        for heading, text in news.among(list_facts(status, mission, now_s, rooms), now_s):
            tell_event(now_s, heading, text, console)

    try:
        yield show
    finally:
        if not may_redraw(console):
            panel.abandon()
        panel.stop()


class _LivePanel(Live):
    """The panel at the end of a terminal's lines."""

    def show(self, panel: Panel) -> None:
        """Draw a panel in place of the previous one."""
        if not self.is_started:
            self.start()
            self.console.show_cursor()  # otherwise the shell would have no cursor after Ctrl-Z
        self.update(panel, refresh=True)

    def abandon(self) -> None:
        """Stop without erasing, because the shell has printed below the panel."""
        if self.is_started:
            self._live_render = LiveRender("")
            self.update("")
            self.stop()


@dataclass(slots=True)
class _Told:
    """The last line on a subject. Times are mission time."""

    fact: Fact
    at_s: float
    held_s: float
    """Last time at which the line was known to be true."""
    before: Fact | None
    """The previous line on this subject."""


class News:
    """Remembers which facts have been reported."""

    def __init__(self) -> None:
        self._told: dict[Hashable, _Told] = {}

    def forget(self, subjects: Iterable[Hashable]) -> None:
        """Do not report the end of these troubles, because they continue as a part of another trouble."""
        for subject in subjects:
            self._told.pop(subject, None)

    def among(self, facts: Sequence[Fact], now_s: float) -> Iterator[tuple[str, str]]:
        """Heading and text of each fact that is new or has changed, and of each trouble that is over."""
        for fact in facts:
            told = self._told.get(fact.subject)
            if told is not None and (fact.is_quiet or fact.gist == told.fact.gist):
                told.held_s = now_s
            elif _is_news(fact, told, now_s):
                self._told[fact.subject] = _Told(fact, now_s, now_s, None if told is None else told.fact)
                yield fact.heading, fact.text

        present = {fact.subject for fact in facts}
        for told in list(self._told.values()):
            if told.fact.is_trouble and told.fact.subject not in present and now_s >= told.at_s + CALM_S:
                del self._told[told.fact.subject]
                yield told.fact.heading, _describe_end(told.fact, now_s)


def _describe_end(trouble: Fact, now_s: float) -> str:
    """The line on a trouble that is over. It quotes the earlier line as far as that fits. A mayday is never cut."""
    text = f"no longer reported: {trouble.text}"
    if trouble.heading == "MAYDAY":
        return text
    return textwrap.shorten(printable(text), event_text_width(now_s, trouble.heading), placeholder=" …")


def _is_news(fact: Fact, told: _Told | None, now_s: float) -> bool:
    """Whether a fact gets a line now. The caller has checked that the fact differs from ``told``."""
    if told is None:
        return not fact.is_quiet and (not fact.is_usual_at_start or now_s >= START_S)
    if fact.is_urgent or told.fact.is_urgent:
        return True

    is_return = fact.can_waver and told.before is not None and fact.gist == told.before.gist
    return now_s >= told.held_s + (WAVERING_S if is_return else CALM_S)


def draw(status: Status, mission: Mission, now_s: float, rooms: Sequence[Room] = ()) -> Panel:
    """The team as a panel."""
    facts = list_facts(status, mission, now_s, rooms)
    hidden: list[Fact] = []
    for limited in ("Routers", "Attention"):
        hidden += [fact for fact in facts if fact.heading == limited][MOST_ROWS:]

    rows = Table.grid(padding=(0, 2))
    above = ""
    rows.add_column(min_width=len("Attention"), no_wrap=True)
    rows.add_column(overflow="fold")
    for fact in facts:
        if fact not in hidden:
            # As Text, because rich takes brackets in a string for markup, and users' words may have any.
            remedy = printable(fact.remedy and f"; {fact.remedy}")
            heading = Text(fact.heading if fact.heading != above else "", fact.style)
            rows.add_row(heading, Text.assemble((printable(fact.text), fact.style), (remedy, "dim")))
            above = fact.heading
    if hidden:
        rows.add_row("", f"and {len(hidden)} more; `sightline console` shows all")

    length = f" of {mission.duration_s:g} s" if mission.duration_s is not None else " s, Ctrl-C ends the run"
    return Panel(rows, title=Text(f"{mission.team} at {now_s:.0f}{length}"), title_align="left", width=EVENT_WIDTH)
