"""Campaign: a robot's pictures and its commands cross two relays on the modelled channel.

    python -m tests.campaigns.pictures [--seeds 3] [--duration 20]

The base station, two robots and the agent stand in four rooms in a row. Each hop passes one wall, and has a margin of
12 dB, because an order holds the robots. The whole team runs, so its own messages share the channel. The pictures and
the commands use channels of the kind ``latest``. Delays count from one end's peer to the other's, and a message that
never arrives counts as late.
"""

from __future__ import annotations

import argparse
import json
from itertools import pairwise
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

import numpy as np

from agents.core.records import Carried
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.figures.report_channel import measure_channel
from launcher.simulate.virtual_team.simulation import SimulatedTeam, simulate
from protocol.carrying.channels import STALE_S
from protocol.keys import Address
from protocol.messages import Envelope, OperatorOrder, encode
from tests.figures.table import Table, conclude, judged, percent

FIRST_SEED = 10
BEGINS_S = 5.0
PICTURE_S = 0.2
COMMAND_S = 0.1
COMMAND_BYTES = 40
WITHIN_S = 0.4
MARGIN_DB = 12.0

CHAIN = ("base", "robot1", "robot2", "agent")

TITLES = (
    "pictures at 5 Hz", "pictures within 400 ms, %", "their median delay, ms", "commands within 400 ms, %",
    "voice that arrives, %", "airtime, %", "time without a leader, %", "aim",
)  # fmt: skip

WALLS = [corner for x in (5, 15, 25) for corner in ((x - 0.1, 0), (x - 0.1, 28), (x + 0.1, 28), (x + 0.1, 0))]
FLOOR = {"outer": [(-5, 0), *WALLS, (35, 0), (35, 30), (-5, 30)]}
"""The doors are so far away that no link passes them."""

SCENARIO = """\
map = "rooms.json"
[base]
position = [0.0, 2.0]
[agent]
kind = "robot"
start = [30.0, 2.0]
behaviour = "goals"
talks = {talks}
says = [{{ at_s = 1, text = "Camera on." }}]
[robots]
starts = [[10.0, 2.0], [20.0, 2.0]]
[radio]
model = "path-loss"
links = "radio"
wall_db = 24.9
shadowing_db = 0
[channels]
camera = "latest"
drive = "latest"
"""


class Case(NamedTuple):
    picture_bytes: int
    talks: bool = False
    has_aim: bool = False

    @property
    def name(self) -> str:
        size = f"{self.picture_bytes // 1000} kB" if self.picture_bytes else "none"
        return size + ", beside voice" * self.talks


CASES = (Case(0, talks=True), Case(20_000, has_aim=True), Case(20_000, talks=True), Case(60_000, talks=True))


class Outcome(NamedTuple):
    pictures_s: list[float]
    commands_s: list[float]
    """The delay of each message that was sent; infinite if it has not arrived."""
    voice: float | None
    airtime: float
    has_leader: list[bool]
    margins_db: list[float]
    """Both are sampled with each command."""


def hold_robots(team: SimulatedTeam, name: str) -> None:
    """Give the order ``hold`` as soon as the peers have started."""
    team.time.run_until(0.2)
    bus = team.network.attach("visitor", lambda _: None, operator=True)
    order = OperatorOrder(correlation="hold", what="hold")
    envelope = Envelope(sender="visitor", incarnation=0, sequence=1, sent_at_s=0.0, body=order)
    bus.publish(Address(name, "visitor", "order", operator=True).key, encode(envelope))


def run_mission(case: Case, seed: int, duration_s: float) -> Outcome:
    with TemporaryDirectory() as folder:
        Path(folder, "rooms.json").write_text(json.dumps(FLOOR))
        (file := Path(folder, "pictures.toml")).write_text(SCENARIO.format(talks=json.dumps(case.talks)))
        ready = prepare(file, lambda _: None)
    coverage = ready.casting.truth.coverage(ready.mission)
    has_leader = []
    margins_db = []
    sent = {"camera": 0, "drive": 0}

    def conduct(team: SimulatedTeam, ends_s: float) -> float:
        hold_robots(team, ready.mission.team)
        for step in range(round(duration_s / COMMAND_S)):
            team.time.run_until(BEGINS_S + step * COMMAND_S)
            has_leader.append(team.leader() is not None)
            starts, ends = zip(*pairwise(team.peers[name].place for name in CHAIN), strict=True)
            margins_db.extend(coverage.margins_db(list(starts), list(ends)).tolist())
            team.peers["base"].send_data("drive", bytes(COMMAND_BYTES))
            sent["drive"] += 1
            if case.picture_bytes and step % round(PICTURE_S / COMMAND_S) == 0:
                team.peers["agent"].send_data("camera", bytes(case.picture_bytes))
                sent["camera"] += 1
        team.time.run_until(ends_s)
        return ends_s

    ends_s = BEGINS_S + duration_s + STALE_S
    trace = simulate(
        ready.mission, ready.environment, duration_s=ends_s, seed=seed, casting=ready.casting, conduct=conduct
    )
    arrived: list[Carried] = [record for _, _, record in trace.carried]
    pictures_s, commands_s = (
        [*(took_s := [one.took_s for one in arrived if one.channel == channel]), *[np.inf] * (count - len(took_s))]
        for channel, count in sent.items()
    )
    figures = measure_channel(trace)
    return Outcome(pictures_s, commands_s, figures.voice_arrived, figures.load, has_leader, margins_db)


def measure_pictures(seeds: range, duration_s: float) -> Table:
    rows = []
    margins_db = []
    for case in CASES:
        outcomes = [run_mission(case, seed, duration_s) for seed in seeds]
        pictures_s, commands_s, has_leader = (
            np.concatenate([getattr(one, field) for one in outcomes])
            for field in ("pictures_s", "commands_s", "has_leader")
        )
        margins_db += [margin_db for one in outcomes for margin_db in one.margins_db]
        in_time = float(np.mean(pictures_s <= WITHIN_S)) if len(pictures_s) else None
        arrived_s = pictures_s[np.isfinite(pictures_s)]
        rows.append(
            (
                case.name,
                percent(in_time),
                f"{1e3 * np.median(arrived_s):.0f}" if len(arrived_s) else "–",
                percent(float(np.mean(commands_s <= WITHIN_S))),
                percent(float(np.mean([one.voice for one in outcomes])) if case.talks else None),
                percent(float(np.mean([one.airtime for one in outcomes]))),
                percent(1.0 - float(np.mean(has_leader))),
                judged("90 %, with a leader", met=in_time >= 0.9 and has_leader.all()) if case.has_aim else "",
            )
        )
    sizes = f"Each row has {len(seeds)} missions with {duration_s:g} s of traffic."
    off_db = max(abs(margin_db - MARGIN_DB) for margin_db in margins_db)
    margins = f"Each hop's margin stayed within {off_db:.2f} dB of {MARGIN_DB:g} dB."
    return Table(TITLES, rows, [sizes, margins])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, default=3, help="missions of each row")
    parser.add_argument("--duration", type=float, default=20.0, help="seconds of traffic in each mission")
    options = parser.parse_args()
    return conclude(measure_pictures(range(FIRST_SEED, FIRST_SEED + options.seeds), options.duration))


if __name__ == "__main__":
    raise SystemExit(main())
