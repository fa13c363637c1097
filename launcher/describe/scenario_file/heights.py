"""Derives from a scenario the heights of the tags, and the greatest difference in height along a range."""

from __future__ import annotations

from typing import Final

from msgspec import structs

from agents.mission import Mission
from agents.slant import USUAL_ANTENNA_M

USUAL_TAG_M: Final = 1.7
"""Default height of the tag of a real person, or of a simulated person with postures."""


def with_heights(mission: Mission) -> Mission:
    """Return the mission with the height of each tag, and the greatest difference in height between antenna and tag.

    A tag gets a height only if it needs one. The simulated tag is at the height of the person's ranging sensor, so that
    a simulation behaves like a live run.
    """
    persons = mission.person_traits
    lines = mission.sensors.items()
    stated_m = {peer: [one.height_m for one in own.values() if one.height_m is not None] for peer, own in lines}
    tagged = (name for name, one in persons.items() if one.manners.postures or not (one.simulated or one.is_robot))
    usual_m = dict.fromkeys(tagged, USUAL_TAG_M)
    tags_m = {
        name: one.tag_height_m or max(stated_m.get(name, ()), default=usual_m.get(name))
        for name, one in persons.items()
    }
    if not (highest_m := max(filter(None, tags_m.values()), default=0.0)):
        return mission

    antennas_m = [height_m for peer, own_m in stated_m.items() if peer not in persons for height_m in own_m]
    if not antennas_m or any(one.simulated for one in persons.values()):  # the built-in radio may range these persons
        antennas_m.append(USUAL_ANTENNA_M)
    rise_m = max(max(one_m, highest_m - one_m) for one_m in antennas_m)

    return structs.replace(
        mission,
        ranging=structs.replace(mission.ranging, rise_m=rise_m),
        tag_height_m=None if mission.crew else tags_m[mission.tracked_agent.name],
        crew={name: structs.replace(one, tag_height_m=tags_m[name]) for name, one in mission.crew.items()},
    )
