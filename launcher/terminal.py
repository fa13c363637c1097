"""Helpers that all commands share: output, exit statuses, and the reading of positions and numbers."""

from __future__ import annotations

import contextlib
import ctypes
import math
import os
import reprlib
import sys
import textwrap
import time
from collections.abc import Callable, Iterator
from contextvars import ContextVar
from typing import Any, TextIO

import typer
from rich.console import Console, RenderableType
from rich.text import Text

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.wording import printable
from protocol.messages import Point

out = Console()
err = Console(stderr=True)

FARTHEST_M = 1e7
"""Largest coordinate, as in :data:`protocol.messages.Coordinate`."""

LONGEST_S = 86400.0
"""Longest duration of a mission: one day, as in scenario files."""

BAD_INPUT = 2
"""Exit status of a command that cannot do what the user asked for."""

EVENT_WIDTH = 100
"""Greatest number of characters in a line that a live run prints."""

HEADING_WIDTH = 10
"""Least width of the heading of an event, in characters."""

PROGRESS_PERIOD_S = 5.0
"""Least time between two lines of progress."""

_PIPE_WIDTH = 10_000

_OWN_PACKAGES = {"agents", "estimation", "launcher", "maps", "planning", "protocol"}

_json_stream: ContextVar[TextIO | None] = ContextVar("stream for JSON", default=None)


@contextlib.contextmanager
def plainly() -> Iterator[None]:
    """Turn a fault in the user's input or in the machine's files into one sentence and an exit status.

    Every subclass of ``ValueError`` from Sightline's own packages counts as a fault in the input. Any other exception
    is a defect and is not caught.
    """
    try:
        yield
    except ValueError as problem:
        if type(problem).__module__.partition(".")[0] not in _OWN_PACKAGES:
            raise
        complain(str(problem))
        raise typer.Exit(BAD_INPUT) from problem
    except BrokenPipeError as problem:
        raise typer.Exit(1) from problem
    except OSError as problem:
        complain(f"{problem.filename or 'the machine'}: {problem.strerror or problem}; fix that and try again")
        raise typer.Exit(1) from problem
    except KeyboardInterrupt as problem:
        complain("interrupted")
        raise typer.Exit(130) from problem


def tell(text: str, console: Console = out, style: str = "") -> None:
    """Print a text as one line, without markup and without wrapping, so that logs and pipes get whole lines.

    Unprintable characters are escaped. So a name in a user's file can neither control the terminal nor add lines.
    """
    text = printable(text)
    console.print(text, style=style, markup=False, emoji=False, highlight=False, soft_wrap=True)


def tell_wrapped(text: str, console: Console = out, style: str = "", indent: int = 2) -> None:
    """Print a text in lines of at most :data:`EVENT_WIDTH` characters. Further lines are indented, and nothing is cut.

    A word that is longer than a line, such as a path, stays whole.
    """
    lines = textwrap.wrap(
        printable(text), EVENT_WIDTH, subsequent_indent=" " * indent, break_long_words=False, break_on_hyphens=False
    )
    for line in lines:
        tell(line, console, style)


def warn(text: str, console: Console = err) -> None:
    """Print a warning, in lines of at most :data:`EVENT_WIDTH` characters."""
    tell_wrapped(f"Warning: {text}", console, "yellow")


def tell_event(now_s: float, heading: str, text: str, console: Console) -> None:
    """Print the mission time, then an event of a live run. A text that is too long continues in indented lines."""
    begin = _begin_event(now_s, heading)
    tell_wrapped(begin + text, console, indent=len(begin))


def event_text_width(now_s: float, heading: str) -> int:
    """Return the number of characters that remain for an event's text, after its time and heading."""
    return EVENT_WIDTH - len(_begin_event(now_s, heading))


def _begin_event(now_s: float, heading: str) -> str:
    return f"{now_s:6.1f} s  {heading:{HEADING_WIDTH}} "


def print_table(table: RenderableType, console: Console = out) -> None:
    """Print one or several tables. In a pipe, which has no width, no cell is wrapped or cut."""
    options = console.options if console.is_terminal else console.options.update_width(_PIPE_WIDTH)
    for line in console.render_lines(table, options, pad=False):
        text = Text.assemble(*((part.text, part.style or "") for part in line))
        text.rstrip()
        console.print(text, soft_wrap=True)


def may_redraw(console: Console) -> bool:
    """Whether a console can overwrite its own lines. A job in the background would overwrite the lines of the shell."""
    if not console.is_terminal or console.is_dumb_terminal:
        return False
    try:
        return os.tcgetpgrp(console.file.fileno()) == os.getpgrp()
    except OSError:  # this terminal has no jobs
        return True


