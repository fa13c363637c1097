"""Compares each diagnosis with the staged cause."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from typing import Final, Literal

from tests.campaigns.break_causes.staging import stage_break
from tests.figures.table import Table, judged

RIGHT_AIM: Final = 0.8
WRONG_AIM: Final = 0.05

GRADES: Final = ("right", "not told", "wrong", "no break")


def grade_scene(kind: str, seed: int) -> tuple[Literal["right", "not told", "wrong", "no break"], str]:
    """The grade of a scene's diagnosis, and its words. A right one names the router or the robot that has failed."""
    scene, found = stage_break(kind, seed)
    if found is None:
        return "no break", ""
    told = found.diagnosis
    words = f"{told.cause}: {told.evidence} {told.remedy}"
    if told.cause == scene.cause and (scene.who == "agent" or scene.who in told.evidence):
        return "right", words
    return "not told" if told.cause == "unknown" else "wrong", words


def measure_causes(scenes: Iterable[tuple[str, int]]) -> Table:
    """A row for each kind among the scenes, which are given by kind and seed, and one for their sum."""
    counts: dict[str, Counter[str]] = {}
    for kind, seed in scenes:
        grade, words = grade_scene(kind, seed)
        counts.setdefault(kind, Counter())[grade] += 1
        print(kind, seed, grade, words, sep=" | ", flush=True)
    counts["all"] = total = sum(counts.values(), Counter[str]())
    breaks = total.total() - total["no break"]
    aims = [
        judged(f"The right cause for {RIGHT_AIM:.0%} of the breaks", met=total["right"] >= RIGHT_AIM * breaks) + ".",
        judged(f"A wrong one for at most {WRONG_AIM:.0%}", met=total["wrong"] <= WRONG_AIM * breaks) + ".",
    ]
    rows = [(kind, *(str(count[grade]) for grade in GRADES)) for kind, count in counts.items()]
    return Table(("staged", *GRADES), rows, aims=aims)
