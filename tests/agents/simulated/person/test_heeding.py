"""When a simulated person takes the advice for the team's limit, and so gives up their goal."""

import pytest
from msgspec import structs

from agents.core.advice_text import AT_THE_END, make_advice
from agents.simulated.person.heeding import Heeding


@pytest.mark.parametrize(
    ("router", "puts_routers_down", "gives_up"), [(None, True, True), ("spare", True, False), ("spare", False, True)]
)
def test_a_person_who_puts_a_router_down_keeps_their_goal(router, puts_routers_down, gives_up):
    shown = structs.replace(make_advice("wait", "no relay can move up", AT_THE_END), is_at_limit=True, put_down=router)
    heeding = Heeding(lambda: shown.what, shown=lambda: shown, puts_routers_down=puts_routers_down)

    heeding.listen(0.0)
    assert heeding.is_at_limit == gives_up
