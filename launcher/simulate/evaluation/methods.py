"""Finds and checks the policies and estimators that the command line of an evaluation names."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from msgspec import structs

from agents.core.optional_planners import OPTIONAL_PLANNERS
from agents.core.plug_ins import FORESIGHT, TRACK, EstimatorChoice, PolicyChoice, UnfitPlugIn, is_users, takes_option
from agents.estimators.loading import check_estimator, load_estimator
from agents.leader.foresight.options import check_weights, is_weight_name
from agents.policies.loading import check_policy, load_policy, stated_abilities
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.axes import World, read_policy
from launcher.simulate.evaluation.method_options import ALONE, add_options, join_options, read_options, split_options
from launcher.simulate.evaluation.mission_state import digest_class
from launcher.simulate.fast_world.limits import check_scenario

if TYPE_CHECKING:
    from launcher.describe.scenario_file.ranging_tables import Ranging
    from launcher.simulate.evaluation.floors import Floor


def check_policies(floor: Floor, policies: Sequence[str], world: World = "whole") -> None:
    """Refuse policies that cannot be loaded, or do not fit the scenario or the world.

    Raises:
        ScenarioFault: a policy is unfit, or the scenario cannot run in the fast world.
    """
    if world == "fast":
        check_scenario(floor.file, floor.scenario, floor.ground.environment)

    for policy in policies:
        name, is_alone = read_policy(policy)
        choice = choose_policy(floor, policy)
        if world == "fast" and name in (FORESIGHT, "thesis"):
            raise ScenarioFault(
                f"--policies '{policy}' needs the leader's request and the person's forecast ways, which the fast "
                "world lacks; leave it out, or leave out --world fast"
            )

        try:
            if name == FORESIGHT:
                check_weights(choice.options)
            plans_for_crews = stated_abilities(check_policy(choice)).crews
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"--policies '{policy}' {problem}") from problem

        if floor.chains is not None and name == "thesis":
            raise ScenarioFault(
                f"--policies '{policy}' plans on one floor, and {floor.file} has storeys; leave it out of --policies"
            )
        if floor.scenario.agents and not plans_for_crews:
            raise ScenarioFault(
                f"--policies '{policy}' plans for one person, and [agents] in {floor.file} names a crew; give "
                f"--policies {FORESIGHT}, or a scenario with one person as [agent]"
            )
        if is_alone and floor.scenario.planning.motion == "stages":
            raise ScenarioFault(
                f"--policies '{policy}' steers alone, and planning.motion in {floor.file} is 'stages', which overrules "
                "every policy; remove one of the two"
            )


def check_estimators(floor: Floor, estimators: Sequence[str]) -> None:
    """Refuse estimators that cannot be loaded.

    Raises:
        ScenarioFault: an estimator cannot be loaded, or does not take its options.
    """
    for estimator in estimators:
        choice = _choose_estimator(floor, estimator)
        if choice.estimator == TRACK and choice.options:
            raise ScenarioFault(f"--estimators '{estimator}' has options, and {TRACK} takes none; remove them")
        try:
            if choice.estimator != TRACK:
                check_estimator(choice)
        except UnfitPlugIn as problem:
            raise ScenarioFault(f"--estimators '{estimator}' {problem}") from problem


def takes_policy_option(floor: Floor, policy: str, option: str) -> bool:
    """Whether a policy takes an option.

    Raises:
        ScenarioFault: the policy cannot be loaded.
    """
    choice = choose_policy(floor, policy)
    if choice.policy == FORESIGHT:
        return is_weight_name(option)

    try:
        return takes_option(load_policy(choice), option)
    except UnfitPlugIn as problem:
        raise ScenarioFault(f"--policies '{policy}' {problem}") from problem


def takes_estimator_option(floor: Floor, estimator: str, option: str) -> bool:
    """As :func:`takes_policy_option`, for an estimator."""
    choice = _choose_estimator(floor, estimator)
    try:
        return choice.estimator != TRACK and takes_option(load_estimator(choice), option)
    except UnfitPlugIn as problem:
        raise ScenarioFault(f"--estimators '{estimator}' {problem}") from problem


def choose_policy(floor: Floor, policy: str) -> PolicyChoice:
    """Read a policy from its command-line text. The scenario's own policy also gets the scenario's options."""
    name = read_policy(policy)[0]
    planning = floor.scenario.planning
    options = (planning.options if name == planning.policy else {}) | read_options(policy)
    return PolicyChoice(policy=name, options=options, folder=str(floor.file.parent.absolute()))


def list_switched_off(floor: Floor, policy: str, world: World) -> tuple[str, ...]:
    """The planners that do not run beside a policy. A scenario switches planners off only for its own policy."""
    name, is_alone = read_policy(policy)
    planning = floor.scenario.planning
    if is_alone or world == "fast":
        return OPTIONAL_PLANNERS
    return planning.switched_off if name == planning.policy else ()


def label_policy(floor: Floor, policy: str, world: World) -> str:
    """Return the label of a policy on a floor: its name, all its options, and the planners that are switched off."""
    label = add_options(policy, choose_policy(floor, policy).options)
    switched_off = list_switched_off(floor, policy, world)
    if read_policy(policy)[1] or not switched_off:
        return label
    if {*switched_off} == {*OPTIONAL_PLANNERS}:
        bare, options = split_options(label)
        return join_options(bare + ALONE, options)
    return f"{label} without {'/'.join(switched_off)}"


def label_estimator(floor: Floor, estimator: str) -> str:
    """Return the label of an estimator on a floor: its name, and all its options."""
    return add_options(estimator, _choose_estimator(floor, estimator).options)


def digest_methods(floors: Sequence[Floor], policies: Sequence[str], estimators: Sequence[str]) -> dict[str, str]:
    """Return a digest of the source of each of the user's policies, terms and estimators, by the name of its class.

    Raises:
        ScenarioFault: a name stands for different code on two floors.
    """
    found: dict[str, tuple[str, Floor]] = {}
    for floor in floors:
        names = [name for policy in policies for name in choose_policy(floor, policy).users_classes]
        names += [split_options(estimator)[0] for estimator in estimators]
        for name in filter(is_users, names):
            source = digest_class(name, str(floor.file.parent.absolute()))
            first_source, first = found.setdefault(name, (source, floor))
            if source != first_source:
                raise ScenarioFault(
                    f"{name} is other code beside {floor.file} than beside {first.file}; rename one of the two "
                    "modules, because the report tells methods apart by name"
                )
    return {name: source for name, (source, _) in found.items()}


def _choose_estimator(floor: Floor, estimator: str) -> EstimatorChoice:
    """As :func:`choose_policy`, for an estimator."""
    name = split_options(estimator)[0]
    ranging = floor.scenario.ranging
    options = (ranging.options if name == ranging.estimator else {}) | read_options(estimator)
    return EstimatorChoice(estimator=name, options=options, folder=str(floor.file.parent.absolute()))


def name_estimator(floor: Floor, estimator: str) -> Ranging:
    """Return the scenario's table ``[ranging]``, changed to use an estimator that the command line names."""
    choice = _choose_estimator(floor, estimator)
    return structs.replace(floor.scenario.ranging, estimator=choice.estimator, options=choice.options)
