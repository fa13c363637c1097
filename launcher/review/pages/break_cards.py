"""The section of a report that explains each break of contact, with a picture of its moment."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from launcher.review.judging.breaks.measured_breaks import MeasuredBreak
from launcher.review.judging.broken_moment import measured_moment, moment_at
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import BreakWords, word_break
from launcher.review.pages.found_map import FoundMap
from launcher.review.pages.moment_picture import MomentPicture, picture_moment
from launcher.wording import capitalised

if TYPE_CHECKING:
    from launcher.review.judging.breaks.believed_path import BelievedPath
    from launcher.review.judging.breaks.measured_links import MeasuredLinks
    from launcher.review.judging.conclusion import MeasuredRun

MOST_PICTURED: Final = 24
"""Greatest number of breaks that get a picture. The longest breaks get a picture, and the other breaks are only
listed."""


class BreakCards:
    """The section on the breaks.

    Args:
        run: the measured run.
        breaks: the breaks that the page numbers.
        links: the links as the peers measured them.
        paths: each person whom the team has located → their believed path.
    """

    def __init__(
        self, run: MeasuredRun, breaks: Sequence[Break], links: MeasuredLinks, paths: Mapping[str, BelievedPath]
    ) -> None:
        self._run = run
        self._links = links
        self._paths = paths
        self._naming = run.metrics.naming

        longest = sorted(breaks, key=lambda one: -one.shown.lasted_s)[:MOST_PICTURED]
        numbered = dict(enumerate(breaks, 1))
        self.pictured = {number: one for number, one in numbered.items() if one in longest}
        self.shorter = {
            number: word_break(one, self._naming).headline for number, one in numbered.items() if one not in longest
        }

    def cards(self) -> Iterator[tuple[int, str, BreakWords, list[MomentPicture], FoundMap | None]]:
        """Yield number, cause, words and pictures of each pictured break, and the team's map at that moment."""
        trace = self._run.trace
        plan = self._run.environment
        for number, contact_break in self.pictured.items():
            shown = contact_break.shown
            if isinstance(shown, MeasuredBreak):
                moment = measured_moment(trace, shown, self._links, self._paths.get(shown.agent))
            else:
                moment = moment_at(trace, shown.at_s, plan, shown.agent)
            found = FoundMap.of(trace, plan, shown.at_s)
            pictures = picture_moment(self._run.true_floor, moment, shown.link, found) if moment.places else []

            words = word_break(contact_break, self._naming)
            cause = capitalised(words.cause, [trail.peer for trail in (*trace.trails, *trace.routers)])
            yield number, cause, words, pictures, found
