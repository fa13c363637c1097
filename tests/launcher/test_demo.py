"""The scenario of ``sightline demo``."""

import pytest

from launcher.commands.live import DEMO
from launcher.describe.scenario_file.scenario import find_scenario, read_scenario
from tests.campaigns.demo_story import follow_story


@pytest.mark.long
def test_the_demo_tells_its_whole_story() -> None:
    story = follow_story(read_scenario(find_scenario(DEMO)).seed)
    assert not story.lacks, story.figures
    assert story.names_room, story.figures
    assert not story.incidents
