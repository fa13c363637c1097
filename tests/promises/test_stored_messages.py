"""The messages that earlier commits wrote are read with all their values: recordings and logs hold them."""

from __future__ import annotations

import json

import pytest

from protocol.messages import decode, encode
from tests.promises.commits import FOLDERS
from tests.promises.stored_json import without_news

MESSAGES = [
    pytest.param(line, id=f"{commit}-{json.loads(line)['body']['kind']}")
    for commit, folder in FOLDERS.items()
    for line in (folder / "messages.jsonl").read_bytes().splitlines()
]


@pytest.mark.parametrize("line", MESSAGES)
def test_a_message_of_each_kind_comes_back_whole(line: bytes) -> None:
    earlier = json.loads(line)
    assert without_news(json.loads(encode(decode(line))), earlier) == earlier
