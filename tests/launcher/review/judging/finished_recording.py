"""Finishes a recording, and reads its events."""

from itertools import groupby

from agents.reporting.recording.recorder import RerunRecorder
from launcher.review.judging.account import record_account
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from tests.agents.reporting.recording.recorded_rows import rows

CORNER = Environment([(0, 0), (10, 0), (10, 10), (8, 10), (8, 2), (0, 2)])
BASE = (1.0, 1.0)


def finish(folder, mission, floor, records):
    file = folder / "run.rrd"
    trace = MissionTrace.of(records, mission, 10.0)
    recorder = RerunRecorder(file, team="team", recording_id="run", peer="simulation")
    metrics = measure(trace, floor)
    recorder.know(mission, floor)
    recorder.know_truth(mission, None, draws=False)
    for record in sorted(records, key=lambda entry: entry[0]):
        recorder.record(*record)
    record_account(recorder, mission, floor, trace, metrics)
    recorder.close()
    return file, metrics


def texts(file, entity, component="StateChange:state"):
    return [(at_s and round(at_s, 2), text) for at_s, row in rows(file, entity, component) for text in row or ()]


def events(file, kind):
    """The rows of one moment are one event."""
    moments = groupby(texts(file, f"/events/{kind}", "TextLog:text"), key=lambda row: row[0])
    return [(at_s, " ".join(text.strip() for _, text in lines)) for at_s, lines in moments]
