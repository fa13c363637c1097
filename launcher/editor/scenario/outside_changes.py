"""Takes up what somebody has changed in the scenario's file while the editor is open."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from launcher.editor.scenario.toml_spans import KeyPath
from launcher.editor.scenario.toml_text import TomlText


def repeat_changes(known: TomlText, edited: TomlText, outside: TomlText) -> TomlText:
    """Set the keys that the user has set on the page once more, in the file's new text.

    Args:
        known: the text that the editor has last read or written.
        edited: that text with the changes of the page.
        outside: that text with the changes from outside. These are newer, so they win where both have changed a key.
    """
    repeated = outside
    for path, value in _find_changes(known.values, edited.values, ()):
        if outside.get(path) != known.get(path):
            continue
        if value is None:
            repeated = repeated.remove(path)
        elif path in (("stairs",), ("lifts",)):
            repeated = _repeat_tables(repeated, path, value)
        else:
            repeated = repeated.set(path, value)
    return repeated


def _find_changes(old: Mapping[str, Any], new: Mapping[str, Any], table: KeyPath) -> Iterator[tuple[KeyPath, Any]]:
    """Yield each key whose value differs, with its new value. That value is None if the key is gone."""
    for name in {**new, **old}:
        if isinstance(new.get(name), dict):
            yield from _find_changes(old.get(name, {}), new[name], (*table, name))
        elif old.get(name) != new.get(name):
            yield (*table, name), new.get(name)


def _repeat_tables(text: TomlText, path: KeyPath, wanted: list[Any]) -> TomlText:
    """Change an array of tables. The tables that stay keep their comments."""
    stated = text.get(path) or []
    for index in reversed(range(len(stated))):
        if stated[index] not in wanted:
            text = text.remove((*path, index))
    for table in (table for table in wanted if table not in stated):
        text = text.set((*path, len(text.get(path) or ())), table)
    return text
