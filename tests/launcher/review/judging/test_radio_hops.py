"""Which way words travelled, put together from what each peer knew: a robot at a corner stands between two others."""

from __future__ import annotations

from pathlib import Path

from msgspec import structs
from rerun.chunk import RrdReader

from agents.core.records import AnyRecord, Hearing, TermChange, Track
from agents.reporting.recording.recorder import RerunRecorder
from launcher.review.judging.radio_hops import find_hops, record_hops
from launcher.review.trace.mission_trace import MissionTrace
from planning.radio.radio_model import RadioModel
from protocol.messages import Term
from tests.agents.reporting.recording.synthetic_mission import mission

BASE = (1.0, 1.0)
CORNER = (9.0, 1.0)
FAR = (9.0, 9.0)
AGENT = (5.0, 9.0)
PLACES = {"base": BASE, "robot_1": CORNER, "robot_2": FAR, "agent": AGENT}
ROW = ("base", "robot_1", "robot_2", "agent")


def records(until_s: float) -> list[tuple[float, str, AnyRecord]]:
    """All stand. The agent is heard from the first second on, and robot_2 leads from the second one on."""
    roles = {entry.name: entry.role for entry in mission().roster}
    found: list[tuple[float, str, AnyRecord]] = []
    for name, place in PLACES.items():
        track = Track(role=roles[name], position=place, velocity=(0.0, 0.0), radius_m=0.2, mode="waiting")
        found += [(0.1 * step, name, track) for step in range(round(10 * until_s) + 1)]
    for at, name in enumerate(ROW):
        hops = {other: ROW[at + (1 if to > at else -1)] for to, other in enumerate(ROW) if to != at}
        early = {other: hop for other, hop in hops.items() if "agent" not in (name, other)}
        found += [(0.0, name, Hearing(last_hops=early)), (1.0, name, Hearing(last_hops=hops))]
    term = Term(epoch=1, leader="robot_2", incarnation=0)
    found.append((2.0, "robot_2", TermChange(incarnation=0, standing="leads", leads=term, obeys=term)))
    return found


def test_words_go_from_one_to_the_next_and_only_a_leader_elsewhere_is_shown_besides(tmp_path: Path) -> None:
    trace = MissionTrace.of(records(3.0), mission())
    hops = {round(time_s, 1): hops for time_s, hops in find_hops(trace)}
    out = ((BASE, CORNER), (CORNER, FAR), (FAR, AGENT))
    assert set(hops[0.5].from_base) == set(out[:2])
    assert set(hops[1.5].from_base) == set(out)
    assert {frozenset(link) for link in hops[1.5].links} == {frozenset(link) for link in out}
    assert not hops[1.5].from_leader
    assert set(hops[2.5].from_leader) == {(FAR, AGENT), (FAR, CORNER), (CORNER, BASE)}

    recorder = RerunRecorder(tmp_path / "hops.rrd", team="demo", recording_id="run", peer="referee")
    recorder.log_blueprint(structs.replace(mission(), radio=RadioModel(model="sight")))
    record_hops(trace, recorder)
    recorder.close()
    arrows = 0
    for chunk in RrdReader(tmp_path / "hops.rrd").stream().filter(content="/world/radio/from_base"):
        if not chunk.is_static:
            batch = chunk.to_record_batch()
            for begins, vectors in zip(
                batch.column("Arrows2D:origins").to_pylist(), batch.column("Arrows2D:vectors").to_pylist(), strict=True
            ):
                ends = {(x + dx, y + dy) for (x, y), (dx, dy) in zip(begins, vectors, strict=True)}
                assert ends == {CORNER, FAR, *([AGENT] if len(ends) == 3 else [])}
                arrows += len(ends)
    assert arrows == sum(len(now.from_base) for now in hops.values())


def test_with_ideal_radio_there_is_nothing_to_show() -> None:
    heard = [entry for entry in records(1.0) if not isinstance(entry[2], Hearing)]
    assert not list(find_hops(MissionTrace.of(heard, mission())))
