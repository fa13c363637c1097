"""Checks, before anything starts, that a scenario's drivers, policy and estimator load and accept their options."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from msgspec import json

from agents.core.plug_ins import FORESIGHT, TRACK, DriverChoice, EstimatorChoice, PolicyChoice, UnfitPlugIn
from agents.core.user_tracebacks import FailedPolicy, FailedTerm, PolicyEnded, locate
from agents.estimators.loading import check_estimator
from agents.hardware.loading import (
    BUILT_IN,
    NEEDED,
    POSE,
    RANGES,
    ROS_2_POSE_DRIVER,
    SOCKET,
    can_drop,
    can_range,
    check,
    follows_clock,
    load,
    range_targets,
)
from agents.hardware.zenoh_driver import AGENT_PORT
from agents.leader.foresight.options import check_weights
from agents.mission import Mission
from agents.policies.checked_posts import UnfitPosts
from agents.policies.loading import check_policy, stated_abilities
from launcher.describe.scenario_file.robot_tables import drivers_of
from launcher.describe.scenario_file.scenario import BASE, Scenario, ScenarioFault
from launcher.describe.scenario_file.sensor_lines import ranges_persons, sensors_of
from planning.environment import Environment
from protocol.keys import AGENT


def checked_drivers(file: Path, scenario: Scenario) -> dict[str, DriverChoice]:
    """Return the checked driver of each robot, base station or person that has one.

    Raises:
        ScenarioFault: a driver cannot be loaded or refuses its options, or nothing measures ranges to a real person.
    """
    choices: dict[str, DriverChoice] = {}
    drivers = drivers_of(scenario.robots, scenario.own)
    radio = scenario.base
    if radio.driver is not None:
        drivers[BASE] = radio.driver, radio.options
    elif radio.options:
        raise ScenarioFault(f"{file}: base.options are given and base.driver is not; add driver, or remove them")

    real = [table for table, person in scenario.person_tables.items() if not (person.simulated or person.is_robot)]
    somebody_ranges = not (real and scenario.ranging.kit)
    lack = "no driver has ranges()"
    remedy = "add it to a driver"

    for peer, (driver, options) in drivers.items():
        json_options = json.decode(json.encode(options))  # as the peer's process will read them
        choice = choices[peer] = DriverChoice(driver=driver, options=json_options, folder=str(file.parent.absolute()))
        own = scenario.own.get(peer)
        place = f"robots.{peer}.driver" if own is not None and own.driver is not None else "robots.driver"
        try:
            driver_class = check(choice, peer, RANGES if peer == BASE else NEEDED)
        except UnfitPlugIn as problem:
            place = "base.driver" if peer == BASE else place
            raise ScenarioFault(f"{file}: {place} '{driver}' {problem}") from problem

        carries = scenario.robots.nodes or any(one.carried_by == peer for one in scenario.routers.values())
        if carries and peer != BASE and not can_drop(driver_class):
            raise ScenarioFault(
                f"{file}: {peer} carries routers, and {place} '{driver}' has no method drop_router; add that method "
                "(docs/reference/routers.md), or let the person carry them"
            )

        targets = range_targets(driver_class, choice, peer)
        if targets is None:
            somebody_ranges = somebody_ranges or can_range(driver_class)
        else:
            somebody_ranges = _ranges_a_person(file, scenario, peer, targets) or somebody_ranges
            lack = "no driver's option ranges is to a person"
            remedy = 'add options = { ranges = "TOPIC" }'

    tags = _checked_tags(file, scenario)
    if not somebody_ranges and not tags and not ranges_persons(scenario, sensors_of(file, scenario)):
        raise ScenarioFault(
            f"{file}: {real[0]}.simulated is false and {lack}, so nothing measures ranges to the person; "
            f"{remedy}, or name a radio by base.driver"
        )
    return choices | tags | _checked_pose_drivers(file, scenario)


def _checked_pose_drivers(file: Path, scenario: Scenario) -> dict[str, DriverChoice]:
    """Return the pose driver of each agent that is a robot. Raises ScenarioFault if a driver cannot read poses."""
    choices = {}
    ports = count(AGENT_PORT, -1)
    for (name, agent), table in zip(scenario.persons.items(), scenario.person_tables, strict=True):
        if (driver := agent.pose_driver) is None:
            continue
        place = f"{file}: {table}.pose_driver '{driver}'"
        options = json.decode(json.encode(agent.pose_options))
        if driver in ("zenoh", BUILT_IN["zenoh"]):
            if unknown := sorted(options.keys() - {"listen", "keys"}):
                raise ScenarioFault(f"{place} does not take the option {unknown[0][:40]!r}; it takes listen")
            listen = options["listen"] = options.get("listen") or f"tcp/127.0.0.1:{next(ports)}"
            if not isinstance(listen, str) or "/" not in listen:
                raise ScenarioFault(f'{file}: {table}.pose_options.listen is {listen!r:.40}; write "tcp/HOST:PORT"')
        driver = ROS_2_POSE_DRIVER if driver == "ros2" else driver
        choices[name] = DriverChoice(driver=driver, options=options, folder=str(file.parent.absolute()))
        try:
            check(choices[name], name, POSE)
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"{place} {problem}") from problem
    return choices


def _checked_tags(file: Path, scenario: Scenario) -> dict[str, DriverChoice]:
    """Return the driver of each person's tag. Raises ScenarioFault if a driver cannot serve a tag."""
    choices = {}
    for (name, person), table in zip(scenario.persons.items(), scenario.person_tables, strict=True):
        if person.driver is None:
            continue
        place = f"{file}: {table}.driver '{person.driver}'"
        json_options = json.decode(json.encode(person.options))
        if person.driver in (*BUILT_IN, *BUILT_IN.values()):
            raise ScenarioFault(f"{place} is for robots and the base station; name a class of your own for the tag")
        choices[name] = DriverChoice(driver=person.driver, options=json_options, folder=str(file.parent.absolute()))
        try:
            driver_class = check(choices[name], name, RANGES)
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"{place} {problem}") from problem
        if not can_range(driver_class):
            raise ScenarioFault(f"{place} has no method ranges; {SOCKET.page}")
    return choices


