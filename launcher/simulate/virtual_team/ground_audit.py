"""Feeds :mod:`launcher.review.trace.ground_ledger` with the messages and true positions of simulated peers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from agents.mission import Mission, brief
from launcher.review.trace.ground_ledger import GroundLedger
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer, read_shared
from planning.building import Building
from planning.space import Space
from protocol.buses.bus import Received
from protocol.buses.simulated_bus import VirtualTime
from protocol.keys import parse
from protocol.messages import ActingGrants, Grants, State

KINDS: Final = ("state", "grants", "acting_grants")

SAMPLE_PERIOD_S: Final = 0.1

JUMP_S: Final = 3.0 * SAMPLE_PERIOD_S
"""If a robot moves farther between two samples than it can drive in this time, it was carried or relocalised."""


class GroundAudit:
    """Checks the reserved areas of a simulation against the robots' true positions.

    Args:
        mission: a mission whose robots steer themselves.
        time: true time, before the mission begins.
        peers: all peers, by name.
        has_pushes: whether the world can move a robot, as a physics simulator does.
        building: the building; None on a single floor.
    """

    def __init__(
        self,
        mission: Mission,
        time: VirtualTime,
        peers: Mapping[str, SimulatedPeer],
        *,
        has_pushes: bool,
        building: Building | None = None,
    ) -> None:
        builds = {robot.name: mission.build_of(robot.name) for robot in mission.robots}
        sizes = {name: (own.robot_radius_m, own.pose_error_m) for name, own in builds.items()}
        self._space = Space.of(building)
        self.ledger = GroundLedger(sizes, building, in_parts=brief(mission).drives_in_parts)
        self._time = time
        self._robots = {name: peers[name] for name in builds}
        self._pushed_after_s = {
            name: own.braking_s + own.wheel_limits.timeout_s for name, own in builds.items() if has_pushes
        }
        """A robot that moves this long after its last command has run out is being pushed."""
        self._jumps_m = {name: JUMP_S * own.robot_speed_m_s + own.pose_error_m for name, own in builds.items()}
        self._seen = {robot.name: robot.start for robot in mission.robots}
        for robot in mission.robots:
            self.ledger.put(robot.name, robot.start)
        for voter in mission.voters.voters:
            peers[voter].audit = self._hear
        time.call_at(SAMPLE_PERIOD_S, self._look)

    def _hear(self, peer: SimulatedPeer, key: str, payload: bytes) -> None:
        if (address := parse(key)) is None or address.kind not in KINDS:
            return
        if isinstance(message := read_shared(Received(key, payload)), str):
            return
        body = message.envelope.body
        now_s = self._time.now_s
        if isinstance(body, (Grants, ActingGrants)):
            self.ledger.hear_grants(body, {name: robot.place for name, robot in self._robots.items()}, now_s)
        elif isinstance(body, State) and body.ground is not None and peer.name in self._robots:
            self._see(peer)
            self.ledger.hear_report(peer.name, body.ground, now_s)

    def _look(self) -> None:
        for robot in self._robots.values():
            self._see(robot)
        self._time.call_at(self._time.now_s + SAMPLE_PERIOD_S, self._look)

    def _see(self, robot: SimulatedPeer) -> None:
        now_s = self._time.now_s
        after_s = self._pushed_after_s.get(robot.name)
        place = robot.place
        has_jumped = self._space.from_above_m(place, self._seen[robot.name]) > self._jumps_m[robot.name]
        self._seen[robot.name] = place
        if has_jumped or (after_s is not None and now_s > robot.drives_until_s + after_s):
            self.ledger.put(robot.name, place)
        self.ledger.see(robot.name, place, now_s)
