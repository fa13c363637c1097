"""A router that the person carries counts as a relay, where the team can do without its ranges."""

import shutil
from pathlib import Path

import pytest

import launcher
from launcher.describe.scenario_file.preparation import prepare

SCENARIOS = Path(launcher.__file__).parent / "scenarios"
TOO_FAR = "agent.goals[1] [24.3, 19.4] needs 3 robots, and there are 2: "
COUNTS_ON_IT = "The farthest positions need 3 relays, so the team counts on carried routers there."
IN_TIME = "the chain will break there, unless carried routers are put down in time"


@pytest.mark.parametrize(
    ("old", "new", "ending"),
    [
        ("", "", None),
        ("steps = true", "", "a carried router relays there, but measures no ranges; set steps = true in [agent]"),
        ("steps = true", "steps = true\nmanners.puts_routers_down = false", IN_TIME),
        ('carried_by = "agent"', 'carried_by = "robot1"', IN_TIME),
        ('[routers.router1]\ncarried_by = "agent"', "", "the chain will break there"),
    ],
)
def test_the_demo_has_no_warning_only_while_its_router_serves_a_person_with_steps(tmp_path, old, new, ending):
    shutil.copytree(SCENARIOS / "basement", tmp_path / "basement")
    file = tmp_path / "demo.toml"
    file.write_text((SCENARIOS / "demo.toml").read_text().replace(old, new))

    told = []
    warnings = prepare(file, told.append).warnings

    assert warnings == (() if ending is None else (TOO_FAR + ending,))
    assert (COUNTS_ON_IT in told) == (ending is None)
