"""Writes the reference of the messages: ``python -m protocol.schemas docs/reference/messages``.

The reference has a JSON Schema of the envelope and of each body. It also has a page that gives the key, the fields and
a checked example of each body. The reference is generated from the classes and docstrings of :mod:`protocol.messages`.
A test checks that the committed files equal the generated files.
"""

from __future__ import annotations

import ast
import inspect
import itertools
import json
import math
import pkgutil
import re
import sys
from collections.abc import Iterator
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Annotated, Any, Final, NamedTuple, get_args, get_origin, get_type_hints

import msgspec

from protocol import keys, messages
from protocol.docstrings import as_markdown, declared_fields, docstring_in, markdown_table
from protocol.messages import (
    BODIES,
    BODY_MESSAGES,
    OPERATORS_KINDS,
    PERIODIC_KINDS,
    Advice,
    AlarmReport,
    Auction,
    ChainReport,
    ContactProbe,
    CoverageReport,
    DeploymentOrder,
    Envelope,
    EstimateReport,
    Goal,
    GoalReply,
    Intent,
    Layer,
    MessageBody,
    OperatorOrder,
    OrderReply,
    ProbeReply,
    RangeReply,
    ReliefReport,
    Steps,
    TagRanges,
    Topology,
    VoteRequest,
    body_key,
)
from protocol.messages.envelope import TRAFFIC
from protocol.messages.examples import BODY_EXAMPLES, EXAMPLES
from protocol.messages.layers import marks_of
from protocol.messages.traffic import PROGRAMS_S
from protocol.messages.wire_types import InLayers

DIALECT: Final = "https://json-schema.org/draft/2020-12/schema"

_PERSON: Final = "[/<person>]"

USUAL: Final = {
    "chain": "to learn whether the person is in contact, and over which links",
    "estimate": "to learn where the person is",
    "alarm": "to learn what is wrong",
    "state": "to learn where each robot is, and what it does",
    "order": "to tell the team what to do",
}
"""The kinds that a program usually needs, each with its purpose. The page begins with them."""

INTERNAL: Final = (
    "vote_request", "vote", "confirmation", "auction", "bid", "range_request", "range_reply", "range_digest",
    "range_base", "ledger", "map_patch", "map_observation",
)  # fmt: skip
"""The kinds that only peers need. The page lists no fields for these kinds; their schemas describe the fields."""

