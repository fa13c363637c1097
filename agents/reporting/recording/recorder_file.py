"""Writes a rerun file continuously: single values at once, columns in bulk."""

from __future__ import annotations

import ctypes
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any, Final, NamedTuple

import numpy as np
import rerun as rr
import rerun.blueprint as rrb

from agents.reporting.recording.drawn_space import FlatSpace
from agents.reporting.recording.recorder_columns import Columns, journal_columns
from agents.reporting.recording.recorder_layout import TIMELINE, WALL_TIMELINE
from agents.reporting.recording.recording_spool import RecordingSpool

APPLICATION: Final = "sightline"

FLUSH_PERIOD_S: Final = 0.5
"""Wall time between two writes of the journal. If a process is killed, the tracks of about this time are lost.
Decisions and log lines are written at once."""

AT_ONCE: Final = 4
"""Number of drawings that are written in one batch. On a slow host, writing all drawings together would delay votes by
a third of a lease."""

PAUSE_S: Final = 0.02
"""Wall time between two batches of drawings."""

DRAW_PERIOD_S: Final = 2.0
"""Wall time between two writes of the drawings to a file. A write costs the same for few rows as for many, and a peer
has a dozen drawings to write."""

BULK_PERIOD_S: Final = 60.0
"""Wall time between two writes in bulk. Each write of an entity takes kilobytes of the file, and of its index."""

MOST_ROWS: Final = 1000
"""Number of gathered rows of one kind at which they are written at once."""

STALLED_S: Final = 5.0
"""While a file is being closed, the writer gives up if the file does not grow for this wall time."""


class Served(NamedTuple):
    """A destination instead of a file: the recording is streamed to all viewers that connect."""

    port: int
    """The port on 127.0.0.1 at which viewers connect."""


SERVED_MOST: Final = "256MiB"
"""Greatest amount of earlier data that a viewer gets if it connects late."""


