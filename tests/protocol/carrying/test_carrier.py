"""Users' data over a row of five relays: what arrives, when, and what the sender is told."""

from __future__ import annotations

import hashlib
from itertools import pairwise
from random import Random

import numpy as np
import pytest

from protocol.carrying import channels
from protocol.carrying.carrier import PROBE_BYTES, Carrier
from protocol.carrying.packets import Sound, decode_packet
from protocol.carrying.routes import KnownLinks
from tests.protocol.carrying.carrying_team import Row


@pytest.mark.long
@pytest.mark.parametrize("seed", range(4))
def test_texts_arrive_once_and_in_order_whatever_links_and_processes_do(seed):
    row = Row(faults=0.04, seed=seed)
    chance = Random(seed)
    sent = {"base": [], "agent": []}
    whole = set(row.up)
    for step in range(120):
        for name, texts in sent.items():
            texts.append(f"{name} {step} ü".encode())
            row.put(name, "text", texts[-1])
        if step in (20, 80):  # a break of 30 s, which the peers notice only in even runs
            row.up = whole - {frozenset(chance.choice(row.planned))} if step == 20 else whole
            row.known = whole if seed % 2 else row.up
        row.run(0.012 * chance.random())  # packets are under way
        if chance.random() < 0.1:
            row.restart(chance.choice(row.names))
        row.run(0.5)
    row.run(20.0)
    for name, other in (("base", "agent"), ("agent", "base")):
        assert row.got(other, "text") == sent[name]
        delivered = [receipt.digest for receipt in row.receipts[name] if receipt.state == "delivered"]
        assert delivered == [hashlib.sha256(text).hexdigest()[:16] for text in sent[name]]
        assert {text.state for text in row.carriers[name].past_texts} == {"delivered", "received"}


@pytest.mark.parametrize("channel", ["mayday", "text"])
def test_a_text_keeps_the_time_of_its_writing_unless_that_is_impossible(channel):
    row = Row(1)
    for stated in ("4.2", "3.0", "99.0", "nan"):
        row.run(10.0)
        row.put("agent", channel, b"help", encoding=f"text/plain;at_s={stated}")
    row.run(1.0)
    for end, state in (("agent", "delivered"), ("base", "received")):
        texts = row.carriers[end].past_texts
        assert [text.at_s for text in texts] == pytest.approx([4.2, 4.3, 30.0, 40.0])
        assert {text.state for text in texts} == {state}


def test_a_peer_that_has_lost_its_disk_is_heard_again():
    row = Row(1)
    for name in ("agent", "base", "agent"):
        row.put("agent", "text", name.encode())
        row.run(1.0)
        row.kept[name] = b"damaged"
        row.restart(name)
    row.put("agent", "text", b"last")
    row.run(1.0)
    assert row.got("base", "text") == [b"agent", b"base", b"agent", b"last"]


@pytest.mark.parametrize("seed", range(3))
def test_bulk_arrives_whole_over_bad_links_and_at_a_receiver_that_restarts(seed):
    row = Row(3, faults=0.02, seed=seed)
    chance = Random(seed)
    pictures = [chance.randbytes(length) for length in (300_000, 0, 8000, 8001, 40_000)]
    for picture in pictures:
        row.put("agent", "pictures", picture)
    row.run(0.3)
    assert not row.got("base", "pictures")
    row.restart("base")
    row.run(40.0)
    assert row.got("base", "pictures") == pictures


@pytest.mark.long
@pytest.mark.parametrize(("bit_s", "least_bit_s"), [(1e6, 0.6e6), (3e6, 2e6), (50e6, 3.6e6)])
def test_bulk_takes_what_is_left_and_builds_no_queue(bit_s, least_bit_s):
    row = Row(bit_s=bit_s)
    row.put("agent", "pictures", bytes(8_000_000))
    row.run(12.0)
    assert least_bit_s < row.capacity["agent"].at_least_bit_s <= min(1.1 * bit_s, channels.BULK_BIT_S)
    waits_s = [waited_s for at_s, waited_s in row.queued_s if at_s > 2.0]
    piece_s = 8 * 8150 / bit_s
    assert np.percentile(waits_s, 95) < 0.03 + piece_s, "what a vote would wait at a link"