@contextlib.contextmanager
def busy(text: str) -> Iterator[None]:
    """Show a spinner while the block runs, but only on a terminal. The spinner's thread ends with the block."""
    if not may_redraw(err):
        yield
        return
    with err.status(text):
        yield


@contextlib.contextmanager
def progress_bar(text: str) -> Iterator[Callable[[float], None]]:
    """Show a bar on a terminal while the block runs. The block reports its progress from 0 to 1. No thread is used."""
    from rich.progress import BarColumn, Progress, TaskProgressColumn, TextColumn

    columns = TextColumn("{task.description}", markup=False), BarColumn(bar_width=24), TaskProgressColumn()
    with Progress(*columns, console=err, transient=True, auto_refresh=False, disable=not may_redraw(err)) as progress:
        task = progress.add_task(printable(text), total=100)

        def advance(share: float) -> None:
            if (percent := int(100 * share)) != progress.tasks[0].completed:
                progress.update(task, completed=percent, refresh=True)

        yield advance


class ProgressLines:
    """Prints progress on stderr where no bar can be drawn, as in a pipe or a log."""

    def __init__(self) -> None:
        self._text = ""
        self._next_s = -math.inf

    def tell(self, text: str, *, is_last: bool = False) -> None:
        """Print a line if it is new. Unless it is the last, it is skipped if the previous line is recent."""
        is_due = is_last or time.monotonic() >= self._next_s
        if is_due and text != self._text and not may_redraw(err):
            self._text = text
            self._next_s = time.monotonic() + PROGRESS_PERIOD_S
            tell(text, err)


def complain(text: str) -> None:
    """Print a fault on stderr, in one line, whatever characters the user's names and files hold."""
    tell(f"sightline: {text}", err, "red")


@contextlib.contextmanager
def only_json(is_wanted: bool) -> Iterator[None]:
    """If ``is_wanted``, reserve standard output for :func:`print_json` and :func:`print_json_text` during the block.

    All other output goes to standard error, including that of a user's compiled code and of child processes.
    """
    if not is_wanted:
        yield
        return

    sys.stdout.flush()
    with os.fdopen(os.dup(1), "w", encoding="utf-8") as true_output:
        token = _json_stream.set(true_output if sys.stdout is sys.__stdout__ else sys.stdout)
        os.dup2(2, 1)
        try:
            with contextlib.redirect_stdout(sys.stderr):
                yield
        finally:
            sys.stdout.flush()
            ctypes.CDLL(None).fflush(None)
            os.dup2(true_output.fileno(), 1)
            _json_stream.reset(token)


def print_json_text(text: str) -> None:
    """Print JSON that is already encoded."""
    typer.echo(text, _json_stream.get())


def print_json(*parts: Any) -> None:
    """Print JSON for programs.

    Args:
        parts: structs and dicts, which are merged into one JSON object. A single value of another kind is allowed too.
    """
    import json

    from msgspec import to_builtins

    values = [to_builtins(part, enc_hook=lambda number: number.item()) for part in parts]  # numpy's numbers
    whole = values[0] if len(values) == 1 else {key: value for part in values for key, value in part.items()}
    print_json_text(json.dumps(whole, indent=1, allow_nan=False))


def read_point(text: str, place: str) -> Point:
    """Read a position, ``X,Y`` in metres. ``place`` names the option for an error message.

    Raises:
        ScenarioFault: the text is not two numbers, or a number is larger than any map.
    """
    try:
        x, y = (float(part) for part in text.split(","))
    except ValueError:
        x = y = math.nan
    if not (math.isfinite(x) and math.isfinite(y)):
        raise ScenarioFault(f"{place}: '{text}' is not a position; write it in metres as X,Y, for example 3.5,-2")
    if max(abs(x), abs(y)) > FARTHEST_M:
        raise ScenarioFault(f"{place}: '{text}' lies beyond any map; write it in metres as X,Y")
    return x, y


def check_option(option: str, value: float | None, least: float, most: float, unit: str = "") -> None:
    """Refuse a number outside its bounds, in one sentence. typer's own check would print a box of several lines.

    Raises:
        ScenarioFault: the number is given, and is NaN or not between ``least`` and ``most``.
    """
    if value is not None and not least <= value <= most:
        bounds = f"from {least:g} to {most:g}{unit and ' ' + unit}"
        raise ScenarioFault(f"{option} {reprlib.repr(value)} is out of range; give a number {bounds}")
