"""The positions that the processes of a live run share."""

from contextlib import closing
from pathlib import Path

from agents.simulated.bodies.body_places import BodyPlaces


def test_a_router_travels_with_its_carrier_until_it_is_put_down(tmp_path: Path) -> None:
    carriers = {"first": "agent", "second": "agent"}
    with closing(BodyPlaces(tmp_path / "bodies", ["agent", *carriers], create=True)) as bodies:
        assert bodies.locate("first", carriers) is None
        bodies.put("first", (0.0, 0.0))
        bodies.put("agent", (7.0, 1.0))
        assert [bodies.locate(router, carriers) for router in carriers] == [(0.0, 0.0), (7.0, 1.0)]
