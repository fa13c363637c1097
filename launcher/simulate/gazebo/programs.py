"""Starts Gazebo without a screen, and its helper programs. All of them end when this process ends, for any reason."""

from __future__ import annotations

import os
import signal
import subprocess
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from pathlib import Path
from typing import Any, Final

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.lifeline import tie_group
from launcher.simulate.gazebo.ros_files import WORLD

INSTALLATION: Final = "SIGHTLINE_GAZEBO"
"""The variable that names a conda environment with :data:`PACKAGES`."""

PACKAGES: Final = "python=3.11 gz-sim=10.1.0 gz-transport-python=15.0.2 gz-msgs-python=12.0.1"

MESA: Final = Path("/usr/share/glvnd/egl_vendor.d/50_mesa.json")

WITH_GAZEBO: Final = "bash", str(Path(__file__).with_name("with_gazebo.sh"))
SERVER: Final = *WITH_GAZEBO, "gz-sim-main", "-s", "-r", "-v", "2", "--headless-rendering", WORLD
BRIDGE_END: Final = *WITH_GAZEBO, "python", "-P", str(Path(__file__).with_name("bridge_end.py"))

PATIENCE_S: Final = 180.0
"""The longest wait for a program. Gazebo compiles its shaders at its first start."""


def check_installation() -> None:
    """Raise ScenarioFault, with the remedy, if Gazebo cannot run without a screen on this machine."""
    named = os.environ.get(INSTALLATION)
    if not (named and Path(named, "libexec/gz/sim10/gz-sim-main").is_file()):
        lack = f"{named} has no Gazebo 10" if named else "--headless needs Gazebo 10 with its Python bindings"
        install = f"micromamba create -p ~/gazebo -c conda-forge {PACKAGES}"
        raise ScenarioFault(f"{lack}; run `{install}`, and `export {INSTALLATION}=~/gazebo`")
    if not MESA.exists():
        raise ScenarioFault("Gazebo's lidars need Mesa's EGL; on Debian, install libegl-mesa0 and libgl1-mesa-dri")


class Programs(ExitStack):
    """The programs of one simulation, which run in the simulation's folder.

    Leaving the ``with`` block kills the programs and their children.
    """

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self._folder = folder
        self.needed: dict[str, subprocess.Popen[bytes]] = {}
        """The programs that have to keep running, by name."""
        self._variables = os.environ | {
            INSTALLATION: str(Path(os.environ[INSTALLATION]).resolve()),
            "GZ_PARTITION": f"sightline{os.getpid()}",  # hides the topics from any other Gazebo on this machine
        }

    def start(self, name: str, *command: str | Path, may_end: bool = False, **options: Any) -> subprocess.Popen[bytes]:
        """Start a program. Its output goes into ``NAME.log``, unless the ``options`` for ``Popen`` name ``stderr``."""
        held, lifeline = os.pipe()
        self.callback(os.close, lifeline)
        with ExitStack() as inherited:
            inherited.callback(os.close, held)
            log = None if "stderr" in options else inherited.enter_context((self._folder / f"{name}.log").open("wb"))
            options = {"cwd": self._folder, "stdin": subprocess.DEVNULL, "stdout": log, "stderr": log, **options}
            process = subprocess.Popen(command, env=self._variables, pass_fds=[held], start_new_session=True, **options)
            tie_group(process.pid, held)
        self.callback(_kill, process)
        if not may_end:
            self.needed[name] = process
        return process

    def check(self) -> None:
        """Raise ScenarioFault if one of the programs that have to keep running has ended."""
        for name, process in self.needed.items():
            if process.poll() is not None:
                raise ScenarioFault(f"the process '{name}' has ended early; see {self._folder / name}.log")

    def wait(
        self, what: str, has_happened: Callable[[], bool], meanwhile: Callable[[], object] = lambda: time.sleep(0.05)
    ) -> None:
        """Wait until a condition holds. Raises ScenarioFault after :data:`PATIENCE_S`, or if a program ends early."""
        until_s = time.monotonic() + PATIENCE_S
        while not has_happened():
            self.check()
            if time.monotonic() > until_s:
                raise ScenarioFault(f"{PATIENCE_S:g} s passed without {what}; see the logs in {self._folder}")
            meanwhile()


def _kill(process: subprocess.Popen[bytes]) -> None:
    with process, suppress(ProcessLookupError):
        if process.returncode is None:  # otherwise its id may belong to another process by now
            os.killpg(process.pid, signal.SIGKILL)
