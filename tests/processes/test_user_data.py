"""Programs without Sightline beside a live team, whose person stands round two corners; and TAK."""

from __future__ import annotations

import json
import re
import socket
import subprocess
import sys
from random import Random
from xml.etree.ElementTree import fromstring

import pytest
import zenoh

from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT

pytestmark = pytest.mark.processes

SNAKE = {"outer": [[0, 0], [8, 0], [8, 8], [0, 8], [0, 5], [5, 5], [5, 3], [0, 3]]}
SCENARIO = """\
name = "talk"
map = "snake.json"
duration_s = 120
[base]
position = [1.0, 1.5]
[agent]
start = [1.0, 6.5]
behaviour = "goals"
[robots]
starts = [[6.5, 1.5], [6.5, 6.5]]
[radio]
model = "sight"
[channels]
pictures = "bulk"
camera = "latest"
[anchor]
latitude_deg = 39.9522
longitude_deg = -75.1904
"""


@pytest.fixture(scope="module")
def run(tmp_path_factory):
    folder = tmp_path_factory.mktemp("talk")
    (folder / "snake.json").write_text(json.dumps(SNAKE))
    (folder / "talk.toml").write_text(SCENARIO)
    with started([*SIGHTLINE, "run", "talk.toml"], folder, environment_of(ROOT)) as run:
        yield run


def program_at(run, peer):
    config = zenoh.Config()
    config.insert_json5("scouting/multicast/enabled", "false")
    config.insert_json5("listen/endpoints", "[]")
    endpoints = [entry["endpoint"] for entry in run.mission["roster"] if entry["name"] == peer]
    config.insert_json5("connect/endpoints", json.dumps(endpoints))
    return zenoh.open(config)


@pytest.mark.long
def test_texts_a_picture_and_tak(run, tmp_path):
    with program_at(run, "base") as base, program_at(run, "agent") as person:
        at_base, at_person = (
            session.declare_subscriber("talk/data/**", allowed_origin=zenoh.Locality.REMOTE)
            for session in (base, person)
        )
        receipts = person.declare_subscriber("talk/receipt/ada/*")
        capacities = person.declare_subscriber("talk/capacity/agent")
        route = []
        while not route:
            route = json.loads(capacities.recv().payload.to_bytes())["route"]
        assert (route[0], route[-1], len(route) > 2) == ("agent", "base", True)
        with base.declare_subscriber("talk/capacity/base") as linked:
            linked.recv()
        texts = [f"<i>{number}</i> ü" for number in range(60)]
        for text in texts:
            person.put("talk/data/ada/text", text, encoding="text/plain")
        person.put("talk/data/ada/video", b"")
        base.put("talk/data/base/text", "Come out.")
        arrived = [at_base.recv() for _ in texts]
        assert [sample.payload.to_string() for sample in arrived] == texts
        assert {(str(sample.key_expr), str(sample.encoding)) for sample in arrived} == {
            ("talk/data/ada/text", "text/plain")
        }
        assert at_person.recv().payload.to_string() == "Come out."
        states = [json.loads(receipts.recv().payload.to_bytes())["state"] for _ in range(121)]
        assert sorted(states) == ["accepted"] * 60 + ["delivered"] * 60 + ["refused"]

        picture = tmp_path / "photo.jpg"
        picture.write_bytes(Random(0).randbytes(200_000))
        command = [sys.executable, ROOT / "examples" / "send_picture.py", run.folder / "mission.json", picture]
        assert subprocess.check_output(command, text=True, timeout=60).split() == ["accepted", "delivered"]
        assert at_base.recv().payload.to_bytes() == picture.read_bytes()
        for sender, receiver, name in ((person, at_base, "agent"), (base, at_person, "base")):
            sender.put(f"talk/data/{name}/camera", frame := Random(name).randbytes(20_000), encoding="image/jpeg")
            assert ((sample := receiver.recv()).payload.to_bytes(), str(sample.encoding)) == (frame, "image/jpeg")
        assert at_base.try_recv() is None, "nothing comes twice"

        kill = [*SIGHTLINE, "fault", str(run.folder), "kill", "base", "--for", "1"]
        subprocess.run(kill, env=environment_of(ROOT), check=True, capture_output=True)
        person.put("talk/data/ada/mayday", "Help!")
        assert at_base.recv().payload.to_string() == "Help!", "the program has had time to dial again"

    with socket.create_server(("127.0.0.1", 0)) as listener:
        command = [*SIGHTLINE, "tak", str(run.folder), "--to", f"tcp://127.0.0.1:{listener.getsockname()[1]}"]
        with subprocess.Popen(command, env=environment_of(ROOT), stdout=subprocess.DEVNULL) as tak:
            try:
                events = [read_events(listener) for _ in range(2)][-1]  # it connects again
            finally:
                tak.terminate()
    chat = [events.pop(uid).findtext("detail/remarks") for uid in list(events) if uid.startswith("GeoChat.")]
    assert sorted(chat) == sorted([*texts, "Come out.", "MAYDAY: Help!"]), "a new connection gets each text once"
    names = "agent", "agent-9-1-1", "base", "chain", "robot1", "robot2"
    assert sorted(events) == [f"sightline.talk.{name}" for name in names]
    assert events["sightline.talk.agent-9-1-1"].get("type") == "b-a-o-tbl"
    point = events["sightline.talk.agent"].find("point")
    assert (float(point.get("lat")) - 39.9522) * 111_034 == pytest.approx(6.5, abs=0.02)  # metres a degree there
    assert (float(point.get("lon")) + 75.1904) * 85_454 == pytest.approx(1.0, abs=0.02)
    assert len(events["sightline.talk.chain"].findall("detail/link")) >= 3


def read_events(listener):
    """The latest events of one connection, once it has had the last text, and the chain with the person in contact."""
    listener.settimeout(60.0)
    connection = listener.accept()[0]
    stream = b""
    with connection:
        while not all(re.search(one + rb".*</event>", stream) for one in (b"chain: IN CONTACT", b"MAYDAY: Help!")):
            stream += (received := connection.recv(1 << 16))
            assert received
    return {event.get("uid"): event for event in map(fromstring, re.findall(rb"<event .*?</event>", stream))}


@pytest.mark.long
@pytest.mark.parametrize(
    ("address", "says"), [("239.2.3.1", "write tcp://HOST:PORT"), ("tcp://127.0.0.1:{port}", "cannot connect")]
)
def test_tak_refuses_a_bad_address_in_a_sentence(run, address, says):
    with socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        command = [*SIGHTLINE, "tak", str(run.folder), "--to", address.format(port=closed.getsockname()[1])]
        done = subprocess.run(command, env=environment_of(ROOT), capture_output=True, text=True, check=False)
    assert (done.returncode, says in done.stderr, done.stderr.count("\n")) == (2, True, 1)
