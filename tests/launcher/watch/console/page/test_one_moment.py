"""No frame of a mission with faults makes the page say two things. The judge reads only what an operator reads."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import msgspec
import pytest
import shapely
from msgspec import structs
from playwright.sync_api import Page

from agents.mission import Mission, PersonTraits, Remark, Scripted
from agents.peer.composition import Casting
from launcher.describe.scenario_file.fault_timetable import Kill, Partition, Timetable
from launcher.run.live.observer import HEARD_KINDS, TeamView
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.fault_log import FaultLog
from launcher.watch.console.frames import (
    CapacityFrame,
    ConsoleFrame,
    MessagesFrame,
    PeersFrame,
    TextsFrame,
)
from launcher.watch.console.simulated_film import SimulatedFilm
from launcher.watch.console.worded_estimates import worded
from protocol.buses.bus import BusEvent
from protocol.carrying.notices import Capacity
from protocol.messages import ChainReport, Envelope, EstimateReport
from tests.further import FURTHER
from tests.launcher.watch.console.page.conftest import contacts_of, serving
from tests.launcher.watch.console.page.played_server import FLOOR, greeting, read
from tests.launcher.watch.console.page.shown_mission import MISSION, Broken
from tests.missions import make_mission
from tests.terminal_text import rows_of

pytestmark = [pytest.mark.timeout(240), pytest.mark.long]


OUT_OF_CONTACT = "Go back|Out of contact|broken|interrupted|does not answer|[Nn]o signal from|[Nn]o contact with"

TITLES = (
    ("Not known yet", "NO CONTACT yet"),
    ("Contact is uncertain", "CONTACT UNKNOWN"),
    ("[^|]* in contact", "IN CONTACT"),
    ("Contact is (broken|interrupted)|No contact with|[^|]* out of contact", "NO CONTACT s"),
)
"""How the band begins, and how the terminal's line then does."""


def contradictions(seen: dict) -> Iterator[str]:
    panels = seen["panels"]
    is_green = seen["colour"] == "held"
    if is_green and (found := re.search(OUT_OF_CONTACT, panels)):
        yield f"green beside '{found[0]}'"
    if is_green and re.search("base(leader, )?no contact", seen["team"]):
        yield "green without the base station"
    if "no alarm" in panels.lower() and (seen["mayday"] or not is_green or "no contact" in seen["team"]):
        yield "no alarm beside trouble"
    if re.match("Contact is", seen["band"]) and "persons" not in seen["band"] and "with the person is back" in panels:
        yield "contact is back, and is not"
    if seen["band"].startswith("Contact is uncertain") and re.search("chain (to \\w+ )?is broken", panels):
        yield "broken, and uncertain"
    if re.search(r"(was|heard|past the person) (at|near|in \w+ at) ", panels):
        yield "a position of the person without a bound"


def play(mission: Mission, faults: Timetable, seed: int) -> tuple[SimulatedFilm, list[list[ConsoleFrame]], list[str]]:
    """The frames of each moment, and the line of a terminal that listens by itself.

    As in a live run, probes come once a second, and show the contact of 1.5 s before.
    """
    mission = structs.replace(mission, seed=seed)
    team = SimulatedTeam(mission, Casting(mission, FLOOR), lambda *_: None, faults=faults)
    film = SimulatedFilm(mission, FLOOR, team, 32.0)
    terminal = TeamView(mission)
    inbox = list[BusEvent]()
    lines = list[str]()
    contacts = ContactLog(mission)
    team.network.attach("terminal", inbox.append, operator=True, kinds=HEARD_KINDS)
    while film.reel.ends_s < film.duration_s - 0.05:
        film.go_on(film.reel.ends_s + 0.1)
        while inbox:
            terminal.handle(inbox.pop(0), film.reel.ends_s)
        lines.append(rows_of(terminal.status(film.reel.ends_s), mission, film.reel.ends_s)["Contact"])
    moments = list[list[ConsoleFrame]]()
    chains = list[tuple[float, ChainReport]]()
    for step, now in enumerate(film.reel.moments):
        chains += [(now.time_s, one.body) for one in now.said if isinstance(one.body, ChainReport)]
        frames = [PeersFrame(up=tuple(now.up)), MessagesFrame(time_s=now.time_s, messages=now.said)]
        moments.append(
            [*contacts.add(now.time_s, now.said, now.up), *frames, TextsFrame(lines=film.reel.texts(now.time_s))]
        )
        if step % 10 == 0 and (old := [chain for at_s, chain in chains if at_s < now.time_s - 1.5]):
            routes = {name: ("base", name) * bool(old[-1].for_person(name).holds) for name in mission.person_traits}
            found = {
                name: Capacity(route=route, round_trip_s=0.1, at_least_bit_s=10**6, waiting_bytes={})
                for name, route in routes.items()
            }
            best = max(found.values(), key=lambda one: len(one.route))
            moments[-1].append(CapacityFrame(capacity=best, voice_refusal="", crew=found if mission.crew else {}))
    moments[0][:0] = greeting(mission)
    return film, moments, lines


