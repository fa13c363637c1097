"""The main loop of a live peer puts the recording last."""

from agents.core.records import Lateness, Planned
from agents.peer.peer_loop import RECORDS_WAIT_S, LaterRecords, PeerLoop
from protocol.buses.inbox import Inbox


class Host:
    """A shell, its clock and its recorder. Each wake-up makes a record, and takes ``takes_s`` of a period of 0.1 s."""

    def __init__(self, takes_s):
        self.takes_s = takes_s
        self.now_s = 0.0
        self.wake_at_s = 0.0
        self.done = []
        self.records = LaterRecords(self, "robot1")
        self.loop = PeerLoop(self, None, Inbox(), self.records, lambda: self.now_s, self.wake)

    def wake(self):
        self.records.record(self.now_s, Planned(planning_s=0.0, in_sight_s=0.0))
        self.done.append("woke")
        self.now_s, self.wake_at_s = self.now_s + self.takes_s, self.now_s + 0.1

    def record(self, time_s, _, what):
        if not isinstance(what, Lateness):
            self.done.append(self.now_s - time_s)

    def run(self, turns):
        for _ in range(turns):
            self.now_s = max(self.now_s, self.wake_at_s)
            self.loop.turn(lambda: None, 0.0, lambda: False)


def test_records_are_written_after_the_work_that_made_them():
    host = Host(0.0)
    host.run(3)
    assert host.done == ["woke", 0.0] * 3


def test_on_a_host_that_is_behind_they_wait_but_not_for_long():
    host = Host(0.15)
    host.run(10)  # two of these turns only write
    assert host.done[:4] == ["woke"] * 4
    waited_s = [done for done in host.done if done != "woke"]
    assert len(waited_s) == 8 and max(waited_s) <= RECORDS_WAIT_S + 0.15


def test_records_that_are_always_overdue_put_off_only_every_other_wake_up():
    host = Host(0.15)
    host.records.are_overdue = lambda _: True
    host.run(10)
    assert host.done.count("woke") == 5
