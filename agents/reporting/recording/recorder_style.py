"""Colours and styles of a recording's lines and curves."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import cycle

import numpy as np
import rerun as rr

from agents.mission import Mission
from agents.reporting.recording.recorder_file import RecordingFile
from agents.reporting.recording.recorder_layout import CHAIN, call_agents

BASE_STATION = 0xF5B83DFF
ROBOT = 0x4DB8FFFF
AGENT = 0xFF5D7EFF
UNKNOWN = 0xC0C4CCFF
ROUTER = 0x2FE0DCFF
ROLE_COLOURS = {"base_station": BASE_STATION, "robot": ROBOT, "tracked_agent": AGENT, "router": ROUTER}
PERSONS = (AGENT, 0xD98CFFFF, 0xFF9A52FF, 0xF2F2F2FF, 0xC6E85AFF, 0xFFB3D1FF, 0xC9A27EFF, 0x9D94FFFF)
"""The colours of a crew's persons, in their order."""
ROBOT_CURVES = (ROBOT, 0x5BE0C8FF, 0xF5E03DFF, 0xB48CFFFF, 0xFF8C42FF, 0xC0C4CCFF, 0x7FD45BFF, 0xFF9CC0FF)
"""The colours that distinguish the curves of robots."""
TERM_CURVES = (*ROBOT_CURVES, AGENT, 0x8C6D4FFF, 0xF2F2F2FF, 0x2F8496FF, 0x9D2F5BFF)
"""The colours that distinguish the curves of cost terms."""
CUT_OFF = 0xB48CFFFF
"""A peer that no links join to the base station."""
DOWN = 0xA9B0BCFF
"""A peer whose process does not run."""
BEST = 0xFFFFFFFF
"""The likeliest position of a person."""
MAYDAY = 0xFFE600FF
"""The true position of a call for help."""
WALKED = 0xFFFFFF80
"""The path that a person has probably walked."""
ESTIMATOR = 0x7CFF6BFF
"""The answer of a scenario's own estimator."""
ROUTE = 0xF5E03DFF
"""The path that a tracked agent is about to take."""
ECHO = 0xA8DCFFFF
"""The points of a laser scan."""
TITLE = 0xF2F2F2FF
STAIRS = 0xD9C9A8FF
LIFT = 0x8FB4C8FF
WALL = 0xB9C2D0FF
CELL = 0x8A94A638
SIGHT = 0xC8D2E070
TRUE_WALL = 0xFFA040FF
FRONTIER = 0x4F7F8CFF
"""The border of unexplored space."""
GAINED = 0x2F8496FF
"""Floor that was found where the plan has a wall."""
AREA_COLOURS = {
    "obstacle": 0xD2A263FF,
    "thin": 0xD2A263FF,
    "blocked": 0xD2A263FF,
    "closed": 0xB09CF7FF,
    "opened": 0xB09CF7FF,
    "doubted": 0xF5E03DFF,
}
KEEP_OUT_ZONE = 0xE0623AFF
SPEED_ZONE = 0xD9A62EFF
COVERED = 0x7C6CFFFF
"""Floor within the reach of the radios."""
LOSSY = 0xFF8455FF
"""Areas with a high radio loss."""
GRADES = {"ample": 0x2E8B5CC0, "weak": 0xC99A12C0, "failing": 0xC850E6C0, "unmeasured": 0x6F8FB0C0}
"""The colours of a person's path, by the grade of their margin."""
GAP = 0xFF9A2EFF
IN_SIGHT = 0x5BE08AFF
OUT_OF_SIGHT = 0xFF4D4DFF
MODES = {
    "waiting": 0x7A8290FF,
    "moving": 0x4DB8FFFF,
    "yielding": 0xB48CFFFF,
    "arrived": 0x5BE08AFF,
    "holding": 0xF5B83DFF,
    "retreating": 0xFF8C42FF,
    "down": OUT_OF_SIGHT,
}
SHORT_LABELS = {
    "in contact": "yes",
    "no contact": "no",
    "unknown": "?",
    "outside": "out",
    "linked": "yes",
    "cut off": "no",
}
"""Short labels for states. The viewer cuts off a label where its state ends, and most breaks of contact are short."""
LEVELS = {
    "debug": rr.TextLogLevel.DEBUG,
    "info": rr.TextLogLevel.INFO,
    "warning": rr.TextLogLevel.WARN,
    "error": rr.TextLogLevel.ERROR,
}
SERIES = {"cost": ["cost", "lower bound"]}


