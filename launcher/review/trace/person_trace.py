"""The records of a mission that belong to one person."""

from __future__ import annotations

import math
from collections.abc import Sequence
from dataclasses import dataclass

from agents.core.postures import Posture
from agents.core.records import Advised, AnyRecord, Attended, Heeded, Hindered
from agents.mission import PersonTraits
from planning.arrays import Bools, Floats


@dataclass(frozen=True, eq=False)
class PersonTrace:
    """The records of one person, each kind by mission time."""

    is_known: bool
    """Whether the agent's track is known. That is the true track of a simulated agent, or the reported track of a real
    robot."""
    inside_s: tuple[float, float]
    """Mission times at which the person entered and left the building; inf for what did not happen."""
    advised: tuple[tuple[float, Advised], ...]
    """Each change of the advice on the person's device."""
    heeded: tuple[tuple[float, Heeded], ...]
    """Each change of the advice that a simulated person followed, if that person heeds."""
    hindered: tuple[tuple[float, Hindered], ...]
    """Each time at which a simulated person began or ceased to wait for robots."""
    postures: tuple[Posture, ...] = ()
    is_ranged: bool = False
    """Whether the team locates the person by ranges alone."""
    is_robot: bool = False
    is_real_robot: bool = False
    is_probed: bool = False
    """Whether the base station probes the chain, and the person has a device that replies."""
    announces: bool = False
    """Whether the agent announces its own position."""

    def is_inside(self, times_s: Floats) -> Bools:
        """Whether the person was in the building at mission times (t,): (t,) bool."""
        return (self.inside_s[0] <= times_s) & (times_s < self.inside_s[1])

    @classmethod
    def of(
        cls,
        ordered: Sequence[tuple[float, str, AnyRecord]],
        name: str,
        traits: PersonTraits,
        *,
        has_kit: bool = True,
        has_probes: bool = False,
    ) -> PersonTrace:
        """Pick a person's records from all records (mission time, peer, record) that are sorted by time."""
        own = [(time_s, record) for time_s, peer, record in ordered if peer == name]
        passages = [(time_s, record.inside) for time_s, record in own if isinstance(record, Attended)]
        enters_s = traits.enters_s
        if traits.simulated and enters_s:
            enters_s = min((time_s for time_s, inside in passages if inside), default=math.inf)
        return cls(
            is_known=traits.simulated or traits.is_robot,
            inside_s=(enters_s, min((time_s for time_s, inside in passages if not inside), default=math.inf)),
            advised=tuple((time_s, record) for time_s, record in own if isinstance(record, Advised)),
            heeded=tuple((time_s, record) for time_s, record in own if isinstance(record, Heeded)),
            hindered=tuple((time_s, record) for time_s, record in own if isinstance(record, Hindered)),
            postures=traits.manners.postures,
            is_ranged=has_kit and not traits.announces,
            announces=traits.announces,
            is_robot=traits.is_robot,
            is_real_robot=traits.is_robot and not traits.simulated,
            is_probed=has_probes and (traits.simulated or traits.device),
        )
