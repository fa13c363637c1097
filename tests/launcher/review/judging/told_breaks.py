"""All the words for one break, as a single text."""

from __future__ import annotations

from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.review.judging.figures.contact_breaks import Break
from launcher.review.judging.text.break_text import word_break


def told(one) -> str:
    words = word_break(Break(true=(one,)) if isinstance(one, ChainBreak) else Break(one))
    return " ".join((f"{words.headline}.", *words.details, f"Remedy: {words.remedy}."))
