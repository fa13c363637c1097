"""The last output of ``demo``, ``run``, ``simulate`` and ``review``: the verdict, the files, and the failures."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from launcher.terminal import complain, tell

if TYPE_CHECKING:
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.review.judging.conclusion import MeasuredRun
    from launcher.review.judging.text.measured_missions import MeasuredMissions


def print_verdict(missions: MeasuredMissions, files: Sequence[tuple[str, str]], *, verbose: bool) -> None:
    """Print the verdict, and then name the files with more details. Each of ``files`` is a heading and a text."""
    from launcher.review.judging.text.verdict import MOST_LINES, tell_verdict
    from launcher.review.judging.text.verdict_layout import INDENT, lay_out

    tell("")
    for line in lay_out(tell_verdict(missions, None if verbose else MOST_LINES - len(files))):
        tell(line)
    for heading, text in files:
        tell(f"{heading:{INDENT}}{text}")  # a path that is wrapped cannot be copied


def print_failures(failures: Sequence[str]) -> None:
    """Print the failures of a mission on stderr."""
    for failure in failures:
        complain(failure)


def conclude_with_report(folder: RunFolder) -> MeasuredRun:
    """Merge and measure the recordings of a run that has ended, and write its report into its folder."""
    from launcher.review.judging.conclusion import conclude_run

    run = conclude_run(folder)
    write_report(folder, run)
    return run


def write_report(folder: RunFolder, run: MeasuredRun) -> None:
    """Write the report of a run that has ended into its folder."""
    from launcher.review.pages.run_page import RunPage
    from planning.map_files.own_json import write_atomically

    page = RunPage(folder.path.resolve().name, run, complete=True).write()
    write_atomically(folder.report, page.encode())
