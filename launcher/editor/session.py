"""Keeps the drafts, and carries out the requests of the page. All open pages show the same draft."""

from __future__ import annotations

import asyncio
import contextlib
import shutil
from collections import deque
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import Any, Final

import msgspec
from msgspec.structs import replace

from launcher.editor.children import ChildProcess
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.messages import (
    BeginUpload,
    ChooseReading,
    ChooseRobots,
    DraftEdit,
    DraftFrame,
    DraftView,
    EditorRequest,
    PlaceSomebody,
    PlainRequest,
    SaveDraft,
    SetNorth,
    SetScale,
    ShowStorey,
    SizingLine,
    StoreyEdit,
    TakeAnswer,
    UploadPiece,
    WorkFrame,
)
from launcher.editor.saving import SavedFiles
from launcher.editor.storeys.building_draft import AnyDraft
from launcher.editor.tasks import WorkerResult, WorkerTask
from launcher.editor.trials import ScenarioTrials
from launcher.editor.uploads import Upload, file_name

REPORT: Final = "report.html"
"""The name of the report in the scratch folder."""

MOST_UNDONE: Final = 200

_READING: Final = "Reading the plan"
_PLACING: Final = "Placing the team"


class EditorSession:
    """The state behind the page.

    Args:
        named: the draft from the command line. Its ``file`` may be empty. Its choice of robots also applies to plans
            that the user drops onto the page.
        folder: where map and scenario are saved.
        scratch: a private folder for uploads, pictures and the report.
        publish: sends a frame to all pages.

    Attributes:
        shown: the present draft.
        work: everything else that a page shows.
    """

    def __init__(
        self, named: PlanDraft, folder: Path, scratch: Path, publish: Callable[[DraftFrame | WorkFrame], None]
    ) -> None:
        self.shown = DraftFrame()
        self.work = WorkFrame(folder=str(folder))
        self._named = named
        self._scratch = scratch
        self._publish = publish
        self._files = SavedFiles(folder)
        self._trials = ScenarioTrials(scratch)
        self._drafts: deque[AnyDraft] = deque(maxlen=MOST_UNDONE + 1)
        self._turn = asyncio.Lock()
        self._worker: ChildProcess | None = None
        self._upload: Upload | None = None
        self._search: asyncio.Task[None] | None = None

    async def begin(self) -> None:
        """Start the worker, which takes a while to load, and open the plan if one is named. Raises EditRefused."""
        async with self._busy(_READING if self._named.file else ""):
            await self._started_worker()
            if self._named.file:
                self._show(await self._ask(WorkerTask(draft=None, opens=self._named)))

    async def compile_kernels(self) -> None:
        """Compile the kernels that simulations need. Meanwhile the page shows that kernels are being compiled."""
        await self._trials.compile_kernels(lambda: self._tell(compiling=True))
        self._tell(compiling=False)

    async def take(self, request: EditorRequest) -> None:
        """Carry out a request, once all earlier requests are done.

        Raises:
            EditRefused: the request cannot be carried out.
            OSError: a file cannot be written.
        """
        if isinstance(request, BeginUpload):
            if self._upload is not None:
                shutil.rmtree(self._upload.folder)
            self._upload = None  # stays None if the new upload is refused
            self._upload = Upload(self._scratch, request.files)
        elif isinstance(request, UploadPiece):
            self._begun_upload().add(request.file, request.content)
        elif isinstance(request, SaveDraft):
            await self._save(request)
        elif isinstance(request, ShowStorey):
            await self._show_storey(request)
        elif not isinstance(request, PlainRequest):
            await self._edit(request)
        elif request.what in ("open", "add"):
            await self._open(adds=request.what == "add")
        elif request.what == "undo":
            await self._undo()
        elif request.what == "team":
            async with self._busy(_PLACING):
                self._show(await self._ask(WorkerTask(draft=self._draft(), with_team=True)))
        else:
            self._trials.finish_search()

    async def close(self) -> None:
        """End all child processes."""
        await self._forget_search()
        await self._trials.close()
        if self._worker is not None:
            await self._worker.end()

    async def _open(self, *, adds: bool) -> None:
        plan = self._begun_upload().plan()
        self._upload = None
        if not adds and self.work.busy in (_READING, _PLACING) and self._worker is not None:
            worker = self._worker
            self._worker = None
            await worker.end()  # the user should not have to wait for the previous plan
        async with self._busy(_READING):
            named = replace(self._named, file=str(plan))
            present = self._drafts[-1] if self._drafts else None
            result = await self._ask(WorkerTask(draft=present, opens=named, adds=adds))
            if _is_dead_end(result.view) and self.shown.draft is not None and not _is_dead_end(self.shown.draft):
                raise EditRefused(f"{result.view.refusal}. Your draft stays as it was.")
            await self._forget_search()
            self._tell(name=self.work.name if adds else "")
            self._show(result)

    async def _show_storey(self, request: ShowStorey) -> None:
        """Show another storey. This is not an edit: undo skips it, and saved files and search results stay."""
        async with self._busy("Working"):
            with_team = self.shown.draft is not None and self.shown.draft.team is not None
            result = await self._ask(WorkerTask(draft=self._draft(), edit=request, with_team=with_team))
            self._drafts[-1] = result.draft
            self._show(result)

    async def _edit(self, edit: DraftEdit | StoreyEdit) -> None:
        async with self._busy(_READING if isinstance(edit, ChooseReading | SetScale) else "Working"):
            with_team = isinstance(edit, PlaceSomebody | ChooseRobots | SetNorth | TakeAnswer)
            result = await self._ask(WorkerTask(draft=self._draft(), edit=edit, with_team=with_team))
            is_number = isinstance(edit, ChooseRobots) and {edit.robot, edit.heeds, edit.radio, edit.climbs} == {None}
            if not (is_number or isinstance(edit, TakeAnswer)):  # a search stays valid for any number of robots
                await self._forget_search()
            self._show(result)

    async def _undo(self) -> None:
        async with self._busy("Working"):
            if len(self._drafts) < 2:
                raise EditRefused("There is nothing to undo.")
            result = await self._ask(WorkerTask(draft=self._drafts[-2]))
            await self._forget_search()
            for _ in range(2):
                self._drafts.pop()
            self._show(result)

    async def _save(self, request: SaveDraft) -> None:
        name = file_name(request.name)
        async with self._busy("Saving"):
            result = await self._ask(WorkerTask(draft=self._draft(), with_team=True, save_as=name))
            in_the_way = self._files.in_the_way(result.files)
            if request.then == "size" and self._files.is_foreign(f"{name}.html"):
                in_the_way.append(f"{name}.html")
            if not set(in_the_way) <= set(request.replaces):
                self._tell(in_the_way=tuple(in_the_way))
                raise EditRefused("Nothing was saved, because other files have this name.")

            self._files.write(result.files)
            self._tell(name=name, saved=tuple(result.files))
            scenario = self._files.folder / f"{name}.toml"
            if request.then == "watch":
                self._tell(busy="Starting the mission", mission="")
                self._tell(mission=await self._trials.watch(scenario))
            elif request.then == "size":
                await self._forget_search()
                self._tell(sizing=SizingLine())
                search = self._size(scenario, request, may_replace=f"{name}.html" in in_the_way)
                self._search = asyncio.create_task(search)

    async def _size(self, scenario: Path, request: SaveDraft, *, may_replace: bool) -> None:
        report = self._scratch / REPORT
        name = f"{scenario.stem}.html"
        try:
            async for line in self._trials.size(scenario, report, request.time_s):
                self._tell(sizing=line, report=REPORT if line.finished else "")
            if may_replace or not self._files.is_foreign(name):
                self._files.write({name: report.read_bytes()})
                self._tell(saved=(*self.work.saved, name) if self.work.saved else ())
        except (EditRefused, OSError) as problem:
            self._tell(sizing=self.work.sizing if self.work.report else None, sizing_fault=str(problem))

    async def _forget_search(self) -> None:
        """Cancel the search and drop its answer. That answer holds only for the previous floor and robots."""
        if self._search is not None:
            self._search.cancel()
            await asyncio.wait([self._search])
            self._search = None
            self._tell(sizing=None, sizing_fault="", report="")

    async def _ask(self, task: WorkerTask) -> WorkerResult:
        worker = await self._started_worker()
        worker.input.write(msgspec.json.encode(task) + b"\n")
        line = await worker.output.readline()
        if not line.endswith(b"\n"):
            self._worker = None
            raise EditRefused(f"The work on this plan was broken off: {await worker.last_words()}")
        result: WorkerResult | str = msgspec.json.decode(line, type=WorkerResult | str)
        if isinstance(result, str):
            raise EditRefused(result)
        return result

    async def _started_worker(self) -> ChildProcess:
        if self._worker is None:
            self._worker = await ChildProcess.start(self._scratch, "launcher.editor.worker", str(self._scratch))
        return self._worker

    @contextlib.asynccontextmanager
    async def _busy(self, doing: str) -> AsyncIterator[None]:
        async with self._turn:
            self._tell(busy=doing, in_the_way=())
            try:
                yield
            finally:
                self._tell(busy="")

    def _show(self, result: WorkerResult) -> None:
        if not self._drafts or result.draft != self._drafts[-1]:
            self._drafts.append(result.draft)
            self._tell(saved=(), mission="")
        self.shown = DraftFrame(draft=result.view, can_undo=len(self._drafts) > 1)
        self._publish(self.shown)

    def _tell(self, **changes: Any) -> None:
        self.work = replace(self.work, **changes)
        self._publish(self.work)

    def _draft(self) -> AnyDraft:
        if not self._drafts:
            raise EditRefused("Choose a plan first.")
        return self._drafts[-1]

    def _begun_upload(self) -> Upload:
        if self._upload is None:
            raise EditRefused("The files have not arrived. Drop them again.")
        return self._upload


def _is_dead_end(view: DraftView) -> bool:
    """Whether a file gave nothing to work with: no floor, no picture, no levels, and no option to try."""
    return not (view.floor or view.bounds or view.levels or f"{view.file}#" in view.refusal)
