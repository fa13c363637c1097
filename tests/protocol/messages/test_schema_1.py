"""Messages as commit 6fd154e said them, one of each kind, are read, and said again with all that was in them."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from protocol.messages import BODIES, decode, encode
from tests.promises.stored_json import without_news

EARLIER: dict[str, dict[str, Any]] = json.loads(Path(__file__).with_name("schema_1.json").read_text(encoding="utf-8"))


@pytest.mark.parametrize("kind", EARLIER)
def test_a_message_of_schema_1_comes_back_whole(kind: str) -> None:
    earlier = EARLIER[kind]
    assert without_news(json.loads(encode(decode(json.dumps(earlier).encode()))), earlier) == earlier


def test_every_earlier_kind_is_still_there() -> None:
    assert EARLIER.keys() <= BODIES.keys()
