"""Finds a user's drivers, policies and estimators by the names that scenarios give them, `package.module:Class`."""

from __future__ import annotations

import difflib
import inspect
import platform
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import nullcontext
from dataclasses import dataclass
from functools import partial
from importlib import import_module
from types import ModuleType
from typing import Any, Final

import msgspec

from agents.core.mission_seed import seeded
from agents.core.scenario_modules import OUR_PACKAGES, describe_hiding, is_installed, look_beside

_NO_DDS_WHEEL: Final = "no wheel fits this machine, so build it (docs/reference/hosts.md#a-robots-computer)"
_HAS_DDS_WHEEL: Final = platform.machine() == "x86_64" and sys.version_info < (3, 14)

EXTRAS: Final[Mapping[str, str]] = {
    "cyclonedds": "pip install 'cyclonedds>=11.0.1'" if _HAS_DDS_WHEEL else _NO_DDS_WHEEL,
    "pytak": "pip install 'pytak>=7.6'",
}
"""Optional module → the command that installs it."""

IMPORT_SEED: Final = 0
"""The seed of the global generators while the module of a policy or an estimator is imported."""

LOADED: Final[dict[str, Callable[[], object]]] = {}
"""Name of each user's module that this process has loaded → a function that loads the module in another process.

A process with any such module must not fork. The module may have started threads, as PyTorch and JAX do, and the forked
process would wait for those threads for ever."""


def is_users(named: str) -> bool:
    """Whether a scenario's name for a class stands for a user's code, and not for Sightline's."""
    place, colon, _ = named.partition(":")
    return bool(colon) and place.partition(".")[0] not in OUR_PACKAGES


class DriverChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The choice of the class that moves a robot's body (:mod:`agents.hardware.loading`)."""

    driver: str
    """``package.module:Class``, or the short name of a built-in driver."""
    options: dict[str, Any] = {}
    """Arguments of the class, besides the robot's name."""
    folder: str = ""
    """The scenario's folder, which is searched for modules after the Python path. In a mission's file, this path is
    relative to the folder of that file (:func:`agents.mission.read_mission`)."""
    state: str = ""
    """A fingerprint of the driver's files, for comparison with the copies on other hosts. Empty if the driver has no
    files."""


