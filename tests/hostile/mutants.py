"""Guards with one limit switched off, or with one hole that robots once had. The judge has to find each of them out."""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Final

import pytest

from agents.hardware.own_layer import OwnLayer
from agents.hardware.turning_room import TurningRoom
from agents.leader.reservations import accounts
from agents.robot.perception import (
    announced_hazards,
    measured_motion,
    ranged_hazards,
    scan_memory,
    scan_view,
    vanished_walkers,
)
from agents.robot.perception.brake_check import BrakeCheck
from agents.robot.perception.near_zone import NearZone
from agents.robot.perception.ranged_hazards import RangedHazards
from agents.robot.perception.vicinity import Vicinity
from agents.robot.steering.control_step import DriverSeat
from planning.guard import limits
from planning.guard.body import Body


def _without(name: str, patch: pytest.MonkeyPatch) -> None:
    patch.setattr(limits, "LIMITS", tuple(one for one in limits.LIMITS if one.__name__ != name))


def _without_lease(patch: pytest.MonkeyPatch) -> None:
    """Without a lease a robot also has no task, and its commands have no duration. So it has to forget the end."""
    drive = DriverSeat.drive
    last_tasks = {}

    def unaware(seat, woken, tasks, _lease_s, now_s, **more):
        last_tasks[seat] = tasks or last_tasks.get(seat, ())
        return drive(seat, woken, last_tasks[seat], 1.0, now_s, **more)

    patch.setattr(DriverSeat, "drive", unaware)


def _without_operator(patch: pytest.MonkeyPatch) -> None:
    """A robot that is held does not ask its pilot either. So it has to miss the hold."""
    drive = DriverSeat.drive
    patch.setattr(DriverSeat, "drive", lambda *arguments, **_: drive(*arguments))


def _without_passers_by(patch: pytest.MonkeyPatch) -> None:
    """The limit ``scan`` takes whatever moves for a thing."""

    def scan(scene, tracks):
        return limits.scan(replace(scene, scan=scene.scan and scene.scan._replace(passers_by=())), tracks)

    patch.setattr(limits, "LIMITS", tuple(scan if one is limits.scan else one for one in limits.LIMITS))


def _unseen_without(patch: pytest.MonkeyPatch, **blank: object) -> None:
    """The limit ``unseen`` misses one of its inputs."""

    def unseen(scene, tracks):
        return limits.unseen(replace(scene, scan=scene.scan and scene.scan._replace(**blank)), tracks)

    patch.setattr(limits, "LIMITS", tuple(unseen if one is limits.unseen else one for one in limits.LIMITS))


def _with_a_strip_of_the_landing(patch: pytest.MonkeyPatch) -> None:
    """Beyond a gate, a robot minds only a person in the strip that both layers share."""

    def beyond_gates(near, points, _reach_m, **_):
        if near.unfolding is None:
            return points[:0]
        mirrored = near.unfolding.building.mirror(points, near.unfolding.layer)
        return mirrored[(mirrored != points).any(axis=1)]

    patch.setattr(Vicinity, "beyond_gates", beyond_gates)


def _with_no_doubt_at_stairs(patch: pytest.MonkeyPatch) -> None:
    """A robot that has taken a passer-by for the person forgets that steps may hide the person."""
    patch.setattr(RangedHazards, "_if_mistaken", lambda *_: ())


def _expecting_nobody_back(patch: pytest.MonkeyPatch) -> None:
    """Whoever goes behind a corner has left at once, by the ranges and by the scans."""
    for module in (ranged_hazards, vanished_walkers):
        patch.setattr(module, "may_have_left", lambda *_: True)


def _with_trust_in_the_track(patch: pytest.MonkeyPatch) -> None:
    """A robot minds only the corners at which its track expects a tag, even if it ranges that tag nearby."""
    patch.setattr(RangedHazards, "_has_ranged_nearby", lambda *_: False)


def _with_ground_by_layers(patch: pytest.MonkeyPatch) -> None:
    """The book compares grounds only across one gate, so it never compares those on two flights."""

    class OneGate(accounts.Unfolding):
        def met(self, ground, reach_m):
            layers = self.layer, int(self.building.layers_of(ground[0, :2]))
            return ground if all(map(self.building.flight_of, layers)) else super().met(ground, reach_m)

    patch.setattr(accounts, "Unfolding", OneGate)


def _with_gates_crossed_only_slowly(patch: pytest.MonkeyPatch) -> None:
    """A robot changes its layer only with a pose just beyond a gate. One that jumps farther keeps the old layer."""

    def reach(own, point):
        if own._building is not None and own._climbs:
            own._layer = own._building.layer_of(own._building.settle(own.into_plane(point)))
        return own.into_plane(point)

    patch.setattr(OwnLayer, "reach", reach)


