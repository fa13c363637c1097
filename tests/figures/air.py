"""Real peers with keys on a medium that loses packets, and on the 802.11 of ns-3 (:mod:`tests.campaigns.air`)."""

from __future__ import annotations

from pathlib import Path

from tests.campaigns.air.__main__ import TRIALS, USUAL, run_trial
from tests.campaigns.air.medium import lacking
from tests.figures.table import MissingInput, Size, Table, percent

TITLES = (
    "medium", "robots", "hosts", "packets a second", "Mbit/s", "airtime, %", "voice within 150 ms, %",
    "within 400 ms, %", "without a leader, %", "cores of the peers",
)  # fmt: skip


def measure(size: Size, folder: Path) -> Table:
    if why := lacking(needs_ns3=True) or lacking(needs_ns3=False):
        raise MissingInput(why)
    found = {}
    for name in USUAL:
        (folder / name).mkdir()
        found[name] = run_trial(name, folder / name)
    return table_of(found)


def table_of(found: dict[str, dict]) -> Table:
    rows, notes = [], []
    for name, phases in found.items():
        trial = TRIALS[name]
        medium = "bridge" if trial.rate_mbit_s is None else "ns-3"
        for phase, conditions in trial.phases.items():
            one = phases[phase]
            if conditions.fades_s:
                fades = ", ".join(f"{fade_s:g}" for fade_s in conditions.fades_s)
                back = ", ".join(f"{back_s:.2f}" for back_s in one["voice_back_s"])
                notes.append(
                    f"After fades of {fades} s ({medium}), voice is back within {back} s. Contact is reported without "
                    f"voice for {one['false_contact_s']:.1f} s at most."
                )
                continue
            notes += [f"Bulk gets {one['bulk_mbit_s']:.2f} Mbit/s."] if "bulk_mbit_s" in one else []
            rows.append((
                medium, str(trial.robots), phase, f"{one['packets_per_s']:.0f}", f"{one['mbit_s']:.2f}",
                f"{100 * one['airtime_at_6']:.0f}", percent(one.get("voice_in_150_ms")),
                percent(one.get("voice_in_400_ms")), percent(one["without_leader"]), f"{one['peers_cores']:.1f}",
            ))  # fmt: skip
    return Table(TITLES, rows, ["Each row is one run of 20 to 40 s.", *notes])
