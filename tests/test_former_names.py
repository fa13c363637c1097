"""What the documents once had people import still imports."""

from __future__ import annotations

import subprocess
import sys
import tomllib
from fnmatch import fnmatch
from importlib import import_module

import pytest

from maps.former_names import FORMER_NAMES
from tests.places import ROOT

PLANNING = [
    "AdjacencyPaths",
    "Cells",
    "Certificate",
    "Chain",
    "CompiledMap",
    "CoordinationDiagram",
    "Deployment",
    "DeploymentSequence",
    "Environment",
    "GeodesicMap",
    "InvalidSchedule",
    "MostRelays",
    "Motion",
    "NoSchedule",
    "PlacementGraph",
    "Redeployment",
    "RelayTree",
    "Schedule",
    "TimedPath",
    "Tree",
    "adjacency_path_weights",
    "adjacency_schedule",
    "all_pairs",
    "arrival_times",
    "bounded_weights",
    "certify",
    "chain_between",
    "cheapest_chain",
    "decompose",
    "euclidean_weights",
    "fewest_relays",
    "forecast_cells",
    "from_source",
    "geodesic_weights",
    "hybrid_schedule",
    "identify_deployment",
    "identify_robots",
    "identify_sequence",
    "most_relays",
    "mutual_visibility",
    "physical_cost",
    "plan_motion",
    "redeploy",
    "schedule",
    "shortest_path_deployment",
    "steiner_tree",
    "time_in_sight",
    "virtual_weights",
]
ESTIMATION = [
    "BadRange",
    "BadRecord",
    "BearingEmbedding",
    "BernsteinEmbedding",
    "Calibration",
    "ContainmentMonitor",
    "Digest",
    "Ellipsoid",
    "EmptyFeasibleSet",
    "EmptyIntersection",
    "FeasibleSet",
    "FilterReport",
    "FilterSnapshot",
    "InformationFilter",
    "Limits",
    "NotAMeasurement",
    "NotAnEllipsoid",
    "NotAnEstimate",
    "NotCalibrated",
    "NothingMeasured",
    "RangeEmbedding",
    "RangeFilter",
    "Region",
    "Relaxation",
    "SharedRanges",
    "Strip",
    "ThesisRangeFilter",
    "TightReport",
    "TightSet",
    "TimedRange",
    "TimedSnapshot",
    "Verdict",
    "calibrate",
    "choose_weight",
    "covariance_direction",
    "cut",
    "fuse",
    "fuse_snapshots",
    "information_gradient",
    "look_ahead",
    "predict_snapshot",
    "range_bounds",
    "spread_points",
]

# Examples and pages named these: modules with the names that were taken from them.
OFFERED = {
    "agents.driver": ["RobotDriver"],
    "agents.drivers.guarded": ["GuardedDriver"],
    "agents.hardware.guarded": ["GuardedDriver"],
    "agents.leader": ["DeploymentPlanner"],
    "agents.records": ["Decision", "Office", "Track"],
    "agents.reign_duty": ["ReignDuty"],
    "launcher.invariants": ["Violation"],
    "launcher.report": ["measure"],
    "launcher.review": ["draw_picture", "read_records"],
    "launcher.simulation": ["simulate"],
    "maps": ["names", "path"],
    "estimation": ESTIMATION,
    "planning": PLANNING,
    "planning.certificate": ["certify"],
    "planning.chain": ["cheapest_chain"],
    "planning.environment": ["Environment"],
    "protocol.core": ["Heard", "WakeAt"],
    "protocol.keys": ["is_name"],
    "protocol.messages": ["decode", "encode"],
}


@pytest.mark.parametrize("former", FORMER_NAMES)
def test_a_former_name_is_the_same_module(former: str) -> None:
    assert import_module(former) is import_module(FORMER_NAMES[former])


def test_former_names_lead_to_packages_that_are_installed() -> None:
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    installed = project["tool"]["setuptools"]["packages"]["find"]["include"]
    assert [name for name in FORMER_NAMES.values() if not any(fnmatch(name, one) for one in installed)] == []


def test_the_former_classes_of_the_protocol_are_its_own_and_not_those_of_roles() -> None:
    core = import_module("protocol.core")
    assert core.Heard.__struct_fields__ == ("peer", "incarnation", "body")
    assert core.WakeAt(2.0) == core.TickAt(2.0)


@pytest.mark.parametrize("module", OFFERED)
def test_what_was_offered_is_there(module: str) -> None:
    for name in OFFERED[module]:
        assert hasattr(import_module(module), name)


@pytest.mark.long
def test_a_former_name_works_as_the_first_import_of_a_program() -> None:
    program = (
        "from planning.compiled_map import CompiledMap; from planning import schedule; print(CompiledMap.__module__)"
    )
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    assert done.stdout.strip() == "planning.placements.compiled_map"


def test_names_that_never_were_are_missed_as_usual() -> None:
    with pytest.raises(ModuleNotFoundError, match=r"planning\.no_such_module"):
        import_module("planning.no_such_module")