def _ranges_a_person(file: Path, scenario: Scenario, peer: str, targets: Collection[str]) -> bool:
    """Whether a driver's ``targets`` include a person. Raises ScenarioFault if a target is not in the team."""
    persons = {*scenario.persons, *([AGENT] if len(scenario.persons) == 1 else [])}
    if strangers := set(targets) - persons - set(scenario.radios):
        who = "a person without a name" if min(strangers) == AGENT else f"'{min(strangers)}', who is not in the team"
        names = ", ".join([*scenario.persons, *scenario.radios])
        raise ScenarioFault(f"{file}: the options of {peer} give ranges to {who}; name one of {names}")
    return not persons.isdisjoint(targets)


def checked_policy(file: Path, scenario: Scenario) -> PolicyChoice | None:
    """Return the checked policy of a scenario; None for the default policy without options.

    Raises:
        ScenarioFault: the class cannot be loaded, is not a policy, or does not fit its options.
    """
    named = scenario.planning.policy
    options = json.decode(json.encode(scenario.planning.options))  # as a peer's process will read them
    if named == FORESIGHT and not options:
        return None

    choice = PolicyChoice(policy=named, options=options, folder=str(file.parent.absolute()))
    try:
        if named == FORESIGHT:
            check_weights(scenario.planning.options)
        abilities = stated_abilities(check_policy(choice))
    except UnfitPlugIn as problem:
        raise ScenarioFault(f"{file}: planning.policy '{named}' {problem}") from problem
    if scenario.agents and not abilities.crews:
        raise ScenarioFault(
            f"{file}: planning.policy is '{named}', which plans for one person, and [agents] names a crew; remove "
            "planning.policy, or give one person as [agent]"
        )
    return choice


def checked_estimator(file: Path, scenario: Scenario, floor: Environment) -> EstimatorChoice | None:
    """Return the checked estimator of a scenario on its floor; None for Sightline's own estimator.

    Raises:
        ScenarioFault: the class cannot be loaded, is not an estimator, or would get no ranges.
    """
    named = scenario.ranging.estimator
    options = json.decode(json.encode(scenario.ranging.options))
    subject = f"{file}: ranging.estimator '{named}'"
    if named == TRACK:
        if options:
            raise ScenarioFault(f"{subject} takes no options; name your estimator, or remove them")
        return None

    choice = EstimatorChoice(estimator=named, options=options, folder=str(file.parent.absolute()))
    try:
        check_estimator(choice)
    except UnfitPlugIn as problem:
        raise ScenarioFault(f"{subject} {problem}") from problem

    if not scenario.ranging.kit:
        raise ScenarioFault(f"{subject} would get no ranges, because ranging.kit is false; remove one of the two")
    if all(person.is_announcing for person in scenario.persons.values()):
        raise ScenarioFault(
            f"{subject} would get no ranges, because the team is told where the agent is; follow a person with "
            "announces = false, or remove the estimator"
        )
    if named == "ellipsoid" and floor.building is not None:
        raise ScenarioFault(f"{subject} works on one floor, and the map has storeys; choose another estimator")
    return choice


def check_virtual(file: Path, mission: Mission) -> None:
    """Raise ScenarioFault if a driver cannot run in virtual time."""
    for robot, choice in mission.drivers.items():
        if not follows_clock(load(choice, ())):
            raise ScenarioFault(
                f"{file}: the driver of {robot}, '{choice.driver}', cannot run in virtual time, and `sightline "
                "simulate` needs that; give it begin() and advance() (docs/reference/drivers.md), or use "
                "`sightline run`"
            )


def check_real_time(scenario: Scenario, place: str = "") -> None:
    """Raise ScenarioFault, with a text that begins with ``place``, if the world exists only in virtual time."""
    if scenario.world.simulator is not None:
        raise ScenarioFault(
            f"{place}world.simulator is '{scenario.world.simulator}', and only `sightline simulate` runs a simulator; "
            "remove it, or connect the simulator to a live team by drivers"
        )


@contextmanager
def blaming_policy(mission: Mission) -> Iterator[None]:
    """Report in one sentence any error that a mission's policy or term raises in its construction or its first plan.

    Raises:
        ScenarioFault: the block has raised an exception, and the mission names a policy.
    """
    try:
        yield
    except Exception as problem:
        if mission.policy is None:
            raise
        if isinstance(problem, PolicyEnded | FailedTerm):
            raise ScenarioFault(f"the first plan failed: {problem}") from problem
        if mission.policy.policy == FORESIGHT:  # no term has failed, so the user's code is not to blame
            raise
        if isinstance(problem, UnfitPosts):  # its text already names the policy and the remedy
            raise ScenarioFault(f"{locate(check_policy(mission.policy), problem)}: {problem}") from problem
        cause = (problem.__cause__ if isinstance(problem, FailedPolicy) else None) or problem
        raise ScenarioFault(
            f"{locate(check_policy(mission.policy), cause)}: the policy {mission.policy.policy} failed on its first "
            f"plan ({type(cause).__name__}: {cause}); fix it, or choose another policy"
        ) from problem