class SensorChoice(DriverChoice, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The choice of the class that reads one sensor of a peer (:mod:`agents.peer.sensor_loading`)."""

    height_m: float | None = None
    """Height of a ranging radio's antenna above the floor; None for a sensor that measures no ranges."""
    offset_m: float = 0.0
    """Length by which the sensor's ranges read too long. The offsets of both ends add up."""
    address: str = ""
    """The address by which the sensors of other peers identify this sensor. Empty if the scenario gives no address."""


FORESIGHT: Final = "foresight"
"""Name of Sightline's own policy."""


def list_terms(options: Iterable[str]) -> list[str]:
    """The sorted names of those options of the default policy that add a cost term, as ``module:Class``."""
    return sorted(name for name in options if ":" in name)


class PolicyChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The choice of the policy that positions the robots (:mod:`agents.policies`)."""

    policy: str
    """``package.module:Class``, or the short name of a built-in policy."""
    options: dict[str, Any] = {}
    """Arguments of the class, besides the site. For the default policy: the name of a cost term → its weight."""
    folder: str = ""
    """The folder that is searched for the policy's module, as in :class:`DriverChoice`."""
    state: str = ""
    """A fingerprint of the policy's files, as in :class:`DriverChoice`."""

    def __hash__(self) -> int:
        return hash(self.policy)

    @property
    def terms(self) -> list[str]:
        """The cost terms that the options add to the default policy, as ``module:Class``."""
        return list_terms(self.options) if self.policy == FORESIGHT else []

    @property
    def users_classes(self) -> list[str]:
        """The names of the user's classes that this choice runs: the policy, or the added terms."""
        return [named for named in (self.policy, *self.terms) if is_users(named)]


TRACK: Final = "track"
"""Name of Sightline's own estimator."""


class EstimatorChoice(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The estimator that locates the persons for planners and advice (:mod:`agents.estimators`)."""

    estimator: str
    """``package.module:Class``, or the short name of a built-in estimator."""
    options: dict[str, Any] = {}
    """Arguments of the class, besides the site."""
    folder: str = ""
    """The folder that is searched for the estimator's module, as in :class:`DriverChoice`."""
    state: str = ""
    """A fingerprint of the estimator's files, as in :class:`DriverChoice`."""

    def __hash__(self) -> int:
        return hash(self.estimator)


class UnfitPlugIn(ValueError):
    """A class cannot be loaded or built. The text completes a sentence about the class, and gives a remedy."""


@dataclass(frozen=True)
class Socket:
    """One kind of plug-in that a scenario can name, such as drivers or policies."""

    built_in: Mapping[str, str]
    """Short name → full name of each class that comes with Sightline."""
    page: str
    """The end of a sentence that points to the manual's page on this kind of class."""
    usual: Sequence[str] = ()
    """Short names that need no class."""

    def load(self, named: str, folder: str, needed: Sequence[str], import_seed: int | None = None) -> type[Any]:
        """Import a class.

        Args:
            named: ``package.module:Class``, or a short name.
            folder: the folder that is searched for modules after the Python path; empty for none.
            needed: the methods that the class must have.
            import_seed: the seed of the global generators while a user's module is imported; None: no seeding.

        Raises:
            UnfitPlugIn: there is no such module or class, importing it fails, or it lacks a method.
        """
        place, colon, name = self.built_in.get(named, named).partition(":")
        if not (place and colon and name):
            known = "".join(f" or '{short}'" for short in (*self.usual, *self.built_in))
            raise UnfitPlugIn(f"names no class; write package.module:Class{known}")
        if "/" in place or place.endswith(".py"):
            plain = place.removeprefix("./").removesuffix(".py").replace("/", ".")
            raise UnfitPlugIn(f"names a file instead of a module; write {plain}:{name}")
        if folder:
            look_beside(folder)

        is_new = is_users(named) and place not in sys.modules
        with seeded(import_seed) if is_new and import_seed is not None else nullcontext():
            module = _import(place, folder)
        if is_users(named):
            LOADED[place] = partial(self.load, named, folder, (), import_seed)

        found: object = getattr(module, name, None)
        if not isinstance(found, type):
            raise UnfitPlugIn(describe_hiding(place, folder) or _describe_missing_class(module, needed))
        if not _has(found, needed):
            method = next(method for method in needed if not callable(getattr(found, method, None)))
            raise UnfitPlugIn(f"has no method {method}; {self.page}")
        return found

    def load_method(self, kind: str, named: str, folder: str, needed: str) -> type[Any]:
        """Import the class of a policy, a cost term or an estimator, which is built from a site.

        Random values that the module draws during the import, such as a network's weights, are equal in all processes.

        Args:
            kind: ``policy``, ``term`` or ``estimator``.
            named: as for :meth:`load`.
            folder: as for :meth:`load`.
            needed: the method that the class must have.

        Raises:
            UnfitPlugIn: the class cannot be loaded.
        """
        short = (*self.usual, *self.built_in)
        is_unknown = ":" not in named and named not in short
        if is_unknown and (near := difflib.get_close_matches(named, short, n=1)):
            raise UnfitPlugIn(f"is not a known {kind}; did you mean '{near[0]}'")

        return self.load(named, folder, (needed,), IMPORT_SEED)

    def check_options(self, method: type[Any], options: Mapping[str, object]) -> None:
        """Raise UnfitPlugIn unless the class of a policy or an estimator takes a site and these options."""
        try:
            inspect.signature(method).bind(None, **options)
        except TypeError as problem:
            if not options:
                raise UnfitPlugIn(f"cannot be built from a site alone: {problem}; {self.page}") from problem
            takes = ", ".join([*inspect.signature(method).parameters][1:]) or "none"
            raise UnfitPlugIn(f"does not fit its options: {problem}; it takes {takes}") from problem


def takes_option(method: type[Any], option: str) -> bool:
    """Whether the class of a policy or an estimator takes an option of this name."""
    try:
        inspect.signature(method).bind_partial(None, **{option: None})
    except TypeError:
        return False
    return True


def _import(place: str, folder: str) -> ModuleType:
    """Import a module. Raises UnfitPlugIn if that fails."""
    try:
        return import_module(place)
    except ModuleNotFoundError as problem:
        if problem.name is not None and f"{place}.".startswith(f"{problem.name}."):
            where = f"{folder or 'the folder of the scenario'} or on the Python path"
            missing = f"names a module that does not exist; put {problem.name} into {where}"
            raise UnfitPlugIn(describe_hiding(place, folder) or missing) from problem
        if hiding := describe_hiding(problem.name or "", folder):
            raise UnfitPlugIn(f"cannot be imported, as it {hiding}") from problem
        lacking = (problem.name or "").partition(".")[0]
        remedy = EXTRAS.get(lacking, "install that module")
        raise UnfitPlugIn(f"cannot be imported, as it needs the module {lacking}; {remedy}") from problem
    except (Exception, SystemExit) as problem:
        if isinstance(problem, ImportError) and (hiding := describe_hiding(problem.name or "", folder)):
            raise UnfitPlugIn(f"cannot be imported, as it {hiding}") from problem
        raise UnfitPlugIn(f"cannot be imported ({_describe_exception(problem)}); fix {place}") from problem


def _describe_missing_class(module: ModuleType, needed: Sequence[str]) -> str:
    """Return the end of a sentence about a missing class. The text never advises the user to edit installed files."""
    place = module.__name__
    file = getattr(module, "__file__", None)
    if classes := [key for key, value in vars(module).items() if _has(value, needed) and value.__module__ == place]:
        remedy = f"choose {' or '.join(classes)}"
    elif place == "__main__":
        remedy = "another process lacks the classes of a script or notebook, so move it into a module"
    elif file is None or is_installed(file):
        remedy = f"{place} has no such class, so name a module of your own"
    else:
        remedy = f"define it in {file}"
    return f"names a class that does not exist; {remedy}"


def _has(value: object, methods: Sequence[str]) -> bool:
    return isinstance(value, type) and all(callable(getattr(value, method, None)) for method in methods)


def _describe_exception(problem: BaseException) -> str:
    return f"{type(problem).__name__}: {problem}"[:200]
