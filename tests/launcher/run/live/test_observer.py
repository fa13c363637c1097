"""The view of a team that only listens: who is up, whether the chain holds, what is not believed."""

from __future__ import annotations

import io

import pytest
from msgspec import structs
from rich.console import Console
from rich.table import Table

from agents.core.advice_text import INTERRUPTED
from agents.mission import Mission
from agents.reporting.alarms import AlarmBook, Concern
from launcher.run.live.observer import REPORT_LASTS_S, SILENT_AFTER_S, UNLINKED_S, TeamView
from launcher.run.live.status import shown
from launcher.terminal import print_table
from protocol.buses.bus import PeerAppeared, PeerVanished, Received
from protocol.election import LEASE_S
from protocol.keys import Address
from protocol.messages import (
    Advice,
    Alarm,
    AlarmReport,
    AnyBody,
    Authority,
    ChainLink,
    ChainReport,
    DrivingReport,
    Envelope,
    EstimateReport,
    Heartbeat,
    Intent,
    Point,
    State,
    VoteRequest,
    Warrant,
    encode,
    kind_of,
)
from tests.launcher.run.live.deployments import deployment
from tests.terminal_text import panel_of, rows_of


def said(name: str, body: AnyBody, sequence: int = 0, incarnation: int = 0, key_of: str | None = None) -> Received:
    envelope = Envelope(sender=name, incarnation=incarnation, sequence=sequence, sent_at_s=0.0, body=body)
    return Received(Address("team", key_of or name, kind_of(body)).key, encode(envelope))


def state(position: Point) -> State:
    return State(position=position, velocity=(0.0, 0.0), mode="moving")


def intent(position: Point, goal: Point | None = None) -> Intent:
    return Intent(position=position, velocity=(0.0, 0.0), mode="moving", goal=goal)


def place_of(name: str, view: TeamView) -> Point | None:
    return next(peer.position for peer in view.status(0.0).peers if peer.name == name)


@pytest.fixture
def view(mission: Mission) -> TeamView:
    view = TeamView(mission)
    for entry in mission.roster:
        view.handle(PeerAppeared(entry.name), 0.0)
    return view


def chain(holds: bool | None, since_s: float, epoch: int = 1) -> ChainReport:
    return ChainReport(
        epoch=epoch, leader=None, holds=holds, rests_on="measurements", since_s=since_s, links=(), text=""
    )


def test_the_line_begins_with_contact_and_since_when(view: TeamView, mission: Mission) -> None:
    def begins(now_s: float, report: ChainReport | None = None, speaker: str = "base") -> str:
        view.handle(said("base", state((1.0, 1.0)), round(20 * now_s)), now_s)
        if report is not None:
            view.handle(said(speaker, report, round(20 * now_s) + 1), now_s)
        return rows_of(view.status(now_s), mission, now_s)["Contact"]

    assert begins(0.5) == "NO CONTACT yet"
    assert begins(2.0, chain(True, 1.0)) == "IN CONTACT since 1.0 s"
    assert begins(3.0, chain(False, 0.2)) == "NO CONTACT since 2.8 s"
    assert begins(4.0, chain(True, 3.0, epoch=2), "robot1") == "IN CONTACT since 4.0 s", "robot1 missed the break"
    assert begins(5.0, chain(False, 2.2)) == "IN CONTACT since 4.0 s", "base does not know yet who leads"
    assert begins(7.5, chain(True, 0.5, epoch=2), "robot1") == "IN CONTACT since 7.0 s", "reports of a break were lost"
    assert begins(8.0 + REPORT_LASTS_S) == "CONTACT UNKNOWN since 12.0 s"
    assert begins(13.0, chain(True, 6.0, epoch=2), "robot1") == "IN CONTACT since 13.0 s"
    view.handle(PeerVanished("base"), 13.1)
    assert rows_of(view.status(13.2), mission, 13.2)["Contact"] == "NO CONTACT since 13.2 s"


