"""Lists the project's source files, and their imports."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import cache

from tests.places import ROOT


@cache
def imports(file: str) -> list[tuple[int, str, bool]]:
    """Line and full name of every import, however deep it stands, and whether it is for the type checker alone."""
    nodes = list(ast.walk(ast.parse((ROOT / file).read_text(encoding="utf-8"))))
    for_types = {
        inner
        for node in nodes
        if isinstance(node, ast.If) and ast.unparse(node.test) == "TYPE_CHECKING"
        for inner in ast.walk(node)
    }
    found = []
    for node in nodes:
        if isinstance(node, ast.Import):
            found += [(node.lineno, alias.name, node in for_types) for alias in node.names]
        elif isinstance(node, ast.ImportFrom):
            assert node.level == 0, f"{file}:{node.lineno}: write imports in full"
            found += [(node.lineno, f"{node.module}.{alias.name}", node in for_types) for alias in node.names]
    return found


def sources(*places: str) -> Iterator[str]:
    """Source files below these folders, or these files."""
    for place in places:
        path = ROOT / place
        for file in sorted(path.rglob("*.py")) if path.is_dir() else [path]:
            yield file.relative_to(ROOT).as_posix()
