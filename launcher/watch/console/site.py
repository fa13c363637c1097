"""Serves the files of a page to each request that the door admits, and lets that page open its WebSocket.

The console, the person's page and the editor are all served here, so they have the same safeguards.
"""

from __future__ import annotations

import logging
import socket
import ssl
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AbstractAsyncContextManager
from http import HTTPStatus
from pathlib import Path
from typing import Final

from websockets.asyncio.server import ServerConnection, serve
from websockets.datastructures import Headers
from websockets.http11 import Request, Response

from launcher.watch.console.door import Door
from launcher.watch.console.page_polling import PREFIX, Polls

FEED: Final = "feed"

TYPES: Final = {
    ".html": "text/html", ".css": "text/css", ".js": "text/javascript", ".svg": "image/svg+xml", ".png": "image/png",
    ".json": "application/json",
}  # fmt: skip

POLICY: Final = (
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; "
    "trusted-types 'none'"
)
"""Tells browsers to load and run nothing but the page's own files, and never to take text for markup."""

SAFE: Final = {
    "Content-Security-Policy": POLICY,
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
}


def file_response(content: bytes, suffix: str, policy: str = POLICY) -> Response:
    """Return the response to a request for a file, whose name ends in one of :data:`TYPES`."""
    kind = {"Content-Type": f"{TYPES[suffix]}; charset=utf-8", "Content-Length": str(len(content))}
    return Response(HTTPStatus.OK, "OK", Headers(SAFE | kind | {"Content-Security-Policy": policy}), content)


def open_site(
    door: Door,
    listener: socket.socket,
    folders: Sequence[Path],
    accompany: Callable[[ServerConnection], Awaitable[None]],
    *,
    most_bytes: int,
    protection: ssl.SSLContext | None = None,
    made: Callable[[str], Response | None] = lambda _: None,
    polls: Polls | None = None,
) -> AbstractAsyncContextManager[object]:
    """Return a server that runs within ``async with``.

    Args:
        door: where the server listens, and whom it admits.
        listener: a socket that is bound to the door's address.
        folders: the folders with the page's files, which are read anew for each request. The first folder that has a
            file counts.
        accompany: talks with a page that has opened its WebSocket, until the page is gone.
        most_bytes: greatest length of a message from a page.
        protection: encrypts the traffic; None if no other machine can reach the server.
        made: returns the response for a name that matches no file in the folders, or None.
        polls: talks with pages whose WebSocket is refused. With None, these pages get no connection.
    """

    async def answer(connection: ServerConnection, request: Request) -> Response | None:
        name = door.admit(request.path, request.headers)
        if name is None:
            return connection.respond(HTTPStatus.FORBIDDEN, "Open the address that sightline has printed.\n")
        if name == FEED:
            return None
        if polls is not None and name.startswith(PREFIX):
            said = await polls.answer(name, request.headers)
            return (
                connection.respond(HTTPStatus.GONE, "Connect again.\n")
                if said is None
                else file_response(said, ".json")
            )
        places = (((folder / (name or "index.html")).resolve(), folder) for folder in folders)
        file = next((place for place, folder in places if place.is_relative_to(folder) and place.is_file()), None)
        if file is not None and file.suffix in TYPES:
            return file_response(file.read_bytes(), file.suffix)
        return made(name) or connection.respond(HTTPStatus.NOT_FOUND, "There is no such file.\n")

    quiet = logging.getLogger("sightline.console")
    quiet.addHandler(logging.NullHandler())
    quiet.propagate = False
    return serve(
        accompany,
        sock=listener,
        process_request=answer,
        compression=None,
        max_size=most_bytes,
        logger=quiet,
        close_timeout=1.0,
        ssl=protection,
    )
