"""Streams a running mission to rerun's viewer: ``python -m launcher.watch.console.streaming RUN PORT``.

The stream listens to the team as the console does, in a process of its own that ends with its parent. Viewers may come
and go.
"""

from __future__ import annotations

import signal
import sys
import threading
import time
from collections.abc import Callable
from pathlib import Path
from typing import Final

from agents.core.records import Told
from agents.peer.mission_clock import MissionClock
from agents.peer.team_identity import identity_of
from agents.reporting.recording.recorder import RerunRecorder
from agents.reporting.recording.recorder_file import Served
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.run.live.watching import watch_team
from launcher.watch.console.companion import Companion
from launcher.watch.console.feed import KINDS, Feed
from launcher.watch.console.live_records import LiveRecords
from planning.environment import Environment
from protocol.buses.inbox import Inbox
from protocol.credentials.holders import LAUNCHER

POLL_PERIOD_S = 0.1

UNTOLD: Final = ("lambda2", "planning_ms", "in_sight_s", "move_costs", "motion_costs", "events")
"""The entities that a stream lacks, because only the planners, the robots and the review have their data."""


def stream(folder: RunFolder, port: int, is_enough: Callable[[], bool]) -> None:
    """Stream a run to all viewers that connect to a port of this machine, until ``is_enough`` returns True."""
    mission = folder.read_mission()
    clock = MissionClock(folder.path, mission.epoch_unix_s, mission.real_time_factor)
    recorder = RerunRecorder(Served(port), team=mission.team, recording_id=f"{mission.recording_id}-live", peer="live")
    recorder.log_map(Environment.load(folder.path / mission.map_path))
    recorder.log_blueprint(mission, UNTOLD)

    feed = Feed([entry.name for entry in mission.roster])
    records = LiveRecords(mission)
    inbox = Inbox[None]()
    name = LAUNCHER if mission.keys else "live_viewer"
    identity = identity_of(mission, LAUNCHER, clock.unix_s)
    bus = watch_team(mission, name, inbox.put, KINDS - {"map", "advice", "links", "ledger"}, identity)

    drawn = feed.corrections
    try:
        while not is_enough():
            for event in inbox.wait(0.0):
                if event is not None:
                    feed.hear(event)
            for envelope in feed.take():
                for peer, record in records.take(envelope):
                    recorder.record(envelope.sent_at_s - mission.epoch_unix_s, peer, record)
            if feed.corrections is not drawn:
                drawn = feed.corrections
                recorder.record(clock.now_s(), mission.base_station.name, Told(body=drawn))
            time.sleep(POLL_PERIOD_S)
    finally:
        bus.close()
        recorder.close()


if __name__ == "__main__":
    this = Companion("live viewer")
    ended = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: ended.set())
    stream(RunFolder(Path(sys.argv[1])), int(sys.argv[2]), lambda: ended.is_set() or this.is_alone())
