"""A voice over a chain of real peers with credentials, on the 802.11 of ns-3 (:mod:`tests.campaigns.air`)."""

from __future__ import annotations

from pathlib import Path

from tests.campaigns.air.__main__ import TRIALS, run_trial
from tests.campaigns.air.medium import lacking
from tests.figures.table import MissingInput, Size, Table, percent

SHARES = {
    "airtime_at_6": "airtime without retries, %",
    "voice_in_150_ms": "voice packets within 150 ms, %",
    "voice_in_400_ms": "within 400 ms, %",
    "without_leader": "time without a leader, %",
}


TITLES = ("run", "packets a second", *SHARES.values(), "emulator's lag, ms")

RUNS = 3
"""Each run gets a row, because the runs of one commit differ more than two commits do."""


def measure(size: Size, folder: Path) -> Table:
    if why := lacking(needs_ns3=True):
        raise MissingInput(why)
    trial = TRIALS["voice"]
    ((name, phase),) = trial.phases.items()

    rows = []
    for run in map(str, range(1, size.count(RUNS) + 1)):
        (folder / run).mkdir()
        figures = run_trial("voice", folder / run)[name]
        shares = (percent(figures[share]) for share in SHARES)
        rows.append((run, f"{figures['packets_per_s']:.0f}", *shares, f"{1e3 * figures['ns3_lag_s']:.0f}"))

    note = f"Each run has {trial.robots} robots, and lasts {phase.seconds:g} s."
    return Table(TITLES, rows, [note, "The lag is the median of each second's greatest lag."])
