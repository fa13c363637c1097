"""A team that others can reach needs keys, and is told how to make them."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
from msgspec import structs
from typer.testing import CliRunner

from agents.core.plug_ins import DriverChoice
from agents.mission import Mission
from launcher.cli import app
from launcher.commands.doctor import check_scenario
from launcher.describe.scenario_file.keys import make_lacking_keys, with_keys
from launcher.describe.scenario_file.scenario import ScenarioFault, read_scenario
from tests.missions import make_mission

SCENARIO = 'map = "office"\n[base]\nposition = [1, 1]\n[agent]\nstart = [2, 1]\n[robots]\ncount = 2\n[network]\n'


def team(*listens: str) -> Mission:
    """A team whose peers listen there."""
    mission = make_mission((1.0, 1.0), (2.0, 1.0), [(1.0, 2.0), (1.0, 3.0)])
    endpoints = (*listens, *["tcp/127.0.0.1:17450"] * (4 - len(listens)))
    roster = (structs.replace(entry, endpoint=to) for entry, to in zip(mission.roster, endpoints, strict=True))
    return structs.replace(mission, roster=tuple(roster))


def sightline(*words: object) -> str:
    result = CliRunner().invoke(app, [str(word) for word in words])
    assert result.exit_code in (0, 2), (result.output, result.exception)
    return result.output


def test_a_team_on_loopback_needs_no_keys_and_any_other_is_told_how_to_make_them(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO)
    scenario = read_scenario(file)
    assert with_keys(file, scenario, team()) == team()
    driven = structs.replace(
        team(), drivers={"robot1": DriverChoice(driver="zenoh", options={"listen": "tcp/0.0.0.0:17501"})}
    )
    for mission, where in ((team("tcp/10.0.0.5:17447"), "tcp/10.0.0.5:17447"), (driven, "tcp/0.0.0.0:17501")):
        with pytest.raises(ScenarioFault) as refused:
            with_keys(file, scenario, mission)
        assert f"{where} can be reached from other machines" in str(refused.value)
        assert f"`sightline keys init {file}`" in str(refused.value)

    # As it says, in any order:
    file.write_text(SCENARIO + 'keys = "keys"\n')
    with pytest.raises(ScenarioFault, match=f"keys has no credentials yet; `sightline keys init {file}` makes them"):
        with_keys(file, read_scenario(file), team())
    assert "credentials for base, robot1, robot2, agent, launcher" in sightline("keys", "init", file)
    scenario = read_scenario(file)
    for mission in (team("tcp/10.0.0.5:17447"), driven):
        assert with_keys(file, scenario, mission) == structs.replace(mission, keys=str(tmp_path / "keys"))


def test_the_commands_make_show_and_revoke(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO + 'keys = "team"\n')
    assert "there is no keys/authority.crt; `sightline keys init keys` makes it" in sightline("keys", "list")
    sightline("keys", "init", file)
    assert "team/ada.key is for operator ada, until 20" in sightline("keys", "add", "ada", "team")
    assert "is for driver robot2_driver" in sightline("keys", "add", "robot2_driver", file)
    assert "has an authority already" in sightline("keys", "init", "team")
    assert "Copy team/revoked.json to the other hosts" in sightline("keys", "revoke", "robot2", "team")
    rows = [line.split("│")[1:-1] for line in sightline("keys", "list", file).splitlines() if "│" in line]
    states = {name.strip(): (office.strip(), state.strip()) for name, office, _, state in rows}
    assert states["robot1"] == ("peer", "valid")
    assert states["robot2"] == ("peer", "was revoked")
    assert (states["ada"][0], states["robot2_driver"][0]) == ("operator", "driver")
    with pytest.raises(
        ScenarioFault, match=r"network\.keys: .*robot2 was revoked; `sightline keys add robot2 .*/team` makes"
    ):
        with_keys(file, read_scenario(file), team())


def test_only_a_peer_that_has_never_had_credentials_gets_them_unasked(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    keys = tmp_path / "keys"

    def make(more: str = "") -> list[str]:
        file.write_text(SCENARIO + 'keys = "keys"\n' + more)
        return make_lacking_keys(file, read_scenario(file))

    assert make() == ["base", "robot1", "robot2", "agent", "launcher"]
    sightline("keys", "revoke", "robot2", file)
    (keys / "robot2.crt").unlink()
    before = {one: one.read_bytes() for one in keys.iterdir()}
    assert make("[routers.hall]\nposition = [3, 1]\n") == ["hall"]
    assert all(one.read_bytes() == content for one, content in before.items())
    assert re.search(r"hall +│ router", sightline("keys", "list", file))
    (keys / "authority.key").unlink()
    assert make("[routers.stairs]\nposition = [3, 1]\n") == []


def test_the_doctor_says_first_that_keys_are_missing_and_what_makes_them(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO + 'keys = "keys"\n')
    finding = next(check_scenario(str(file), 0.0))
    assert (finding.grade, finding.what) == ("wrong", "keys")
    assert finding.text == f"network.keys: {tmp_path}/keys has no credentials yet"
    assert finding.remedy == f"`sightline keys init {file}` makes them"


@pytest.mark.parametrize(
    ("options", "refusal"),
    [
        ({"listen": "udp/127.0.0.1:17502"}, "options.listen of robot1: udp/127.0.0.1:17502 uses 'udp'"),
        ({"listen": "ws/0.0.0.0:17502"}, "uses 'ws'"),
        ({"listen": "tcp/0.0.0.0:17502#iface=lo;enable_mtls=false"}, "sets 'enable_mtls'"),
        ({"listen": "tcp/0.0.0.0:17502", "keys": ""}, "options.keys of robot1 is empty"),
    ],
)
def test_a_team_with_keys_refuses_links_that_they_would_not_protect(
    options: dict[str, str], refusal: str, tmp_path: Path
) -> None:
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO + 'keys = "keys"\n')
    sightline("keys", "init", file)
    driven = structs.replace(team(), drivers={"robot1": DriverChoice(driver="zenoh", options=options)})
    with pytest.raises(ScenarioFault, match=refusal):
        with_keys(file, read_scenario(file), driven)


def test_check_refuses_in_the_words_of_run(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    file.write_text(SCENARIO + 'keys = "keys"\n')
    checked, run = (CliRunner().invoke(app, [command, str(file)]) for command in ("check", "run"))
    assert checked.exit_code == run.exit_code == 2
    assert "has no credentials yet" in checked.stderr
    assert checked.stderr == run.stderr
    assert "sound" not in checked.stdout


def test_check_does_not_call_sound_what_only_one_command_takes(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    faults = '[[faults]]\nkind = "duplicate"\nat_s = 1.0\nshare = 0.5\n'
    file.write_text(SCENARIO + faults)
    verdict = " ".join(sightline("check", file).split())
    assert "is for `sightline simulate` only: 2 robots. `sightline run` cannot run it: faults[0].kind" in verdict
    assert "is sound" not in verdict


def test_a_router_never_runs_with_the_key_of_an_operator(tmp_path: Path) -> None:
    file = tmp_path / "trial.toml"
    folder = tmp_path / "keys"
    file.write_text(SCENARIO + 'keys = "keys"\n[routers.hall]\nposition = [3, 1]\n')
    sightline("keys", "init", file)
    assert "is for router hall" in sightline("keys", "add", "hall", folder), "a renewed key keeps its office"
    assert "is for router router7" in sightline("keys", "add", "router7", folder)

    file.write_text(file.read_text() + "[routers.stairs]\nposition = [4, 1]\n")
    assert "is for operator stairs" in sightline("keys", "add", "stairs", folder)
    with pytest.raises(ScenarioFault, match=f"no key for the router stairs; `sightline keys add stairs {file}` makes"):
        with_keys(file, read_scenario(file), team())
    assert "is for router stairs" in sightline("keys", "add", "stairs", file)
    assert with_keys(file, read_scenario(file), team()).keys == str(folder)
