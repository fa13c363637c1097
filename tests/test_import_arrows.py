"""Which folder may use which: one table, held against the source."""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Sequence
from functools import cache
from graphlib import CycleError, TopologicalSorter
from pathlib import Path

import pytest

from tests.places import ROOT
from tests.source_files import imports, sources

PACKAGES = ("maps", "planning", "estimation", "protocol", "agents", "launcher")

MAY_USE = {
    # Below all others: floor plans, and how kernels are compiled.
    "maps": "",
    "maps/compilation": "",
    # Functions of arrays. Beside its folders, planning has what all above it share: arrays, kernel, motion_plan.
    "planning": "maps",
    "planning/environment": "planning",
    "planning/map_files": "planning planning/environment",
    "planning/cells": "planning planning/environment",
    "planning/paths": "planning planning/environment",
    "planning/trees": "planning",
    "planning/samples": "planning planning/environment",
    "planning/radio": "planning planning/environment",
    "planning/links": "planning planning/environment planning/radio",
    "planning/world": "planning planning/environment planning/mapping planning/placements",
    "planning/mapping": "planning planning/environment",
    "planning/placements": "planning planning/environment planning/cells planning/links planning/paths planning/trees"
    " planning/radio",
    "planning/lookouts": "planning planning/environment planning/paths planning/placements",
    "planning/readiness": "planning planning/environment planning/links planning/paths planning/placements",
    "planning/training": "planning planning/environment planning/guard planning/links planning/paths",
    "planning/guard": "planning",  # and of that only what GUARD_MAY_USE lists
    "planning/local_grid": "planning planning/environment",
    "planning/steering": "planning planning/guard planning/links planning/paths",
    "planning/scheduling": "planning planning/environment planning/links planning/cells planning/placements",
    "planning/certificate": "planning",  # an independent judge: it shares nothing with those whom it judges
    "planning/motion": "planning planning/environment planning/certificate planning/paths planning/placements"
    " planning/links planning/scheduling",
    "estimation": "maps",
    "estimation/measurements": "estimation",
    "estimation/exact_sets": "estimation estimation/measurements",
    "estimation/ellipsoids": "estimation estimation/measurements",
    "estimation/steps": "",
    "estimation/control": "estimation estimation/exact_sets estimation/ellipsoids",
    # Beside its folders, protocol has keys, the seam of its cores, and what publishes the messages.
    "protocol": "maps protocol/messages protocol/election",
    "protocol/messages": "protocol",
    "protocol/credentials": "protocol protocol/messages protocol/election",  # the roster says who is a majority
    "protocol/carrying": "protocol protocol/messages",
    "protocol/buses": "protocol protocol/messages protocol/credentials protocol/carrying",
    "protocol/relaying": "protocol protocol/carrying protocol/messages protocol/buses protocol/credentials",
    "protocol/orders": "protocol protocol/messages protocol/credentials",
    "protocol/election": "protocol protocol/messages protocol/buses protocol/orders",  # one file has both
    "protocol/tree": "protocol protocol/messages",
    # Among themselves, the folders of agents follow LAYERS.
    "agents": "estimation/steps planning/environment planning/radio planning/world protocol/carrying"
    " protocol/election protocol/messages",
    "agents/core": "planning/environment planning/links planning/radio planning/world protocol protocol/buses"
    " protocol/carrying protocol/election protocol/messages protocol/tree",
    "agents/hardware": "estimation/steps planning/environment planning/mapping protocol/buses protocol/credentials"
    " protocol/messages",
    "agents/belief": "estimation/exact_sets estimation/measurements estimation/steps planning/certificate"
    " planning/environment planning/links planning/local_grid planning/mapping planning/paths planning/radio"
    " planning/readiness planning/samples planning/scheduling planning/world protocol protocol/buses protocol/carrying"
    " protocol/election protocol/messages protocol/orders protocol/tree",
    "agents/robot": "planning/environment planning/guard planning/links planning/local_grid planning/mapping"
    " planning/paths planning/steering planning/world protocol/messages",
    "agents/policies": "planning/environment planning/links planning/paths planning/placements planning/steering"
    " planning/training planning/trees planning/world protocol/messages",
    "agents/estimators": "estimation/ellipsoids estimation/measurements planning/environment protocol/messages",
    "agents/reporting": "planning/environment planning/links planning/radio planning/samples planning/world protocol"
    " protocol/carrying protocol/election protocol/messages protocol/relaying",
    "agents/ros2": "planning/environment planning/map_files protocol/messages",
    "agents/leader": "planning/environment planning/links planning/paths planning/placements planning/radio"
    " planning/readiness planning/steering planning/trees planning/world protocol/carrying protocol/election"
    " protocol/messages protocol/orders",
    "agents/mapping": "estimation/measurements planning/environment planning/links planning/mapping planning/paths"
    " planning/world protocol/election protocol/messages protocol/orders",
    "agents/thesis": "estimation/exact_sets planning/cells planning/certificate planning/environment planning/guard"
    " planning/links planning/motion planning/paths planning/placements planning/radio planning/scheduling"
    " planning/trees planning/world protocol protocol/election protocol/messages protocol/tree",
    "agents/simulated": "estimation/steps planning/environment planning/paths planning/radio planning/world protocol"
    " protocol/carrying protocol/messages",
    "agents/peer": "estimation/steps planning/environment planning/links planning/world protocol protocol/buses"
    " protocol/carrying protocol/credentials protocol/election protocol/messages protocol/orders protocol/relaying",
    # Among themselves, the folders of launcher follow WINGS.
    "launcher": "agents/estimators planning/map_files protocol protocol/messages",
    "launcher/commands": "agents/hardware agents/peer planning/* protocol/credentials protocol/messages",
    "launcher/describe/logs": "planning/*",
    "launcher/describe/scenario_file": "agents agents/* planning/* protocol protocol/*",
    "launcher/describe/starter": "agents agents/core agents/hardware planning/* protocol/messages",
    "launcher/editor": "planning planning/environment planning/map_files planning/world protocol/messages",
    "launcher/plan": "planning/* protocol/messages",
    "launcher/review/judging": "agents agents/* planning/environment protocol/* planning/links planning/map_files"
    " planning/radio planning/world",
    "launcher/review/pages": "agents agents/belief agents/core agents/reporting planning/environment"
    " planning/map_files planning/world protocol/messages",
    "launcher/review/survey": "agents agents/belief agents/core agents/leader planning/environment planning/paths"
    " planning/links planning/radio planning/world protocol/messages",
    "launcher/review/trace": "agents agents/belief agents/core agents/reporting agents/simulated"
    " planning/environment planning/radio planning/world protocol/carrying protocol/messages protocol/tree",
    "launcher/run/hosts": "agents agents/belief agents/core agents/estimators agents/hardware agents/peer"
    " agents/policies agents/ros2 agents/simulated planning/radio planning/map_files planning/mapping"
    " planning/environment protocol/buses protocol/credentials protocol/messages protocol/relaying",
    "launcher/run/live": "agents agents/* planning/environment protocol protocol/* planning/paths",
    "launcher/run/uwb": "agents agents/hardware protocol",
    "launcher/simulate/evaluation": "agents agents/belief agents/core agents/estimators agents/leader agents/policies"
    " agents/reporting agents/simulated estimation/measurements planning/* protocol/messages",
    "launcher/simulate/fast_world": "agents agents/belief agents/core agents/policies agents/robot agents/simulated"
    " planning/* protocol/messages",
    "launcher/simulate/training": "agents/core agents/policies planning/training",
    "launcher/simulate/gazebo": "agents agents/core agents/hardware agents/ros2 agents/simulated planning"
    " planning/environment protocol/messages",
    "launcher/simulate/sizing": "agents agents/core agents/policies planning/* protocol/messages",
    "launcher/simulate/studies": "agents agents/* planning/* estimation/* protocol protocol/messages",
    "launcher/simulate/virtual_team": "agents agents/* planning/environment planning/radio protocol protocol/*",
    "launcher/simulate/workers": "agents agents/* planning/environment",
    "launcher/watch/console": "agents agents/belief agents/core agents/mapping agents/peer agents/reporting"
    " planning/environment planning/map_files planning/world protocol protocol/*",
    "launcher/watch/device": "agents agents/peer agents/reporting protocol/buses protocol protocol/credentials"
    " protocol/messages",
    "launcher/watch/tak": "agents agents/core agents/peer agents/reporting planning/map_files protocol protocol/*",
}
"""Folder → folders that all files below it may import from besides their own. ``x/*``: any in x."""

