"""Contact with batteries that need many reliefs, beside the same mission with endless batteries."""

from __future__ import annotations

from itertools import pairwise
from pathlib import Path

from agents.core.records import AnyRecord, Charge, Told
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure as measure_mission
from launcher.review.judging.text.measured_missions import counted_shares
from launcher.simulate.virtual_team import simulate
from protocol.messages import ReliefReport
from tests.figures.evaluated import FIRST_SEED
from tests.figures.scenarios import STARTS, field_conditions
from tests.figures.table import Size, Table, judged, percent

TITLES = ("batteries", "robots", "in contact, %", "longest break, s", "returns to charge", "least charge, %", "aim")

DURATION_S = 1200.0
BATTERY_S = 360.0
CHARGE_S = 180.0


class BatteryListener:
    """A recorder that keeps the least charge, and each robot's duties."""

    def __init__(self) -> None:
        self.least_charge = 1.0
        self.duties: dict[str, list[str]] = {}

    def record(self, _time_s: float, _peer: str, record: AnyRecord) -> None:
        if isinstance(record, Charge):
            self.least_charge = min(self.least_charge, record.charge)
        elif isinstance(record, Told) and isinstance(record.body, ReliefReport):
            for one in record.body.robots:
                self.duties.setdefault(one.robot, []).append(one.duty)

    @property
    def returns(self) -> int:
        changes = (pair for duties in self.duties.values() for pair in pairwise(duties))
        return sum(before != "charging" == after for before, after in changes)


def measure(size: Size, folder: Path) -> Table:
    duration_s = size.seconds(DURATION_S)
    file = folder / "scenario.toml"
    file.write_text(text := field_conditions("office", *STARTS["office"]))
    relays = prepare(file, lambda _: None).casting.roadmap.most_relays_needed()
    robots = 2 * relays + 1
    rows = []
    failures = []
    contacts = []
    charge = 0.5 + 0.5 * duration_s / DURATION_S  # so that a shortened mission has reliefs, too
    for keys in ("", f"battery_s = {BATTERY_S}\ncharge_s = {CHARGE_S}\ncharge = {charge}\n"):
        file.write_text(text.replace("count = 6\n", f"count = {robots}\n{keys}"))
        prepared = prepare(file, lambda _: None)
        listener = BatteryListener()
        trace = simulate(
            prepared.mission,
            prepared.environment,
            recorder=listener,
            seed=FIRST_SEED,
            duration_s=duration_s,
            casting=prepared.casting,
        )
        metrics = measure_mission(trace, prepared.environment)
        contacts.append(counted_shares(metrics)[0].chain_connected)
        longest_s = max((one.lasted_s for one in metrics.chain_breaks), default=0.0)
        met = contacts[-1] >= contacts[0] - 0.01 and listener.least_charge > 0.0
        own = str(listener.returns), percent(listener.least_charge), judged("within 1 point, none empty", met=met)
        rows.append(
            (
                f"{BATTERY_S:g} s, charged in {CHARGE_S:g} s" if keys else "endless",
                str(robots),
                percent(contacts[-1]),
                f"{longest_s:.1f}",
                *(own if keys else ("–", "–", "")),
            )
        )
        failures += (f"{rows[-1][0]}: {failure}" for failure in metrics.failures)
    notes = [
        f"One pair of missions of {duration_s:g} s on `office`, with seed {FIRST_SEED}.",
        f"The map can need {relays} relays. The batteries start at {percent(charge)} %.",
    ]
    return Table(TITLES, rows, notes, failures=failures)
