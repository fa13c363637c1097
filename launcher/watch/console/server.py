"""Forwards between the console's pages and a source. The server has a thread of its own for the source.

A page that does not keep up misses messages and voice, and never slows the server. Voice is passed on as it comes.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
import socket
import ssl
from collections import deque
from collections.abc import Awaitable, Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final, TypeAlias, TypeVar

import msgspec
from websockets.exceptions import ConnectionClosed

from launcher.watch.console.door import Door
from launcher.watch.console.frames import (
    Acknowledge,
    AnswerFrame,
    Ask,
    CapacityFrame,
    ConsoleFrame,
    EndedFrame,
    MessagesFrame,
    Motion,
    Play,
    SpeakTo,
    TextsFrame,
    Write,
)
from launcher.watch.console.page_polling import PageConnection, Polls
from launcher.watch.console.site import open_site
from launcher.watch.console.source import Reply, Source

if TYPE_CHECKING:
    from launcher.watch.console.talk import Talk

POLL_PERIOD_S: Final = 0.1
"""Time between two polls of the source."""

MOST_WAITING: Final = 20
"""Greatest number of ``messages`` frames, and of packets of voice, that wait for a page. Beyond this number, the oldest
is dropped."""

_MOST_ALIKE: Final[dict[type, int]] = {MessagesFrame: MOST_WAITING, TextsFrame: 1, CapacityFrame: 1}
"""The kinds of frames that a slow page may miss, because later ones replace them."""

MOST_BYTES: Final = 1 << 16
"""Greatest length of a message from a page."""

PAGE: Final = Path(__file__).resolve().parent / "page"
"""The page's own files. They are read anew for each request."""

Texts: TypeAlias = Sequence[tuple[ConsoleFrame, bytes]]
"""Frames, each with its encoded JSON."""

TakeMotion: TypeAlias = Callable[[bytes], Awaitable[str]]
"""Passes on a batch of a phone's readings. Returns why the batch was refused, or an empty text if it was taken."""

Result = TypeVar("Result")


class OpenPage:
    """A page that is connected."""

    def __init__(self, connection: PageConnection) -> None:
        self.speaks_to = ""
        """The person of a crew whom the page's voice is for; empty for all."""
        self.greeted = False
        """Whether the page has got its first frames."""
        self.handing: asyncio.Task[None] | None = None
        """The task that passes the page's last batch of readings on. Texts and voice do not wait for that task."""
        self._connection = connection
        self._waiting: deque[tuple[ConsoleFrame, bytes]] = deque()
        self._voice: deque[bytes] = deque(maxlen=MOST_WAITING)
        self._filled = asyncio.Event()

    def put(self, frames: Texts) -> None:
        """Queue frames, to be sent as soon as the page has taken the earlier ones."""
        for frame in frames:
            alike = [entry for entry in self._waiting if type(entry[0]) is type(frame[0])]
            if len(alike) >= _MOST_ALIKE.get(type(frame[0]), math.inf):
                self._waiting.remove(alike[0])
            self._waiting.append(frame)
        self._filled.set()

    def play(self, packet: bytes) -> None:
        """Send a packet of voice before all frames that wait."""
        self._voice.append(packet)
        self._filled.set()

    async def send(self) -> None:
        """Send the queued voice and frames until the page is gone."""
        while True:
            await self._filled.wait()
            self._filled.clear()
            while self._voice or self._waiting:
                if self._voice:
                    await self._connection.send(self._voice.popleft())
                else:
                    await self._connection.send(self._waiting.popleft()[1], text=True)


