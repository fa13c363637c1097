"""The tables of a crew: what they give, and the sentence for each fault."""

from __future__ import annotations

import pytest

from launcher.scenario_file.scenario import ScenarioFault, read_scenario

HEAD = 'map = "office"\nbase.position = [1.5, 11.0]\nrobots.count = 3\n'
ANNA, BEN = "[agents.anna]\nstart = [4, 10]\n", "[agents.ben]\nstart = [4, 11]\n"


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
        (f'{ANNA}{BEN}[planning]\npolicy = "convoy"\n', "plans for one person"),
    ],
)
def test_a_fault_is_one_sentence_with_place_and_remedy(tmp_path, text, says):
    with pytest.raises(ScenarioFault, match=says):
        read(tmp_path, text)
