"""Teams with scanners in buildings that differ from their plans, beside teams that are given the true map."""

from __future__ import annotations

import math
from collections.abc import Sequence
from pathlib import Path
from statistics import mean
from typing import NamedTuple

from launcher.simulate.workers.mission_pool import run_seeds
from tests.figures import building_scenarios as scenarios
from tests.figures.building_missions import Outcome, run_case
from tests.figures.evaluated import FIRST_SEED
from tests.figures.map_quality import nine_in_ten_s
from tests.figures.table import Size, Table, judged, percent, with_interval

TITLES = (
    "the building, the person",
    "missions",
    "in contact, %",
    "beside the true map, points",
    "pace, %",
    "drove into thing, person, bystander",
    "held up, s",
    "90 % in the map after, s",
    "never mapped, %",
    "ghosts",
    "processor time, times",
    "kB/s a robot",
    "aims",
)

USUAL_S = 60.0

IN_HOSPITAL_S = 30.0
"""A second there costs three times as much."""


class Row(NamedTuple):
    """The missions of a row, and its own aims. A row with paired missions has to stay within 3 points of them."""

    name: str
    cases: Sequence[scenarios.Case]
    seeds: int = 2
    duration_s: float = USUAL_S
    contact: float | None = None
    pace: float | None = None
    delay_s: float = 2.0


def measure(size: Size, folder: Path) -> Table:
    scenarios.check_inputs()
    return measure_rows(make_rows(size, folder), size)


def measure_rows(rows: Sequence[Row], size: Size, first_seed: int = FIRST_SEED) -> Table:
    seeds = {row.name: range(first_seed, first_seed + size.count(row.seeds)) for row in rows}
    jobs = [
        (row.name, case, seed, size.seconds(row.duration_s))
        for row in rows
        for case in row.cases
        for seed in seeds[row.name]
    ]
    outcomes = list(run_seeds(lambda job: run_case(*jobs[job][1:]), range(len(jobs))))
    by_row = {row.name: [one for job, one in zip(jobs, outcomes, strict=True) if job[0] == row.name] for row in rows}
    return Table(
        TITLES,
        [cells(row, by_row[row.name]) for row in rows],
        [
            f"Missions last {' or '.join(dict.fromkeys(f'{job[3]:g}' for job in jobs))} s.",
            f"Their seeds begin at {first_seed}.",
        ],
        aims=common_aims(outcomes),
        failures=[f"{name}: {failure}" for name, found in by_row.items() for one in found for failure in one.failures],
    )


def make_rows(size: Size, folder: Path) -> list[Row]:
    floors = scenarios.FLOORS
    return [
        Row("boxes, ignores the advice", [scenarios.with_boxes(plan, folder, heeds=False) for plan in floors]),
        Row("boxes, heeds", [scenarios.with_boxes(plan, folder, heeds=True) for plan in floors], contact=0.99),
        Row("no plan, heeds", [scenarios.without_plan(floor, folder) for floor in floors], contact=0.97, pace=0.7),
        Row("Open-RMF's office", [scenarios.in_office(folder)]),
        Row("hospital with boxes", [scenarios.in_hospital(folder)], seeds=1, duration_s=IN_HOSPITAL_S, delay_s=3.0),
        Row(
            "things come and go, bystanders",
            [scenarios.with_comings_and_goings(size.seconds(USUAL_S), folder)],
            seeds=1,
        ),
    ]


def cells(row: Row, found: Sequence[Outcome]) -> tuple[str, ...]:
    contacts = [one.contact for one in found]
    pace = mean(one.pace for one in found)
    delays_s = [sighting.delay_s for one in found for sighting in one.sightings]
    aims = []
    beside = "–"
    cost = "–"
    delay = "–"
    never = "–"
    if paired := [one for one in found if one.paired_contact is not None]:
        differences = [one.contact - one.paired_contact for one in paired]
        ratio = sum(one.processor_s for one in paired) / sum(one.paired_processor_s for one in paired)
        beside = with_interval(differences, "+")
        cost = f"{ratio:.2f}"
        aims += [judged("3 points", met=mean(differences) >= -0.03), judged("1.5 times", met=ratio <= 1.5)]
    if row.contact is not None:
        aims.append(judged(f"{100 * row.contact:g} %", met=mean(contacts) >= row.contact))
    if row.pace is not None:
        aims.append(judged(f"{100 * row.pace:g} % of the pace", met=pace >= row.pace))
    if delays_s:
        delay_s = nine_in_ten_s(delays_s)
        delay = "never" if math.isinf(delay_s) else f"{delay_s:.1f}"
        never = f"{percent(mean(map(math.isinf, delays_s)))} of {len(delays_s)}"
        aims.append(judged(f"{row.delay_s:g} s", met=delay_s <= row.delay_s))
    touches = ", ".join(str(sum(kind)) for kind in zip(*(one.touches for one in found), strict=True))
    return (
        row.name,
        str(len(found)),
        with_interval(contacts),
        beside,
        percent(pace),
        touches,
        f"{max(one.hold_up_s for one in found):.1f}",
        delay,
        never,
        str(sum(len(one.ghosts) for one in found)),
        cost,
        f"{max(one.bytes_per_s for one in found) / 1000:.2f}",
        "; ".join(aims),
    )


def common_aims(found: Sequence[Outcome]) -> list[str]:
    """A sentence for each aim that holds for every mission."""
    aims = {
        "No robot drives into anything": not any(any(one.touches) for one in found),
        "The person is never held up for 10 s": all(one.hold_up_s < 10.0 for one in found),
        "No ghosts": not any(one.ghosts for one in found),
        "At most 2 kB/s a robot in every mission": all(one.bytes_per_s <= 2000.0 for one in found),
    }
    return [f"{judged(aim, met=met)}." for aim, met in aims.items()]
