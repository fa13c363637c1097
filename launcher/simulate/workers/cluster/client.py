"""Runs jobs on the workers of a Dask scheduler. If a worker dies, Dask gives its job to another worker.

A seed gives the same figures on a worker as on the user's machine, provided that processors and libraries are alike.
"""

from __future__ import annotations

import logging
import pickle
import time
import uuid
import warnings
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from queue import Empty, SimpleQueue
from typing import Any, Final, Generic, Self

from distributed import Client, Future, KilledWorker
from distributed.client import FutureCancelledError

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.simulate.workers.cluster.worker import Ending, Parcel, run_parcel
from launcher.simulate.workers.job import Job
from launcher.simulate.workers.machines import KeyT, MachinesLost, ResultT, run_in_pool
from launcher.simulate.workers.packing import Packer
from launcher.simulate.workers.source_digest import digest_source
from launcher.wording import counted, printable

ANSWERS_S: Final = 10.0
"""Longest wait for the scheduler."""

COUNTED_S: Final = 1.0
"""Time between two counts of the workers."""

ATTEMPTS: Final = 3
"""Greatest number of attempts at a mission whose process is killed."""

_INSTALL: Final = "install this version of Sightline there, and start it again"


class _Killed(ChildProcessError):
    """The process of a mission has died, but its worker is still alive."""


@contextmanager
def connect(address: str, announce: Callable[[str], None]) -> Iterator[Cluster]:
    """Use the workers of a Dask scheduler.

    Args:
        address: such as ``tcp://10.0.0.1:8786``.
        announce: is told how many workers there are, whenever that changes.

    Raises:
        ScenarioFault: the cluster cannot be used.
    """
    for name in ("distributed", "distributed.client"):  # this module reports their errors in its own sentences
        logging.getLogger(name).setLevel(logging.CRITICAL)
    try:
        with warnings.catch_warnings(action="ignore"):
            client = Client(address, timeout=ANSWERS_S, set_as_default=False)
    except (OSError, ValueError, TypeError):
        raise ScenarioFault(
            f"--cluster {printable(address)}: no Dask scheduler answers there; start one with `dask scheduler`, and "
            "give the address that it prints"
        ) from None
    try:
        yield Cluster(client, address, announce)
    finally:
        with suppress(OSError):
            client.close(ANSWERS_S)