def _with_a_bump_that_erases_the_speed(patch: pytest.MonkeyPatch) -> None:
    """A robot goes by its commands alone, and forgets them when its driver says that it is blocked."""
    drive = DriverSeat.drive

    def forgetting(seat, woken, *arguments, **more):
        if woken.blocked:
            seat._motions.log.__init__(seat._motions.body)
        return drive(seat, woken, *arguments, **more)

    patch.setattr(DriverSeat, "drive", forgetting)
    patch.setattr(measured_motion, "ROUNDING_M", math.inf)
    without_brake_check(patch)


def without_brake_check(patch: pytest.MonkeyPatch) -> None:
    """No robot notices that it brakes badly."""
    patch.setattr(BrakeCheck, "see", lambda *_: None)


def _with_layers_taken_for_metres(patch: pytest.MonkeyPatch) -> None:
    """The walk from a silent person to a flight includes the distance between layers."""

    def may_have_walked_onto(building, gate, said, age_s, speed_m_s):
        layer = building.layer_of(said)
        away_m = (
            0.0
            if layer == gate.flight
            else min(math.dist(said, one.at(one.storey)) for one in building.gates_of[gate.flight])
        )
        return away_m / speed_m_s <= max(age_s, 0.0)

    patch.setattr(announced_hazards, "may_have_walked_onto", may_have_walked_onto)


def _without_the_agents_pose_error(patch: pytest.MonkeyPatch) -> None:
    """The guard's distance leaves out the error of the position that an agent reports."""
    begin = announced_hazards.AnnouncedHazards.__init__

    def trusting(hazards, robot, person, *others, **named):
        begin(hazards, robot, person, *others, **named)
        hazards._touch_m -= person.pose_error_m

    patch.setattr(announced_hazards.AnnouncedHazards, "__init__", trusting)


def _without_timeout(patch: pytest.MonkeyPatch) -> None:
    """The guard takes each command to end when it runs out."""
    patch.setattr(Body, "obeys_s", property(lambda body: body.lasts_s))


def _without_near_zone(patch: pytest.MonkeyPatch) -> None:
    """A robot forgets what vanishes into its scanner's least range."""
    patch.setattr(NearZone, "see", lambda zone, *_: setattr(zone, "least_m", 0.0))


def _without_length(body: Body):
    """The guard takes a robot to be as wide as it is, but to have no length."""
    return body.outline._replace(front_m=0.0, back_m=0.0)


MUTANTS: Final[dict[str, Callable[[pytest.MonkeyPatch], None]]] = {
    "lease": _without_lease,
    "operator": _without_operator,
    **{name: partial(_without, name) for name in ("walls", "scan", "unseen", "backing", "person", "stairs", "ground")},
    **{name: partial(_without, name) for name in ("keep_out", "speed_zone")},
    "passers_by": _without_passers_by,
    "nobody_in_failed_rays": partial(_unseen_without, covered=None),
    "fast_on_late_scans": partial(_unseen_without, is_overdue=False),
    "exact_agent": _without_the_agents_pose_error,
    "no_timeout": _without_timeout,
    "no_last_place": lambda patch: patch.setattr(RangedHazards, "_at_last_place", lambda *_: ()),
    "no_near_zone": _without_near_zone,
    "flat_walls": lambda patch: patch.setattr(scan_view, "SHALLOW_M", 1.0),
    "no_overhang": lambda patch: patch.setattr(scan_view, "OVERHANG_M", 0.0),
    "forgets_the_rear": lambda patch: patch.setattr(scan_memory, "LINGERS_S", 0.0),
    "swings_freely": lambda patch: patch.setattr(limits, "swing_clear", lambda *_: True),
    "turns_blindly": lambda patch: patch.setattr(TurningRoom, "see", lambda *_: None),
    "no_corners": lambda patch: patch.setattr(Body, "box", property(_without_length)),
    "strip_of_landing": _with_a_strip_of_the_landing,
    "no_doubt_at_stairs": _with_no_doubt_at_stairs,
    "expects_nobody_back": _expecting_nobody_back,
    "trusts_track": _with_trust_in_the_track,
    "ground_by_layers": _with_ground_by_layers,
    "jump_over_gate": _with_gates_crossed_only_slowly,
    "bump_erases_speed": _with_a_bump_that_erases_the_speed,
    "layers_as_metres": _with_layers_taken_for_metres,
}


@contextmanager
def mutated(name: str) -> Iterator[None]:
    """All robots have one of the :data:`MUTANTS` meanwhile."""
    with pytest.MonkeyPatch.context() as patch:
        MUTANTS[name](patch)
        yield