@pytest.mark.parametrize(
    ("event", "doubt"),
    [
        (PeerVanished("robot2"), ""),
        (PeerVanished("robot1"), "robot1 is silent"),
        (said("agent", Advice(epoch=0, what="wait", valid_for_s=1.0, text=INTERRUPTED)), "device reports no contact"),
        (said("agent", Advice(epoch=1, what="go", valid_for_s=0.05, text="Go on.")), "the person's device is silent"),
        (said("base", Advice(epoch=1, what="back", valid_for_s=1.0, text="Go back."), 2), "is still to go back"),
        (said("base", Advice(epoch=1, what="back", valid_for_s=0.05, text="Go back."), 2), ""),
    ],
)
def test_a_reported_chain_is_uncertain_while_another_source_says_otherwise(
    view: TeamView, mission: Mission, event: PeerVanished | Received, doubt: str
) -> None:
    links = tuple(ChainLink(ends=ends, sees=True, since_s=1.0) for ends in (("base", "robot1"), ("robot1", "agent")))
    for robot in ("robot1", "robot2"):
        view.handle(said(robot, state((1.0, 2.0))), 1.0)
    view.handle(said("base", structs.replace(chain(True, 1.0), links=links), 1), 1.0)
    view.handle(event, 1.0)
    begins = rows_of(view.status(1.1), mission, 1.1)["Contact"]
    assert begins.startswith("CONTACT UNKNOWN since 1.1 s, " if doubt else "IN CONTACT") and begins.endswith(doubt)


def test_a_peer_of_another_host_is_up_while_it_is_heard_over_others(mission: Mission) -> None:
    view = TeamView(structs.replace(mission, meeting="tcp/10.0.0.1:17451"))
    view.handle(said("robot1", state((1.0, 2.0)), 1), 1.0)
    assert view.status(1.1).up == 1, "it has never been in range of the launcher"
    view.handle(PeerAppeared("robot1"), 1.1)
    view.handle(PeerVanished("robot1"), 1.2)
    assert view.status(1.3).up == 1, "it may have driven round a corner"
    assert view.status(1.0 + UNLINKED_S).up == 0


def test_a_robot_that_does_not_know_where_it_is_is_named(view: TeamView, mission: Mission) -> None:
    view.handle(said("base", deployment(1), 1), 1.0)
    view.handle(said("robot1", state((1.0, 2.0)), 1), 1.0)
    view.handle(said("robot1", structs.replace(state((1.0, 2.0)), lost=True), 2), 1.1)
    status = view.status(1.1)
    assert (status.up, status.peers[2].mode) == (2, "lost")
    assert rows_of(status, mission, 1.1)["Attention"] == "robot1 has no position; see logs/robot1.log"


def test_a_robot_agent_without_a_pose_is_shown_where_it_was_last_heard(mission: Mission) -> None:
    mission = structs.replace(mission, agent_is_robot=True)
    view = TeamView(mission)
    view.handle(said("agent", intent((2.0, 1.0), (5.0, 1.0))), 0.0)
    assert "drives to" in rows_of(view.status(0.1), mission, 0.1)["Agent"]
    view.handle(said("agent", Heartbeat(role="tracked_agent", mode="waiting"), 1), 2.0)
    assert rows_of(view.status(2.0), mission, 2.0)["Agent"] == "last heard: (2.0, 1.0) m"
    view.handle(said("agent", intent((3.0, 1.0)), 2), 2.5)
    assert rows_of(view.status(2.5), mission, 2.5)["Agent"] == "(3.0, 1.0) m"


def test_a_robot_that_awaits_its_first_pose_is_named_only_if_that_takes_long(view: TeamView, mission: Mission) -> None:
    named = []
    for now_s in (20, 22, 24, 26):
        view.handle(said("robot1", structs.replace(state((1.0, 2.0)), lost=True), now_s), now_s)
        named.append(rows_of(view.status(now_s), mission, now_s).get("Attention"))
    assert named == [None, None, None, "robot1 has no position; see logs/robot1.log"]


def test_whoever_is_silent_is_not_up_whatever_the_token_says(view: TeamView) -> None:
    view.handle(said("robot1", state((1.0, 2.0))), 0.0)
    assert view.status(SILENT_AFTER_S - 0.1).up == 1
    assert view.status(SILENT_AFTER_S + 0.1).up == 0
    view.handle(said("robot1", state((1.0, 2.5)), sequence=1), SILENT_AFTER_S + 0.2)
    assert view.status(SILENT_AFTER_S + 0.3).up == 1
    assert place_of("robot1", view) == (1.0, 2.5)


def test_late_messages_and_those_of_earlier_incarnations_change_nothing(view: TeamView) -> None:
    view.handle(said("robot1", state((2.0, 2.0)), sequence=5, incarnation=1), 0.0)
    view.handle(said("robot1", state((3.0, 3.0)), sequence=4, incarnation=1), 0.1)
    view.handle(said("robot1", state((3.0, 3.0)), sequence=9, incarnation=0), 0.1)
    assert place_of("robot1", view) == (2.0, 2.0)


def request(epoch: int, *, in_office: bool) -> VoteRequest:
    return VoteRequest(epoch=epoch, correlation="1", warrant=Warrant(lease_s=0.8, marks=()) if in_office else None)