def style(file: RecordingFile, mission: Mission, *, is_reviewed: bool = False) -> None:
    """Set the style of all entities that need their own style, and draw the placed routers. Call this once.

    If the recording ``is_reviewed``, the review writes the routers' names.
    """
    series = {**SERIES, "in_hand": [entry.name for entry in mission.robots]}
    if mission.crew:
        series["connected"] = ["all visible", "all in contact", "team connected"]
    else:
        series["connected"] = [f"{call_agents(mission, 'person')} visible", "in contact", "team connected"]
    for entry in mission.roster:
        style_lane(file, f"mode/{entry.name}", MODES)

    for entity, colours, widths in (
        ("connected", [AGENT, IN_SIGHT, ROBOT], [6.0, 3.5, 1.5]),  # later ones are drawn over earlier ones
        ("lambda2", [ROBOT], [1.5]),
        ("planning_ms", [BASE_STATION], [1.5]),
        ("cost", [BASE_STATION, IN_SIGHT], [3.0, 1.5]),
        ("certified", [IN_SIGHT], [1.5]),
        ("in_hand", [ROBOT] * len(mission.robots), [1.0] * len(mission.robots)),
        ("in_sight_s", [AGENT], [1.5]),
    ):
        file.log(
            entity,
            rr.SeriesLines(
                colors=np.array(colours, dtype=np.uint32),
                widths=widths,
                names=series.get(entity, entity),
                interpolation_mode=rr.components.InterpolationMode.StepAfter,
            ),
            static=True,
        )

    for entity, colour, width, order in (
        ("world/sight", SIGHT, 0.5, 5.0),
        (CHAIN, IN_SIGHT, 2.0, 10.0),
        ("world/chain/in_sight", IN_SIGHT, 2.0, 10.0),
        ("world/chain/broken", OUT_OF_SIGHT, 1.0, 9.0),
        ("world/motion/ways", faded(ROBOT, 0x60), 1.0, 6.0),
        ("world/motion/released", ROBOT, 2.0, 7.0),
    ):
        file.log(entity, file.space.lines(colors=colour, radii=-width, order=order), static=True)
    file.log("world/motion/stages", file.space.points(colors=faded(ROBOT, 0x60), radii=-2.0, order=6.0), static=True)

    if mission.routers:
        places = [*map(file.space.point, mission.routers.values())]
        names = list(mission.routers)
        routers = file.space.points(places, colors=ROUTER, radii=-4.0, labels=names, show_labels=not is_reviewed)
        file.log("world/map/routers", routers, static=True)


def style_lane(
    file: RecordingFile, lane: str, colours: Mapping[str, int], labels: Mapping[str, str] = SHORT_LABELS
) -> None:
    """Give each state of a lane its colour and its label. A state without a label shows its name."""
    values = np.array(list(colours.values()), dtype=np.uint32)
    texts = [labels.get(one, one) for one in colours]
    file.log(lane, rr.StateConfiguration(values=list(colours), labels=texts, colors=values), static=True)


def colours_of(mission: Mission) -> dict[str, int]:
    """Return each peer's colour, which depends on its role. Each person of a crew has a separate colour."""
    return {entry.name: ROLE_COLOURS[entry.role] for entry in mission.roster} | dict(zip(mission.crew, cycle(PERSONS)))


def faded(colour: int, alpha: int) -> int:
    """The colour 0xRRGGBBAA with another alpha."""
    return (colour & ~0xFF) | alpha
