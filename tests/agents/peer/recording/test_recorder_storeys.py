"""A recording draws the storeys of a building side by side, and its journal keeps the records as they are."""

import numpy as np
import pytest

from agents.peer.recording.recorder import RerunRecorder
from agents.records import Connectivity, Told
from launcher.review.recordings import read_records
from tests.agents.peer.recording.test_recorder import rows
from tests.launcher.pages.test_storey_pages import CART
from tests.launcher.review.two_storeys import FIRST, at, estimate, house, upwards, walks
from tests.missions import make_mission


def test_everything_is_drawn_within_the_panel_of_its_storey(tmp_path):
    mission, file = make_mission((2.5, 2.0), (3.0, 2.0), [], announces=False), tmp_path / "run.rrd"
    link = (2.5, 2.0), at(10.0, 6.0, FIRST)
    seen = Connectivity(links=(link,), agent_visible=True, chain_connected=True, team_connected=True, lambda2=1.0)
    records = [*walks(8.0, agent=lambda t: upwards(3.03 + t)), (9.0, "referee", seen), (9.5, "base", Told(body=CART))]
    records.append(estimate(10.0, upwards(7.0), ("first", "ground"), [upwards(3.0)]))
    recorder = RerunRecorder(file, team="demo", recording_id="run", peer="base")
    recorder.log_map(house())
    recorder.log_blueprint(mission)
    for record in records:
        recorder.record(*record)
    recorder.close()

    def strips(entity):
        return [np.array(line) for _, row in rows(file, f"/world/{entity}", "LineStrips2D:strips") for line in row]

    assert [one[1:] for one in read_records(file)] == [one[1:] for one in records]
    ((_, titles),) = rows(file, "/world/map/storeys", "Points2D:positions")
    offset = np.subtract(*titles[::-1])
    assert 8.0 < np.hypot(*offset) < 16.0, "the storeys are 12 m by 8 m"
    below, above = strips("sight")
    assert np.allclose(below, [(2.5, 2.0), (10.0, 6.0)]) and np.allclose(above - offset, below, atol=1e-4)
    last = rows(file, "/world/peers/agent/body", "Points2D:positions")[-1][1][0]
    assert last - offset == pytest.approx((11.03, 2.0), abs=1e-4)
    assert max(np.hypot(*np.ptp(line, axis=0)) for line in strips("peers/agent/trail")) < 0.11
    assert len(strips("estimate/base/outline")) == 3, "the part on the flight is drawn at both its ends"
    assert strips("map/found/outlines")[0].min(axis=0) - offset == pytest.approx((5.0, 5.0), abs=1e-4)
    for entity in ("map/walls", "map/stairs", "estimate/base/area"):
        assert np.abs(np.concatenate(strips(entity))).max() < 30.0
    assert rows(file, "/storey/shown/person", "StateChange:state") == [(10.0, ["first or ground"])]
