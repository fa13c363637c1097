"""The figures of a mission as tables for a terminal."""

from __future__ import annotations

from rich.console import Group
from rich.markup import escape
from rich.table import Table

from launcher.review.judging.figures.report_trees import tabulate_trees
from launcher.review.judging.report import Metrics
from launcher.review.judging.text.figure_text import (
    CHANGES,
    CHANGES_NOTE,
    LIVE_LOGS,
    SHARES,
    tell_basis,
    tell_changes,
    tell_figures,
    tell_measured,
    tell_shares,
)


def render(metrics: Metrics, log: str = LIVE_LOGS) -> Group:
    """Make tables of the figures.

    Args:
        metrics: the figures of one mission.
        log: says where the mission's warnings and errors can be read.
    """
    parts = [_grid(measured)] if (measured := tell_measured(metrics)) else []
    if rows := tell_shares(metrics):
        shares = Table(*SHARES, title=f"Connectivity{tell_basis(metrics) or ', from true positions and walls'}")
        for share in rows:
            shares.add_row(*share)
        parts.append(shares)
    parts.append(_grid(tell_figures(metrics, log)))
    if metrics.topology_changes:
        changes = Table(*CHANGES, title="Changed links", caption=CHANGES_NOTE)
        for change in tell_changes(metrics):
            changes.add_row(*map(escape, change))
        parts.append(changes)
    if metrics.trees:
        parts.append(tabulate_trees(metrics.trees))
    return Group(*parts)


def _grid(rows: list[tuple[str, str]]) -> Table:
    grid = Table.grid(padding=(0, 2))
    for title, value in rows:
        grid.add_row(title, escape(value))
    return grid
