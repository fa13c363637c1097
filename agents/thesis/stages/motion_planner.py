"""The motion planner: how the team gets from where it is to its deployment.

The person waits for nobody. The planner uses only the next moments of an announced path (``foresight_s``). It assumes
that the person may be anywhere on that piece at any time. No line of sight is promised to a person who does not
announce. The person is no obstacle for this planner, because each robot keeps clear of the person by itself
(:mod:`agents.thesis.stages.right_of_way`). A lost robot stands somewhere on the path that was last released to it, and
all other robots keep clear of that path.

A motion can keep lines of sight, also over routers. It meets one of these demands, from strict to lax:

1. The whole team and the next moments of an announced path are one network.
2. The base station and the robots are one network.
3. The base station is connected to the last relay of this deployment, and to the last relay of the previous deployment.
   The connection may go over any other robots.
4. No line of sight is kept. The robots only avoid collisions.

If radio ends at walls and the team is one network, demands 3 and 4 are a last resort. The reason is that a robot that
hears nobody stands still, and comes back late.

A stricter demand may take longer, and the person does not wait. So each motion gets a rollout, like the proposals of
:mod:`agents.thesis.deployments.deployment_planner`. The planner takes the first motion on which the chain to the
person holds about as long as if all robots could drive at once. If there is none, it takes the motion on which the
chain holds longest.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

import numpy as np
from msgspec import structs

from agents.belief.team.motion_level import joined_members
from agents.belief.team.motion_message import put_off, to_motion
from agents.core.briefing import Briefing
from agents.leader.planner.result import Option, PlannedMotion
from agents.policies.onset import Onset
from agents.policies.whereabouts import Whereabouts
from agents.thesis.deployments.rollout import Haste, Prospect
from agents.thesis.stages.clear_onset import clear_onset
from agents.thesis.stages.constants import MOTION
from planning.arrays import Floats
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.motion import Motion as TeamMotion
from planning.motion import plan_motion
from planning.motion_plan import Schedule
from planning.paths.polyline import distances, head, walk
from planning.scheduling.short_stages import shorten
from protocol.messages import MemberWay, OrderedMotion, Point

if TYPE_CHECKING:
    from agents.thesis.stages.certificate_judge import Judge
    from planning.environment import Environment
    from planning.placements.placement_graph import PlacementGraph


ARRIVED_M: Final = 1e-6
"""Distance from a goal within which a robot has arrived. It allows for the rounding errors of its steps."""


class Candidate(NamedTuple):
    """One of the motions among which the planner chooses."""

    worth_s: float
    """Expected seconds of contact, less the cost of dropped demands and of goals that are not reached."""
    laxity: int
    """Number of demands that are stricter than this motion's demand."""
    option: Option
    found: TeamMotion


