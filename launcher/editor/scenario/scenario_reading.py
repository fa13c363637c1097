"""Reads the scenario that a draft holds, and writes a changed text back in the encoding that was read."""

from __future__ import annotations

from functools import lru_cache
from pathlib import Path

from msgspec.structs import replace

from launcher.describe.scenario_file.scenario import Scenario, ScenarioFault, parse_scenario
from launcher.describe.scenario_file.toml_file import parse_toml
from launcher.editor.draft import ScenarioCopy
from launcher.editor.scenario.toml_text import TomlText
from maps.user_text import decode_any, make_plain


def text_of(copy: ScenarioCopy) -> TomlText:
    """The text of a scenario. Raises ScenarioFault if it is not TOML."""
    parse_toml(copy.content, Path(copy.file), ScenarioFault)
    return TomlText(decode_any(copy.content).content)


def with_text(copy: ScenarioCopy, text: TomlText) -> ScenarioCopy:
    """Return a scenario with another text. Its encoding and its byte order mark stay."""
    old = decode_any(copy.content)
    mark = copy.content.removesuffix(old.content.encode(old.encoding))
    return replace(copy, content=mark + text.text.encode(old.encoding))


@lru_cache(maxsize=32)
def parse_text(text: TomlText, file: str) -> Scenario:
    """Check all that needs no map, as if ``file`` held the text. Raises ScenarioFault."""
    return parse_scenario(make_plain(text.text), Path(file))


def parse_copy(copy: ScenarioCopy) -> Scenario:
    """Check all that needs no map. Raises ScenarioFault."""
    return parse_text(text_of(copy), copy.file)


def find_fault(copy: ScenarioCopy) -> str:
    """Say why a scenario cannot be read; empty if it can."""
    try:
        parse_copy(copy)
    except ScenarioFault as problem:
        return describe_fault(problem, copy)
    return ""


def describe_fault(problem: ValueError, copy: ScenarioCopy) -> str:
    """A fault's text without the scenario's folder."""
    return str(problem).replace(copy.file, Path(copy.file).name)
