"""Sentences and tables of a report."""

from __future__ import annotations

import re
from collections.abc import Collection, Sequence
from html import escape


def as_html(text: str) -> str:
    """Return one of Sightline's sentences as HTML. A command or a key between backticks is set as code."""
    return re.sub("`([^`]+)`", r"<code>\1</code>", escape(text))


def as_sentence(text: str, names: Collection[str] = ()) -> str:
    """Return a text with a capital letter and a full stop. A text that begins with a name keeps its spelling."""
    return f"{text}." if text.partition(" ")[0] in names else f"{text[:1].upper()}{text[1:]}."


def draw_table(heads: Sequence[str], rows: Sequence[Sequence[str]]) -> str:
    """Return an HTML table of texts, whose first column has the headings of the rows."""
    head = "".join(f"<th>{escape(text)}</th>" for text in heads)
    body = "".join(
        f"<tr><th>{escape(row[0])}</th>{''.join(f'<td>{as_html(text)}</td>' for text in row[1:])}</tr>" for row in rows
    )
    return (
        f'<div class="wide"><table class="words">{f"<thead><tr>{head}</tr></thead>" if heads else ""}'
        f"<tbody>{body}</tbody></table></div>"
    )
