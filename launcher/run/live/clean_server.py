"""The fork server for a launcher that must not fork because it has loaded a user's code.

See :data:`agents.core.plug_ins.LOADED`. This server starts as a new interpreter, and loads only Sightline. Each fork
loads the user's code by itself. That may take many seconds, so the first peers are forked before mission time begins.
These processes *stand by* until they are told which peer to run.
"""

from __future__ import annotations

import os
import pickle
import signal
import socket
import sys
import tempfile
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from pathlib import Path
from select import select
from typing import TYPE_CHECKING, Final

from agents.core.call_status import CallWatch, describe_end, post_calls, report_crashes
from agents.core.plug_ins import LOADED
from agents.core.scenario_modules import OUR_PACKAGES
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.run.live.fork_server import MOST_BYTES, ForkServer, Task, serve_forks
from launcher.run.live.processes import spawn
from launcher.run.live.watched_process import LOOK_S, WatchedProcess

if TYPE_CHECKING:
    from agents.mission import Mission
    from agents.peer.composition import Casting
    from agents.simulated.scenery import Scenery
    from planning.environment import Environment

_READY: Final = b"\n"
"""The message that a process sends when it is ready. Any other message says why the process is not ready."""

_LONGEST_REFUSAL: Final = 4000


@dataclass(frozen=True)
class Team:
    """The inputs from which the server builds the :class:`~agents.peer.composition.Casting`, the factory of peers.

    Attributes:
        kernel_parts: the groups of kernels that are loaded for all peers.
        kernel_folders: the folders that hold kernels, besides the cache.
        plans: whether a peer of this host may ever plan.
    """

    mission: Mission
    environment: Environment
    true_floor: Environment | None
    scenery: Scenery
    kernel_parts: Sequence[str]
    kernel_folders: Sequence[Path]
    plans: bool

    @classmethod
    def of(cls, casting: Casting, kernel_parts: Sequence[str], *, plans: bool = True) -> Team:
        """Return the inputs of a factory that exists in this process."""
        from maps.compilation.kernel_files import other_folders

        floor = casting.environment
        true_floor = None if casting.true_floor is floor else casting.true_floor
        return cls(
            mission=casting.mission,
            environment=floor,
            true_floor=true_floor,
            scenery=casting.scenery,
            kernel_parts=kernel_parts,
            kernel_folders=other_folders,
            plans=plans,
        )

    def cast(self) -> Casting:
        """Load the kernels, and build all parts of the factory that need no user code."""
        from agents.peer.composition import Casting
        from launcher.describe.scenario_file.preparation import has_users_policy, rehearse_planning
        from launcher.kernels import load
        from maps.compilation.kernel_files import other_folders

        other_folders.extend(self.kernel_folders)
        load(self.kernel_parts)
        casting = Casting(self.mission, self.environment, true_floor=self.true_floor, scenery=self.scenery)
        if self.plans and not has_users_policy(self.mission):
            rehearse_planning(self.mission, casting)
        return casting


