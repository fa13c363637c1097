"""The tables of a crew: what they give, and the sentence for each fault."""

from __future__ import annotations

import pytest

from agents.mission import write_mission
from launcher.describe.scenario_file.preparation import prepare
from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario

HEAD = 'map = "office"\nbase.position = [1.5, 11.0]\nrobots.count = 3\n'
ANNA = "[agents.anna]\nstart = [4, 10]\n"
BEN = "[agents.ben]\nstart = [4, 11]\n"


def read(tmp_path, text):
    (tmp_path / "crew.toml").write_text(HEAD + text)
    return read_scenario(tmp_path / "crew.toml")


def test_each_person_has_their_own_keys_and_a_process(tmp_path):
    scenario = read(tmp_path, f"{ANNA}speed_m_s = 1.2\n{BEN}announces = false\n")
    assert {name: (one.speed_m_s, one.is_announcing) for name, one in scenario.persons.items()} == {
        "anna": (1.2, True),
        "ben": (0.5, False),
    }
    assert scenario.processes[-2:] == ("anna", "ben")


RANGED = 'robots.driver = "zenoh"\n'
ALONE = "[agent]\nstart = [4, 10]\n"
REAL = "simulated = false\n"


@pytest.mark.parametrize(
    ("text", "speeds_m_s", "warned"),
    [
        (ALONE + REAL, [1.5], []),
        (f"{ALONE}{REAL}speed_m_s = 0.5\n", [0.5], ["agent.speed_m_s is 0.5"]),
        (f"{ALONE}{REAL}speed_m_s = 1.3\n", [1.3], []),
        (ALONE, [0.5], []),
        (ANNA + BEN + REAL, [0.5, 1.5], []),
        (f"{ANNA}{REAL}{BEN}{REAL}speed_m_s = 1.2\n", [1.5, 1.2], ["agents.ben.speed_m_s is 1.2"]),
    ],
    ids=["real", "real and slow", "real at a walk", "simulated", "one of a crew", "slow in a crew"],
)
def test_a_real_person_walks_briskly_unless_stated_and_less_than_a_walk_is_warned_of(
    tmp_path, text, speeds_m_s, warned
):
    read(tmp_path, RANGED + text)
    ready = prepare(tmp_path / "crew.toml", lambda _: None)
    assert [person.speed_m_s for person in ready.mission.person_traits.values()] == speeds_m_s
    assert ready.mission.agent_speed_m_s == max(speeds_m_s)
    assert [text.partition(",")[0] for text in ready.warnings if "safety distance" in text] == warned


def test_a_stored_run_keeps_the_speed_with_which_it_ran(tmp_path):
    read(tmp_path, f"{RANGED}{ALONE}{REAL}speed_m_s = 0.5\n")
    ready = prepare(tmp_path / "crew.toml", lambda _: None)
    run = RunFolder(tmp_path)
    write_mission(run.mission_file, ready.mission)
    (run.path / "scenario.toml").write_text(HEAD + RANGED + ALONE + REAL)
    assert run.read_mission().agent_speed_m_s == 0.5


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("[[agent]]\nstart = [4, 10]\n", r"agent is a list; .* \[agents.anna\]"),
        (f"[agent]\nstart = [4, 10]\n{BEN}", r"both \[agent\] and \[agents\]"),
        ("[agents]\nstart = [4, 10]\n", "one table for each person"),
        ("".join(f"[agents.p{n}]\nstart = [4, {n}]\n" for n in range(9)), "9 persons; a crew has at most 8"),
        ('[agents."Anna B"]\nstart = [4, 10]\n', "cannot name a person"),
        ("[agents.robot2]\nstart = [4, 10]\n", "choose another name"),
        (f"{ANNA}[agents.ben]\nheeds = true\n", "agents.ben.start is missing"),
        (f"{ANNA}{BEN}sped_m_s = 1\n", r"in \[agents.ben\]; did you mean 'speed_m_s'"),
        (f'{ANNA}{BEN}behaviour = "tur"\n', "agents.ben.behaviour is 'tur'; did you mean 'tour'"),
        (f'{ANNA}{BEN}behaviour = "script"\n', r"add goals .* to \[agents.ben\]"),
        (f'{ANNA}{BEN}stays_with = "carl"\n', "one of anna, ben"),
        (f'{ANNA}stays_with = "ben"\n{BEN}stays_with = "anna"\n', "leads in a circle"),
        (f"{ANNA}enters_s = 5\nleaves_s = 5\n", "make leaves_s later"),
        ("[agent]\nstart = [4, 10]\npriority = 1\n", "for the persons of a crew"),
    ],
)
def test_a_fault_is_one_sentence_with_place_and_remedy(tmp_path, text, says):
    with pytest.raises(ScenarioFault, match=says):
        read(tmp_path, text)


def test_a_policy_plans_for_a_crew_only_if_it_says_that_it_can(tmp_path):
    file = tmp_path / "crew.toml"
    file.write_text(f'{HEAD}{ANNA}{BEN}[planning]\npolicy = "convoy"\n')
    with pytest.raises(ScenarioFault, match="plans for one person"):
        prepare(file, lambda _: None)
    (tmp_path / "heir.py").write_text(
        "from agents.leader.foresight.foresight import Foresight\nclass Heir(Foresight):\n    pass\n"
    )
    file.write_text(f'{HEAD}{ANNA}{BEN}[planning]\npolicy = "heir:Heir"\n')
    assert prepare(file, lambda _: None).casting.roadmap.abilities.crews
