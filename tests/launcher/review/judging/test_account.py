"""A finished recording tells a mission by itself, and says the same as the review's figures."""

import numpy as np
import pytest
from msgspec import structs

from agents.core.advice_text import INTERRUPTED
from agents.core.records import Advised, MaydaySent, Mishap, Told
from agents.mission import RosterEntry
from agents.reporting.recording.recorder_layout import lay_out_views
from agents.reporting.recording.recorder_legend import list_entries
from planning.radio.radio_model import RadioModel
from protocol.messages import ChainReport, EstimateReport
from tests.agents.reporting.recording.recorded_rows import rows, views
from tests.launcher.review.judging.finished_recording import BASE, CORNER, events, finish, texts
from tests.launcher.review.judging.two_storeys import FIRST, at, estimate, house, walks
from tests.missions import make_mission

PERSON = (9.0, 9.0)
BEND = (9.0, 1.0)


def test_a_dead_relay_is_an_event_with_its_cause_and_who_mended_it(tmp_path):
    """robot1 dies in the bend of a corridor at 3 s, and robot2 drives there. At 9 s the base station dies."""
    records = [
        *walks(3.0, robot1=BEND),
        *walks(9.0, base=BASE),
        *walks(agent=PERSON, robot2=lambda t: (min(9.0, 2.0 + t), 1.0)),
        (3.05, "world", Mishap(kind="kill", who=("robot1",), text="robot1 is killed")),
        (9.05, "world", Mishap(kind="kill", who=("base",), text="base is killed")),
    ]
    file, metrics = finish(tmp_path, make_mission(BASE, PERSON, [BEND, (2.0, 1.0)]), CORNER, records)
    first, last = metrics.chain_breaks
    began, broke, back, again = events(file, "contact")
    assert began == (0.0, "Contact began.")
    assert broke[0] == pytest.approx(first.at_s + 0.1)
    assert broke[1].startswith("Break 1 at 3.1 s, for 2.8 s, at (9.0, 9.0) m: an injected fault killed robot1.")
    assert back[0] == pytest.approx(5.9, abs=0.11) and back[1] == "Break 1 ended: robot2 moved."
    assert again[1].startswith(f"Break 2 at {last.at_s:.1f} s")
    assert not events(file, "setback"), "a peer that was killed on purpose is no incident"
    assert not events(file, "summary"), "each break is listed once"
    assert events(file, "fault")[0] == (3.1, "Fault: robot1 is killed.")

    changes_s, states = zip(*texts(file, "/contact/person"), strict=True)
    assert states == ("in contact", "no contact") * 2
    assert np.subtract((broke[0], back[0], again[0]), changes_s[1:]) == pytest.approx(0.05), "rounded up to a tenth"
    chains = rows(file, "/world/chain/to_person", "LineStrips2D:strips")
    assert chains[0][1] == [[[*BASE], [*BEND], [*PERSON]]]
    assert [at_s for at_s, lines in chains if not lines] == pytest.approx([changes_s[1], changes_s[3]])
    assert texts(file, "/team/robot2") == [(0.05, "linked"), (9.15, "cut off")]
    for peer, at_s in (("robot1", 3.15), ("base", 9.15)):
        assert texts(file, f"/world/peers/{peer}/body", "Points2D:labels")[-1] == (at_s, f"{peer} (down)")
        assert texts(file, f"/mode/{peer}")[-1] == (at_s, "down")
        colours = rows(file, f"/world/peers/{peer}/body", "Points2D:colors")
        assert colours[0][0] is not None, "a static colour would hide all later ones"
        assert colours[-1][1] != colours[0][1]
    assert "Breaks" in texts(file, "/verdict", "TextDocument:text")[0][1]


def test_a_peer_that_comes_back_is_alive_again(tmp_path):
    paused = [one for one in walks(robot1=BEND) if not 2.0 < one[0] < 5.0]
    records = [*paused, *walks(base=BASE, agent=PERSON)]
    mission = make_mission(BASE, PERSON, [BEND])
    file, _ = finish(tmp_path, mission, CORNER, records)
    assert [text for _, text in texts(file, "/team/robot1")] == ["linked", "down", "linked"]
    assert [text for _, text in texts(file, "/mode/robot1")] == ["moving", "down", "moving"]