class CleanServer(ForkServer):
    """The launcher's handle of the server. Its constructor returns when the server and the first forks are ready.

    Args:
        team: the inputs of the factory; None on a router's host.
        count: number of processes that stand by.

    Raises:
        ScenarioFault: the user's code fails as it is loaded, or in its first plan.
        OSError: as for a :class:`ForkServer`.
    """

    def __init__(self, team: Team | None, count: int) -> None:
        self._team = team
        self._standing_by: list[tuple[int, socket.socket]] = []
        self._loads = tuple(LOADED.values())
        super().__init__(None)

        try:
            self._await_server()
            with tempfile.TemporaryDirectory(prefix="sightline-") as folder:
                boards = [Path(folder, str(number)) for number in range(count)]
                self._await_forks([self._fork_standing_by(board) for board in boards], boards)
        except BaseException:
            self.close()
            raise

    def fork(self, task: Task) -> int:
        """As :meth:`ForkServer.fork`. If a process still stands by, that process takes the task."""
        while self._standing_by:
            pid, link = self._standing_by.pop()
            with link, suppress(OSError):
                link.send(pickle.dumps(task))
                return pid
        return super().fork(partial(_load_first, self._loads, task))

    def close(self) -> None:
        """End the server, and the processes that still stand by."""
        for pid, link in self._standing_by:
            link.close()
            with suppress(ChildProcessError):  # it has been waited for
                if os.waitpid(pid, os.WNOHANG) == (0, 0):
                    os.kill(pid, signal.SIGKILL)
                    os.waitpid(pid, 0)
        self._standing_by = []
        super().close()

    def _start(self, theirs: socket.socket, _: Casting | None) -> int:
        modules = [name for name in sys.modules if name.partition(".")[0] in set(OUR_PACKAGES) - {"launcher"}]
        with tempfile.TemporaryFile() as recipe:
            # Older protocols make read-only arrays writable, and the kernels would be compiled anew for such arrays.
            pickle.dump((modules, self._team), recipe, protocol=5)
            recipe.seek(0)

            descriptors = theirs.fileno(), recipe.fileno()
            for descriptor in descriptors:
                os.set_inheritable(descriptor, True)
            program = f"from {__name__} import serve; serve{(os.getpid(), *descriptors)}"
            return spawn([sys.executable, "-P", "-c", program], Path(os.devnull))

    def _await_server(self) -> None:
        select([self._socket], [], [])
        if (message := self._socket.recv(MOST_BYTES)) != _READY:
            raise ChildProcessError(
                f"the process that forks peers could not start: {message.decode() or 'it has died'}"
            )

    def _fork_standing_by(self, board: Path) -> int:
        """Fork a process that stands by. Only the first writes to the terminal, because all would print the same."""
        link, theirs = socket.socketpair(socket.AF_UNIX, socket.SOCK_SEQPACKET)
        plans = self._team is not None and self._team.plans
        terminal = [] if self._standing_by else [2]
        with theirs:
            pid = self._request(partial(_stand_by, self._loads, plans, board), [theirs.fileno(), *terminal])
        self._standing_by.append((pid, link))
        return pid

    def _await_forks(self, pids: Sequence[int], boards: Sequence[Path]) -> None:
        for (_, link), pid, board in zip(self._standing_by, pids, boards, strict=True):
            watch = CallWatch(board)
            process = WatchedProcess(pid, watch)
            while process.look() and not select([link], [], [], LOOK_S)[0]:
                pass

            message = link.recv(MOST_BYTES) if select([link], [], [], 0.0)[0] else b""
            if message == _READY:
                continue
            if message:
                raise ScenarioFault(message.decode())
            if (call := watch.look()) is None:
                raise ChildProcessError(f"a peer {describe_end(process.wait())} while it loaded your code")
            raise ScenarioFault(f"before the run began, {call.who} {process.describe_loss()}; fix that code")


def serve(launcher: int, descriptor: int, recipe: int) -> None:
    """Run the server, in a process that has started from scratch."""
    asked = socket.socket(fileno=descriptor)
    asked.set_inheritable(False)

    def prepare() -> Casting | None:
        try:
            with open(recipe, "rb") as file:
                modules, team = pickle.load(file)
            for module in modules:
                import_module(module)
            casting: Casting | None = None if team is None else team.cast()
        except Exception:
            asked.send(traceback.format_exc()[-_LONGEST_REFUSAL:].encode())
            raise
        asked.send(_READY)
        return casting

    serve_forks(asked, launcher, prepare)


def _load(loads: Sequence[Callable[[], object]]) -> None:
    report_crashes()
    for load in loads:
        load()


def _load_first(loads: Sequence[Callable[[], object]], task: Task, casting: Casting | None) -> None:
    with suppress(ValueError):  # the peer meets the same error, and logs it
        _load(loads)
    task(casting)


def _stand_by(
    loads: Sequence[Callable[[], object]], plans: bool, board: Path, casting: Casting | None, link: int, *terminal: int
) -> None:
    """Load the user's code, make the first plan, and wait for a task."""
    for descriptor in terminal:
        os.dup2(descriptor, 2)
        os.close(descriptor)
    post_calls(board)

    with socket.socket(fileno=link) as launcher:
        try:
            _load(loads)
            if plans and casting is not None:
                from launcher.describe.scenario_file.drivers import blaming_policy
                from launcher.describe.scenario_file.preparation import rehearse_planning

                with blaming_policy(casting.mission):
                    rehearse_planning(casting.mission, casting)
        except ValueError as problem:
            launcher.send(str(problem)[:_LONGEST_REFUSAL].encode())
            return
        launcher.send(_READY)
        task: Task = pickle.loads(launcher.recv(MOST_BYTES))
    task(casting)