def test_who_leads_is_who_speaks_in_office_in_the_highest_epoch_and_not_for_long(view: TeamView) -> None:
    assert view.leader(0.0) is None
    view.handle(said("robot1", request(1, in_office=False)), 0.0)
    assert view.leader(0.0) is None
    view.handle(said("base", request(1, in_office=True)), 0.1)
    assert view.leader(0.1 + 0.9 * LEASE_S) == "base"
    assert view.leader(0.1 + LEASE_S) is None
    view.handle(said("robot1", request(2, in_office=True), sequence=1), 2.0)
    view.handle(said("base", request(1, in_office=True), sequence=1), 2.1)  # went on after a pause
    assert view.status(2.2).leader == "robot1"


def test_an_independent_agent_is_where_the_team_says(mission: Mission) -> None:
    mission = structs.replace(mission, announces=False)
    view = TeamView(mission)
    view.handle(said("base", state((1.0, 1.0))), 1.0)
    view.handle(said("base", EstimateReport(epoch=1, agent="agent"), sequence=1), 1.0)
    view.handle(said("base", deployment(1), sequence=2), 1.0)
    assert rows_of(view.status(1.0), mission, 1.0)["Person"] == "not found yet"
    corridor = ((1.0, 0.9), (5.0, 0.9), (5.0, 1.1), (1.0, 1.1))
    known = EstimateReport(epoch=1, agent="agent", center=(2.0, 1.0), area_m2=0.8, outline=(corridor,))
    view.handle(said("base", known, sequence=3), 1.0)
    view.handle(said("robot1", EstimateReport(epoch=0, agent="agent", center=(9.0, 1.0)), sequence=1), 1.0)
    assert rows_of(view.status(1.0), mission, 1.0)["Person"] == "Within 3.1 m of (2.0, 1.0)."
    later = view.status(3.0).whereabouts
    assert later is not None
    assert later.radius_m == pytest.approx(3.0 + 2.0 * mission.agent_speed_m_s, abs=0.01)


def test_what_is_malformed_or_under_a_foreign_key_is_not_believed(view: TeamView) -> None:
    view.handle(Received("team/v1/robot1/state", b"{"), 0.0)
    view.handle(said("robot1", state((2.0, 2.0)), key_of="robot2"), 0.0)
    view.handle(said("stranger", state((2.0, 2.0))), 0.0)
    view.handle(Received("else/where", b""), 0.0)
    assert view.status(0.0).up == 0


def test_the_latest_authority_is_the_standing_order(view: TeamView) -> None:
    view.handle(said("base", deployment(3), sequence=0), 0.0)
    view.handle(said("base", deployment(2), sequence=1), 0.0)
    view.handle(said("base", deployment(1, epoch=2), sequence=2), 0.0)
    status = view.status(0.0)
    assert status.deployment is not None
    assert status.deployment.authority == Authority(epoch=2, leader="base", sequence=1)
    assert status.relays == 1


def test_a_robot_that_steers_itself_obeys_with_its_first_task(view: TeamView) -> None:
    unled = structs.replace(state((1.0, 2.0)), mode="waiting", driving=DrivingReport(activity="resting", limit="lease"))
    view.handle(said("robot1", unled), 0.0)
    assert not any(peer.obeying for peer in view.status(0.0).peers)
    driving = DrivingReport(activity="waiting", limit="ground", waits_for="robot2", in_door=True, escorts="agent")
    view.handle(said("robot1", structs.replace(unled, mode="yielding", driving=driving), sequence=1), 0.0)
    status = view.status(0.0)
    assert [peer.name for peer in status.peers if peer.obeying] == ["robot1"]


def test_the_panel_has_contact_the_route_the_person_and_the_team(view: TeamView, mission: Mission) -> None:
    view.handle(said("base", state((1.0, 1.0))), 0.0)
    view.handle(said("agent", intent((2.0, 1.0), goal=(8.0, 2.0))), 0.0)
    view.handle(said("base", deployment(1), sequence=1), 0.0)
    view.handle(
        said("base", structs.replace(chain(True, 0.0), route=("base", "robot2", "robot1", "agent")), sequence=2), 0.0
    )
    status = view.status(0.0)
    assert panel_of(status, mission, 1.0) == [
        "Contact    IN CONTACT since 0.0 s",
        "Route      base → robot2 → robot1 → person",
        "Person     (2.0, 1.0) m; walks to (8.0, 2.0) m",
        "Team       2/4 up, base leads, 2 relays",
    ]
    view.handle(PeerVanished("base"), 0.1)
    assert view.leader(0.1) == "base", "its lease runs"
    nobody = "no leader (0 of 3 voters up; it takes 2)"
    assert nobody in rows_of(view.status(0.1), mission, 0.1)["Team"]
    for robot in ("robot1", "robot2"):
        view.handle(said(robot, state((1.0, 2.0))), 0.1)
    assert rows_of(view.status(0.1), mission, 0.1)["Team"] == "3/4 up, no leader", "they will elect one of them"


