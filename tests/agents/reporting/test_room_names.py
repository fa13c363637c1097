"""Alarms and reports say the room, also after the map has been revised."""

from __future__ import annotations

import pytest
import shapely

from agents.reporting.agent_in_view import AgentRegion
from agents.reporting.map_report import describe_map
from agents.reporting.situation_text import describe_chain, describe_region
from launcher.describe.scenario_file.fault_timetable import Kill
from planning.environment import Environment
from protocol.messages import ChainLink
from tests.agents.mapping.mapped_team import MappedTeam, walks
from tests.named_floor import EAST, ODD_NAMES, named_floor


def test_a_room_is_closed_and_opened_and_alarms_still_name_rooms() -> None:
    named = named_floor("Office 3", "Lab", "Corridor")
    plan = Environment(named.outer, [[(8, 4), (10, 4), (10, 6), (8, 6)]]).with_rooms(named.rooms)
    team = MappedTeam(
        plan, (0.5, 1.0), (4.0, 1.0), [(1.5, 1.0), (3.0, 5.0)], scanner=False, behaviour=walks((4.5, 1.0))
    )
    lab = tuple(EAST.exterior.coords[:-1])
    assert team.until(1.5).order("close", lab).accepted
    team.team.faults.cause(Kill(at_s=0.0, who="robot2"))
    assert team.until(7.5).logged("would prevent an election; last known position: Office 3 at (")
    for _ in range(2):  # the second order finds nothing closed, and must not take the table for floor
        assert team.order("open", lab, keeps_walls=True).accepted
        assert team.shape("closed", "opened").is_empty


@pytest.mark.long
def test_a_robot_behind_a_closed_door_is_said_to_get_no_task_for_that_reason() -> None:
    team = MappedTeam(named_floor("Office 3", "Lab"), (0.5, 1.0), (4.0, 1.0), [(1.5, 1.0), (9.0, 6.0)], scanner=False)
    door = (9.8, 1.9), (11.2, 1.9), (11.2, 2.3), (9.8, 2.3)
    assert team.until(0.5).order("close", door).accepted
    assert team.until(9.0).logged("alarm: robot2 gets no task, because the team's map is closed where it stands")
    assert not team.logged("alarm: robot1")
    assert team.order("open", door, keeps_walls=True).accepted
    assert team.until(14.0).logged("over: robot2 gets no task")


def test_a_region_is_told_with_its_bound_and_all_rooms_that_it_touches() -> None:
    def told(shape: shapely.Geometry, *names: str) -> str:
        rings = tuple(tuple(ring.coords[:-1]) for ring in shapely.get_rings(shapely.get_parts(shape)))
        return describe_region(AgentRegion((3.0, 5.0), 0.0, shape.area, rings), named_floor(*names).rooms)

    here = shapely.box(2.7, 4.6, 3.3, 5.4)
    names = ("Office", "Lab", "Corridor")
    assert told(here, *names) == "in Office, within 0.5 m of (3.0, 5.0)"
    pieces = here | shapely.box(9.0, 5.0, 11.0, 6.0)
    assert told(pieces, *names) == "in Lab or Office, within 8.1 m of (3.0, 5.0)"
    assert told(pieces, "Office") == "in Office or an unnamed area, within 8.1 m of (3.0, 5.0)"
    assert told(pieces) == "within 8.1 m of (3.0, 5.0)"
    assert told(shapely.box(1.0, 2.05, 3.0, 5.0), *names).startswith("in Office, ")  # and in its door
    around_the_office = shapely.box(-1.0, 1.0, 7.0, 9.0) - shapely.box(-0.1, 2.1, 6.1, 8.1)
    assert "Office" not in told(around_the_office, *names)
    assert describe_region(AgentRegion((9.0, 5.0), 0.0), ()) == "at (9.0, 5.0) m"


def test_a_long_report_keeps_the_room_and_fits_its_message() -> None:
    floor = named_floor(*ODD_NAMES)
    links = [ChainLink(ends=(f"robot{n}", f"robot{n + 1}"), sees=False, since_s=1.0) for n in range(60)]
    text = describe_chain(False, 3.0, links, "agent", AgentRegion((6.0, 1.0), 2.0), rooms=floor.rooms)
    assert len(text) <= 500
    assert text.endswith("lo… at (6.0, 1.0) m")
    assert [room.name for room in describe_map(floor).rooms] == [room.name for room in floor.rooms]
