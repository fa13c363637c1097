"""How true the team's reports of contact are on a floor that has boxes and a closed corridor which its map lacks."""

from __future__ import annotations

from pathlib import Path

from launcher.describe.scenario_file.preparation import prepare
from launcher.simulate.virtual_team import simulate
from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures.claims import Claims, Listener, judge_claims, true_contact
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import AS_IT_IS, on_floor12
from tests.figures.table import Size, Table, judged

TITLES = (
    "evidence",
    "true breaks",
    'says "holds" for at most, s',
    "alarm after at most, s",
    "denies contact, s",
    "aim",
)


def measure(size: Size, folder: Path) -> Table:
    # Without scanners the plan stays wrong, so only what the peers measure can tell of a break.
    heard = f"{on_floor12(scanners=False)}[world]\nmap = '{AS_IT_IS}'\n"
    ranged = heard.replace('[radio]\nmodel = "sight"', "[ranging]\nneeds_sight = true")
    rows = []
    duration_s = size.seconds(60.0)
    for name, text in (("heard: the radio ends at walls", heard), ("ranged: the radio is ideal", ranged)):
        (folder / "scenario.toml").write_text(text, encoding="utf-8")
        found = run_missions(folder / "scenario.toml", size.count(2), duration_s)
        false_s = max((time_s for claims in found for time_s in claims.false_s), default=0.0)
        alarm_s = max((time_s for claims in found for time_s in claims.alarms_s), default=0.0)
        rows.append(
            (
                name,
                str(sum(len(claims.breaks_s) for claims in found)),
                f"{false_s:.2f}",
                f"{alarm_s:.2f}",
                f"{sum(claims.denied_s for claims in found):.1f}",
                judged("1 s, 2.5 s", met=false_s <= 1 and alarm_s <= 2.5),
            )
        )
    return Table(TITLES, rows, [f"Missions in each row: {size.count(2)} of {duration_s:g} s."])


def run_missions(file: Path, count: int, duration_s: float) -> list[Claims]:
    prepared = prepare(file, lambda _: None)
    mission = prepared.mission
    environment = prepared.environment

    def run(seed: int) -> Claims:
        listener = Listener()
        trace = simulate(
            mission, environment, seed=seed, duration_s=duration_s, casting=prepared.casting, recorder=listener
        )
        return judge_claims(listener, *true_contact(trace, environment))

    return list(run_seeds(run, range(FIRST_SEED, FIRST_SEED + count)))
