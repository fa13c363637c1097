"""The replies to an order add up, and the operator is told no more than they show."""

from __future__ import annotations

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.run.live.order_tally import ORDER_WITHIN_S, STRAGGLERS_S, OrderTally
from protocol.messages import OrderReply
from tests.missions import make_mission


def reply(confirmed="", unconfirmed="", *, accepted=False, reason="", held=""):
    names = {"confirmed": tuple(confirmed.split()), "unconfirmed": tuple(unconfirmed.split())}
    return OrderReply(correlation="a", accepted=accepted, reason=reason, held=tuple(held.split()), **names)


def test_the_replies_of_two_parts_add_up_and_an_accepted_order_waits_a_little_for_the_rest():
    tally = OrderTally(0.0)
    tally.hear(reply("base", "robot1 robot2 robot3"), 0.1)
    assert [tally.take_news(at_s) for at_s in (0.5, 1.0, 1.5)] == [None, tally.reply, None]
    assert not tally.is_over(ORDER_WITHIN_S - 0.1) and tally.is_over(ORDER_WITHIN_S)
    tally.hear(reply("robot1 robot2", "base robot3", accepted=True), 2.0)
    assert tally.reply == reply("base robot1 robot2", "robot3", accepted=True)
    assert not tally.is_over(2.1) and tally.is_over(2.0 + STRAGGLERS_S)


@pytest.mark.parametrize(
    ("words", "replied", "status", "says"),
    [
        ("hold", reply("base robot1", accepted=True), 0, "Confirmed: the team holds. Confirmed by base, robot1."),
        ("hold", reply("base robot1", "robot2", accepted=True), 3, "Not confirmed by robot2."),
        ("hold", reply("robot1 robot2", "base", accepted=True), 0, "Not confirmed by base."),
        ("hold robot1", reply("base robot1", "robot2", accepted=True), 0, "Confirmed: robot1 holds."),
        ("leave robot2", reply("base robot1", "robot2", accepted=True), 0, "Not confirmed by robot2."),
        ("go robot2 1,1", reply("base robot1", "robot2", accepted=True), 3, "robot2 has not answered"),
        ("go_on robot2", reply("base robot1", "robot2", accepted=True), 3, "robot2 has not answered"),
        ("go robot1 1,1", reply("base robot1", "robot2", accepted=True, held="robot2"), 0, "goes to 1.0, 1.0. Conf"),
        ("go robot1 1,1", reply("base robot1", accepted=True, held="robot1"), 0, "only after the team's hold"),
        ("go_on robot1", reply("base robot1", accepted=True, held="robot1"), 0, "robot1 stands until"),
        ("go_on", reply("base robot1", accepted=True, held="robot1"), 0, "a hold still stops robot1."),
        ("meet 1,1", reply("base robot1", accepted=True, held="robot1"), 0, "but a hold still stops robot1."),
        ("go_on", reply("base", "robot1 robot2"), 3, "No leader has accepted it."),
        ("free robot2", reply("base", "robot1", reason="it reports"), 3, "Another peer has refused it: it reports."),
        ("free robot2", reply(reason="it reports"), 2, "the team refused the order: it reports"),
    ],
)
def test_the_command_says_who_has_confirmed(words, replied, status, says, monkeypatch, tmp_path):
    monkeypatch.setattr(RunFolder, "find", lambda _: RunFolder(tmp_path))
    monkeypatch.setattr(RunFolder, "read_mission", lambda _: make_mission((0.0, 0.0), (1.0, 0.0), []))
    monkeypatch.setattr("launcher.run.live.operator.send_order", lambda *_, **__: replied)
    done = CliRunner().invoke(app, ["order", *words.split()])
    assert done.exit_code == status and says in " ".join(done.output.split())
    assert ("Confirmed:" in done.output) is (status == 0)


@pytest.mark.parametrize(("options", "keeps_walls"), [([], True), (["--remove-walls"], False)])
def test_the_command_removes_walls_only_if_it_is_told_to(options, keeps_walls, monkeypatch, tmp_path):
    sent = {}

    def send_order(*_, **named):
        sent.update(named)
        return reply("base", accepted=True)

    monkeypatch.setattr(RunFolder, "find", lambda _: RunFolder(tmp_path))
    monkeypatch.setattr(RunFolder, "read_mission", lambda _: make_mission((0.0, 0.0), (1.0, 0.0), []))
    monkeypatch.setattr("launcher.run.live.operator.send_order", send_order)
    done = CliRunner().invoke(app, ["order", "open", "1,1", "2,2", *options])
    assert (done.exit_code, sent["keeps_walls"], "in the area stay" in done.output) == (0, keeps_walls, keeps_walls)