def test_a_mayday_and_a_small_file_wait_behind_no_large_one():
    row = Row(bit_s=3e6)
    row.put("agent", "pictures", bytes(4_000_000))
    for _ in range(100):
        row.put("agent", "text", bytes(2000))
    row.put("agent", "logs", b"short")
    row.put("agent", "mayday", b"help")
    row.run(0.25)
    assert row.got("base", "mayday") == [b"help"]
    row.run(1.0)
    assert row.got("base", "logs") == [b"short"]


def test_voice_takes_one_path_and_what_is_late_or_repeated_is_dropped():
    row = Row()
    row.put("agent", "voice", b"a")
    row.run(0.1)
    sounds = [
        (one, other, packet) for one, other, packet in row.handovers if type(decode_packet(packet).cargo) is Sound
    ]
    assert [(one, other) for one, other, _ in sounds] == list(pairwise(reversed(row.names)))
    assert row.carriers["base"].hear(sounds[-1][2], row.time.now_s) == []
    row.bit_s = 4000.0
    row.put("agent", "voice", b"late")
    row.run(60.0)
    assert row.got("base", "voice") == [b"a"]


def test_the_capacity_names_the_route_and_is_nothing_in_a_break():
    row = Row(2)
    row.run(1.5)
    assert row.capacity["base"].route == ("base", "robot1", "robot2", "agent")
    assert row.capacity["base"].round_trip_s == pytest.approx(
        6 * 0.002 + 6 * 8 * (PROBE_BYTES + 100) / 2 / row.bit_s, rel=0.05
    )
    row.up = set()
    row.put("base", "text", b"hello")
    row.run(3.0)
    capacity = row.capacity["base"]
    assert (capacity.route, capacity.at_least_bit_s, capacity.waiting_bytes) == ((), 0, {"text": 5})


@pytest.mark.parametrize(
    ("sender", "channel", "lengths", "says"),
    [
        ("Ada L.", "text", [1], "is not a name"),
        ("ada", "video", [1], "use one of logs, mayday, pictures, text, voice, or declare it in [channels]"),
        ("ada", "text", [2001], "it has 2001 bytes, and text allows 2000"),
        ("ada", "voice", [4001], "voice allows 4000"),
        ("ada", "pictures", [8_000_001], "bulk allows 8000000"),
        ("ada", "text", [2000] * 126, "125 messages with 250000 bytes wait"),
        ("ada", "pictures", [1] * 1001, "1000 messages with 1000 bytes wait"),
        ("ada", "voice", [4000] * 5, "limited to 256 kbit/s"),
    ],
)
def test_the_sender_is_told_of_each_limit(sender, channel, lengths, says):
    row = Row(1)
    for length in lengths:
        row.put("agent", channel, bytes(length), sender)
    (refused,) = (receipt for receipt in row.receipts["agent"] if receipt.state == "refused")
    assert says in refused.reason


def test_nothing_is_taken_for_a_person_without_a_peer():
    (receipt,) = Carrier("base", 0, None, {}, lambda: KnownLinks({})).put("base", "text", b"hello", "", 0.0)
    assert (receipt.state, "device = true" in receipt.reason) == ("refused", True)


def test_a_robot_sends_to_the_base_station():
    row = Row(3)
    row.put("robot2", "pictures", b"door")
    row.run(0.5)
    assert [(datum.sender, datum.payload) for _, datum in row.arrived["base"]] == [("robot2", b"door")]
    assert not row.arrived["agent"]


def test_no_flood_of_texts_hides_a_mayday_from_a_program_that_comes_later():
    row = Row(1)
    row.put("agent", "mayday", b"help")
    for number in range(250):
        row.put("agent", "text", str(number).encode())
    row.run(2.0)
    assert [text.text for text in row.carriers["base"].past_texts] == ["help", *map(str, range(150, 250))]


def test_a_picture_whose_acknowledgement_is_lost_with_its_receiver_arrives_once():
    row = Row(1)
    row.put("agent", "pictures", b"door")
    while not row.got("base", "pictures"):
        row.run(0.0005)
    whole = row.up
    row.up = set()
    row.run(0.1)
    row.restart("base")
    row.up = whole
    row.run(2.0)
    assert row.got("base", "pictures") == [b"door"]
    assert [receipt.state for receipt in row.receipts["agent"]] == ["accepted", "delivered"]
