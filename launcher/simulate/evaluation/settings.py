"""The settings of an evaluation. Options take precedence over the scenario, and Sightline chooses the rest."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final, NoReturn

from agents.core.plug_ins import FORESIGHT, TRACK, is_users
from agents.leader.foresight.options import refuse_name
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.axes import (
    AS_STATED,
    STILL,
    TeamSize,
    Walk,
    World,
    option_of,
    read_policy,
    read_size,
    read_walk,
)
from launcher.simulate.evaluation.benchmark import BENCHMARK_SEEDS
from launcher.simulate.evaluation.floors import Floor
from launcher.simulate.evaluation.method_options import ALONE, split_options
from launcher.simulate.evaluation.methods import (
    label_estimator,
    label_policy,
    takes_estimator_option,
    takes_policy_option,
)
from launcher.simulate.evaluation.missions import faults_by_role
from launcher.simulate.evaluation.sweep import Sweep
from launcher.simulate.fast_world.limits import describe_error, list_left_out
from launcher.wording import counted, text_of

USUAL_S: Final = 90.0
"""Length of a mission whose scenario states none."""

USUAL_SEEDS: Final = 20
"""Missions in each cell, unless the command line says otherwise or names the benchmark."""


@dataclass(frozen=True)
class Options:
    """The options of the command line. None stands for an option that is not given."""

    policies: Sequence[str] | None
    sizes: Sequence[TeamSize] | None
    walks: Sequence[Walk] | None
    seeds: int | None
    first_seed: int | None
    duration_s: float | None
    estimators: Sequence[str] | None = None
    replays: bool = False
    sweep: Sweep | None = None
    world: World = "whole"
    keeps_tracks: bool = False


class Settings:
    """The settings for some floors. All floors share the methods, sizes and walks, so that they fit one table.

    Args:
        options: the options of the command line.
        floors: the floors of the evaluation.
        is_benchmark: whether the command names the benchmark, which adds the baselines to the user's methods.

    Attributes:
        estimators: the estimators by which teams plan.
        replayed: the estimators through which the ranges of each mission are replayed; empty without ``--replay``.

    Raises:
        ScenarioFault: no method takes the swept option, or the fast world is to compare estimators.
    """

    def __init__(self, options: Options, floors: Sequence[Floor], *, is_benchmark: bool = False) -> None:
        self._options = options
        self.seed_count = options.seeds or (BENCHMARK_SEEDS if is_benchmark else USUAL_SEEDS)

        are_bare = all(floor.is_bare for floor in floors)
        sizes, walk = (("k", "k+1"), "tour") if are_bare else ((AS_STATED,), AS_STATED)
        self.sizes = [*map(read_size, sizes)] if options.sizes is None else options.sizes
        self.walks = [read_walk(walk)] if options.walks is None else options.walks

        self.world = options.world
        self.sweep = options.sweep
        self.keeps_tracks = options.keeps_tracks

        if self.world == "fast":
            self.policies = _choose_fast_policies(options, floors, is_benchmark=is_benchmark)
            estimators = [TRACK]
        else:
            self.policies = _choose_policies(options, floors, is_benchmark=is_benchmark)
            estimators = _choose_estimators(options, floors, is_benchmark=is_benchmark)

        self._given = [*self.policies, *estimators]
        if (sweep := self.sweep) is not None:
            self.policies = sweep.expand(self.policies, partial(takes_policy_option, floors[0]))
            estimators = sweep.expand(estimators, partial(takes_estimator_option, floors[0]))
            if [*self.policies, *estimators] == self._given:
                _refuse_sweep(sweep, self._given)

        self.estimators = [TRACK] if options.replays else estimators
        self.replayed = estimators if options.replays else []

    @property
    def missions_per_floor(self) -> int:
        """The number of missions on each floor."""
        return len(self.walks) * len(self.sizes) * len(self.policies) * len(self.estimators) * self.seed_count

    def seeds(self, floor: Floor) -> range:
        """The seeds of the missions in each cell."""
        first = floor.scenario.seed if self._options.first_seed is None else self._options.first_seed
        return range(first, first + self.seed_count)

    def duration_s(self, floor: Floor) -> float:
        """The length of each mission."""
        return self._options.duration_s or floor.scenario.duration_s or USUAL_S

    def describe(self, floor: Floor) -> Iterator[str]:
        """Sentences that say which settings come from the scenario, from options, and from Sightline."""
        sources: dict[str, list[str]] = {"From the scenario": [], "From the options": [], "Chosen by Sightline": []}
        stated, given, chosen = sources.values()
        own = chosen if floor.is_bare else stated
        options = self._options
        scenario = floor.scenario

        if floor.is_bare:
            base = text_of(scenario.base.position, floor.ground.environment.building)
            chosen += ["these robots and this radio", f"the base station at {base}"]
        for size in self.sizes:
            source = own if options.sizes is None or size.is_stated else given
            source.append(counted(floor.count_robots(size), "robot"))

        for walk in self.walks:
            for name, person in scenario.persons.items():
                who = name if scenario.agents else "the person"
                speed_m_s = person.speed_m_s if walk.ratio is None else walk.ratio * scenario.robots.speed_m_s
                (own if walk.ratio is None else given).append(f"{who} walks at {speed_m_s:g} m/s")
                if not person.stays_with:
                    announces = person.is_announcing if walk.behaviour is None else walk.announces
                    (own if options.walks is None or walk.behaviour is None else given).append(
                        f"{who} has the behaviour {walk.behaviour or person.behaviour} and announces "
                        f"{'the' if announces else 'no'} route"
                    )

        source = given if options.duration_s else stated if scenario.duration_s else chosen
        source.append(f"missions of {self.duration_s(floor):g} s")
        (own if options.first_seed is None else given).append(f"first seed {self.seeds(floor)[0]}")

        for policy in self.policies:
            name = read_policy(policy)[0]
            source = given if name in {read_policy(one)[0] for one in options.policies or ()} else chosen
            source = own if not options.policies and name == scenario.planning.policy else source
            source.append(f"policy {policy}")

        estimators = self.replayed or self.estimators
        for estimator in estimators if estimators != [TRACK] else ():
            name = split_options(estimator)[0]
            source = given if name in {split_options(one)[0] for one in options.estimators or ()} else chosen
            source = own if not options.estimators and name == scenario.ranging.estimator else source
            source.append(f"estimator {estimator}")

        for method, table in (("policy", scenario.planning), ("estimator", scenario.ranging)):
            stated += [f"its {method} has {name} = {value!r}" for name, value in table.options.items()]
        if switched_off := scenario.planning.switched_off:
            stated.append(f"{scenario.planning.policy} steers without {', '.join(switched_off)}")

        yield from (f"{source}: {'; '.join(dict.fromkeys(found))}." for source, found in sources.items() if found)
        yield from self.describe_fast_world([floor]) if self.world == "fast" else self._describe_unused(floor)
        if left_out := " and ".join(self._left_out(floor)):
            yield f"Only --robots {AS_STATED} keeps {left_out}."

    def describe_sweep(self) -> Iterator[str]:
        """A sentence for each method that a sweep leaves as it is, although it is the user's or has the option."""
        if self.sweep is None:
            return

        running = {*self.policies, *self.estimators, *self.replayed}
        for method in self._given:
            if method in self.sweep.list_fixed(self._given):
                yield f"{method} is not swept, because it sets {self.sweep.option} itself."
            elif method in running and is_users(split_options(method)[0]):
                yield f"{method} is not swept, because it takes no option {self.sweep.option}."

    def list_labels(self, floors: Sequence[Floor]) -> list[str]:
        """The labels of the policies and estimators on these floors."""
        labels = []
        for floor in floors:
            labels += [option_of(label_policy(floor, one, self.world)) for one in self.policies]
            labels += [label_estimator(floor, one) for one in self.replayed or self.estimators]
        return [*dict.fromkeys(labels)]

    def describe_fast_world(self, floors: Sequence[Floor]) -> Iterator[str]:
        """If the fast world is used, say which parts of the scenarios it leaves out, and where it is far off."""
        if self.world != "fast":
            return

        if left_out := dict.fromkeys(what for floor in floors for what in list_left_out(floor.scenario)):
            yield f"The fast world leaves out {', '.join(left_out)}."
        yield from filter(None, dict.fromkeys(describe_error(floor.scenario) for floor in floors))

    def _describe_unused(self, floor: Floor) -> Iterator[str]:
        """A sentence for the scenario's own policy and estimator, if they do not run."""
        policy = floor.scenario.planning.policy
        if self._options.policies is None and policy not in {read_policy(one)[0] for one in self.policies}:
            yield f"The maps differ in their policies, so {policy} runs only if --policies names it."

        estimator = floor.scenario.ranging.estimator
        running = {split_options(one)[0] for one in self.replayed or self.estimators}
        if self._options.estimators is None and estimator not in running:
            yield f"The maps differ in their estimators, so {estimator} runs only if --estimators names it."

    def _left_out(self, floor: Floor) -> Iterator[str]:
        """Yield the parts of a scenario that teams of other sizes cannot use."""
        if all(size.is_stated for size in self.sizes):
            return
        if floor.scenario.robots.starts:
            yield "the robots' starts"
        if faults := len(floor.scenario.faults) - len(faults_by_role(floor.scenario)):
            yield f"{counted(faults, 'fault')} of the scenario"


