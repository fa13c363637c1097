"""The results of each measured commit: a file with a line for each tour."""

from __future__ import annotations

from pathlib import Path

import msgspec

RESULTS = Path(__file__).resolve().with_name("results")


class Result(msgspec.Struct, frozen=True, kw_only=True):
    contact: float
    longest_break_s: float
    progress_m_min: float
    """The metres that the person has gained towards their goals in a minute."""
    pace: float = 1.0
    """The share of their speed that the advice has left the person."""
    no_relays: float | None = None
    breadcrumbs: float | None = None
    """The contact on the same walk with the base station alone, and with as many dropped radios as robots."""
    goals: tuple[int, int] | None = None
    """How many goals the person has reached, and how many they have given up; None if nobody has counted."""
    deaths: int = 0
    failures: tuple[str, ...] = ()


def list_commits() -> list[str]:
    return sorted(file.stem for file in RESULTS.glob("*.jsonl"))


def read_results(commit: str) -> dict[str, Result]:
    """Tour → its result; empty for a commit that has not been measured."""
    file = RESULTS / f"{commit}.jsonl"
    return dict(msgspec.json.Decoder(tuple[str, Result]).decode_lines(file.read_bytes())) if file.exists() else {}


def keep_result(commit: str, tour: str, result: Result) -> None:
    RESULTS.mkdir(exist_ok=True)
    with (RESULTS / f"{commit}.jsonl").open("ab") as file:
        file.write(msgspec.json.encode((tour, result)) + b"\n")
