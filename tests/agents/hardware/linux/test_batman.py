"""The direct neighbours of a mesh, from a stand-in for ``batctl``."""

from random import Random
from statistics import mean

import pytest

from agents.hardware.linux.announcements import Announcements
from agents.hardware.linux.batman import BatmanNeighbours
from tests.agents.hardware.linux.stand_ins import Batctl

OWN, A, B = (f"02:00:00:00:00:0{last}" for last in "1ab")


@pytest.fixture
def batctl(tmp_path):
    return Batctl(tmp_path, OWN)


def test_a_neighbour_that_the_kernel_only_remembers_is_none_and_a_bad_row_spoils_only_itself(batctl, clock):
    mesh = BatmanNeighbours("robot1", batctl=str(batctl.program))
    told = []
    for clock.now_s in 0.0, 0.9, 1.8, 2.7:
        rows = {"neigh_address": A, "last_seen_msecs": 90_000}, {"neigh_address": B, "last_seen_msecs": -1}, None
        batctl.hear({A: clock.now_s % 1.0, B: 40.0 + clock.now_s}, *rows)
        told.append(mesh.neighbours())
    assert told == [None, None, None, {A: 1.0}]
    assert (mesh.addresses(), mesh.trouble()) == ((OWN,), "")
    batctl.set("complaint", "Error received: Operation not permitted\n")
    clock.now_s += 0.5
    assert mesh.neighbours() is None, "an empty table would say that no link is left"
    assert "give the peer CAP_NET_ADMIN" in mesh.trouble()


@pytest.mark.parametrize(
    ("file", "content", "options", "said"),
    [
        ("complaint", "", {"interface": "bat1"}, "bat1 is no batman-adv mesh; set the mesh up"),
        ("complaint", "", {"batctl": "/nowhere/batctl"}, "/nowhere/batctl is missing; install it"),
        ("complaint", "Error - no valid command or debug table specified: mesh_json", {}, "too old"),
        ("complaint", "Error - you must be root", {}, "install batctl 2024.4 or newer"),
        ("complaint", "Error - failed to connect to batadv", {}, "failed to connect to batadv; check the mesh"),
        ("neighbors_json", '[{"neigh_address": "02', {}, "prints neighbors_json in an unknown form"),
        ("neighbors_json", [{"neighbour": A}], {}, "prints neighbors_json in an unknown form"),
        ("hardifs_json", [{"hard_address": OWN, "active": False}], {}, "bat0 has no active interface"),
        ("mesh_json", {"orig_interval": 5000}, {}, "only every 5 s; run `batctl meshif bat0 orig_interval 1000`"),
    ],
)
def test_each_fault_has_a_remedy(batctl, file, content, options, said):
    batctl.set(file, content)
    mesh = BatmanNeighbours("robot1", **{"batctl": str(batctl.program)} | options)
    assert mesh.neighbours() is None and said in mesh.trouble()


@pytest.mark.parametrize("share", [1.0, 0.8, 0.5])
def test_the_delivery_is_the_share_of_announcements_that_arrive(share):
    chance = Random(1)
    announcements = Announcements(1.0)
    told = []
    heard_s = [second + chance.uniform(-0.02, 0.02) for second in range(-9, 400) if chance.random() < share]
    for now_s in (0.45 * number for number in range(880)):
        shares = announcements.note({A: now_s - max(at_s for at_s in heard_s if at_s <= now_s)}, now_s)
        told += (shares or {}).values()
    assert mean(told) == pytest.approx(share, abs=0.08)
