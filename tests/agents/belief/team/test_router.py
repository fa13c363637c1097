"""A router's mind is light, and learns its position from the leader."""

from __future__ import annotations

import subprocess
import sys

from msgspec import structs

from agents.belief.team.router import RouterReport
from agents.core.briefing import Rates
from agents.core.records import Track
from agents.core.role import Heard, Record, Woken
from agents.hardware.address_book import AddressBook
from protocol.keys import Address
from protocol.messages import DeploymentOrder, Envelope, Point, Router
from protocol.messages.examples import EXAMPLES
from protocol.relaying.audiences import FOR_ROUTERS


def test_the_mind_and_its_briefing_import_no_kernels_and_no_geometry() -> None:
    code = "import sys, agents.core.composite_role, agents.mission, agents.belief.team.router; print(*sys.modules)"
    modules = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout.split()
    assert not {"numba", "scipy", "shapely"}.intersection(modules)


def test_relays_bring_a_router_what_it_listens_to() -> None:
    assert RouterReport.hears | AddressBook.hears <= FOR_ROUTERS


def test_a_carried_router_records_a_track_once_the_leader_names_its_position() -> None:
    rates = Rates(control_hz=10.0, heartbeat_hz=2.0, planning_period_s=0.5, retreat_after_s=5.0)
    report = RouterReport("spare", rates, lambda: None, 0.0)

    def recorded(now_s: float) -> list[Point]:
        records = (one.record for one in report.handle(Woken((0.0, 0.0)), now_s) if isinstance(one, Record))
        return [one.position for one in records if isinstance(one, Track)]

    assert recorded(1.0) == []
    order = next(one for one in EXAMPLES if isinstance(one, DeploymentOrder))
    order = structs.replace(order, nodes=(Router(name="spare", position=(4.0, 7.0)),))
    envelope = Envelope(sender="base", incarnation=0, sequence=0, sent_at_s=0.0, body=order)
    assert not [*report.handle(Heard(Address("team", "base", "deployment"), envelope), 1.5)]
    assert recorded(2.0) == [(4.0, 7.0)]
