"""A recording has each revision of the map from its time on."""

from __future__ import annotations

import io
from pathlib import Path

from PIL import Image

from agents.peer.recording.corrections_picture import draw_corrections
from agents.peer.recording.map_picture import FREE
from agents.peer.recording.recorder import RerunRecorder
from agents.peer.recording.recorder_style import FRONTIER
from agents.records import Told
from protocol.messages import MapCorrections
from tests.agents.peer.recording import synthetic_mission as synthetic
from tests.agents.peer.recording.test_recorder import rows
from tests.corrected_maps import CART, CHANGED, HALF_EXPLORED, NO_PLAN, PLAN


def test_each_revision_is_drawn_once_also_by_a_peer_that_has_not_drawn_the_plan(tmp_path: Path) -> None:
    file, first = tmp_path / "run.rrd", MapCorrections(revision=(1, 1), areas=(CART,))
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