LAYERS = (
    "core",
    "hardware",
    "belief",
    "robot",
    "policies",
    "estimators",
    "reporting",
    "ros2",
    "leader",
    "mapping",
    "thesis",
    "simulated",
    "peer",
)
"""The folders of agents, the lowest first. Each may use those before it."""

USERS_MODULES = {
    "agents/driver.py": "core",
    "agents/mission.py": "core",
    "agents/sensor.py": "core",
    "agents/slant.py": "core",
    "agents/user_logs.py": "core",
    "agents/simulator.py": "simulated",
}
"""Module → its layer. Only modules that users import lie beside the folders of agents."""

WINGS = ("describe", "plan", "review", "run", "simulate", "watch", "editor", "commands")
"""The folders of launcher. Each may use those before it. Beside them stand the entries and what all of them share."""

EXCEPT = {
    "planning/__init__.py": "stands above its folders: it offers their names, and registers the map formats",
    "planning/warm_up.py": "runs kernels of every room",
    "estimation/warm_up.py": "runs kernels of every room",
}

GUARD_MAY_USE = ("planning.guard.", "planning.arrays.", "planning.footprint.", "planning.kernel.", "planning.segments.")

FOR_TYPES_ONLY = {"planning/certificate": "planning/environment"}
"""Named for the type checker alone, and not loaded."""

