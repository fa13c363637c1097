"""Keeps the drafts, and carries out the requests of the page. All open pages show the same draft."""

from __future__ import annotations

import asyncio
import contextlib
import shutil
from collections.abc import AsyncIterator, Callable
from pathlib import Path
from typing import Any, Final

import msgspec
from msgspec.structs import replace

from launcher.editor.children import ChildProcess
from launcher.editor.document import Document, is_same_document
from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.draft_store import DraftStore
from launcher.editor.history import Change, History, Revision, describe_edit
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
    Step,
    StoreyEdit,
    TakeAnswer,
    UploadPiece,
    WorkFrame,
)
from launcher.editor.saving import SavedFiles
from launcher.editor.tasks import WorkerResult, WorkerTask
from launcher.editor.trials import ScenarioTrials
from launcher.editor.uploads import Upload, file_name

REPORT: Final = "report.html"
"""The name of the report in the scratch folder."""

_WATCH_S: Final = 1.0
"""The period at which saved files are compared with the disk."""

_READING: Final = "Reading the plan"
_PLACING: Final = "Placing the team"

_OPENING: Final = Change("the opening of a plan", "floor")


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
        self._folder = folder
        self._trials = ScenarioTrials(scratch)
        self._history = History()
        self._turn = asyncio.Lock()
        self._worker: ChildProcess | None = None
        self._upload: Upload | None = None
        self._search: asyncio.Task[None] | None = None

    def recover(self, path: Path) -> None:
        """Take a stored draft as the first draft. Raises EditRefused if it cannot be read."""
        store = DraftStore(self._folder, self._scratch)
        stored = store.load(path)
        document = Document(SavedFiles(self._folder, stored.known), store, None, stored.name)
        self._history.add(stored.draft, document, _OPENING)

    async def begin(self) -> None:
        """Start the worker, which takes a while to load, and show the first draft if any. Raises EditRefused."""
        recovered = self._history.present
        async with self._busy(_READING if self._named.file or recovered else ""):
            await self._started_worker()
            if recovered is not None:
                self._show((await self._ask(WorkerTask(draft=recovered.draft))).view)
            elif self._named.file:
                self._add(await self._ask(WorkerTask(draft=None, opens=self._named)), _OPENING)

    async def watch_files(self) -> None:
        """Tell the pages whenever somebody changes a saved file, until cancelled."""
        while True:
            await asyncio.sleep(_WATCH_S)
            self._tell_saving()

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
        elif request.what in ("undo", "redo"):
            await self._move(back=request.what == "undo")
        elif request.what == "team":
            async with self._busy(_PLACING):
                self._show((await self._ask(WorkerTask(draft=self._present().draft, with_team=True))).view)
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
            present = self._history.present
            result = await self._ask(WorkerTask(draft=present.draft if present else None, opens=named, adds=adds))
            if _is_dead_end(result.view) and self.shown.draft is not None and not _is_dead_end(self.shown.draft):
                raise EditRefused(f"{result.view.refusal}. Your draft stays as it was.")
            await self._forget_search()
            self._add(result, _OPENING, "Undo brings the previous plan back." if present and not adds else "")

    async def _show_storey(self, request: ShowStorey) -> None:
        """Show another storey. This is not an edit: undo skips it, and saved files and search results stay."""
        async with self._busy("Working"):
            with_team = self.shown.draft is not None and self.shown.draft.team is not None
            result = await self._ask(WorkerTask(draft=self._present().draft, edit=request, with_team=with_team))
            self._history.show(request.number)
            self._show(result.view)

    async def _edit(self, edit: DraftEdit | StoreyEdit) -> None:
        async with self._busy(_READING if isinstance(edit, ChooseReading | SetScale) else "Working"):
            with_team = isinstance(edit, PlaceSomebody | ChooseRobots | SetNorth | TakeAnswer)
            result = await self._ask(WorkerTask(draft=self._present().draft, edit=edit, with_team=with_team))
            is_number = isinstance(edit, ChooseRobots) and {edit.robot, edit.heeds, edit.radio, edit.climbs} == {None}
            if not (is_number or isinstance(edit, TakeAnswer)):  # a search stays valid for any number of robots
                await self._forget_search()
            self._add(result, describe_edit(edit))

    async def _move(self, *, back: bool) -> None:
        """Undo or redo one change, and lead the pages to the step that shows it."""
        async with self._busy("Working"):
            draft, change = self._history.peek(back=back)
            result = await self._ask(WorkerTask(draft=draft))
            await self._forget_search()
            self._history.move(back=back)
            self._present().document.store(draft)
            self._tell(mission="", in_the_way=(), question="")
            self._show(result.view, f"{'Undone' if back else 'Redone'}: {change.words}.", change.step)

    async def _save(self, request: SaveDraft) -> None:
        name = file_name(request.name)
        scenario = self._folder / f"{name}.toml"
        async with self._busy("Saving"):
            self._tell(in_the_way=(), question="")
            present = self._present()
            files = present.document.files
            copies = files.scenarios(scenario.name)
            task = WorkerTask(draft=present.draft, with_team=True, save_as=str(scenario), scenarios=copies)
            result = await self._ask(task)

            in_the_way = files.in_the_way(result.files)
            if request.then == "size" and files.is_foreign(f"{name}.html"):
                in_the_way.append(f"{name}.html")
            if not set(in_the_way) <= set(request.replaces):
                question = files.explain(in_the_way, result.kept)
                self._tell_saving()
                self._tell(in_the_way=tuple(in_the_way), question=question)
                raise EditRefused(f"Nothing was saved. {question}")

            present.document.save(present.draft, name, result.files)
            self._tell_saving()
            if request.then == "watch":
                self._tell(busy="Starting the mission", mission="")
                self._tell(mission=await self._trials.watch(scenario))
            elif request.then == "size":
                await self._forget_search()
                self._tell(sizing=SizingLine())
                search = self._size(files, scenario, request, may_replace=f"{name}.html" in in_the_way)
                self._search = asyncio.create_task(search)

    async def _size(self, files: SavedFiles, scenario: Path, request: SaveDraft, *, may_replace: bool) -> None:
        report = self._scratch / REPORT
        name = f"{scenario.stem}.html"
        try:
            async for line in self._trials.size(scenario, report, request.time_s):
                self._tell(sizing=line, report=REPORT if line.finished else "")
            if may_replace or not files.is_foreign(name):
                files.write({name: report.read_bytes()})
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
            self._tell(busy=doing)
            try:
                yield
            finally:
                self._tell(busy="")

    def _add(self, result: WorkerResult, change: Change, note: str = "") -> None:
        """Make the result of a change the present draft, store it, and show it."""
        present = self._history.present
        if present is not None and is_same_document(present.draft, result.draft):
            document = present.document
        else:
            files = SavedFiles.opened(self._folder, result.opened)
            document = Document(files, DraftStore(self._folder, self._scratch), result.draft)
            if command := self.work.saving.command:
                note = f"The previous plan is not saved. Undo brings it back, and so does: {command}"

        if present is None or result.draft != present.draft:
            self._tell(mission="", in_the_way=(), question="")
        self._history.add(result.draft, document, change)
        document.store(result.draft)
        self._show(result.view, note)

    def _show(self, view: DraftView, note: str = "", step: Step | None = None) -> None:
        self._tell_saving()
        self.shown = DraftFrame(draft=view, can_undo=self._history.can_undo, can_redo=self._history.can_redo)
        self._publish(replace(self.shown, note=note, step=step))

    def _tell_saving(self) -> None:
        present = self._history.present
        if present is not None and (saving := present.document.describe(present.draft)) != self.work.saving:
            self._tell(saving=saving)

    def _tell(self, **changes: Any) -> None:
        self.work = replace(self.work, **changes)
        self._publish(self.work)

    def _present(self) -> Revision:
        if (present := self._history.present) is None:
            raise EditRefused("Choose a plan first.")
        return present

    def _begun_upload(self) -> Upload:
        if self._upload is None:
            raise EditRefused("The files have not arrived. Drop them again.")
        return self._upload


def _is_dead_end(view: DraftView) -> bool:
    """Whether a file gave nothing to work with: no floor, no picture, no levels, and no option to try."""
    return not (view.floor or view.bounds or view.levels or f"{view.file}#" in view.refusal)
