"""Identifies the exact version of Sightline's source."""

from __future__ import annotations

from pathlib import Path

from agents.core.scenario_modules import OUR_PACKAGES
from launcher.describe.starter.example_files import EXAMPLES
from maps.compilation.digest import digest


def digest_source() -> str:
    """Return a digest of the source code that affects missions, as it is on disk now.

    A clone and a wheel of it have the same digest.
    """
    root = Path(__file__).parents[3]
    files = sorted(file for package in OUR_PACKAGES for file in (root / package).rglob("*.py"))
    return digest(*(file.read_bytes() for file in files if not file.is_relative_to(EXAMPLES)))
