"""Merges the recordings of a run, reads their records, and shows them.

The ``.rrd`` file is the only source. A run is measured on the journal that :mod:`agents.reporting.recording.recorder`
writes into it.
"""

from __future__ import annotations

import os
import shlex
import socket
import subprocess
import sys
import time
import warnings
from collections import defaultdict
from collections.abc import Callable, Iterator, Sequence
from importlib import resources
from itertools import chain, groupby
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Self, TypeVar

import msgspec
from rerun import Viewer
from rerun.chunk import LazyChunkStream, RrdReader, StoreEntry

from agents.core.records import AnyRecord
from agents.reporting.recording.recorder import JOURNAL
from agents.reporting.recording.recorder_layout import TIMELINE
from launcher.describe.scenario_file.run_folder import RECORDINGS, RunFolder
from launcher.review.judging.storage.recorded_setting import SETTING, Setting
from launcher.review.judging.storage.recording_slices import is_cut_off, slice_recording
from launcher.review.judging.storage.told_breaks import BREAKS, ToldBreaks
from launcher.review.trace.packed_list import pack, unpack

_Attached = TypeVar("_Attached", bound=msgspec.Struct)

_AT_ONCE_BYTES = 16_000_000
"""Size of the data that Rerun compacts in one go. Rerun needs a few times as much memory."""
_MERGING_S = 600.0
_LOOPBACK = "127.0.0.1"
"""The only address on which a viewer listens. Anybody who reaches the viewer's port can read the recording and control
the viewer."""
_NO_EXAMPLES = "--hide-welcome-screen"
"""The viewer's welcome screen shows examples from rerun's server."""
_VIEWER_HUNG_S = 300.0
"""Wall time after which a viewer counts as hung. Without a graphics card, a busy host needs a minute for a picture."""
_VIEWER_NOTICES_S = 6.0
"""Time for which the viewer's notices cover the views. Nothing reports when they are gone."""
_VIEWER_POLL_S = 0.1
_PICTURE_SIZE = "1600x900"
_SPAN_NS = 10_000_000_000
"""Span of mission time whose records are unpacked and sorted together."""

_Answer = TypeVar("_Answer")

_decoder = msgspec.json.Decoder(AnyRecord)


class RecordingFault(ValueError):
    """A recording that is missing or unreadable. The text says which, why, and what to do."""


def merge(run_folder: Path, merged: Path | None = None) -> Path:
    """Merge the files of a run's processes, and repair the files of killed processes.

    Args:
        run_folder: the folder of the run.
        merged: the file to write. The default is ``run.rrd`` in the run's folder.

    Returns:
        The written file.

    Raises:
        RecordingFault: there is nothing to merge, or merging failed.
    """
    if not run_folder.is_dir():
        raise RecordingFault(f"{run_folder}: there is no such folder; name the folder of a run, such as runs/latest")
    pieces = sorted((run_folder / RECORDINGS).glob("*.rrd"))
    if not pieces:
        raise RecordingFault(f"{run_folder}: no recording in it ({RECORDINGS}/*.rrd); did its processes ever start?")

    merged = merged or RunFolder(run_folder).recording
    try:
        with TemporaryDirectory(prefix=".merging-", dir=merged.parent) as place:
            partial = Path(place) / "all.rrd"
            _compact(pieces, partial)
            if not RrdReader(partial).recordings():
                raise RecordingFault(f"{run_folder / RECORDINGS}: none of its {len(pieces)} files can be read")
            partial.replace(merged)
    except subprocess.TimeoutExpired as problem:
        raise RecordingFault(f"{run_folder}: merging its recordings took more than {_MERGING_S:.0f} s") from problem
    except OSError as problem:
        raise RecordingFault(
            f"{run_folder}: rerun could not merge its recordings, which are kept: {problem}; "
            f"fix that, then run `sightline review {shlex.quote(str(run_folder))}`"
        ) from problem
    return merged


def _compact(pieces: Sequence[Path], whole: Path) -> None:
    """Write one compact file. A long recording is compacted in slices, which remain on disk beside the compact file."""
    if sum(piece.stat().st_size for piece in pieces) <= _AT_ONCE_BYTES:
        _rewrite("optimize", pieces, whole)
        return
    raw = whole.with_name("raw.rrd")
    slices = list[Path]()
    for content in chain.from_iterable(slice_recording(piece, _AT_ONCE_BYTES) for piece in pieces):
        raw.write_bytes(content)
        slices.append(whole.with_name(f"{len(slices)}.rrd"))
        _rewrite("optimize", [raw], slices[-1])
    _rewrite("filter", slices, whole)  # copies chunk by chunk, whereas `merge` loads them all


