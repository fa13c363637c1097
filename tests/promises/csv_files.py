"""Reads the tables of ``review --csv``."""

from __future__ import annotations

import csv
from pathlib import Path


def read_table(file: Path) -> list[dict[str, str]]:
    with file.open(encoding="utf-8", newline="") as lines:
        return list(csv.DictReader(lines))
