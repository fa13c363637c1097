"""How a simulated person follows advice: to go back, to step aside, and to give up a goal at the team's limit."""

import pytest
from msgspec import structs

from agents.core.advice_text import AT_THE_END, make_advice
from agents.simulated.person.heeding import Heeding
from planning.environment import Environment
from tests.agents.simulated.person.walks import Walk, script

BEND = Environment([(0, 0), (8, 0), (8, 12), (6, 12), (6, 2), (0, 2)])
NARROW = Environment([(0, 0.6), (20, 0.6), (20, 1.4), (0, 1.4)])
BEYOND_BEND = (7.0, 11.0)


class AdvisedWalk(Walk):
    def __init__(self, ground, goal):
        self._advice = "go"
        self._waits_at = None
        heeding = Heeding(lambda: self._advice, lambda: self._waits_at)
        super().__init__(ground, script(goal), heeding, agent_speed_m_s=1.0)

    def heed(self, advice, for_s, waits_at=None, **robots):
        """Where the person is after they have had an advice for a time."""
        self._advice = advice
        self._waits_at = waits_at
        self.go_on(robots, self.life.now_s + for_s)
        return self.places[-1]


@pytest.mark.parametrize(
    ("router", "puts_routers_down", "gives_up"), [(None, True, True), ("spare", True, False), ("spare", False, True)]
)
def test_a_person_who_puts_a_router_down_keeps_their_goal(router, puts_routers_down, gives_up):
    shown = structs.replace(make_advice("wait", "no relay can move up", AT_THE_END), is_at_limit=True, put_down=router)
    heeding = Heeding(lambda: shown.what, shown=lambda: shown, puts_routers_down=puts_routers_down)

    heeding.listen(0.0)
    assert heeding.is_at_limit == gives_up


def test_a_person_steps_aside_as_far_as_the_wall_lets_them_and_then_finds_their_way_round_the_bend():
    walk = AdvisedWalk(BEND, BEYOND_BEND)
    assert walk.heed("go", 8.0)[1] > 2.5
    assert walk.heed("wait", 8.0, waits_at=(4.0, 1.81)) == pytest.approx((4.0, 1.8), abs=0.005)
    assert walk.heed("go", 16.0) == pytest.approx(BEYOND_BEND)


def test_a_person_who_goes_back_walks_round_a_robot_that_stands_on_their_trail():
    walk = AdvisedWalk(Environment([(0, 0), (20, 0), (20, 2), (0, 2)]), (19.0, 1.0))
    assert walk.heed("go", 8.0)[0] > 7.5
    assert walk.heed("back", 9.0, robot1=(5.0, 1.0))[0] < 3.0


def test_a_person_who_is_told_to_wait_loses_no_patience_with_a_robot_that_has_stopped_them_before():
    walk = AdvisedWalk(NARROW, (19.0, 1.0))
    stopped_m = walk.heed("go", 3.5, robot1=(4.0, 1.0))[0]
    assert walk.heed("wait", 5.0, robot1=(4.0, 1.0))[0] == pytest.approx(stopped_m)

    walk.places.clear()
    walk.heed("go", 4.0, robot1=(18.0, 1.0))
    assert min(x for x, _ in walk.places) >= stopped_m and walk.places[-1][0] > stopped_m + 3.0
