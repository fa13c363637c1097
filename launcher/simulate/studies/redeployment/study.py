"""The study of redeployment: how much the optimum over all trees saves, compared with searches near the present tree.

The thesis searches only the trees that differ from the present tree in one edge (§3.6, algorithm 7). It does not say
how much worse the result is than the optimum.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path

import numpy as np

from launcher.simulate.studies import drawing
from launcher.simulate.studies.complexity.scaling import describe_machine
from launcher.simulate.studies.redeployment.figures import dearer, draw_costs, draw_example, draw_times
from launcher.simulate.studies.redeployment.runs import (
    GROUNDS,
    MU_M,
    RADIUS_M,
    SEARCHES,
    RedeploymentTask,
    SearchResults,
    answer_all,
    draw_tasks,
    load_ground,
)
from launcher.simulate.studies.redeployment.subset_figure import draw_programme
from planning.cells.decomposition import CellKind

NODES = (4, 5, 6, 7, 8)
VARIED = 6
"""The number k of nodes in the variations."""

VARIATIONS = {
    "two agents": RedeploymentTask(VARIED, agents=2),
    "μ = 1 m": RedeploymentTask(VARIED, mu_m=1.0),
    "μ = 25 m": RedeploymentTask(VARIED, mu_m=25.0),
    "agent goes where it sees": RedeploymentTask(VARIED, near=True),
    "robots may idle": RedeploymentTask(VARIED, idle=True),
    "points instead of cells": RedeploymentTask(VARIED),
}
"""Variations by name. Each name says how the variation differs from the main task with k = :data:`VARIED`."""

SAME = 1e-9
"""Relative difference below which two costs count as equal."""

EXAMPLE = "room3"
"""Map of the case that is drawn."""


def study_redeployment(
    folder: Path,
    number: int = 200,
    seed: int = 0,
    grounds: Sequence[tuple[str, CellKind]] = GROUNDS,
    tell: Callable[[str], None] = print,
) -> str:
    """Redeploy teams at random by every search, draw, and sum up.

    Args:
        folder: the output folder. It is created, and files of the same names in it are replaced.
        number: the number of redeployments for each map and k.
        seed: the seed of the random positions.
        grounds: the maps, each with its kind of cells.
        tell: takes a message at each step.

    Returns:
        The text of ``summary.md``.
    """
    folder.mkdir(parents=True, exist_ok=True)

    found: dict[str, dict[int, list[SearchResults]]] = {}
    varied: dict[str, dict[str, list[SearchResults]]] = {}
    sizes = {}
    for name, kind in grounds:
        ground = load_ground(name, kind)
        title = f"{name}, {len(ground)} {kind} cells"
        sizes[title] = len(ground)
        tell(f"{title}: {number} redeployments for each k")
        found[title] = {nodes: answer_all(ground, RedeploymentTask(nodes), number, seed) for nodes in NODES}
        points = load_ground(name, None)
        varied[title] = {
            variation: answer_all(points if "points" in variation else ground, question, number, seed)
            for variation, question in VARIATIONS.items()
        }
        if name == EXAMPLE:
            more = dearer(found[title][VARIED], "one-edge")
            worst = int(np.argmax(np.where(np.isfinite(more), more, -1.0)))
            task = next(islice(draw_tasks(ground, RedeploymentTask(VARIED), number, seed), worst, None))
            draw_example(ground, task, RedeploymentTask(VARIED), folder / "example.png")

    tell("figures")
    draw_costs(found, folder / "costs.png")
    draw_times(found, folder / "times.png")
    draw_programme(folder / "exact.png")

    drawing.write_table(
        folder / "redeployments.csv",
        (
            "map",
            "question",
            "nodes",
            "number",
            "drawn",
            *(f"{s} [m]" for s in SEARCHES),
            *(f"{s} [s]" for s in SEARCHES),
        ),
        _rows(found, varied),
    )
    drawing.write_table(
        folder / "statistics.csv",
        ("map", "question", "nodes", "search", "same", "median", "ninth_decile", "worst_found", "none", "time_ratio"),
        [
            (*names, search, *measure(answers, search))
            for *names, answers in _sets(found, varied)
            for search in SEARCHES
        ],
    )

    text = sum_up(found, varied, number)
    (folder / "summary.md").write_text(text, encoding="utf-8")
    return text


def measure(answers: Sequence[SearchResults], search: str) -> tuple[float, float, float, float, float, float]:
    """Compare a search with the optimum.

    Returns:
        Six numbers. The first is the share of redeployments in which the search has the optimal cost. The next three
        are the relative extra cost: its median, its ninth decile, and its worst finite value. Median and decile are inf
        if the search failed too often. The fifth is the share of redeployments for which the search found nothing. The
        last is the median ratio of this search's time to the exact search's time.
    """
    more = dearer(answers, search)
    some = more[np.isfinite(more)]
    middle, high = (float(np.quantile(more, share, method="higher")) for share in (0.5, 0.9))
    ratios = [one.seconds[search] / one.seconds["exact"] for one in answers]
    return (
        float(np.mean(more <= SAME)),
        middle,
        high,
        float(some.max(initial=0.0)),
        float(np.mean(np.isinf(more))),
        float(np.median(ratios)),
    )


def sum_up(
    found: Mapping[str, Mapping[int, Sequence[SearchResults]]],
    varied: Mapping[str, Mapping[str, Sequence[SearchResults]]],
    number: int,
) -> str:
    """The text of ``summary.md``."""
    everything = [one for by_nodes in found.values() for answers in by_nodes.values() for one in answers]
    drawn = np.mean([one.drawn for one in everything])
    parts = [
        "# Redeployment study\n",
        f"{number} random redeployments for each map and k: a base, a person and k − 2 robots of radius {RADIUS_M:g} m "
        "are deployed at the least cost from random positions; then the person moves to another. Moves cost "
        f"their geodesic length in metres, links μ = {MU_M:g} m times their virtual weight (1.01 to 2.01). *One-edge* "
        "starts from the previous tree, as in the thesis; *repeated* continues until no edge makes it cheaper; *fixed* "
        f"keeps the tree. Positions that k nodes cannot join were drawn again ({drawn:.2f} draws each).\n",
    ]

    for search in SEARCHES[1:]:
        parts += [
            f"## {search.capitalize()}: cost above the optimum\n",
            "Median · 90 % · worst, in % of the optimum; in brackets the share where it found no deployment, although "
            "there is one (∞ where such cases reach that quantile).\n",
            _table(
                ("map", *(f"k = {nodes}" for nodes in NODES)),
                [
                    (name, *(_table_cell(by_nodes[nodes], search) for nodes in NODES))
                    for name, by_nodes in found.items()
                ],
            ),
        ]

    parts += [
        "## All maps together\n",
        _table(
            ("search", "same cost", "median", "90 %", "worst found", "none found", "time, as a multiple of exact"),
            [_totalled(search, everything) for search in SEARCHES[1:]],
        ),
        "Times are of one thread of "
        + describe_machine()
        + ", with links computed beforehand, median of the ratios; by map "
        "and k in `statistics.csv`.\n",
        f"## One-edge search, k = {VARIED}, variations\n",
        _table(
            ("map", "as above", *VARIATIONS),
            [
                (
                    name,
                    _table_cell(found[name][VARIED], "one-edge"),
                    *(_table_cell(by_name[variation], "one-edge") for variation in VARIATIONS),
                )
                for name, by_name in varied.items()
            ],
        ),
    ]
    return "\n".join(parts)


def _table_cell(answers: Sequence[SearchResults], search: str) -> str:
    _, middle, high, worst, none, _ = measure(answers, search)
    text = " · ".join("∞" if np.isinf(more) else f"{100 * more:.0f}" for more in (middle, high, worst))
    return f"{text} ({none:.1%})" if none else text


def _totalled(search: str, answers: Sequence[SearchResults]) -> tuple[str, ...]:
    same, middle, high, worst, none, ratio = measure(answers, search)
    more = ("∞" if np.isinf(some) else f"+{some:.1%}" for some in (middle, high, worst))
    return (search, f"{same:.0%}", *more, f"{none:.1%}", f"{ratio:.2f}")


def _sets(
    found: Mapping[str, Mapping[int, Sequence[SearchResults]]],
    varied: Mapping[str, Mapping[str, Sequence[SearchResults]]],
) -> Iterator[tuple[str, str, int, Sequence[SearchResults]]]:
    for name, by_nodes in found.items():
        for nodes, answers in by_nodes.items():
            yield name, "one agent", nodes, answers
        for variation, answers in varied[name].items():
            yield name, variation, VARIED, answers


def _rows(
    found: Mapping[str, Mapping[int, Sequence[SearchResults]]],
    varied: Mapping[str, Mapping[str, Sequence[SearchResults]]],
) -> Iterator[tuple[object, ...]]:
    for name, question, nodes, answers in _sets(found, varied):
        for number, one in enumerate(answers):
            costs, seconds = ([by[search] for search in SEARCHES] for by in (one.costs, one.seconds))
            yield (name, question, nodes, number, one.drawn, *costs, *seconds)


def _table(head: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    return "\n".join("| " + " | ".join(row) + " |" for row in (head, ["---"] * len(head), *rows)) + "\n"
