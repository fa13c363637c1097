"""Plans random successive redeployments by three methods, and judges all methods by the same certificate.

- *at once*: all set off together, each along its geodesic at full speed, as in the thesis' simulations (§4.4.2).
- *hybrid*: the thesis' schedules (§4.3.5): the same geodesics, no collisions, and every link of the tree holds from
  cell to cell. The tree is the one before the motion. If its links cannot be kept, the tree after the motion is tried.
- *ours*: `planning.plan_motion`: it may use any links. If necessary, it also uses other paths and intermediate
  deployments.

The first two methods have no stages, so they are judged as if every member kept exactly to its timing.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Final

import numpy as np
from scipy.sparse import csr_array

from launcher.plan.present_tree import TreeEdges
from launcher.simulate.studies.motion.tasks import MotionTask, TaskKind, draw_tasks
from launcher.simulate.studies.redeployment.runs import RADIUS_M
from planning import PlacementGraph, certify
from planning.arrays import Floats
from planning.motion import Motion, plan_motion
from planning.motion_plan import Schedule, TimedPath
from planning.placements.placement_sight import CellSight
from planning.scheduling.hybrid_schedule import hybrid_schedule
from planning.scheduling.no_schedule import NoSchedule

AT_ONCE, HYBRID, OURS = METHODS = ("at once", "hybrid", "ours")

AGENT: Final = 1
"""The agent's row in a task."""

SPEED_M_S: Final = 1.0
"""Speed of all members."""

DRAWN: Final = 100
"""For each requested redeployment, at most this many are drawn."""

MOST_NODES: Final = 20_000
"""Number of nodes after which the hybrid's search gives up."""


@dataclass(frozen=True, slots=True)
class MethodOutcome:
    """The result of one method on one task.

    Attributes:
        kept: whether the motion is certified: discs apart and the network whole throughout.
        collided: whether discs overlap at some time.
        broken_s: how long the network is split; nan without a motion to the end.
        planning_s: processor time of the planning.
        certifying_s: processor time of the certificate; nan if there is nothing to certify.
        duration_s: time until all members have arrived, if none is late; nan without a motion.
        length_m: length of all paths together; nan without a motion.
        way: how our motion was found, or why the hybrid refused.
    """

    kept: bool
    collided: bool
    broken_s: float
    planning_s: float
    certifying_s: float
    duration_s: float
    length_m: float
    way: str = ""


@dataclass(frozen=True, slots=True)
class MotionAnswer:
    """Outcomes of all methods for one task."""

    outcomes: Mapping[str, MethodOutcome]
    fastest_s: float
    """Duration of the longest geodesic at full speed."""
    geodesic_m: float
    """Length of all geodesics together."""
    movers: int
    """Number of members that do not stay where they are."""


class StudyMap:
    """A map with placements on its cells, and with the visibility between all pairs of cells.

    Args:
        graph: placements that stand for cells.
    """

    def __init__(self, graph: PlacementGraph) -> None:
        assert isinstance(graph.sight, CellSight)
        self.graph = graph
        self.cells = graph.sight.cells
        self.seen = csr_array(np.isfinite(graph.sight.all_weights))


@dataclass(frozen=True, slots=True, eq=False)
class Journey:
    """The scheduled members of a task: where each is, and its geodesic."""

    members: tuple[str, ...]
    starts: Floats
    goals: Floats
    paths: tuple[Floats, ...]
    trees: tuple[TreeEdges, TreeEdges]
    """The pairs of rows that see each other, before and after the motion."""

    @classmethod
    def of(cls, graph: PlacementGraph, task: MotionTask, governed: bool) -> Journey:
        """Return the journey of all nodes of a task. The agent is left out if it is not scheduled."""
        rows = [row for row in range(len(task.starts)) if governed or row != AGENT]
        place = {row: number for number, row in enumerate(rows)}
        starts = task.starts[rows]
        goals = task.goals[rows]
        paths = [
            graph.geodesics.path(start, goal) if np.any(start != goal) else start[None]
            for start, goal in zip(starts, goals, strict=True)
        ]
        before, after = (
            tuple((place[u], place[v]) for u, v in tree.tolist() if u in place and v in place)
            for tree in (task.tree, task.next_tree)
        )
        names = ("base", "agent", *(f"robot {number}" for number in range(1, len(task.starts) - 1)))
        return cls(tuple(names[row] for row in rows), starts, goals, tuple(paths), (before, after))

    def go_at_once(self) -> Schedule:
        """Let all drive at full speed along their geodesics, from 0 s on."""
        timed = [TimedPath(path, _arc_lengths_m(path) / SPEED_M_S) for path in self.paths]
        return Schedule(self.members, timed, self.radii_m, SPEED_M_S)

    def go_by_hybrid(self, ground: StudyMap) -> Schedule:
        """Find the thesis' schedule that keeps the old links.

        If there is none, find a schedule that keeps the new links.

        Raises:
            NoSchedule: neither set of links can be kept.
        """
        for links in self.trees:
            try:
                return hybrid_schedule(
                    self.paths,
                    self.radii_m,
                    ground.cells,
                    ground.seen,
                    links,
                    members=self.members,
                    speed_m_s=SPEED_M_S,
                    most_nodes=MOST_NODES,
                )
            except NoSchedule as problem:
                refusal = problem
        raise refusal

    def plan_ours(self, ground: StudyMap) -> Motion:
        """Plan with any links and, where need be, other paths than geodesics."""
        return plan_motion(
            ground.graph.environment,
            self.starts,
            self.goals,
            self.radii_m,
            members=self.members,
            speed_m_s=SPEED_M_S,
            geodesics=ground.graph.geodesics,
        )

    @property
    def radii_m(self) -> Floats:
        """(k,) float, metres. The base station takes no room."""
        return np.array([0.0 if name == "base" else RADIUS_M for name in self.members])

    @property
    def is_joined(self) -> bool:
        """Whether links join all members before and afterwards. Without that there is no network to keep."""
        return all(len(links) == len(self.members) - 1 for links in self.trees)


