"""After warming up, nothing is compiled any more: seen from a process that does what peers and commands do."""

from __future__ import annotations

import os
import re
import subprocess
import sys
import zlib
from importlib import import_module
from pathlib import Path

import numba
import pytest

import launcher.kernels
from launcher.describe.scenario_file.preparation import kernel_parts, prepare
from maps.compilation.host_kind import host_kind
from tests.places import ROOT

COUNT = """
import gc
from numba.core.dispatcher import Dispatcher

def compiled(package):
    return {(d.py_func.__module__, d.py_func.__name__, str(s)) for d in gc.get_objects()
            if isinstance(d, Dispatcher) and d.py_func.__module__.startswith(package) for s in d.overloads}
"""

PLANNING = """
import numpy as np
import maps
from planning.environment import Environment
from planning.paths.geodesic import GeodesicMap
from planning.environment.connectivity import component_labels
from planning.cells.decomposition import decompose
from planning.placements.edge_weights import virtual_weights
from planning.cells.mutual_visibility import mutual_visibility
from planning.placements.placement import reachable_positions
from planning.trees.redeployment import redeploy
from planning.trees.shortest_paths import all_pairs, from_source
from planning.trees.steiner import steiner_tree
from agents.thesis.deployments.deployment_planner import DeploymentPlanner
from agents.policies.whereabouts import announce

for name, kind in (("room1", "aspect"), ("room2", "aspect"), ("office", "inflection")):
    environment = Environment.load(maps.path(name))
    free = environment.inflated(0.2)
    cells = decompose(environment, kind)
    places = reachable_positions(cells, free)
    places = places[~np.isnan(places[:, 0])]
    component_labels(environment.visibility_matrix(places[:5]))
    geodesics = GeodesicMap(free)
    geodesics.path(places[0], places[1]); geodesics.lengths(places[0], places)
    weights = virtual_weights(cells, mutual_visibility(cells))
    all_pairs(weights); from_source(weights, 0)
    base, agent = (tuple(map(float, places[i])) for i in (0, -1))
    robots = {f"robot_{i}": tuple(map(float, places[2 + i])) for i in range(5)}
    for placements in ("cells", "points"):
        for search in ("chain", "exact", "one-edge", "fixed"):
            planner = DeploymentPlanner(environment, base, 0.2, kind, placements=placements, search=search)
            plan = planner.plan(announce([agent, agent]), robots, None)
            planner.plan(announce([agent, agent]), robots, plan)
            planner.most_relays_needed()
for method in ("exact", "mst", "takahashi-matsuyama"):
    steiner_tree(weights, [0, 1, 2], method)
steiner_tree(weights, [0, 1, 2], vertices=8)
for number in (3, 9, 16):
    move = np.random.default_rng(0).uniform(0.0, 5.0, (number, len(weights)))
    tree = [(node, node + 1) for node in range(number - 1)]
    for search in ("exact", "one-edge", "fixed", "chain"):
        for idle in (False, True):
            redeploy(move, weights, 1.0, search, tree, idle=idle)
"""


ESTIMATION = """
from launcher.simulate.studies.localization.ranging_run import EXPERIMENTS, LAWS, run_experiment

for law in LAWS:
    run_experiment(EXPERIMENTS[-1], law, 1)
"""


@pytest.mark.long
@pytest.mark.parametrize(("package", "use"), [("planning", PLANNING), ("estimation", ESTIMATION)])
def test_real_use_compiles_nothing_after_the_warm_up(package: str, use: str) -> None:
    code = f"""{COUNT}
from {package}.warm_up import PARTS
for part in PARTS.values():
    for step in part:
        step()
warm = compiled("{package}.")
assert warm, "no kernel was found"
{use}
cold = compiled("{package}.") - warm
assert not cold, cold
"""
    done = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr


def test_the_warm_up_proves_every_kernel_that_only_borrows() -> None:
    """A kernel is kept only after its proof, under a name that covers its code, its types and the proof's own code."""
    marked = {
        (*file.relative_to(ROOT).with_suffix("").parts, name)
        for package in ("planning", "estimation")
        for file in (ROOT / package).rglob("*.py")
        for name in re.findall(r"@borrowing\n@\w+\ndef (\w+)", file.read_text())
    }
    files = launcher.kernels.read_compiled(launcher.kernels.PARTS, host_kind())
    # The lists may lack a callee, but each kernel has a symbol for every function that was compiled into it.
    codes = (zlib.decompress(content) for name, content in files.items() if name.endswith(".kernel"))
    symbols = b" ".join({symbol for code in codes for symbol in re.findall(rb"NumbaEnv\w+", code)}).decode()
    assert marked
    assert not [path for path in marked if "".join(f"{len(word)}{word}" for word in path) not in symbols]


