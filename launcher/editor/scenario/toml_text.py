"""Changes single keys of a TOML text, and leaves every other character as it is.

tomlkit only spells new values here. Its documents move keys into other tables after dotted keys, and below comments.
"""

from __future__ import annotations

import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final

import tomlkit

from launcher.editor.scenario.toml_spans import KeyPath, TomlSpan, find_spans
from maps.user_text import make_plain

_REST_OF_LINE: Final = re.compile(r"([^\r\n]*)(\r\n|\r|\n|)")
_COMMA: Final = re.compile(r"(?:\s|#[^\r\n]*[\r\n])*,")


@dataclass(frozen=True)
class TomlText:
    """A valid TOML text. Each change returns a new text."""

    text: str

    @cached_property
    def values(self) -> dict[str, Any]:
        """The parsed text. Do not change it."""
        return tomllib.loads(make_plain(self.text))

    def get(self, path: KeyPath) -> Any:
        """The value at a path; None if the text does not state it."""
        value: Any = self.values
        try:
            for step in path:
                value = value[step]
        except (LookupError, TypeError):
            return None
        return value

    def set(self, path: KeyPath, value: Any, comment: str = "") -> TomlText:
        """Give a key a value. A new key follows the last key of its table, and gets ``comment``.

        An index behind the end of an array appends the value. Unless an array gets shorter, only the members that
        differ are replaced, so that the comments between them stay.
        """
        old = self.get(path)
        if old == value:
            return self
        if old is None:
            return self._add(path, value, comment)
        if isinstance(old, list) and isinstance(value, list) and len(old) <= len(value):
            changed = self
            for index, member in enumerate(value):
                changed = changed.set((*path, index), member)
            return changed

        span = self._find(path)
        if span is None or span.kind == "header":
            return self.remove(path).set(path, value, comment)
        return self._splice(span.value_start, span.end, _spell(value))

    def remove(self, path: KeyPath) -> TomlText:
        """Remove a key or a table. A comment goes only if it stands in one of the removed lines."""
        spans = [span for span in self._spans if _is_within(span.path, path)]
        outermost = [span for span in spans if span.kind != "member" or not _is_within(span.within, path)]
        if not outermost:
            return self
        rest = self._remove_span(outermost[-1])
        return rest.remove(path) if len(outermost) > 1 else rest

    def rename(self, path: KeyPath, name: str) -> TomlText:
        """Give the last part of a key another name, wherever that part is written. The key has no index."""
        renamed = self
        for span in reversed(self._spans):
            if _is_within(span.path, path) and len(span.within) < len(path):
                renamed = renamed._splice(*span.names[len(path) - len(span.within) - 1], _spell_key((name,)))
        return renamed

    def replace_comment(self, path: KeyPath, old: str, new: str) -> TomlText:
        """Replace the comment behind a key's value, if that comment is ``old``."""
        span = self._find(path)
        if span is None or not old or self._rest_of_line(span.end)[1].strip() != f"# {old}":
            return self
        end = self._rest_of_line(span.end).end(1)
        return self._splice(self.text.index("#", span.end), end, f"# {new}") if new else self._splice(span.end, end, "")

    @cached_property
    def _spans(self) -> list[TomlSpan]:
        return find_spans(self.text)

    def _find(self, path: KeyPath) -> TomlSpan | None:
        return next((span for span in self._spans if span.path == path), None)

    def _add(self, path: KeyPath, value: Any, comment: str) -> TomlText:
        parent = path[:-1]
        inline = [span for span in self._spans if span.kind != "header" and _is_within(parent, span.path)]
        if inline:
            return self._add_member(inline[-1], path, value)
        if isinstance(path[-1], int):
            added = self._add_header(f"[[{_spell_key(parent)}]]")
            for name, member in value.items():
                added = added.set((*path, name), member)
            return added

        # A key may follow its table's header, or a line that stands in that table or reaches into it by dots.
        neighbours = [
            (span.end, span.path if span.kind == "header" else span.within)
            for span in self._spans
            if (span.kind == "header" and span.path == parent)
            or (span.kind == "line" and _is_within(span.path, parent) and _is_within(parent, span.within))
        ]
        if not neighbours and parent:
            return self._add_header(f"[{_spell_key(parent)}]")._add(path, value, comment)

        end, table = neighbours[-1] if neighbours else (None, ())
        line = f"{_spell_key(path[len(table) :])} = {_spell(value)}{comment and f'  # {comment}'}"
        if end is None:
            return self._splice(0, 0, line + self._line_end)
        end = self._rest_of_line(end).end(1)
        return self._splice(end, end, self._line_end + line)

    def _add_member(self, container: TomlSpan, path: KeyPath, value: Any) -> TomlText:
        key = path[len(container.path) :]
        member = _spell(value) if isinstance(key[0], int) else f"{_spell_key(key)} = {_spell(value)}"
        ends = [span.end for span in self._spans if span.kind == "member" and span.within == container.path]
        if not ends:
            return self._splice(container.value_start + 1, container.value_start + 1, member)
        return self._splice(ends[-1], ends[-1], f", {member}")

    def _add_header(self, header: str) -> TomlText:
        gap = self._line_end * (1 if self.text.endswith(("\n", "\r")) else 2)
        return TomlText(f"{self.text}{gap}{header}{self._line_end}")

    def _remove_span(self, span: TomlSpan) -> TomlText:
        line_start = max(self.text.rfind(mark, 0, span.start) for mark in "\r\n") + 1
        if span.kind != "member":
            return self._splice(line_start, self._rest_of_line(span.end).end(), "")

        comma = _COMMA.match(self.text, span.end)
        end = comma.end() if comma else span.end
        rest = self._rest_of_line(end)
        if not self.text[line_start : span.start].strip() and rest[1].strip()[:1] in ("", "#"):
            return self._splice(line_start, rest.end(), "")
        if comma:
            return self._splice(span.start, end + len(rest[1]) - len(rest[1].lstrip()), "")

        # An inline table must not end with a comma.
        before = self.text[line_start : span.start].rstrip()
        return self._splice(line_start + len(before) - 1 if before.endswith(",") else span.start, end, "")

    @property
    def _line_end(self) -> str:
        return self._rest_of_line(0)[2] or "\n"

    def _rest_of_line(self, offset: int) -> re.Match[str]:
        rest = _REST_OF_LINE.match(self.text, offset)
        assert rest is not None
        return rest

    def _splice(self, start: int, end: int, new: str) -> TomlText:
        return TomlText(self.text[:start] + new + self.text[end:])


def _is_within(path: KeyPath, outer: KeyPath) -> bool:
    return path[: len(outer)] == outer


def _spell_key(key: KeyPath) -> str:
    return ".".join(tomlkit.key(str(name)).as_string() for name in key)


def _spell(value: Any) -> str:
    """A value in one line."""
    if isinstance(value, Mapping):
        return f"{{ {', '.join(f'{_spell_key((name,))} = {_spell(member)}' for name, member in value.items())} }}"
    if isinstance(value, list):
        return f"[{', '.join(map(_spell, value))}]"
    return str(tomlkit.item(value).as_string())