class Cluster:
    """The :class:`~launcher.simulate.workers.machines.Machines` of a scheduler.

    Raises:
        ScenarioFault: the scheduler has no worker, or a worker has another version of Sightline.
    """

    def __init__(self, client: Client, address: str, announce: Callable[[str], None]) -> None:
        self._client = client
        self._address = address
        self._announce = announce
        self._command = f"sightline-{uuid.uuid4().hex}"
        self._version = digest_source()
        self._packer = Packer(sends_modules=True)
        self._threads: dict[str, int] = {}
        self._counted_s = -COUNTED_S
        self.shares: dict[str, tuple[float, float]] = {}
        """The key of each running task → the finished share of that task, and the time at which the task got under
        way."""
        versions = client.run(digest_source, on_error="return")
        if not versions:
            raise ScenarioFault(f"--cluster {address} has no worker; start one with `dask worker {address}`")
        for worker, version in sorted(versions.items()):
            if version != self._version:
                raise _other_version(worker)
        client.subscribe_topic(self._command, self._note_share)

    @property
    def cores(self) -> int:
        """The number of threads of all workers. Without any worker it is 1, so that one job waits for a new worker."""
        if time.monotonic() > self._counted_s + COUNTED_S:
            before = self._threads
            self._counted_s = time.monotonic()
            with self._asking():
                self._threads = self._client.sync(self._client.scheduler.ncores, callback_timeout=3.0 * ANSWERS_S)
            if self._threads.keys() != before.keys():
                cores = counted(sum(self._threads.values()), "core")
                text = f"{counted(len(self._threads), 'worker')} with {cores}" if self._threads else "no worker left"
                waiting = "" if self._threads else "; waiting for one"
                self._announce(f"The cluster has {text}{waiting}.")
        return max(sum(self._threads.values()), 1)

    def pool(self) -> ClusterMissions[Any, Any]:
        """An empty pool."""
        return ClusterMissions(self, tells=True)

    def run_all(self, jobs: Sequence[Job[ResultT]]) -> Iterator[ResultT]:
        """Yield the results in the order of the jobs, each as soon as it is ready."""
        return run_in_pool(ClusterMissions[int, ResultT](self, tells=False), jobs, is_remote=True)

    def submit(self, job: Job[Any], *, tells: bool) -> Future[Ending]:
        """Send a job. ``tells`` says whether the job takes a function to report its progress."""
        sent = self._packer.pack(job.shared), pickle.dumps((job.run, job.arguments)), tells
        parcel = Parcel(self._command, self._version, pickle.dumps(sent))
        with self._asking(), warnings.catch_warnings(action="ignore"):  # Dask warns of a large map
            future: Future[Ending] = self._client.submit(run_parcel, parcel, pure=False)
        self.shares[str(future.key)] = 0.0, time.monotonic()
        return future

    def take(self, future: Future[Ending]) -> tuple[Any, float]:
        """The result of a task that has ended, and the seconds that it took. Raises what its job has raised."""
        del self.shares[str(future.key)]
        try:
            with self._asking():
                ending = future.result()
        except KilledWorker:
            raise ChildProcessError(
                "several workers have died in the same mission, perhaps for lack of memory"
            ) from None
        except (ImportError, RuntimeError) as problem:  # a machine could not read the task
            raise ScenarioFault(f"the scheduler or a worker lacks this version of Sightline: {_INSTALL}") from problem
        if ending.kind == "version":
            raise _other_version(ending.worker)
        if ending.kind == "raised":
            raise pickle.loads(ending.pickled)
        if ending.kind != "result":
            raise _Killed(f"the process of a mission was killed on {ending.worker}, perhaps for lack of memory")
        return pickle.loads(ending.pickled), ending.took_s

    def _note_share(self, event: tuple[float, tuple[str, float]]) -> None:
        _, (key, share) = event
        if (before := self.shares.get(key)) is not None:
            self.shares[key] = share, before[1] if before[0] else time.monotonic()

    @contextmanager
    def _asking(self) -> Iterator[None]:
        lost = MachinesLost(f"The scheduler {self._address} does not answer any more; start it and this command again")
        if self._client.status != "running":
            raise lost
        try:
            yield
        except (OSError, FutureCancelledError):
            raise lost from None


@dataclass
class _Running(Generic[KeyT]):
    key: KeyT
    job: Job[Any]
    future: Future[Ending]
    attempt: int


class ClusterMissions(Generic[KeyT, ResultT]):
    """A :class:`~launcher.simulate.workers.machines.MissionPool` on a cluster."""

    def __init__(self, cluster: Cluster, *, tells: bool) -> None:
        self._cluster = cluster
        self._tells = tells
        self._running: dict[str, _Running[KeyT]] = {}
        self._ended: SimpleQueue[Future[Ending]] = SimpleQueue()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        for one in self._running.values():
            one.future.release()

    @property
    def has_room(self) -> bool:
        """Whether a thread of a worker is free."""
        return len(self._running) < self._cluster.cores

    @property
    def progress(self) -> list[tuple[float, float]]:
        """For each running mission: its finished share, and the seconds since its first report."""
        told = map(self._cluster.shares.__getitem__, self._running)
        return [(share, time.monotonic() - begun_s) for share, begun_s in told]

    def begin(self, key: KeyT, run: Job[ResultT], attempt: int = 1) -> None:
        """Submit a mission to the cluster."""
        future = self._cluster.submit(run, tells=self._tells)
        self._running[str(future.key)] = _Running(key, run, future, attempt)
        future.add_done_callback(self._ended.put)

    def wait(self, seconds: float) -> list[tuple[KeyT, ResultT, float]]:
        """Wait ``seconds``, or until a mission ends. Return the key, result and duration of each finished mission."""
        try:
            one = self._running.pop(str(self._ended.get(timeout=seconds).key))
        except Empty:
            _ = self._cluster.cores  # announces workers that have come or gone
            return []
        try:
            return [(one.key, *self._cluster.take(one.future))]
        except _Killed:
            if one.attempt == ATTEMPTS:
                raise
        self.begin(one.key, one.job, one.attempt + 1)
        return []


def _other_version(worker: str) -> ScenarioFault:
    return ScenarioFault(f"the worker {worker} has another version of Sightline, or none: {_INSTALL}")
