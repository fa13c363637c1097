"""Pages speak with a simulated team over a real server; strangers and slow pages do no harm."""

from __future__ import annotations

import asyncio
import json
from collections.abc import Awaitable, Callable
from http.client import HTTPConnection
from typing import Any

import pytest
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import InvalidStatus

from agents.mission import Remark
from agents.peer.composition import Casting
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.door import Door, open_door
from launcher.watch.console.frames import EndedFrame, MessagesFrame
from launcher.watch.console.player import Player
from launcher.watch.console.server import MOST_WAITING, ConsoleServer, OpenPage
from launcher.watch.console.simulated_film import SimulatedFilm
from planning.environment import Environment
from tests.missions import make_mission

ROOM = Environment([(0, 0), (6, 0), (6, 4), (0, 4)], name="<b>room</b>")

PATIENCE_S = 45.0


def serve(trial: Callable[[Door], Awaitable[None]]) -> None:
    """Run a trial beside the console of a simulated team."""
    mission = make_mission(
        (1.0, 1.0),
        (3.0, 2.0),
        [(2.0, 1.0), (1.0, 2.0)],
        keys="secret/folder",
        says=(Remark(at_s=1.0, text="hello"),),
        motion="steering",
    )
    team = SimulatedTeam(mission, Casting(mission, ROOM), lambda *_: None)
    player = Player(SimulatedFilm(mission, ROOM, team, 600.0))

    async def run() -> None:
        door, listener = open_door()
        ended = asyncio.Event()
        serving = asyncio.create_task(ConsoleServer(player, door).run(listener, ended, "That is all."))
        try:
            async with asyncio.timeout(PATIENCE_S):
                await trial(door)
        finally:
            ended.set()
            await serving

    asyncio.run(run())


async def ask(page: ClientConnection, number: int, **wanted: Any) -> dict[str, Any]:
    """Ask, and wait for the answer."""
    await page.send(json.dumps({"kind": "ask", "id": number, **wanted}))
    return await hear(page, lambda frame: frame["kind"] == "answer" and frame["id"] == number)


async def hear(page: ClientConnection, wanted: Callable[[dict[str, Any]], bool]) -> dict[str, Any]:
    """Wait for a frame."""
    while not wanted(frame := json.loads(await page.recv())):
        pass
    return frame


@pytest.mark.long
def test_a_page_sees_the_mission_and_the_team_obeys_it() -> None:
    async def trial(door: Door) -> None:
        async with connect(door.address.replace("http", "ws") + "feed", max_size=None) as page:
            first = json.loads(await page.recv())
            assert (first["kind"], first["source"]) == ("mission", "simulation")
            assert [peer["name"] for peer in first["mission"]["roster"]] == ["base", "agent", "robot1", "robot2"]
            assert "secret" not in json.dumps(first)
            assert (await hear(page, lambda frame: frame["kind"] == "map"))["map"]["name"] == ROOM.name
            await page.send('{"kind": "play", "speed": 10}')
            (line,) = (await hear(page, lambda frame: frame["kind"] == "texts"))["lines"]
            assert (line["sender"], line["text"], line["state"]) == ("agent", "hello", "received")

            answer = await ask(page, 7, order={"what": "go", "robot": "robot1", "place": [5.0, 3.0]})
            assert answer.pop("who").startswith("Confirmed by base") and answer.pop("doubt") is None
            assert answer.pop("order"), "the page finds the order's later confirmations by its id"
            assert answer == {"kind": "answer", "id": 7, "accepted": True, "text": "robot1 goes to 5.0, 3.0"}
            answer = await ask(page, 8, order={"what": "go", "robot": "robot1", "place": [50.0, 3.0]})
            assert not answer["accepted"]
            assert "no robot can reach (50.0, 3.0) m" in answer["text"]
            assert (await ask(page, 9, goal={"position": [3.0, 3.0]}))["accepted"]
            assert (await ask(page, 10, order={"what": "dance"}))["text"].startswith("invalid request")
            unknown = await ask(page, 11, fault={"action": "kill", "who": "robot7"})
            assert "no peer is called robot7" in unknown["text"]
            assert (await ask(page, 12, fault={"action": "kill", "who": "robot2"}))["text"] == "robot2 is killed"
            await hear(page, lambda frame: frame["kind"] == "peers" and "robot2" not in frame["up"])
            assert (await ask(page, 13, fault={"action": "start", "who": "robot2"}))["text"] == "robot2 was started"
            await hear(page, lambda frame: frame["kind"] == "peers" and "robot2" in frame["up"])

    serve(trial)


def test_strangers_get_nothing_and_pages_only_their_own_files() -> None:
    async def trial(door: Door) -> None:
        feed = door.address.replace("http", "ws") + "feed"
        for address, origin in ((feed, "http://example.org"), (feed.replace(door.secret, "guess"), None)):
            with pytest.raises(InvalidStatus) as refused:
                await connect(address, origin=origin)
            assert refused.value.response.status_code == 403

        def get(path: str) -> tuple[int, str]:
            connection = HTTPConnection(door.host, door.port, timeout=PATIENCE_S)
            connection.request("GET", path)
            answer = connection.getresponse()
            answer.read()
            connection.close()
            return answer.status, answer.headers.get("Content-Security-Policy", "")

        status, policy = await asyncio.to_thread(get, f"/{door.secret}/")
        assert status == 200
        assert "default-src 'none'" in policy
        wanted = {"/": 403, f"/{door.secret}/nothing.js": 404, f"/{door.secret}/../server.py": 404}
        assert {path: (await asyncio.to_thread(get, path))[0] for path in wanted} == wanted

    serve(trial)


def test_a_slow_page_misses_messages_but_nothing_that_is_said_once() -> None:
    class Stuck:
        """A connection that takes nothing."""

    page = OpenPage(Stuck())  # type: ignore[arg-type]
    ended = EndedFrame(text="over")
    page.put([(ended, b"over")])
    page.put([(MessagesFrame(time_s=float(number), messages=()), b"%d" % number) for number in range(1000)])
    waiting = [text for _, text in page._waiting]
    assert waiting == [b"over", *(b"%d" % number for number in range(1000 - MOST_WAITING, 1000))]
