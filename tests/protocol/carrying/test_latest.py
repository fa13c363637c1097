"""Channels that carry only the newest message: a camera and its commands, over two relays."""

from __future__ import annotations

import math
from itertools import pairwise
from random import Random

import numpy as np
import pytest

from protocol.carrying.channels import BULK_BIT_S, LONGEST_BYTES, STALE_S
from protocol.carrying.latest import MOST_UNFINISHED, LatestInflow
from protocol.carrying.packets import Datum, LatestPiece, decode_packet
from tests.protocol.carrying.carrying_team import Row
from tests.protocol.relaying.relay_team import RelayTeam

CHANNELS = {"camera": "latest", "drive": "latest", "logs": "bulk"}


def make_row(**settings):
    return Row(2, channels=CHANNELS, **settings)


def film(row, length, period_s, seconds):
    """Send pictures, and a command at the same times. Returns the number of pictures."""
    count = round(seconds / period_s)
    for _ in range(count):
        row.put("agent", "camera", bytes(length))
        row.put("base", "drive", b"ahead")
        row.run(period_s)
    return count


def ages_s(row, name, channel):
    return [at_s - datum.taken_s for at_s, datum in row.arrived[name] if datum.channel == channel]


def pieces_from(row, name):
    cargoes = (decode_packet(packet).cargo for sender, _, packet in row.handovers if sender == name)
    return [cargo for cargo in cargoes if isinstance(cargo, LatestPiece)]


