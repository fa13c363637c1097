"""All the words for one break, as a single text."""

from __future__ import annotations

from launcher.review.judging.break_words import word_break
from launcher.review.judging.chain_breaks import ChainBreak
from launcher.review.judging.contact_breaks import Break


def told(one) -> str:
    words = word_break(Break(true=(one,)) if isinstance(one, ChainBreak) else Break(one))
    return " ".join((f"{words.headline}.", *words.details, f"Remedy: {words.remedy}."))
