"""``check`` says which robots drive on in a team that splits."""

from __future__ import annotations

from typing import Any

import pytest
from msgspec import structs

from launcher.describe.scenario_file.split_rule import describe_split_rule
from tests.missions import make_mission

STARTS = [(float(x), 2.0) for x in range(1, 8)]


@pytest.mark.parametrize(
    ("settings", "why"),
    [
        ({"scanner": True}, "each partition drives on, because all robots have scanners"),
        ({"scanner": True, "needs_majority": True}, "majority drives on, because planning.needs_majority is true"),
        ({"needs_majority": True}, "majority drives on, because the robots have no scanners"),
        ({"motion": "stages", "needs_majority": True}, "majority drives on, because the robots drive in stages"),
    ],
)
def test_it_names_the_rule_and_its_reason(settings: dict[str, Any], why: str) -> None:
    assert describe_split_rule(make_mission((1.0, 1.0), (2.0, 1.0), STARTS, **settings))[0].endswith(f"{why}.")


def test_it_names_the_robot_that_lacks_a_scanner() -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), STARTS[:2], scanner=True)
    build = mission.build_of("robot1")
    mixed = mission.with_fleet({"robot1": build, "robot2": structs.replace(build, scanner=False)})
    assert describe_split_rule(mixed)[0].endswith("because robot2 has no scanner.")


@pytest.mark.parametrize("robots", range(2, 8))
def test_neither_side_of_the_split_that_it_names_has_a_majority(robots: int) -> None:
    mission = make_mission((1.0, 1.0), (2.0, 1.0), STARTS[:robots], meeting="hosts")
    near = (robots + 1) // 2
    far = robots // 2
    assert f"leaves {near} on the base station's side and {far} on the other" in describe_split_rule(mission)[1]
    voters = mission.voters
    assert voters.breaks_ties and not voters.is_majority(voters.voters[:near])
    assert not voters.is_majority(voters.voters[-far:])
