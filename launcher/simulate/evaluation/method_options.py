"""Reads and writes the options of a policy or an estimator on the command line, as in ``mine:Cover#near_m=8+alone``."""

from __future__ import annotations

import json
import math
import re
import zlib
from collections.abc import Mapping
from contextlib import suppress
from typing import Any, Final

from launcher.describe.scenario_file.scenario import ScenarioFault

ALONE: Final = "+alone"
"""A suffix of a policy's name. With it, no other planner of the leader overrules the policy."""

LONGEST_VALUE: Final = 40
"""Greatest number of characters of a scenario's value that a label shows in full."""


def is_option_name(text: str) -> bool:
    """Whether a text can name an option: as an argument, or as ``module:Class`` of a cost term."""
    return text.isidentifier() or re.fullmatch(r"[\w./-]+:\w+", text) is not None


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
        if not (is_option_name(name) and value):
            form = f"a term with its weight, as #{name}=1" if ":" in name else "each option as #name=value"
            raise ScenarioFault(f"'{text}' has the option '{pair}'; write {form}")
        options[name] = value
    return method, options


def join_options(method: str, options: dict[str, str]) -> str:
    """The reverse of :func:`split_options`."""
    written = "".join(f"#{name}={value}" for name, value in options.items())
    return method.removesuffix(ALONE) + written + (ALONE if method.endswith(ALONE) else "")


def read_options(text: str) -> dict[str, Any]:
    """The options of a method. Raises as :func:`split_options` and :func:`read_value`."""
    return {name: read_value(name, value) for name, value in split_options(text)[1].items()}


def read_value(name: str, text: str) -> Any:
    """Return the truth value or the number that an option's text spells, or else the text without enclosing quotes.

    Raises:
        ScenarioFault: the text spells a number that is not finite.
    """
    value = _parse(text)
    if isinstance(value, float) and not math.isfinite(value):
        raise ScenarioFault(f"the option {name} is {text}; give a finite number")
    return value


def add_options(method: str, options: Mapping[str, Any]) -> str:
    """Add a scenario's options to a method's text, unless that text sets them. Unequal values give unequal texts."""
    bare, given = split_options(method)
    stated = {name: _write_value(value) for name, value in sorted(options.items()) if name not in given}
    return join_options(bare, given | stated)


def drop_unspellable(method: str, options: Mapping[str, Any]) -> str:
    """Drop from a method's text each option that only a scenario can give, such as a list.

    Args:
        method: a result of :func:`add_options`.
        options: the true values.
    """
    bare, texts = split_options(method)
    kept = {name: text for name, text in texts.items() if name not in options or _parse(text) == options[name]}
    return join_options(bare, kept)


def _parse(text: str) -> Any:
    if text.lower() in ("true", "false"):
        return text.lower() == "true"
    for kind in (int, float):
        with suppress(ValueError):
            return kind(text)
    return text[1:-1] if len(text) > 1 and text[0] == text[-1] and text[0] in "'\"" else text


def _write_value(value: Any) -> str:
    """Write a value without the signs that part a label: ``#``, a space, and in a text also a comma."""
    is_word = isinstance(value, str) and re.fullmatch(r"[\w./:=-]+", value) and _parse(value) == value
    text = value if is_word else json.dumps(value, separators=(",", ":"), sort_keys=True, default=str)
    text = re.sub("[%# ,]" if isinstance(value, str) else "[%# ]", lambda sign: f"%{ord(sign[0]):02X}", text)
    if len(text) <= LONGEST_VALUE:
        return text
    return f"{text[:10]}..{zlib.crc32(text.encode()):08x}..{text[-20:]}"
