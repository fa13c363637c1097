"""Contact with several persons, and what they cost, beside one person on the same first walk."""

from __future__ import annotations

import time
from pathlib import Path
from statistics import mean

from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, judged, percent, with_interval

TITLES = (
    "persons", "robots", "missions", "all in contact, %", "worst mission", "processor, s per s", "messages per s",
    "aim",
)  # fmt: skip

PERSON_STARTS = ((4.5, 10.5), (4.5, 11.5))
TOUR = 'behaviour = "tour"\n'
HEEDS = 'behaviour = "tour"\nheeds = true\n'
PAIRED = 'stays_with = "person1"\n'

ROWS = {
    "one": ((TOUR,), 2, 5, None),
    "a pair that keeps together": ((TOUR, PAIRED), 2, 5, None),
    "two on tours of their own": ((TOUR, TOUR), 2, 5, 0.93),
    "two who heed the advice": ((HEEDS, HEEDS), 2, 5, 0.99),
}
"""Keys of each person, robots as a multiple of k, missions, and the aim."""


def scenario_of(persons, robots: int) -> str:
    head, _, rest = field_conditions("office", *STARTS["office"]).partition("[agent]")
    tables = (
        f"[agents.person{number}]\nstart = {list(start)}\nannounces = false\nspeed_m_s = 1.3\n{keys}"
        for number, (keys, start) in enumerate(zip(persons, PERSON_STARTS, strict=False), 1)
    )
    return head + "".join(tables) + rest[rest.index("[robots]") :].replace("count = 6", f"count = {robots}")


def run_missions(file: Path, count: int, duration_s: float):
    """For each seed: the figures, and the processor time and the messages of each simulated second."""
    prepared = prepare(file, lambda _: None)

    def run(seed: int):
        published = []

        def conduct(team, ends_s):
            for peer in team.peers.values():
                peer.said = lambda *_: published.append(None)
            team.time.run_until(ends_s)
            return ends_s

        began_s = time.process_time()
        trace = simulate(
            prepared.mission,
            prepared.environment,
            seed=seed,
            duration_s=duration_s,
            casting=prepared.casting,
            conduct=conduct,
        )
        used_s = time.process_time() - began_s
        return measure_mission(trace, prepared.environment), used_s / duration_s, len(published) / duration_s

    return list(run_seeds(run, range(FIRST_SEED, FIRST_SEED + count)))


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(60.0)
    file = folder / "scenario.toml"
    rows = []
    failures = []
    alone = None
    file.write_text(field_conditions("office", *STARTS["office"]))
    relays = prepare(file, lambda _: None).casting.roadmap.most_relays_needed()
    for name, (persons, multiple, missions, aim) in ROWS.items():
        file.write_text(scenario_of(persons, multiple * relays))
        found, used, published = zip(*run_missions(file, size.count(missions), duration_s), strict=True)
        shares = [counted_shares(metrics)[0].chain_connected for metrics in found]
        verdict = "" if aim is None else judged(f"{100 * aim:g} %", met=mean(shares) >= aim)
        if PAIRED in persons:
            verdict = judged("within 2 points of one", met=mean(shares) >= alone - 0.02)
        alone = mean(shares) if alone is None else alone
        rows.append(
            (
                name,
                str(multiple * relays),
                str(len(shares)),
                with_interval(shares),
                percent(min(shares)),
                f"{mean(used):.2f}",
                f"{mean(published):.0f}",
                verdict,
            )
        )
        failures += [failure for metrics in found for failure in metrics.failures]
    notes = [
        f"Missions last {duration_s:g} s, and their seeds begin at {FIRST_SEED}.",
        f"The longest chain on this map needs {relays} robots.",
    ]
    return Table(TITLES, rows, notes, failures=failures)
