"""The report of a mission in a building has a picture for each storey, and a corrected building can be saved."""

import re

import pytest
from msgspec import structs

from agents.core.records import Told
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.corrected_map import save_corrected_map
from launcher.review.judging.report import measure
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.mission_trace import MissionTrace
from planning.environment import Environment
from planning.world.zone import Zone
from tests.corrected_maps import box
from tests.launcher.review.judging.two_storeys import FIRST, GROUND, at, estimate, house, walks
from tests.launcher.review.pages.made_runs import CART, way
from tests.launcher.review.pages.whole_page import WholePage
from tests.missions import make_mission
from tests.stepped_estimates import KITLESS, LOST, with_track


@pytest.mark.parametrize("more", [[], [(1.0, "base", Told(body=CART))]])
def test_each_storey_shows_its_own_peers_stairs_and_findings(more):
    mission = make_mission((2.5, 2.0), way(0.0), [(10.0, 6.0)], announces=False)
    sets = [estimate(0.5, way(0.5), ("ground",)), estimate(3.0, way(3.0), ("first", "ground"))]
    trace = MissionTrace.of(
        [*walks(base=(2.5, 2.0), agent=way, robot1=(10.0, 6.0)), *sets, *more], mission, 10.0, space=house().space
    )
    source = RunPage("house", MeasuredRun(mission, house(), trace, measure(trace, house())), True).write()
    assert {"stairs from ground to first", "first or ground", "lift"} <= set(WholePage(source).texts)
    first, ground, *moments = re.findall(r"<h4>.*?</svg>", source, re.DOTALL)
    assert all(text in first for text in ("Attic", "down to ground", "<title>the person")) and "robot1" not in first
    assert (
        all(text in ground for text in ("Hall", "up to first", "<title>robot1")) and "<title>the person" not in ground
    )
    assert [bool(re.search('class="obstacle" d="M', one)) for one in (first, ground)] == [bool(more), False]
    assert len(moments) == 2 and all('class="broken"' in one and 'class="beyond"' in one for one in moments)
    drawn = " ".join(re.findall(r' (?:d|c?x)="([^"]*)"', source))
    assert max(map(float, re.findall(r"[\d.]+", drawn))) < 1000.0, "nothing leaves its picture"


def test_each_storey_shows_its_own_zones_and_their_names_stay_text():
    attic = Zone(name="<b>Attic", outline=tuple(at(x, y, FIRST) for x, y in ((9, 4), (11, 4), (11, 7), (9, 7))))
    ward = Zone(name="Ward", outline=((3, 4), (6, 4), (6, 7), (3, 7)), speed_m_s=0.5)
    mission = make_mission((2.5, 2.0), (3.0, 3.0), [(10.0, 6.0)], zones=(attic, ward))
    records = walks(1.0, base=(2.5, 2.0), agent=(3.0, 3.0), robot1=(10.0, 6.0))
    trace = MissionTrace.of(records, mission, space=house().space)

    source = RunPage("house", MeasuredRun(mission, house(), trace, measure(trace, house())), True).write()
    first, ground = re.findall(r"<h4>.*?</svg>", source, re.DOTALL)
    assert {"<b>Attic: no robots", "Ward: 0.5 m/s", "robots keep out"} <= set(WholePage(source).texts)
    assert [('class="keep-out"' in svg, 'class="slow"' in svg) for svg in (first, ground)] == [(1, 0), (0, 1)]


def test_a_corrected_building_is_saved_with_its_storeys(tmp_path):
    save_corrected_map(house(), CART, tmp_path / "found.json", (2.5, 2.0))
    saved = Environment.load(tmp_path / "found.json")
    assert saved.building == house().building and [room.name for room in saved.rooms] == ["Hall", "Attic"]
    assert saved.contains([at(5.5, 5.5, GROUND), at(5.5, 5.5, FIRST)]).tolist() == [True, False]
    assert saved.area == pytest.approx(house().area - 1.0, abs=0.05)


def test_a_grid_of_a_building_and_stairs_that_end_in_an_obstacle_are_refused(tmp_path):
    with pytest.raises(ScenarioFault, match="a grid holds one floor"):
        save_corrected_map(house(), CART, tmp_path / "found.yaml")
    with pytest.raises(ScenarioFault, match=r"with the corrections, stairs\[0\] end at \[4, 2\] on 'ground'"):
        blocked = structs.replace(CART, areas=(box("obstacle", 3.0, 1.0, 3.9, 3.0),))
        save_corrected_map(house(), blocked, tmp_path / "found.json")
    assert not [*tmp_path.iterdir()]


def test_the_shown_storey_is_grey_while_the_track_is_lost():
    mission = structs.replace(make_mission((2.5, 2.0), way(0.0), [], announces=False), steps=True)
    found, lost = (with_track(one, structs.replace(one.track, storey="first"), ()) for one in (KITLESS, LOST))
    told = [(float(at_s), "base", Told(body=lost if 4 <= at_s < 8 else found)) for at_s in range(10)]
    trace = MissionTrace.of([*walks(base=(2.5, 2.0), agent=way), *told], mission, 10.0, space=house().space)
    source = RunPage("house", MeasuredRun(mission, house(), trace, measure(trace, house())), True).write()

    row = source.partition(">shown<")[2].partition("</div>")[0]
    spans = re.findall(r'class="([^"]*)"[^>]* title="first, from ([\d.]+) s"', row)
    assert spans == [("storey", "0.0"), ("storey unsure", "4.0"), ("storey", "8.0")]
