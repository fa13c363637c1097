"""Estimates of a person with steps, for the tests of all views."""

from msgspec import structs

from agents.reporting.estimate_report import with_track
from protocol.messages import EstimateReport, LikelyRoom, NearestRadio, TrackReport

TRACK = TrackReport(
    position=(8.0, 5.0),
    radius_m=2.0,
    likely=(LikelyRoom(name="Lab", chance=0.82), LikelyRoom(name="Office", chance=0.1)),
    path=((1.0, 1.0), (8.0, 1.0), (8.0, 5.0)),
)
HALL = NearestRadio(name="hall", signal_dbm=-61.0, position=(6.0, 1.0), room="Corridor")
KITLESS = with_track(EstimateReport(epoch=1, agent="agent", nearest=HALL), TRACK, ())
LOST = with_track(KITLESS, structs.replace(TRACK, radius_m=22.0, is_lost=True), ())
