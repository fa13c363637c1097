"""The exception that all rules raise."""

from __future__ import annotations


class BrokenRule(AssertionError):
    """A simulated team has violated an invariant.

    Args:
        rule: the rule in a few words. It is the same text for all violations of that rule.
        text: which peer broke the rule, and how.
    """

    def __init__(self, rule: str, text: str) -> None:
        super().__init__(f"{rule}: {text}")
        self.rule = rule
        self.text = text
