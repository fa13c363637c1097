"""A change of the user's scenario, and the question that has to be answered before other lines change."""

from __future__ import annotations

from dataclasses import dataclass
from difflib import SequenceMatcher

from launcher.editor.draft import ScenarioCopy
from launcher.editor.messages import Consent, LinesQuestion
from launcher.editor.scenario.scenario_reading import find_fault, with_text
from launcher.editor.scenario.toml_spans import count_comments
from launcher.editor.scenario.toml_text import TomlText


class ConsentNeeded(Exception):
    """An edit would change lines that the user has not set."""

    def __init__(self, question: LinesQuestion) -> None:
        self.question = question


@dataclass(frozen=True)
class Proposal:
    """Two results of an edit. They are equal if the edit concerns no other line."""

    chosen: TomlText
    """The text in which only the keys of the user's control have changed."""
    fitted: TomlText
    """The text in which other lines have been made to fit as well."""
    reason: str = ""
    """Why the other lines should change, in a sentence."""
    may_keep: bool = True
    """Whether ``chosen`` is a possible result, provided that it is a valid scenario."""

    def decide(self, copy: ScenarioCopy, consent: Consent) -> ScenarioCopy:
        """Return the scenario after the edit. It may be invalid.

        Raises:
            ConsentNeeded: the two results differ, and the user has not been asked.
        """
        chosen = with_text(copy, self.chosen)
        fitted = with_text(copy, self.fitted)
        may_keep = self.may_keep and not find_fault(chosen)
        if find_fault(fitted):
            return chosen if may_keep else fitted
        if chosen == fitted or consent == "change":
            return fitted
        if consent == "keep" and may_keep:
            return chosen
        old, new = compare_lines(self.chosen, self.fitted)
        raise ConsentNeeded(LinesQuestion(reason=self.reason, old=old, new=new, may_keep=may_keep))


def compare_lines(before: TomlText, after: TomlText) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """The lines that only ``before`` has, and those that only ``after`` has. Blank lines are left out."""
    old = [line for line in before.text.splitlines() if line.strip()]
    new = [line for line in after.text.splitlines() if line.strip()]
    changes = [
        change for change in SequenceMatcher(None, old, new, autojunk=False).get_opcodes() if change[0] != "equal"
    ]
    return (
        tuple(line for _, start, end, _, _ in changes for line in old[start:end]),
        tuple(line for _, _, _, start, end in changes for line in new[start:end]),
    )


def loses_comment(before: TomlText, after: TomlText) -> bool:
    """Whether a change removes a comment."""
    return count_comments(after.text) < count_comments(before.text)