class MotionPlanner:
    """Plans motions. Every result is a function of the method's arguments alone.

    Args:
        briefing: gives the roster, the radius and the speeds.
        environment: the map that lines of sight are planned in.
        placements: positions where robots can stop to let others pass, with shortest paths.
        judge: the certificate by which the robots will judge the motion.
    """

    def __init__(
        self,
        briefing: Briefing,
        environment: Environment,
        placements: PlacementGraph,
        judge: Judge,
    ) -> None:
        self._team = briefing.team
        self._robot = briefing.team.envelope
        self._radio = briefing.radio
        self._speed_m_s = self._team.least_robot_speed_m_s
        self._links = self._radio.planned_links(environment)
        self._lag_s = MOTION.lag * self._robot.braking_s
        self._stage_s = max(MOTION.stage_s, self._robot.braking_s)
        self._placements = placements
        self._judge = judge
        self.geodesics = placements.geodesics
        self.base = self._team.base
        self.agent = self._team.first_person.name

    def clear(self, onset: Onset, lost: Mapping[str, Floats]) -> tuple[Onset, dict[str, Point]]:
        """Return the start state with all robots clear of each other and of walls, and the robots without room."""
        return clear_onset(self._team, self.geodesics, self._judge, onset, lost)

    def find_late(self, onset: Onset) -> dict[str, int]:
        """Return the robots that have more released stages to drive than usual, each with its excess of stages."""
        usual = MOTION.backlog
        late = {name: math.ceil(own_s / self._stage_s - usual) for name, own_s in onset.backlog_s.items()}
        return {name: stages for name, stages in late.items() if stages > 0}

    def plan(
        self,
        onset: Onset,
        options: Sequence[Option],
        agent: Whereabouts | None,
        lost: Mapping[str, Floats],
        routers: Mapping[str, Point] | None = None,
        *,
        links: LinkModel | None = None,
        searches: bool = False,
        hasty: bool = False,
    ) -> PlannedMotion:
        """A motion to the goals of one of the options.

        Args:
            onset: the start state of the motion.
            options: goals to choose from; the first is preferred.
            agent: the person's whereabouts at the start. It may be None with ``hasty``, unless the person announces.
            lost: lost robot → positions where it may be, (m, 2) float, metres.
            routers: the positions of the routers; None uses the link model's.
            links: the link model; None uses the mission's.
            searches: whether the robots look for the person. If so, and if radio passes walls, the robots need not see
                each other.
            hasty: whether the goals are near, so that only an early arrival counts. Only one option is allowed then.

        Returns:
            The best motion found; at worst every member stays at its start.

        Raises:
            ValueError: a member is in an impossible position, so that even standing still cannot be certified.

        Complexity: one schedule for each demand tried.
        """
        links = links or self._links
        if routers is not None:
            links = replace(links, routers=tuple(routers.items()))
        parted_s = MOTION.parted_s if self._may_lose_each_other(onset, links) else 0.0
        apart = searches and parted_s == 0.0

        prospect: Haste | Prospect
        if hasty or agent is None:
            prospect = Haste([onset.places[self.base], *options[0].goals.values()], self._robot.speed_m_s)
        else:
            prospect = Prospect(
                links,
                agent,
                self._team.person_speed_m_s,
                np.reshape([*links.working_routers.values()], (-1, 2)),
                routers_see=self._team.all_announce,
            )

        ways = [self._geodesics_of(onset, option) for option in options]
        driven_s = np.maximum(prospect.times_s - self._lag_s, 0.0)
        ideal_s = max(
            prospect.worth(np.stack([walk(own, driven_s * self._speed_m_s) for own in among.values()], 1))
            for among in ways
        )

        # Detours around robots that are in the way take long to find, and to drive.
        conflicts = [self._count_conflicts(among) for among in ways]
        options = [options[index] for index in np.argsort(conflicts, kind="stable")]

        members = len(onset.places)  # lost robots and the person come last in a schedule
        candidates: list[Candidate] = []
        strictest = 3 if apart else 0 if agent is not None and agent.announced else 1
        # The laxest demand is tried second, because its value bounds what can be gained by dropping demands.
        for laxity in (3,) if apart else dict.fromkeys((strictest, 3, 1, 2)):
            for option in options:
                joined = self._demand(onset, option, laxity)
                effort = MOTION.hasty_effort if hasty else MOTION.effort if joined else MOTION.last_effort
                found = self._find(onset, option, joined, agent, lost, links, effort)
                holds_s = prospect.worth(_places(found.schedule, prospect.times_s, self._lag_s)[:, :members])
                worth_s = holds_s - MOTION.laxity_s * (laxity - strictest) - MOTION.stranded_s * (not found.arrives)
                worth_s -= parted_s * (laxity > 1)
                candidates.append(Candidate(worth_s, laxity, option, found))
                if laxity == strictest and found.way == "direct" and holds_s >= ideal_s - MOTION.slower_s:
                    break
            best = max(candidates, key=lambda candidate: candidate.worth_s)
            if best.found.arrives and (best.laxity < laxity or best.worth_s >= ideal_s - MOTION.slower_s):
                break

        is_compromise = best.laxity > max(1, strictest) or not best.found.arrives
        reason = candidates[0].found.reason if is_compromise else ""
        planned = self._certify(onset, best, lost, reason)
        barred = (one.found.between for one in candidates if one.laxity == 3 and not one.found.arrives)
        return planned if planned.arrives else replace(planned, barred=next(barred, None))

    def _find(
        self,
        onset: Onset,
        option: Option,
        joined: frozenset[str],
        agent: Whereabouts | None,
        lost: Mapping[str, Floats],
        links: LinkModel,
        effort: int,
    ) -> TeamMotion:
        """The motion to an option's goals in which these members stay in one network."""
        radius_m = self._robot.clear_radius_m
        standing = _standing_alone(lost, 2.0 * radius_m)
        starts = {self.base: onset.places[self.base], **{name: onset.places[name] for name in option.goals}, **standing}
        goals = {name: _goal(option, name, place) for name, place in starts.items()}

        unscheduled = {name: np.array([place]) for name, place in links.working_routers.items()}
        if agent is not None and self.agent in joined:
            unscheduled[self.agent] = head(agent.ways[0], MOTION.foresight_s * self._team.person_speed_m_s)

        return plan_motion(
            links,
            list(starts.values()),
            list(goals.values()),
            [0.0 if name == self.base else radius_m for name in starts],
            members=list(starts),
            speed_m_s=self._speed_m_s,
            joined=joined,
            unscheduled=unscheduled,
            obstacles=[(where, radius_m + MOTION.clearance_m) for name, where in lost.items() if name not in standing],
            geodesics=self.geodesics,
            placements=self._placements,
            may_part=False,
            effort=effort,
            lag_s=self._lag_s,
        )

    def _may_lose_each_other(self, onset: Onset, links: LinkModel) -> bool:
        """Whether radio ends at walls, and the team is one network now."""
        if not self._radio.ends_at_walls:
            return False
        sees = links.matrix([*onset.places.values(), *links.working_routers.values()])
        return len(set(component_labels(sees)[: len(onset.places)])) == 1

    def _demand(self, onset: Onset, option: Option, laxity: int) -> frozenset[str]:
        """The members that a demand wants in one network, by laxity: all, the team, the last relays, or nobody."""
        team = frozenset(onset.places)
        return (team | {self.agent}, team, frozenset((self.base, *option.ends)), frozenset[str]())[laxity]

    def _geodesics_of(self, onset: Onset, option: Option) -> dict[str, Floats]:
        """Shortest path of each member to its goal, (m, 2), metres; a single point if it stands."""
        paths = {}
        for name in (self.base, *option.goals):
            place = onset.places[name]
            goal = _goal(option, name, place)
            paths[name] = np.array([place]) if goal == place else self.geodesics.path(place, goal)
        return paths

    def _count_conflicts(self, ways: Mapping[str, Floats]) -> int:
        """The number of ordered pairs of robots that conflict on these paths: one blocks the other, or they pass."""
        own = [way for name, way in ways.items() if name != self.base]
        apart_m = 2.0 * self._robot.clear_radius_m
        starts, goals = (
            np.array([distances(way, [one[end] for one in own]) for way in own]) < apart_m for end in (0, -1)
        )
        conflicts = (starts & goals) | (starts & starts.T) | (goals & goals.T)
        return int(np.count_nonzero(conflicts)) - len(own)

    def _certify(self, onset: Onset, best: Candidate, lost: Mapping[str, Floats], reason: str) -> PlannedMotion:
        """Return the motion as an order, certified for the strictest demand that the kept stages also meet."""
        option = best.option
        found = best.found
        schedule = shorten(found.schedule, self._stage_s, MOTION.growth)
        new = to_motion(schedule, plan=0, revision=0, first_stage=0, released=-1, connection="none")
        stages = len(new.ways[0].stages)
        standing = (_standing_somewhere(name, way, self._robot.clear_radius_m, stages) for name, way in lost.items())
        planned = (way for way in new.ways if way.member not in lost)
        new = structs.replace(new, ways=(*planned, *standing))
        continued = onset.continued(new)

        joined = frozenset(found.connection)
        kept = frozenset[str]() if onset.kept is None else joined_members(onset.kept)
        demands = dict.fromkeys((joined, joined - {self.agent}, joined & kept, frozenset[str]()))
        motions = [_with_connection(continued, demand) for demand in demands]
        # A late robot stands still in the first new stages, and so catches up. Otherwise all robots would stay as slow
        # as the slowest.
        if late := {name: skips for name, skips in self.find_late(onset).items() if name in option.goals}:
            motions.insert(0, _with_connection(onset.continued(put_off(new, late)), joined))

        for motion in motions:
            fault = self._judge(motion)
            if not fault:
                return PlannedMotion(motion, option, found.arrives, reason)
        raise ValueError(f"the planned motion failed certification: {fault}")


