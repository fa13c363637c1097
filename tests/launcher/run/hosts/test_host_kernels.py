"""A host compiles at most once. Each host here is a process with a cache of its own."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import numba
import pytest
from typer.testing import CliRunner

import launcher.kernels
from launcher.cli import app
from launcher.run.hosts.host_kernels import take_kernels
from maps.compilation.host_kind import host_kind
from maps.compilation.kernel_files import write_file
from tests.places import ROOT

WARM_UP = """
from planning.kernel import kernel

@kernel
def common(x): return x + 1

@kernel
def own(x): return 2 * x

PARTS = {"first": (lambda: common(1),), "second": (lambda: own(common(1)),)}
"""

JOIN = """
import json, os, sys
from pathlib import Path
from numba.core import event
from launcher import kernels
from launcher.run.hosts.host_kernels import compile_lacking, use_kernels

os.sched_getaffinity = lambda _: {0}
kernels.PARTS, kernels.__file__ = ("sampled.first", "sampled.second"), "install/launcher/kernels.py"
said, (home, *parts) = [], sys.argv[1:]
use_kernels(Path(home))
compile_lacking(Path(home), parts, said.append)
with event.install_recorder("numba:compile") as late:
    kernels.load(parts)
from sampled.warm_up import common, own
assert not late.buffer and own(common(3)) == 8
print(json.dumps(said))
"""
"""What ``join`` does with kernels. It fails if one is left to compile when the host would report ready."""

SECOND = ["sampled.second"]
COMPILING = "Compiling numerical kernels for their first use ..."


@dataclass(frozen=True)
class Lab:
    """Hosts with the same installation. The main host's cache is that of this process, too."""

    folder: Path

    def join(self, host: str, parts: Sequence[str] = SECOND, before: Sequence[str] = (), **settings: str) -> list[str]:
        """What a host says until it is ready. Its folder has its name, and its cache lies in ``caches``."""
        paths = {"PYTHONPATH": f"{ROOT}:install", "NUMBA_CACHE_DIR": str(self.folder / "caches" / host)}
        command = [*before, sys.executable, "-c", JOIN, host, *parts]
        done = subprocess.run(
            command, cwd=self.folder, env=os.environ | paths | settings, capture_output=True, text=True, check=False
        )
        assert done.returncode == 0, done.stderr
        return [line for line in json.loads(done.stdout) if not line.startswith("Compiling kernels: ")]

    def cache(self, host: str) -> Path:
        return self.folder / "caches" / host / "sightline-kernels"


@pytest.fixture(scope="module")
def compiled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A lab whose main host has compiled both parts in one process, which meets their common kernel only once."""
    folder = tmp_path_factory.mktemp("lab")
    (folder / "install" / "sampled").mkdir(parents=True)
    (folder / "install" / "sampled" / "warm_up.py").write_text(WARM_UP)
    assert COMPILING in Lab(folder).join("main", ["sampled.first", *SECOND])
    return folder


@pytest.fixture
def lab(compiled: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Lab:
    shutil.copytree(compiled, tmp_path, dirs_exist_ok=True)
    monkeypatch.setattr(launcher.kernels, "__file__", str(tmp_path / "install" / "launcher" / "kernels.py"))
    monkeypatch.setattr(numba.config, "CACHE_DIR", str(tmp_path / "caches" / "main"))
    return Lab(tmp_path)


@pytest.mark.long
def test_a_host_like_the_main_host_compiles_nothing(lab: Lab) -> None:
    assert take_kernels(lab.folder / "robot1", SECOND) == [host_kind()]
    assert lab.join("robot1") == []
    assert not lab.cache("robot1").exists()


@pytest.mark.long
def test_a_host_of_another_kind_compiles_once_for_all_of_its_kind(lab: Lab) -> None:
    take_kernels(lab.folder / "robot1", SECOND)
    lack, compiling, advice = lab.join("robot1", NUMBA_CPU_NAME="generic")
    assert re.fullmatch(
        rf"robot1 has no kernels for this kind of host \(.*-generic-.*\), only for {host_kind()}.", lack
    )
    assert compiling == COMPILING
    (kept,) = map(Path, re.findall(r"copy the folder (.*) into", advice))
    shutil.copytree(kept, lab.cache("main") / kept.name)
    assert take_kernels(lab.folder / "robot2", SECOND) == sorted([host_kind(), kept.name])
    assert lab.join("robot2", NUMBA_CPU_NAME="generic") == []


@pytest.mark.long
def test_a_half_copied_folder_costs_one_compilation_even_without_a_cache(lab: Lab) -> None:
    take_kernels(lab.folder / "robot1", SECOND)
    (kernel,) = (lab.folder / "robot1").rglob("*.own-*.kernel")
    kernel.write_bytes(kernel.read_bytes()[:1000])
    (lab.folder / "caches" / "robot1").touch()  # no folder can be made there
    lack, compiling, _ = lab.join("robot1")
    assert "missing, damaged" in lack and compiling == COMPILING
    assert lab.join("robot1") == []


@pytest.mark.long
def test_a_cache_on_a_read_only_disk_is_used(lab: Lab) -> None:
    script = 'mount --bind -o ro "$0" "$0" && ! touch "$0/trial" 2>/dev/null && exec "$@"'
    read_only = ["unshare", "--map-root-user", "--mount", "sh", "-c", script, str(lab.cache("main"))]
    if not shutil.which("unshare") or subprocess.run([*read_only, "true"], capture_output=True, check=False).returncode:
        pytest.skip("this machine gives a process no mounts of its own")
    assert lab.join("main", before=read_only) == []


@pytest.mark.long
def test_kernels_of_other_sources_are_not_taken_along(lab: Lab) -> None:
    take_kernels(lab.folder / "robot1", SECOND)
    (lab.folder / "install" / "sampled" / "warm_up.py").write_text(WARM_UP.replace("2 * x", "3 * x"))
    assert take_kernels(lab.folder / "robot1", SECOND) == []


@pytest.mark.long
@pytest.mark.parametrize("damage", ["empty", "cut off after a line", "names a file elsewhere"])
def test_a_damaged_list_does_not_pass_for_a_complete_one(damage: str, lab: Lab) -> None:
    assert launcher.kernels.are_compiled(SECOND)
    (file,) = lab.cache("main").rglob("sampled.second-*.list")
    if damage == "names a file elsewhere":
        write_file(lab.cache("main"), "../elsewhere.kernel", b"")
        write_file(lab.cache("main"), f"{host_kind()}/{file.name}", b"../elsewhere.kernel")
    else:
        file.write_bytes(b"" if damage == "empty" else file.read_bytes().rpartition(b"\n")[0])
    assert not launcher.kernels.are_compiled(SECOND)
    assert take_kernels(lab.folder / "robot1", SECOND) == []
    assert not list((lab.folder / "robot1").rglob("*.kernel"))


UNTIL_READY = """
import sys
from pathlib import Path
from numba.core import event
from launcher.run.live import join
from launcher.terminal import out

