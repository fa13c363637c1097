"""The rows of the yardstick, and their tours. Whoever changes one has to measure the base again."""

from __future__ import annotations

import shutil
from collections.abc import Iterable, Sequence
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from msgspec import structs

from launcher.describe.scenario_file.ground import Ground, read_with_map
from launcher.describe.scenario_file.ranging_tables import Ranging
from launcher.describe.scenario_file.robot_tables import Robots
from launcher.describe.scenario_file.router_tables import RouterTable
from launcher.describe.scenario_file.scenario import Scenario
from tests.figures.scenarios import TOURS
from tests.places import ROOT, SHARED

SCENARIOS = Path(__file__).resolve().with_name("scenarios")

PACKAGED = ROOT / "launcher" / "scenarios"

FURTHER_SEEDS = 5000

MISSION_S = 240.0
"""Duration of the walks of the main rows. In a short one, dropped radios hardly run out, and few goals are met."""

SHORT_S = 60.0
"""Duration of the walks of the short rows, which together compare two commits in a quarter of an hour."""

TRACED_DBM = 8.0
"""At this power, the base station alone has as much contact in the traced tours as the formula would give it.

Traced signals pass round corners, so the usual 15 dBm would leave the robots little to do. The team is told this power.
"""

TRACED_SHADOWING_DB = 3.0
"""The rays explain a part of what the formula leaves to its 5 dB of shadowing. Chosen."""


class Row(NamedTuple):
    title: str
    duration_s: float
    files: list[Path]
    """The scenarios that run with their own radio."""
    traced: list[Path]
    """Those that run under the traced radio."""
    deaths_at: tuple[float, ...] = ()
    """The shares of a tour's duration at which the death of a relay branches off."""
    routers: int = 0
    """Number of routers that the person carries. They replace the scenario's placed routers."""
    has_steps: bool = False
    has_robots: bool = True
    """A team without robots has no ranging kit either."""
    once: Sequence[Path] = ()
    """The scenarios that get no further seeds. So a row of three has four walks, and the hardest scenario has half."""
    fetched: Sequence[Path] = ()
    """The scenarios of `FETCHED` of which the row can add one walk each."""


class Fetched(NamedTuple):
    """A floor of other people. It is no part of the project."""

    needs: str
    """Its file below SIGHTLINE_DATA."""
    is_traced: bool
    source: str = ""


def _find(*names: str, folder: Path = SCENARIOS) -> list[Path]:
    return [folder / f"{name}.toml" for name in names]


_HEEDS = "; the person follows advice"
_DEATHS_AT = (0.4, 0.8)

_WITH_STEPS = _find("steps_floor11"), _find("steps_floor12_as_it_is")

IPA = "ipa_room_segmentation/common/files/test_maps of github.com/ipa320/ipa_coverage_planning"

FETCHED = {
    SCENARIOS / "steps_hospital.toml": Fetched("maps/grids/hospital.yaml", is_traced=False),
    SCENARIOS / "steps_hotel.toml": Fetched("maps/buildings/hotel.building.yaml", is_traced=True),
    SCENARIOS / "jackals_NLB.toml": Fetched("maps/grids/NLB.png", is_traced=True, source=IPA),
    SCENARIOS / "jackals_office_h.toml": Fetched("maps/grids/office_h.png", is_traced=True, source=IPA),
}
"""The scenarios on other people's floors."""

_FETCHED_WITH_STEPS = _find("steps_hospital", "steps_hotel")

