"""How ``demo``, ``run``, ``simulate`` and ``review`` end: with the verdict, the files, and the failures."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Final

from launcher.terminal import complain, tell
from launcher.wording import counted

if TYPE_CHECKING:
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.review.judging.conclusion import MeasuredRun
    from launcher.review.judging.verdict import MeasuredMissions

REPORT: Final = "report.html"
"""The page in the folder of a run."""

MOST_LINES: Final = 10
"""Length of a verdict without ``--verbose``, with the lines that name files."""

MOST_FAILURES: Final = 3
"""Greatest number of lines that tell of failures, so that an ending fits on a screen."""


def print_verdict(missions: MeasuredMissions, files: Sequence[tuple[str, str]], *, verbose: bool) -> None:
    """Print the verdict, and below it where to find more: a heading and a text for each line."""
    from launcher.review.judging.short_verdict import tell_short_verdict
    from launcher.review.judging.verdict import tell_verdict

    lines = tell_verdict(missions) if verbose else tell_short_verdict(missions, MOST_LINES - len(files))
    tell("")
    for heading, text in (*lines, *files):
        tell(f"{heading:10} {text}")


def print_failures(failures: Sequence[str], *, verbose: bool) -> None:
    """Print on stderr what must not happen and did: all of it if verbose, else the first."""
    if not verbose and len(failures) > MOST_FAILURES:
        first = failures[: MOST_FAILURES - 1]
        failures = [*first, f"and {counted(len(failures) - len(first), 'more failure')}; the details list all"]
    for failure in failures:
        complain(failure)


def conclude_with_report(folder: RunFolder) -> MeasuredRun:
    """Merge and measure the recordings of a run that has ended, and write its report into its folder."""
    from launcher.review.judging.conclusion import conclude_run
    from launcher.review.pages.run_page import RunPage

    run = conclude_run(folder)
    page = RunPage(folder.path.resolve().name, run, complete=True).write()
    (folder.path / REPORT).write_text(page, encoding="utf-8")
    return run