WALK = Scripted(goals=((10.5, 1.0), (9.0, 6.0)), start_after_s=3.0, pause_s=2.0)
ALONE = make_mission(
    (0.5, 1.0),
    (4.0, 1.0),
    [(1.5, 0.6), (2.5, 1.4), (1.5, 4.0)],
    motion="steering",
    announces=False,
    behaviour=WALK,
    says=(Remark(at_s=25.0, text="Help", mayday=True),),
)
_PERSONS = (
    structs.replace(ALONE.tracked_agent, name=name, start=(x, 1.0)) for name, x in (("anna", 4.0), ("ben", 6.0))
)
CREW = structs.replace(ALONE, roster=(ALONE.base_station, *_PERSONS, *ALONE.robots), says=()).with_crew(
    dict.fromkeys(("anna", "ben"), PersonTraits(behaviour=WALK, radius_m=0.2, speed_m_s=0.5, announces=False))
)

KILLS = Kill(at_s=8.0, for_s=3.0, who="base"), Kill(at_s=18.0, for_s=4.0, who="robot2")


@pytest.mark.parametrize(
    ("mission", "faults", "seed"),
    [
        (ALONE, KILLS, 1),
        pytest.param(
            ALONE,
            # The person is heard again before the door, because robots wait 30 s for a tag that fell silent in sight.
            (Partition(at_s=1.0, for_s=7.0, group=("agent",)), Partition(at_s=19.0, for_s=4.0, group=("base",))),
            2,
            marks=FURTHER,
        ),
        pytest.param(CREW, (Partition(at_s=14.0, for_s=4.0, group=("ben",)), *KILLS), 3, marks=FURTHER),
    ],
    ids=["kills", "partitions", "crew"],
)
def test_no_frame_says_two_things(page: Page, tmp_path: Path, mission: Mission, faults: tuple, seed: int) -> None:
    film, moments, lines = play(mission, Timetable(faults=faults), seed)
    seen = list(zip(film.reel.moments, read(page, tmp_path, moments), strict=True))
    assert [(now.time_s, what, one) for now, one in seen for what in contradictions(one)][:3] == []
    bands = [next(words for title, words in TITLES if re.match(title, one["band"])) for _, one in seen]
    differing = [(band, line) for band, line in zip(bands, lines, strict=True) if not line.startswith(band)]
    assert len(differing) < 0.03 * len(lines), differing  # each listener gets a message with a delay of its own
    colours = [one["colour"] for _, one in seen]
    assert colours.count("held") > 100 and colours.count("broken") > 10
    assert mission.crew or any(one["mayday"] for _, one in seen)
    told = {said.body.text for now, _ in seen for said in now.said if isinstance(said.body, EstimateReport)}
    shown = {one["position"].rpartition("Then: ")[2] for _, one in seen} - {"", "Position unknown."}
    assert shown <= told and (mission.crew or len(shown) > 20)


WORDS = """async (cases) => {
    const part = (file) => import(new URL(file, document.baseURI).href);
    const [{ Team }, words] = await Promise.all(["team.js", "whereabouts.js"].map(part));
    const roster = [{ name: "base" }, { name: "agent", role: "tracked_agent" }];
    return cases.map(([envelope, time_s]) => {
        const team = new Team({ roster, routers: {}, crew: {}, agent_speed_m_s: 1.5, epoch_unix_s: 1000 });
        team.take({ time_s, messages: [envelope], is_recap: true });
        const [person] = team.moment().persons;
        return [words.whereIs(person), words.isSpread(person)];
    });
}"""


