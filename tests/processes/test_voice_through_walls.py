"""The packaged scenario ``walls`` with real processes: a voice passes the walls, and the run's learning is saved."""

from __future__ import annotations

import subprocess
import time

import pytest

from launcher.describe.scenario_file.learned_radio import read_learned
from protocol.buses.data_client import DataClient
from protocol.carrying.packets import Datum
from tests.figures.live_runs import SIGHTLINE, started
from tests.figures.trees import environment_of
from tests.places import ROOT

IN_THE_STORE_S = 31.0


@pytest.mark.processes
@pytest.mark.long
@pytest.mark.timeout(900)
def test_a_voice_from_the_store_reaches_the_base_station(tmp_path):
    heard = []
    with started([*SIGHTLINE, "run", "walls", "--duration", "36"], tmp_path, environment_of(ROOT)) as run:
        endpoints = {entry["name"]: entry["endpoint"] for entry in run.mission["roster"]}
        team = run.mission["team"]
        base = DataClient(team, "base", endpoints["base"], heard.append)
        person = DataClient(team, "agent", endpoints["agent"], id)
        run.sleep_until(IN_THE_STORE_S)
        for frame in range(100):
            person.put("voice", bytes([frame]) * 50)
            time.sleep(0.02)
        time.sleep(0.5)
        for client in (base, person):
            client.close()
        metrics = run.metrics()
    frames = [one.payload[0] for one in heard if isinstance(one, Datum) and one.channel == "voice"]
    assert frames
    assert frames == sorted(set(frames))
    assert metrics["whole_run"]["chain_in_sight"] < metrics["whole_run"]["chain_connected"]
    review = [*SIGHTLINE, "review", "--learned", "office.toml"]
    subprocess.run(review, cwd=tmp_path, env=environment_of(ROOT), check=True, capture_output=True)
    assert read_learned(tmp_path / "office.toml", 2.4, ValueError).readings > 0
