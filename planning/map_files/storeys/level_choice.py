"""Reads which levels of a file are wanted as a building: ``#all``, or several names as in ``#L1,L2``."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from planning.building_limits import MOST_STOREYS
from planning.map_files.choices import Choices
from planning.map_files.text_file import LevelNeeded, UnreadableMap

ALL: Final = "all"


def is_all(choices: Choices) -> bool:
    """Whether the whole building is chosen."""
    return choices.name is not None and choices.name.strip().lower() == ALL


def may_be_several(choices: Choices) -> bool:
    """Return whether the choice looks like more than one level. It may still be the exact name of a single level."""
    return is_all(choices) or "," in (choices.name or "")


def choose_levels(choices: Choices, names: Sequence[str]) -> list[str]:
    """Return the wanted levels: one level, the named levels in their order, or all in the order of ``names``.

    Args:
        choices: the user's choices after the name of the file.
        names: the names of the file's levels, at least one; for a building, as :func:`ground_first` orders them.

    Raises:
        LevelNeeded: a level is unknown, or none is named and there are several.
        UnreadableMap: more levels are wanted than a building may have.
    """
    if choices.name in names or (choices.name is None and len(names) == 1):
        return [choices.name or names[0]]
    if choices.name is None:
        raise ask_for_level(choices, "it has several levels", names)
    wanted = [*dict.fromkeys(name.strip() for name in choices.name.split(","))]
    if is_all(choices):
        wanted = [*names]
    if unknown := [name for name in wanted if name not in names]:
        raise ask_for_level(choices, f"it has no level '{unknown[0]}'", names)
    if len(wanted) > MOST_STOREYS:
        raise UnreadableMap(
            f"{choices.path}: these are {len(wanted)} levels, and a building has at most {MOST_STOREYS} storeys: "
            f"name some of {', '.join(names)}, as in {choices.path.name}#{','.join(wanted[:3])}"
        )
    return wanted


def ask_for_level(choices: Choices, fault: str, names: Sequence[str]) -> LevelNeeded:
    """The refusal that lists the levels of a file."""
    if not names:
        return LevelNeeded(f"{choices.path}: {fault}, and no others: leave out what is behind #")
    known = ", ".join(names)
    example = f"{choices.path.name}#{names[0]}"
    building = f", or take the building with #{ALL}" if len(names) > 1 else ""
    return LevelNeeded(f"{choices.path}: {fault}: name one of {known}, as in {example}{building}", names)


def ground_first(heights: dict[str, float]) -> list[str]:
    """The names of levels: the one whose height is nearest to 0, and then the others from the lowest up."""
    ground = min(heights, key=lambda name: (abs(heights[name]), -heights[name]))
    return sorted(heights, key=lambda name: (name != ground, heights[name]))


def tell_of_others(choices: Choices, levels: int) -> tuple[str, ...]:
    """Return a note that the floor is one of several levels of its file. ``levels`` is their number; 1 gives none."""
    return (f"one of {levels} levels; {choices.path.name}#{ALL} gives the building",) if levels > 1 else ()
