"""Finds the storeys of a building that robots or links cannot reach, and the remedies that would help."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING, Final

import numpy as np
from msgspec import structs

from agents.policies.roadmap import Roadmap
from launcher.describe.scenario_file.radio_table import radio_model
from launcher.describe.scenario_file.scenario import Scenario
from launcher.wording import text_of
from planning.environment.building_floor import BuildingFloor
from planning.trees.relays import count_links

if TYPE_CHECKING:
    from planning.arrays import Bools, Floats
    from planning.building import Building
    from planning.links.link_model import LinkModel
    from planning.placements.placement_graph import PlacementGraph
    from protocol.messages import Point

_CLIMB: Final = "set robots.climbs = true"
_BY_RADIO: Final = 'set radio.model = "path-loss" and radio.links = "radio"'


def check_storeys(scenario: Scenario, roadmap: Roadmap) -> tuple[str, ...]:
    """Warn of storeys that no robot or no link can reach. On a single floor, warn of keys that need a building."""
    building = roadmap.world.free.building
    team = roadmap.team
    links = roadmap.links.strained
    if building is None:
        given = [f"{table}.barometer" for table, person in scenario.person_tables.items() if person.barometer]
        return tuple(f"{key} is true, and the map is one floor: it has no effect" for key in given)

    reach = _StoreyReach(scenario, roadmap, building)
    warnings = [
        f"robots do not take the {one.kind} at {text_of(one.middle)}, and {scenario.naming.a} may; "
        "the robots need another route"
        for one in building.lifts
        if one.kind != "lift"
    ]

    if team.robots and (storeys := reach.without(reach.driven)):
        warnings.append(f"no robot can get to {_name(building, storeys)}; {', or '.join(reach.bring_robots(storeys))}")
    if storeys := reach.unlinked(range(len(building.storeys)), links, reach.driven):
        warnings.append(
            f"no link reaches {_name(building, storeys)}, so {scenario.naming.a} there is out of contact; "
            + ", or ".join(reach.bring_links(storeys))
        )

    if stranded := [
        robot
        for robot, kind in roadmap.fleet.items()
        if team.robots[robot].battery_s is not None
        and not kind.graph.geodesics.joins(team.starts[robot], team.base_position)
    ]:
        warnings.append(
            f"no path leads {', '.join(stranded)} to the base station to charge, so the battery has to last for the "
            "whole mission"
        )

    starts = np.array([team.base_position, *(team.starts[robot] for robot in team.robots)])
    hops = count_links(links.linked(starts, starts), np.arange(len(starts)) == 0)
    cut_off = [robot for robot, count in zip(team.robots, hops[1:], strict=True) if count < 0]
    if cut_off and roadmap.briefing.radio.is_relayed:
        warnings.append(
            f"no link joins {', '.join(cut_off)} to the base station at the start, and a robot waits until it has "
            "a leader; start each robot where it has a link to the base station or to a linked robot"
        )
    return tuple(warnings)


def are_reached(graph: PlacementGraph, starts: Iterable[Point | Floats]) -> Bools:
    """Whether a path leads to each placement from any of the ``starts`` (metres): (N,) bool."""
    return np.asarray(np.isfinite([graph.distances_from(graph.geodesics.nearest(one)) for one in starts]).any(axis=0))


def are_driven(roadmap: Roadmap, robots: Iterable[str]) -> Bools:
    """Whether any of these robots can drive from its start to each placement: (N,) bool."""
    driven = np.zeros(len(roadmap.graph.positions), dtype=np.bool_)
    for robot in robots:
        driven |= are_reached(roadmap.fleet[robot].graph, [roadmap.team.starts[robot]])
    return driven


class _StoreyReach:
    """Tries out remedies on a team's placements. A warning names a remedy only if it helps on all storeys concerned."""

    def __init__(self, scenario: Scenario, roadmap: Roadmap, building: Building) -> None:
        self._scenario = scenario
        self._roadmap = roadmap
        self._links = roadmap.links.strained
        self._building = building
        self._positions = roadmap.graph.positions
        self._layers = building.layers_of(self._positions)
        self.driven = are_driven(roadmap, roadmap.team.robots)
        """The placements that a robot can get to."""

    def without(self, placements: Bools) -> list[int]:
        """The storeys that have none of the selected placements (N,)."""
        return [storey for storey in range(len(self._building.storeys)) if storey not in self._layers[placements]]

    def unlinked(self, storeys: Iterable[int], links: LinkModel, members: Bools) -> list[int]:
        """Return the given storeys that no chain from the base reaches. ``members`` (N,) marks where relays stand."""
        left = members.copy()
        last = np.array([self._roadmap.team.base_position])
        goals = np.isin(self._layers, storeys := [*storeys])
        while len(last) and storeys:
            linked = self._layers[goals][links.linked(last, self._positions[goals]).any(axis=0)]
            goals &= ~np.isin(self._layers, linked)
            if storeys := [storey for storey in storeys if storey not in linked]:
                joined = np.flatnonzero(left)[links.linked(last, self._positions[left]).any(axis=0)]
                left[joined] = False
                last = self._positions[joined]
        return storeys

    def bring_robots(self, storeys: Sequence[int]) -> list[str]:
        """List the remedies that bring robots to some storeys. Starting there helps only if a link gets there."""
        climbing_helps = not self._climbs and set(storeys).isdisjoint(self.without(self._climbed))
        remedies = (
            [] if self._roadmap.world.zones.keep_out.is_empty else ["check that no keep-out zone bars the stairs"]
        )
        remedies += [_CLIMB] if climbing_helps else []
        if not self.unlinked(storeys, self._links, self._carried):
            remedies.append("let robots start there")
        elif self._by_radio and not self.unlinked(storeys, self._by_radio, self._carried):
            remedies.append(f"{_BY_RADIO} and let robots start there")
        return remedies or [self._stairs_remedy]

    def bring_links(self, storeys: Sequence[int]) -> list[str]:
        """The remedies that let links reach some storeys."""
        on_stairs = self._layers >= len(self._building.storeys)
        changes = {
            _CLIMB: (None if self._climbs else self._links, self._climbed),
            "put routers on the stairs": (self._links if on_stairs.any() else None, self.driven | on_stairs),
            "let robots start on each storey": (self._links, self._carried),
            _BY_RADIO: (self._by_radio, self.driven),
        }
        remedies = [name for name, (links, at) in changes.items() if links and not self.unlinked(storeys, links, at)]
        if not remedies and self._by_radio and not self.unlinked(storeys, self._by_radio, self._carried):
            return [f"{_BY_RADIO} and let robots start on each storey"]
        return remedies or [self._stairs_remedy]

    @property
    def _climbs(self) -> bool:
        return all(one.climb_m_s for one in self._roadmap.team.robots.values())

    @property
    def _stairs_remedy(self) -> str:
        return "add stairs that are wide enough" + ("" if self._climbs else f" and {_CLIMB}")

    @cached_property
    def _climbed(self) -> Bools:
        """The placements that the robots would get to if they climbed."""
        team = self._roadmap.team
        return are_reached(self._roadmap.graph, [team.starts[robot] for robot in team.robots])

    @cached_property
    def _carried(self) -> Bools:
        """The placements that robots could get to if some started on each storey."""
        free = self._roadmap.world.free
        assert isinstance(free, BuildingFloor)
        return self.driven | free.without_flights(self._scenario.clear_radius_m).contains(self._positions)

    @cached_property
    def _by_radio(self) -> LinkModel | None:
        """The links that the team would have by radio; None if its links are by radio already."""
        if self._links.radio is not None:
            return None
        model = radio_model(structs.replace(self._scenario.radio, model="path-loss", links="radio"))
        return replace(self._roadmap.briefing.radio, model=model).planned_links(self._links.sight).strained


def _name(building: Building, storeys: Iterable[int]) -> str:
    *others, last = (f"'{building.storeys[storey].name}'" for storey in storeys)
    return f"the storeys {', '.join(others)} and {last}" if others else f"the storey {last}"
