"""The lines of a live run: each fits 100 characters, and comes only when an operator would act on it."""

from __future__ import annotations

import io
from dataclasses import replace

import pytest
from msgspec import structs
from rich.console import Console

from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.whereabouts import PersonDisc
from launcher.describe.scenario_file.preparation import make_mission as mission_of
from launcher.describe.starter.first_scenario import open_scenario
from launcher.run.live.chaos_control import KEYS
from launcher.run.live.observer import PeerStatus, Status
from launcher.run.live.person_view import Contact, PersonStatus
from launcher.run.live.short_lines import ShortLines
from launcher.run.live.status import draw, shown
from launcher.terminal import warn
from planning.environment.building_floor import BuildingRooms
from protocol.messages import Alarm, ChainReport, LikelyRoom, NearestRadio, OpenCall, ReliefReport, RouterStatus
from tests.launcher.run.live.deployments import deployment
from tests.missions import make_mission
from tests.named_floor import named_floor

MISSION = structs.replace(make_mission((1.0, 1.0), (3.0, 1.0), [(2.0, 1.0)]), announces=False)
PEERS = tuple(PeerStatus(entry.name, True, "holding", (1.0, 1.0), True) for entry in MISSION.roster)
CHAIN = ChainReport(epoch=1, leader="base", holds=True, since_s=0.0, links=(), text="", route=("base", "agent"))
CALM = Status(PEERS, None, deployment(1), "base", None, Contact(True, 0.5), chain=CHAIN)
STARTING = Status(tuple(replace(peer, up=False) for peer in PEERS), None, None, None, None, None)
LINES = ShortLines(79)


def printed(moments, mission=MISSION, rooms=()):
    """The lines that a pipe gets for pairs of a mission time and a status."""
    with shown(mission, Console(file=(pipe := io.StringIO())), rooms) as show:
        for now_s, status in moments:
            show(status, now_s)
    return pipe.getvalue().splitlines()


def under(heading, lines):
    """The times and texts of the lines with a heading."""
    return [(float(line[:6]), line[21:]) for line in lines if line[10:].startswith(heading)]


def track(**chances):
    rooms = tuple(LikelyRoom(name=name, chance=chance) for name, chance in chances.items())
    return LikelyDisc((4.0, 2.0), 1.5, rooms)


def test_a_usual_start_is_told_by_its_outcome_alone():
    moments = (0.2, STARTING), (0.4, replace(STARTING, contact=Contact(False, 0.0))), (0.6, CALM)

    assert printed(moments) == [
        "   0.6 s  Contact    IN CONTACT since 0.5 s",
        "   0.6 s  Team       3/3 up, base leads, 0 relays",
    ]


def test_what_is_still_missing_after_the_start_is_told():
    assert printed((now_s, STARTING) for now_s in (0.2, 9.8, 10.0, 20.0)) == [
        "  10.0 s  Contact    NO CONTACT yet",
        "  10.0 s  Person     not found yet",
        "  10.0 s  Team       0/3 up, starting",
    ]


def test_a_break_is_told_at_once_even_during_the_start_and_another_route_is_not():
    relayed = replace(CALM, chain=structs.replace(CHAIN, route=("base", "robot1", "agent")))
    broken = replace(CALM, contact=Contact(False, 6.0))
    healed = replace(CALM, contact=Contact(True, 6.2))

    assert printed([(0.6, CALM), (1.0, relayed), (5.0, relayed), (6.0, broken), (6.2, healed)])[2:] == [
        "   6.0 s  Contact    NO CONTACT since 6.0 s",
        "   6.2 s  Contact    IN CONTACT since 6.2 s",
    ]


def test_another_room_is_news_when_it_is_likely_and_lasts():
    hall = track(Hall=0.9, Lab=0.1)
    lab = track(Lab=0.7, Hall=0.3)
    unsure = track(Lab=0.55, Hall=0.45)
    glimpse = [hall, lab, hall]
    at_the_door = [hall] * 4 + [lab] * 4
    tracks = glimpse + [unsure] * 5 + [lab] * 2 + at_the_door * 2 + [hall] * 10

    lines = printed((float(now_s), replace(CALM, likely=one)) for now_s, one in enumerate(tracks))

    assert under("Person", lines) == [
        (0.0, "Hall (90 %). Probably within 1.5 m of (4.0, 2.0)."),
        (9.0, "Lab (70 %). Probably within 1.5 m of (4.0, 2.0)."),
        (35.0, "Hall (90 %). Probably within 1.5 m of (4.0, 2.0)."),
    ]


def test_a_lost_track_is_told_at_once_with_what_is_still_certain():
    found = replace(CALM, likely=track(Hall=0.9), whereabouts=PersonDisc((4.0, 2.0), 9.0, ("Hall", "Lab")))
    lost = replace(found, likely=replace(found.likely, is_lost=True))

    told = under("Person", printed([(1.0, found), (1.2, lost)]))

    assert told[1] == (1.2, "Track lost. In Hall or Lab, within 9.0 m of (4.0, 2.0).")


def test_each_router_and_each_outlook_of_the_batteries_is_told_once():
    def status(down, outlook):
        routers = tuple(RouterStatus(name=name, state="put_down", is_heard=True, carrier="agent") for name in down)
        relief = ReliefReport(epoch=1, robots=(), outlook=outlook, text=f"{outlook} {len(down)}")
        return replace(CALM, chain=structs.replace(CHAIN, routers=routers), relief=relief)

    states = status("a", "for_good"), status("ab", "for_good"), status("ab", "limited")
    lines = printed((3.0 * step, one) for step, one in enumerate(states))

    assert under("Routers", lines) == [(0.0, "the person has put a down"), (3.0, "the person has put b down")]
    assert under("Batteries", lines) == [(0.0, "for_good 1"), (6.0, "limited 2")]


