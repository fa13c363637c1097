"""Campaign: each kind of fault breaks a chain on a small floor, and contact has to return.

    python -m tests.campaigns.healing [CASE ...]

The floor is a ring of corridors. The base station stands in the south, the person in the north, and the chain runs over
the western corners. The fault strikes after 5 s. Each line gives the time from then to the end of the last break. The
command ends with status 1 if that is above the case's limit, or a mission has failed or stalled.

Half of the cases, such as ``2_jackal_dies``, have two to four robots of a profile, a worn tag, and links by radio.
"""

from __future__ import annotations

import argparse
import json
import tempfile
from collections.abc import Sequence
from concurrent.futures import ProcessPoolExecutor
from itertools import product
from pathlib import Path
from typing import NamedTuple

from agents.hardware.profiles import PROFILES, ProfileName
from launcher.describe.scenario_file.fault_timetable import Timetable
from launcher.describe.scenario_file.preparation import prepare
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate

RING = {"outer": [[0, 0], [16, 0], [16, 12], [0, 12]], "holes": [[[2.5, 2.5], [2.5, 9.5], [13.5, 9.5], [13.5, 2.5]]]}
DOOR = {
    "outer": [[0, 0], [16, 0], [16, 12], [0, 12], [0, 6.1], [0.8, 6.1], [0.8, 5.9], [0, 5.9]],
    "holes": [[[2.5, 2.5], [2.5, 5.9], [1.7, 5.9], [1.7, 6.1], [2.5, 6.1], [2.5, 9.5], [13.5, 9.5], [13.5, 2.5]]],
}
"""The same with a door of 0.9 m in the western corridor."""

NARROW = {"outer": [[0, 0], [16, 0], [16, 15], [0, 15]], "holes": [[[1.3, 2.5], [1.3, 9.5], [13.5, 9.5], [13.5, 2.5]]]}
"""A ring whose western corridor has 1.3 m, so that a Jackal in its middle leaves no room for another. The north is a
hall, because a Jackal does not get past a standing person with a tag in a corridor."""

STRIKES_S = 5.0
STANDS = '[agent]\nstart = [7.0, 11.0]\nbehaviour = "script"\ngoals = [[7.0, 11.0]]\nannounces = false\n'
CHAIN = [[1.2, 1.2], [1.2, 10.8], [5.5, 10.8]]
WHEELS = 'speed_m_s = 1.5\nradius_m = 0.17\nbody = "differential"\npose_noise_m = 0.02\n'


def fault(kind: str, who: str = "relay", after_s: float = 0.0, more: str = "") -> str:
    return f'[[faults]]\nkind = "{kind}"\nwho = "{who}"\nat_s = {STRIKES_S + after_s}\n{more}'


class Case(NamedTuple):
    """One mission."""

    rest: str
    """The end of its scenario."""
    within_s: float
    spares: Sequence[Sequence[float | str]] = ((4.0, 11.3),)
    robots: str = f"{WHEELS}scanner = true\n"
    persons: str = STANDS
    floor: dict[str, object] | None = RING
    """None: :data:`STOREYS`."""
    chain: Sequence[Sequence[float | str]] = CHAIN
    """Where the other robots start."""
    late_s: float = 0.0
    """The fault strikes this much later than the others."""
    radio: str = 'radio = { model = "sight" }'


STOREYS = """\
stairs = [{ ends = [[15.0, 3.5, "ground"], [15.0, 8.5, "upper"]] }]
storeys.ground = { map = "ground.json" }
storeys.upper = { map = "upper.json", elevation_m = 3.0 }
"""
GROUND = {"outer": [[0, 0], [16, 0], [16, 3.5], [14, 3.5], [14, 2.5], [0, 2.5]], "holes": []}
UPPER = {"outer": [[0, 9.5], [14, 9.5], [14, 8.5], [16, 8.5], [16, 12], [0, 12]], "holes": []}

