"""Checks this machine: the installed packages, the compiled kernels, and the free disk space."""

from __future__ import annotations

import platform
import shutil
from collections.abc import Iterator
from importlib.metadata import PackageNotFoundError, requires, version
from pathlib import Path
from typing import Final

from launcher.describe.scenario_file.run_folder import RUNS
from launcher.kernels import are_compiled
from launcher.run.hosts.finding import Finding

SCARCE_B: Final = 1e9
"""Free disk space below which the check warns. Ten peers record this much in an hour."""


def check_machine() -> Iterator[Finding]:
    """Yield the findings on versions, kernels and disk space."""
    lacking = []
    for requirement in requires("sightline") or ():
        name = requirement.split(";")[0].strip()
        for sign in "<>=!~[ (":
            name = name.partition(sign)[0]
        if "extra ==" not in requirement:
            try:
                version(name)
            except PackageNotFoundError:
                lacking.append(name)

    zenoh = version("eclipse-zenoh")
    python = platform.python_version()
    remedy = f"install {', '.join(lacking)}: run `pip install` for Sightline again" if lacking else ""
    yield Finding("versions", f"Sightline {version('sightline')}, zenoh {zenoh}, Python {python}", remedy)

    if are_compiled(["planning.mission", "estimation.mission"]):
        yield Finding("kernels", "compiled on this machine")
    else:
        yield Finding(
            "kernels",
            "not compiled yet on this machine, so the first start takes a minute",
            "run `python -m launcher.kernels`",
        )

    free_b = shutil.disk_usage(RUNS if RUNS.is_dir() else Path()).free
    room = f"{free_b / 1e9:.1f} GB left for recordings on this machine"
    yield Finding("disk", room, "make room, or change to a folder on another disk" if free_b < SCARCE_B else "")
