"""How the traffic of a simulated team grows with its size. All robots drive at the start of a tour, and send most."""

from __future__ import annotations

from pathlib import Path

from launcher.api import simulate_scenario
from tests.figures.table import Size, Table, judged, percent

TITLES = ("robots", "frames a second", "Mbit/s", "airtime, %", "contact, %", "times four robots", "aim")

SEED = 500
MOST_TIMES = 2.4

TOUR = """\
map = '{floor}'
base.position = [2.0, 6.5]
world.radio.wall_db = 10
[agent]
start = [5.0, 6.5]
announces = false
behaviour = "tour"
speed_m_s = 1.3
heeds = true
pause_s = 8.0
manners = {{ stops_every_m = 25.0, turns_every_m = 60.0, strays_m = 0.3 }}
[robots]
count = {robots}
body = "differential"
pose_noise_m = 0.02
radius_m = 0.17
speed_m_s = 1.5
scanner = true
[radio]
model = "path-loss"
links = "radio"
[ranging]
tag = "helmet"
simulated.model = "building"
"""


def measure(size: Size, folder: Path) -> Table:
    floor = Path(__file__).parent / "floors" / "floor12.json"
    duration_s = size.seconds(25.0)
    rows = []
    rates = []
    for robots in (4, 8):
        file = folder / f"tour{robots}.toml"
        file.write_text(TOUR.format(floor=floor, robots=robots), encoding="utf-8")
        figures = simulate_scenario(file, seed=SEED, duration_s=duration_s)
        channel = figures.channel
        rates.append(channel.bit_s)
        times = rates[-1] / rates[0]
        rows.append(
            (
                str(robots),
                f"{channel.frames_per_s:.0f}",
                f"{1e-6 * channel.bit_s:.2f}",
                percent(channel.load),
                percent(figures.whole_run.chain_connected),
                f"{times:.2f}",
                judged(f"{MOST_TIMES} times", met=times <= MOST_TIMES) if rows else "",
            )
        )
    return Table(TITLES, rows, [f"Each row is one tour of {duration_s:g} s on `floor12`, from the first greeting on."])
