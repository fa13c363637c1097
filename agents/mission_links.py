"""The link models of a mission. A peer uses one for what it promises, and one for what it reports."""

from __future__ import annotations

from agents.mission import Mission
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.radio.reach import nominal_reach_m, reliable_reach_m


def planned_reach_m(mission: Mission) -> float:
    """The greatest length of a planned link, metres: it holds wherever both ends are within their margins."""
    reach_m = reliable_reach_m(mission.radio, weighed=mission.weights == "radio")
    return max(reach_m - 2.0 * mission.margin_m, 0.0)


def planned_links(mission: Mission, sight: Environment) -> LinkModel:
    """The links that plans, motions and trees rely on.

    Args:
        mission: its radios, routers and margins.
        sight: the map with walls grown by the robots' margin (:meth:`planning.world.world.World.sight`).
    """
    return LinkModel(sight, planned_reach_m(mission), tuple(mission.routers.items()))


def nominal_links(mission: Mission, environment: Environment) -> LinkModel:
    """The links that are expected to carry anything, on the map as drawn: what reports and estimates go by."""
    return LinkModel(environment, nominal_reach_m(mission.radio), tuple(mission.routers.items()))


def needs_referee(mission: Mission, true_floor: Environment | None) -> bool:
    """Whether no peer can know which links truly hold, so that the review has to add them to the recording.

    The contact of each person of a crew is always judged there.
    """
    return bool(mission.crew) or not mission.announces or true_floor is not None or mission.radio.model == "path-loss"