ROWS = {
    "turtlebots": Row(
        f"2 TurtleBot 4, radio links{_HEEDS}",
        100.0,
        _find("turtlebots_floor11"),
        _find("turtlebots_floor12_as_it_is"),
    ),
    "turtlebots-routers": Row(
        f"2 TurtleBot 4 and 2 routers that the person carries, radio links{_HEEDS}",
        100.0,
        _find("turtlebots_floor11"),
        _find("turtlebots_floor12_as_it_is"),
        routers=2,
    ),
    "turtlebots-sight": Row(
        f"3 TurtleBot 4, line-of-sight links{_HEEDS}",
        70.0,
        _find("turtlebots_by_sight_floor11", "turtlebots_by_sight_floor12"),
        [],
    ),
    "jackals": Row(
        f"2 Jackals, radio links, wide doors{_HEEDS}",
        MISSION_S,
        _find("jackals_floor12"),
        _find("jackals_floor12_as_it_is"),
        fetched=_find("jackals_NLB", "jackals_office_h"),
    ),
    "jackals-doors": Row(
        f"2 Jackals, radio links, ordinary doors{_HEEDS}",
        80.0,
        _find("jackals_narrow32_as_it_is", "jackals_corridors"),
        _find("jackals_narrow31"),
    ),
    "jackals-sight": Row(
        f"5 Jackals, line-of-sight links, wide doors{_HEEDS}",
        MISSION_S,
        _find("jackals_by_sight_floor11", "jackals_by_sight_floor12_as_it_is"),
        [],
    ),
    "large": Row(
        "4 Jackals on 2,000 m², radio links, wide doors",
        MISSION_S,
        _find("large21_as_it_is", "large23"),
        _find("large22_as_it_is"),
        _DEATHS_AT,
        once=_find("large21_as_it_is", "large23"),
    ),
    "large-doors": Row(
        "4 Jackals on 2,000 m², radio links, ordinary doors",
        70.0,
        _find("narrow33"),
        _find("narrow34_as_it_is", "narrow35"),
        _DEATHS_AT,
    ),
    "office": Row(
        "6 or 7 small, fast robots, line-of-sight links",
        MISSION_S,
        _find("floor11_501", "floor14_as_it_is_501", "floor15_501", folder=TOURS[0].parent),
        [],
        _DEATHS_AT,
        once=_find("floor11_501", "floor15_501", folder=TOURS[0].parent),
    ),
    "steps-alone": Row(
        f"steps and 3 placed routers, no robot and no ranging kit{_HEEDS}",
        MISSION_S,
        *_WITH_STEPS,
        has_steps=True,
        has_robots=False,
        fetched=_FETCHED_WITH_STEPS,
    ),
    "steps-carried": Row(
        f"steps, 2 TurtleBot 4 and 2 routers that the person carries{_HEEDS}",
        MISSION_S,
        *_WITH_STEPS,
        routers=2,
        has_steps=True,
        fetched=_FETCHED_WITH_STEPS,
    ),
    "steps-placed": Row(
        f"steps, 2 TurtleBot 4 and 3 placed routers{_HEEDS}",
        120.0,
        *_WITH_STEPS,
        has_steps=True,
        fetched=_FETCHED_WITH_STEPS,
    ),
    "driven": Row(
        "a driven robot of 1 m/s and 2 Jackals, radio links, wide doors; it reports no route, and follows advice",
        MISSION_S,
        _find("driven_floor12"),
        _find("driven_floor12_as_it_is"),
    ),
}

MANUAL_ROWS = [*ROWS]
"""The manual shows these."""

ROWS |= {
    "short-radio": Row(
        "2 Jackals, radio links",
        SHORT_S,
        _find("jackals_floor12", "jackals_narrow32_as_it_is", "jackals_corridors")
        + _find("warehouse_radio", "corridor_radio", "ring_radio", folder=PACKAGED / "benchmark"),
        _find("jackals_floor12_as_it_is", "jackals_narrow31"),
    ),
    "short-radio-large": Row(
        "4 Jackals on 2,000 m², radio links",
        SHORT_S,
        _find("large21_as_it_is", "large23"),
        _find("large22_as_it_is", "narrow34_as_it_is"),
        (0.5,),
    ),
    "short-radio-slow": Row(
        "2 TurtleBot 4, radio links",
        SHORT_S,
        _find("turtlebots_floor11"),
        _find("turtlebots_floor12_as_it_is"),
    ),
    "short-radio-routers": Row(
        "steps, 2 TurtleBot 4 and 2 routers that the person carries",
        SHORT_S,
        *_WITH_STEPS,
        routers=2,
        has_steps=True,
        fetched=_FETCHED_WITH_STEPS,
    ),
    "short-radio-others": Row(
        "a driven robot; an announced route; storeys",
        SHORT_S,
        _find("driven_floor12") + _find("walls", "storeys", folder=PACKAGED),
        _find("driven_floor12_as_it_is"),
    ),
    "short-sight": Row(
        "Jackals, line-of-sight links",
        SHORT_S,
        _find("jackals_by_sight_floor11", "jackals_by_sight_floor12_as_it_is")
        + sorted((PACKAGED / "benchmark-hard").glob("*_jackals*.toml")),
        [],
    ),
    "short-sight-small": Row(
        "3 to 5 small robots or TurtleBot 4, line-of-sight links",
        SHORT_S,
        _find("turtlebots_by_sight_floor11", "turtlebots_by_sight_floor12")
        + _find("warehouse_sight", "corridor_sight", "ring_sight", folder=PACKAGED / "benchmark")
        + _find("zigzag_small", "blocks_small", folder=PACKAGED / "benchmark-hard"),
        [],
    ),
    "short-sight-office": Row(ROWS["office"].title, SHORT_S, ROWS["office"].files, [], (0.5,)),
    "short-sight-others": Row(
        "a crew; an unexplored floor; a shut door; batteries",
        SHORT_S,
        _find("crew", "explore", "rescue", folder=PACKAGED) + _find("batteries"),
        [],
    ),
}