def _refuse_sweep(sweep: Sweep, methods: Sequence[str]) -> NoReturn:
    if fixed := sweep.list_fixed(methods):
        raise ScenarioFault(
            f"--sweep has no method left to sweep, because {fixed[0]} sets {sweep.option} itself; remove "
            f"#{sweep.option} there"
        )
    names = [split_options(method)[0].removesuffix(ALONE) for method in methods]
    if FORESIGHT in names and not any(map(is_users, names)):
        raise ScenarioFault(f"--sweep names the option {sweep.option}, but {FORESIGHT} {refuse_name(sweep.option)}")
    raise ScenarioFault(
        f"--sweep names the option {sweep.option}, and none of {', '.join(methods)} takes it; add that argument to "
        "your class, and name the class in --policies or --estimators"
    )


def _choose_policies(options: Options, floors: Sequence[Floor], *, is_benchmark: bool) -> list[str]:
    """Choose the policies.

    By default, these are the scenarios' common policy, and the built-in policies that fit all floors.

    A command that compares estimators runs only the first of these defaults.
    """
    if options.policies is not None:
        alike = [FORESIGHT + ALONE] if any(ALONE in policy for policy in options.policies) else []
        baselines = [*alike, FORESIGHT, STILL] if is_benchmark else []
        return list(dict.fromkeys([*options.policies, *baselines]))

    stated = {floor.scenario.planning.policy for floor in floors}
    policies = [*stated, FORESIGHT] if len(stated) == 1 else [FORESIGHT]
    if options.estimators is not None or options.replays:
        return policies[:1]

    if not is_benchmark and not any(floor.scenario.agents for floor in floors):
        policies += ["convoy"] if any(floor.chains for floor in floors) else ["convoy", "thesis"]
    if all(floor.scenario.planning.motion == "steering" for floor in floors):
        policies.append(STILL)
    return list(dict.fromkeys(policies))


