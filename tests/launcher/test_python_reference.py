"""The page of public Python names is fresh, and has what the manual uses."""

import ast
import inspect
import re
import sys
from pkgutil import resolve_name
from typing import get_args

from launcher.python_reference import PUBLIC, page
from tests.places import ROOT

PAGE = ROOT / "docs" / "reference" / "python.md"

PACKAGES = ("agents.", "estimation.", "launcher.", "maps.", "planning.", "protocol.")

DESCRIBED_ELSEWHERE = ("protocol.messages.", "agents.core.records.")
"""Messages have their own pages. For the records of a journal, the manual sends its readers to the module."""

UNLISTED = {
    "agents.mission.Mission": "programs only pass it on to send_order",
    "agents.belief.tracking.target.Target": "the leader's own state in PlanRequest, whose entry links to the source",
    "planning.world.world.World": "likewise",
}
"""The classes that programs can get and that the page lacks. Listing a class would promise all its members."""


def test_the_page_is_fresh():
    assert PAGE.read_text(encoding="utf-8") == page(), "run `make docs`"


def test_the_page_has_all_that_the_manual_tells_a_policy_to_use():
    manual = (ROOT / "docs" / "reference" / "policies.md").read_text(encoding="utf-8")
    sections = dict(re.findall(r"^### `([\w.]+)`\n(.*?)(?=^#)", PAGE.read_text(encoding="utf-8"), re.M | re.S))
    for owner, member in [("site", "base"), *re.findall(r"\b(site|situation)\.(?!py\b)(\w+)", manual)]:
        assert re.search(rf"^- `{member}\b", sections[f"agents.policies.{owner.title()}"], re.M), f"{owner}.{member}"


def test_defaults_appear_as_values():
    text = PAGE.read_text(encoding="utf-8")
    assert "`gain_m_s2: float = 3.0`" in text
    assert not re.findall(r" = [A-Z][A-Z\d_]+\b", text)


def _resolve(name, module):
    """What a name means in a module, also if it is imported for the type checker alone; None for a built-in."""
    if name in vars(module):
        return vars(module)[name]
    for node in ast.walk(ast.parse(inspect.getsource(module))):
        if isinstance(node, ast.ImportFrom) and name in [alias.name for alias in node.names]:
            return resolve_name(f"{node.module}:{name}")
    return None


def _classes_in(annotation):
    """The classes of Sightline in a type, which may be a union or a container."""
    if inspect.isclass(annotation) and annotation.__module__.startswith(PACKAGES):
        yield annotation
    for argument in get_args(annotation):
        yield from _classes_in(argument)


def _returned_classes():
    """The classes of Sightline that the page names as the type of a result or of an attribute."""
    for entry, text in re.findall(r"^### `([\w.]+)`\n(.*?)(?=^#|\Z)", page(), re.M | re.S):
        module = sys.modules[resolve_name(entry).__module__]
        results = re.findall(r"^(?:- )?`\w+\(.*\) -> (.*)`", text, re.M)
        attributes = re.findall(r"^- `\w+: ([^=`]*)", text, re.M)
        for name in re.findall(r"\w+", " ".join(results + attributes)):
            yield from _classes_in(_resolve(name, module))


def test_the_page_has_every_class_that_its_functions_and_attributes_return():
    listed = {resolve_name(name) for names in PUBLIC.values() for name in names}
    lacking = {f"{kind.__module__}.{kind.__name__}" for kind in set(_returned_classes()) - listed}
    assert {name for name in lacking if not name.startswith(DESCRIBED_ELSEWHERE)} == set(UNLISTED)
