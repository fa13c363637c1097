"""Says which robots drive on if a team splits, why that rule applies, and what its drawback is."""

from __future__ import annotations

from agents.core.wording import list_robots
from agents.mission import Mission, brief


def describe_split_rule(mission: Mission) -> list[str]:
    """Return a line on the rule and its reason, and a line on its drawback. A team without robots gets no lines."""
    if not mission.robots:
        return []
    if brief(mission).drives_in_parts:
        return [
            "If the team splits, each partition drives on, because all robots have scanners.",
            "  Robots of different partitions are then kept apart by their scanners alone, so each scanner must see "
            "the other robots. If one does not, set needs_majority = true in [planning].",
        ]

    voters = mission.voters
    count = len(voters.voters)
    cost = "The robots stop whenever the leader loses its majority."
    if count > 2:  # in the example, the base station's side is not the smaller one, and still has no majority
        cost = (
            f"The robots of a smaller partition stop. All stop if a dead relay leaves {count // 2} on the base "
            f"station's side and {(count - 1) // 2} on the other."
        )
    return [
        f"If the team splits, only a partition with a majority drives on, because {_why_majority(mission)}.",
        f"  The base station and the robots are {count} voters, and a majority is {voters.describe_votes_needed()}. "
        + cost,
    ]


def _why_majority(mission: Mission) -> str:
    blind = [robot.name for robot in mission.robots if not mission.build_of(robot.name).scanner]
    if mission.motion == "stages":
        return "the robots drive in stages"
    if not blind:
        return "planning.needs_majority is true"
    if len(blind) == len(mission.robots):
        return "the robots have no scanners"
    return f"{list_robots(blind)} {'have' if blind[1:] else 'has'} no scanner"
