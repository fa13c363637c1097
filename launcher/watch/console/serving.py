"""Serves a source in this process until a signal ends it."""

from __future__ import annotations

import asyncio
import socket
import ssl
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from launcher.signals import ending_signals
from launcher.watch.console.door import Door
from launcher.watch.console.server import PAGE, ConsoleServer, TakeMotion
from launcher.watch.console.source import Source

if TYPE_CHECKING:
    from launcher.watch.console.talk import Talk


def serve_until_told(
    source: Source,
    door: Door,
    listener: socket.socket,
    *,
    protection: ssl.SSLContext | None = None,
    enough: Callable[[], bool] = lambda: False,
    farewell: str = "",
    talk: Talk | None = None,
    folders: Sequence[Path] = (PAGE,),
    take_motion: TakeMotion | None = None,
) -> None:
    """Show a source until a signal ends this process.

    Args:
        source: the source to show. It is closed in the end.
        door: where the server listens.
        listener: a socket that is bound to the door's address.
        protection: encrypts the traffic.
        enough: is called once a second, and ends the server if it returns True.
        farewell: tells the pages why the server has ended. If this is empty, the pages try to connect again.
        talk: joins the pages to an end of the chain.
        folders: the folders with the page's files.
        take_motion: takes the readings of a phone.
    """

    async def run() -> None:
        ended = set_by_signals()

        async def watch() -> None:
            while not enough():
                await asyncio.sleep(1.0)
            ended.set()

        watching = asyncio.create_task(watch())
        server = ConsoleServer(source, door, protection, talk=talk, folders=folders, take_motion=take_motion)
        await server.run(listener, ended, farewell)
        watching.cancel()

    asyncio.run(run())


def set_by_signals() -> asyncio.Event:
    """Return an event of the running loop that is set when a signal tells this process to end."""
    ended = asyncio.Event()
    for number in ending_signals():
        asyncio.get_running_loop().add_signal_handler(number, ended.set)
    return ended
