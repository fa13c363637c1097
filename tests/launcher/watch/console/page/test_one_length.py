"""One screen gives one length of a break."""

from __future__ import annotations

import re
from pathlib import Path

import msgspec
import pytest
from playwright.sync_api import Page

from agents.core.records import Told
from launcher.review.judging.text.mission_events import list_told_breaks
from launcher.review.judging.text.verdict import tell_verdict
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.frames import MessagesFrame, PeersFrame
from launcher.watch.console.recorded_messages import make_reel
from protocol.messages import Alarm, AlarmReport
from tests.launcher.review.judging.breaks.killed_base import MISSION, a_killed_base
from tests.launcher.review.judging.breaks.measured_walk import review
from tests.launcher.watch.console.page.played_server import greeting, read

pytestmark = pytest.mark.long

BROKEN = Alarm(cause="chain_broken", text="the chain is broken", remedy="wait", since_s=0.4)
"""The team has noticed the break 1.6 s after the death of the base station."""

SILENT = Alarm(cause="robot_silent", who="robot1", text="robot1 has failed", remedy="wait", since_s=0.4)


@pytest.mark.parametrize("is_replay", [False, True], ids=["live", "replay"])
@pytest.mark.parametrize(
    "alarms", [(BROKEN,), (SILENT, msgspec.structs.replace(BROKEN, follows_from="robot1"))], ids=["alone", "by a relay"]
)
def test_band_alarm_and_list_agree_on_a_break(page: Page, tmp_path: Path, alarms: tuple, is_replay: bool) -> None:
    records = [*a_killed_base(), (6.0, "robot1", Told(body=AlarmReport(epoch=2, alarms=alarms)))]
    metrics = review(MISSION, records).metrics
    log = ContactLog(MISSION, breaks=list_told_breaks(metrics) if is_replay else None)
    frames = greeting(MISSION)
    for now in make_reel(sorted(records, key=lambda one: one[0]), MISSION).moments[:62]:
        frames += log.add(now.time_s, now.said, now.up)
        frames += [PeersFrame(up=tuple(now.up)), MessagesFrame(time_s=now.time_s, messages=now.said)]

    (seen,) = read(page, tmp_path, [frames])
    assert alarms[0].text.lower() in seen["panels"].lower()
    screen = " ".join((seen["band"], seen["panels"], seen["team"]))
    lengths = re.findall(r"(?<!Leaderrobot1)[Ff]or ([\d.]+)\ss", screen)  # all but the length of the leader's term
    assert {*lengths} == {"2.7" if is_replay else "2"}
    assert (dict(tell_verdict({1: metrics}))["Break 1"] in seen["band"]) is is_replay
