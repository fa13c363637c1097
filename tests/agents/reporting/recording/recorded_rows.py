"""Reads the rows and the views of a recording."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import rerun.blueprint as rrb
from rerun.chunk import RrdReader

Row = tuple[float | None, Any]


def rows(file: Path, entity: str, component: str) -> list[Row]:
    """(run_time or None where static, list of instances) of one component, by time: read without any code of ours."""
    found: list[Row] = []
    for chunk in RrdReader(file).stream().filter(content=entity, components=component):
        batch = chunk.to_record_batch()
        values = batch.column(component).to_pylist()
        if chunk.is_static:
            found += [(None, value) for value in values]
        else:
            times = batch.column("run_time").cast("int64").to_pylist()
            found += [(time_ns * 1e-9, value) for time_ns, value in zip(times, values, strict=True)]
    return sorted(found, key=lambda row: -1.0 if row[0] is None else row[0])


def views(part: Any) -> list[rrb.View]:
    """The views in a part of a layout."""
    return [part] if isinstance(part, rrb.View) else [view for inner in part.contents for view in views(inner)]
