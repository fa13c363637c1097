"""Reads the docstrings of fields. The reference pages for messages and scenario keys are made from these docstrings."""

from __future__ import annotations

import ast
import inspect
import itertools
import re
from collections.abc import Iterable
from functools import cache


@cache
def declared_fields(kind: type) -> tuple[tuple[str, ast.AnnAssign, str], ...]:
    """Name, statement and docstring of each field that a class declares itself.

    They are read from the source, because Python keeps no docstrings of fields.
    """
    (definition,) = ast.parse(inspect.getsource(kind)).body
    assert isinstance(definition, ast.ClassDef)
    return tuple(
        (statement.target.id, statement, docstring_in(after))
        for statement, after in itertools.pairwise([*definition.body, ast.Pass()])
        if isinstance(statement, ast.AnnAssign) and isinstance(statement.target, ast.Name)
    )


def docstring_in(statement: ast.stmt) -> str:
    """The text of a statement that is only a string, without its indentation; empty for any other statement."""
    match statement:
        case ast.Expr(value=ast.Constant(value=str(text))):
            return inspect.cleandoc(text)
        case _:
            return ""


def as_markdown(docstring: str) -> str:
    """A docstring without the markup of reStructuredText, on one line."""
    text = re.sub(r":\w+:`~?([^`]+)`", r"`\1`", docstring)
    return " ".join(text.replace("``", "`").split())


def markdown_table(head: tuple[str, ...], rows: Iterable[tuple[str, ...]]) -> str:
    """Return a Markdown table with the column titles ``head``."""
    lines = [head, tuple("---" for _ in head), *rows]
    return "\n".join("| " + " | ".join(line) + " |" for line in lines)