PAGE: Final = """\
# Messages

To watch a team or give it orders from your own program, you usually need only these five messages:

{usual}

A *peer* is the process of one team member: the base station, a robot, or the person, whose peer is named `agent`.
The base station and the robots elect one of them as the *leader*, which plans for
all. Each leader's term has a number, the *epoch*. In a network partition without an elected leader, one peer may plan
as the *acting leader*.

All that a peer publishes under `<team>/{version}` is JSON (encoding `application/json`).
To listen or to give an order you need zenoh and a JSON reader; [examples](../../../examples/README.md) do both.

A team with [credentials](../keys.md) accepts only signed messages. The signature travels as a zenoh attachment.

Your own messages, voice and pictures travel over the chain under [other zenoh keys](../data.md).
A program that drives a robot exchanges [its own messages](bodies.md) with that robot's peer.

## Subscribing

`mission` is the content of `runs/<name>/mission.json`. This program gets the whole team's messages, each once:

```python
config = zenoh.Config()
config.insert_json5("mode", '"client"')
config.insert_json5("scouting/multicast/enabled", "false")
config.insert_json5("connect/endpoints", json.dumps([one["endpoint"] for one in mission["roster"] if one["endpoint"]]))
with zenoh.open(config) as session:
    subscriber = session.declare_subscriber(f"{{mission['team']}}/{version}/**")
    for sample in subscriber:
        print(sample.key_expr, json.loads(sample.payload.to_bytes())["body"])
```

A zenoh client connects to the first peer that answers, and to another if that peer dies. It may miss or repeat some
messages during the change. Start it after the team, and leave `connect/timeout_ms` alone: with -1, a client waits for
the first endpoint for ever.

Where peers [relay messages](../radio.md#relaying), the mode of your zenoh session decides what you receive:

| mode | subscribe under | each message arrives | in a split team, you receive from |
|---|---|---|---|
| `client` | `<team>/{version}/` | once; some kinds at a [lower rate](#who-gets-what) | the partition you connect to |
| `peer` | `<team>/{own}/` | once, from its sender, at the full rate | each peer that you reach |
| `peer` | `<team>/{version}/` | from every peer that has it | each partition that you reach |

A zenoh session in the mode `peer` connects to every team member, which adds radio traffic.
Copies of a message have the
same `sender`, `incarnation` and `sequence`. Peers publish under `{own}` also where they do not relay.
A message there is signed as if its zenoh key had `{version}` instead.
[A zenoh router](../../guides/program.md#through-a-zenoh-router) uses these keys too.

## Zenoh keys

{keys}

`<team>`, `<peer>`, `<to>` and `<name>` are up to 32 lower-case letters, digits and `_`, a letter first; no peer is
called `{operator}`. Peers ignore a message whose `sender` is not the one in its key. A key that ends in `<to>`
addresses one peer; a subscriber to `<team>/{version}/**` receives these messages too. *Latest only*: each message
replaces the one before, so a slow reader may skip to the last.
The run's `mission.json` gives the values of rates such as `control_hz`.

The zenoh keys under `<team>/@peers1/` are internal to the team. A subscription to `<team>/**` does not match them.

## Who gets what

Where peers [relay messages](../radio.md#relaying), each kind goes only to the peers that need it. The table lists the
kinds by priority, so an overloaded link stops sending those of the last rows first. A person's calls for help have
the priority `emergency`, and their speech has the priority `voice`. Users' texts are sent before the messages of the
priority `reports`. Their channels of the kinds `latest` and `bulk` are sent last, in this order.

{audiences}

If your program subscribes to a kind of message, the peer that it is connected to requests that kind from the team.
Kinds of which only the latest message matters then arrive every {programs_s:g} s. Of other kinds, you get each message.

## Queries

A subscriber that joins late need not wait for repetitions. Every peer answers queries on its own keys with its latest
message of each of these kinds, if that is at most {stands_for:g} seconds old: {standing}.

```python
with zenoh.open(config) as session:  # as for subscribing
    for reply in session.get(f"{{mission['team']}}/{version}/**", target=zenoh.QueryTarget.ALL, timeout=1.0):
        print(reply.ok.key_expr, json.loads(reply.ok.payload.to_bytes())["body"])
```

The replies to a query are the original messages, with their keys, `incarnation` and `sequence`. Peers query in the same
way when they see another peer's liveliness token.

The map is published only once, and never changes: query `<team>/{version}/*/map` at any time.

## Envelope

Each payload is one envelope ([schema]({envelope}.schema.json)), at most {limit} bytes long.

{envelope_fields}

Messages can be lost or arrive twice, and messages of different kinds can arrive out of order.
To tell old from new, compare (`incarnation`, `sequence`) with the last message of the same sender *and kind*.

## Buildings

In a [building with storeys](../storeys.md), each position ends with the number of its *layer*: `[8.0, 9.0, 2]`. The
storeys count from 0 in the order in which they are listed, and the flights of stairs come after them. x and y are in
the frame that all storeys share. [map](#map) has the names of the storeys. In an `order` or a `goal`, the name of a
storey may stand for its number: `[8.0, 9.0, "second"]`. A position that you send without a layer is
on the storey that is listed first. On a single floor, no position has a layer.

Where a path passes between a storey and a flight of stairs, it has two points with the same x and y, and different
layer numbers. Draw no line between these points. Internally, peers lay all storeys and stairs out side by side in one
plane, 1009 m apart. `protocol.messages.decode` returns positions in that form, as (x + 1009 · layer, y).

## Bodies

The messages that only the team's own processes need have no table of fields here. Their schemas describe the fields.

{bodies}

## Parts of bodies

{parts}

## Types

{types}

## Versions

The `{version}` in the keys and `schema` in the envelope are the same version number.
It increases when a change would mislead an
older reader: when a field is removed, or changes its meaning. New kinds, and new fields with a default, come without a
new number. So ignore kinds and fields that you do not know, as the peers do, and subscribe to `{version}` only.
The peers make one exception: they refuse an [order](#order) with a misspelt field.

`make docs` writes this page from `protocol/messages/`: change it there.
"""


BODIES_PAGE: Final = """\
# Messages between a robot and its driver program

To move a robot with a program of your own, give the robot the driver `zenoh`, and exchange these messages with that
driver ([example](../drivers.md#a-program-in-any-language)).
A robot that is [the agent](../drivers.md#your-robot-as-the-agent) sends `pose`, `path` and `link`,
and gets `advice` and `storey`.
The program and the driver have their own connection. They publish plain JSON, without an envelope, under `{key}`.

{messages}

## Types

{types}

`make docs` writes this page from `protocol/messages/bodies.py`: change it there.
"""


