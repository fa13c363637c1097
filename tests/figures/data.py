"""Voice and bulk from the person to the base station, with real processes: over five relays, and while links change."""

from __future__ import annotations

import json
import os
import struct
import time
from itertools import pairwise
from pathlib import Path

import numpy as np

from protocol.buses.data_client import DataClient
from protocol.carrying.notices import Capacity
from protocol.carrying.packets import Datum
from tests.figures.demo import leaders_lost
from tests.figures.live_runs import SIGHTLINE, LiveRun, started
from tests.figures.table import Size, Table, judged, percent
from tests.figures.trees import environment_of
from tests.places import ROOT

BEGINS_S = 8.0
FRAME_S = 0.02
FRAME_BYTES = 50
"""Opus at 20 kbit/s."""

PICTURE_BYTES = 100_000

TITLES = (
    "the person", "links on the route", "route changes", "voice frames, %", "voice delay, ms: median (95 %)",
    "bulk, Mbit/s", "leaders lost", "aim",
)  # fmt: skip

LOWER = [corner for x in (4, 12, 20) for corner in ((x - 0.2, 0), (x - 0.2, 8), (x + 0.2, 8), (x + 0.2, 0))]
UPPER = [corner for x in (16, 8) for corner in ((x + 0.2, 10), (x + 0.2, 2), (x - 0.2, 2), (x - 0.2, 10))]
"""Five walls that reach in from both sides by turns, so that a chain needs a relay at the end of each."""

SCENARIO = """\
map = "winding.json"
[base]
position = [2.0, 1.0]
[agent]
start = [22.0, 1.0]
behaviour = "{behaviour}"
{goals}
speed_m_s = 1.3
heeds = true
[robots]
starts = [[4.0, 9.0], [8.0, 1.0], [12.0, 9.0], [16.0, 1.0], [20.0, 9.0]]
speed_m_s = 1.5
[radio]
model = "sight"
[channels]
pictures = "bulk"
"""


def measure(size: Size, folder: Path) -> Table:
    (folder / "winding.json").write_text(json.dumps({"outer": [[0, 0], *LOWER, [24, 0], [24, 10], *UPPER, [0, 10]]}))
    rows = []
    window_s = size.seconds(40.0)
    walk = f"goals = [[10.0, 5.0], [22.0, 1.0]]\nstart_after_s = {BEGINS_S}"
    for name, behaviour, goals in (("stands", "goals", ""), ("walks", "script", walk)):
        (folder / "talk.toml").write_text(SCENARIO.format(behaviour=behaviour, goals=goals))
        command = [*SIGHTLINE, "run", "talk.toml", "--duration", str(BEGINS_S + window_s + 2.0)]
        with started(command, folder, environment_of(ROOT)) as run:
            share, delays_s, bit_s, routes = _talk(run, window_s)
            lost = leaders_lost(run.metrics())
        median_ms, slow_ms = 1e3 * np.percentile(delays_s, (50, 95))
        links = sorted({len(route) - 1 for route in routes})
        met = slow_ms <= 60.0 and share >= 0.98 and bit_s >= 2e6 and not lost
        rows.append(
            (
                name,
                " to ".join(map(str, dict.fromkeys((links[0], links[-1])))),
                str(sum(one != other for one, other in pairwise(routes))),
                percent(share),
                f"{median_ms:.0f} ({slow_ms:.0f})",
                f"{1e-6 * bit_s:.1f}",
                str(lost),
                judged("60 ms, 98 %, 2 Mbit/s", met=met),
            )
        )
    return Table(TITLES, rows, [f"One run each, measured for {window_s:g} s."])


def _talk(run: LiveRun, window_s: float) -> tuple[float, list[float], float, list[tuple[str, ...]]]:
    """The share of frames that arrive and their delays, the rate of bulk, and the route of each second."""
    delays_s = []
    pictures = []
    routes = []

    def hear(tidings) -> None:
        if isinstance(tidings, Capacity) and tidings.route:
            routes.append(tidings.route)
        elif isinstance(tidings, Datum) and tidings.channel == "voice":
            delays_s.append(time.monotonic() - struct.unpack_from("d", tidings.payload)[0])
        elif isinstance(tidings, Datum):
            pictures.append(time.monotonic())

    endpoints = {entry["name"]: entry["endpoint"] for entry in run.mission["roster"]}
    team = run.mission["team"]
    base = DataClient(team, "base", endpoints["base"], hear)
    person = DataClient(team, "agent", endpoints["agent"], id)
    run.sleep_until(BEGINS_S)
    del routes[:-1]
    began_s = time.monotonic()
    frames = round(window_s / FRAME_S)
    sent = 0
    for frame in range(frames):
        time.sleep(max(began_s + frame * FRAME_S - time.monotonic(), 0.0))
        person.put("voice", struct.pack("d", time.monotonic()).ljust(FRAME_BYTES))
        if sent < len(pictures) + 4:  # there is always more to send
            person.put("pictures", os.urandom(PICTURE_BYTES))
            sent += 1
    bit_s = 8.0 * PICTURE_BYTES * len(pictures) / (time.monotonic() - began_s)
    time.sleep(0.5)
    for client in (base, person):
        client.close()
    return len(delays_s) / frames, delays_s, bit_s, routes
