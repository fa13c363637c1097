"""Child processes that end whenever the editor ends, even if the editor is killed."""

from __future__ import annotations

import asyncio
import contextlib
import os
import signal
import sys
from pathlib import Path
from typing import Final

from launcher.run.live.lifeline import tie_group

_LONGEST_LINE: Final = 1 << 26
"""Greatest length of a line, in bytes. The largest map has to fit into one line."""

_NICER: Final = 5
"""The niceness that is added to a background process. The process then gets a third of the processor time that a normal
process gets. A higher niceness would starve it on a busy machine."""


class ChildProcess:
    """A Python module that runs in its own process group, and exchanges lines of text. See :meth:`start`."""

    def __init__(self, process: asyncio.subprocess.Process, lifeline: int) -> None:
        assert process.stdin is not None and process.stdout is not None and process.stderr is not None
        self._process = process
        self._lifeline = os.fdopen(lifeline, "wb")
        self.input = process.stdin
        self.output = process.stdout
        self._errors = asyncio.ensure_future(process.stderr.read())

    @classmethod
    async def start(cls, scratch: Path, module: str, *words: str, within: Path | None = None) -> ChildProcess:
        """Start a module with the arguments ``words`` in the folder ``within``. Temporary files go to ``scratch``."""
        # Without a display the child opens no browser of its own.
        variables = {key: value for key, value in os.environ.items() if key not in ("DISPLAY", "WAYLAND_DISPLAY")}
        variables |= {"TMPDIR": str(scratch), "OPENBLAS_NUM_THREADS": "1", "PYTHONUNBUFFERED": "1", "TERM": "dumb"}

        held, lifeline = os.pipe()
        pipe = asyncio.subprocess.PIPE
        try:
            process = await asyncio.create_subprocess_exec(
                sys.executable,
                "-P",
                "-m",
                module,
                *words,
                stdin=pipe,
                stdout=pipe,
                stderr=pipe,
                env=variables,
                pass_fds=(held,),
                start_new_session=True,
                limit=_LONGEST_LINE,
                cwd=within,
            )
            tie_group(process.pid, held)
        finally:
            os.close(held)
        return cls(process, lifeline)

    def give_way(self) -> None:
        """Lower the priority of the child, and of the processes that it forks from now on."""
        with contextlib.suppress(OSError):
            os.setpriority(os.PRIO_PGRP, self._process.pid, os.getpriority(os.PRIO_PROCESS, 0) + _NICER)

    def interrupt(self) -> None:
        """Ask the child to finish."""
        with contextlib.suppress(ProcessLookupError):
            self._process.terminate()

    async def end(self) -> None:
        """End the child and its forks now."""
        self._lifeline.close()
        if self._process.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self._process.pid, signal.SIGKILL)
        self.input.close()
        await self._process.wait()

    async def last_words(self) -> str:
        """End the child, and return the last line of its error output."""
        await self.end()
        lines = (await self._errors).decode(errors="replace").strip().splitlines()
        return lines[-1].removeprefix("sightline: ") if lines else "it ended without a word, perhaps for lack of memory"
