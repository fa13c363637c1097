"""Rules of planning and driving left out."""

from __future__ import annotations

import math
from typing import Any

from msgspec import structs

from agents.belief.team.election import Allegiance
from agents.thesis.stages import dispatcher
from agents.thesis.stages.earlier_plans import EarlierPlans
from agents.thesis.stages.leader_term import LeaderTerm
from agents.thesis.stages.movement_authority import MovementAuthority
from agents.thesis.stages.retreat import Retreat
from agents.thesis.stages.robot import Robot
from agents.thesis.stages.stage_follower import StageFollower
from agents.thesis.stages.team_progress import TeamProgress
from agents.thesis.stages.unheard_members import UnheardMembers
from tests.faults.light_team import LightPlanner
from tests.faults.mutants.registry import Patch, mutant


@mutant
def drives_on_when_it_obeys_nobody(patch: Patch) -> None:
    """Tells its body to drive whenever obedience may end. Much is released, so that it can."""
    patch.setattr(dispatcher, "HORIZON_S", 10.0)
    patch.setattr(Allegiance, "obeyed_until_s", property(lambda _self: math.inf))


@mutant
def begins_two_stages_ahead(patch: Patch) -> None:
    """Waits for nobody. Much is released, so that it can."""
    patch.setattr(dispatcher, "HORIZON_S", 10.0)
    patch.setattr(TeamProgress, "_keeps_back", lambda _self, _name, _stage: False)


@mutant
def goes_beyond_what_is_released(patch: Patch) -> None:
    """Goes on to the end of its way, if nobody keeps it back."""
    patch.setattr(StageFollower, "_may_begin", lambda self, stage: self._team.may_begin(stage))


@mutant
def releases_before_all_have_accepted(patch: Patch) -> None:
    """Does not wait for robots that have not said that they accept a revision."""
    patch.setattr(MovementAuthority, "undecided", property(lambda _self: ()))


@mutant
def fails_on_a_vanished_peer(patch: Patch) -> None:
    """A role that raises where it should not."""
    handle = Robot.handle

    def handle_badly(self: Any, event: Any, now_s: float) -> Any:
        if type(event).__name__ == "PeerVanished":
            raise KeyError(event.peer)
        return handle(self, event, now_s)

    patch.setattr(Robot, "handle", handle_badly)


@mutant
def sends_all_to_one_lane(patch: Patch) -> None:
    """Plans as if robots had no bodies."""
    deploy = LightPlanner._deploy

    def deploy_in_one_lane(self: Any, *arguments: Any) -> Any:
        plan = deploy(self, *arguments)
        placements = tuple(structs.replace(place, position=(place.position[0], 1.0)) for place in plan.placements)
        return structs.replace(plan, placements=placements)

    patch.setattr(LightPlanner, "_deploy", deploy_in_one_lane)


@mutant
def waits_for_everybody(patch: Patch) -> None:
    """Plans only when all robots of the roster are there."""
    find = LeaderTerm._find_targets
    patch.setattr(LeaderTerm, "_find_targets", lambda self, missing, now_s: () if missing else find(self, (), now_s))


@mutant
def keeps_clear_of_the_last_place_only(patch: Patch) -> None:
    """Supposes that a robot that was cut off with its leader has stopped at once."""
    patch.setattr(EarlierPlans, "_ahead", lambda _self, _robot, state: (state.position,))


@mutant
def goes_back_on_its_own(patch: Patch) -> None:
    """Does not wait until all others have turned, wherever they are."""
    lets_pass = Retreat._lets_pass
    patch.setattr(
        Retreat,
        "_lets_pass",
        lambda self, member, now_s: member not in self._turned or lets_pass(self, member, now_s),
    )


@mutant
def goes_back_as_fast_as_it_can(patch: Patch) -> None:
    """Does not wait for those who are farther out."""
    patch.setattr(Retreat, "_lets_pass", lambda self, member, _now_s: member in self._turned)


@mutant
def goes_back_to_where_it_may_meet_others(patch: Patch) -> None:
    """Supposes that whoever it does not hear is elsewhere."""
    patch.setattr(UnheardMembers, "leave_room", lambda *_asked: True)