def documents() -> dict[str, str]:
    """File name → text of everything that is published about the messages."""
    texts = {f"{kind}.schema.json": _schema(body) for kind, body in BODIES.items()}
    texts |= {f"body_{kind}.schema.json": _schema(message) for kind, message in BODY_MESSAGES.items()}
    texts["envelope.schema.json"] = _schema(Envelope)
    texts["README.md"] = _page()
    sections = "\n\n".join(map(_body_message, BODY_MESSAGES))
    types = _named_types(*BODY_MESSAGES.values())
    texts["bodies.md"] = BODIES_PAGE.format(
        key=body_key("<robot>", "<kind>"), messages=sections, types=_type_table(types)
    )
    return texts


def example_payloads() -> dict[str, bytes]:
    """Kind → an example of that kind, encoded as it is sent."""
    return {
        messages.kind_of(body): messages.encode(
            Envelope(sender=_speaker(body), incarnation=0, sequence=311, sent_at_s=1767225600.25, body=body)
        )
        for body in EXAMPLES
    }


def _speaker(body: MessageBody) -> str:
    match body:
        case Goal() | OperatorOrder():
            return "ada"
        case Intent() | GoalReply() | RangeReply() | TagRanges() | ProbeReply() | Steps():
            return "agent"
        case DeploymentOrder() | Advice() | ReliefReport() | CoverageReport() | ContactProbe():
            return "base"
        case VoteRequest() | Topology() | Auction() | EstimateReport() | ChainReport() | AlarmReport() | OrderReply():
            return "robot2"
        case _:
            return "robot1"


def _schema(struct: type[msgspec.Struct]) -> str:
    schema = {"$schema": DIALECT, **msgspec.json.schema(struct)}
    for name, definition in schema["$defs"].items():
        definition["description"] = as_markdown(definition["description"])
        part = _definitions()[name].value
        meanings = {field: meaning for field, _, meaning in _fields(part)}
        hints = get_type_hints(part, include_extras=True)
        if part.__struct_config__.array_like:
            contents = dict(zip(part.__struct_fields__, definition["prefixItems"], strict=True))
        else:
            contents = definition["properties"]
        for field, content in contents.items():
            _allow_layers(content, hints.get(field), Layer | str if name in ("OperatorOrder", "Goal") else Layer)
            if meanings.get(field):
                content["description"] = meanings[field]
    return json.dumps(schema, indent=2, ensure_ascii=False) + "\n"


def _allow_layers(schema: dict[str, Any], hint: Any, layer: Any) -> None:
    """Extend the schema of a field of the type ``hint``, so that each position in it may end with its layer."""
    parts = get_args(hint)
    if (marks := marks_of(hint)) is not None:
        schema["prefixItems"] += [msgspec.json.schema(layer)] * len(marks.groups)
        schema["maxItems"] += len(marks.groups)
    elif get_origin(hint) is Annotated:
        _allow_layers(schema, parts[0], layer)
    elif "anyOf" in schema:
        for option in schema["anyOf"]:
            if option.get("type") == "array":
                _allow_layers(option, parts[0], layer)
    elif "prefixItems" in schema:
        for item, part in zip(schema["prefixItems"], parts, strict=True):
            _allow_layers(item, part, layer)
    elif "items" in schema:
        _allow_layers(schema["items"], parts[0], layer)


def _audiences() -> str:
    """Return the table that says which peers receive each kind. Kinds with equal entries share a row."""
    rows: dict[tuple[str, str, str], list[str]] = {}
    for kind, one in sorted(TRAFFIC.items(), key=lambda entry: entry[1].urgency):
        others = f"every {one.others_s:g} s" if math.isfinite(one.others_s) else "never"
        rows.setdefault((one.urgency.name.lower(), one.audience.value, others), []).append(f"`{kind}`")
    lines = (f"| {urgency} | {', '.join(kinds)} | {who} | {others} |" for (urgency, who, others), kinds in rows.items())
    titles = "| priority | kinds of message | every message goes to | how often the other peers get one |"
    return "\n".join((titles, "|---|---|---|---|", *lines))


