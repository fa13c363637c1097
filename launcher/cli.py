"""``sightline``: the command line."""

from __future__ import annotations

import io
import os
import sys
from typing import Annotated

import typer

# The launcher forks, and forking is safe only with a single thread. The launcher does not need numpy's threads.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")
# Each mission and each peer has its own process. Threads of a user's neural network would only compete for the cores.
os.environ.setdefault("OMP_NUM_THREADS", "1")

from launcher.commands import (
    check,
    console,
    describe_map,
    device,
    doctor,
    evaluate,
    examples,
    gazebo,
    hosts,
    keys,
    live,
    new,
    place,
    plan,
    review,
    rviz,
    simulate,
    size,
    study,
    tak,
    uwb,
)
from launcher.commands.usage import PlainGroup
from launcher.terminal import progress_bar
from planning.map_files.progress import DISPLAY

app = typer.Typer(
    name="sightline",
    cls=PlainGroup,
    help="Robots and routers keep a walking person in contact with a base station, over a chain of links.",
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
)

# The parser mistakes a position like -3,4 for an option. With these settings, unknown options count as arguments.
_TAKES_POSITIONS = {"ignore_unknown_options": True}

_TRY = "Try it in simulation"
_PLAN = "Plan for your floor"
_SET_UP = "Set up real robots"
_RUN = "Run and steer a live mission"
_WATCH = "Watch and review a run"
_COMPARE = "Compare methods"

app.command(rich_help_panel=_TRY)(live.demo)
app.command(rich_help_panel=_TRY)(simulate.simulate)
app.command(rich_help_panel=_TRY)(gazebo.gazebo)
app.command(rich_help_panel=_TRY)(examples.examples)

app.command(rich_help_panel=_PLAN)(new.new)
app.command(rich_help_panel=_PLAN, name="map")(describe_map.show)
app.command(rich_help_panel=_PLAN)(check.check)
app.command(rich_help_panel=_PLAN)(size.size)
app.command(rich_help_panel=_PLAN)(place.place)
app.command(rich_help_panel=_PLAN)(plan.plan)

app.command(rich_help_panel=_SET_UP)(doctor.doctor)
app.command(rich_help_panel=_SET_UP)(uwb.uwb)
app.command(rich_help_panel=_SET_UP)(hosts.prepare)
app.add_typer(keys.app, rich_help_panel=_SET_UP, name="keys")

app.command(rich_help_panel=_RUN)(live.run)
app.command(rich_help_panel=_RUN)(hosts.join)
app.command(rich_help_panel=_RUN)(device.device)
app.command(hidden=True)(device.hotspot_code)
app.command(rich_help_panel=_RUN, context_settings=_TAKES_POSITIONS)(live.order)
app.command(rich_help_panel=_RUN, context_settings=_TAKES_POSITIONS)(live.goal)
app.command(rich_help_panel=_RUN, cls=live.FaultCommand)(live.fault)

app.command(rich_help_panel=_WATCH)(console.console)
app.command(rich_help_panel=_WATCH)(rviz.rviz)
app.command(rich_help_panel=_WATCH)(tak.tak)
app.command(rich_help_panel=_WATCH)(review.review)

app.command(rich_help_panel=_COMPARE)(evaluate.evaluate)
app.add_typer(study.app, rich_help_panel=_COMPARE, name="study")


def _print_version(wanted: bool) -> None:
    if wanted:
        from importlib.metadata import version

        typer.echo(f"sightline {version('sightline')}")
        raise typer.Exit


@app.callback()
def _main(
    version: Annotated[
        bool, typer.Option("--version", callback=_print_version, is_eager=True, help="Print the version and exit.")
    ] = False,
) -> None:
    """Options of ``sightline`` itself; ``--version`` acts in its callback."""


def main() -> None:
    """Run the console script."""
    if isinstance(sys.stdout, io.TextIOWrapper):  # Python already escapes such letters on stderr
        sys.stdout.reconfigure(errors="replace")  # a room's name may have letters that the output's encoding lacks
    DISPLAY.set(progress_bar)
    app()


if __name__ == "__main__":
    main()
