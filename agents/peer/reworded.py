"""Rewords the sentences in a peer's messages and records, for a mission with an agent that is a robot."""

from __future__ import annotations

from functools import cache
from typing import Any, Final, TypeVar

from msgspec import Struct, structs

from agents.agent_wording import AgentWording
from agents.records import LogLine, Mishap
from agents.wording import LONGEST
from protocol.messages import Alarm, ChainReport, EstimateReport, PersonContact, ReliefReport

Worded = TypeVar("Worded", bound=Struct)

_OWN_TEXTS: Final = (Alarm, ChainReport, EstimateReport, LogLine, Mishap, PersonContact, ReliefReport)
"""Their field ``text`` is a sentence for operators. That of others is a user's, or an advice that programs compare."""

_SENTENCES: Final = ("reason", "remedy")

_PARTS: Final = ("alarms", "over", "persons", "tasks", "task", "driving", "deployment")
"""The fields whose structs have sentences of their own."""

_SUBJECTS: Final = ("agent", "who", "escorts")


def reworded(struct: Worded, wording: AgentWording) -> Worded:
    """A message or a record whose sentences call a robot by its name; the same object if none of them changes."""
    sentences, parts, subject = _fields_of(type(struct))
    about, changes = subject and getattr(struct, subject), dict[str, Any]()
    for name in sentences:
        if (new := wording.reword(old := getattr(struct, name), about)) != old:
            changes[name] = new[:LONGEST]
    for name in parts:
        if isinstance(part := getattr(struct, name), Struct):
            changes[name] = reworded(part, wording)
        elif isinstance(part, tuple):
            changes[name] = tuple(reworded(one, wording) if isinstance(one, Struct) else one for one in part)
    is_same = all(value == getattr(struct, name) for name, value in changes.items())
    return struct if is_same else structs.replace(struct, **changes)


@cache
def _fields_of(kind: type[Struct]) -> tuple[list[str], list[str], str | None]:
    """The fields with sentences, those with parts, and the one that names whom a struct is about."""
    fields = kind.__struct_fields__
    sentences = [name for name in fields if name in _SENTENCES or (name == "text" and issubclass(kind, _OWN_TEXTS))]
    subject = next((name for name in _SUBJECTS if name in fields), None)
    return sentences, [name for name in fields if name in _PARTS], subject
