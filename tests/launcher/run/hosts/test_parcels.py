"""Recordings arrive whole at the host of the run, and nothing else does."""

from __future__ import annotations

from pathlib import Path

import msgspec
import pytest

from launcher.run.hosts.parcels import Piece, send, take_into


class Wire:
    """Stands in for the bus: answers are lost now and then."""

    def __init__(self, run: Path) -> None:
        self.take = take_into(run, ["robot1", "agent"])
        self.asked = []

    def ask(self, question: bytes, _: float) -> bytes | None:
        self.asked.append(question)
        answer = self.take(question)
        return answer if len(self.asked) % 3 else None


def test_files_arrive_as_they_are(tmp_path: Path) -> None:
    there = tmp_path / "there"
    here = tmp_path / "here"
    contents = {
        "recordings/robot1.0.rrd": bytes(range(256)) * 500,
        "recordings/launcher_robot1.0.rrd": b"",
        "logs/robot1.log": b"up\n",
        "logs/device.log": b"",
    }
    for name, content in contents.items():
        (there / name).parent.mkdir(parents=True, exist_ok=True)
        (there / name).write_bytes(content)
    (there / "bodies").write_bytes(b"is not sent")
    (there / "logs" / "console.log").write_bytes(b"is not sent")
    here.mkdir()
    wire = Wire(here)
    assert send(wire.ask, there, ["robot1", "agent"])
    for late in wire.asked[:2]:  # they took another route, and come again
        wire.take(late)
    assert {file.relative_to(here).as_posix(): file.read_bytes() for file in here.rglob("*.*")} == contents


@pytest.mark.parametrize(
    "file", ["../robot1.0.rrd", "/etc/robot1.log", "mission.json", "recordings/base.0.rrd", "recordings/../robot1.rrd"]
)
def test_only_recordings_of_guests_are_taken(file: str, tmp_path: Path) -> None:
    take = take_into(tmp_path, ["robot1"])
    assert take(msgspec.msgpack.encode(Piece(file=file, start=0, content=b"x"))) is None
    assert take(b"noise") is None
    assert [*tmp_path.rglob("*")] == []
