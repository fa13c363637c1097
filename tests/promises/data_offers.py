"""What programs in any language may use: commands, scenario keys, messages, stored files and the keys of ``--json``."""

from __future__ import annotations

import inspect
import json
from collections.abc import Iterator
from dataclasses import is_dataclass
from enum import EnumType
from itertools import zip_longest
from typing import Any, Literal, get_args, get_origin, get_type_hints

import typer
from msgspec import NODEFAULT

from agents.mission import Mission
from agents.records import AnyRecord
from launcher.cli import app
from launcher.commands.map_facts import MapDemand, MapFacts
from launcher.describe.scenario_file.scenario import Scenario
from launcher.plan.plan_facts import RedeploymentFacts, RelayDemand, TreeFacts
from launcher.plan.team_demand import TeamDemand
from launcher.review.judging.report import Metrics
from launcher.simulate.evaluation.outcomes import Outcome
from launcher.simulate.sizing.answer import SizeAnswer
from launcher.simulate.sizing.router_facts import RouterProposal
from launcher.simulate.studies.scans.findings import Findings
from protocol.messages import BODIES, BODY_MESSAGES, Envelope

PRINTED = {
    "map": (MapFacts, MapDemand),
    "place": (RouterProposal,),
    "plan": (RelayDemand, TreeFacts, RedeploymentFacts),
    "review": (Metrics,),
    "size": (SizeAnswer,),
    "study.scans": (Findings,),
}
"""Command → the structs whose fields its ``--json`` prints. ``simulate`` prints those of ``review`` per mission."""

Line = tuple[str, str, list[str]]


def data_offers() -> Iterator[Line]:
    """Kind, subject and words of each line. Several lines may have one subject."""
    yield from _command("sightline", typer.main.get_command(app))
    yield from _keys("scenario", "top", Scenario)
    yield from _keys("stored", "mission", Mission)
    yield from _keys("stored", "record", AnyRecord)
    yield from _keys("stored", "outcome", Outcome)
    yield "message", "envelope", list(_fields(Envelope).values())
    for kind, body in BODIES.items():
        yield from _keys("message", kind, body, is_named=True)
    for kind, body in BODY_MESSAGES.items():
        yield from _keys("message", f"body_{kind}", body, is_named=True)
    for command, parts in PRINTED.items():
        for part in parts:
            for kind, subject, words in _keys("json", command, part):
                yield kind, subject, [word.removesuffix("?") for word in words]


def _command(subject: str, command: Any) -> Iterator[Line]:
    """Arguments go by position, since nobody types their names. ``=`` takes a value, and ``...`` may be repeated."""
    words = []
    hints = get_type_hints(inspect.unwrap(command.callback)) if command.params else {}
    arguments = [one for one in command.params if one.param_type_name == "argument"]
    for one in command.params:
        if one in arguments:
            names = [f"<{arguments.index(one) + 1}{'...' if one.nargs == -1 else ''}>"]
        else:
            names = [name + ("" if one.is_flag else "=") for name in (*one.opts, *one.secondary_opts)]
        if getattr(one, "multiple", False):
            names += [f"{names[0]}..."]
        words += [name + ("" if one.required else "?") for name in names]
        yield from _keys("command", f"{subject}.{names[0].rstrip('=')}", hints[one.name])
    yield "command", subject, words
    for name, below in getattr(command, "commands", {}).items():
        yield from _command(f"{subject}.{name}", below)


def _keys(kind: str, path: str, hint: Any, *, is_named: bool = False) -> Iterator[Line]:
    """The keys of each object below a path, and the values of each choice. Lists and maps add nothing to the path."""
    if get_origin(hint) is Literal:
        yield kind, path, [json.dumps(value) for value in get_args(hint)]
    elif get_origin(hint) is not None:
        for part in get_args(hint):
            yield from _keys(kind, path, part)
    elif isinstance(hint, EnumType):
        yield kind, path, [json.dumps(member.value) for member in hint]
    elif is_dataclass(hint) or hasattr(hint, "__struct_fields__"):
        if hasattr(hint, "__struct_config__") and hint.__struct_config__.tag and not is_named:
            path = f"{path}[{hint.__struct_config__.tag}]"
        fields = _fields(hint)
        yield kind, path, list(fields.values())
        hints = get_type_hints(hint, localns={"TeamDemand": TeamDemand})  # MapDemand imports it only for mypy
        for name, key in fields.items():
            yield from _keys(kind, f"{path}.{key.rstrip('?')}", hints[name])


def _fields(kind: type) -> dict[str, str]:
    """Field of a struct or a dataclass → its key in JSON, with ``?`` if it has a default."""
    if is_dataclass(kind):
        parameters = inspect.signature(kind).parameters.values()
        return {one.name: one.name + ("" if one.default is one.empty else "?") for one in parameters}
    # Defaults belong to the last fields. msgspec's own `fields` would have to resolve every annotation.
    parts = (kind.__struct_fields__, kind.__struct_encode_fields__, kind.__struct_defaults__)
    fields = zip_longest(*map(reversed, parts), fillvalue=NODEFAULT)
    return {name: key + ("" if default is NODEFAULT else "?") for name, key, default in fields}