def _page() -> str:
    payloads = example_payloads()
    if lacking := sorted(BODIES.keys() - payloads.keys()):
        raise SystemExit(f"'{lacking[0]}' has no example; add one to EXAMPLES in protocol/messages/examples.py")

    kinds = {kind: BODIES[kind] for kind in (*USUAL, *BODIES)}
    rows: list[tuple[str, ...]] = []
    for kind, body in kinds.items():
        speaker = TRAFFIC[kind].speakers
        rate = TRAFFIC[kind].rate
        latest = "; latest only" if kind in PERIODIC_KINDS else ""
        rows.append((f"`{_key(kind)}`", speaker, f"{rate}{latest}", f"[{_first_sentence(body)}](#{kind})"))
    alive = keys.Address("<team>", "<peer>", keys.ALIVE).key
    rows.append(
        (
            f"`{alive}`",
            "every peer",
            "a liveliness token",
            "The token disappears when the peer exits, or 1 s after its link is cut",
        )
    )

    bodies = [
        f"### {kind}\n\n{as_markdown(inspect.getdoc(body) or '')} [Schema]({kind}.schema.json).\n\n"
        + ("" if kind in INTERNAL else f"{_field_table(body)}\n\n")
        + f"`{_key(kind).removesuffix(_PERSON)}`\n\n```json\n{_readable(payloads[kind])}\n```"
        for kind, body in kinds.items()
    ]

    types = _named_types(Envelope, *(body for kind, body in BODIES.items() if kind not in INTERNAL))
    parts = [
        f"### {part.__name__}\n\n{as_markdown(inspect.getdoc(part) or '')}\n\n{_field_table(part)}"
        for part in (_definitions()[name].value for name in types)
        if _is_struct(part)
    ]

    usual = [(f"[{kind}](#{kind})", use, f"`{_key(kind)}`") for kind, use in USUAL.items()]
    return PAGE.format(
        usual=markdown_table(("message", "use it", "key"), usual),
        audiences=_audiences(),
        programs_s=PROGRAMS_S,
        keys=markdown_table(("key", "publisher", "rate", "content"), rows),
        operator=keys.OPERATOR,
        version=keys.VERSION,
        own=keys.OWN,
        standing=", ".join(f"`{kind}`" for kind in BODIES if kind in messages.STANDING_KINDS),
        stands_for=messages.STANDS_FOR_S,
        envelope="envelope",
        limit=f"{messages.MAXIMUM_PAYLOAD_BYTES:,}",
        envelope_fields=_field_table(Envelope),
        bodies="\n\n".join(bodies),
        parts="\n\n".join(parts),
        types=_type_table(types),
    )


def _body_message(kind: str) -> str:
    message = BODY_MESSAGES[kind]
    return (
        f"## {kind}\n\n{as_markdown(inspect.getdoc(message) or '')} [Schema](body_{kind}.schema.json).\n\n"
        f"{_field_table(message)}\n\n`{body_key('<robot>', kind)}`\n\n"
        f"```json\n{_readable(msgspec.json.encode(BODY_EXAMPLES[kind]))}\n```"
    )


def _key(kind: str) -> str:
    if kind in OPERATORS_KINDS:
        return keys.Address("<team>", "<name>", kind, operator=True).key
    key = keys.Address("<team>", "<peer>", kind, to="<to>" if kind in keys.ADDRESSED_KINDS else "").key
    return f"{key}{_PERSON}" if kind in keys.PERSONAL_KINDS else key


def _field_table(struct: type[msgspec.Struct]) -> str:
    rows: list[tuple[str, ...]] = [(f"`{name}`", kind, text) for name, kind, text in _fields(struct)]
    return markdown_table(("field", "type", "meaning"), rows)


def _fields(struct: type[msgspec.Struct]) -> Iterator[tuple[str, str, str]]:
    """Yield name, type and meaning of each field. The struct's own fields come before inherited fields."""
    for part in struct.__mro__[: struct.__mro__.index(msgspec.Struct)]:
        for name, statement, docstring in declared_fields(part):
            if name in struct.__struct_fields__:
                yield name, _type(statement.annotation) + _default(statement.value), as_markdown(docstring)


def _default(value: ast.expr | None) -> str:
    """Describe the default of a field in words. The text is empty for a required field."""
    if value is None:
        return ""
    return "; may be left out" if ast.unparse(value) == "msgspec.UNSET" else f"; `{_json(value)}` if left out"


class Definition(NamedTuple):
    """A struct, an alias or a constant in the files of the messages."""

    value: Any
    alias_of: ast.expr | None = None
    meaning: str = ""


@cache
def _definitions() -> dict[str, Definition]:
    """Return every struct, alias and constant that the annotation of a field can name, by its name."""
    found: dict[str, Definition] = {}
    for file in pkgutil.iter_modules(messages.__path__, f"{messages.__name__}."):
        module = import_module(file.name)
        found |= {name: Definition(value) for name, value in vars(module).items() if name not in found}
        for statement, after in itertools.pairwise([*ast.parse(inspect.getsource(module)).body, ast.Pass()]):
            match statement:
                case ast.AnnAssign(target=ast.Name(id=name), annotation=ast.Name(id="TypeAlias"), value=alias_of):
                    found[name] = Definition(getattr(module, name), alias_of, as_markdown(docstring_in(after)))
    return found