@pytest.fixture
def sampled(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """A package with kernels whose first step fails if there is a file ``fault``, and a cache of its own."""
    package = tmp_path / "sampled"
    package.mkdir()
    (package / "__init__.py").touch()
    (package / "warm_up.py").write_text(
        """
from pathlib import Path
from planning.kernel import kernel

@kernel
def one(x): return x

@kernel
def two(x): return x

def run(kernel, number):
    if Path(__file__).with_name("fault").exists(): raise TypeError("no such type")
    with Path(__file__).with_suffix(".log").open("a") as file: file.write(str(kernel(number)))

PARTS = {"part": (lambda: run(one, 1), lambda: run(two, 2))}
"""
    )
    monkeypatch.syspath_prepend(str(tmp_path))
    monkeypatch.delitem(sys.modules, "sampled.warm_up", raising=False)
    monkeypatch.delitem(sys.modules, "sampled", raising=False)
    monkeypatch.setattr(launcher.kernels, "PARTS", ("sampled.part",))
    monkeypatch.setattr(launcher.kernels, "__file__", str(tmp_path / "launcher" / "kernels.py"))
    monkeypatch.setattr(numba.config, "CACHE_DIR", str(tmp_path / "cache"))
    monkeypatch.setenv("NUMBA_CACHE_DIR", str(tmp_path / "cache"))
    return package


def take_one_processor(monkeypatch: pytest.MonkeyPatch) -> None:
    """Have one process compile from now on, which is enough where it does not matter who takes which step."""
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: {0})