class ConsoleServer:
    """Serves the console's pages, and forwards between them and a source.

    Args:
        source: the source to show.
        door: where the server listens.
        protection: encrypts the traffic; None if no other machine can reach the server.
        talk: joins the pages to an end of the chain; None if they cannot send texts or voice.
        folders: the folders with the page's files. The first folder that has a file counts.
        take_motion: takes the readings of a phone; None if pages send none.
    """

    def __init__(
        self,
        source: Source,
        door: Door,
        protection: ssl.SSLContext | None = None,
        *,
        talk: Talk | None = None,
        folders: Sequence[Path] = (PAGE,),
        take_motion: TakeMotion | None = None,
    ) -> None:
        self._source = source
        self._door = door
        self._protection = protection
        self._talk = talk
        self._folders = folders
        self._take_motion = take_motion
        self._shown: tuple[Source | Talk, ...] = (source,) if talk is None else (source, talk)
        self._worker = ThreadPoolExecutor(1, "console source")
        self._pages: list[OpenPage] = []

    async def run(self, listener: socket.socket, ended: asyncio.Event, farewell: str) -> None:
        """Serve on a bound socket until ``ended`` is set. Then send ``farewell`` to the pages, unless it is empty."""
        if self._talk is not None:
            self._talk.play = partial(self._hear_voice, asyncio.get_running_loop())
        polls = Polls(self._accompany)

        try:
            async with open_site(
                self._door,
                listener,
                self._folders,
                self._accompany,
                most_bytes=MOST_BYTES,
                protection=self._protection,
                polls=polls,
            ):
                while not ended.is_set():
                    await self._look()
                    with contextlib.suppress(TimeoutError):
                        await asyncio.wait_for(ended.wait(), POLL_PERIOD_S)

                if farewell:
                    for page in self._pages:
                        page.put(_encoded([EndedFrame(text=farewell)]))
                    await asyncio.sleep(POLL_PERIOD_S)
                await polls.close()
        finally:
            await self._with_source(self._source.close)
            self._worker.shutdown()

    async def _with_source(self, call: Callable[[], Result]) -> Result:
        return await asyncio.get_running_loop().run_in_executor(self._worker, call)

    async def _look(self) -> None:
        """Send the news to all pages, and the first frames to new pages."""
        news = await self._with_source(lambda: _encoded([frame for one in self._shown for frame in one.look()]))
        newcomers = [page for page in self._pages if not page.greeted]
        for page in self._pages:
            if page.greeted:
                page.put(news)
        if newcomers:
            greeting = await self._with_source(
                lambda: _encoded([frame for one in self._shown for frame in one.greeting()])
            )
            for page in newcomers:
                page.put(greeting)
                page.greeted = True

    def _hear_voice(self, loop: asyncio.AbstractEventLoop, packet: bytes) -> None:
        """Pass a packet on to all pages. Any thread may call this."""

        def play() -> None:
            for page in self._pages:
                page.play(packet)

        with contextlib.suppress(RuntimeError):  # the loop has ended
            loop.call_soon_threadsafe(play)

    async def _accompany(self, connection: PageConnection) -> None:
        """Exchange messages with a page until it is gone."""
        page = OpenPage(connection)
        sending = asyncio.create_task(page.send())
        self._pages.append(page)
        try:
            async for message in connection:
                if isinstance(message, str):
                    await self._take(page, message)
                elif self._talk is not None:
                    self._talk.speak(page, message, page.speaks_to)
        except ConnectionClosed:
            pass
        finally:
            sending.cancel()
            self._pages.remove(page)

    async def _take(self, page: OpenPage, text: str) -> None:
        """Decode a page's request, and pass it on."""
        loop = asyncio.get_running_loop()

        def reply(answer: AnswerFrame) -> None:
            loop.call_soon_threadsafe(page.put, _encoded([answer]))

        try:
            wish = msgspec.json.decode(text, type=Ask | Play | Write | Acknowledge | SpeakTo | Motion)
        except msgspec.DecodeError as problem:
            reply(AnswerFrame(id=number_of(text), accepted=False, text=f"invalid request: {problem}"))
            return
        if isinstance(wish, Play):
            await self._with_source(lambda: self._source.play(wish))
        elif isinstance(wish, SpeakTo):
            page.speaks_to = wish.agent or ""
        elif isinstance(wish, Ask):
            await self._with_source(lambda: self._source.ask(wish, reply))
        elif isinstance(wish, Motion):
            if self._take_motion is None or (page.handing is not None and not page.handing.done()):
                reply(AnswerFrame(id=wish.id, accepted=False, text="this server takes no readings now"))
            else:
                page.handing = asyncio.create_task(_hand_over(wish, self._take_motion, reply))
        elif self._talk is None:
            reply(AnswerFrame(id=wish.id, accepted=False, text="this page is not linked to a running chain"))
        else:
            self._talk.write(wish)
            page.put(_encoded([*self._talk.greeting(), AnswerFrame(id=wish.id, accepted=True, text="")]))


async def _hand_over(wish: Motion, take: TakeMotion, reply: Reply) -> None:
    refusal = await take(bytes(wish.batch))
    reply(AnswerFrame(id=wish.id, accepted=not refusal, text=refusal))


class _Numbered(msgspec.Struct):
    id: int = 0


def number_of(text: str | bytes) -> int:
    """Return the number of a request, even of a malformed request.

    The page needs the number to match the answer to its request.
    """
    try:
        return msgspec.json.decode(text, type=_Numbered).id
    except msgspec.DecodeError:
        return 0


def _encoded(frames: Sequence[ConsoleFrame]) -> Texts:
    return [(frame, msgspec.json.encode(frame)) for frame in frames]
