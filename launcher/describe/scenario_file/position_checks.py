"""The part of a scenario's preparation that depends on its map. It loads none of the user's code, and plans nothing."""

from __future__ import annotations

from contextlib import suppress

from agents.peer.composition import Casting
from launcher.describe.scenario_file.enough_robots import check_reach, check_robots_suffice
from launcher.describe.scenario_file.fault_timetable import Timetable, checked
from launcher.describe.scenario_file.go2_checks import list_concessions
from launcher.describe.scenario_file.ground import Ground, fit_to_map
from launcher.describe.scenario_file.preparation import make_mission
from launcher.describe.scenario_file.recorded_track import checked_replay
from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault
from launcher.describe.scenario_file.scenery_checks import check_scenery, scenery_of
from launcher.describe.scenario_file.starts import checked_starts, explores
from launcher.describe.scenario_file.true_floor import check_same_building, read_true_floor
from launcher.describe.scenario_file.zone_checks import check_zones


def check_positions(scenario: Scenario, ground: Ground, *, with_chains: bool) -> None:
    """Check that all positions of a scenario fit a map, which need not be saved yet.

    Args:
        scenario: the scenario.
        ground: its map.
        with_chains: whether to check that chains reach the persons' starts and goals. That is slow on a large floor.

    Raises:
        ValueError: with the sentence that :func:`~launcher.describe.scenario_file.preparation.prepare` would raise.
    """
    scenario = fit_to_map(scenario, ground)
    try:
        _check(scenario, ground, with_chains=with_chains)
    except ScenarioFault:
        for _, conceded in list_concessions(scenario, has_stairs=ground.environment.building is not None):
            with suppress(ScenarioFault):
                _check(conceded, ground, with_chains=with_chains)
                return
        raise


def _check(scenario: Scenario, ground: Ground, *, with_chains: bool) -> None:
    file = ground.file
    truth = read_true_floor(file, scenario)
    check_same_building(ground, truth)
    _, starts = checked_starts(scenario, ground, truth)

    persons = scenario.persons.items()
    replays = {name: checked_replay(truth or ground, person, _ignore) for name, person in persons if person.track}
    mission = make_mission(scenario, starts, replays, {}, None)
    checked(Timetable(faults=scenario.faults), [entry.name for entry in mission.processes], mission.person_traits)
    check_reach(file, mission)

    true_floor = None if truth is None else truth.environment
    casting = Casting(mission, ground.environment, true_floor=true_floor, scenery=scenery_of(file, scenario, mission))
    check_scenery(file, mission, casting.truth)
    if with_chains:
        check_zones(file, scenario, mission, casting.roadmap)
        check_robots_suffice(ground, scenario, mission, casting.roadmap, _ignore, explores=explores(scenario, ground))


def _ignore(notice: str) -> None:
    """Drop a notice that refuses nothing."""
