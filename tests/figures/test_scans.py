"""Real furniture does not walk, and real walkers are noticed."""

import pytest

from tests.figures.laser_logs import FOLDER
from tests.figures.scans import SPELLINGS, measure_slowing, measure_walkers
from tests.further import further_but

pytestmark = pytest.mark.skipif(not FOLDER.is_dir(), reason=f"there are no laser logs in {FOLDER}; set SIGHTLINE_DATA")


def test_furniture_hardly_slows_a_turtlebot(tmp_path):
    found = measure_slowing("tb4_spiral_a", tmp_path)
    assert found["lost"] <= 0.05
    assert found["false"] <= 0.05
    assert found["false_top"] <= 0.1


@pytest.mark.long
@pytest.mark.parametrize("spelling", further_but(["0"], SPELLINGS))
def test_three_walkers_are_noticed_however_no_echo_is_spelt(spelling):
    noticed, gap_s, identified = measure_walkers("legs_room", SPELLINGS[spelling])
    assert noticed >= 0.97
    assert gap_s <= 0.6
    assert identified >= 0.9