GATES = {
    "zenoh": [
        "protocol/buses/data_bus.py",
        "protocol/buses/data_client.py",
        "protocol/buses/datagrams.py",
        "protocol/buses/demand.py",
        "protocol/buses/listener.py",
        "protocol/buses/questions.py",
        "protocol/buses/zenoh_bus.py",
        "protocol/buses/zenoh_settings.py",
        "agents/ros2/zenoh_node.py",
    ],
    "rerun": [
        "agents/reporting/recording/",
        "launcher/review/judging/storage/recordings.py",
        "launcher/simulate/studies/scans/recording.py",
    ],
    "gymnasium": ["launcher/simulate/training/"],
    "pettingzoo": ["launcher/simulate/training/"],
    "rosbags": ["launcher/simulate/studies/scans/bag_file.py"],
    "rerun_bindings": ["agents/reporting/recording/"],
    "cyclonedds": ["agents/ros2/"],
    "serial": ["agents/hardware/uwb/serial_kit.py"],
    "pytak": ["launcher/watch/tak/link.py"],
    "cryptography": ["protocol/credentials/"],
}
"""Sockets, recordings and keys have one door each: only these may import the library."""

PURE = [
    "planning/",
    "estimation/",
    *(f"protocol/{folder}/" for folder in ("carrying", "election", "messages", "relaying", "tree")),
    "protocol/core.py",
    *(f"protocol/credentials/{file}.py" for file in ("holders", "signer", "verifier")),
    *(f"agents/{folder}/" for folder in ("belief", "robot", "policies", "leader", "thesis", "simulated")),
    "agents/core/composite_role.py",
    "agents/core/role.py",
    "agents/hardware/path_follower.py",
    *(f"agents/hardware/uwb/{file}.py" for file in ("kit", "conversation", "dwm1001", "dwm3001", "linktrack", "mauwb")),
    "agents/peer/person_senses.py",
    "agents/peer/voter_factory.py",
]
IMPURE = {"time", "datetime", "socket", "threading", "asyncio", "subprocess", "random", "zenoh"}
SEEDED = "random.Random"
TOUCH_FILES = {"planning/map_cache.py", "agents/simulated/bodies/body_places.py"}


JUDGES = [
    "launcher/review/judging",
    "launcher/review/trace",
    "tests/faults/invariants",
    "launcher/simulate/virtual_team/ground_audit.py",
]
JUDGES += ["tests/hostile/judge.py"]
JUDGED = (
    "agents.leader.reservations.",
    "planning.guard.",
    "planning.unfolding.",
    "agents.robot.perception.",
    "agents.robot.steering.",
    "planning.steering.",
)
READINGS = {("tests/faults/invariants/ground_rules.py", "agents.robot.steering.steered_robot.SteeredRobot")}
"""A judge may name these components, to find them in a simulated peer and read what they have said."""

PLANE = ("planning.plane.", "protocol.messages.layers.")
"""These modules know how far the layers of a building lie apart. All but the edge ask :mod:`planning.space` instead."""

PLANE_EDGE = {
    "protocol/messages/envelope.py": "converts the positions of messages to and from the wire",
    "protocol/schemas.py": "documents that",
    "launcher/api.py": "hands messages to programs as they are on the wire",
    "agents/belief/locating/region_message.py": "shortens a region for its message, layer by layer",
    "agents/reporting/map_report.py": "makes a building of its message",
    "agents/reporting/whereabouts.py": "words the message of an estimate, also for readers who have no map",
    "launcher/describe/scenario_file/storey_tables.py": "converts a scenario's positions before its maps are read",
}

