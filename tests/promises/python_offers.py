"""What Python programs may use: each ``__all__``, the former modules, and what the manual and the examples name."""

from __future__ import annotations

import dis
import inspect
import re
from collections.abc import Iterator
from enum import Enum
from importlib import import_module
from pkgutil import resolve_name
from types import ModuleType
from typing import Any

from maps.former_names import FORMER_CLASSES, FORMER_NAMES
from tests.places import ROOT

PACKAGES = ("agents", "estimation", "launcher", "maps", "planning", "protocol")

WHOLE_MODULES = ("agents.driver", "agents.records", "agents.policies.request", "agents.simulator")
"""The manual sends its readers to these: for drivers, for the journal, for ``PlanRequest``, and for simulators."""


def python_offers() -> Iterator[tuple[str, str, list[str]]]:
    """Kind, subject and words of each line. A class that has several names is described under the first."""
    names: dict[str, set[str]] = {}
    for module in _modules_with_all():
        yield "exports", module, describe("exports", module)
        names[module] = set(import_module(module).__all__)
    exported = {module: set(found) for module, found in names.items()}
    for module in (*WHOLE_MODULES, *FORMER_NAMES):
        names.setdefault(module, set()).update(_defined_in(import_module(module)))
    for module, name in _named_in_manual():
        names.setdefault(module, set()).add(name)

    described: set[Any] = set()
    for module, found in names.items():
        if module not in exported or found - exported[module]:
            yield "attributes", module, sorted(found - exported.get(module, set()))
        for name in sorted(found):
            value = getattr(import_module(module), name)
            if _is_ours(value) and value not in described:
                described.add(value)
                yield from _lines_of(f"{module}:{name}", value)


def describe(kind: str, subject: str) -> list[str]:
    """Today's words for a line. Raises ImportError or AttributeError if its subject is gone."""
    value = resolve_name(subject if ":" in subject else f"{subject}:")
    if kind == "exports":
        return sorted(
            name for name in (*value.__all__, *FORMER_CLASSES.get(value.__name__, ())) if hasattr(value, name)
        )
    if kind == "attributes":
        return dir(value) if isinstance(value, ModuleType) else sorted(_members(value))
    return _parameters(value)


def _parameters(function: Any) -> list[str]:
    """The parameters as a ``def`` lists them, without ``self`` and annotations; ``?`` stands for a default."""
    bare = [
        one.replace(annotation=one.empty, default=one.empty if one.default is one.empty else 0)
        for one in inspect.signature(function).parameters.values()
        if one.name != "self"
    ]
    return str(inspect.Signature(bare))[1:-1].replace("=0", "?").replace(",", "").split()


def _lines_of(subject: str, value: Any) -> Iterator[tuple[str, str, list[str]]]:
    if not inspect.isclass(value):
        yield "call", subject, _parameters(value)
        return
    if _has_constructor(value):
        yield "call", subject, _parameters(value)
    methods = {name for name in _members(value) if _is_method(value, name)}
    if attributes := sorted(_members(value) - methods):
        yield "attributes", subject, attributes
    for name in methods:
        yield "call", f"{subject}.{name}", _parameters(getattr(value, name))


def _has_constructor(kind: type) -> bool:
    """Python's own constructors are left out: their signatures change with its version."""
    if issubclass(kind, Enum) or getattr(kind, "_is_protocol", False):
        return False
    return not issubclass(kind, BaseException | str) or inspect.isfunction(kind.__init__)


def _is_method(kind: type, name: str) -> bool:
    member = getattr(kind, name, None)
    return inspect.isfunction(member) or inspect.ismethod(member)


def _members(kind: type) -> set[str]:
    """Public methods, properties and fields, and the attributes that ``__init__`` sets."""
    names = set(getattr(kind, "__members__", ()))
    for part in filter(_is_ours, kind.__mro__):
        names |= {*vars(part), *inspect.get_annotations(part)}
        if inspect.isfunction(constructor := vars(part).get("__init__")):
            names |= {step.argval for step in dis.get_instructions(constructor) if step.opname == "STORE_ATTR"}
    return {name for name in names if not name.startswith("_")}


def _is_ours(value: Any) -> bool:
    """Whether it is a class, a function or a kernel of Sightline."""
    defined = inspect.isclass(value) or inspect.isfunction(inspect.unwrap(value))
    return defined and value.__module__.partition(".")[0] in PACKAGES


def _defined_in(module: ModuleType) -> set[str]:
    public = {name: value for name, value in vars(module).items() if not name.startswith("_")}
    return {name for name, value in public.items() if _is_ours(value) and value.__module__ == module.__name__}


def _modules_with_all() -> list[str]:
    files = [file for package in PACKAGES for file in (ROOT / package).rglob("*.py")]
    paths = [file.relative_to(ROOT) for file in files if "__all__" in file.read_text(encoding="utf-8")]
    return sorted(".".join(path.with_suffix("").parts).removesuffix(".__init__") for path in paths)


def _named_in_manual() -> Iterator[tuple[str, str]]:
    """Module and name of what the manual and the examples import, or spell out with dots."""
    module = rf"(?:{'|'.join(PACKAGES)})(?:\.[a-z_0-9]+)*"
    for file in sorted([ROOT / "README.md", *(ROOT / "docs").rglob("*.md"), *(ROOT / "examples").glob("*.*")]):
        text = file.read_text(encoding="utf-8")
        for home, imported in re.findall(rf"\bfrom ({module}) import ([\w, ]+)", text):
            yield from ((home, name.split()[0]) for name in imported.split(","))
        for home, name in re.findall(rf"(?<![\w./])({module})[.:](\w+)", text):
            try:
                if _is_ours(resolve_name(f"{home}:{name}")):
                    yield home, name
            except (ImportError, AttributeError):  # a file or a scenario's table, such as agents.anna
                continue