def test_a_ring_or_pieces_get_no_sign_and_an_old_answer_says_that_it_is_old(page: Page, tmp_path: Path) -> None:
    """The estimates have no words, as in recordings of earlier versions."""

    def square(x: float, half_m: float) -> tuple:
        return tuple(shapely.box(x - half_m, -half_m, x + half_m, half_m).exterior.coords[:-1])

    regions = (
        ((square(0.0, 0.5),), ("Lab",), 0.0, False),
        ((square(0.0, 0.5),), ("Lab", ""), 9.0, False),
        ((square(0.0, 0.3), square(2.0, 0.3)), ("Lab", "Office", "Hall"), 0.0, True),
        ((square(1.0, 1.1), square(1.0, 0.9)), tuple("ABCDEF"), 0.0, True),
        ((square(0.0, 4.0),), (), 0.0, True),
    )
    cases = []
    for outline, rooms, later_s, _ in regions:
        body = EstimateReport(epoch=1, agent="agent", center=(0.04, 0.0), outline=outline, rooms=rooms, age_s=0.0)
        cases.append((worded(Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=1000.0, body=body)), later_s))
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        words, spread = zip(*page.evaluate(WORDS, json.loads(msgspec.json.encode(cases))), strict=True)
    assert spread == tuple(is_spread for *_, is_spread in regions)
    assert words[0] == "In Lab. Within 0.8 m of (0.0, 0.0). Last range 0.0 s ago."
    assert words[1].startswith("No news for 9 s; by now up to 15 m from this point. Then: In Lab or an unnamed area.")
    assert words[3].startswith("In A, B, C or 3 other rooms. Within 2.4 m of (0.0, 0.0).")


FAULTS_ROW = """async (moments) => {
    const { OperatorConsole } = await import(new URL("console.js", document.baseURI).href);
    const page = new OperatorConsole();
    for (const frame of JSON.parse(moments)) page.take(frame);
    page.write();
    const { width } = page.strip.canvas;
    return page.strip.canvas.getContext("2d").getImageData(70, 49, width / 4, 13).data.some((value) => value);
}"""


@pytest.mark.parametrize(
    ("cause", "is_fault"), [("agent_unheard", False), ("few_voters", False), ("robot_stuck", True)]
)
def test_the_row_of_faults_shows_only_faults(page: Page, tmp_path: Path, cause: str, is_fault: bool) -> None:
    def said(time_s: int) -> tuple[Envelope, ...]:
        chain, alarms = Broken().at(time_s + 13).messages
        alarm = structs.replace(alarms.body.alarms[0], cause=cause, since_s=time_s - 5.0)
        return chain, structs.replace(alarms, body=structs.replace(alarms.body, alarms=(alarm,) if time_s > 5 else ()))

    told = [MessagesFrame(time_s=time_s, messages=said(time_s)) for time_s in range(40)]
    log = FaultLog(MISSION)
    faults = [fault for frame in told for fault in log.add(frame.time_s, frame.messages, frozenset({"base"}))]
    frames = [*greeting(MISSION), *contacts_of(MISSION, *told), *faults, *told]
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        assert page.evaluate(FAULTS_ROW, msgspec.json.encode(frames).decode()) is is_fault


CONTACT_ROW = """async (frames) => {
    const { OperatorConsole } = await import(new URL("console.js", document.baseURI).href);
    const page = new OperatorConsole();
    for (const frame of JSON.parse(frames)) page.take(frame);
    page.write();
    const { canvas } = page.strip;
    const above = canvas.getContext("2d").getImageData(70, 3, canvas.width - 90, 1).data;  // above the green
    return above.filter((alpha, i) => i % 4 === 3 && alpha > 128).length;
}"""


@pytest.mark.parametrize("holds", [True, None, False])
def test_the_strip_shows_a_spell_that_is_shorter_than_a_second(page: Page, tmp_path: Path, holds: bool | None) -> None:
    def said(tenth: int) -> MessagesFrame:
        now = holds if tenth in (1002, 1003) else True
        chain = ChainReport(epoch=1, leader="base", holds=now, since_s=1000.0 * bool(now), links=(), text="")
        envelope = Envelope(sender="base", incarnation=0, sequence=tenth, sent_at_s=0.0, body=chain)
        return MessagesFrame(time_s=tenth / 10, messages=(envelope,))

    told = [said(tenth) for tenth in range(2000)]
    frames = [*greeting(MISSION), *contacts_of(MISSION, *told), *told[::10]]
    with serving(Broken(), tmp_path / "address") as door:
        page.goto(door.address)
        marked_px = page.evaluate(CONTACT_ROW, msgspec.json.encode(frames).decode())
    assert marked_px == 0 if holds else 2 <= marked_px <= 4
