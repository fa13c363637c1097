"""The unsaved drafts that the editor of commit fb9d16f0 stored are resumed whole.

In ``editor``, a floor and a building were saved, and then edited further. The floor's scenario also got a router by
hand. ``editor_resumed`` has the files that the same commit saved after it had resumed each draft.
"""

from __future__ import annotations

import asyncio
import json
import shutil
import tomllib

import msgspec
import pytest

from launcher.editor.draft import EditRefused, PlanDraft
from launcher.editor.draft_store import DraftStore, find_drafts
from launcher.editor.messages import SaveDraft
from launcher.editor.session import EditorSession
from planning.environment import Environment
from tests.promises.commits import FOLDERS
from tests.promises.stored_json import without_news

STORED = FOLDERS["fb9d16f0"] / "editor"
RESUMED = FOLDERS["fb9d16f0"] / "editor_resumed"

MAPS = {"flat": ["flat.json"], "house": ["house.ground.json", "house.loft.json"]}


@pytest.fixture
def folder(tmp_path):
    return shutil.copytree(STORED, tmp_path / "site")


@pytest.fixture
def scratch(tmp_path):
    (tmp_path / "scratch").mkdir()
    return tmp_path / "scratch"


@pytest.mark.parametrize("name", MAPS)
def test_a_draft_is_found_and_read_with_all_its_values(name, folder, scratch):
    path = folder / f"{name}.draft"
    assert path in find_drafts(folder)

    def locate_plan(table):
        return table | {"file": str(scratch / table["file"])} if table.get("type") == "PlanDraft" else table

    stored = json.loads((path / "draft.json").read_bytes(), object_hook=locate_plan)
    today = json.loads(msgspec.json.encode(DraftStore(folder, scratch).load(path)))
    assert without_news(today, stored) == stored


async def resume_and_save(name, folder, scratch):
    session = EditorSession(PlanDraft(file=""), folder, scratch, lambda _: None)
    session.recover(folder / f"{name}.draft")
    try:
        await session.begin()
        with pytest.raises(EditRefused, match="These lines"):
            await session.take(SaveDraft(name=name))
        assert "radius_m = 0.17" in session.work.save_question.lines  # the draft has chosen a larger robot
        await session.take(SaveDraft(name=name, accepts=session.work.save_question.objection))
    finally:
        await session.close()


@pytest.mark.long
@pytest.mark.parametrize("name", MAPS)
def test_a_resumed_draft_is_saved_with_all_its_edits_and_choices(name, folder, scratch, monkeypatch):
    monkeypatch.chdir(folder)
    asyncio.run(resume_and_save(name, folder, scratch))

    today, then = (tomllib.loads((place / f"{name}.toml").read_text("utf-8")) for place in (folder, RESUMED))
    assert without_news(today, then) == then

    for file in MAPS[name]:
        today, then = (Environment.load(place / file) for place in (folder, RESUMED))
        assert today.polygon.hausdorff_distance(then.polygon) < 0.05  # a pixel of the floor's picture
        assert [room.name for room in today.rooms] == [room.name for room in then.rooms]
        assert len(today.see_through) == len(then.see_through)
