"""``review`` measures a run. It changes nothing in its folder, unless it is given what other hosts have recorded."""

from __future__ import annotations

from pathlib import Path
from typing import Annotated

import typer

from launcher.commands.ending import conclude_with_report, print_failures, print_verdict
from launcher.commands.options import AsJson, check_page
from launcher.scenario_file.scenario import ScenarioFault
from launcher.terminal import busy, out, plainly, print_json, tell


def review(
    run: Annotated[
        str | None, typer.Argument(help="Folder or name of a run, or a recording (.rrd); the latest run if not given.")
    ] = None,
    others: Annotated[
        list[Path] | None,
        typer.Argument(
            metavar="[FOLDER]...", help="Folders of the same run from other hosts. They are merged into it."
        ),
    ] = None,
    as_json: AsJson = False,
    report: Annotated[
        Path | None, typer.Option(metavar="FILE.html", help="Write a page with pictures that any browser shows.")
    ] = None,
    show: Annotated[
        bool | None,
        typer.Option(
            "--open/--no-open", help="Open the recording in the viewer. Default: yes, unless --report is given."
        ),
    ] = None,
    console: Annotated[
        bool, typer.Option("--console", help="Play the recording in a browser instead; see docs/console.md.")
    ] = False,
) -> None:
    """Print all figures of a run, and open its recording or write a page about it."""
    from launcher.scenario_file.run_folder import RECORDINGS, RunFolder

    with plainly():
        check_page(report)
        if run is not None and Path(run).suffix == ".rrd" and Path(run).is_file():
            if not RunFolder(Path(run).parent).owns(Path(run)):
                _open_alone(Path(run), needs_run=bool(others or as_json or report or console or show is False))
                return
            run = str(Path(run).parent)
        folder = RunFolder.find(run)
        new = sum(folder.take_in(RunFolder(other)) for other in others or ())
        with busy("Measuring ..."):
            from launcher.review.conclusion import review_run
            from launcher.review.recordings import open_viewer
            from launcher.review.report_table import render

            if new:
                conclude_with_report(folder)
            reviewed = review_run(folder)
            metrics = reviewed.metrics
        merged = folder.recording.is_file()
        if report is not None:
            from launcher.pages.run_page import RunPage

            page = RunPage(folder.path.resolve().name, reviewed, merged).write()
            report.write_text(page, encoding="utf-8")
        recording = folder.recording if merged else folder.path / RECORDINGS
        if as_json:
            print_json({"run": str(folder.path), "recording": str(recording)}, metrics)
            return
        tell(
            f"Run {folder.path}"
            + ("" if merged else ", which is still running or was killed: these are the figures so far")
        )
        out.print(render(metrics))
        print_verdict({reviewed.mission.seed: metrics}, [] if report is None else [("Report", str(report))])
        print_failures([f"failed: {failure}" for failure in metrics.failures], verbose=True)
        if console:
            from launcher.console.player import Player
            from launcher.console.recorded_film import RecordedFilm
            from launcher.console.showing import show as show_page

            with busy("Reading ..."):
                film = RecordedFilm(folder)
            show_page(Player(film), browser=show is not False)
        elif show if show is not None else report is None:
            tell(open_viewer(recording))


def _open_alone(recording: Path, *, needs_run: bool) -> None:
    """Open a recording that has no run folder, such as that of a simulation."""
    if needs_run:
        raise ScenarioFault(
            f"{recording} is a recording without the mission and map of a run, so only the viewer shows it: run "
            f"`sightline review {recording}` without options; `sightline simulate` has --json, --report and --console"
        )
    from launcher.review.recordings import open_viewer

    tell(f"{recording} is a recording without a run folder: the command that wrote it has printed its figures.")
    tell(open_viewer(recording))
