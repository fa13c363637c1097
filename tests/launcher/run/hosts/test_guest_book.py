"""Launchers of other hosts report, and are told what to do: each command once, whatever is lost on the way."""

from __future__ import annotations

from msgspec import structs

from launcher.run.hosts.guest_book import GuestBook
from launcher.run.hosts.host_messages import GONE_AFTER_S, HostCommand, HostReport, PeerThere, RunBegins

BEGINS = RunBegins(folder="trial", run="team-1", epoch_unix_s=1.0, began_s=5.0, duration_s=None, incarnations={})


def report(name: str, joined: str = "a", **said: object) -> HostReport:
    peers = (PeerThere(name=name),)
    return structs.replace(HostReport(joined=joined, peers=peers, version="1", mission="digest", unix_s=1000.0), **said)


def test_who_is_missing_and_who_hears_whom() -> None:
    book = GuestBook(["robot1", "robot2"], "digest")
    assert book.answer(report("robot1"), 0.0, 0.0).missing == ("robot2",)
    assert book.unheard(0.1) == []
    book.answer(report("robot1", unheard=(("robot1", "robot2"),)), 0.2, 0.0)
    assert book.unheard(0.2) == [], "robot2 has not joined, so nobody can hear it"
    assert book.answer(report("robot2", "b"), 0.3, 0.0).missing == ()
    assert book.unheard(0.3) == [("robot1", "robot2")]
    assert book.missing(0.25 + GONE_AFTER_S) == ["robot1"]


def test_who_does_not_fit_is_told_why() -> None:
    book = GuestBook(["robot1"], "digest")
    assert "prepare" in book.answer(report("robot1", mission="other"), 0.0, 0.0).refused
    assert "does not name robot7" in book.answer(report("robot7"), 0.0, 0.0).refused
    book.answer(report("robot1", "a"), 0.0, 0.0)
    assert "already" in book.answer(report("robot1", "b"), 0.1, 0.0).refused
    assert not book.answer(report("robot1", "b"), 0.1 + GONE_AFTER_S, 0.0).refused, "the other one is gone"


def test_who_takes_part_in_another_run_is_told_that_it_is_over() -> None:
    book = GuestBook(["robot1"], "digest")
    assert book.answer(report("robot1", run="team-0"), 0.0, 0.0).over
    assert book.missing(0.0) == ["robot1"]
    book.begins = BEGINS
    assert book.answer(report("robot1", run="team-0"), 0.1, 0.0).begins is None
    assert not book.answer(report("robot1", run="team-1"), 0.2, 0.0).over


def test_a_command_is_repeated_until_it_is_carried_out_and_no_longer() -> None:
    book = GuestBook(["robot1"], "digest")
    book.begins = BEGINS
    book.command(HostCommand(number=0, action="kill", who="robot1"))
    assert book.answer(report("robot1"), 0.0, 0.0).commands == (), "given before this process was there"
    book.command(HostCommand(number=0, action="kill", who="robot1"))
    book.command(HostCommand(number=0, action="start", who="robot1"))
    for _ in range(2):  # an answer may be lost
        told = book.answer(report("robot1", done=0, run="team-1"), 0.1, 0.0).commands
        assert [command.action for command in told] == ["kill", "start"]
    assert len(book.answer(report("robot1", done=told[0].number, run="team-1"), 0.2, 0.0).commands) == 1
    assert not book.answer(report("robot1", done=told[1].number, run="team-1"), 0.3, 0.0).commands


def test_who_comes_back_begins_a_new_incarnation() -> None:
    book = GuestBook(["robot1"], "digest")
    book.answer(report("robot1"), 0.0, 0.0)
    book.begins = BEGINS
    begins = book.answer(report("robot1"), 0.1, 0.0).begins
    assert begins is not None
    assert begins.incarnations == {"robot1": 0}
    restarted = (PeerThere(name="robot1", runs=True, incarnation=3),)
    book.answer(report("robot1", run="team-1", peers=restarted), 0.2, 0.0)
    begins = book.answer(report("robot1", "b"), 9.0, 0.0).begins
    assert begins is not None
    assert begins.incarnations == {"robot1": 4}