ASKS_FOR_LAYER = re.compile(r"\.(layer_of|layers_of|number_of)\b")
LAYER_USERS = [
    # It tells a driver its storey, and converts its positions.
    "agents/hardware/own_layer.py",
    # They are about stairs, whose gates name the layers on both sides.
    "agents/mapping/surveyor.py",
    "agents/robot/perception/flight_monitor.py",
    "agents/belief/locating/height.py",
    "agents/belief/locating/storey_steps.py",
    "agents/simulated/changing_floor.py",
    "agents/simulated/bodies/scanner_ranges.py",
    "agents/leader/advice/stairs_advice.py",
    "agents/robot/steering/stairs.py",
    "launcher/review/judging/locating/report_estimate.py",
    "launcher/review/judging/safety/scanner_view.py",
    "launcher/review/judging/safety/stair_conduct.py",
    "launcher/describe/scenario_file/storey_reach.py",
    "launcher/review/trace/true_space.py",
]
"""Besides ``planning`` and the edge, only these files ask for the number of a position's layer."""


@cache
def folder_of(name: str) -> str:
    """The folder that a module, or a name in one, lives in."""
    return folder_at(name.split(".")[:-1] or [name])


def folder_at(parts: Sequence[str]) -> str:
    """The folder of the table that has a path. A wing without an entry has its folders listed instead."""
    depth = 3 if parts[0] == "launcher" and "/".join(parts[:2]) not in MAY_USE else 2
    return "/".join(next(parts[:end] for end in range(depth, 0, -1) if ROOT.joinpath(*parts[:end]).is_dir()))


def allows(folder: str, other: str) -> bool:
    package = folder.partition("/")[0]
    if package in ("agents", "launcher") and other.startswith(package):
        return True  # LAYERS and WINGS decide
    wanted = MAY_USE[folder].split()
    ground = {"maps", "maps/compilation"} | ({"planning"} if folder.startswith(("agents", "launcher")) else set())
    return other in {folder} | ground or other in wanted or f"{other.partition('/')[0]}/*" in wanted


@pytest.mark.parametrize("package", PACKAGES)
def test_folders_use_only_what_the_table_allows(package: str) -> None:
    for file in sources(package):
        folder = folder_at(Path(file).parts[:-1])
        if folder not in MAY_USE and file == f"{folder}/__init__.py" and folder.removeprefix("launcher/") in WINGS:
            continue
        assert folder in MAY_USE, f"{folder}: say in MAY_USE what it may use"
        if file in EXCEPT:
            continue
        for line, name, for_types in imports(file):
            if name.partition(".")[0] in PACKAGES:
                other = folder_of(name)
                allowed = allows(folder, other) or (for_types and FOR_TYPES_ONLY.get(folder) == other)
                assert allowed, f"{file}:{line}: {folder} may not use {other}"
            assert not name.startswith("tests"), f"{file}:{line}: the product does not import its tests"


def test_the_wings_of_launcher_stand_in_their_order_and_its_folders_form_no_circle() -> None:
    assert {one.parent.name for one in ROOT.glob("launcher/*/__init__.py")} == {*WINGS}
    needs: dict[str, set[str]] = {}
    for file in sources(*(f"launcher/{wing}" for wing in WINGS)):
        folder = folder_at(Path(file).parts[:-1])
        for line, name, _ in imports(file):
            if name.startswith("launcher.") and (other := folder_of(name)) not in (folder, "launcher"):
                own, used = (WINGS.index(one.split("/")[1]) for one in (folder, other))
                assert used <= own, f"{file}:{line}: {WINGS[own]} may not use {WINGS[used]}"
                needs.setdefault(folder, set()).add(other)
    TopologicalSorter(needs).prepare()


@cache
def module_file(name: str) -> str:
    """The file of a module, or of a name in one."""
    path = ROOT.joinpath(*name.split("."))
    files = (file for one in (path, path.parent) for file in (one / "__init__.py", one.with_suffix(".py")))
    return next(file for file in files if file.is_file()).relative_to(ROOT).as_posix()


def layer_of(file: str) -> str:
    return USERS_MODULES.get(file) or file.split("/")[1]