def _rewrite(verb: str, files: Sequence[Path], written: Path) -> None:
    """Run a command of ``rerun rrd``. Raise OSError with its last line of output if the command fails."""
    done = subprocess.run(
        [_rerun(), "rrd", verb, "--continue-on-error", *map(str, files), "-o", str(written)],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        errors="replace",
        timeout=_MERGING_S,
        env={**_rerun_environment(), "RUST_LOG": "error", "NO_COLOR": "1"},
    )
    if done.returncode != 0 or not written.is_file():
        raise OSError((done.stderr.strip().splitlines() or ["no reason given"])[-1])


def read_records(
    rrd: Path, kept_of: Callable[[AnyRecord], AnyRecord] = lambda whole: whole
) -> list[tuple[float, str, AnyRecord]]:
    """Read a run's rerun file as a list of (mission time in seconds, peer, record), sorted by time and peer.

    A file may hold several recordings: processes on other machines may have recorded under another id. The function
    ``kept_of`` is applied to each record, and can drop the data that you do not need.

    Raises:
        RecordingFault: the file is missing, damaged, of another version, or not of a run.
    """
    return [(time_s, peer, kept_of(record)) for time_s, peer, record in stream_records(rrd)]


def stream_records(rrd: Path) -> Iterator[tuple[float, str, AnyRecord]]:
    """Yield the records of :func:`read_records`, with the same errors. Later records stay compressed until needed."""
    if not rrd.is_file():
        raise RecordingFault(f"{rrd}: there is no such recording; name a run's run.rrd, or the file of `--record`")
    try:
        spans = _read_spans(rrd)
        numbers = sorted(spans)
        for number in numbers:
            rows: list[tuple[int, str, str]] = [*chain.from_iterable(map(unpack, spans.pop(number)))]
            for time_ns, peer, text in sorted(rows, key=lambda row: row[:2]):
                yield time_ns * 1e-9, sys.intern(peer), _decoder.decode(text)
    except (RuntimeError, ValueError, KeyError) as problem:
        raise RecordingFault(
            f"{rrd}: not a recording of a run by this version, or damaged ({problem}); {_name_remedy(rrd)}"
        ) from problem
    if not numbers:
        raise RecordingFault(f"{rrd}: no record of any peer in it; is it the recording of something else?")


def _name_remedy(unreadable: Path) -> str:
    """Return what to do with a recording that cannot be read. Only a file that can be merged again may be removed."""
    folder = RunFolder(unreadable.parent)
    if folder.owns(unreadable) and any((folder.path / RECORDINGS).glob("*.rrd")):
        return (
            "remove it, and `sightline review` merges the files of the processes again, or use the version that "
            "versions.json beside it names"
        )
    viewer = shlex.join(["rerun", str(unreadable)])
    return f"keep it, and copy it again if it is a copy; `{viewer}` shows the part that is there"


