"""The agent has the right of way: no step of a robot leads into where the agent may be by then.

Before each step a robot looks *ahead*: at the places where it would touch an agent in front of it, up to where it could
stand again. The agent may be wherever it may have been when it was last known, and as far from there as it can walk
until the robot stands. If that is somewhere ahead, the robot takes a shorter and slower step, or none. Beside it and
behind it the agent may be: it is not the robot that goes there. Bodies that touch see each other, so an agent behind a
wall counts only if it can walk round its end in time.

A robot that sees the agent ranges it. So one that does not goes on where it overlooks the ground in front of it,
whatever others know. Nor could anybody move if the agent had not been found for long. So while it is *lost*, robots go
on before blind corners, too, but slowly, no farther between two of their ranges than :data:`CREEP_M`. The agent is lost
while it is out of everybody's sight, or while it may be anywhere on more than 4 m². But a robot that has
just ranged it knows how near it is, and stands. So does one that may meet an agent whose radio fell silent in sight
of the team: silence proves nothing then.

The error of its pose keeps a robot away twice: it widens the set, and the robot. Its own ranges have neither. So a
step is free, too, if each of the last two leaves room for it in any direction.

A body with inertia would trail by 3 m on these terms. So it may also drive as fast as lets it stand in time if the
agent turns round as hard as people can (:mod:`agents.driving.turning_round`). That rests on the agent's measured speed,
and is no bound.

On these terms a robot close to the agent could not move at all, since the agent might run round it. An agent who waits
for that robot would wait for good. So at an impasse a robot may *back off*: it drives slowly away from where the agent
probably stands (:mod:`agents.driving.making_way`). A robot that only inches on stands for a moment instead: otherwise
it would never hand back its way, and would hold up the team.
"""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import pairwise
from typing import Final

import numpy as np
import shapely

from agents.driving.agent_reach import OUTWARDS, AgentReach, ahead, ground_near
from agents.driving.agent_source import AgentRadio, AgentSource
from agents.driving.braking import Braking
from agents.driving.making_way.backing_off import backs_off, find_standing_places
from agents.driving.making_way.impasse import Impasse
from agents.driving.path_follower import STANDING, Leg, slowed
from agents.driving.standoff import Standoff
from agents.driving.turning_round import approach_m
from agents.mission import Mission
from planning.environment import Environment
from protocol.messages import Point

SLOWER: Final = (1.0, 0.75, 0.5, 0.25)
"""Shares of its speed that a robot tries before it stands."""

FINEST_M_S: Final = 0.05
"""Steps in which a body with inertia adapts its speed to the agent in front. Coarse ones make it stop and go."""

SLOWEST_M_S: Final = 0.15
"""It stands rather than follow more slowly."""

MISSED: Final = 1.3
"""A question was in vain if the last answer is older than so many periods."""

GONE_S: Final = 3.0
"""An agent that a robot has not seen for so long may as well be on its way back."""

SENT_BACK_S: Final = 2.2
"""The same for one who follows a device. They turn back 2.7 s after losing contact, and a robot needs time to brake."""

RETURNS_S: Final = 2.3
"""For so long after that, such an agent is expected round the corner, and a body with inertia does not creep there."""

JUST_LOST_S: Final = 1.5
"""Ways that a robot has so soon after it lost the agent were planned before the leader knew."""

CREEP_M: Final = 0.2
"""How far a robot goes between two of its ranges where it may meet a lost agent, metres."""

BACKING_M_S: Final = (0.5, 0.2)
"""Speeds at which a robot tries to back off. A body with inertia then stands within about 0.1 m, or 0.04 m."""


