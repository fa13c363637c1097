"""Simulates a tour, and puts its tracks on one grid of times, for campaigns that draw and count."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass

import numpy as np

from agents.mission import Mission, brief
from agents.peer.composition import Casting
from launcher.simulate.virtual_team import simulate
from planning.environment.connectivity import component_labels


@dataclass
class Tour:
    """What came of a tour. Arrays have a row for each control period."""

    mission: Mission
    places: dict[str, np.ndarray]
    """Where each body truly was, (t, 2)."""
    contact: np.ndarray
    """(t, p) bool: which persons were joined to the base station."""
    reports: dict[str, list]
    """The record of each robot, with its mode and what limits it."""

    @property
    def share(self) -> float:
        return float(self.contact.all(axis=1).mean())

    @property
    def breaks(self) -> list[tuple[float, float]]:
        """The beginning and the duration of each break, seconds."""
        edges = np.flatnonzero(np.diff(self.contact.all(axis=1), prepend=True, append=True)) / self.mission.control_hz
        return [(float(a), round(float(b - a), 1)) for a, b in edges.reshape(-1, 2)]

    def metres(self, names) -> float:
        return sum(float(np.hypot(*np.diff(self.places[one.name], axis=0).T).sum()) for one in names)

    @property
    def touches(self) -> list[str]:
        """A sentence for each robot that has driven into a person or a teammate."""
        mission = self.mission
        found = []
        radii_m = {one.name: mission.build_of(one.name).robot_radius_m for one in mission.robots}
        others = radii_m | {name: one.radius_m for name, one in mission.person_traits.items()}
        for robot, other in ((robot, other) for robot in radii_m for other in others if other != robot):
            arms = self.places[other] - self.places[robot]
            apart_m = np.hypot(*arms.T)
            nears_m_s = (
                (np.diff(self.places[robot], axis=0) * arms[:-1]).sum(axis=1) / apart_m[:-1] * mission.control_hz
            )
            touches = apart_m < radii_m[robot] + others[other]
            rows = np.flatnonzero(touches[1:] & ~touches[:-1] & (nears_m_s > 0.05))
            found += [f"{robot} drove into {other} at {row / mission.control_hz:.1f} s" for row in rows]
        return found

    @property
    def limits(self) -> Counter[str]:
        """For how many control periods each limit has bound a robot."""
        return Counter(state.driving.limit for states in self.reports.values() for state in states)


def run_tour(mission: Mission, casting: Casting, duration_s: float | None = None) -> Tour:
    """Run a mission whose robots steer themselves. Equal arguments give equal tours."""
    trace = simulate(mission, casting.environment, casting=casting, duration_s=duration_s)
    times_s = np.arange(round(trace.duration_s * mission.control_hz)) / mission.control_hz
    places = {
        trail.peer: np.column_stack([np.interp(times_s, trail.times_s, axis) for axis in trail.positions.T])
        for trail in trace.trails
    }
    reports = {
        name: [tracks[min(row, len(tracks) - 1)][1] for row in range(len(times_s))]
        for name, tracks in trace.steered.items()
    }
    links = brief(mission).radio.nominal_links(casting.truth.floor)
    contact = []
    for row in range(len(times_s)):
        team = np.array([places[name][row] for name in mission.voters.voters])
        labels = component_labels(links.add_routers(links.matrix(team), team, team))
        persons = [places[one.name][row] for one in mission.persons]
        contact.append(links.linked(team[labels == labels[0]], persons).any(axis=0))
    return Tour(mission, places, np.array(contact), reports)