def test_agents_has_only_its_layers_and_the_modules_that_users_import() -> None:
    assert {file.parent.name for file in ROOT.glob("agents/*/__init__.py")} == {*LAYERS}
    assert {f"agents/{file.name}" for file in ROOT.glob("agents/[a-z]*.py")} == {*USERS_MODULES}


def test_no_import_within_agents_runs_upwards() -> None:
    for file in set(sources("agents")) - {"agents/__init__.py"}:
        for line, name, _ in imports(file):
            if name.startswith("agents."):
                own = layer_of(file)
                used = layer_of(module_file(name))
                assert LAYERS.index(used) <= LAYERS.index(own), f"{file}:{line}: {own} may not use {used}"


def test_no_files_import_each_other_in_a_circle() -> None:
    """Imports for types and within functions count too."""
    needs = {
        file: {module_file(name) for _, name, _ in imports(file) if name.partition(".")[0] in PACKAGES} - {file}
        for file in sources(*PACKAGES)
    }
    try:
        TopologicalSorter(needs).prepare()
    except CycleError as found:
        pytest.fail(f"each imports the next: {', '.join(reversed(found.args[1]))}; move what they share below them")


@pytest.mark.long
def test_tests_share_code_only_through_modules_that_are_no_tests() -> None:
    for file in sources("tests"):
        for line, name, _ in imports(file):
            assert not re.match(r"tests\b.*\.test_", name), f"{file}:{line}: move {name} to a module that is no test"


def test_the_guard_knows_no_pilot_planner_election_or_storey() -> None:
    for file in sources("planning/guard"):
        for line, name, _ in imports(file):
            assert name.partition(".")[0] not in PACKAGES or name.startswith(GUARD_MAY_USE), f"{file}:{line}: {name}"


def test_only_planning_and_the_edge_know_the_plane_of_a_building() -> None:
    outside = sources(*(package for package in PACKAGES if package != "planning"))
    assert {file for file in outside for _, name, _ in imports(file) if f"{name}.".startswith(PLANE)} == {*PLANE_EDGE}


def test_few_files_ask_for_the_layer_of_a_position() -> None:
    for file in set(sources("agents", "launcher")) - {*PLANE_EDGE, *LAYER_USERS}:
        asked = ASKS_FOR_LAYER.findall((ROOT / file).read_text(encoding="utf-8"))
        assert not asked, f"{file}: ask the map's space instead of {asked[0]}"


def test_no_package_uses_one_beside_or_above_it() -> None:
    below = {"agents": {"planning", "estimation", "protocol"}, "launcher": set(PACKAGES)}
    for folder, others in MAY_USE.items():
        package = folder.partition("/")[0]
        for other in others.split():
            assert other.partition("/")[0] in {package, "maps"} | below.get(package, set()), f"{folder} uses {other}"


def test_the_judges_of_missions_share_no_code_with_the_guard_and_the_steering() -> None:
    used = {(file, name) for file in sources(*JUDGES) for _, name, _ in imports(file) if f"{name}.".startswith(JUDGED)}
    assert used == READINGS


@pytest.mark.parametrize("library", sorted(GATES))
def test_sockets_recordings_and_keys_have_one_door_each(library: str) -> None:
    for file in sources(*PACKAGES):
        if not file.startswith(tuple(GATES[library])):
            for line, name, _ in imports(file):
                assert name.partition(".")[0] != library, f"{file}:{line}: only {GATES[library]} may import {library}"


def test_a_team_loads_only_the_half_of_estimation_that_it_runs() -> None:
    """The thesis' ellipsoids, filters and control laws are for studies, and cost a peer nothing."""
    code = "import agents.peer.composition, agents.leader.planner.team_planner, sys; print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True)
    rooms = {name.split(".")[1] for name in loaded.stdout.split() if name.startswith("estimation.")}
    assert rooms == {"arrays", "exact_sets", "kernel", "measurements", "steps"}


def test_pure_cores_know_no_clock_socket_or_thread() -> None:
    for file in set(sources(*PURE)) - TOUCH_FILES:
        for line, name, _ in imports(file):
            assert name == SEEDED or name.partition(".")[0] not in IMPURE, f"{file}:{line}: a pure core imports {name}"


def test_a_team_that_steers_itself_loads_nothing_of_the_thesis() -> None:
    modules = "agents.peer.composition, agents.leader.planner.team_planner, agents.leader.foresight.foresight"
    code = f"import {modules}, sys; print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", code], cwd=ROOT, capture_output=True, text=True, check=True)
    assert [name for name in loaded.stdout.split() if name.startswith("agents.thesis")] == []
