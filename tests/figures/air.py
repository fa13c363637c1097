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


def measure(_size: Size, folder: Path) -> Table:
    if why := lacking(needs_ns3=True):
        raise MissingInput(why)
    trial = TRIALS["voice"]
    ((name, phase),) = trial.phases.items()
    found = run_trial("voice", folder)[name]
    row = str(trial.robots), f"{found['packets_per_s']:.0f}", *(percent(found[share]) for share in SHARES)
    note = (
        f"This is one run of {phase.seconds:g} s. "
        f"In the median second, the emulator lagged by up to {1e3 * found['ns3_lag_s']:.0f} ms."
    )
    return Table(("robots", "packets a second", *SHARES.values()), [row], [note])
