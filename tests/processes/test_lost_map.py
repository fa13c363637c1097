"""The map is published only once, so a listener must not depend on a single answer."""

from __future__ import annotations

from contextlib import ExitStack

import pytest
import zenoh

from protocol.buses import zenoh_bus
from protocol.buses.bus import Received
from protocol.buses.zenoh_settings import free_endpoints, open_session
from tests.processes.listening_sessions import TEAM, join

pytestmark = pytest.mark.processes


def test_a_map_that_was_lost_is_asked_for_again(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(zenoh_bus, "ANSWER_WITHIN_S", 0.2)
    endpoints = free_endpoints(1)
    key = f"{TEAM}/v1/base/map"
    questions = []

    def answer_all_but_the_first_two(query: zenoh.Query) -> None:
        questions.append(str(query.key_expr))
        with query:
            if len(questions) > 2:
                query.reply(key, b"{}")

    with ExitStack() as stack:
        base = stack.enter_context(open_session(endpoints[0], []))
        base.declare_queryable(key, answer_all_but_the_first_two)
        stack.enter_context(base.liveliness().declare_token(f"{TEAM}/v1/base/alive"))
        _, ear = join(stack, "console", endpoints, None, kinds={"map"})
        ear.wait_for(Received(key, b"{}"))
