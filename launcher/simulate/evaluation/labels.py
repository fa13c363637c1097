"""The user's own names for methods, figures and a swept option, which the plots and the LaTeX table show."""

from __future__ import annotations

import unicodedata
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice, product

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.evaluation.figures import LOCATING, STEERING, Figure
from launcher.simulate.evaluation.method_options import ALONE, join_options, split_options
from launcher.simulate.evaluation.sweep import Sweep
from launcher.wording import printable


@dataclass(frozen=True)
class Labels:
    """Name as on the command line, or column of a figure → the user's text for it."""

    texts: Mapping[str, str] = field(default_factory=dict)

    def of(self, name: str) -> str:
        """The text for an option or an axis."""
        return self.texts.get(name, name)

    def of_figure(self, figure: Figure) -> str:
        """The title of a figure, with its unit."""
        return self.texts.get(figure.column, figure.heading)

    def of_method(self, label: str) -> str:
        """The text for the label of a policy, an estimator, or both."""
        return self.texts.get(label) or printable(" ".join(map(self._of_one, label.split(" "))))

    def _of_one(self, method: str) -> str:
        """Return the user's text for a method, and append the method's options that the user's label does not name."""
        bare, options = split_options(method)
        matches = []
        for name, text in self.texts.items():
            named, its_options = split_options(name)
            if named in (bare, bare.removesuffix(ALONE)) and its_options.items() <= options.items():
                matches.append((len(name), text, its_options))
        if not matches:
            return method

        _, text, named_options = max(matches, key=lambda one: one[0])
        rest = (f", {self.of(name)} = {value}" for name, value in options.items() if name not in named_options)
        return text + "".join(rest)


def read_labels(given: Sequence[str], methods: Collection[str], sweep: Sweep | None) -> Labels:
    """Read each ``NAME=TEXT`` of ``--label``.

    Args:
        given: the values of that option.
        methods: the labels of the evaluation's policies and estimators.
        sweep: the evaluation's sweep, if it has one.

    Raises:
        ScenarioFault: a label has no text, has a control character, or names nothing that the evaluation has.
    """
    names = {figure.column for figure in (*STEERING, *LOCATING)} | {"team"} | ({sweep.option} if sweep else set())
    for method in methods:
        bare, options = split_options(method)
        unswept = {name: value for name, value in options.items() if not sweep or name != sweep.option}
        for name, own in product((bare, bare.removesuffix(ALONE)), (options, unswept)):
            # The scenario's options come last in a label, and the user need not name them.
            names |= {join_options(name, dict(islice(own.items(), count))) for count in range(len(own) + 1)}

    texts = {}
    for one in given:
        # Both a name and a text may contain an equals sign. So the longest known name that matches is taken.
        name = max((name for name in names if one.startswith(f"{name}=")), key=len, default="")
        if not (name and (text := one.removeprefix(f"{name}=").strip())):
            raise ScenarioFault(
                f"--label '{one}' names no method, swept option or column of this evaluation; write it as "
                f"'{next(iter(methods))}=Your text'"
            )
        if any(unicodedata.category(sign) in ("Cc", "Cs") for sign in text):
            raise ScenarioFault(f"--label '{printable(one)}' has a control character; remove it")
        texts[name] = text

    # A policy that runs both alone and with the other planners needs two texts.
    for method in methods:
        helped = method.replace(ALONE, "")
        if (
            helped != method
            and helped in methods
            and Labels(texts).of_method(helped) == Labels(texts).of_method(method)
        ):
            texts[method] = f"{Labels(texts).of_method(helped)}, alone"
    return Labels(texts)
