"""The checked task of a team: starts, goals, standing members, and the required connection."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

import numpy as np
from numpy.typing import ArrayLike

from planning.arrays import Bools, Floats
from planning.environment import Environment
from planning.environment.connectivity import component_labels
from planning.links.link_model import LinkModel
from planning.motion.team_roadmap import see_throughout
from planning.motion_plan import InvalidSchedule, Schedule, read_points
from planning.paths.carving import carve
from planning.paths.geodesic import GeodesicMap, NotInFreeSpace
from planning.scheduling.schedule import schedule


@dataclass(frozen=True, slots=True, eq=False)
class Level:
    """A level of connection: the members that must be in one network. With fewer than two, nothing is required.

    Attributes:
        rows: the rows of these members, unscheduled ones last.
    """

    rows: tuple[int, ...]

    @property
    def asks(self) -> bool:
        """Whether this level requires any connection."""
        return len(self.rows) > 1


NOTHING = Level(())


@dataclass(frozen=True, eq=False)
class TeamTask:
    """One redeployment of k members, besides unscheduled ones.

    Attributes:
        links: says which positions are linked.
        geodesics: the shortest paths in the space of the widest movers' centres, without obstacles.
        members: k names.
        starts: (k, 2) float, metres, map frame.
        goals: (k, 2) float, metres: goals that the members can reach; the start if a member cannot reach its goal.
        radii_m: (k,) float, metres.
        speeds_m_s: (k,) float, metres a second.
        unscheduled: paths (m, 2), metres, of members without a body that may be anywhere on them at any time.
        level: the required connection.
        unreachable: members that cannot reach their goals even without the others.
        lag_s: extra time that each stage takes, beyond its duration at full speed.
        narrower: the geodesics of each mover that has more room than the widest mover, by its row.
    """

    links: LinkModel
    geodesics: GeodesicMap
    members: tuple[str, ...]
    starts: Floats
    goals: Floats
    radii_m: Floats
    speeds_m_s: Floats
    unscheduled: Mapping[str, Floats]
    level: Level
    unreachable: tuple[str, ...] = ()
    geodesic_lengths_m: Floats = field(default_factory=lambda: np.zeros(0))
    lag_s: float = 0.0
    narrower: Mapping[int, GeodesicMap] = field(default_factory=dict)

    @property
    def environment(self) -> Environment:
        """The map as drawn."""
        return self.links.sight

    @property
    def free(self) -> Environment:
        """Where the centres of all movers can be."""
        return self.geodesics.environment

    def geodesics_of(self, row: int) -> GeodesicMap:
        """The shortest paths of one mover."""
        return self.narrower.get(row, self.geodesics)

    @cached_property
    def sizes(self) -> dict[GeodesicMap, list[int]]:
        """The rows of the movers, grouped by the free space that they drive in."""
        rows: dict[GeodesicMap, list[int]] = {}
        for row in self.movers:
            rows.setdefault(self.geodesics_of(row), []).append(row)
        return rows

    @cached_property
    def shares_space(self) -> bool:
        """Whether all movers start and end within the free space of the widest mover."""
        rows = list(self.narrower)
        return not rows or bool(self.free.contains(np.concatenate([self.starts[rows], self.goals[rows]])).all())

    def only(self, rows: list[int], places: Floats) -> TeamTask:
        """The task in which some movers of one size go to their goals, and all others stay at places (k, 2), metres."""
        goals = places.copy()
        lengths_m = np.zeros(len(places))
        goals[rows], lengths_m[rows] = self.goals[rows], self.geodesic_lengths_m[rows]
        own = self.geodesics_of(rows[0])
        return replace(self, geodesics=own, narrower={}, starts=places, goals=goals, geodesic_lengths_m=lengths_m)

    @cached_property
    def movers(self) -> list[int]:
        """Rows of members that do not start at their goals."""
        return [int(i) for i in np.flatnonzero(np.any(self.starts != self.goals, axis=1))]

    @property
    def alike(self) -> bool:
        """Whether all discs have the same radius, so that all can reach the same places."""
        return len(set(self.radii_m[self.radii_m > 0.0])) <= 1

    @cached_property
    def standing(self) -> list[int]:
        """Rows of members that start at their goals."""
        return [i for i in range(len(self.members)) if i not in self.movers]

    @cached_property
    def names(self) -> tuple[str, ...]:
        """Names of all members, unscheduled ones last."""
        return (*self.members, *self.unscheduled)

    def starting_at(self, places: Floats) -> TeamTask:
        """The same task from other starts (k, 2), metres."""
        return replace(self, starts=places)

    def separations(self) -> Floats:
        """Required distance of each two members: (k, k) float, metres, 0 if one has no body."""
        apart: Floats = self.radii_m[:, None] + self.radii_m
        apart[np.minimum(self.radii_m[:, None], self.radii_m) == 0.0] = 0.0
        return apart

    def schedule(self, paths: Sequence[Floats], level: Level) -> Schedule:
        """A schedule of the members' paths, including unscheduled members.

        Raises:
            NoSchedule: none was found.
        """
        return schedule(
            [*paths, *self.unscheduled.values()],
            np.append(self.radii_m, np.zeros(len(self.unscheduled))),
            self.links if level.asks else None,
            joined=level.rows if level.asks else None,
            members=self.names,
            speed_m_s=self.all_speeds,
            unscheduled=list(self.unscheduled),
            lag_s=self.lag_s,
        )

    @cached_property
    def all_speeds(self) -> Floats:
        """Speeds of all members, metres per second; 1 m/s for unscheduled ones, as they wait for nobody."""
        return np.append(self.speeds_m_s, np.ones(len(self.unscheduled)))

    def keeps(self, places: Floats, level: Level) -> bool:
        """Whether a level holds with the members at ``places`` (k, 2), wherever the unscheduled members are."""
        labels = component_labels(self.network(places))
        return len({int(labels[row]) for row in level.rows}) <= 1

    def network(self, places: Floats) -> Bools:
        """The links with members at these positions (k, 2): (n, n) bool, for n members including unscheduled ones."""
        k = len(places)
        n = len(self.names)
        links = np.zeros((n, n), dtype=np.bool_)
        links[:k, :k] = self.links.matrix(places)
        ways = [*(place[None] for place in places), *self.unscheduled.values()]
        for i in range(k, n):
            for j in range(i):
                links[i, j] = links[j, i] = see_throughout(self.links, ways[i], ways[j])
        return links


def read_task(
    env: Environment | LinkModel,
    starts: ArrayLike,
    goals: ArrayLike,
    radius_m: ArrayLike,
    members: Sequence[str],
    speed_m_s: ArrayLike,
    joined: Collection[str] | None,
    unscheduled: Mapping[str, ArrayLike],
    obstacles: Sequence[tuple[ArrayLike, float]],
    geodesics: GeodesicMap | Mapping[str, GeodesicMap] | None,
) -> TeamTask:
    """Read and check the arguments of `planning.motion.plan_motion`.

    Raises:
        InvalidSchedule: the arguments do not fit together.
        NotInFreeSpace: a member starts outside of its free space.
    """
    links = LinkModel.of(env).without_routers
    environment = links.sight
    names = tuple(members)
    k = len(members)
    others = {name: read_points(path) for name, path in unscheduled.items()}
    begin = read_points(starts)
    end = read_points(goals)

    if not (len(begin) == len(end) == k > 0) or not (np.isfinite(begin).all() and np.isfinite(end).all()):
        raise InvalidSchedule(
            f"{k} members have {len(begin)} starts and {len(end)} goals: give each a finite start and goal in metres"
        )
    for name, path in others.items():
        if len(path) == 0 or not np.isfinite(path).all():
            raise InvalidSchedule(f"the path of {name} has no points, or one that is not finite: give metres")
    if len({*names, *others}) < k + len(others):
        raise InvalidSchedule("two members have the same name: give each its own")
    for name in joined or ():
        if name not in names and name not in others:
            raise InvalidSchedule(
                f"'{name}' is to be connected, but is not a member: there are {', '.join((*names, *others))}"
            )

    everybody = [*names, *others]
    level = Level(tuple(i for i, name in enumerate(everybody) if joined is None or name in joined))
    radii = _spread(radius_m, k, "radius")
    speeds = _spread(speed_m_s, k, "speed")
    movers = np.flatnonzero(np.any(begin != end, axis=1))

    if geodesics is None:
        widest = float(radii[movers].max(initial=0.0))
        geodesics = GeodesicMap(environment.inflated(widest, begin[movers[0]]) if len(movers) else environment)
    given = dict.fromkeys(names, geodesics) if isinstance(geodesics, GeodesicMap) else geodesics
    spaces = _carve_each({i: given[names[i]] for i in movers.tolist()}, obstacles, radii, begin)
    for i, space in spaces.items():
        try:
            space.check_free(begin[i : i + 1])
        except NotInFreeSpace as problem:
            raise NotInFreeSpace(f"{names[i]} cannot start: {problem}") from None

    lost = [i for i, space in spaces.items() if not space.environment.contains(end[i : i + 1])[0]]
    end[lost] = begin[lost]
    going = {i: space for i, space in spaces.items() if i not in lost}
    lengths = np.array([going[i].length(begin[i], end[i]) if i in going else 0.0 for i in range(k)])
    common = going[max(going, key=lambda i: radii[i])] if going else next(iter((spaces or given).values()))
    return TeamTask(
        links=links,
        geodesics=common,
        members=names,
        starts=begin,
        goals=end,
        radii_m=radii,
        speeds_m_s=speeds,
        unscheduled=others,
        level=level,
        unreachable=tuple(names[i] for i in lost),
        geodesic_lengths_m=lengths,
        narrower={i: space for i, space in going.items() if space is not common},
    )


def _carve_each(
    spaces: Mapping[int, GeodesicMap], obstacles: Sequence[tuple[ArrayLike, float]], radii_m: Floats, starts: Floats
) -> dict[int, GeodesicMap]:
    """The space of each mover, by row, without the obstacles. Movers that share a space still share it afterwards."""
    carved = dict(spaces)
    for space in dict.fromkeys(spaces.values()) if obstacles else ():
        rows = [row for row, own in spaces.items() if own is space]
        carved |= dict.fromkeys(rows, carve(space, obstacles, float(radii_m[rows].max()), starts[rows]))
    return carved


def _spread(given: ArrayLike, members: int, name: str) -> Floats:
    values = np.array(given, dtype=np.float64)
    if values.shape not in {(), (members,)} or not (np.isfinite(values) & (values >= 0.0)).all():
        raise InvalidSchedule(
            f"the {name} of {members} members is given as {values.tolist()}: give one finite number that is not "
            "negative, or one for each member"
        )
    return np.array(np.broadcast_to(values, members))
