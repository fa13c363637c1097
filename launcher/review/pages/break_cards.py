"""The section of a report that explains each break of contact, with a picture of its moment."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from html import escape
from typing import TYPE_CHECKING, Final

from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.broken_moment import measured_moment, moment_at
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import word_break
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.moment_picture import STOREY_KEY, draw_moment, explain_moment
from launcher.review.pages.page_text import as_html, as_sentence
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.review.judging.breaks.believed_path import BelievedPath
    from launcher.review.judging.breaks.measured_links import MeasuredLinks
    from launcher.review.judging.conclusion import MeasuredRun

MOST_PICTURED: Final = 24
"""Greatest number of breaks that get a picture. The longest breaks get a picture, and the other breaks are only
listed."""


class BreakCards:
    """Writes the section on the breaks.

    Args:
        run: the measured run.
        colours: the colour of each peer.
        links: the links as the peers measured them.
        paths: each person whom the team has located → their believed path.
    """

    def __init__(
        self, run: MeasuredRun, colours: Mapping[str, str], links: MeasuredLinks, paths: Mapping[str, BelievedPath]
    ) -> None:
        self._run = run
        self._colours = colours
        self._links = links
        self._paths = paths
        self._trace = run.trace
        self._metrics = run.metrics
        self._naming = run.metrics.naming

    def write(self, breaks: Sequence[Break]) -> Iterator[str]:
        """Yield the section's HTML; nothing if contact is unknown."""
        metrics = self._metrics
        if metrics.chain_breaks is None and metrics.measured is None and not breaks:
            return
        yield "<section><h2>Why the chain broke</h2>"
        if not breaks:
            has_begun = metrics.contact_began_s is not None
            yield f"<p>The chain {'never broke after it had been made' if has_begun else 'was never made'}.</p>"
            yield "</section>"
            return

        pictured = sorted(breaks, key=lambda one: -one.shown.lasted_s)[:MOST_PICTURED]
        kind = "cards large" if len(pictured) <= 2 else "cards"
        yield f"<div class='{kind}'>"
        yield from (self._card(number, one) for number, one in enumerate(breaks, 1) if one in pictured)
        yield f"</div><p class='note'>{' '.join(self._explain(pictured))}</p>"
        if len(pictured) < len(breaks):
            yield f"<details><summary>{counted(len(breaks) - len(pictured), 'shorter break')}</summary><ul>"
            for number, one in enumerate(breaks, 1):
                if one not in pictured:
                    yield f'<li id="break{number}">{number}. {escape(word_break(one, self._naming).headline)}</li>'
            yield "</ul></details>"
        yield "</section>"

    def _explain(self, pictured: Sequence[Break]) -> Iterator[str]:
        key = explain_moment(self._naming, is_crew=bool(self._metrics.persons))
        yield key if self._metrics.robots else key.replace("Numbers: robots.", "Others: routers.")
        if any(one.measured for one in pictured):
            yield f"A measured break shows the measured links, and where the team believed {self._naming.the} to be."
        if self._run.environment.building:
            yield STOREY_KEY

    def _card(self, number: int, contact_break: Break) -> str:
        words = word_break(contact_break, self._naming)
        cause = as_sentence(words.cause, [trail.peer for trail in (*self._trace.trails, *self._trace.routers)])
        when = f"{words.time}, {words.place}"
        return (
            f'<article id="break{number}">{self._picture(contact_break.shown)}'
            f"<h3>{number} · {escape(cause.removesuffix('.'))} <small>{escape(when)}</small></h3>"
            f"<p><b>Remedy:</b> {as_html(words.remedy)}.</p>"
            f"<details><summary>Details</summary><p>{as_html(' '.join(words.details))}</p></details></article>"
        )

    def _picture(self, one: MeasuredBreak | ChainBreak) -> str:
        plan = self._run.environment
        if isinstance(one, MeasuredBreak):
            moment = measured_moment(self._trace, one, self._links, self._paths.get(one.agent))
        else:
            moment = moment_at(self._trace, one.at_s, plan, one.agent)
        if not moment.places:
            return ""
        found = FoundMap.of(self._trace, plan, one.at_s)
        return draw_moment(self._run.true_floor, moment, one.link, self._colours, found, self._naming)