join.CleanServer = lambda team, _: team.cast() and sys.exit(len(compiled.buffer))
with event.install_recorder("numba:compile") as compiled:
    join.join_team(Path(sys.argv[1]), sys.argv[2:], out)
"""
"""Runs ``join`` up to where it would report to the launcher, and fails if it has compiled anything."""

TEAM = """
map = "room3"
[base]
position = [10.0, 36.0]
sensors.uwb = { driver = "silent_radio:Radio", height_m = 0.3 }
[agent]
start = [14.0, 36.0]
simulated = false
device = true
sensors.uwb = { driver = "silent_radio:Radio", height_m = 1.5 }
[robots]
count = 1
sensors.uwb = { driver = "silent_radio:Radio", height_m = 0.3 }
[network.hosts]
robot1 = "127.0.0.2"
agent = "127.0.0.3"
"""


@pytest.mark.long
def test_prepared_hosts_with_empty_caches_join_without_compiling(tmp_path: Path) -> None:
    (tmp_path / "team.toml").write_text(TEAM)
    (tmp_path / "silent_radio.py").write_text("class Radio:\n def __init__(self, name): ...\n def ranges(self): ...\n")
    prepared = CliRunner().invoke(app, ["prepare", str(tmp_path / "team.toml"), str(tmp_path)])
    assert prepared.exit_code == 0, prepared.output
    assert len(list((tmp_path / "agent").rglob(f"{host_kind()}/*.list"))) == 1
    for peer in ("agent", "robot1"):
        settings = os.environ | {"NUMBA_CACHE_DIR": str(tmp_path / "cache")}
        command = [sys.executable, "-c", UNTIL_READY, str(tmp_path), peer]
        done = subprocess.run(command, cwd=ROOT, env=settings, capture_output=True, text=True, check=False)
        assert (done.returncode, done.stdout) == (0, ""), done.stderr
    assert not (tmp_path / "cache").exists()


ROUTER_IMPORTS = """
import sys
import launcher.cli, launcher.run.live.join, launcher.watch.device.beside
from agents.peer.runtime import import_all

import_all(routers_only=True)
print(*{"numba", "scipy", "networkx"} & sys.modules.keys())
"""


def test_the_host_of_a_router_does_not_even_import_the_compiler() -> None:
    """These libraries would take a third of its memory. `python -X importtime` shows which module brings one in."""
    done = subprocess.run([sys.executable, "-c", ROUTER_IMPORTS], cwd=ROOT, capture_output=True, text=True, check=True)
    assert done.stdout.split() == []
