"""All that the manual has shown to programs still works: each line of ``offered.ini`` holds for today's code."""

# ruff: noqa: ARG005 - the lambdas are only signatures

from __future__ import annotations

import dis
import inspect
import json
import re
from configparser import ConfigParser
from dataclasses import is_dataclass
from itertools import takewhile
from pathlib import Path
from pkgutil import resolve_name
from typing import get_args, get_origin, get_type_hints

import pytest
from msgspec import Struct

from agents.mission import Mission
from agents.ros2.agent.options import Ros2PoseOptions
from agents.ros2.options import Ros2Options
from agents.ros2.ranging.topics import RangeTable
from launcher.api import Metrics
from launcher.cli import app
from launcher.describe.scenario_file.fault_timetable import Fault
from launcher.describe.scenario_file.scenario import Scenario
from launcher.describe.scenario_file.sensor_lines import SensorLine
from launcher.plan.plan_facts import RelayDemand
from launcher.simulate.sizing.answer import SizeAnswer
from launcher.simulate.sizing.router_facts import RouterProposal
from protocol.messages import BODIES, BODY_MESSAGES, Envelope
from tests.once import command_of

OFFERED = ConfigParser(delimiters=":", interpolation=None)
OFFERED.optionxform = str
OFFERED.read_string(Path(__file__).with_name("offered.ini").read_text(encoding="utf-8"))
LINES = [(section, subject) for section in OFFERED.sections() for subject in OFFERED[section]]

ROOTS = {
    "scenario": {
        "scenario": Scenario,
        "sensor": SensorLine,
        "ros2": Ros2Options,
        "ros2_range": RangeTable,
        "ros2_agent": Ros2PoseOptions,
        **{f"fault_{fault.__struct_config__.tag}": fault for fault in get_args(Fault)},
    },
    "json": {"mission": Mission, "place": RouterProposal, "plan": RelayDemand, "review": Metrics, "size": SizeAnswer},
    "messages": {"envelope": Envelope, **BODIES, **{f"body_{kind}": body for kind, body in BODY_MESSAGES.items()}},
}
"""Section → the first word of a subject → the class that reads or writes it."""


def _attributes(owner):
    """The names in a module or a class, with a class's fields and the attributes that its constructor sets."""
    names = set(dir(owner))
    for base in getattr(owner, "__mro__", ()):
        names |= set(inspect.get_annotations(base))
        if inspect.isfunction(base.__init__):
            names |= {step.argval for step in dis.get_instructions(base.__init__) if step.opname == "STORE_ATTR"}
    return names


def _check_call(function, words):
    """Bind the shortest call, the one with most arguments by position, and the one with most by name."""
    parameters = [parameter for name, parameter in inspect.signature(function).parameters.items() if name != "self"]
    signature = inspect.Signature(parameters)

    unnamed = words[: words.index("/")] if "/" in words else []
    named = [word for word in words[len(unnamed) :] if word not in ("/", "*")]
    ordered = [word.rstrip("?") for word in takewhile(lambda word: word != "*", words) if word in named]

    signature.bind(*unnamed, **{word: None for word in named if not word.endswith("?")})
    signature.bind(*unnamed, **{word.rstrip("?"): None for word in named})
    assert list(signature.bind_partial(*unnamed, *ordered).arguments)[len(unnamed) :] == ordered


def _options(name):
    command = command_of(app)
    for word in name.split():
        command = command.commands[word]
    return {option for parameter in command.params for option in (*parameter.opts, *parameter.secondary_opts)}


def _alternatives(hint):
    """The classes and literal values that a type consists of. Lists and maps stand for their entries."""
    if get_origin(hint) is None:
        return [hint]
    return [alternative for part in get_args(hint) for alternative in _alternatives(part)]


def _keys(hint):
    """The keys of a type's JSON objects with their types, and its values in quotes."""
    keys = {}
    for alternative in _alternatives(hint):
        if isinstance(alternative, str):
            keys[json.dumps(alternative)] = None
        elif isinstance(alternative, type) and issubclass(alternative, Struct):
            hints = get_type_hints(alternative)
            fields = zip(alternative.__struct_fields__, alternative.__struct_encode_fields__, strict=True)
            keys |= {key: hints[name] for name, key in fields}
        elif is_dataclass(alternative):
            keys |= get_type_hints(alternative)
    return keys


def _keys_at(section, subject):
    root, *path = subject.split(".")
    keys = _keys(ROOTS[section][root])
    for key in path:
        keys = _keys(keys[key])
    return set(keys)


@pytest.mark.parametrize(("section", "subject"), LINES)
def test_what_the_manual_has_shown_still_works(section, subject):
    words = re.findall(r'"[^"]*"|\S+', OFFERED[section][subject])
    if section == "calls":
        _check_call(resolve_name(subject), words)
    elif section == "names":
        assert not set(words) - _attributes(resolve_name(subject))
    elif section == "commands":
        assert not set(words) - _options(subject)
    else:
        assert not set(words) - _keys_at(section, subject)


@pytest.mark.parametrize(
    "today",
    [
        lambda a, b=0, *, c: None,
        lambda a, b, *, c, d=0: None,
        lambda a, b=0, *, c, d=0, new: None,
        lambda a, new=0, b=0, *, c, d=0: None,
        lambda a, *, b=0, c, d=0: None,
        lambda a, /, b=0, *, c, d=0: None,
    ],
)
def test_a_signature_may_only_grow(today):
    shown = ["a", "b?", "*", "c", "d?"]
    _check_call(lambda a=0, b=0, c=0, new=0, *, d=0: None, shown)

    with pytest.raises((AssertionError, TypeError)):
        _check_call(today, shown)
