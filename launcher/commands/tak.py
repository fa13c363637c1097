"""``tak`` shows a running mission on the map of the Team Awareness Kit."""

from __future__ import annotations

import contextlib
import signal
import threading
from typing import Annotated

import typer

from launcher.signals import on_ending
from launcher.terminal import plainly


def tak(
    to: Annotated[
        str,
        typer.Option(
            metavar="ADDRESS", help="A TAK server or device: tcp://HOST:PORT, udp://HOST:PORT or tls://HOST:PORT."
        ),
    ],
    run: Annotated[str | None, typer.Argument(help="Folder or name of the run; the latest if not given.")] = None,
) -> None:
    """Send a running mission to TAK, as Cursor on Target: persons, robots, the chain, maydays and texts."""
    with plainly():
        from launcher.describe.scenario_file.run_folder import RunFolder
        from launcher.describe.scenario_file.scenario import ScenarioFault
        from launcher.watch.tak.feed import feed_tak

        folder = RunFolder.find(run)
        if folder.recording.is_file():
            raise ScenarioFault(f"{folder.path} is over, and TAK shows only a running mission; start one first")
        ended = threading.Event()
        on_ending(lambda *_: ended.set())  # so that the temporary TLS key file is removed
        signal.signal(signal.SIGINT, signal.default_int_handler)  # Ctrl-C also ends a connection that hangs
        with contextlib.suppress(KeyboardInterrupt):
            feed_tak(folder, to, ended)