def _read_spans(rrd: Path) -> dict[int, list[bytes]]:
    """Read the journal, whose rows may be in any order.

    Return a mapping: number of a time span → packed rows (ns, peer, JSON).
    """
    if is_cut_off(rrd):
        raise ValueError("its end is missing")
    spans = defaultdict(list)
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")  # rerun warns about files without a footer, but reads them
        reader = RrdReader(rrd)
        for chunk in chain.from_iterable(_journal(reader, store) for store in reader.recordings()):
            peer = chunk.entity_path.rpartition("/")[2]
            batch = chunk.to_record_batch()
            times = batch.column(TIMELINE).cast("int64").to_pylist()
            cells = zip(times, batch.column("TextDocument:text").to_pylist(), strict=True)
            rows = ((time_ns, peer, text) for time_ns, texts in cells for text in texts)
            for number, within in groupby(rows, key=lambda row: row[0] // _SPAN_NS):
                spans[number].append(pack(list(within)))
    return spans


def read_setting(rrd: Path) -> Setting:
    """Return the setting that a recording contains.

    Raises:
        RecordingFault: the file is damaged or of another version, or has no setting.
    """
    if (setting := _read_attached(rrd, SETTING, Setting)) is None:
        raise RecordingFault(
            f"{rrd} lacks the mission and the map that the console needs, and so does --csv: name the folder of its "
            "run, or record the simulation again with this version"
        )
    return setting


def read_breaks(rrd: Path) -> ToldBreaks | None:
    """Return the breaks that the recording of a simulation contains; None if it has no such list.

    Raises:
        RecordingFault: the file is damaged or of another version.
    """
    return _read_attached(rrd, BREAKS, ToldBreaks)


def _read_attached(rrd: Path, entity: str, kind: type[_Attached]) -> _Attached | None:
    try:
        if is_cut_off(rrd):
            raise ValueError("its end is missing")
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")  # rerun warns about files without a footer, but reads them
            reader = RrdReader(rrd)
            for store in reader.recordings():
                for chunk in reader.stream(store=store).filter(content=f"/{entity}", components="TextDocument:text"):
                    [[text]] = chunk.to_record_batch().column("TextDocument:text").to_pylist()
                    return msgspec.json.decode(text, type=kind)
    except (RuntimeError, ValueError, KeyError) as problem:
        raise RecordingFault(
            f"{rrd}: damaged, or not a recording by this version ({problem}); {_name_remedy(rrd)}"
        ) from problem
    return None


def _journal(reader: RrdReader, store: StoreEntry) -> LazyChunkStream:
    return reader.stream(store=store).filter(content=f"/{JOURNAL}/**", components="TextDocument:text")


def open_viewer(shown: Path | str, *more: Path) -> str:
    """Open rerun's viewer if there is a display. Return a sentence on what was done.

    Args:
        shown: a recording, the folder with the files of a run's processes, or the address of a run that is streamed.
        more: further files of the same recording. With several files, the viewer drops the layout.
    """
    files = [str(shown)]
    quoted = shlex.quote(str(shown))
    if isinstance(shown, Path) and shown.is_dir():
        files = sorted(map(str, shown.glob("*.rrd")))
        shown = shown / "*.rrd"
        quoted += "/*.rrd"
    what = "recording" if isinstance(shown, Path) else "run"
    command = " ".join(("rerun", quoted, *(shlex.quote(str(file)) for file in more)))
    if sys.platform.startswith("linux") and not (os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY")):
        return f"No display here; where there is one, `{command}` shows the {what}."
    try:
        subprocess.Popen(
            [_rerun(), _NO_EXAMPLES, "--bind", _LOOPBACK, *files, *map(str, more)],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            start_new_session=True,
            env=_rerun_environment(),
        )
    except OSError as problem:
        return f"The viewer does not start ({problem}); `{command}` shows the {what} where it does."
    return f"The {what} {shown} opens in rerun's viewer."


def draw_picture(rrd: Path, time_s: float, picture: Path) -> None:
    """Draw what the viewer shows at a mission time as a PNG, without a display.

    Raises:
        RecordingFault: the recording is missing, this machine has no renderer, or the viewer hangs.
    """
    if not rrd.is_file():
        raise RecordingFault(f"{rrd}: there is no such recording")
    picture.unlink(missing_ok=True)
    with _HeadlessViewer(rrd) as viewer:
        picture.write_bytes(viewer.draw(time_s))


class _HeadlessViewer:
    """A viewer without a window. Its methods raise RecordingFault if the viewer ends or hangs."""

    def __init__(self, rrd: Path) -> None:
        with socket.create_server((_LOOPBACK, 0)) as probe:
            self.port = probe.getsockname()[1]
        self._rrd = rrd
        self._process = subprocess.Popen(
            [
                _rerun(),
                str(rrd),
                "--headless",
                _NO_EXAMPLES,
                *("--bind", _LOOPBACK, "--port", str(self.port), "--window-size", _PICTURE_SIZE),
            ],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            env=_rerun_environment(),
        )
        self._deadline_s = time.monotonic() + _VIEWER_HUNG_S

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._process.kill()
        self._process.wait()

    def draw(self, time_s: float) -> bytes:
        """Return the PNG of a mission time. Views load in the background, so wait until two pictures in a row agree."""
        while not ((state := self.ask(Viewer.get_state)).recordings and state.views and not state.loading):
            time.sleep(_VIEWER_POLL_S)
        self.ask(lambda viewer: viewer.set_time(TIMELINE, duration=time_s, play_state="paused"))
        time.sleep(_VIEWER_NOTICES_S)
        before = b""
        png = self.ask(Viewer.take_screenshot)
        while png != before:
            before = png
            png = self.ask(Viewer.take_screenshot)
        return bytes(png)

    def ask(self, request: Callable[[Viewer], _Answer]) -> _Answer:
        """Repeat a request until it is answered. A request fails at start-up, and after 15 s on a busy host."""
        cause = ""
        while self._process.poll() is None:
            if time.monotonic() > self._deadline_s:
                raise RecordingFault(f"{self._rrd}: the viewer drew no picture in {_VIEWER_HUNG_S:.0f} s{cause}")
            try:
                return request(Viewer.connect(f"rerun+http://{_LOOPBACK}:{self.port}/relay"))
            except Exception as problem:  # rerun has no exceptions of its own
                cause = f" ({problem})"
                time.sleep(_VIEWER_POLL_S)
        raise RecordingFault(
            f"{self._rrd}: no picture, since this machine has no renderer; "
            "on Debian, apt-get install mesa-vulkan-drivers"
        )


def _rerun_environment() -> dict[str, str]:
    """Return the environment in which rerun's binary sends no usage data.

    ``CI`` is the only switch for a single process (rerun's ``re_analytics``). The user's settings stay as they are.
    """
    return {**os.environ, "CI": "1"}


def _rerun() -> str:
    """Return the path of rerun's binary.

    If rerun's console script were used, stopping the script would leave the binary running.
    """
    return str(resources.files("rerun_cli") / "rerun")
