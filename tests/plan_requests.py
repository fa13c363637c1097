"""Plan requests for tests: the floor, links and robots of a casting, and whatever a test says besides."""

from dataclasses import replace

from agents.belief.tracking.target import Target
from agents.policies.request import PlanRequest


def make_request(casting, onset, path=(), *, region=None, links=None, **fields):
    """A request for a person who announces a path, or is in a region, or of whom nothing is known.

    ``links`` are fields of the link model, and ``fields`` those of the request.
    """
    roadmap = casting.roadmap
    chains = casting.roadmap.briefing.planning.redundancy
    return PlanRequest(
        world=roadmap.world,
        links=replace(roadmap.links, **links or {}),
        targets=(Target(name="agent", announced_path=tuple(path), region=region, chains=chains),),
        robots=roadmap.team.robots,
        onset=onset,
        **fields,
    )
