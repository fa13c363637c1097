"""Missions from Python: one call runs a scenario in virtual time and returns its figures."""

from __future__ import annotations

import warnings
from collections.abc import Callable
from functools import partial
from os import PathLike, fspath
from pathlib import Path

from msgspec import structs

from launcher.describe.scenario_file.drivers import check_virtual
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import Preparation, prepare
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.describe.scenario_file.stand_ins import with_stand_ins
from launcher.review.judging.connection import Shares
from launcher.review.judging.recorded_simulation import record_simulation
from launcher.review.judging.report import Metrics
from launcher.review.judging.setbacks import Setback
from launcher.simulate.virtual_team.listening import Listener, run_listening
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from launcher.terminal import LONGEST_S
from planning.building import Building
from planning.space import Location, Space
from protocol.messages import Envelope
from protocol.messages.layers import in_layers

__all__ = [
    "Location",
    "Metrics",
    "ScenarioFault",
    "Setback",
    "Shares",
    "Space",
    "simulate_scenario",
    "space_of_scenario",
]


def simulate_scenario(
    scenario: str | PathLike[str],
    *,
    seed: int | None = None,
    duration_s: float | None = None,
    on_message: Listener | None = None,
    record: str | PathLike[str] | None = None,
    quick: bool = False,  # noqa: ARG001 - programs pass it
) -> Metrics:
    """Run a scenario in virtual time, as ``sightline simulate`` does. Equal arguments give equal results.

    A risk that ``sightline check`` warns of becomes a ``UserWarning``. So does the note that a simulated person takes
    the place of a real one, as in a scenario for real hosts.

    Args:
        scenario: path of a scenario file, or the name of a packaged one.
        seed: replaces the scenario's seed.
        duration_s: replaces the scenario's duration; 60 s if neither is given.
        on_message: is called with each message when a peer sends it, whether or not the radio delivers it. Its
            ``sender`` names the peer, and its ``body`` is one of :mod:`protocol.messages`. In a building each position
            has a third number for its storey or stairs, and :func:`space_of_scenario` looks that number up. An
            exception in this callback ends the mission, and reaches the caller.
        record: a rerun file (``.rrd``) to write.
        quick: has no effect.

    Returns:
        The figures that ``sightline simulate --json`` prints.

    Raises:
        ScenarioFault: the scenario cannot be run, or an argument is out of range. The text is one sentence.
        ValueError: a map cannot be read.
    """
    if seed is not None and not (0 <= seed <= 2**53 and seed == int(seed)):
        raise ScenarioFault(f"seed is {seed}; give a whole number from 0 to 2**53")
    if duration_s is not None and not 0.0 < duration_s <= LONGEST_S:
        raise ScenarioFault(f"duration_s is {duration_s}; give more than 0 and at most {LONGEST_S:g} seconds")
    file = find_scenario(fspath(scenario))
    written, ground = read_with_map(file)
    replaced: list[str] = []
    preparation = prepare(file, lambda _: None, (with_stand_ins(file, written, replaced.append), ground))
    check_virtual(file, preparation.mission)
    for warning in (*replaced, *preparation.warnings):
        warnings.warn(f"{file}: {warning}", stacklevel=2)
    if on_message is not None and (building := preparation.environment.building) is not None:
        on_message = partial(_tell_in_layers, on_message, building)
    return simulate_prepared(
        preparation,
        preparation.mission.seed if seed is None else int(seed),
        duration_s=duration_s,
        record=None if record is None else Path(record),
        conduct=None if on_message is None else partial(run_listening, on_message),
    )


def space_of_scenario(scenario: str | PathLike[str]) -> Space:
    """The ``Space`` of a scenario's map. Its ``locate`` gives the storey of a position in a message or a recording.

    Args:
        scenario: path of a scenario file, or the name of a packaged one.

    Raises:
        ScenarioFault: the scenario cannot be read. The text is one sentence.
        ValueError: a map cannot be read.
    """
    file = find_scenario(fspath(scenario))
    return read_with_map(file)[1].environment.space


def _tell_in_layers(listener: Listener, building: Building, time_s: float, envelope: Envelope) -> None:
    listener(time_s, structs.replace(envelope, body=in_layers(envelope.body, building.middle_x_m)))


def simulate_prepared(
    preparation: Preparation,
    seed: int,
    *,
    duration_s: float | None = None,
    record: Path | None = None,
    report: Path | None = None,
    picture: Path | None = None,
    more_faults: Timetable | None = None,
    loss: float = 0.0,
    conduct: Callable[[SimulatedTeam, float], float] | None = None,
) -> Metrics:
    """Run and measure one mission of a checked scenario, and write its report (HTML) and picture (GIF) if asked.

    The other arguments are those of :func:`launcher.simulate.virtual_team.simulate`.
    """
    faults = preparation.scenario.faults + (() if more_faults is None else more_faults.faults)
    trace, metrics = record_simulation(
        record,
        preparation,
        seed,
        lambda recorder: simulate(
            preparation.mission,
            preparation.environment,
            recorder=recorder,
            duration_s=duration_s,
            seed=seed,
            casting=preparation.casting,
            faults=Timetable(faults=faults),
            loss=loss,
            conduct=conduct,
        ),
    )
    if report is not None or picture is not None:
        from launcher.review.judging.conclusion import MeasuredRun

        run = MeasuredRun(preparation.mission, preparation.environment, trace, metrics)
        if report is not None:
            from launcher.review.pages.run_page import RunPage

            report.write_text(RunPage(run.mission.team, run, complete=True, seed=seed).write(), encoding="utf-8")
        if picture is not None:
            from launcher.review.pages.moving_picture import MovingPicture

            MovingPicture(run).write(picture)
    return metrics