class RecordingFile:
    """The file of a recording. It takes the arguments of :class:`agents.reporting.recording.recorder.RerunRecorder`.

    Raises:
        OSError: the file cannot be created, and is not spooled.
    """

    def __init__(
        self,
        file: Path | Served,
        *,
        team: str,
        recording_id: str,
        peer: str,
        in_bulk: bool = False,
        spooled: bool = False,
    ) -> None:
        self.in_bulk = in_bulk
        self._now_ns = 0
        self._spool: RecordingSpool | None = None
        self._flush_period_s = BULK_PERIOD_S if in_bulk else FLUSH_PERIOD_S
        if isinstance(file, Path) and not spooled:
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(b"")  # unlike rerun, this raises a clear error if the path is unusable

        self._stream = rr.RecordingStream(
            APPLICATION,
            recording_id=recording_id,
            batcher_config=rr.ChunkBatcherConfig(flush_tick=self._flush_period_s),
        )
        rr.set_log_time_enabled(False, recording=self._stream)
        if isinstance(file, Path):
            if spooled:
                self._spool = RecordingSpool(file, lambda: 1e-9 * self._now_ns)
            target = str(file) if self._spool is None else self._spool.inlet
            self._stream.set_sinks(rr.FileSink(target, write_footer=not spooled))
            self._stream.send_property("recorded_by", rr.AnyValues(**{peer: file.name}))
        else:
            self._stream.set_sinks(rr.RelayServerSink("127.0.0.1", file.port, server_memory_limit=SERVED_MOST))
        self._stream.send_recording_name(team)

        self.open = True
        """Whether the file is still open for writing."""
        self.is_cut_short = False
        """Whether the file lacks some of the data, as on a full disk. This is known only after the file is closed."""
        self._file = file
        self.space = FlatSpace()
        """Says where positions are drawn, and with which shapes."""
        self._lanes: dict[str, str] = {}
        self._wall_clock: tuple[int, float] | None = None
        """The wall clock at mission time zero in nanoseconds since 1970, and the real-time factor."""

        self._rows: dict[tuple[str, Columns], list[tuple[int, Any]]] = {}
        self._flushed_at = self._drawn_at = time.monotonic()
        self._due: list[tuple[str, Columns]] = []
        """The drawings whose rows are next to be written."""
        self._pauses_until = 0.0
        self._draw_period_s = DRAW_PERIOD_S if isinstance(file, Path) else FLUSH_PERIOD_S

    def set_time(self, now_ns: int) -> None:
        """Set the mission time of the following entries."""
        self._now_ns = now_ns

    def follow_wall_clock(self, epoch_unix_s: float, factor: float) -> None:
        """Put the following entries on the wall clock's timeline too.

        Args:
            epoch_unix_s: wall clock at mission time zero.
            factor: seconds of mission time in a second.
        """
        self._wall_clock = round(epoch_unix_s * 1e9), factor

    def stamp(self, now_ns: int) -> None:
        """Set rerun's time for this thread to a mission time."""
        self._stream.set_time(TIMELINE, duration=np.timedelta64(now_ns, "ns"))
        if self._wall_clock is not None:
            epoch_ns, factor = self._wall_clock
            self._stream.set_time(WALL_TIMELINE, timestamp=np.datetime64(epoch_ns + round(now_ns / factor), "ns"))

    @contextmanager
    def as_default(self) -> Iterator[None]:
        """Take what anybody passes to ``rerun.log`` during the block, unless ``rerun.init`` has chosen a recording."""
        if rr.get_global_data_recording() is not None:
            yield
            return
        rr.set_global_data_recording(self._stream)
        try:
            yield
        finally:
            if rr.get_recording_id() == self._stream.get_recording_id():
                rr.set_global_data_recording(None)

    def log(self, entity: str, *values: Any, static: bool = False) -> None:
        """Write values at once."""
        if not static:
            self.stamp(self._now_ns)
        self._stream.log(entity, *values, static=static)

    def clear_all(self, entity: str) -> None:
        """Clear an entity and all below it, including what other processes have drawn there."""
        # Rerun deprecates this in favour of a clear for each entity, but a process knows only its own entities.
        self.log(entity, rr.Clear.from_fields(is_recursive=True))

    def enter(self, lane: str, state: str, *, anew: bool = False) -> None:
        """Write the state of a lane, if it has changed or ``anew`` is set."""
        if anew or self._lanes.get(lane) != state:
            self._lanes[lane] = state
            self.log(lane, rr.StateChange(state=state))

    def open_with(self, blueprint: rrb.Blueprint) -> None:
        """Set the layout with which the recording opens."""
        self._stream.send_blueprint(blueprint, make_active=True, make_default=True)

    def gather(self, now_ns: int, entity: str, columns: Columns, value: Any) -> None:
        """Keep a row, to be written together with others of its kind."""
        if len(self._rows.get((entity, columns), ())) >= MOST_ROWS:
            self.write(entity, columns)
        self._rows.setdefault((entity, columns), []).append((now_ns, value))

    def flush(self, *, now: bool) -> None:
        """Write the gathered rows, if it is time or ``now`` is set."""
        now_s = time.monotonic()
        if now or now_s - self._flushed_at >= self._flush_period_s:
            self._flushed_at = now_s
            if now or (not self._due and now_s - self._drawn_at >= self._draw_period_s):
                self._drawn_at = now_s
                self._due = [kind for kind in self._rows if kind[1] is not journal_columns]
            for entity, columns in list(self._rows):
                if columns is journal_columns:
                    self.write(entity, columns)
        if self._due and (now or now_s >= self._pauses_until):
            for _ in range(len(self._due) if now else min(AT_ONCE, len(self._due))):
                self.write(*self._due.pop())
            self._pauses_until = time.monotonic() + PAUSE_S

    def write(self, entity: str, columns: Columns) -> None:
        """Write the rows of one kind that have been gathered; there must be some."""
        rows = self._rows.pop((entity, columns))
        times_ns = np.array([now_ns for now_ns, _ in rows], dtype=np.int64)
        times = [rr.TimeColumn(TIMELINE, duration=times_ns.astype("timedelta64[ns]"))]
        if self._wall_clock is not None:
            epoch_ns, factor = self._wall_clock
            wall_ns = epoch_ns + np.rint(times_ns / factor).astype(np.int64)
            times.append(rr.TimeColumn(WALL_TIMELINE, timestamp=wall_ns.astype("datetime64[ns]")))
        self._stream.send_columns(entity, times, columns([value for _, value in rows]))

    def close(self) -> None:
        """Finish the file. May be called twice."""
        if self.open:
            self.open = False
            self.flush(now=True)
            # Do not wait for a viewer, because a frozen viewer would block this call.
            self.is_cut_short = isinstance(self._file, Path) and not self._write_rest(self._file)
            if self.is_cut_short:
                # After a failed flush, disconnect would wait for ever. Rerun calls disconnect at exit, and when the
                # stream is garbage-collected. The next two lines prevent both calls.
                rr.unregister_shutdown()
                ctypes.pythonapi.Py_IncRef(ctypes.py_object(self._stream))
            else:
                self._stream.disconnect()
            if self._spool is not None:
                self._spool.close()

    def _write_rest(self, file: Path) -> bool:
        """Wait for rerun as long as the file grows, and return whether it has written everything."""
        while True:
            size = _size(file)
            try:
                self._stream.flush(timeout_sec=STALLED_S)
            except RuntimeError:  # rerun reports a failed write nowhere else
                if _size(file) == size:
                    return False
            else:
                return True


def _size(file: Path) -> int:
    """Return a file's size in bytes; 0 if the file has been removed."""
    try:
        return file.stat().st_size
    except OSError:
        return 0
