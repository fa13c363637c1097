"""Reads and writes the options of a policy or an estimator on the command line, as in ``mine:Cover#near_m=8+alone``."""

from __future__ import annotations

import math
from contextlib import suppress
from typing import Any, Final

from launcher.describe.scenario_file.scenario import ScenarioFault

ALONE: Final = "+alone"
"""A suffix of a policy's name. With it, no other planner of the leader overrules the policy."""


def split_options(text: str) -> tuple[str, dict[str, str]]:
    """A method without its options, and the text of each option's value. ``+alone`` may follow the name or any value.

    Raises:
        ScenarioFault: an option has no name or no value.
    """
    method, *pairs = text.split("#")
    if any(pair.endswith(ALONE) for pair in pairs):
        method = method.removesuffix(ALONE) + ALONE

    options = {}
    for pair in pairs:
        name, _, value = pair.removesuffix(ALONE).partition("=")
        if not (name.isidentifier() and value):
            raise ScenarioFault(f"'{text}' has the option '{pair}'; write each option as #name=value")
        options[name] = value
    return method, options


def join_options(method: str, options: dict[str, str]) -> str:
    """The reverse of :func:`split_options`."""
    written = "".join(f"#{name}={value}" for name, value in options.items())
    return method.removesuffix(ALONE) + written + (ALONE if method.endswith(ALONE) else "")


def read_options(text: str) -> dict[str, Any]:
    """The options of a method. Raises as :func:`split_options`."""
    return {name: read_value(value) for name, value in split_options(text)[1].items()}


def read_value(text: str) -> Any:
    """Return the truth value or the number that a text spells. Any other text is returned without enclosing quotes."""
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    for kind in (int, float):
        with suppress(ValueError):
            if math.isfinite(number := kind(text)):
                return number
    return text[1:-1] if len(text) > 1 and text[0] == text[-1] and text[0] in "'\"" else text