WALKS = '[agent]\nstart = [4.5, 1.2]\nbehaviour = "script"\ngoals = [[7.0, 11.0]]\nannounces = false\nspeed_m_s = 1.0\n'
AT_BASE = [[6.0, 1.2], [7.2, 1.8], [8.4, 1.2]]
LOSES_POSE = """\
[robots.robot2]
driver = "tests.agents.hardware.bad_drivers:BadDriver"
options = { what = "nothing", from_s = 2.0 }
"""
KILL = fault("kill", "robot1")
TWO = ((4.0, 11.3), (9.0, 10.5))
CASES = {
    "dies": Case(KILL, 14.0),
    "hangs": Case(fault("pause", "robot1", more="for_s = 60.0\n"), 14.0),
    "radio": Case(fault("radio", "robot1"), 14.0),
    "discs": Case(KILL, 20.0, robots="scanner = true\n"),
    "no_scanners": Case(KILL, 20.0, TWO, WHEELS),
    "needs_majority": Case(f"[planning]\nneeds_majority = true\n{KILL}", 20.0, TWO),
    "spare_at_base": Case(fault("kill", "robot2"), 16.0, ((5.0, 1.8),)),
    "two_at_once": Case(KILL + fault("kill", "robot2"), 25.0, TWO),
    "two_in_a_row": Case(KILL + fault("kill", "relay", 12.0), 32.0, TWO),
    "escort": Case(fault("kill", "escort"), 8.0),
    "door_shuts": Case(f"[[world.things]]\nbox = [-0.1, 5.9, 2.6, 6.1]\nfrom_s = {STRIKES_S}\n", 25.0),
    "dead_in_door": Case(
        fault("kill", "robot4", -4.9) + fault("kill", "robot1"), 30.0, ((1.25, 6.0), (4.0, 11.3)), floor=DOOR
    ),
    "convoy": Case(f'[planning]\npolicy = "convoy"\n{KILL}', 16.0),
    "own_policy": Case(f'[planning]\npolicy = "examples.corner_watch:CornerWatch"\n{KILL}', 16.0),
    "crew": Case(
        KILL,
        16.0,
        TWO,
        persons=STANDS.replace("[agent]", "[agents.anna]")
        + STANDS.replace("[agent]", "[agents.ben]").replace("7.0, 11.0", "11.0, 11.0"),
    ),
    "too_few": Case(
        fault("kill", "relay", 22.0), 35.0, (), persons=f"{WALKS}heeds = true\n", chain=AT_BASE[:2], late_s=22.0
    ),
    "stuck": Case(fault("stuck", "escort", 2.0), 22.0, ((9.6, 1.8),), persons=WALKS, chain=AT_BASE, late_s=2.0),
    "stuck_relay": Case(fault("stuck", "robot2", -3.0), 22.0, ((9.6, 1.8),), persons=WALKS, chain=AT_BASE),
    "lost_pose": Case(LOSES_POSE, 22.0, ((9.6, 1.8),), "speed_m_s = 1.5\n", WALKS, chain=AT_BASE),
    "storeys": Case(
        fault("kill", "robot2"),
        16.0,
        ((12.6, 11.4, "upper"), (9.4, 10.4, "upper")),
        f"{WHEELS}scanner = true\nclimbs = true\n",
        STANDS.replace("7.0, 11.0", '11.0, 11.0, "upper"'),
        None,
        [[15.0, 1.4], [15.0, 10.6, "upper"]],
    ),
    "second_chain": Case(f"[planning]\nredundancy = 2\n{KILL}", 2.0, ((14.8, 1.2), (14.8, 10.8))),
}

BY_RADIO = """\
radio = { model = "path-loss", links = "radio", wall_db = 30 }
ranging = { tag = "helmet", simulated.model = "building" }"""
"""The core of the ring is of concrete, so that so small a floor needs relays."""

FAULTS_BY_RADIO = {
    "dies": KILL,
    "hangs": fault("pause", "robot1", more="for_s = 90.0\n"),
    "radio": fault("radio", "robot1"),
    "restarts": fault("kill", "robot1", more="for_s = 6.0\n"),
    "with_base": KILL + fault("kill", "base", more="for_s = 4.0\n"),
}


