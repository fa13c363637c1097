"""Serves the editor's page to this machine only, with the console's access control and safeguards."""

from __future__ import annotations

import asyncio
import contextlib
import re
import socket
import tempfile
from collections.abc import Coroutine
from pathlib import Path
from typing import Final

import msgspec
from websockets.asyncio.server import ServerConnection, broadcast
from websockets.exceptions import ConnectionClosed
from websockets.http11 import Response

from launcher.describe.scenario_file.scenario import find_map
from launcher.describe.starter.kinds import GENERIC, OfferedKind
from launcher.describe.starter.radios import RadioName
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.draft_store import find_drafts, is_stored_draft, resuming_command
from launcher.editor.messages import EditorRequest
from launcher.editor.session import REPORT, EditorSession
from launcher.terminal import complain, tell
from launcher.watch.console.browser import open_browser
from launcher.watch.console.door import Door, open_door
from launcher.watch.console.frames import AnswerFrame
from launcher.watch.console.server import PAGE, number_of
from launcher.watch.console.serving import set_by_signals
from launcher.watch.console.site import file_response, open_site

FOLDERS: Final = (Path(__file__).resolve().parent / "page", PAGE)
"""The folders that are searched for the page's files."""

MOST_BYTES: Final = 1 << 21
"""Greatest size of a request. The page sends files in pieces of 1 MB, in Base64."""

REPORT_POLICY: Final = (
    "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; "
    "frame-ancestors 'none'; sandbox"
)
"""The report's content security policy. The report is one file with its styles and pictures. It runs no script, and
loads nothing."""


def serve_editor(
    plan: str | None,
    folder: Path,
    kind: OfferedKind = GENERIC,
    count: int | None = None,
    radio: RadioName | None = None,
    *,
    climbs: bool = False,
    north_deg: float | None = None,
) -> None:
    """Print the address of the editor, and serve it until Ctrl-C. The user can change all choices in the page.

    Args:
        plan: a file with its ``#`` options, a packaged map, a scenario with storeys, or a stored draft. With None,
            the user drops a file onto the page.
        folder: where map, scenario and report are saved.
        kind: the kind of the robots.
        count: the number of robots. With None, the floor's rough estimate of that number is used.
        radio: the team's radio. The default is that of an opened scenario, or otherwise a radio that walls block.
        climbs: whether the robots take stairs.
        north_deg: the direction of north, counter-clockwise from the map's x axis. The default is that of an opened
            scenario, or otherwise unknown.

    Raises:
        ScenarioFault: there is no such plan.
        EditRefused: the folder cannot be written, or the stored draft cannot be read.
    """
    stored = Path(plan).absolute() if plan is not None and is_stored_draft(plan) else None
    file = "" if plan is None or stored else str(find_map(plan, Path()).absolute())
    robot = None if kind is GENERIC else kind.name
    named = PlanDraft(file=file, robot=robot, count=count, radio=radio, climbs=climbs, north_deg=north_deg)
    folder = folder.absolute()
    _check_folder(folder)
    door, listener = open_door()

    async def run(scratch: Path) -> None:
        server = EditorServer(named, folder, scratch)
        if stored is not None:
            server.session.recover(stored)
        ended = set_by_signals()
        open_browser(door.address, label="Editor")
        tell(f"It saves into {folder}. Ctrl-C ends it.")
        _tell_of_drafts(folder, but=stored)

        await server.run(door, listener, ended)
        _tell_of_drafts(folder)
        if fault := server.session.work.saving.fault:
            complain(f"the last changes are lost, because {fault}")

    with listener, tempfile.TemporaryDirectory(prefix="sightline-new-") as scratch:
        asyncio.run(run(Path(scratch)))


def _check_folder(folder: Path) -> None:
    """Refuse a folder that cannot be written, before the user has put any work into a draft."""
    try:
        folder.mkdir(parents=True, exist_ok=True)
        tempfile.TemporaryFile(dir=folder).close()
    except OSError as problem:
        raise EditRefused(f"{folder} cannot be written ({problem.strerror}); name another --folder") from problem


def _tell_of_drafts(folder: Path, but: Path | None = None) -> None:
    for path in find_drafts(folder):
        if path != but:
            tell(f"{path.name} holds an unsaved draft. Delete it, or go on with: {resuming_command(path, folder)}")


class EditorServer:
    """Joins the pages to a session. The arguments are those of :class:`~launcher.editor.session.EditorSession`."""

    def __init__(self, named: PlanDraft, folder: Path, scratch: Path) -> None:
        self._scratch = scratch
        self._pages: set[ServerConnection] = set()
        self._jobs: set[asyncio.Task[None]] = set()
        self.session = EditorSession(named, folder, scratch, lambda frame: broadcast(self._pages, _encode(frame)))

    async def run(self, door: Door, listener: socket.socket, ended: asyncio.Event) -> None:
        """Serve on a bound socket until an event is set, and then end all child processes."""
        self._start(self._begin())
        self._start(self.session.compile_kernels())
        self._start(self.session.watch_files())
        try:
            async with open_site(
                door, listener, FOLDERS, self._serve_page, most_bytes=MOST_BYTES, made=self._serve_generated
            ):
                await ended.wait()
        finally:
            for job in self._jobs:
                job.cancel()
            await asyncio.gather(*self._jobs, return_exceptions=True)
            await self.session.close()

    def _serve_generated(self, name: str) -> Response | None:
        """The response with the plan's picture or the report; None for any other name."""
        with contextlib.suppress(FileNotFoundError):
            if re.fullmatch(r"plan-[0-9a-f]{8}\.png", name):
                return file_response((self._scratch / name).read_bytes(), ".png")
            if name == REPORT:
                return file_response((self._scratch / name).read_bytes(), ".html", REPORT_POLICY)
        return None

    async def _serve_page(self, page: ServerConnection) -> None:
        self._pages.add(page)
        for frame in (self.session.work, self.session.shown):
            broadcast([page], _encode(frame))
        try:
            with contextlib.suppress(ConnectionClosed):
                async for message in page:
                    self._start(self._answer(page, message))  # a reload must not break off the work
        finally:
            self._pages.remove(page)

    def _start(self, work: Coroutine[None, None, None]) -> None:
        job = asyncio.create_task(work)
        self._jobs.add(job)
        job.add_done_callback(self._jobs.discard)

    async def _begin(self) -> None:
        try:
            await self.session.begin()
        except EditRefused as problem:
            complain(str(problem))

    async def _answer(self, page: ServerConnection, message: str | bytes) -> None:
        refusal = ""
        try:
            await self.session.take(msgspec.json.decode(message, type=EditorRequest))
        except EditRefused as problem:
            refusal = str(problem)
        except (msgspec.DecodeError, UnicodeError) as problem:
            refusal = f"invalid request: {problem}"
        except OSError as problem:
            file = Path(problem.filename2 or problem.filename or self.session.work.folder)
            place = file.parent if file.suffix == ".saving" else file
            refusal = f"{place} cannot be written ({problem.strerror}). Fix that, and try again."
        broadcast([page], _encode(AnswerFrame(id=number_of(message), accepted=not refusal, text=refusal)))


def _encode(frame: msgspec.Struct) -> str:
    return msgspec.json.encode(frame).decode()