def _standing_alone(lost: Mapping[str, Floats], apart_m: float) -> dict[str, Point]:
    """The lost robots that have a single possible position, and do not overlap. They get no extra clearance."""
    places = {name: _point(where[0]) for name, where in lost.items() if len(where) == 1}
    return {
        name: place
        for name, place in places.items()
        if all(other == name or math.dist(place, where) >= apart_m for other, where in places.items())
    }


def _standing_somewhere(name: str, way: Floats, radius_m: float, stages: int) -> MemberWay:
    """A lost robot that stands somewhere on a path, for a motion with this number of stage marks."""
    waypoints = tuple((float(x), float(y)) for x, y in way)
    return MemberWay(
        member=name,
        radius_m=radius_m,
        speed_m_s=1.0,
        waypoints=waypoints,
        stages=(0, *[len(waypoints) - 1] * (stages - 1)),
        scheduled=False,
    )


def _with_connection(motion: OrderedMotion, joined: frozenset[str]) -> OrderedMotion:
    """The motion, ordered to keep these members in one network."""
    if joined.issuperset(way.member for way in motion.ways):
        return structs.replace(motion, connection="team", joined=())
    if len(joined) > 1:
        return structs.replace(motion, connection="joined", joined=tuple(sorted(joined)))
    return structs.replace(motion, connection="none", joined=())


def _goal(option: Option, name: str, place: Point) -> Point:
    """The goal of a member that is at ``place``. It is ``place`` if the member has no goal, or has arrived."""
    x, y = option.goals.get(name, place)
    return place if math.hypot(x - place[0], y - place[1]) < ARRIVED_M else (x, y)


def _point(place: Floats) -> Point:
    return float(place[0]), float(place[1])


def _places(schedule: Schedule, times_s: Floats, lag_s: float) -> Floats:
    """The members' positions (n, k, 2), metres, at some times (n,), if each stage lasts longer by ``lag_s``."""
    rows = [row for row, name in enumerate(schedule.members) if name not in schedule.unscheduled]
    if schedule.stages is None or lag_s == 0.0:
        return schedule.positions(times_s)
    ends_s = np.max([schedule.paths[row].times_s[schedule.stages[row]] for row in rows], axis=0)
    return schedule.positions(np.interp(times_s, ends_s + lag_s * np.arange(1, len(ends_s) + 1), ends_s))
