"""What the editor takes from a page, and what it writes into the user's folder."""

from __future__ import annotations

from pathlib import Path

import pytest

from launcher.editor.draft import EditRefused
from launcher.editor.saving import KnownFiles, SavedFiles
from launcher.editor.serving import serve_editor
from launcher.editor.uploads import Upload


@pytest.mark.parametrize(
    "name", ["../up.png", "C:\\plans\\a.png", "..", "", "a#b\0\n.png", "-x.png", "ü" * 300 + ".png"]
)
def test_an_upload_stays_in_its_folder_whatever_its_name(name: str, tmp_path: Path) -> None:
    (within := tmp_path / "private").mkdir()
    upload = Upload(within, [(name, 2)])
    upload.add(0, b"ab")
    assert [file for file in tmp_path.rglob("*") if file.is_file()] == [upload.plan()]
    assert upload.plan().parent.parent == within and upload.plan().name[0] not in ".-" and "#" not in upload.plan().name


def test_an_upload_is_bounded_and_whole_and_a_grid_is_read_by_its_yaml(tmp_path: Path) -> None:
    for files in ([("a.dxf", 20_000_001)], [("a.png", 200_000_001)], [("a.png", 150_000_000), ("b.png", 150_000_000)]):
        with pytest.raises(EditRefused):
            Upload(tmp_path, files)
    upload = Upload(tmp_path, [("map.png", 2), ("map.yaml", 0)])
    with pytest.raises(EditRefused):
        upload.add(0, b"abc")
    with pytest.raises(EditRefused):
        upload.plan()
    upload.add(0, b"ab")
    assert upload.plan().name == "map.yaml"


def test_only_files_that_the_editor_has_written_are_replaced_unasked(tmp_path: Path) -> None:
    saved = SavedFiles(tmp_path, KnownFiles())
    (tmp_path / "theirs.json").write_bytes(b"theirs")
    (tmp_path / "link.json").symlink_to("absent")
    assert saved.in_the_way({"theirs.json": b"1", "link.json": b"1", "a.toml": b"1"}) == ["theirs.json", "link.json"]
    saved.write({"a.toml": b"1", "a.json": b"1"})
    (tmp_path / "a.toml").write_bytes(b"edited by hand")
    assert saved.in_the_way({"a.toml": b"2", "a.json": b"2"}) == ["a.toml"]
    assert saved.in_the_way({"a.toml": b"1", "a.json": b"2"}) == ["a.toml"]
    assert saved.in_the_way({"a.toml": b"edited by hand", "a.json": b"2"}) == []


def test_a_save_that_fails_replaces_no_file(tmp_path: Path) -> None:
    saved = SavedFiles(tmp_path, KnownFiles())
    saved.write({"a.toml": b"1"})
    with pytest.raises(OSError):
        saved.write({"a.toml": b"2", "a" * 300: b"2"})
    assert (tmp_path / "a.toml").read_bytes() == b"1"


def test_a_folder_that_cannot_be_written_is_refused_before_any_work(tmp_path: Path) -> None:
    (tmp_path / "file").touch()  # permissions would not stop root
    with pytest.raises(EditRefused, match=r"file/site cannot be written .*another --folder"):
        serve_editor(None, tmp_path / "file" / "site")
