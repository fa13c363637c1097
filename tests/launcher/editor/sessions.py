"""An editor without a browser and without child processes."""

from __future__ import annotations

import asyncio
import json
import tempfile
from pathlib import Path

import msgspec
import pytest

from launcher.editor.draft import EditRefused, PlanDraft, RoomName
from launcher.editor.messages import (
    AnswerQuestion,
    BeginUpload,
    DraftFrame,
    NameRoom,
    PlainRequest,
    SaveDraft,
    UploadPiece,
)
from launcher.editor.session import EditorSession
from launcher.editor.storeys.building_draft import scenario_of
from launcher.editor.tasks import WorkerAnswer, WorkerTask
from launcher.editor.worker import answer

UNDO = PlainRequest(what="undo")
REDO = PlainRequest(what="redo")
SAVE = SaveDraft(name="hall")


def hall(length_m=12):
    return json.dumps({"outer": [[0, 0], [length_m, 0], [length_m, 6], [0, 6]]}).encode()


def name(text, position=(2.0, 2.0)):
    return NameRoom(room=RoomName(position, text))


class Editor(EditorSession):
    """A session that does the worker's tasks in this process."""

    def __init__(self, folder, file="", *, stored=None, **options):
        self.frames = []
        scratch = Path(tempfile.mkdtemp(dir=folder.parent))
        super().__init__(PlanDraft(file=file and str(folder / file), **options), folder, scratch, self.frames.append)
        if stored:
            self.recover(stored)
        asyncio.run(self.begin())

    async def _started_worker(self):
        pass

    async def _ask_worker(self, task):
        result = answer(msgspec.json.decode(msgspec.json.encode(task), type=WorkerTask), self._scratch)
        if isinstance(result, str):
            raise EditRefused(result)
        return msgspec.json.decode(msgspec.json.encode(result), type=WorkerAnswer)

    def look(self):
        asyncio.run(self.compare_files())
        return self

    def reply(self, word):
        assert self.work.lines_question
        return self.do(AnswerQuestion(answer=word))

    def do(self, *requests):
        for request in requests:
            asyncio.run(self.take(request))
        return self

    def drop(self, file, content, what="open"):
        return self.do(
            BeginUpload(files=[(file, len(content))]), UploadPiece(file=0, content=content), PlainRequest(what=what)
        )

    def question(self, save=SAVE):
        """Ask to save. The editor has to refuse, and to leave the folder as it is."""
        before = {file: file.read_bytes() for file in self._folder.iterdir() if file.is_file()}
        with pytest.raises(EditRefused, match="Nothing was saved"):
            self.do(save)
        assert before == {file: file.read_bytes() for file in self._folder.iterdir() if file.is_file()}
        assert not self.work.saving.saved
        return self.work.save_question.text

    def replace(self, name="hall"):
        asked = self.work.save_question
        return self.do(SaveDraft(name=name, replaces=asked.in_the_way, accepts=asked.objection))

    @property
    def content(self):
        """The bytes of the user's scenario, as the draft has them."""
        return scenario_of(self._present().draft).content

    @property
    def told(self):
        frame = [sent for sent in self.frames if isinstance(sent, DraftFrame)][-1]
        return frame.note, frame.step

    @property
    def rooms(self):
        return [room.name for room in self.shown.draft.rooms]


def append(file, text):
    file.write_text(file.read_text() + text)