def find_journeys(ground: StudyMap, question: TaskKind, number: int, seed: int) -> Iterator[Journey]:
    """Draw random redeployments.

    A redeployment is drawn again if its robots are joined only through an agent that is not scheduled.
    """
    tasks = draw_tasks(ground.graph, question, DRAWN * number, seed)
    journeys = (Journey.of(ground.graph, task, question.governed) for task in tasks)
    return islice((journey for journey in journeys if journey.is_joined), number)


def answer_all(ground: StudyMap, question: TaskKind, number: int, seed: int) -> list[MotionAnswer]:
    """Draw some redeployments, and plan the motion of each by every method."""
    journeys = list(find_journeys(ground, question, number, seed))
    answer(ground, journeys[0])  # a first run fills the caches
    return [answer(ground, journey) for journey in journeys]


def answer(ground: StudyMap, journey: Journey) -> MotionAnswer:
    """Plan one motion by every method, and judge the results."""
    lengths = np.array([_arc_lengths_m(path)[-1] for path in journey.paths])

    def plan_hybrid() -> tuple[Schedule | None, str]:
        try:
            return journey.go_by_hybrid(ground), ""
        except NoSchedule as refusal:
            return None, "proven" if refusal.proven else "given up"

    def plan_ours() -> tuple[Schedule | None, str]:
        motion = journey.plan_ours(ground)
        return motion.schedule, motion.way

    plans: dict[str, Callable[[], tuple[Schedule | None, str]]] = {
        AT_ONCE: lambda: (journey.go_at_once(), ""),
        HYBRID: plan_hybrid,
        OURS: plan_ours,
    }
    outcomes = {}
    for method, plan in plans.items():
        begin = time.thread_time()
        schedule, way = plan()
        spent = time.thread_time() - begin
        outcomes[method] = _judge(ground, schedule, way, spent)
    return MotionAnswer(outcomes, float(lengths.max()) / SPEED_M_S, float(lengths.sum()), int(np.sum(lengths > 0.0)))


def _judge(ground: StudyMap, schedule: Schedule | None, way: str, planning_s: float) -> MethodOutcome:
    if schedule is None:
        return MethodOutcome(
            kept=False,
            collided=False,
            broken_s=np.nan,
            planning_s=planning_s,
            certifying_s=np.nan,
            duration_s=np.nan,
            length_m=np.nan,
            way=way,
        )

    begin = time.thread_time()
    found = certify(schedule, ground.graph.environment).violations
    certifying_s = time.thread_time() - begin

    return MethodOutcome(
        kept=not found,
        collided=any(one.kind == "collision" for one in found),
        broken_s=sum(min(one.until_s, schedule.end_s) - one.time_s for one in found if one.kind == "connection"),
        planning_s=planning_s,
        certifying_s=certifying_s,
        duration_s=schedule.end_s - schedule.start_s,
        length_m=sum(path.length_m for path in schedule.paths),
        way=way,
    )


def _arc_lengths_m(path: Floats) -> Floats:
    """Return the arc length of a path up to each of its points, in metres."""
    return np.concatenate([[0.0], np.cumsum(np.hypot(*np.diff(path, axis=0).T))])