@pytest.mark.long
def test_the_steps_run_once_for_each_version_of_the_sources(sampled: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    said: list[str] = []

    def steps_run() -> str:
        log = sampled / "warm_up.log"
        log.unlink(missing_ok=True)
        assert launcher.kernels.warm_up(said.append) == log.exists()
        return "".join(sorted(log.read_text())) if log.exists() else ""

    assert steps_run() == "12"
    assert steps_run() == ""
    take_one_processor(monkeypatch)
    (sampled / "deeper").mkdir()
    (sampled / "deeper" / "module.py").write_text("x = 1\n")
    assert steps_run() == "12"
    assert steps_run() == ""
    kept = sorted((sampled.parent / "cache").rglob("*.kernel"))
    assert [file.name.split("-")[0] for file in kept] == ["sampled.warm_up.one", "sampled.warm_up.two"]
    kept[0].unlink()
    assert steps_run() == "12"
    assert kept[0].exists()
    assert steps_run() == ""


@pytest.mark.long
def test_kernels_that_do_not_compile_are_not_taken_for_compiled(sampled: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    take_one_processor(monkeypatch)
    (sampled / "fault").touch()
    for _ in range(2):
        with pytest.raises(launcher.kernels.CompilationFailed, match=r"kernels of sampled.part .*(?s:.)*no such type"):
            launcher.kernels.warm_up()


def test_kernels_that_cannot_be_kept_are_compiled_for_this_process_and_its_forks(
    sampled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (sampled.parent / "file").touch()
    monkeypatch.setattr(numba.config, "CACHE_DIR", str(sampled.parent / "file"))
    monkeypatch.setattr(launcher.kernels, "SAY_EVERY_S", 0.0)
    said: list[str] = []
    assert launcher.kernels.warm_up(said.append)
    assert "cannot be kept" in said[0]
    assert said[-1] == "Compiling kernels: 1 of 2 steps are done (2 kernels)"
    module = import_module("sampled.warm_up")
    assert len(module.one.overloads) == len(module.two.overloads) == 1


@pytest.mark.long
def test_a_computer_with_little_memory_takes_each_step_in_a_new_process(
    sampled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    starts = sampled.parent / "starts.log"
    (sampled.parent / "sitecustomize.py").write_text(
        f"import os\nos.sysconf = lambda _: 1000\nwith open({str(starts)!r}, 'a') as f: print(os.getpid(), file=f)\n"
    )
    monkeypatch.setattr(os, "sysconf", lambda _: 1000)
    assert launcher.kernels.warm_up()
    assert (sampled / "warm_up.log").read_text() == "12"
    assert launcher.kernels.are_compiled(["sampled.part"])
    processes = starts.read_text().split()
    assert (len(processes), len(set(processes))) == (3, 1)


def test_progress_is_said_now_and_then(monkeypatch: pytest.MonkeyPatch) -> None:
    now_s = 0.0
    monkeypatch.setattr(launcher.kernels.time, "monotonic", lambda: now_s)
    said: list[str] = []
    progress = launcher.kernels.CompilationProgress(10, said.append)
    for done in range(1, 101):
        now_s = 2.0 + done / 2
        progress.show(done // 10, done)
    assert len(said) == 7
    assert said[0] == "Compiling numerical kernels for their first use ..."
    assert said[1] == "Compiling kernels: 1 of 10 steps are done (12 kernels)"
    assert said[-1] == "Compiling kernels: 9 of 10 steps are done (92 kernels)"


def test_progress_counts_the_steps_and_kernels_that_are_compiled(
    sampled: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    take_one_processor(monkeypatch)
    monkeypatch.setattr(launcher.kernels, "SAY_EVERY_S", 0.0)
    said: list[str] = []
    launcher.kernels.warm_up(said.append)
    assert [line.removeprefix("Compiling kernels: ") for line in said[1:]] == [
        "0 of 2 steps are done (1 kernels)",
        "1 of 2 steps are done (1 kernels)",
        "1 of 2 steps are done (2 kernels)",
    ]


MISSION_AFTER_ITS_PARTS = """
from msgspec import structs
from estimation.warm_up import TARGET, _tight_set
from launcher import kernels
from launcher.simulate.virtual_team import simulate
from maps.compilation.kernel_cache import observers
from tests.agents.leader.foresight.bends import BENDS, MISSION

kernels.load(kernels.parts_for("points", announces={announces}, own_policy=True, stages={motion!r} == "stages"))
observers.append(print)
simulate(structs.replace(MISSION, announces={announces}, motion={motion!r}), BENDS, duration_s={duration_s})
{announces} or _tight_set().contains(TARGET)  # asked only when the filter of the common error is vague
"""


@pytest.mark.long
@pytest.mark.parametrize(
    ("announces", "motion", "duration_s"), [(False, "steering", 7.0), (True, "steering", 4.0), (False, "stages", 7.0)]
)
def test_a_mission_needs_no_kernel_besides_those_of_its_parts(announces: bool, motion: str, duration_s: float) -> None:
    """All peers would compile it at the same moment, and be silent meanwhile."""
    code = MISSION_AFTER_ITS_PARTS.format(announces=announces, motion=motion, duration_s=duration_s)
    command = [sys.executable, "-c", code]
    assert subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=True).stdout == ""


@pytest.mark.long
def test_a_building_needs_no_kernel_besides_those_of_its_parts() -> None:
    code = """
from launcher import kernels
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.scenario import find_scenario
from maps.compilation.kernel_cache import observers

kernels.load(kernels.parts_for("points", announces=False, own_policy=True, storeys=True))
observers.append(print)
prepare(find_scenario("storeys"), lambda _: None)
"""
    assert subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, check=True).stdout == b""


@pytest.mark.long
def test_the_demo_waits_for_no_kernel_of_the_thesis() -> None:
    code = f"""{COUNT}
from launcher import kernels
kernels.load(kernels.DEMO_PARTS)
print(*(module.split(".")[1] for module, _, _ in compiled("planning.")))
"""
    done = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True)
    rooms = set(done.stdout.split())
    assert "steering" in rooms
    assert not rooms & {"scheduling", "motion", "certificate", "trees", "cells"}


def test_the_installation_compiles_exactly_what_the_demo_needs() -> None:
    mission = prepare(ROOT / "launcher" / "scenarios" / "demo.toml", lambda _: None).mission
    assert kernel_parts(mission) == launcher.kernels.DEMO_PARTS


def test_every_part_of_a_package_can_be_asked_for() -> None:
    parts = {f"{one}.{part}" for one in ("planning", "estimation") for part in import_module(f"{one}.warm_up").PARTS}
    assert parts == set(launcher.kernels.PARTS)