def by_radio(profile: ProfileName, count: int, faults: str) -> Case:
    """A case with robots of a profile. They get the time of the case ``dies``, and that for one corridor of 10 m.

    With two robots, the person stands behind the first corner, so that one relay is enough.
    """
    is_pair = count == 2
    return Case(
        faults,
        CASES["dies"].within_s + round(10.0 / PROFILES[profile].speed_m_s),
        (),
        f'profile = "{profile}"\nscanner = true\n',
        STANDS.replace("7.0, 11.0", "1.2, 11.0") if is_pair else STANDS,
        chain=[CHAIN[0], [1.2, 8.5]] if is_pair else [*CHAIN[:2], [4.5, 10.8], [9.5, 10.8]][:count],
        radio=BY_RADIO,
    )


CASES |= {
    f"{count}_{profile}_{name}": by_radio(profile, count, faults)
    for count, profile in ((2, "turtlebot4"), (3, "turtlebot4"), (2, "jackal"), (4, "jackal"))
    for name, faults in FAULTS_BY_RADIO.items()
} | {"2_turtlebot3_dies": by_radio("turtlebot3", 2, KILL)}

# The wreck closes the only short way to the base station, so the others get the time to go round the ring:
# 25 m at the 1 m/s that a Jackal averages while it is cut off.
CASES["3_jackal_wreck"] = by_radio("jackal", 3, fault("stuck", "robot1", -STRIKES_S) + KILL)._replace(
    within_s=CASES["dies"].within_s + 25.0,
    floor=NARROW,
    persons=STANDS.replace("7.0, 11.0", "7.0, 14.0"),
    chain=[[0.65, 2.4], [0.65, 10.8], [4.0, 10.8]],
)


class Outcome(NamedTuple):
    """How a mission went."""

    healed_s: float
    """From the fault to the end of the last break; 0 without a break."""
    failures: tuple[str, ...]
    trace: MissionTrace


def simulate_case(name: str, seed: int = 0) -> Outcome:
    """Run one case, until a little after its limit."""
    case = CASES[name]
    strikes_s = STRIKES_S + case.late_s
    with tempfile.TemporaryDirectory() as folder:
        for file_name, floor in {"floor": case.floor, "ground": GROUND, "upper": UPPER}.items():
            Path(folder, f"{file_name}.json").write_text(json.dumps(floor))
        (file := Path(folder, "healing.toml")).write_text(f"""\
{STOREYS if case.floor is None else 'map = "floor.json"'}
base = {{ position = [7.0, 1.2] }}
{case.radio}
{case.persons}[robots]
starts = {json.dumps([*case.chain, *case.spares])}
{case.robots}{case.rest}""")
        ready = prepare(file, lambda _: None)
    trace = simulate(
        ready.mission,
        ready.environment,
        casting=ready.casting,
        duration_s=strikes_s + case.within_s + 3.0,
        seed=seed,
        faults=Timetable(faults=ready.scenario.faults),
    )
    metrics = measure(trace, ready.environment)
    ends_s = [one.at_s + one.lasted_s - strikes_s for one in metrics.chain_breaks]
    stalls = [one.text for one in metrics.setbacks if one.kind == "stall"]
    return Outcome(max([0.0, *ends_s]), (*metrics.failures, *metrics.first_errors, *stalls), trace)


def describe_case(work: tuple[str, int]) -> tuple[str, bool]:
    """A line on one case, and whether it has passed."""
    healed_s, failures, _ = simulate_case(*work)
    limit_s = CASES[work[0]].within_s
    line = " ".join([f"{work[0]:26} seed {work[1]}: {healed_s:5.1f} s of {limit_s:g}", *failures])
    return line, healed_s <= limit_s and not failures


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("cases", nargs="*", help=f"some of {', '.join(CASES)}")
    parser.add_argument("--seeds", type=int, default=1)
    parser.add_argument("--processes", type=int, default=2)
    options = parser.parse_args()
    if unknown := set(options.cases) - set(CASES):
        parser.error(f"there is no case {min(unknown)!r}")
    has_failed = False
    with ProcessPoolExecutor(options.processes) as pool:
        for line, has_passed in pool.map(describe_case, product(options.cases or CASES, range(options.seeds))):
            print(line if has_passed else f"{line}  FAILED", flush=True)
            has_failed |= not has_passed
    return int(has_failed)


if __name__ == "__main__":
    raise SystemExit(main())
