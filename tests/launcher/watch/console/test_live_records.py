"""A viewer of recordings shows a running team as its recording will show it."""

from __future__ import annotations

import socket
import time
from pathlib import Path

from rerun.chunk import RrdReader

from agents.core.records import AnyRecord, Connectivity, Decision, LogLine, Ordered, Track
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_file import Served
from launcher.watch.console.live_records import LiveRecords
from protocol.buses.zenoh_settings import free_endpoints
from tests.launcher.watch.console.conftest import Overheard


def test_what_is_heard_makes_the_records_that_the_peers_wrote(overheard: Overheard, tmp_path: Path) -> None:
    live = LiveRecords(overheard.mission)
    made = [(heard.sent_at_s, peer, record) for heard in overheard.heard for peer, record in live.take(heard)]

    def of(kind: type[AnyRecord], records: list[tuple[float, str, AnyRecord]]) -> list[AnyRecord]:
        return [record for _, _, record in records if isinstance(record, kind)]

    def numbers(records: list[AnyRecord]) -> list[tuple[int, int]]:
        return [(record.motion.plan, record.motion.revision) for record in records if isinstance(record, Ordered)]

    assert numbers(of(Ordered, made)) == numbers(of(Ordered, overheard.records))
    assert bool(of(Ordered, made)) == (overheard.mission.motion == "stages"), "expected paths are no motion in stages"
    decided = [
        [one.deployment.decision for one in of(Decision, said) if isinstance(one, Decision)]
        for said in (made, overheard.records)
    ]
    assert decided[0] == decided[1] != []
    for peer in ("base", "agent", "robot1"):
        tracks = [
            [record for _, name, record in said if name == peer and isinstance(record, Track)]
            for said in (made, overheard.records)
        ]
        assert tracks[0][-1] == tracks[1][-1]
    links = [record.tree_links for record in of(Connectivity, made) if isinstance(record, Connectivity)]
    assert all(len(link) == 1 for link in links[5:])
    alarms = [record.text for record in of(LogLine, made) if isinstance(record, LogLine)]
    assert len(alarms) == len({*alarms}), "each alarm once"

    # They can be drawn.
    recorder = RerunRecorder(tmp_path / "live.rrd", team="team", recording_id="live", peer="live")
    recorder.know(overheard.mission)
    for time_s, peer, record in made:
        recorder.record(time_s - overheard.mission.epoch_unix_s, peer, record)
    recorder.close()
    drawn = {chunk.entity_path for chunk in RrdReader(tmp_path / "live.rrd").stream()}
    assert {"/world/peers/agent/body", "/world/chain/in_sight", "/tree"} <= drawn


def test_viewers_are_served_on_this_machine_alone() -> None:
    port = int(free_endpoints(1)[0].rpartition(":")[2])
    recorder = RerunRecorder(Served(port), team="team", recording_id="live", peer="live")
    while True:
        with socket.socket() as client:
            if client.connect_ex(("127.0.0.1", port)) == 0:
                break
        time.sleep(0.05)
    listening = [line.split()[1] for line in Path("/proc/net/tcp").read_text().splitlines() if line.split()[3] == "0A"]
    assert f"0100007F:{port:04X}" in listening
    assert f"00000000:{port:04X}" not in listening
    recorder.close()
