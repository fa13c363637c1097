"""The settings of an evaluation. An option counts first, then the scenario, and Sightline chooses the rest."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from agents.plug_ins import FORESIGHT
from launcher.simulate.evaluation.axes import AS_STATED, TeamSize, Walk, read_size, read_walk
from launcher.simulate.evaluation.floors import Floor
from launcher.simulate.evaluation.missions import faults_by_role
from launcher.wording import counted, text_of

USUAL_S: Final = 90.0
"""Length of a mission whose scenario states none."""


@dataclass(frozen=True)
class Options:
    """What the command line says. None stands for an option that is not given."""

    policies: Sequence[str] | None
    sizes: Sequence[TeamSize] | None
    walks: Sequence[Walk] | None
    seeds: int
    first_seed: int | None
    duration_s: float | None


class Settings:
    """The settings for some floors. All floors share the policies, sizes and walks, so that they fit one table."""

    def __init__(self, options: Options, floors: Sequence[Floor]) -> None:
        are_bare = all(floor.is_bare for floor in floors)
        sizes, walk = (("k", "k+1"), "tour") if are_bare else ((AS_STATED,), AS_STATED)
        self._options = options
        self.policies = _choose_policies(floors) if options.policies is None else options.policies
        self.sizes = [*map(read_size, sizes)] if options.sizes is None else options.sizes
        self.walks = [read_walk(walk)] if options.walks is None else options.walks

    def seeds(self, floor: Floor) -> range:
        """The seeds of the missions in each cell."""
        first = floor.scenario.seed if self._options.first_seed is None else self._options.first_seed
        return range(first, first + self._options.seeds)

    def duration_s(self, floor: Floor) -> float:
        """The length of each mission."""
        return self._options.duration_s or floor.scenario.duration_s or USUAL_S

    def describe(self, floor: Floor) -> Iterator[str]:
        """Sentences that say which settings come from the scenario, from options, and from Sightline."""
        sources: dict[str, list[str]] = {"From the scenario": [], "From the options": [], "Chosen by Sightline": []}
        stated, given, chosen = sources.values()
        own, options, scenario = chosen if floor.is_bare else stated, self._options, floor.scenario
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
            source = given if options.policies else own if policy == scenario.planning.policy else chosen
            source.append(f"policy {policy}")
        yield from (f"{source}: {'; '.join(dict.fromkeys(found))}." for source, found in sources.items() if found)
        if options.policies is None and scenario.planning.policy not in self.policies:
            yield f"The maps differ in their policies, so {scenario.planning.policy} runs only if --policies names it."
        if left_out := " and ".join(self._left_out(floor)):
            yield f"Only --robots {AS_STATED} keeps {left_out}."

    def _left_out(self, floor: Floor) -> Iterator[str]:
        """What a scenario states, and teams of other sizes cannot use."""
        if all(size.is_stated for size in self.sizes):
            return
        if floor.scenario.robots.starts:
            yield "the robots' starts"
        if faults := len(floor.scenario.faults) - len(faults_by_role(floor.scenario)):
            yield f"{counted(faults, 'fault')} of the scenario"


def _choose_policies(floors: Sequence[Floor]) -> list[str]:
    """The policy that all scenarios state, if they agree, and then the built-in ones that can plan on all floors."""
    stated = {floor.scenario.planning.policy for floor in floors}
    policies = [*stated, FORESIGHT] if len(stated) == 1 else [FORESIGHT]
    if not any(floor.scenario.agents for floor in floors):
        policies += ["convoy"] if any(floor.chains for floor in floors) else ["convoy", "thesis"]
    return list(dict.fromkeys(policies))
