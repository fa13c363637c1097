"""Makes the survey of this host while ``doctor`` wants it, and leaves no device open afterwards."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import threading
from collections.abc import Sequence
from contextlib import suppress
from time import monotonic
from typing import TYPE_CHECKING, Final

import msgspec

from agents.mission import Mission
from launcher.run.hosts.kit import listening
from launcher.run.hosts.kit.devices import devices_of
from launcher.run.hosts.kit.processor import survey_processor
from launcher.run.hosts.kit.survey import DeviceSurvey, HostSurvey, ProcessorSurvey

if TYPE_CHECKING:
    from planning.environment import Environment

SETTLES_S: Final = 5.0
"""Time allowed for a kit to be set up, and for DDS to find its robot."""

WINDOW_S: Final = 6.0
"""Length of the period whose readings are judged."""

ANSWERS_S: Final = 90.0
"""Time without a survey after which a listening process counts as hung. Its imports are slow on a small computer."""

_SURVEYS: Final = msgspec.json.Decoder(dict[str, DeviceSurvey])


class Surveyor:
    """Measures the processor, and then listens to the devices of some peers.

    Args:
        mission: names the peers' sensors and drivers.
        environment: the map; None on a router's host.
        names: the peers of this launcher.
    """

    def __init__(self, mission: Mission, environment: Environment | None, names: Sequence[str]) -> None:
        self._mission = mission
        self._environment = environment
        self._names = names
        self._ends = threading.Event()
        self._thread: threading.Thread | None = None
        self._found: tuple[ProcessorSurvey, dict[str, _Listener]] | None = None

    def work(self, working: bool) -> None:
        """Begin the survey, or end it. After its end all devices are free."""
        if working and self._thread is None:
            self._ends.clear()
            self._thread = threading.Thread(target=self._work, name="surveyor", daemon=True)
            self._thread.start()
        elif not working and self._thread is not None:
            self._ends.set()
            self._thread.join()
            self._thread = self._found = None

    def survey(self) -> HostSurvey | None:
        """The survey of the last seconds; None until it is complete."""
        if (found := self._found) is None:
            return None
        processor, listeners = found
        failures = {peer: failure for peer, one in listeners.items() if (failure := one.failure())}
        devices = {peer: one.surveys for peer, one in listeners.items() if peer not in failures}
        return HostSurvey(processor=processor, devices=devices, failures=failures) if all(devices.values()) else None

    def _work(self) -> None:
        """Run the survey. The listening processes die with this thread, so the thread must outlive them."""
        processor = survey_processor()
        listeners = dict[str, _Listener]()
        try:
            for name in self._names:
                if devices_of(self._mission, name) and not self._ends.is_set():
                    listeners[name] = _Listener(self._errand(name))
            self._found = processor, listeners
            self._ends.wait()
        finally:
            until_s = monotonic() + 1.5 * listening.CLOSES_S
            for listener in listeners.values():
                listener.dismiss()
            for listener in listeners.values():
                listener.end(until_s)

    def _errand(self, name: str) -> listening.Errand:
        start = self._mission.entry(name).start
        if self._environment is not None:
            from agents.hardware.own_layer import OwnLayer  # not on a router, which has no map

            start = OwnLayer(self._environment, start, climbs=False).out_of_plane(start)
        return listening.Errand(
            launcher=os.getpid(), mission=self._mission, peer=name, start=start, settles_s=SETTLES_S, window_s=WINDOW_S
        )


class _Listener:
    """The launcher's end of the process that reads one peer's devices."""

    def __init__(self, errand: listening.Errand) -> None:
        self.surveys: dict[str, DeviceSurvey] = {}
        self._due_s = monotonic() + ANSWERS_S
        self._errand = msgspec.json.encode(errand)
        self._process = subprocess.Popen(
            [sys.executable, "-P", "-m", listening.__name__],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)},
            process_group=0,
        )
        self._is_told = threading.Event()
        self._reader = threading.Thread(target=self._converse, name=f"devices of {errand.peer}", daemon=True)
        self._reader.start()

    def failure(self) -> str:
        """Return the reason why the process gives no survey; empty if a survey has come or may still come."""
        if not self._reader.is_alive():
            return "has crashed"
        return "hangs" if monotonic() > self._due_s else ""

    def dismiss(self) -> None:
        """Ask the process to release the devices. A process that has not read its task yet has opened no device."""
        assert self._process.stdin is not None
        if self._is_told.is_set():
            with suppress(OSError):
                self._process.stdin.close()

    def end(self, until_s: float) -> None:
        """Wait for the process until the monotonic time ``until_s``. Then kill it and its children."""
        self._reader.join(max(until_s - monotonic(), 0.0))
        with suppress(ProcessLookupError):
            os.killpg(self._process.pid, signal.SIGKILL)  # the process is not reaped yet, so its id is still valid
        with suppress(subprocess.TimeoutExpired):  # a device driver of Linux may block the process
            self._process.wait(listening.CLOSES_S)
        self._is_told.wait(listening.CLOSES_S)
        self.dismiss()

    def _converse(self) -> None:
        requests = self._process.stdin
        answers = self._process.stdout
        assert requests is not None
        assert answers is not None
        with suppress(OSError):
            requests.write(self._errand + b"\n")
            requests.flush()
        self._is_told.set()
        with answers:
            for line in answers:
                with suppress(msgspec.DecodeError):  # a module may print while it is imported
                    self.surveys = _SURVEYS.decode(line)
                    self._due_s = monotonic() + ANSWERS_S
