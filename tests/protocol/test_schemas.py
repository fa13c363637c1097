"""What is published about the messages is true and up to date."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest

from protocol import schemas
from protocol.keys import parse
from protocol.messages import BODIES, Envelope, decode
from tests.places import ROOT
from tests.protocol.json_schema import conforms

PUBLISHED = ROOT / "docs" / "reference" / "messages"


@pytest.mark.long
def test_the_committed_documents_are_those_of_the_code() -> None:
    committed = {file.name: file.read_text(encoding="utf-8") for file in PUBLISHED.iterdir()}
    assert committed == schemas.documents(), "run `make docs` and commit the result"


def test_every_kind_has_a_valid_example() -> None:
    payloads = schemas.example_payloads()
    assert set(payloads) == set(BODIES)
    for kind, payload in payloads.items():
        assert decode(payload).kind == kind


@pytest.mark.long
def test_the_page_shows_messages_under_keys_that_are_theirs() -> None:
    page = schemas.documents()["README.md"]
    shown = re.findall(r"`(\S+)`\n\n```json\n(.*?)\n```", page, flags=re.DOTALL)
    assert len(shown) == len(BODIES)
    for key, text in shown:
        envelope = decode(text.encode())
        address = parse(key)
        assert address is not None
        assert address.kind == envelope.kind


def test_links_of_the_page_lead_somewhere() -> None:
    page = (PUBLISHED / "README.md").read_text(encoding="utf-8")
    for target in re.findall(r"\]\(([^)#]+)\)", page):
        assert (PUBLISHED / target).exists(), target


@pytest.mark.parametrize("kind", sorted(BODIES))
def test_examples_conform_to_the_published_schemas_and_damaged_ones_do_not(kind: str) -> None:
    content = json.loads(schemas.example_payloads()[kind])
    whole = json.loads((PUBLISHED / "envelope.schema.json").read_text(encoding="utf-8"))
    body = json.loads((PUBLISHED / f"{kind}.schema.json").read_text(encoding="utf-8"))
    assert conforms(content, whole, whole)
    assert conforms(content["body"], body, body)
    assert not conforms({**content, "sender": "No Name"}, whole, whole)
    for field in body["$defs"][BODIES[kind].__name__]["required"]:
        without = {name: value for name, value in content["body"].items() if name != field}
        assert not conforms(without, body, body)
        assert not conforms({**content, "body": without}, whole, whole)


@pytest.mark.long
def test_every_field_that_is_on_the_wire_is_described() -> None:
    documents = schemas.documents()
    for kind, struct in {"envelope": Envelope, **BODIES}.items():
        properties = json.loads(documents[f"{kind}.schema.json"])["$defs"][struct.__name__]["properties"]
        for field in struct.__struct_fields__:
            assert properties[field]["description"]
            assert kind in schemas.INTERNAL or f"| `{field}` |" in documents["README.md"]


@pytest.mark.parametrize("name", ["README.md", "bodies.md"])
def test_no_cell_of_a_page_is_empty(name: str) -> None:
    lines = (PUBLISHED / name).read_text(encoding="utf-8").splitlines()
    assert [line for line in lines if "|  |" in line] == []


@pytest.mark.parametrize("name", ["README.md", "bodies.md"])
def test_a_page_defines_every_type_that_it_names_and_gives_limits_as_numbers(name: str) -> None:
    page = (PUBLISHED / name).read_text(encoding="utf-8")
    kinds = " ".join(re.findall(r"^\| `\w+` \| (.*?) \| ", page, flags=re.MULTILINE))
    kinds = re.sub(r"`[^`]*`", "", kinds)
    defined = re.findall(r"^(?:### |\| `)([A-Z]\w+)", page, flags=re.MULTILINE)
    assert set(re.findall(r"\b[A-Z]\w+", kinds)) == set(defined)
    limits = re.findall(r"at (?:least|most) (.*?)(?:, |\))", kinds)
    assert limits
    assert [limit for limit in limits if not re.fullmatch(r"-?[\d,.]+", limit)] == []


def test_the_command_writes_them_and_says_how_it_is_used(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert schemas.main([str(tmp_path / "new")]) == 0
    assert {file.name for file in (tmp_path / "new").iterdir()} == set(schemas.documents())
    assert schemas.main([]) == 2
    assert "usage" in capsys.readouterr().err
