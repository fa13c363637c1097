"""All that earlier commits offered to programs is still offered: each line of their listings holds."""

from __future__ import annotations

import json
from functools import cache
from pathlib import Path

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from protocol.messages import decode, encode
from tests.promises.commits import FOLDERS, WITH_RUNS
from tests.promises.data_offers import data_offers
from tests.promises.listing import Listing, broken_promises, gather, read_listing
from tests.promises.python_offers import describe
from tests.promises.stored_json import without_news

PINNED = {commit: read_listing((FOLDERS[commit] / "offers.txt").read_text(encoding="utf-8")) for commit in FOLDERS}
WITHDRAWN = {
    commit: read_listing((FOLDERS[commit] / "withdrawn.txt").read_text(encoding="utf-8"))
    for commit in ("13aa97f1", "342f85a7")
}
"""Commit → some words of a line that do not hold, or the whole line if it has no words here.

The calls of 13aa97f1 took a ``Question`` or an ``AgentKnowledge``. No commit has offered these classes, and 8d885418
has promised their positions to other arguments. At 342f85a7, the key ``check`` of ``size`` could be null, and now it
always is.
"""
KINDS = sorted({(commit, kind) for commit, listing in PINNED.items() for kind, _ in listing})
MESSAGES = [
    pytest.param(line, id=f"{commit}-{json.loads(line)['body']['kind']}")
    for commit, folder in FOLDERS.items()
    for line in (folder / "messages.jsonl").read_bytes().splitlines()
]


@cache
def _data_today() -> Listing:
    return gather(data_offers())


def _complaints(kind: str, subject: str, earlier: list[str]) -> list[str]:
    try:
        today = describe(kind, subject) if kind in ("attributes", "call", "exports") else _data_today()[kind, subject]
    except (ImportError, AttributeError, KeyError) as problem:
        if isinstance(problem, ModuleNotFoundError) and problem.name == "cyclonedds":
            return []  # the module is there, but this optional library has no wheel for Arm, or from Python 3.14 on
        return [f"it is gone ({problem!r})"]
    return broken_promises(kind, earlier, today)


def _still_promised(commit: str) -> Listing:
    withdrawn = WITHDRAWN.get(commit, {})
    return {
        line: [word for word in words if word not in withdrawn.get(line, ())]
        for line, words in PINNED[commit].items()
        if withdrawn.get(line) != []
    }


@pytest.mark.parametrize(("commit", "kind"), KINDS)
def test_what_was_offered_still_is(commit: str, kind: str) -> None:
    broken = [
        f"{kind} {subject}: {complaint}"
        for (its_kind, subject), words in _still_promised(commit).items()
        if its_kind == kind
        for complaint in _complaints(kind, subject, words)
    ]
    assert not broken, "\n".join(broken)


@pytest.mark.parametrize("commit", WITHDRAWN)
def test_only_what_is_gone_is_listed_as_withdrawn(commit: str) -> None:
    for (kind, subject), words in WITHDRAWN[commit].items():
        complaints = _complaints(kind, subject, PINNED[commit][kind, subject])
        if words:
            assert {f"{word} is gone" for word in words} <= {*complaints}
        else:
            assert " is gone" in complaints[0]


@pytest.mark.parametrize("line", MESSAGES)
def test_a_message_of_each_kind_comes_back_whole(line: bytes) -> None:
    earlier = json.loads(line)
    assert without_news(json.loads(encode(decode(line))), earlier) == earlier


def _printed(*words: str) -> dict:
    done = CliRunner().invoke(app, [*words, "--json"])
    assert done.exit_code == 0, done.output
    return json.loads(done.stdout)


def _promised_keys(command: str) -> set[str]:
    return {key for listing in PINNED.values() for key in listing.get(("json", command), ())}


def test_map_and_plan_print_the_keys_of_the_listings() -> None:
    floor, building = _printed("map", "room1"), _printed("map", str(FOLDERS["342f85a7"] / "building.json"))
    assert floor.keys() >= {*PINNED["8d885418"]["json", "map"]}
    assert floor.keys() | building.keys() >= _promised_keys("map")
    plan = ("plan", "room3", "--base", "10,36", "--agent", "70,10")
    robots = ("--robot", "12,34", "--robot", "14,34", "--robot", "20,34")
    assert _printed(*plan).keys() | _printed(*plan, *robots).keys() >= _promised_keys("plan")


@pytest.mark.parametrize("commit", WITH_RUNS)
def test_simulate_prints_the_keys_of_the_listing_and_its_own(commit: str) -> None:
    scenario, pinned = str(FOLDERS[commit] / "run" / "scenario.toml"), PINNED[commit]
    simulated = _printed("simulate", scenario, "--duration", "1")
    assert simulated.keys() >= {"scenario", "took_s", "missions"}
    assert simulated["missions"][0].keys() >= {"seed", *pinned["json", "review"]}


@pytest.mark.parametrize(("commit", "omitted"), [("8d885418", {"base_storey", "storeys"}), ("342f85a7", set())])
def test_size_prints_the_keys_of_the_listings_and_its_own(commit: str, omitted: set[str], tmp_path: Path) -> None:
    """The first scenario has a single floor, and the second has a building."""
    scenario = str(FOLDERS[commit] / "run" / "scenario.toml")
    sized = _printed("size", scenario, "--time", "0", "--report", str(tmp_path / "size.html"))
    assert sized.keys() >= {"assumed", "command", "report", *_promised_keys("size")} - omitted


@pytest.mark.parametrize(
    ("today", "complaint"),
    [
        ("a b? * c d?", None),
        ("a? b? c? new? *more d? **named", None),
        ("a b? * c", "d is gone"),
        ("a b * c d?", "b is required now"),
        ("a b? * c d? new", "new is new and required"),
        ("a new? b? * c d?", "b is no longer argument 2"),
        ("a * b? c d?", "b is no longer argument 2"),
        ("a / b? * c d?", "a is no longer a keyword"),
    ],
)
def test_a_signature_may_only_grow(today: str, complaint: str | None) -> None:
    assert broken_promises("call", ["a", "b?", "*", "c", "d?"], today.split()) == ([complaint] if complaint else [])


def test_fields_and_values_may_only_grow() -> None:
    assert broken_promises("message", ['"idle"', "epoch"], ['"idle"', '"new"', "epoch", "limit?"]) == []
    assert broken_promises("message", ['"idle"'], ['"new"']) == ['"idle" is gone']
    assert broken_promises("message", ["epoch"], ["epoch", "limit"]) == ["limit is new and required"]
    assert broken_promises("json", ["cost"], ["cost", "limit"]) == []