def _is_struct(value: object) -> bool:
    return isinstance(value, type) and issubclass(value, msgspec.Struct)


def _named_types(*structs: type[msgspec.Struct]) -> list[str]:
    """Return the names of all structs and aliases that the fields of these structs use, directly or indirectly."""
    names: list[str] = []
    texts = [kind for struct in structs for _, kind, _ in _fields(struct)]
    while texts:
        for name in re.findall(r"\b[A-Z]\w+", re.sub(r"`[^`]*`", "", texts.pop())):
            if name not in names:
                names.append(name)
                value, alias_of, _ = _definitions()[name]
                texts += [_type(alias_of)] if alias_of else [kind for _, kind, _ in _fields(value)]
    return sorted(names)


def _type_table(names: list[str]) -> str:
    rows: list[tuple[str, ...]] = []
    for name in names:
        _, alias_of, meaning = _definitions()[name]
        if alias_of:
            rows.append((f"`{name}`", _type(alias_of), meaning))
    return markdown_table(("type", "JSON value", "meaning"), rows)


def _type(annotation: ast.expr) -> str:
    """An annotation in words, with its limits as numbers."""
    match annotation:
        case ast.BinOp(left=left, right=ast.Attribute(attr="UnsetType")):
            return _type(left)
        case ast.BinOp(left=left, right=right):
            return f"{_type(left)} or {_type(right)}"
        case ast.Subscript(slice=ast.Tuple(elts=[kind, ast.Call(func=ast.Name(id="InLayers"), args=arguments)])):
            layers = ", Layer" * len(InLayers(*map(ast.literal_eval, arguments)).groups)
            return f"{_type(kind)}; in a building {_type(kind).removesuffix(']')}{layers}]"
        case ast.Subscript(value=ast.Name(id="Annotated"), slice=ast.Tuple(elts=[kind, ast.Call(keywords=limits)])):
            return f"{_type(kind)} ({', '.join(map(_limit, limits))})"
        case ast.Subscript(value=ast.Name(id="Literal"), slice=choices):
            values = choices.elts if isinstance(choices, ast.Tuple) else [choices]
            return " or ".join(f"`{_json(value)}`" for value in values)
        case ast.Subscript(value=ast.Name(id="tuple"), slice=ast.Tuple(elts=[kind, ast.Constant()])):
            return f"list of {_type(kind)}"
        case ast.Subscript(value=ast.Name(id="tuple"), slice=ast.Tuple(elts=kinds)):
            return f"[{', '.join(map(_type, kinds))}]"
    words = {"float": "number", "int": "integer", "bool": "boolean", "str": "string", "None": "null"}
    name = ast.unparse(annotation)
    return "one of the bodies" if name == "AnyBody" else words.get(name, name)


def _limit(limit: ast.keyword) -> str:
    """A limit in words: ``le=2**10`` is at most 1,024."""
    constants = {name: definition.value for name, definition in _definitions().items()}
    value = eval(ast.unparse(limit.value), constants)  # the text is from the package's own source
    if limit.arg == "pattern":
        return f"matching `{value}`".replace("|", "\\|")
    words = {"ge": "at least", "gt": "above", "le": "at most", "min_length": "at least", "max_length": "at most"}
    return f"{words[str(limit.arg)]} {value:,}".removesuffix(".0")


def _readable(payload: bytes) -> str:
    """Indented JSON, with lists of numbers or names on one line."""
    text = msgspec.json.format(payload, indent=2).decode()
    return re.sub(r"\[\s+((?:[^\s,\[{]+,\s+)*[^\s,\[{]+)\s+\]", _on_one_line, text)


def _on_one_line(found: re.Match[str]) -> str:
    return f"[{' '.join(found[1].split())}]"


def _json(value: ast.expr) -> str:
    default: Any = _definitions()[value.id].value if isinstance(value, ast.Name) else ast.literal_eval(value)
    return json.dumps(default)


def _first_sentence(body: type[MessageBody]) -> str:
    return as_markdown(inspect.getdoc(body) or "").split(". ")[0].rstrip(".")


def main(arguments: list[str]) -> int:
    """Write the documents into a folder, which is made if need be."""
    if len(arguments) != 1:
        print("usage: python -m protocol.schemas FOLDER", file=sys.stderr)
        return 2
    folder = Path(arguments[0])
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in documents().items():
        (folder / name).write_text(text, encoding="utf-8")
    print(f"{folder}: {len(documents())} files about the messages")
    return 0


if __name__ == "__main__":
    raise SystemExit(main(sys.argv[1:]))
