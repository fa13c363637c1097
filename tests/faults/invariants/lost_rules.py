"""The rule on lost robots: the motions that the leader releases keep clear of each lost robot's true position."""

from __future__ import annotations

import math
from collections.abc import Sequence
from itertools import pairwise
from typing import Final

from agents.hardware.path_follower import distance_off
from agents.mission import Mission
from agents.thesis.stages.robot import Robot
from launcher.simulate.virtual_team.simulated_peer import SimulatedPeer
from protocol.messages import DeploymentOrder, Envelope, MemberWay, Point
from tests.faults.invariants.violation import BrokenRule

OFF_M: Final = 0.01
"""Greatest distance between a lost robot and the positions at which the leader expects it, if the robot's body follows
its path exactly."""


class LostRules:
    """Checks that robots which take no part in a released motion really are on the paths that the motion keeps clear.

    A body may be off its path by its margin, because the other robots add that margin to the body's disc.

    Args:
        mission: the team's mission.
        peers: all peers, by name.
    """

    def __init__(self, mission: Mission, peers: dict[str, SimulatedPeer]) -> None:
        self._robots = {robot.name: robot.start for robot in mission.robots}
        self._peers = peers
        self._off_m = {name: max(OFF_M, mission.build_of(name).margin_m) for name in self._robots}

    def hear(self, peer: SimulatedPeer, envelope: Envelope) -> None:
        """Judge each order that lets any robot drive."""
        body = envelope.body
        if not isinstance(body, DeploymentOrder) or body.motion is None:
            return
        motion = body.motion
        if motion.released < motion.first_stage:
            return
        scheduled = {way.member for way in motion.ways if way.scheduled}
        for robot in sorted(self._robots.keys() - scheduled):
            ways = [way for way in motion.ways if way.member == robot or way.member.startswith(f"{robot}_")]
            if peer.incarnation > 0 and [way.waypoints for way in ways] == [(self._robots[robot],)]:
                continue  # a restarted leader may not have heard of this robot; then the other robots object
            if peer.incarnation > 0 and self._goes_back(robot):
                continue  # a restarted leader may not know the path on which this robot retreats
            place = self._peers[robot].place
            if (off_m := _distance(place, ways)) > self._off_m[robot]:
                text = f"{peer.name} keeps clear of where {robot} may be, which is {off_m:.2f} m from there"
                raise BrokenRule("the team keeps clear of lost robots", text)

    def _goes_back(self, robot: str) -> bool:
        body = self._peers[robot].part(Robot)
        progress = None if body is None or body.state is None else body.state.progress
        return progress is not None and progress.retreat is not None

    def look(self, peer: SimulatedPeer) -> None:
        """Do nothing, because orders are repeated often enough for :meth:`hear`."""


def _distance(place: Point, ways: Sequence[MemberWay]) -> float:
    """Return the distance of a position from the nearest path, in metres."""
    return min(
        (distance_off(a, b, place) for way in ways for a, b in pairwise((way.waypoints[0], *way.waypoints))),
        default=math.inf,
    )
