"""A disk that is full for a while costs no record, and each record that is lost lies within a loss note."""

import errno
import os
from types import SimpleNamespace

import pytest

from agents.core.records import LogLine
from agents.reporting.recording import recording_spool
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recording_spool import read_losses
from launcher.review.judging.storage.recordings import merge, read_records
from tests.processes.live_run import wait_for


class Recording:
    """A peer that records once a second, on a disk that the test fills."""

    def __init__(self, run):
        self.run = run
        self.room_bytes = None
        self.seconds = 0

    def write(self, descriptor, content):
        if self.room_bytes == 0:
            raise OSError(errno.ENOSPC, "No space left on device")
        written = os.write(descriptor, content[: self.room_bytes])
        if self.room_bytes is not None:
            self.room_bytes -= written
        return written

    def record(self, seconds):
        for _ in range(seconds):
            self.seconds += 1
            self.recorder.record(float(self.seconds), "robot1", LogLine(level="info", text="alive"))
            self.recorder._file._stream.flush()
            spool = self.recorder._file._spool
            wait_for(lambda spool=spool: is_idle(spool), "the spool to take the record")

    def losses(self):
        return [*read_losses(self.run / "recordings")]

    def close(self):
        """Return the seconds whose records are missing."""
        self.recorder.close()
        kept = {round(time_s) for time_s, _, _ in read_records(merge(self.run))}
        return [second for second in range(1, self.seconds + 1) if second not in kept]


def is_idle(spool):
    is_empty = not recording_spool.select.select([spool._reading], [], [], 0.0)[0]
    return is_empty and not spool._incoming


@pytest.fixture
def recording(tmp_path, monkeypatch):
    staged = Recording(tmp_path)
    monkeypatch.setattr(recording_spool, "os", SimpleNamespace(**{**vars(os), "write": staged.write}))
    monkeypatch.setattr(recording_spool, "RETRY_S", 0.01)
    file = tmp_path / "recordings" / "robot1.0.rrd"
    staged.recorder = RerunRecorder(file, team="team", recording_id="run", peer="robot1", spooled=True)
    staged.record(5)
    wait_for(lambda: not staged.recorder._file._spool._waiting, "the first records to be written")
    staged.room_bytes = 100  # the disk fills up within a message
    yield staged
    staged.recorder.close()


def test_a_disk_that_is_full_for_a_while_loses_nothing(recording):
    recording.record(3)
    wait_for(lambda: [loss[2] for loss in recording.losses()] == [8.0], "a note, in case the peer is killed now")
    recording.room_bytes = None
    recording.record(2)
    assert recording.close() == []
    assert recording.losses() == []


def refuse_new_files(monkeypatch):
    create = os.open

    def refuse(path, *arguments, **options):
        if not os.path.lexists(path):
            raise OSError(errno.ENOSPC, "No space left on device")
        return create(path, *arguments, **options)

    monkeypatch.setattr(os, "open", refuse)


@pytest.mark.parametrize("finds_room", [True, False])
def test_a_peer_that_restarts_without_a_file_records_later_or_leaves_a_note(tmp_path, finds_room):
    file = tmp_path / "recordings" / "robot1.1.rrd"
    file.mkdir(parents=True)  # so the file cannot be created
    recording = Recording(tmp_path)
    recording.recorder = RerunRecorder(file, team="team", recording_id="run", peer="robot1", spooled=True)
    recording.seconds = 20
    recording.record(1)
    wait_for(lambda: recording.losses() == [("robot1", 19.5, 21.0)], "a note")
    recording.record(2)

    if finds_room:
        file.rmdir()
        assert recording.close() == [*range(1, 21)]
        assert [*file.parent.iterdir()] == [file]
    else:
        recording.recorder.close()
        assert recording.losses() == [("robot1", 19.5, 23.0)]


def test_a_disk_that_stays_full_leaves_a_note(recording, monkeypatch):
    refuse_new_files(monkeypatch)
    recording.record(1)
    wait_for(recording.losses, "a note")
    recording.record(2)
    recording.recorder.close()
    monkeypatch.undo()
    assert recording.close() == [6, 7, 8]
    assert recording.losses() == [("robot1", 4.5, 8.0)]


def test_when_too_much_waits_the_recording_has_a_hole_and_goes_on(recording, monkeypatch):
    recording.record(3)
    monkeypatch.setattr(recording_spool, "MOST_WAITING_BYTES", 0)
    wait_for(recording.losses, "a note")
    recording.record(4)
    recording.room_bytes = None
    wait_for(lambda: recording.recorder._file._spool._note is None, "the spool to catch up")
    recording.record(2)

    missing = recording.close()
    ((_, from_s, until_s),) = recording.losses()
    assert {9, 10, 11} <= set(missing)
    assert 6.0 < from_s <= missing[0] and missing[-1] <= until_s == 12.0
