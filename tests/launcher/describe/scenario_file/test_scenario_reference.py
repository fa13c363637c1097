"""The page of scenario keys is up to date and describes every key, and the example of a scenario file can be run."""

from __future__ import annotations

import re
import tomllib
from collections.abc import Iterator
from pathlib import Path
from typing import Any, get_args, get_type_hints

import msgspec
import pytest

from launcher.describe.scenario_file import reference
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.radio_table import Radio
from launcher.describe.scenario_file.scenario import Scenario
from tests.places import ROOT

PAGE = (ROOT / "docs" / "reference" / "scenario_keys.md").read_text(encoding="utf-8")


def read_rows() -> dict[str, dict[str, list[str]]]:
    """Heading → key → its value, default and meaning. A key "as above" gets the last row that the page gave it."""
    sections = {}
    above = {}
    for heading, text in re.findall(r"^## (.*?)\n(.*?)(?=^## |\Z)", PAGE, re.MULTILINE | re.DOTALL):
        rows = {key: cells.split(" | ") for key, cells in re.findall(r"^\| `(\w+)` \| (.*) \|$", text, re.MULTILINE)}
        shared = re.findall(r"`(\w+)`", "".join(re.findall(r"^As above: .*", text, re.MULTILINE)))
        sections[heading] = {key: above[key] for key in shared} | rows
        above |= rows
    return sections


ROWS = read_rows()

NO_TABLES = {(Radio, "learned"), (Scenario, "laid_zones")}
"""Fields that hold structs which a scenario does not spell out: the content of another file, and polygons."""


def tables_in(hint: Any) -> Iterator[type[msgspec.Struct]]:
    """The tables that a type holds, at any depth."""
    if isinstance(hint, type) and issubclass(hint, msgspec.Struct):
        yield hint
        parts = [part for key, part in get_type_hints(hint).items() if (hint, key) not in NO_TABLES]
    else:
        parts = list(get_args(hint))
    for part in parts:
        yield from tables_in(part)


def test_the_page_is_up_to_date(tmp_path: Path) -> None:
    assert reference.main([str(tmp_path / "page.md")]) == 0
    assert (tmp_path / "page.md").read_text(encoding="utf-8") == PAGE, "run `make docs`"


def test_every_key_that_a_scenario_can_have_is_described() -> None:
    rows = {table: ROWS[heading] for heading, table in reference.SECTIONS.items()}
    for table in set(tables_in(Scenario)):
        assert table in rows, f"add {table.__name__} to SECTIONS of {reference.__name__}"
        described = rows[table] | rows.get(reference.REPEATS.get(table, table), {})
        for key, hint in get_type_hints(table).items():
            assert key in described or any(tables_in(hint)), f"{table.__name__}.{key}"
    assert all(meaning.endswith(".") for keys in ROWS.values() for _, _, meaning in keys.values())


def test_a_default_on_the_page_can_be_pasted_and_changes_nothing() -> None:
    for heading, table in reference.SECTIONS.items():
        if issubclass(table, msgspec.Struct):
            for field in msgspec.structs.fields(table):
                _, default, _ = ROWS[heading].get(field.name, ("", "", ""))
                if literal := re.match(r'`([-\d"\[].*?|true|false)`($|,)', default):
                    pasted = msgspec.convert(tomllib.loads(f"key = {literal[1]}")["key"], field.type)
                    assert field.default in (pasted, None), f"{heading} {field.name}"
                assert (default == "required") == field.required or not default


class Undescribed(msgspec.Struct):
    """A table."""

    height_m: float = 1.0


def test_a_key_without_a_description_is_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reference, "SECTIONS", {"`[new]`": Undescribed})
    with pytest.raises(ValueError, match="height_m has no description; give it a docstring in Undescribed"):
        reference.page()


def test_the_example_of_the_manual_can_be_run(tmp_path: Path) -> None:
    example = re.search(
        r"```toml\n(.*?)```", (ROOT / "docs" / "reference" / "scenario.md").read_text(encoding="utf-8"), re.DOTALL
    )
    assert example is not None
    file = tmp_path / "reference.toml"
    file.write_text(example.group(1), encoding="utf-8")
    prepared = prepare(file, lambda _: None)
    assert prepared.mission.team == "my_mission"
    assert len(prepared.mission.robots) == 6
