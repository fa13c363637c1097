"""Reports errors in a command line like every other fault: in one sentence, with exit status 2.

typer would print the usage and a box of several lines. Those say neither which value is wrong, nor what is expected.
"""

from __future__ import annotations

import sys
from typing import Any

import typer
from typer.core import TyperGroup

from launcher.terminal import BAD_INPUT, complain

_UNREADABLE: type[Exception] = typer.BadParameter.__mro__[1]
"""The common base class of all parsing errors. typer exports only some of these classes."""

_NUMBERS = {"int_parsing": "whole number", "int_from_float": "whole number", "float_parsing": "number"}


class PlainGroup(TyperGroup):
    """A group of commands that reports parsing faults in one sentence each, and shows switches without a type."""

    def parse_args(self, ctx: Any, args: list[str]) -> list[str]:
        """Parse the group's own options, and hide the types of switches from the help.

        typer would show ``--console <bool>``, although a switch takes no value.
        """
        for command in (self, *self.commands.values()):
            for parameter in command.get_params(ctx):
                if getattr(parameter, "is_flag", False):
                    parameter.metavar = ""
        return super().parse_args(ctx, args)

    def main(self, *arguments: Any, **settings: Any) -> Any:
        """Parse and run a command line, then end the process."""
        try:
            status = super().main(*arguments, **{**settings, "standalone_mode": False})
        except _UNREADABLE as problem:
            # typer has printed the help already.
            if type(problem).__name__ != "NoArgsIsHelpError":
                words = settings.get("args") or [*arguments, sys.argv[1:]][0] or ()
                named = [word for word in words[:1] if word in self.commands]
                complain(describe(problem, " ".join(["sightline", *named])))
            sys.exit(BAD_INPUT)
        except typer.Abort:
            sys.exit(1)
        sys.exit(status)


def describe(problem: Any, asked: str = "sightline") -> str:
    """Return one sentence that says what cannot be parsed, why, and what to do.

    Args:
        problem: typer's exception. If the exception lacks details, the sentence points to ``--help``.
        asked: the command's name, which is used if the exception names no command.
    """
    context = getattr(problem, "ctx", None)
    parameter = getattr(problem, "param", None)
    command = asked if context is None else context.command_path
    asking = f"see {command} --help"

    if parameter is None:
        text = problem.message.removesuffix(".").replace(". Did", "; did")
        if nearest := getattr(problem, "possibilities", None):
            text = f"{text}; did you mean {' or '.join(sorted(nearest))}?"
        return f"{text[:1].lower()}{text[1:]}" + ("" if text.endswith("?") else f"; {asking}")

    metavar = parameter.metavar or ""
    is_option = parameter.param_type_name == "option"
    place = parameter.opts[-1] if is_option else metavar or parameter.name.upper()
    if problem.message == "":
        return f"{command.rpartition(' ')[2]} needs {' '.join(dict.fromkeys((place, metavar))).strip()}; {asking}"

    causes: list[dict[str, Any]] = getattr(problem.__cause__, "errors", list)()
    if not causes:
        return f"{place}: {problem.message.removesuffix('.')}; {asking}"
    kind = causes[0]["type"]
    given = causes[0]["input"]
    if kind in _NUMBERS:
        return f"{place} {given!r} is not a {_NUMBERS[kind]}; give one, or {asking}"
    if parameter.min is not None and parameter.max is not None:
        return f"{place} {given} is out of range; give a number from {parameter.min:g} to {parameter.max:g}"
    if parameter.min is not None:
        return f"{place} {given} is out of range; give a number of at least {parameter.min:g}"
    return f"{place}: {causes[0]['msg'].removeprefix('Value error, ').removesuffix('.')}; give one of them"
