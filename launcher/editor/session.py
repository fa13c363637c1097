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
from launcher.editor.draft import EditRefused, PlanDraft, ScenarioCopy
from launcher.editor.draft_store import VERSION, DraftStore
from launcher.editor.history import Change, History, Revision, describe_edit
from launcher.editor.messages import (
    AnswerQuestion,
    BeginUpload,
    ChooseReading,
    ChooseRobots,
    DraftEdit,
    DraftFrame,
    DraftView,
    EditorRequest,
    LinesQuestion,
    PlaceSomebody,
    PlainRequest,
    SaveDraft,
    SaveQuestion,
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
from launcher.editor.scenario.scenario_reading import find_fault
from launcher.editor.storeys.building_draft import showing
from launcher.editor.tasks import FilesToSave, WorkerAnswer, WorkerResult, WorkerTask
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
        self._waiting: tuple[WorkerTask, Change] | None = None
        self._migrates: ScenarioCopy | None = None

    def recover(self, path: Path) -> None:
        """Take a stored draft as the first draft. Raises EditRefused if it cannot be read."""
        store = DraftStore(self._folder, self._scratch)
        stored = store.load(path)
        document = Document(SavedFiles(self._folder, stored.known), store, None, stored.name)
        self._history.add(stored.draft, document, _OPENING)
        if stored.version < VERSION and (scenario := stored.known.scenario) is not None:
            self._migrates = replace(scenario, file=str(self._folder / Path(scenario.file).name))

    async def begin(self) -> None:
        """Start the worker, which takes a while to load, and show the first draft if any. Raises EditRefused."""
        recovered = self._history.present
        async with self._busy(_READING if self._named.file or recovered else ""):
            await self._started_worker()
            if recovered is not None:
                await self._resume(recovered)
            elif self._named.file:
                self._add(await self._ask(WorkerTask(draft=None, opens=self._named)), _OPENING)

    async def watch_files(self) -> None:
        """Call :meth:`compare_files` regularly, until cancelled."""
        while True:
            await asyncio.sleep(_WATCH_S)
            await self.compare_files()

    async def compare_files(self) -> None:
        """Take up changes of the scenario's file, store what the disk lacks, and tell the pages."""
        async with self._turn:
            await self._follow_file()
            self._store()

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
        elif isinstance(request, AnswerQuestion):
            await self._answer(request)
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
        """Store what the disk lacks, and end all child processes."""
        self._store()
        await self._forget_search()
        await self._trials.close()
        if self._worker is not None:
            await self._worker.end()

    async def _resume(self, recovered: Revision) -> None:
        """Show a stored draft. If an old draft does not fit its scenario, it goes on without that scenario."""
        note = ""
        try:
            result = await self._ask(WorkerTask(draft=recovered.draft, migrates=self._migrates))
        except EditRefused as problem:
            if self._migrates is None:
                raise
            result = await self._ask(WorkerTask(draft=recovered.draft))
            recovered.document.files.forget_scenario()
            note = f"This draft does not fit its scenario, so save it under another name. {problem}"
        self._migrates = None
        self._history.amend(result.draft)
        self._show(result.view, note)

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
            await self._change(WorkerTask(draft=present.draft if present else None, opens=named, adds=adds), _OPENING)

    async def _show_storey(self, request: ShowStorey) -> None:
        """Show another storey. This is not an edit: undo skips it, and saved files and search results stay."""
        async with self._busy("Working"):
            result = await self._ask(WorkerTask(draft=self._present().draft, edit=request, with_team=self._has_team))
            self._history.amend(showing(self._present().draft, request.number))
            self._show(result.view)

    async def _edit(self, edit: DraftEdit | StoreyEdit) -> None:
        async with self._busy(_READING if isinstance(edit, ChooseReading | SetScale) else "Working"):
            with_team = isinstance(edit, PlaceSomebody | ChooseRobots | SetNorth | TakeAnswer)
            await self._follow_file()
            task = WorkerTask(draft=self._present().draft, edit=edit, with_team=with_team)
            await self._change(task, describe_edit(edit))

    async def _answer(self, request: AnswerQuestion) -> None:
        async with self._busy("Working"):
            if self._waiting is None:
                raise EditRefused("This question is no longer open.")
            task, change = self._waiting
            self._withdraw_questions()
            if request.answer != "cancel":
                await self._change(replace(task, draft=self._present().draft, consent=request.answer), change)

    async def _change(self, task: WorkerTask, change: Change) -> None:
        """Open a file or apply an edit. If the user has to be asked first, the task waits for the answer."""
        result = await self._ask_worker(task)
        if isinstance(result, LinesQuestion):
            self._waiting = task, change
            self._tell(lines_question=result)
            return

        shown = self.shown.draft
        if task.opens and _is_dead_end(result.view) and shown is not None and not _is_dead_end(shown):
            raise EditRefused(f"{result.view.refusal}. Your draft stays as it was.")
        if not _is_number(task.edit):  # a search stays valid for any number of robots
            await self._forget_search()
        replaces_plan = task.opens and task.draft and not task.adds
        self._add(result, change, "Undo brings the previous plan back." if replaces_plan else "")

    async def _move(self, *, back: bool) -> None:
        """Undo or redo one change, and lead the pages to the step that shows it."""
        async with self._busy("Working"):
            target, change = self._history.peek(back=back)
            result = await self._ask(WorkerTask(draft=target.draft, outside=target.document.outside[target.followed :]))
            await self._forget_search()
            self._history.move(back=back)
            target.document.reconsider()
            self._history.amend(result.draft)
            self._withdraw_questions()
            self._tell(mission="")
            self._show(result.view, f"{'Undone' if back else 'Redone'}: {change.words}.", change.step)

    async def _follow_file(self) -> None:
        """Let the present draft take up a change of the scenario's file. Undo does not take that change back."""
        present = self._history.present
        if present is None or self._migrates or (change := present.document.find_outside_change()) is None:
            return
        try:
            result = await self._ask(WorkerTask(draft=present.draft, outside=[change], with_team=self._has_team))
        except EditRefused as problem:
            present.document.ignore(change[1], str(problem))
            return
        await self._forget_search()
        present.document.follow(*change)
        self._history.amend(result.draft)
        self._withdraw_questions()
        self._show(result.view, f"{Path(change[1].file).name} has been changed, and was read again.")

    async def _save(self, request: SaveDraft) -> None:
        name = file_name(request.name)
        scenario = self._folder / f"{name}.toml"
        async with self._busy("Saving"):
            self._withdraw_questions()
            await self._follow_file()
            present = self._present()
            files = present.document.files
            result = await self._ask(WorkerTask(draft=present.draft, with_team=True, save_as=str(scenario)))
            self._show(result.view)
            in_the_way = self._check_consent(request, files, result.files)

            present.document.save(result.draft, name, result.files.contents)
            self._history.amend(result.draft)
            self._store()
            if request.then == "watch":
                self._tell(busy="Starting the mission", mission="")
                self._tell(mission=await self._trials.watch(scenario))
            elif request.then == "size":
                await self._forget_search()
                self._tell(sizing=SizingLine())
                search = self._size(files, scenario, request, may_replace=f"{name}.html" in in_the_way)
                self._search = asyncio.create_task(search)

    def _check_consent(self, request: SaveDraft, files: SavedFiles, new: FilesToSave) -> list[str]:
        """Return the files that the user has agreed to replace. Raises EditRefused if a question is open."""
        report = f"{file_name(request.name)}.html"
        in_the_way = files.in_the_way(new.contents)
        if request.then == "size" and files.is_foreign(report):
            in_the_way.append(report)

        changed = files.find_changed_scenario()
        if changed is not None and Path(changed.file).name in in_the_way and (fault := find_fault(changed)):
            raise EditRefused(f"Nothing was saved. Correct the scenario, or choose another name. {fault}")
        if set(in_the_way) <= set(request.replaces) and new.objection in ("", request.accepts):
            return in_the_way

        text = f"{files.explain(in_the_way)} {new.objection}".strip()
        question = SaveQuestion(text=text, in_the_way=tuple(in_the_way), objection=new.objection, lines=new.lines)
        self._tell(save_question=question)
        raise EditRefused(f"Nothing was saved. {text}")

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
        """Carry out a task that needs no consent."""
        result = await self._ask_worker(task)
        assert isinstance(result, WorkerResult)
        return result

    async def _ask_worker(self, task: WorkerTask) -> WorkerResult | LinesQuestion:
        worker = await self._started_worker()
        worker.input.write(msgspec.json.encode(task) + b"\n")
        line = await worker.output.readline()
        if not line.endswith(b"\n"):
            self._worker = None
            raise EditRefused(f"The work on this plan was broken off: {await worker.last_words()}")
        result: WorkerAnswer = msgspec.json.decode(line, type=WorkerAnswer)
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
            self._withdraw_questions()
            self._tell(mission="")
        self._history.add(result.draft, document, change)
        self._show(result.view, note)

    def _show(self, view: DraftView, note: str = "", step: Step | None = None) -> None:
        self._store()
        self.shown = DraftFrame(draft=view, can_undo=self._history.can_undo, can_redo=self._history.can_redo)
        self._publish(replace(self.shown, note=note, step=step))

    def _store(self) -> None:
        """Store the present draft if the disk lacks any of it, and tell the pages whether it is saved."""
        present = self._history.present
        if present is None or self._migrates:
            return
        present.document.store(present.draft)
        if (saving := present.document.describe(present.draft)) != self.work.saving:
            self._tell(saving=saving)

    def _withdraw_questions(self) -> None:
        self._waiting = None
        self._tell(save_question=None, lines_question=None)

    @property
    def _has_team(self) -> bool:
        return self.shown.draft is not None and self.shown.draft.team is not None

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


def _is_number(edit: DraftEdit | StoreyEdit | None) -> bool:
    """Whether an edit only sets the number of robots, or accepts the answer of a search."""
    if isinstance(edit, ChooseRobots):
        return {edit.robot, edit.heeds, edit.radio, edit.climbs} == {None}
    return isinstance(edit, TakeAnswer)


def _is_dead_end(view: DraftView) -> bool:
    """Whether a file gave nothing to work with: no floor, no picture, no levels, and no option to try."""
    return not (view.floor or view.bounds or view.levels or f"{view.file}#" in view.refusal)
