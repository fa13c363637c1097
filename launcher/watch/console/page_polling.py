"""A connection to a page over plain requests, for browsers and networks that refuse its WebSocket.

The page always has one request for ``down`` open. That request is answered when the server has a message. The page
sends with requests for ``up``, one at a time. The server reads no request bodies, so these requests carry messages in
headers. Messages travel as a JSON list of texts: each entry is either ``t`` followed by a text, or ``b`` followed by
bytes in Base64.

A page that loses a request gives the connection up, and opens a new one, as it does with a WebSocket.
"""

from __future__ import annotations

import asyncio
import base64
import contextlib
import itertools
import secrets
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from typing import Final, Protocol

import msgspec

PREFIX: Final = "poll/"
"""The prefix of the paths ``poll/open``, ``poll/ID/down`` and ``poll/ID/up/NUMBER``."""

HEADER: Final = "Sightline-Part-"
"""A page sends its list of messages in Base64, split over several headers. Each header has this name, followed by a
number that counts from 0."""

HOLDS_S: Final = 2.0
"""Time after which a request for ``down`` is answered, even if there is no message."""

GONE_S: Final = 6.0
"""A page that has sent no request for ``down`` for this long is gone."""


class PageConnection(Protocol):
    """The interface that a server needs of a connection to a page. A WebSocket implements it too."""

    def __aiter__(self) -> AsyncIterator[str | bytes]:
        """Yield the page's messages until the page is gone."""

    async def send(self, message: bytes, *, text: bool | None = None) -> None:
        """Send bytes, or a text in UTF-8. Waits while the page does not keep up."""


class _PolledConnection:
    """A :class:`PageConnection` over plain requests."""

    def __init__(self) -> None:
        self._down: list[str] = []
        self._up: asyncio.Queue[str | bytes | None] = asyncio.Queue()
        self._asked = asyncio.Event()
        self._filled = asyncio.Event()
        self._number = 0
        self._expiry = asyncio.get_running_loop().call_later(GONE_S, self.close)

    async def __aiter__(self) -> AsyncIterator[str | bytes]:
        while (message := await self._up.get()) is not None:
            yield message

    async def send(self, message: bytes, *, text: bool | None = None) -> None:
        await self._asked.wait()  # so frames for a slow page stay in the server's queue, where newer ones replace them
        self._down.append(f"t{message.decode()}" if text else f"b{base64.b64encode(message).decode()}")
        self._filled.set()

    async def answer_down(self) -> bytes:
        self._expiry.cancel()
        self._expiry = asyncio.get_running_loop().call_later(GONE_S, self.close)
        self._asked.set()
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(self._filled.wait(), HOLDS_S)
        self._asked.clear()
        self._filled.clear()
        messages = self._down
        self._down = []
        return msgspec.json.encode(messages)

    def take_up(self, number: str, headers: Mapping[str, str]) -> bytes | None:
        """Queue the messages of an ``up`` request, and return the answer.

        The answer is None if the request is malformed or out of order.

        A browser may repeat a request, and no order may count twice.
        """
        parts = itertools.takewhile(bool, (headers.get(f"{HEADER}{index}", "") for index in itertools.count()))
        try:
            listed = msgspec.json.decode(base64.b64decode("".join(parts)), type=list[str])
            messages = [one[1:] if one.startswith("t") else base64.b64decode(one[1:]) for one in listed]
        except (ValueError, msgspec.DecodeError):
            return None
        if number != str(self._number):
            return None
        self._number += 1
        for message in messages:
            self._up.put_nowait(message)
        return b"[]"

    def close(self) -> None:
        self._expiry.cancel()
        self._up.put_nowait(None)
        self._filled.set()


class Polls:
    """The polled connections of one server. Use it within one event loop.

    Args:
        accompany: talks with a page until the page is gone.
    """

    def __init__(self, accompany: Callable[[PageConnection], Awaitable[None]]) -> None:
        self._accompany = accompany
        self._open: dict[str, tuple[_PolledConnection, asyncio.Future[None]]] = {}

    async def answer(self, name: str, headers: Mapping[str, str]) -> bytes | None:
        """Return the JSON answer to a request whose name begins with :data:`PREFIX`; None if the connection is gone."""
        match name.removeprefix(PREFIX).split("/"):
            case ["open"]:
                page = secrets.token_hex(8)
                connection = _PolledConnection()
                talking = asyncio.ensure_future(self._accompany(connection))
                self._open[page] = connection, talking
                talking.add_done_callback(lambda _: self._open.pop(page))
                return msgspec.json.encode(page)
            case [page, "down"] if page in self._open:
                return await self._open[page][0].answer_down()
            case [page, "up", number] if page in self._open:
                return self._open[page][0].take_up(number, headers)
        return None

    async def close(self) -> None:
        """End all connections."""
        for connection, _ in self._open.values():
            connection.close()
        await asyncio.gather(*(talking for _, talking in self._open.values()))
