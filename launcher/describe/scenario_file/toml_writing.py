"""Writes the TOML that people read: keys with comments, and lists with one row to a line."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import tomlkit
from tomlkit.items import Array, Item, Table


def toml_text(content: Mapping[str, Any]) -> str:
    """The text of a document, or of plain tables.

    A byte of a file's name that is not UTF-8 becomes a question mark, because TOML cannot hold it.
    """
    text = tomlkit.dumps(content).encode(errors="replace").decode()
    return text.replace("\xa0", r"\u00a0")  # reading makes a plain space of an unescaped one


def add_key(table: Table | tomlkit.TOMLDocument, key: str, value: Any, comment: str = "", column: int = 0) -> None:
    """Add a key, which may be dotted. Its comment begins at ``column``, or else two spaces behind the value."""
    item: Item = tomlkit.inline_table() if value == {} else tomlkit.item(value)
    if comment:
        item.comment(comment)
        item.trivia.comment_ws = " " * max(column - len(key) - len(" = ") - len(item.as_string()), 2)
    table.add(tomlkit.key(key.split(".")) if "." in key else key, item)


def make_rows(comment: str, rows: Iterable[tuple[Sequence[Any], str]]) -> Array:
    """A list that begins with a comment, and has a line for each row. Each row comes with its comment, or ``""``."""
    array = tomlkit.array()
    array.add_line(indent=" ", comment=comment, newline=False)
    for row, remark in rows:
        array.add_line(list(row), comment=remark or None)
    array.add_line(indent="")
    return array