def _choose_fast_policies(options: Options, floors: Sequence[Floor], *, is_benchmark: bool) -> list[str]:
    """Choose the fast world's policies.

    By default, these are the scenarios' common policy and the built-in policies.
    """
    if options.estimators not in (None, [TRACK]) or options.replays:
        raise ScenarioFault(
            "the fast world only models an estimate, and runs no estimator; leave out --world fast, or --estimators "
            "and --replay"
        )
    if options.policies is not None:
        return list(dict.fromkeys([*options.policies, *([STILL] if is_benchmark else [])]))

    stated = {floor.scenario.planning.policy for floor in floors}
    own = [*stated - {FORESIGHT, "thesis"}] if len(stated) == 1 else []
    return list(dict.fromkeys([*own, "convoy", STILL]))


def _choose_estimators(options: Options, floors: Sequence[Floor], *, is_benchmark: bool) -> list[str]:
    """Choose the estimators.

    By default, these are the scenarios' common estimator and the track. A replay without buildings also gets the
    ellipsoid.
    """
    if options.estimators is not None:
        baselines = [TRACK] if is_benchmark or options.replays else []
        return list(dict.fromkeys([*options.estimators, *baselines]))

    stated = {floor.scenario.ranging.estimator for floor in floors}
    estimators = [*stated, TRACK] if len(stated) == 1 else [TRACK]
    if options.replays and not any(floor.chains for floor in floors):
        estimators.append("ellipsoid")
    return list(dict.fromkeys(estimators))
