"""Alarms and reports say the room, also after the map has been revised."""

from __future__ import annotations

from agents.situation.agent_in_view import AgentRegion
from agents.situation.map_report import describe_map
from agents.situation.situation_words import describe_chain, describe_region
from launcher.scenario_file.fault_timetable import Kill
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
    assert team.until(7.5).logged("alarm: lost contact with robot2; last known position: Office 3 at (")
    for _ in range(2):  # the second order finds nothing closed, and must not take the table for floor
        assert team.order("open", lab, keeps_walls=True).accepted
        assert team.shape("closed", "opened").is_empty


def test_a_region_that_reaches_beyond_its_room_is_only_near_it() -> None:
    rooms = named_floor("Office 3").rooms
    small, large = (((3.0 - r, 4.0), (3.0 + r, 4.0), (3.0 + r, 6.0), (3.0 - r, 6.0)) for r in (1.0, 5.0))
    assert describe_region(AgentRegion((3.0, 5.0), 0.0, 4.0, (small,)), rooms) == "in Office 3 at (3.0, 5.0) m"
    assert describe_region(AgentRegion((3.0, 5.0), 0.0, 20.0, (large,)), rooms) == "near Office 3 at (3.0, 5.0) m"
    assert describe_region(AgentRegion((9.0, 5.0), 0.0), rooms) == "at (9.0, 5.0) m"


def test_a_long_report_keeps_the_room_and_fits_its_message() -> None:
    floor = named_floor(*ODD_NAMES)
    links = [ChainLink(ends=(f"robot{n}", f"robot{n + 1}"), sees=False, since_s=1.0) for n in range(60)]
    text = describe_chain(False, 3.0, links, "agent", AgentRegion((6.0, 1.0), 2.0), rooms=floor.rooms)
    assert len(text) <= 500
    assert text.endswith("lo… at (6.0, 1.0) m 2.0 s ago")
    assert [room.name for room in describe_map(floor).rooms] == [room.name for room in floor.rooms]
