"""``review`` measures a run. It changes the run's folder only to add missing files, or those of other hosts."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from launcher.commands.ending import conclude_with_report, print_failures, print_verdict, write_report
from launcher.commands.options import AsJson, GifOption, Verbose, check_folder, check_moving_picture, check_page
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.garbage import brief_command
from launcher.terminal import busy, plainly, print_json, print_table, tell, warn

if TYPE_CHECKING:
    from launcher.describe.scenario_file.run_folder import RunFolder
    from launcher.review.judging.conclusion import MeasuredRun
    from launcher.review.judging.report import Metrics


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
            "--open/--no-open", help="Open the recording in the viewer. Default: yes, unless a file is written."
        ),
    ] = None,
    console: Annotated[
        bool, typer.Option("--console", help="Play the recording in a browser instead; see docs/reference/console.md.")
    ] = False,
    map_file: Annotated[
        Path | None,
        typer.Option(
            "--map",
            metavar="FILE",
            help="Save the map as the team has corrected it: FILE.yaml is a grid for Nav2, with FILE.pgm beside it; "
            "FILE.json is Sightline's own format.",
        ),
    ] = None,
    learned_file: Annotated[
        Path | None,
        typer.Option(
            "--learned",
            metavar="FILE.toml",
            help="Survey the walls by the signals of the run, and save that for `place` and the next mission; "
            "see docs/reference/radio.md.",
        ),
    ] = None,
    picture: GifOption = None,
    tables: Annotated[
        Path | None,
        typer.Option("--csv", metavar="FOLDER", help="Write contact.csv, estimates.csv and tracks.csv into a folder."),
    ] = None,
    verbose: Verbose = False,
) -> None:
    """Print the verdict of a run, and open its recording or write a page about it."""
    from launcher.describe.scenario_file.run_folder import RECORDINGS, RunFolder

    with plainly(), brief_command():
        check_page(report)
        check_moving_picture(picture)
        check_map_file(map_file)
        if learned_file is not None:
            check_folder(learned_file, "--learned")
        if tables is not None:
            check_folder(tables, "--csv")
            if tables.exists() and not tables.is_dir():
                raise ScenarioFault(f"--csv {tables}: that is a file; name a folder for the three tables")

        if run is not None and Path(run).suffix == ".rrd" and Path(run).is_file():
            if not RunFolder(Path(run).parent).owns(Path(run)):
                needs_run = bool(others or as_json or report or picture or map_file or learned_file)
                if tables is not None and not needs_run:
                    _export_alone(Path(run), tables)
                if console and not needs_run:
                    _play(Path(run), None, browser=show is not False)
                elif tables is None or needs_run or show:
                    _open_alone(Path(run), needs_run=needs_run or show is False)
                return
            run = str(Path(run).parent)

        folder = RunFolder.find(run)
        new = sum(folder.take_in(RunFolder(other)) for other in others or ())
        with busy("Measuring ..."):
            from launcher.review.judging.conclusion import file_to_view
            from launcher.review.judging.storage.recordings import open_viewer
            from launcher.review.judging.text.report_table import render

            reviewed = _measure(folder, has_new_recordings=bool(new))
            metrics = reviewed.metrics
        merged = folder.recording.is_file()

        if report is not None:
            from launcher.review.pages.run_page import RunPage

            page = RunPage(folder.path.resolve().name, reviewed, merged).write()
            report.write_text(page, encoding="utf-8")
        if picture is not None:
            from launcher.review.pages.moving_picture import MovingPicture

            with busy("Drawing ..."):
                MovingPicture(reviewed).write(picture)
        if map_file is not None:
            from launcher.review.judging.corrected_map import save_corrected_map
            from protocol.messages import MapCorrections

            _, last = reviewed.trace.corrections[-1] if reviewed.trace.corrections else (0.0, MapCorrections())
            save_corrected_map(reviewed.environment, last, map_file, reviewed.mission.base_station.start)

        surveyed: list[str] = []
        refusal = None
        if learned_file is not None:
            try:
                surveyed = _save_learned(reviewed, learned_file)
            except ScenarioFault as problem:  # the other files and the figures do not depend on the survey
                refusal = problem
                learned_file = None

        if tables is not None:
            from launcher.review.judging.csv_tables import export_run

            with busy("Exporting ..."):
                export_run(folder, reviewed, tables)

        asked = {"Report": report, "Picture": picture, "Map": map_file, "Learned": learned_file, "Tables": tables}
        files = [(name, str(file)) for name, file in asked.items() if file is not None]
        recording = folder.recording if merged else folder.path / RECORDINGS
        if as_json:
            print_json({"run": str(folder.path), "recording": str(recording)}, metrics)
        else:
            tell(f"Run {folder.path}" + ("" if merged else ", which is not concluded: these are the figures so far"))
            if verbose:
                print_table(render(metrics))
            hint = [] if verbose else [("Details", "add --verbose for all figures, or --console for a replay")]
            print_verdict({reviewed.mission.seed: metrics}, files + hint, verbose=verbose)
            print_failures([f"failed: {failure}" for failure in metrics.failures])
            for sentence in surveyed:
                tell(sentence)

        if refusal is not None:
            raise refusal
        if console and not as_json:
            _play(folder, metrics, browser=show is not False)
        elif not as_json and (show if show is not None else not files):
            tell(open_viewer(file_to_view(folder, reviewed)))
    if metrics.unrecorded:
        raise typer.Exit(1)


def _measure(folder: RunFolder, *, has_new_recordings: bool) -> MeasuredRun:
    """Measure a run. If it has ended without its merged recording, its figures or its report, write these."""
    from launcher.describe.scenario_file.run_folder import RECORDINGS
    from launcher.review.judging.conclusion import review_run
    from launcher.review.judging.storage.recordings import RecordingFault

    if has_new_recordings:
        return conclude_with_report(folder)
    lock = folder.lock()
    if lock is None:  # the run goes on, or belongs to another user
        return review_run(folder)

    with lock:
        has_pieces = any((folder.path / RECORDINGS).glob("*.rrd"))  # a run may be kept without them
        try:
            if has_pieces and not (folder.recording.is_file() and folder.metrics_file.is_file()):
                return conclude_with_report(folder)
            run = review_run(folder)
            if has_pieces and not folder.report.is_file():
                write_report(folder, run)
        except (OSError, RecordingFault) as problem:  # a full disk still allows a look at the figures
            run = review_run(folder)
            warn(f"{folder.path} stays incomplete: {problem}")
        return run


def _play(recording: RunFolder | Path, metrics: Metrics | None, *, browser: bool) -> None:
    """Show a run with its figures, or the file of a simulation, in the console until Ctrl-C."""
    with busy("Reading ..."):
        from launcher.review.judging.text.mission_events import list_told_breaks
        from launcher.watch.console.player import Player
        from launcher.watch.console.recorded_film import RecordedFilm
        from launcher.watch.console.showing import show

        film = RecordedFilm(recording, None if metrics is None else list_told_breaks(metrics))
    show(Player(film, reach=film.reach, breaks=film.breaks), browser=browser)


def check_map_file(file: Path | None) -> None:
    """Refuse a map that cannot be written, before anything is computed for it.

    Raises:
        ScenarioFault: the suffix is wrong, or the folder does not exist.
    """
    if file is None:
        return
    if file.suffix.lower() not in {".json", ".yaml", ".yml"}:
        raise ScenarioFault(f"--map {file}: cannot write '{file.suffix}'; use .yaml for Nav2, or .json")
    check_folder(file, "--map")


def _save_learned(run: MeasuredRun, file: Path) -> list[str]:
    """Write the survey of the walls. Without a survey, write what the team has learned. Return the lines to print."""
    from launcher.describe.scenario_file.learned_radio import save_learned
    from launcher.review.survey.building_survey import survey_building
    from launcher.review.survey.survey_sentences import describe_survey

    with busy("Surveying ..."):
        survey = survey_building(run.mission, run.environment, run.trace)
    sentences = [*describe_survey(survey)]
    learned = survey.learned or run.trace.learned
    if learned is None or not (survey.learned or learned.readings > run.mission.radio.known.readings):
        raise ScenarioFault(f"--learned {file} was not written. {' '.join(sentences)}")
    save_learned(file, learned, run.trace.radio.frequency_ghz, run.trace.space)
    if survey.learned is None:
        sentences.append(
            f"The file has only what the team planned with at the end: {learned.wall_db:.1f} dB for a wall."
        )
    return [
        *sentences,
        f'Put `learned = "{file.name}"` into [radio], keep the file beside the scenario, and call `place`.',
    ]


def _export_alone(recording: Path, tables: Path) -> None:
    """Write the tables of a recording that has no run folder."""
    with busy("Exporting ..."):
        from launcher.review.judging.csv_tables import export_simulation

        export_simulation(recording, tables)
    tell(f"Wrote contact.csv, estimates.csv and tracks.csv into {tables}.")


def _open_alone(recording: Path, *, needs_run: bool) -> None:
    """Open a recording that has no run folder, such as the recording of a simulation."""
    if needs_run:
        raise ScenarioFault(
            f"{recording} is a recording without a run folder, so it can only be shown: run `sightline review "
            f"{shlex.quote(str(recording))}` without options, or with --console or --csv; `sightline simulate` has "
            "--json, --report and --picture"
        )
    from launcher.review.judging.storage.recording_slices import is_cut_off
    from launcher.review.judging.storage.recordings import open_viewer

    if is_cut_off(recording):
        warn(f"the end of {recording} is missing, so the viewer shows only a part of the mission")
    tell(f"{recording} is a recording without a run folder: the command that wrote it has printed its figures.")
    tell(open_viewer(recording))
