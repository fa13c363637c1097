"""Missions from Python: one call runs a scenario in virtual time, and returns its figures or its ranges."""

from __future__ import annotations

import warnings
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from os import PathLike, fspath
from pathlib import Path

import numpy as np
from msgspec import structs

from agents.estimators.estimator import Range, RangingSite
from launcher.describe.scenario_file.drivers import check_virtual
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.ground import read_with_map
from launcher.describe.scenario_file.preparation import Preparation, prepare, rehearse_policy
from launcher.describe.scenario_file.scenario import ScenarioFault, find_scenario
from launcher.describe.scenario_file.stand_ins import with_stand_ins
from launcher.review.judging.breaks.connection import Shares
from launcher.review.judging.figures.setbacks import Setback
from launcher.review.judging.recorded_simulation import record_simulation
from launcher.review.judging.report import Metrics
from launcher.simulate.evaluation.mission_state import name_recording
from launcher.simulate.evaluation.range_tap import RangeTap, describe_sites
from launcher.simulate.virtual_team.listening import Listener, run_listening
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from launcher.terminal import LONGEST_S
from planning.arrays import Floats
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
    "SimulatedRanges",
    "Space",
    "simulate_ranges",
    "simulate_scenario",
    "space_of_scenario",
]


@dataclass(frozen=True, eq=False)
class SimulatedRanges:
    """The ranges that a team measured to one person in a simulated mission, and that person's true positions."""

    site: RangingSite
    """The description of the site. An estimator is built from this description."""
    ranges: tuple[Range, ...]
    """All ranges that reached the leader, sorted by the time of their measurement."""
    true_positions: Floats
    """The person's true position at the time of each range; (n, 2), metres in the map frame."""


def simulate_scenario(
    scenario: str | PathLike[str],
    *,
    seed: int | None = None,
    duration_s: float | None = None,
    on_message: Listener | None = None,
    record: str | PathLike[str] | None = None,
    quick: bool = False,  # noqa: ARG001 - the manual has shown it
) -> Metrics:
    """Run a scenario in virtual time, as ``sightline simulate`` does. Equal arguments give equal results.

    Each warning of ``sightline check`` becomes a ``UserWarning``. A ``UserWarning`` also says when a simulated person
    replaces a real person, as in a scenario for real hosts.

    Args:
        scenario: path of a scenario file, or the name of a packaged one.
        seed: replaces the scenario's seed.
        duration_s: replaces the scenario's duration; 60 s if neither is given.
        on_message: is called as ``on_message(time_s, message)`` when a peer sends a message, whether or not the radio
            delivers it. ``time_s`` is the mission time. The message's ``sender`` names the peer, and its ``body`` is
            one of :mod:`protocol.messages`. In a building each position has a third number for its storey or stairs,
            and :func:`space_of_scenario` looks that number up. An exception in this callback ends the mission, and
            reaches the caller.
        record: a rerun file (``.rrd``) to write.
        quick: has no effect.

    Returns:
        The figures that ``sightline simulate --json`` prints.

    Raises:
        ScenarioFault: the scenario cannot be run, or an argument is out of range. The text is one sentence.
        ValueError: a map cannot be read.
    """
    preparation = _prepare_checked(scenario, seed, duration_s)
    if on_message is not None and (building := preparation.environment.building) is not None:
        on_message = partial(_tell_in_layers, on_message, building)
    return simulate_prepared(
        preparation,
        preparation.mission.seed if seed is None else int(seed),
        duration_s=duration_s,
        record=None if record is None else Path(record),
        conduct=None if on_message is None else partial(run_listening, on_message),
    )


def simulate_ranges(
    scenario: str | PathLike[str], *, seed: int | None = None, duration_s: float | None = None, person: str = ""
) -> SimulatedRanges:
    """Run a scenario as :func:`simulate_scenario` does, and return its ranges with the person's true positions.

    Args:
        scenario: path of a scenario file, or the name of a packaged one. Its person needs ``announces = false``.
        seed: replaces the scenario's seed.
        duration_s: replaces the scenario's duration; 60 s if neither is given.
        person: the name of one person of a crew. By default, it is the first person whom the team ranges.

    Raises:
        ScenarioFault: the scenario cannot be run, or the team does not range the person. The text is one sentence.
        ValueError: a map cannot be read.
    """
    ready = _prepare_checked(scenario, seed, duration_s)
    persons = ready.scenario.persons if ready.scenario.ranging.kit else {}
    ranged = [name for name, one in persons.items() if not one.is_announcing]
    if not ranged:
        raise ScenarioFault(f"{scenario}: the team ranges nobody; give it a ranging kit, and set announces = false")
    if person and person not in ranged:
        raise ScenarioFault(f"{scenario}: the team does not range '{person}'; choose {' or '.join(ranged)}")
    person = person or ranged[0]

    tap = RangeTap(ready.mission)
    trace = simulate(
        ready.mission,
        ready.environment,
        duration_s=duration_s,
        seed=None if seed is None else int(seed),
        casting=ready.casting,
        faults=Timetable(faults=ready.scenario.faults),
        conduct=tap.conduct,
    )

    arrived = [measured for walk in tap.walks(trace) if walk.person == person for _, measured in walk.arrivals]
    ranges = tuple(sorted(arrived, key=lambda measured: (measured.time_s, measured.radio)))
    trail = next(one for one in trace.trails if one.peer == person)
    truth = trail.positions_at(np.array([measured.time_s for measured in ranges])) if ranges else np.empty((0, 2))
    site = describe_sites(ready)[person]
    return SimulatedRanges(site if seed is None else replace(site, seed=int(seed)), ranges, truth)


def space_of_scenario(scenario: str | PathLike[str]) -> Space:
    """Return the ``Space`` of a scenario's map. ``Space.locate`` gives the storey of a published or recorded position.

    Args:
        scenario: path of a scenario file, or the name of a packaged one.

    Raises:
        ScenarioFault: the scenario cannot be read. The text is one sentence.
        ValueError: a map cannot be read.
    """
    file = find_scenario(fspath(scenario))
    return read_with_map(file)[1].environment.space


def _prepare_checked(scenario: str | PathLike[str], seed: int | None, duration_s: float | None) -> Preparation:
    """Check the arguments of a public function, prepare the scenario, and pass its warnings on to the user's code."""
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
        warnings.warn(f"{file}: {warning}", stacklevel=3)
    return preparation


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
    recording_id: str = "",
    title: str = "",
) -> Metrics:
    """Run and measure one mission of a checked scenario, and write its report (HTML) and picture (GIF) if asked.

    By default, the recording's id is derived from the mission. Give ``recording_id`` if an operator's orders can change
    the mission. ``title`` heads the report instead of the team's name. The other arguments are those of
    :func:`launcher.simulate.virtual_team.simulate`.
    """
    faults = preparation.scenario.faults + (() if more_faults is None else more_faults.faults)
    rehearse_policy(preparation)
    if record is not None and not recording_id:
        recording_id = name_recording(preparation, preparation.mission, seed, duration_s, more_faults, loss)

    trace, metrics = record_simulation(
        record,
        preparation,
        recording_id,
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

            page = RunPage(title or run.mission.team, run, complete=True, seed=seed)
            report.write_text(page.write(), encoding="utf-8")
        if picture is not None:
            from launcher.review.pages.moving_picture import MovingPicture

            MovingPicture(run).write(picture)
    return metrics