def test_a_pipe_gets_each_alarm_and_its_end_once_and_the_panel_stays_small(view, mission) -> None:
    with shown(mission, Console(file=(pipe := io.StringIO()))) as show:
        for step in range(20):
            now_s = 0.5 * step
            text = f"[/b]\x1b[2J\nfor {step} s " + "long " * 20
            alarms = [Alarm(cause="robot_stuck", who=f"r{n}", text=text, remedy="help", since_s=0.0) for n in range(9)]
            view.handle(said("base", AlarmReport(epoch=1, alarms=tuple(alarms * (step < 10))), sequence=step), now_s)
            show(view.status(now_s), now_s)
            if step == 5:
                panel = panel_of(view.status(now_s), mission, now_s, width=80)
    lines = pipe.getvalue().splitlines()
    assert len(lines) == 2 * 9 + 9 and all(line.isprintable() and len(line) <= 100 for line in lines)
    assert " ".join(lines[: 2 * 9]).split().count("long") == 20 * 9, "one clause is wrapped, and not cut"
    assert lines[-1].startswith("   5.0 s  Attention  no longer reported: [/b]") and lines[-1].endswith("long …")
    assert panel[-1].startswith("and 5 more") and "".join(panel).count("help") == 4 and "".join(panel).isprintable()


def test_a_pipe_tells_of_a_dead_relay_once_and_does_not_call_its_effects_over(view, mission) -> None:
    split = Alarm(cause="team_split", text="split", remedy="", since_s=0.0)
    dead = Alarm(cause="robot_silent", who="robot1", text="dead", remedy="", since_s=0.0)
    effects = [structs.replace(split, cause=cause, follows_from="robot1") for cause in ("team_split", "nobody_leads")]
    with shown(mission, Console(file=(pipe := io.StringIO()))) as show:
        for step in range(6):
            report = AlarmReport(epoch=1, alarms=(dead, *effects) if step else (split,))
            view.handle(said("base", report, sequence=step), step)
            show(view.status(step), step)
    assert [line.split("Attention  ")[1] for line in pipe.getvalue().splitlines()] == ["split", "dead"]


@pytest.mark.parametrize("dies", [True, False])
def test_a_break_just_after_another_is_one_alarm_that_names_its_own_cause(view, mission, dies) -> None:
    """The chain is broken until 3 s, and again from 4.5 s. A relay that has died is missed a second later."""
    book = AlarmBook()
    dead = Concern("robot_silent", "lost contact", "", "robot1")
    with shown(mission, Console(file=(pipe := io.StringIO()))) as show:
        for step in range(20):
            now_s = 0.5 * step
            holds = 3.0 <= now_s < 4.5
            since_s = min(now_s - at_s for at_s in (0.0, 3.0, 4.5) if at_s <= now_s)
            broken = Concern("chain_broken", "first" if now_s < 3.0 else "second", "", patience_s=1.35)
            book.note([broken] * (not holds) + [dead] * (dies and now_s >= 5.5), now_s)
            bodies = state((1.0, 1.0)), chain(holds, since_s), AlarmReport(epoch=1, alarms=book.lasting(now_s))
            for number, body in enumerate(bodies):
                view.handle(said("base", body, sequence=3 * step + number), now_s)
            show(view.status(now_s), now_s)
    told = [line.split("Attention  ")[1] for line in pipe.getvalue().splitlines() if "Attention" in line]
    cause = "robot1 has failed or is out of range; the chain to the person is broken" if dies else "second"
    assert told == ["first", "no longer reported: first", cause]


def test_a_robot_that_is_cut_off_does_not_overrule_a_base_station_that_leads(view) -> None:
    view.handle(said("base", structs.replace(chain(True, 1.0), leader="base")), 1.0)
    for step, (now_s, holds) in enumerate([(1.2, True), (1.9, False)]):  # by then, the leader's report is overdue
        view.handle(said("robot1", structs.replace(chain(False, now_s - 1.2), acting="robot1"), step), now_s)
        status = view.status(now_s)
        assert status.contact.holds is status.persons[0].contact.holds is holds


def test_a_pipe_gets_all_cells_of_a_wide_table() -> None:
    cells = [letter * 30 for letter in "abcde"]
    print_table(Table(*cells, box=None), Console(file=(pipe := io.StringIO()), width=80))
    assert pipe.getvalue().split() == cells
