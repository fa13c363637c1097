"""``sightline``: the command line."""

from __future__ import annotations

import os
from typing import Annotated

import typer

# The launcher forks, which is safe with a single thread only. It has no use for numpy's threads.
os.environ.setdefault("OPENBLAS_NUM_THREADS", "1")

from launcher.commands import (
    check,
    console,
    describe_map,
    device,
    doctor,
    evaluate,
    hosts,
    keys,
    live,
    new,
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
    help="A team of robots keeps an unbroken chain of links between a base station and a walking person.",
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
)

# The parser takes a place like -3,4 for an option. It shall pass on unknown options as arguments.
_PLACES = {"ignore_unknown_options": True}

app.command()(live.demo)
app.command()(new.new)
app.command()(size.size)
app.command()(live.run)
app.command()(check.check)
app.command()(doctor.doctor)
app.command()(uwb.uwb)
app.command()(hosts.prepare)
app.command()(hosts.join)
app.command(context_settings=_PLACES)(live.order)
app.command(context_settings=_PLACES)(live.goal)
app.command()(live.fault)
app.command()(simulate.simulate)
app.command()(evaluate.evaluate)
app.command()(plan.plan)
app.command(name="map")(describe_map.show)
app.command()(console.console)
app.command()(device.device)
app.command()(review.review)
app.command()(rviz.rviz)
app.command()(tak.tak)
app.add_typer(keys.app, name="keys")
app.add_typer(study.app, name="study")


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
    DISPLAY.set(progress_bar)
    app()


if __name__ == "__main__":
    main()
