"""Sweeps an option. Each policy or estimator that has the option runs once for each of the option's values."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.method_options import is_option_name, join_options, read_value, split_options


@dataclass(frozen=True)
class Sweep:
    """An option, and its values as on the command line."""

    option: str
    values: tuple[str, ...]

    def expand(self, methods: Sequence[str], takes: Callable[[str, str], bool]) -> list[str]:
        """Repeat each method for each value of the option.

        A method is repeated only if ``takes(method, option)`` is true, and the method does not set the option itself.
        """
        expanded = []
        for method in methods:
            bare, options = split_options(method)
            if self.option in options or not takes(bare, self.option):
                expanded.append(method)
            else:
                expanded += [join_options(bare, options | {self.option: value}) for value in self.values]
        return list(dict.fromkeys(expanded))

    def list_fixed(self, methods: Sequence[str]) -> list[str]:
        """The methods that set the option themselves, and so are not repeated."""
        return [method for method in methods if self.option in split_options(method)[1]]

    def split(self, label: str) -> tuple[str, str | None]:
        """Split a method's label into the label without this option, and the option's value.

        The value is None if it is absent. If both policy and estimator have the option, the policy keeps its value.
        """
        words = label.split(" ")
        for place, word in reversed([*enumerate(words)]):
            bare, options = split_options(word)
            if (value := options.pop(self.option, None)) is not None:
                words[place] = join_options(bare, options)
                return " ".join(words), value
        return label, None


def read_sweep(text: str) -> Sweep:
    """Read ``near_m=2,4,8``.

    Raises:
        ScenarioFault: the text has another form, or a number is not finite.
    """
    option, _, listed = text.partition("=")
    option = option.strip()
    values = tuple(dict.fromkeys(value.strip() for value in listed.split(",") if value.strip()))
    if not (is_option_name(option) and values) or any("#" in value or " " in value for value in values):
        raise ScenarioFault(
            f"--sweep '{text}' is not an option with values; write it as near_m=2,4,8, without a space or # in a value"
        )

    for value in values:
        read_value(option, value)
    return Sweep(option, values)