@pytest.mark.long
@pytest.mark.parametrize("seed", range(6))
def test_what_arrives_is_whole_young_and_newer_than_all_before_whatever_links_and_senders_do(seed):
    row = make_row(faults=0.02 * (1 + seed % 3), seed=seed, bit_s=5e6)
    chance = Random(seed)
    whole = set(row.up)
    sent = {"base": {}, "agent": {}}
    for step in range(200):
        for name, numbers in sent.items():
            payload = bytes([step]) + chance.randbytes(chance.choice((0, 40, 7999, 8000, 20_000, 50_000)))
            numbers[payload] = step, row.time.now_s
            row.put(name, "camera", payload)
        if step in (60, 100):  # a break of some seconds, which the peers notice only in even runs
            row.up = whole - {frozenset(chance.choice(row.planned))} if step == 60 else whole
            row.known = whole if seed % 2 else row.up
        row.run(0.2 * chance.random())
        if step % 45 == 44:
            row.restart(chance.choice(row.names))
            row.arrived["restarts"].append(row.time.now_s)
    row.faults = 0.0
    row.run(STALE_S)
    for name, numbers in sent.items():
        numbers[b"last"] = math.inf, row.time.now_s
        row.put(name, "camera", b"last")
    row.run(2.0)
    for name, other in (("base", "agent"), ("agent", "base")):
        arrived = [(at_s, *sent[name][datum.payload]) for at_s, datum in row.arrived[other]]
        assert max(at_s - sent_s for at_s, _, sent_s in arrived) <= STALE_S
        for (before_s, earlier, _), (at_s, later, _) in pairwise(arrived):
            assert earlier < later or any(before_s <= one_s <= at_s for one_s in row.arrived["restarts"])
        assert {step // 50 for _, step, _ in arrived[:-1]} >= {0, 2, 3}, "messages arrive before and after the break"
        assert row.got(other, "camera")[-1] == b"last"
        assert row.capacity[name].waiting_bytes == {}
    handed = len(pieces_from(row, "agent"))
    row.run(3.0)
    assert len(pieces_from(row, "agent")) == handed, "nothing stale is repeated"


@pytest.mark.parametrize("seed", range(3))
def test_a_begun_picture_is_finished_although_every_tenth_packet_is_lost_on_the_way(seed):
    row = make_row(faults=0.018, seed=seed)  # each of three links loses that share, and damages as much
    film(row, 20_000, 0.2, 10.0)
    row.run(STALE_S)
    pieces = pieces_from(row, "agent")
    begun_s = {one.datum.taken_s for one in pieces}
    arrived_s = [datum.taken_s for _, datum in row.arrived["base"]]
    assert len(pieces) > 3 * len(begun_s), "pieces were repeated"
    assert len(arrived_s) >= 0.9 * len(begun_s)  # a newer picture can overtake one that lacks a piece
    assert not row.receipts["agent"]


@pytest.mark.long
@pytest.mark.parametrize(
    ("length", "period_s", "least_hz", "longest_pause_s"),
    [(20_000, 0.2, 1.5, 3.5), (7_000, 0.2, 3.0, 1.5), (40, 0.1, 6.5, 0.7)],
)
def test_messages_go_on_arriving_while_nearly_a_third_of_the_packets_is_lost(
    length, period_s, least_hz, longest_pause_s
):
    """The figures of docs/reference/data.md. A loss shrinks the window to one piece, so long messages suffer most."""
    count = 0
    seeds = range(3)
    lasts_s = 30.0
    for seed in seeds:
        row = make_row(faults=0.06, seed=seed, bit_s=5e6)  # 1 - 0.94 ** 6 is 31 %
        for _ in range(round(lasts_s / period_s)):
            row.put("agent", "camera", bytes(length))
            row.run(period_s)
        arrived_s = [at_s for at_s, _ in row.arrived["base"]]
        assert np.diff([0.0, *arrived_s, lasts_s]).max() < longest_pause_s
        count += len(arrived_s)
    assert count >= least_hz * lasts_s * len(seeds)


@pytest.mark.parametrize("lost", range(3))
def test_only_the_lost_piece_is_repeated(lost):
    row = make_row()
    picture = Random(0).randbytes(20_000)
    send = row._send
    drops = [lost]

    def send_or_drop(name, handover):
        if name == "robot1" and getattr(decode_packet(handover.payload).cargo, "index", None) in drops:
            drops.clear()
        else:
            send(name, handover)

    row._send = send_or_drop
    row.put("agent", "camera", picture)
    row.run(2.0)
    assert row.got("base", "camera") == [picture]
    assert sorted(piece.index for piece in pieces_from(row, "agent")) == sorted([0, 1, 2, lost])
    assert not row.receipts["agent"]


def test_a_camera_that_is_too_fast_gets_whole_pictures_through_and_builds_no_queue():
    row = make_row(bit_s=2e6)
    film(row, 30_000, 1.0 / 30.0, 6.0)  # 7.2 Mbit/s
    begun = {piece.number for piece in pieces_from(row, "agent")}
    assert len(row.got("base", "camera")) >= max(len(begun) - 2, 20), "each begun picture is finished"
    assert max(ages_s(row, "base", "camera")) < 0.6
    assert np.percentile([waited_s for _, waited_s in row.queued_s], 95) < 0.03 + 8 * 8150 / row.bit_s, "as with bulk"


def test_a_lost_command_is_repeated_only_while_it_is_the_newest():
    row = make_row()
    whole = row.up
    row.up = set()
    for command in (b"ahead", b"left", b"stop"):
        row.put("base", "drive", command)
        row.run(0.05)
    row.up = whole
    row.run(2.0)
    assert row.got("agent", "drive") == [b"stop"]
    assert [piece.datum.payload for piece in pieces_from(row, "base")] == [b"ahead", b"left", b"stop", b"stop"]


@pytest.mark.parametrize(("is_noticed", "says"), [(True, "no route to agent"), (False, "agent has confirmed neither")])
def test_no_command_outlasts_a_break_and_its_sender_is_told_once_a_second(is_noticed, says):
    row = make_row()
    whole = row.up
    row.up = set()
    row.known = row.up if is_noticed else whole
    film(row, 10, 0.1, 5.0)
    row.run(STALE_S + 0.01)
    row.up = row.known = whole
    row.run(2.0)
    assert not row.arrived["agent"]
    assert [(one.state, says in one.reason) for one in row.receipts["base"]] == [("refused", True)] * 5


@pytest.mark.parametrize("length", [7_000, 20_000])
def test_a_chain_that_is_too_slow_for_one_picture_gets_no_growing_queue(length):
    row = make_row(bit_s=100e3)
    film(row, length, 0.2, 30.0)
    assert not row.got("base", "camera")
    assert "send shorter messages" in row.receipts["agent"][-1].reason
    assert max(waited_s for at_s, waited_s in row.queued_s if at_s > 20.0) < STALE_S


def test_pictures_go_before_bulk_and_commands_wait_for_neither():
    row = make_row(bit_s=4e6)
    for name in ("agent", "base"):
        row.put(name, "logs", bytes(500_000))
    count = film(row, 20_000, 0.2, 6.0)
    assert len(row.got("base", "camera")) == len(row.got("agent", "drive")) == count
    assert max(ages_s(row, "base", "camera")) < 0.3
    assert max(ages_s(row, "agent", "drive")) < 0.1
    assert row.got("base", "logs") == row.got("agent", "logs") == [bytes(500_000)]


def test_the_longest_message_arrives_the_rate_is_limited_and_a_longer_one_is_refused():
    row = make_row(bit_s=100e6)
    longest = LONGEST_BYTES["latest"]
    film(row, longest, 0.1, 4.0)
    assert 0.8 * BULK_BIT_S < 8 * longest * len(row.got("base", "camera")) / 4.0 <= BULK_BIT_S
    row.put("agent", "camera", bytes(longest + 1))
    assert [receipt.reason for receipt in row.receipts["agent"]] == [
        "it has 200001 bytes, and latest allows 200000; send a smaller one, such as a picture of lower quality"
    ]


def test_a_receiver_forgets_old_beginnings_and_ignores_malformed_pieces():
    inflow = LatestInflow(0)
    datum = Datum("agent", "camera", b"x")
    for number in range(1, MOST_UNFINISHED + 2):
        inflow.take(LatestPiece(0, number, 0, 2, datum), 0.0)
    assert inflow.take(LatestPiece(0, 1, 1, 2, datum), 0.0) is None
    assert inflow.take(LatestPiece(0, 2, 2, 2, datum), 0.0) is None
    assert inflow.take(LatestPiece(0, 2, 1, 2, Datum("agent", "camera", bytes(8001))), 0.0) is None
    assert inflow.take(LatestPiece(0, 2, 1, 2, datum), 0.0).payload == b"xx"


def test_a_link_sends_the_newest_messages_after_voice_and_all_of_the_team_and_before_bulk():
    team = RelayTeam(2, bit_s=6e6)
    team.run(2.0)
    team.news.clear()
    for lane, length in (("bulk", 8001), ("latest", 8000)):
        team.carry("agent", "base", lane, length)
    team.say("agent", "heartbeat")
    team.say("agent", "addresses")
    team.carry("agent", "base", "voice", 50)
    team.run(0.5)
    order = [one.key.rpartition("/")[2] if hasattr(one, "key") else len(one.payload) for _, one in team.news["base"]]
    assert order == [50, "heartbeat", "addresses", 8000, 8001]