class RightOfWay:
    """Shortens a robot's steps as the module says.

    Args:
        mission: radii, speeds and rates.
        environment: the map as drawn.
        agent: what the robot knows of the agent's place.
        radio: the agent's; None if nobody ranges it.
    """

    def __init__(
        self, mission: Mission, environment: Environment, agent: AgentSource, radio: AgentRadio | None = None
    ) -> None:
        self._environment, self._agent = environment, agent
        self._radio, self._silence_counts = radio, True
        self._looks = mission.ranges or mission.announces
        """Whether the robot would notice the agent. Without a ranging radio it never creeps on at a lost one."""
        self._apart_m = mission.clear_radius_m + mission.agent_radius_m
        self._touch_m = mission.robot_radius_m + mission.agent_radius_m
        self._agent_radius_m, self._agent_speed_m_s = mission.agent_radius_m, mission.agent_speed_m_s
        self._step_s = 1.0 / mission.control_hz
        self._looks_every_s = 1.0 / mission.ranging.rate_hz
        self._creep_m_s = CREEP_M / self._looks_every_s
        self._braking, self._stands_at_once = Braking(mission), not mission.braking_s
        walls = (environment.unwalled or environment) if mission.scanner else environment
        self._reach = AgentReach(mission, walls, agent)
        self._standoff = Standoff(mission, environment, self._reach)
        self._impasse = Impasse()
        self.waits = False
        """Whether it has just kept the robot from moving."""
        is_advised = mission.heeds or mission.agent_device
        self._gone_s, self._returns_s = (SENT_BACK_S, RETURNS_S) if is_advised else (GONE_S, 0.0)
        self._saw_s = -math.inf
        """When this robot last saw the agent."""

    def use_map(self, environment: Environment) -> None:
        """Go on with a corrected map, whose ``unwalled`` is the plan with unexplored space open.

        The corrected floor decides what the robot overlooks, and where it bars the agent. Only the plan's walls decide
        from where the agent can come: furniture and doors never shrink where the agent may be.
        """
        self._environment = environment
        self._reach.use_walls(environment.unwalled or environment)
        self._standoff.use_map(environment)

    def grant(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        """The leg, or as much of it as leads nowhere where the agent may be; standing if nothing does.

        Args:
            leg: what the robot would do.
            position: where it is.
            longest_s: for how long its body obeys a command.
            now_s: the present time.

        Complexity: O(c) for c corners of the agent's region; O(w) for w walls only near the agent.
        """
        self.waits = False
        if self._agent.sees(now_s):
            self._saw_s = now_s
        self._silence_counts = self._radio is None or not self._radio.has_failed(position, now_s)
        granted = leg if leg == STANDING else self._shorten(leg, position, longest_s, now_s)
        self._braking.tell(math.hypot(*granted.velocity), now_s)
        return granted

    def waive(self, leg: Leg, now_s: float) -> None:
        """Take note of a leg that needs no grant, because the agent is not in the building."""
        self.waits = False
        self._braking.tell(math.hypot(*leg.velocity), now_s)

    def sees(self, now_s: float) -> bool:
        """Whether this robot has just ranged the agent."""
        return bool(self._agent.sees(now_s))

    def _shorten(self, leg: Leg, position: Point, longest_s: float, now_s: float) -> Leg:
        if self._is_free(leg, position, min(leg.lasts_s, longest_s) if self._stands_at_once else longest_s, now_s):
            return leg
        # A body with inertia drives on past a waypoint. A step that ended there would soon be too short to be obeyed.
        step_s = min(leg.lasts_s, self._step_s) if self._stands_at_once else self._step_s
        share = self._following_m_s(math.hypot(*leg.velocity), position, step_s, now_s) / math.hypot(*leg.velocity)
        faster = (one for one in SLOWER if one > share)
        share = next(
            (one for one in faster if self._is_free(slowed(leg, position, one, step_s), position, step_s, now_s)),
            share,
        )
        if self._silence_counts and self._looks and share < 1.0:
            share = self._unseen_share(leg, position, step_s, now_s, share)
        if self._impasse.rests(now_s):
            share = 0.0
        if backing := self._backing_share(leg, position, step_s, now_s, share):
            self._impasse.note_backing(now_s)
            return slowed(leg, position, backing, step_s)
        if share > 0.0:
            self._impasse.note_step(now_s)
            return slowed(leg, position, share, step_s)
        self.waits = True
        self._impasse.note_wait(position, now_s)
        return STANDING

    def _backing_share(self, leg: Leg, position: Point, step_s: float, now_s: float, granted: float) -> float:
        """The share of its speed at which a robot at an impasse backs off; 0 unless that is more than ``granted``."""
        wanted_m_s = math.hypot(*leg.velocity)
        speeds_m_s = [min(one, wanted_m_s) for one in BACKING_M_S if one > granted * wanted_m_s]
        if not (speeds_m_s and self._silence_counts and self._impasse.holds(now_s)):
            return 0.0
        if not self._agent.sees(now_s) and self._reach.is_lost(now_s):
            return 0.0
        places = find_standing_places(self._agent, position, now_s)
        for speed_m_s in speeds_m_s:
            step = slowed(leg, position, speed_m_s / wanted_m_s, step_s)
            for_s = step_s + self._braking.stands_after(speed_m_s, now_s)[1] / speed_m_s
            if all(
                backs_off((x, y), (x + u * lasts_s, y + v * lasts_s), places, self._touch_m)
                for (x, y), (u, v), lasts_s in _pieces(step, position, for_s)
            ):
                return speed_m_s / wanted_m_s
        return 0.0

    def _following_m_s(self, wanted_m_s: float, position: Point, step_s: float, now_s: float) -> float:
        """The greatest speed at which a body with inertia stands before the agent can touch it, who turns round now."""
        receding = None if self._stands_at_once else self._agent.receding(position, now_s)
        if receding is None:
            return 0.0
        (least_m, body_s, agent_s), away_m_s = receding
        room_m = least_m - self._braking.driven_m(body_s, now_s) - self._touch_m
        for speed_m_s in np.arange(wanted_m_s, SLOWEST_M_S, -FINEST_M_S).tolist():
            brakes_s, brakes_m = self._braking.stands_after(speed_m_s, now_s)
            comes_m = approach_m(away_m_s, self._agent_speed_m_s, now_s + step_s + brakes_s - agent_s)
            if speed_m_s * step_s + brakes_m + max(comes_m, 0.0) < room_m:
                return float(speed_m_s)
        return 0.0

    def _unseen_share(self, leg: Leg, position: Point, step_s: float, now_s: float, least: float) -> float:
        """The share of its speed, ``least`` or more, at which a robot may drive because it does not see the agent."""
        sees, has_left = self._agent.sees(now_s), self._has_walked_out_of_sight(position, now_s)
        if has_left or (not sees and self._reach.is_lost(now_s)):
            least = max(least, self._creep_share(leg, position, step_s, now_s))
        if has_left or sees is False:
            for share in SLOWER[:1] if self._stands_at_once else SLOWER:
                if share > least and self._overlooks(slowed(leg, position, share, step_s), position, step_s, now_s):
                    return share
        return least

    def _creep_share(self, leg: Leg, position: Point, step_s: float, now_s: float) -> float:
        """The share of its speed at which a robot goes on where it may meet a lost agent.

        A body with inertia rolls on when it has seen somebody. So right at a blind corner its braking counts towards
        :data:`CREEP_M`, too; but not behind an agent that has only just walked round it.
        """
        speed_m_s = math.hypot(*leg.velocity)
        share = min(1.0, self._creep_m_s / speed_m_s)
        if self._stands_at_once or now_s < self._saw_s + self._gone_s:
            return share
        if now_s < self._saw_s + self._gone_s + self._returns_s:
            return 0.0
        if self._overlooks(slowed(leg, position, share, step_s), position, step_s, now_s, walks_s=self._looks_every_s):
            return share
        return min(share, self._braking.speed_within(CREEP_M, self._looks_every_s) / speed_m_s)

    def _has_walked_out_of_sight(self, position: Point, now_s: float) -> bool:
        """Whether a body with inertia has just asked in vain for an agent that was walking away from it."""
        if self._stands_at_once or self._agent.sees(now_s) is None:
            return False
        receding = self._agent.receding(position, now_s)
        return receding is not None and receding[1] > 0.0 and now_s - receding[0][2] > MISSED * self._looks_every_s

    def leads_away(self, leg: Leg, position: Point, now_s: float) -> bool:
        """Whether a leg takes a body with inertia away from where it has just lost an agent that nobody sees."""
        if self._agent.sees(now_s):
            self._saw_s = now_s
        if self._stands_at_once or leg == STANDING or now_s > self._saw_s + JUST_LOST_S:
            return False
        if not self._agent.is_out_of_sight(now_s):
            return False
        (x, y), (u, v) = self._reach.middle(now_s), leg.velocity
        return (x - position[0]) * u + (y - position[1]) * v < 0.0

    def _is_free(self, leg: Leg, position: Point, for_s: float, now_s: float) -> bool:
        """Whether the agent cannot be ahead within a step."""
        speed_m_s = math.hypot(*leg.velocity)
        brakes_s, brakes_m = self._braking.stands_after(speed_m_s, now_s)
        until_s = now_s + for_s + brakes_s
        for_s += brakes_m / speed_m_s
        reach_m = OUTWARDS * self._apart_m + speed_m_s * for_s
        if not self._reach.may_reach(position, until_s, now_s, reach_m):
            return self._reach.was_found
        if self._keeps_gap(for_s * speed_m_s, until_s, now_s):
            return True
        for start, velocity, lasts_s in _pieces(leg, position, for_s):
            if self._reach.is_far_from_way(start, velocity, lasts_s, until_s):
                continue
            front = ahead(start, velocity, lasts_s, self._apart_m)
            if self._reach.may_reach(front, until_s, now_s) and (
                (start == position and self._reach.comes_in_sight(front, until_s, position))
                or self._reach.may_come(front, until_s, position)
            ):
                return False
        return True

    def _keeps_gap(self, drives_m: float, until_s: float, now_s: float) -> bool:
        """Whether each of its own last ranges says that it cannot touch the agent. No error of a pose is in that."""
        left_m = [
            least_m - self._braking.driven_m(body_s, now_s) - self._agent_speed_m_s * (until_s - agent_s)
            for least_m, body_s, agent_s in self._agent.gaps(now_s)
        ]
        return min(left_m, default=0.0) - drives_m > self._touch_m

    def is_stuck(self, position: Point, now_s: float, *, stands: bool, patient: bool = False) -> bool:
        """As :meth:`agents.driving.standoff.Standoff.is_stuck`; to be asked after each :meth:`grant`."""
        waits = self.waits and self._silence_counts  # no plan leads round somebody who may be anywhere
        return self._standoff.is_stuck(position, now_s, waits=waits, stands=stands, patient=patient)

    def _overlooks(self, leg: Leg, position: Point, for_s: float, now_s: float, walks_s: float | None = None) -> bool:
        """Whether an agent that the robot does not see cannot get in front of it in time, or in ``walks_s``."""
        speed_m_s = math.hypot(*leg.velocity)
        brakes_s, brakes_m = self._braking.stands_after(speed_m_s, now_s)
        walks_m = self._agent_speed_m_s * (walks_s or self._looks_every_s + for_s + brakes_s)
        front = ahead(position, leg.velocity, for_s + brakes_m / speed_m_s, self._apart_m)
        ground = ground_near(self._environment, front, walks_m + self._agent_radius_m, position)
        corners = shapely.get_coordinates(shapely.buffer(ground, -self._agent_radius_m))
        return bool(np.all(self._environment.line_of_sight(np.array(position), corners)))


def _pieces(leg: Leg, position: Point, for_s: float) -> Iterator[tuple[Point, Point, float]]:
    """Start, velocity and duration of each straight piece that a body drives in some time."""
    if not leg.way:
        yield position, leg.velocity, for_s
        return
    speed_m_s = math.hypot(*leg.velocity)
    for a, b in pairwise((position, *leg.way)):
        length_m = math.dist(a, b)
        if length_m > 0.0:
            takes_s, scale = length_m / speed_m_s, speed_m_s / length_m
            yield a, ((b[0] - a[0]) * scale, (b[1] - a[1]) * scale), min(takes_s, for_s)
            for_s -= takes_s
            if for_s <= 0.0:
                return
