"""Finds where each key and value stands in a valid TOML text. ``tomllib`` reads the values, but gives no offsets."""

from __future__ import annotations

import re
import tomllib
from dataclasses import dataclass
from typing import Final, Literal, TypeAlias

from maps.user_text import make_plain

KeyPath: TypeAlias = tuple[str | int, ...]
"""The names and indices that lead to a value, such as ``("stairs", 0, "width_m")``."""

_TOKEN: Final = re.compile(
    r"""
      \#[^\r\n]*
    | "{3} (?:\\.|[^\\])*? "{3,5}
    | '{3} .*? '{3,5}
    | " (?:\\.|[^"\\])* "
    | ' [^']* '
    | \r\n
    | [\r\n\[\]{}=,.]
    | [^\s\[\]{}=,.\#"']+
    """,
    re.VERBOSE | re.DOTALL,
)

_LINE_ENDS: Final = ("\n", "\r\n", "\r", "")


@dataclass(frozen=True)
class TomlSpan:
    """A header, or a value with its key. Offsets count characters, and no span includes the comment behind it."""

    kind: Literal["header", "line", "member"]
    """A ``line`` stands below a header or at the top. A ``member`` stands in an array or in an inline table."""
    path: KeyPath
    within: KeyPath
    """The table or array in which the span stands. The written key is relative to it."""
    start: int
    value_start: int
    end: int
    names: tuple[tuple[int, int], ...] = ()
    """The start and the end of each part of the written key."""


def find_spans(text: str) -> list[TomlSpan]:
    """All spans of a valid text, in the order of their starts."""
    return sorted(_Scanner(text).scan(), key=lambda span: span.start)


def count_comments(text: str) -> int:
    """The number of comments in a valid text."""
    return sum(token.startswith("#") for token in _TOKEN.findall(text))


class _Scanner:
    def __init__(self, text: str) -> None:
        self._tokens = [token for token in _TOKEN.finditer(text) if not token[0].startswith("#")]
        self._next = 0
        self._spans: list[TomlSpan] = []
        self._last_index: dict[KeyPath, int] = {}

    def scan(self) -> list[TomlSpan]:
        table: KeyPath = ()
        while self._skip(*_LINE_ENDS):
            if self._peek() == "[":
                table = self._header()
            else:
                self._pair("line", table)
        return self._spans

    def _header(self) -> KeyPath:
        start = self._take().start()
        is_array = self._peek() == "["
        if is_array:
            self._take()
        key, names = self._key()
        if is_array:
            self._take()
        end = self._take().end()

        path: KeyPath = ()
        for name in key:
            path = (*path, self._last_index[path], name) if path in self._last_index else (*path, name)
        if is_array:
            self._last_index[path] = self._last_index.get(path, -1) + 1
            path = (*path, self._last_index[path])
        self._spans.append(TomlSpan("header", path, (), start, end, end, names))
        return path

    def _pair(self, kind: Literal["line", "member"], within: KeyPath) -> None:
        key, names = self._key()
        self._take()
        path = (*within, *key)
        self._spans.append(TomlSpan(kind, path, within, names[0][0], *self._value(path), names))

    def _key(self) -> tuple[list[str], tuple[tuple[int, int], ...]]:
        parts = [self._take()]
        while self._peek() == ".":
            self._take()
            parts.append(self._take())
        key = [next(iter(tomllib.loads(make_plain(f"{part[0]} = 0")))) for part in parts]
        return key, tuple(part.span() for part in parts)

    def _value(self, path: KeyPath) -> tuple[int, int]:
        """Pass a value, and return its start and its end."""
        first = last = self._take()
        if first[0] not in ("[", "{"):
            while self._peek() not in (",", "]", "}", *_LINE_ENDS):
                last = self._take()
            return first.start(), last.end()

        index = 0
        while self._skip(",", *_LINE_ENDS) not in ("]", "}"):
            if first[0] == "{":
                self._pair("member", path)
            else:
                start, end = self._value((*path, index))
                self._spans.append(TomlSpan("member", (*path, index), path, start, start, end))
                index += 1
        return first.start(), self._take().end()

    def _skip(self, *skipped: str) -> str:
        """Pass some kinds of tokens, and return the next token; empty at the end."""
        while self._peek() and self._peek() in skipped:
            self._take()
        return self._peek()

    def _peek(self) -> str:
        return self._tokens[self._next][0] if self._next < len(self._tokens) else ""

    def _take(self) -> re.Match[str]:
        self._next += 1
        return self._tokens[self._next - 1]