UNNAMED = (LikelyRoom(name="", chance=0.7), LikelyRoom(name="Lab", chance=0.3))
UPSTAIRS = (LikelyRoom(name="Lab", chance=0.84, storey="first"), LikelyRoom(name="Hall", chance=0.16, storey="ground"))
MANY = tuple(f"Conference room {number}" for number in range(6))


@pytest.mark.parametrize(
    ("mark", "text"),
    [
        (PersonDisc((4.0, 2.0), 1.21, likely=UNNAMED), "An unnamed area (70 %). Within 1.3 m of (4.0, 2.0)."),
        (LikelyDisc((4.0, 2.0), 1.5, UPSTAIRS), "First storey, Lab (80 %). Probably within 1.5 m of (4.0, 2.0)."),
        (track(Hall=0.15, Lab=0.1), "Probably in Hall or Lab, within 1.5 m of (4.0, 2.0)."),
        (replace(track(Hall=0.9), walked_m=3.0), "Probably in or near Hall, within 1.5 m of (4.0, 2.0)."),
        (PersonDisc((4.0, 2.0), 20.0, MANY), "Within 20.0 m of (4.0, 2.0)."),
    ],
)
def test_the_line_on_a_person_claims_no_more_than_the_estimate(mark, text):
    assert LINES.describe_mark(mark) == text


def test_a_signal_that_is_old_has_its_age():
    nearest = NearestRadio(name="hall", signal_dbm=-60.0, room="Lobby", age_s=7.0)

    assert LINES.describe_nearest(nearest) == "Position unknown. Heard best by hall in Lobby, 7 s ago."


def test_a_long_route_counts_its_first_relays():
    stops = ["base", *(f"robot{number}" for number in range(1, 10)), "person"]

    assert ShortLines(50).describe_route(stops) == "base → 7 relays → robot8 → robot9 → person"


def test_an_alarm_loses_its_last_clauses_and_a_users_own_text_is_wrapped_whole():
    words = "my leg is trapped; " * 5 + "come"
    unheard = "no range to the person for 5.0 s; by their steps, they are probably in East corridor, within 2.5 m"
    alarms = (
        Alarm(cause="agent_unheard", text=unheard, remedy="", since_s=0.0),
        Alarm(cause="sensor_failed", text=words, remedy="", since_s=0.0),
    )
    call = OpenCall(caller="agent", at_s=1.0, text=words)

    lines = printed([(1.0, replace(CALM, alarms=alarms, calls=(call,)))])

    assert under("Attention", lines)[0] == (1.0, "no range to the person for 5.0 s")
    assert " ".join(" ".join(lines).split()).count(words) == 2
    assert max(map(len, lines)) <= 100 and lines[1].startswith(" " * 21)


def test_the_alarm_of_a_dead_relay_keeps_its_position_rather_than_its_effects():
    effects = "the chain to the person is broken; the team has split"
    text = f"robot1 has failed or is out of range; {effects}; last known position: West hall at (1.0, 6.5) m"
    alarm = Alarm(cause="robot_silent", who="robot1", text=text, remedy="", since_s=0.0)

    told = under("Attention", printed([(1.0, replace(CALM, alarms=(alarm,)))]))

    assert told == [(1.0, "robot1 has failed or is out of range; last heard: West hall at (1.0, 6.5) m")]


def test_long_names_of_a_crew_in_a_building_fit_without_wrapping():
    opened = open_scenario("storeys")
    building = opened.ground.environment.building
    names = [f"firefighter_of_the_second_team_{number}" for number in (1, 2)]
    person = opened.scenario.agent
    crew = structs.replace(
        opened.scenario, agents={names[0]: person, names[1]: structs.replace(person, announces=True)}
    )
    mission = mission_of(crew, (crew.base.position,) * crew.robot_count, None, {}, None)
    room = "Laboratory for materials in the north wing"
    rooms = BuildingRooms(named_floor(room, "Lab", "Corridor").rooms)
    rooms.building = building

    likely = (LikelyRoom(name=room, chance=0.8, storey="first"),)
    route = ("base", *(robot.name for robot in mission.robots), names[0])
    persons = (
        PersonStatus(
            names[0], None, None, Contact(True, 1.0), "at_risk", route, None, LikelyDisc((4.0, 2.0), 1.5, likely)
        ),
        PersonStatus(names[1], (1.5, 1.0), None, Contact(None, 1.0, doubt=f"the device of {names[1]} is silent")),
    )
    peers = tuple(PeerStatus(entry.name, True, "holding", (1.0, 1.0), True) for entry in mission.roster)
    status = replace(CALM, peers=peers, crew=persons)

    lines = printed([(3600.0, status)], mission, rooms)
    Console(file=(screen := io.StringIO()), width=200).print(draw(status, mission, 3600.0, rooms))
    panel = screen.getvalue().splitlines()

    assert len(lines) == len(panel) - 2 == 6, "\n".join(lines)
    assert max(map(len, lines + panel)) <= 100
    assert [line[43:] for line in lines[1:4]] == [
        "base → 2 relays → robot3 → firefighter_of_…am_1 (at risk)",
        "First storey, Laboratory for …wing (80 %).",
        "CONTACT UNKNOWN since 1.0 s",
    ]


def test_the_keys_and_a_long_warning_fit():
    warn("far " * 40, Console(file=(pipe := io.StringIO())))
    lines = pipe.getvalue().splitlines()

    assert [line.count("far") for line in lines] == [23, 17]
    assert max(map(len, [*lines, *KEYS])) <= 100