SHORT_ROWS = [name for name in ROWS if name not in MANUAL_ROWS]
"""These only compare two commits, so they have no figures without robots."""

HEADLINE_ROWS = ["jackals", "jackals-sight", "large", "steps-carried"]
"""The README shows these."""

STEP_ROWS = [name for name in MANUAL_ROWS if ROWS[name].has_steps]
DRIVEN_ROWS = ["driven"]
PLAIN_ROWS = [name for name in MANUAL_ROWS if name not in (*STEP_ROWS, *DRIVEN_ROWS)]

NO_STEPS = "-no-steps"
"""In the name of a tour that a row with steps runs without them."""


class Tour(NamedTuple):
    row: str
    file: Path
    added_seed: int
    is_traced: bool = False
    drops_steps: bool = False

    @property
    def name(self) -> str:
        variant = "-traced" * self.is_traced + NO_STEPS * self.drops_steps
        return f"{self.row}/{self.file.stem}{variant}+{self.added_seed}"

    def read(self) -> tuple[Scenario, Ground]:
        """The scenario with this tour's seed, duration and radio, and its map."""
        scenario, ground = _read_fetched(self.file) if self.file in FETCHED else read_with_map(self.file)
        if self.drops_steps:
            scenario = structs.replace(scenario, agent=structs.replace(scenario.agent, steps=False))
        if not ROWS[self.row].has_robots:
            scenario = structs.replace(scenario, robots=Robots(count=0), ranging=Ranging(kit=False))
        if count := ROWS[self.row].routers:
            routers = {f"radio{number + 1}": RouterTable(carried_by="agent") for number in range(count)}
            scenario = structs.replace(scenario, routers=routers)
        if self.is_traced:
            true_radio = structs.replace(scenario.world.radio, model="traced", shadowing_db=TRACED_SHADOWING_DB)
            radio = structs.replace(scenario.radio, power_dbm=TRACED_DBM)
            scenario = structs.replace(scenario, radio=radio, world=structs.replace(scenario.world, radio=true_radio))
        return structs.replace(
            scenario, seed=scenario.seed + self.added_seed, duration_s=ROWS[self.row].duration_s
        ), ground


def _read_fetched(file: Path) -> tuple[Scenario, Ground]:
    with TemporaryDirectory() as folder:
        Path(folder, "maps").symlink_to(SHARED.resolve() / "maps")
        for own in file.parent.glob(f"{file.stem}.*"):  # the scenario, and the scale of a map that is a bare picture
            shutil.copy(own, folder)
        return read_with_map(Path(folder, file.name))


def describe_missing(tours: Iterable[Tour]) -> str:
    """One line on the floors that some tours need and SIGHTLINE_DATA lacks; empty if it has them all."""
    needed = dict.fromkeys(FETCHED[tour.file] for tour in tours if tour.file in FETCHED)
    missing = [one for one in needed if not (SHARED / one.needs).is_file()]
    if not missing:
        return ""

    line = f"{SHARED} lacks {', '.join(one.needs for one in missing)}; name the folder of the maps in SIGHTLINE_DATA"
    for source in dict.fromkeys(one.source for one in missing if one.source):
        names = " and ".join(Path(one.needs).name for one in missing if one.source == source)
        line += f"; get {names} from {source}"
    return line


def list_tours(
    rows: Iterable[str] = MANUAL_ROWS, more_seeds: int = 0, *, adds_fetched: bool = False, drops_steps: bool = False
) -> list[Tour]:
    """The tours of some rows. The last argument bears only on the rows with steps."""
    return [
        Tour(row, file, seed, is_traced, drops_steps and ROWS[row].has_steps)
        for row in rows
        for seed in (0, *range(FURTHER_SEEDS, FURTHER_SEEDS + more_seeds))
        for file, is_traced in (
            dict.fromkeys(ROWS[row].files, False)
            | dict.fromkeys(ROWS[row].traced, True)
            | {file: FETCHED[file].is_traced for file in ROWS[row].fetched if adds_fetched}
        ).items()
        if not seed or file not in (*ROWS[row].once, *ROWS[row].fetched)
    ]


def is_fetched(name: str) -> bool:
    """Whether the tour of this name is on one of the floors of `FETCHED`."""
    return any(f"/{file.stem}" in name for file in FETCHED)


def by_row(names: Iterable[str]) -> dict[str, list[str]]:
    """Row → those of some tours' names that belong to it. Rows without any are left out."""
    rows = {row: sorted(name for name in names if name.startswith(f"{row}/")) for row in ROWS}
    return {row: own for row, own in rows.items() if own}
