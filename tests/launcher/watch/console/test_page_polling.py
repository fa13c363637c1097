"""A connection over plain requests loses nothing, doubles nothing, and ends when its page is gone."""

from __future__ import annotations

import asyncio
import base64
import json

from launcher.watch.console import page_polling


def parts(*messages):
    text = base64.b64encode(json.dumps(messages).encode()).decode()
    return {f"Sightline-Part-{index}": text[start : start + 10] for index, start in enumerate(range(0, len(text), 10))}


def test_messages_pass_once_and_in_order_until_the_page_is_gone(monkeypatch):
    async def trial():
        gone = asyncio.Event()

        async def echo(connection):
            async for message in connection:
                is_text = isinstance(message, str)
                await connection.send(message.encode() if is_text else message, text=is_text)
            gone.set()

        polls = page_polling.Polls(echo)
        page = json.loads(await polls.answer("poll/open", {}))
        assert await polls.answer(f"poll/{page}/up/0", parts("tü", "bAAE="))
        assert await polls.answer(f"poll/{page}/up/0", parts("tü")) is None, "a repeated request"
        assert await polls.answer(f"poll/{page}/up/1", {"Sightline-Part-0": "?"}) is None
        assert await polls.answer("poll/other/down", {}) is None
        monkeypatch.setattr(page_polling, "GONE_S", 0.01)
        assert json.loads(await polls.answer(f"poll/{page}/down", {})) == ["tü", "bAAE="]
        await gone.wait()
        await polls.close()
        assert await polls.answer(f"poll/{page}/down", {}) is None

    asyncio.run(trial())
