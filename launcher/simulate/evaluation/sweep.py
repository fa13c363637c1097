"""Sweeps an option. Each policy or estimator that has the option runs once for each of the option's values."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.method_options import join_options, split_options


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

    def split(self, label: str) -> tuple[str, str | None]:
        """Split a method's label into the label without this option, and the option's value.

        The value is None if it is absent.
        """
        value = None
        words = []
        for word in label.split(" "):  # a label can name a policy and an estimator
            bare, options = split_options(word)
            value = options.pop(self.option, value)
            words.append(join_options(bare, options))
        return " ".join(words), value


def read_sweep(text: str) -> Sweep:
    """Read ``near_m=2,4,8``.

    Raises:
        ScenarioFault: the text has another form.
    """
    option, _, listed = text.partition("=")
    values = tuple(dict.fromkeys(value.strip() for value in listed.split(",") if value.strip()))
    if not (option.strip().isidentifier() and values) or any("#" in value or " " in value for value in values):
        raise ScenarioFault(
            f"--sweep '{text}' is not an option with values; write it as near_m=2,4,8, without a space or # in a value"
        )
    return Sweep(option.strip(), values)
