"""A recording has each revision of the map from its time on."""

from __future__ import annotations

import io
from pathlib import Path

from PIL import Image

from agents.belief.links.known_radio import message_of
from agents.core.records import TermChange, Told
from agents.reporting.recording.corrections_picture import draw_corrections
from agents.reporting.recording.map_picture import FREE
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_style import FRONTIER
from planning.radio.radio_model import RadioModel
from protocol.messages import CoverageReport, MapCorrections
from tests.agents.reporting.recording import synthetic_mission as synthetic
from tests.agents.reporting.recording.recorded_rows import rows
from tests.corrected_maps import CART, CHANGED, HALF_EXPLORED, NO_PLAN, PLAN


def test_each_revision_is_drawn_once_also_by_a_peer_that_has_not_drawn_the_plan(tmp_path: Path) -> None:
    file = tmp_path / "run.rrd"
    first = MapCorrections(revision=(1, 1), areas=(CART,))
    recorder = RerunRecorder(file, team="demo", recording_id="run", peer="robot1")
    recorder.know(synthetic.mission(), PLAN)
    for time_s, body in enumerate([first, CHANGED, first, CHANGED, MapCorrections(revision=(2, 1))]):
        recorder.record(time_s, "robot1", Told(body=body))
    recorder.close()
    drawn = rows(file, "/world/map/found/outlines", "LineStrips2D:strips")
    assert [(time_s, len(strips)) for time_s, strips in drawn] == [(0.0, 1), (1.0, 5)]
    assert rows(file, "/world/map/found", "Clear:is_recursive") == [(4.0, [True])]


def test_explored_floor_has_a_frontier_and_no_seams() -> None:
    picture = draw_corrections(NO_PLAN, HALF_EXPLORED.areas)
    image = Image.open(io.BytesIO(picture.png)).convert("RGBA")

    def colour(x: float) -> object:
        column, row = ((at - low) / picture.metres_per_pixel for at, low in zip((x, 3.0), picture.origin, strict=True))
        return image.getpixel((int(column), int(row)))

    assert {colour(0.1 + 0.02 * step) for step in range(340)} == {(*FREE, 255)}
    assert colour(7.02) == tuple(FRONTIER.to_bytes(4))
    assert colour(-0.03) == (0, 0, 0, 0)


def test_the_coverage_vanishes_when_its_leader_loses_the_lease(tmp_path: Path) -> None:
    recorder = RerunRecorder(file := tmp_path / "run.rrd", team="demo", recording_id="run", peer="simulation")
    recorder.know(synthetic.mission(), synthetic.environment())
    report = CoverageReport(epoch=1, learned=message_of(RadioModel().known), pitch_m=1.0, covered=((1.0, 4.0, 2.0),))
    idle = TermChange(incarnation=0, standing="follower", leads=None, obeys=None)
    for entry in ((1.0, "base", Told(body=report)), (2.0, "robot_1", idle), (3.0, "base", idle)):
        recorder.record(*entry)
    recorder.close()
    drawn = rows(file, "/world/map/radio/covered", "LineStrips2D:strips")
    assert [(time_s, len(rings)) for time_s, rings in drawn] == [(1.0, 1), (3.0, 0)]
