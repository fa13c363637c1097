"""A recording draws a building in space, and its journal keeps the records as they are."""

import numpy as np
import pytest
import shapely
from msgspec import structs
from rerun.chunk import RrdReader

from agents.core.records import Connectivity, Told
from agents.reporting.recording.drawn_space import space_of
from agents.reporting.recording.located_records import with_locations
from agents.reporting.recording.recorder import RerunRecorder
from launcher.review.judging.storage.recordings import read_records
from planning.world.zone import Zone
from protocol.messages import ChainReport, RouterStatus
from tests.agents.reporting.recording.recorded_rows import rows
from tests.launcher.review.judging.two_storeys import FIRST, at, estimate, house, upwards, walks
from tests.launcher.review.pages.made_runs import CART
from tests.missions import make_mission
from tests.stepped_estimates import KITLESS, TRACK


def test_everything_is_drawn_in_the_frame_of_the_building_at_the_height_of_its_floor(tmp_path):
    attic = Zone(name="<Attic>", outline=tuple(at(x, y, FIRST) for x, y in ((9, 4), (11, 4), (11, 7), (9, 7))))
    ward = Zone(name="Ward", outline=((1, 3), (3, 3), (3, 5), (1, 5)), speed_m_s=0.5)
    mission = make_mission((2.5, 2.0), (3.0, 2.0), [], announces=False, zones=(attic, ward))
    file = tmp_path / "run.rrd"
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

    def drawn(entity, component="LineStrips3D:strips"):
        return np.vstack([one for _, row in rows(file, f"/world/{entity}", component) for one in row])

    journal = read_records(file)
    assert [one[1:] for one in journal] == [(peer, with_locations(one, house().space)) for _, peer, one in records]
    where = journal[-1][2].location
    assert (where.x_m, where.elevation_m, where.storey, where.stairs) == (
        7.0,
        2.25,
        "first",
        "stairs from ground to first",
    )
    assert np.allclose(drawn("sight"), [(2.5, 2.0, 0.3), (10.0, 6.0, 3.3)])
    x, _, z = drawn("peers/agent/body", "Points3D:positions").T
    assert z - 0.3 == pytest.approx(np.interp(x, (4.0, 8.0), (0.0, 3.0)), abs=1e-4) and x[-1] == pytest.approx(11.03)
    x, _, z = drawn("map/stairs").T
    assert z == pytest.approx(np.interp(x, (4.0, 8.0), (0.0, 3.0)), abs=0.05) and np.ptp(z) > 2.5
    assert np.ptp(drawn("map/lifts"), axis=0) == pytest.approx((2.0, 2.0, 5.2), abs=1e-4)
    assert drawn("map/found/outlines").min(axis=0) == pytest.approx((5.0, 5.0, 3.0), abs=0.05)
    for entity, corner, label in ("keep_out", (9, 4, 3), "<Attic>: no robots"), ("speed", (1, 3, 0), "Ward: 0.5 m/s"):
        assert drawn(f"map/zones/{entity}").min(axis=0) == pytest.approx(corner, abs=0.05)
        assert [row for _, row in rows(file, f"/world/map/zones/{entity}/labels", "Points3D:labels")] == [[label]]
    assert {*drawn("map/free/1", "Mesh3D:vertex_positions")[:, 2]} == {3.0}
    for entity in ("map/walls", "estimate/base/outline", "peers/agent/trail"):
        assert np.abs(drawn(entity)).max() < 13.0
    in_map = (chunk for chunk in RrdReader(file).stream() if chunk.entity_path.startswith("/world"))
    assert not [name for chunk in in_map for name in chunk.to_record_batch().schema.names if "2D:" in name]


def test_a_track_and_a_router_that_was_put_down_are_drawn_with_their_circles_on_their_storey(tmp_path):
    mission = make_mission((2.5, 2.0), (3.0, 2.0), [], announces=False)
    file = tmp_path / "run.rrd"
    path = (2.5, 2.0), at(9.0, 4.0, FIRST), at(10.0, 6.0, FIRST)
    told = structs.replace(KITLESS, track=structs.replace(TRACK, position=path[-1], storey="first", path=path))
    spare = RouterStatus(name="spare", state="put_down", is_heard=True, position=path[1], error_m=1.5)
    chain = ChainReport(epoch=1, leader="base", holds=True, since_s=1.0, links=(), text="", routers=(spare,))
    recorder = RerunRecorder(file, team="demo", recording_id="run", peer="base")
    recorder.log_map(house())
    recorder.log_blueprint(structs.replace(mission, steps=True), ["events"])
    for body in (told, chain):
        recorder.record(1.0, "base", Told(body=body))
    recorder.close()

    def drawn(entity, component="LineStrips3D:strips"):
        return np.vstack([one for _, row in rows(file, f"/world/{entity}", component) for one in row])

    assert read_records(file)[0][2] == Told(body=told)
    assert np.allclose(drawn("published/person/center", "Points3D:positions"), [(10.0, 6.0, 3.3)])
    assert np.allclose(drawn("published/person/path"), [(2.5, 2.0, 0.3), (9.0, 4.0, 3.3), (10.0, 6.0, 3.3)])
    for entity, center, radius_m in (
        ("published/person/radius", (10, 6, 3.3), 2.0),
        ("put_down/errors", (9, 4, 3.3), 1.5),
    ):
        assert np.linalg.norm(drawn(entity) - center, axis=1) == pytest.approx(radius_m, abs=1e-4)
    assert rows(file, "/storey/shown/person", "StateChange:state")[-1][1] == ["probably first"]
    assert rows(file, "/storey/shown/person", "StateConfiguration:labels")[-1][1] == ["F?"]
    assert rows(file, "/world/put_down", "Points3D:labels")[-1][1] == ["spare ± 1.5 m"]


def test_the_face_of_a_region_leaves_its_holes_open_and_takes_rings_without_an_area():
    outer, hole, island = (shapely.box(5 - m, 4 - m, 5 + m, 4 + m).exterior.coords[:-1] for m in (3.0, 2.0, 1.0))
    space = space_of(house())
    for rings, area_m2 in (([outer, hole, island], 24.0), ([[(0, 0), (1, 1), (2, 2)], [(1, 1)]], 0.0), ([], 0.0)):
        assert shapely.area(shapely.polygons(space.face(rings).reshape(-1, 3, 3))).sum() == pytest.approx(area_m2)
