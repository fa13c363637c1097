"""Campaign: the demo tells its story, whatever the seed.

    python -m tests.campaigns.demo_story                        # ten seeds
    python -m tests.campaigns.demo_story --first 20 --seeds 3

A relay of the route that the team shows dies, and a gap opens. The other robot closes it. The person then puts a router
down, and reaches the last room in contact over that robot and that router. The last estimate names the room that the
person is truly in, and the verdict has no incident. The command ends with status 1 if fewer than nine seeds in ten
tell the story, name that room, or have no incident.
"""

from __future__ import annotations

import argparse
from functools import partial
from typing import NamedTuple

from launcher.api import simulate_prepared
from launcher.commands.live import DEMO
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from launcher.review.judging.locating.report_track import describe_tracks
from launcher.simulate.virtual_team.listening import run_listening
from protocol.messages import ChainReport, Envelope, RouterDown

AIM = 0.9

LAST_ROOM = "Laboratory"

NOTICED_S = 2.0
CLOSED_S = 15.0
"""The gap has to last long enough to be seen, and no longer than a viewer waits."""


class Story(NamedTuple):
    lacks: list[str]
    """The parts that the mission has not told."""
    names_room: bool
    incidents: list[str]
    figures: str


def follow_story(seed: int) -> Story:
    """Simulate the demo."""
    routes: list[tuple[float, tuple[str, ...]]] = []
    down_s: dict[str, float] = {}

    def listen(time_s: float, envelope: Envelope) -> None:
        if isinstance(envelope.body, ChainReport):
            routes.append((time_s, envelope.body.route))
        elif isinstance(envelope.body, RouterDown):
            down_s.setdefault(envelope.body.router, round(time_s, 1))

    preparation = prepare(find_scenario(DEMO), lambda _: None)
    metrics = simulate_prepared(preparation, seed, conduct=partial(run_listening, listen))
    last = metrics.track.last
    located = describe_tracks([metrics.track])
    names_room = last.is_right and not last.is_lost
    incidents = [one.text for one in metrics.incidents]
    if not metrics.role_faults:
        return Story(["a relay dies"], names_room, incidents, located)

    (death,) = metrics.role_faults
    (other,) = {robot.name for robot in preparation.mission.robots} - {death.robot}
    shown = [route for time_s, route in routes if time_s < death.at_s][-1]
    gap = next((one for one in metrics.chain_breaks if death.robot in one.gone), None)
    parts = {
        "the relay is on the shown route": death.robot in shown,
        "a gap opens": gap and gap.lasted_s >= NOTICED_S,
        "the other robot closes it": gap and gap.lasted_s <= CLOSED_S and other in gap.closed_by,
        "then the router is put down": down_s and min(down_s.values()) > death.at_s,
        "the person reaches the last room": last.true_room == LAST_ROOM,
        "the last route has both": routes[-1][1] == ("base", other, *preparation.scenario.routers, "agent"),
        "the run passes": not metrics.failures,
    }
    breaks = ", ".join(f"{one.lasted_s:.1f} s from {one.at_s:.1f} s" for one in metrics.chain_breaks)
    figures = f"breaks: {breaks or 'none'}; put down at {down_s}; last route: {' '.join(routes[-1][1]) or 'none'}"
    lacks = [part for part, is_told in parts.items() if not is_told]
    return Story(lacks, names_room, incidents, f"{figures}; {located}")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--first", type=int, default=11, help="the first seed")
    parser.add_argument("--seeds", type=int, default=10, help="how many seeds")
    options = parser.parse_args()

    stories = []
    for seed in range(options.first, options.first + options.seeds):
        story = follow_story(seed)
        stories.append(story)
        state = f"lacks {story.lacks}" if story.lacks else "whole"
        print(f"seed {seed}: {state}; incidents: {story.incidents or 'none'}; {story.figures}", flush=True)

    told = sum(not story.lacks for story in stories)
    named = sum(story.names_room for story in stories)
    calm = sum(not story.incidents for story in stories)
    print(f"Of {options.seeds} seeds, {told} tell the story, {named} name the last room, and {calm} have no incident.")
    return int(min(told, named, calm) < AIM * options.seeds)


if __name__ == "__main__":
    raise SystemExit(main())
