"""Draws the tracks of a tour: all of it, and its three longest breaks."""

from __future__ import annotations

from pathlib import Path

from matplotlib.collections import LineCollection
from matplotlib.figure import Figure


def draw_tour(trace, metrics, floor, file: Path) -> None:
    """Each track begins at a dot. The person's is black."""
    longest = sorted(metrics.chain_breaks, key=lambda one: -one.lasted_s)[:3]
    spans = [(0.0, trace.duration_s), *sorted((one.at_s, one.at_s + one.lasted_s) for one in longest)]
    figure = Figure(figsize=(14, 11), layout="tight")
    for number, (from_s, until_s) in enumerate(spans, 1):
        what = "the tour" if number == 1 else "a break"
        axes = figure.add_subplot(2, 2, number, aspect="equal", title=f"{what}, {from_s:.1f} to {until_s:.1f} s")
        axes.add_collection(LineCollection(floor.walls, colors="0.6", linewidths=0.7))
        for index, trail in enumerate((*trace.trails, *trace.routers)):
            track = trail.positions[(from_s <= trail.times_s) & (trail.times_s <= until_s)]
            if len(track):
                colour = "black" if trail.role == "tracked_agent" else f"C{index}"
                axes.plot(*track.T, color=colour, marker="o", markevery=[0], linewidth=1.0)
                axes.annotate(trail.peer, track[0], color=colour)
    file.parent.mkdir(parents=True, exist_ok=True)
    figure.savefig(file, dpi=90)