def test_upstairs_by_radio_the_person_is_linked_but_not_visible_and_the_published_region_is_shown(tmp_path):
    lies = at(10.0, 6.0, FIRST)
    radio = RadioModel(model="path-loss", links="radio", shadowing_db=0.0)
    _, _, own = estimate(4.0, lies, ("first",), [(10.0, 6.0)])
    told = EstimateReport(
        epoch=2,
        agent="agent",
        center=lies,
        area_m2=1.0,
        outline=own.rings[:1],
        age_s=0.1,
        storeys=("first",),
        text="First storey, A*t*tic.",
    )
    rivals = structs.replace(told, epoch=1, text="Former"), structs.replace(told, age_s=3.0, text="Stale")
    chain = ChainReport(epoch=2, leader="base", holds=True, since_s=0.0, links=(), text="")
    records = [
        *walks(base=(10.0, 5.0), agent=lambda t: (10.0, 6.0) if t < 2.5 else lies),
        (4.0, "base", own),
        *((4.0, "base", Told(body=body)) for body in (chain, told, *rivals)),
        (4.2, "agent", MaydaySent(sender="agent", text="My leg")),
    ]
    file, metrics = finish(tmp_path, make_mission((10.0, 5.0), (10.0, 6.0), [], radio=radio), house(), records)
    visible, in_contact, _ = np.mean([row for _, row in rows(file, "/connected", "Scalars:scalars")], axis=0)
    assert (visible, in_contact) == pytest.approx((metrics.whole_run.agent_visible, 1.0), abs=0.011)
    assert visible == pytest.approx(0.25, abs=0.011)
    assert np.allclose(rows(file, "/world/chain/to_person", "LineStrips3D:strips")[-1][1], [(10, 5, 0.3), (10, 6, 3.3)])

    ((_, corners),) = rows(file, "/world/published/person/area", "Mesh3D:vertex_positions")
    assert np.array(corners)[:, 2] == pytest.approx(3.0, abs=0.05)
    assert rows(file, "/published/area/person", "Scalars:scalars")[0] == (4.0, [1.0])
    assert texts(file, "/storey/shown/person") == [(4.0, "first")]
    assert texts(file, "/published/where", "TextDocument:text")[1:] == [
        (4.0, r"**First storey, A\*t\*tic.**"),
        (6.0, r"**Nothing was published after 4.0 s. Then: First storey, A\*t\*tic.**"),
    ]
    assert texts(file, "/published/contact/person") == [(4.0, "in contact"), (6.0, "unknown")]

    ((at_s, call),) = events(file, "mayday")
    assert at_s == 4.2 and "In truth, the person was in Attic, at (10.0, 6.0) m on storey first." in call
    assert np.allclose(rows(file, "/world/maydays/0", "Points3D:positions")[0][1], [(10.0, 6.0, 3.3)])


def test_reported_contact_is_unknown_while_the_device_denies_it(tmp_path):
    chain = Told(body=ChainReport(epoch=1, leader="base", holds=True, since_s=0.0, links=(), text=""))
    said = {1.5: ("wait", INTERRUPTED), 2.5: ("go", "Go on."), 3.5: ("back", "Go back."), 4.5: ("wait", "Wait here.")}
    records = [
        *walks(base=BASE, agent=BEND),
        *((float(at_s), "base", chain) for at_s in range(1, 10)),
        *((at_s, "agent", Advised(what=what, text=text, is_own=False)) for at_s, (what, text) in said.items()),
    ]
    file, _ = finish(tmp_path, make_mission(BASE, BEND, []), CORNER, records)
    assert texts(file, "/published/contact/person") == [
        (1.0, "in contact"),
        (2.0, "unknown"),
        (3.0, "in contact"),
        (4.0, "unknown"),
        (5.0, "in contact"),
    ]


def test_the_names_of_a_crowd_and_of_its_mayday_stand_a_line_apart(tmp_path):
    records = [*walks(base=BASE, agent=BEND, robot1=BEND), *walks(3.0, robot2=BEND)]
    records.append((4.2, "agent", MaydaySent(sender="agent", text="My leg")))
    file, _ = finish(tmp_path, make_mission(BASE, BEND, [BEND, BEND]), CORNER, records)
    labels, places = (rows(file, "/world/names", f"Points2D:{one}")[-1][1] for one in ("labels", "positions"))
    crowd = {label.strip(): y for label, (x, y) in zip(labels, places, strict=True) if x == BEND[0]}
    assert crowd.keys() == {"MAYDAY", "person", "robot1", "robot2 (down)"}
    assert min(np.diff(sorted(crowd.values()))) > 0.4, "20 pixels, where 10 m fill 500"
    assert rows(file, "/world/peers/robot1/body", "Points2D:show_labels")[-1][1] == [False]


def test_routers_have_their_names_and_a_colour_that_no_other_kind_of_peer_has(tmp_path):
    mission = make_mission(BASE, PERSON, [(2.0, 1.0)], radio=RadioModel(model="sight", routers=(BEND,)))
    spare = RosterEntry(name="spare", role="router", start=PERSON)
    mission = structs.replace(mission, roster=(*mission.roster, spare), carriers={"spare": "agent"})
    put_down = [one for one in walks(spare=(9.0, 8.0)) if one[0] > 4.0]
    file, _ = finish(tmp_path, mission, CORNER, [*walks(base=BASE, agent=PERSON, robot1=(2.0, 1.0)), *put_down])
    labels, colours = (rows(file, "/world/names", f"Points2D:{one}") for one in ("labels", "colors"))
    assert set(labels[0][1]) == {"base", "person", "robot1", "router1"}
    looks = dict(zip(labels[-1][1], colours[-1][1], strict=True))
    assert looks["spare"] == looks["router1"] not in [looks[name] for name in ("base", "person", "robot1")]


def test_an_agent_that_is_a_robot_is_shown_under_its_name(tmp_path):
    mission = make_mission(BASE, BEND, [], agent_is_robot=True)
    told = Told(body=EstimateReport(epoch=1, agent="agent", center=BEND))
    file, _ = finish(tmp_path, mission, CORNER, [*walks(base=BASE, agent=BEND), (1.0, "base", told)])
    assert rows(file, "/world/names", "Points2D:labels")[-1][1] == ["base", "agent"]
    assert texts(file, "/contact/agent") == [(0.05, "in contact")]
    assert rows(file, "/world/published/agent/center", "Points2D:positions") == [(1.0, [[*BEND]])]
    shown = [entry.text for entry in list_entries(mission, has_storeys=False, is_reviewed=True)]
    shown += [str(view.name) for view in views(lay_out_views(mission, None).root_container)]
    assert not [text for text in shown if "person" in text]
