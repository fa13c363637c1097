"""Compares the contact that the probes measure with the true one, in simulations by radio.

python -m tests.campaigns.measured_contact
"""

from __future__ import annotations

from pathlib import Path
from tempfile import TemporaryDirectory

from launcher.api import Metrics, simulate_scenario
from launcher.review.judging.text.measured_missions import counted_shares

TEAM = """
map = "office"
base = { position = [2.0, 3.0], sensors.wifi = {} }
routers.hall = { position = [10.0, 7.4], sensors.wifi = {} }
radio = { model = "path-loss", links = "radio" }
ranging.kit = false
[agent]
start = [4.0, 7.4]
sensors.wifi = {}
behaviour = "script"
speed_m_s = 1.3
steps = true
"""

WALKS = {
    "router off": """
goals = [[35.0, 20.0]]
heeds = true
[[faults]]
kind = "kill"
who = "hall"
at_s = 24.0
for_s = 12.0
""",
    "advice ignored": "goals = [[35.0, 20.0], [4.0, 7.4], [35.0, 20.0], [4.0, 7.4]]",
}

MISSIONS = (
    ("router off", 1, 70.0),
    ("router off", 2, 70.0),
    ("advice ignored", 1, 130.0),
    ("advice ignored", 2, 130.0),
    ("demo", 1, 70.0),
)
"""The walk or the packaged scenario, its seed, and its duration in seconds."""


def walk(name: str, seed: int, duration_s: float) -> Metrics:
    """Simulate one mission."""
    if name not in WALKS:
        return simulate_scenario(name, seed=seed, duration_s=duration_s)
    with TemporaryDirectory() as folder:
        (file := Path(folder, "walk.toml")).write_text(TEAM + WALKS[name], encoding="utf-8")
        return simulate_scenario(file, seed=seed, duration_s=duration_s)


def main() -> None:
    """Print both shares of each mission."""
    for name, seed, duration_s in MISSIONS:
        metrics = walk(name, seed, duration_s)
        measured = metrics.measured.share
        true = counted_shares(metrics)[0].chain_connected
        print(f"{name}, seed {seed}: measured {measured:.1%}, true {true:.1%}, {100.0 * (measured - true):+.1f} points")


if __name__ == "__main__":
    main()
