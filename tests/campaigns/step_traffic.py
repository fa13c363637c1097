"""Campaign: what a person's steps add to the traffic on the modelled channel.

    python -m tests.campaigns.step_traffic [--duration 120]

A person tours a floor with three placed routers. No advice is sent, so the walk is the same with and without steps.
The difference is the cost of the message ``steps``, and of the field ``track`` in the estimates.
The traffic is that of the verdict's line *Channel*: all frames on all hops, compressed, with their heads.
"""

from __future__ import annotations

import argparse
from unittest import mock

from msgspec import structs

from agents.peer.shell import PeerShell
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.figures.report_channel import ChannelFigures, measure_channel
from launcher.simulate.virtual_team.simulation import simulate
from protocol.messages import Advice
from tests.figures.table import Table, conclude, judged
from tests.yardstick.rows import list_tours

TITLES = ("mission", "frames a second", "kbit/s", "airtime, %")

AIM_BIT_S = 2000.0


def measure_walk(duration_s: float, *, has_steps: bool) -> ChannelFigures:
    """The traffic of a mission in which no advice is sent."""
    tour = list_tours(["steps-alone"], drops_steps=not has_steps)[0]
    scenario, ground = tour.read()
    scenario = structs.replace(scenario, agent=structs.replace(scenario.agent, heeds=False), duration_s=duration_s)
    ready = prepare(tour.file, lambda _: None, (scenario, ground))
    publish = PeerShell._publish

    def publish_others(shell, body, *arguments, **options):
        if not isinstance(body, Advice):
            publish(shell, body, *arguments, **options)

    with mock.patch.object(PeerShell, "_publish", publish_others):
        return measure_channel(simulate(ready.mission, ready.environment, casting=ready.casting))


def measure_traffic(duration_s: float) -> Table:
    plain, whole = (measure_walk(duration_s, has_steps=has_steps) for has_steps in (False, True))
    missions = {"without steps": plain, "with steps": whole}
    rows = [
        (name, f"{one.frames_per_s:.1f}", f"{1e-3 * one.bit_s:.1f}", f"{100.0 * one.load:.2f}")
        for name, one in missions.items()
    ]
    added_bit_s = whole.bit_s - plain.bit_s
    notes = [f"Each mission lasts {duration_s:g} s. The steps and the track add {1e-3 * added_bit_s:.1f} kbit/s."]
    return Table(
        TITLES, rows, notes, aims=[judged(f"At most {AIM_BIT_S:.0f} bit/s", met=added_bit_s <= AIM_BIT_S) + "."]
    )


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--duration", type=float, default=120.0, help="seconds of each mission")
    return conclude(measure_traffic(parser.parse_args().duration))


if __name__ == "__main__":
    raise SystemExit(main())
