"""Runs a saved scenario with the commands that a user would type: ``simulate`` to watch a mission, and ``size``."""

from __future__ import annotations

import re
from collections.abc import AsyncIterator, Callable
from pathlib import Path

import msgspec

from launcher.editor.children import ChildProcess
from launcher.editor.draft import EditRefused
from launcher.editor.messages import SizingLine


class ScenarioTrials:
    """Runs at most one mission and one search at a time; ``scratch`` is a private folder."""

    def __init__(self, scratch: Path) -> None:
        self._scratch = scratch
        self._mission: ChildProcess | None = None
        self._search: ChildProcess | None = None

    async def compile_kernels(self, on_begin: Callable[[], None]) -> None:
        """Compile the kernels of missions while the user edits. ``on_begin`` is called if any kernel is missing.

        A failure is ignored here. Later commands compile the missing kernels, and report their own faults.
        """
        child = await ChildProcess.start(self._scratch, "launcher.kernels")
        child.give_way()
        try:
            if await child.output.readline():
                on_begin()
                await child.output.read()
        finally:
            await child.end()

    async def watch(self, scenario: Path) -> str:
        """Stop the previous simulated mission, start a new one, and return the address of its console.

        Raises:
            EditRefused: the command has refused the scenario.
        """
        if self._mission is not None:
            await self._mission.end()
        self._mission = child = await self._start("simulate", scenario, "--console")
        async for line in child.output:
            if address := re.fullmatch(rb"Console +(http://\S+)\s*", line):
                return address[1].decode()
        raise EditRefused(await child.last_words())

    async def size(self, scenario: Path, report: Path, time_s: int) -> AsyncIterator[SizingLine]:
        """Search for the number of robots, and yield each better answer. The report is written before the last answer.

        Raises:
            EditRefused: the command has refused the scenario.
        """
        options = "--json-lines", "--time", str(time_s), "--report", str(report)
        self._search = child = await self._start("size", scenario, *options)
        try:
            async for text in child.output:
                yield (line := msgspec.json.decode(text, type=SizingLine))
                if line.finished:
                    return
            raise EditRefused(await child.last_words())
        finally:
            await child.end()

    def finish_search(self) -> None:
        """Ask the search to end now, with its best answer so far."""
        if self._search is not None:
            self._search.interrupt()

    async def close(self) -> None:
        """End the mission and the search."""
        for child in filter(None, (self._mission, self._search)):
            await child.end()

    async def _start(self, command: str, scenario: Path, *options: str) -> ChildProcess:
        """Start a command in the scenario's folder, so that the command in the report contains no local path."""
        words = command, scenario.name, *options
        return await ChildProcess.start(self._scratch, "launcher.cli", *words, within=scenario.parent)
