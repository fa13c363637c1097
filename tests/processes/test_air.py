"""The short form of ``make air``: real peers with keys, each on a host of its own, over a bridge that loses packets."""

import pytest

from tests.campaigns.air.__main__ import run_trial
from tests.campaigns.air.medium import lacking

pytestmark = [pytest.mark.processes, pytest.mark.long, pytest.mark.timeout(600)]


@pytest.fixture(autouse=True)
def has_namespaces():
    if why := lacking(needs_ns3=False):
        pytest.skip(why)


def test_a_voice_and_all_texts_pass_lossy_links_and_a_fade(tmp_path):
    (figures,) = run_trial("short", tmp_path).values()
    assert figures["texts"] == 1.0
    assert figures["voice_back_s"][0] < 8.0, "it comes back at all"
    assert figures["reported_contact"] < 0.95, "the fade is reported"
    assert figures["mbit_s"] < 2.0


@pytest.mark.further
def test_a_host_that_passes_only_tcp_takes_part_and_is_told_what_to_open(tmp_path):
    found = run_trial("tcp", tmp_path)
    assert "open UDP port 17449 on 10.77.0.2" in " ".join(found["doctor"])
    assert found["a chain"]["texts"] == 1.0
    assert "only TCP reaches robot1" in (tmp_path / "runs/air/logs/base.log").read_text()
