"""What a simulation keeps of each second, which decides whether a mission of hours fits into memory."""

import gc
import pickle
import sys
from collections import Counter

import msgspec
import pytest

from agents.mapping.map_tables import KEPT
from agents.peer.composition import Casting
from agents.simulated.scenery import Scenery
from launcher.review.judging.report import measure
from launcher.review.trace.kept_records import KeptRecords
from launcher.review.trace.lean_records import without_drawings
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import simulate
from tests.agents.mapping.mapped_team import RING, WHEELS, box, walks
from tests.missions import make_mission

DURATION_S = 9.0
SCENERY = Scenery(things=tuple(box(1.5 * n, 0.0, 1.5 * n + 0.5, 0.4, from_s=1.2 * (n - 1)) for n in range(1, 8)))
"""Boxes that appear one after the other along the way."""


class Journal(list):
    def record(self, *entry):
        self.append(entry)


def count_garbage():
    """How many objects of each of Sightline's classes only the garbage collector can free."""
    gc.set_debug(gc.DEBUG_SAVEALL)
    try:
        gc.collect()
        kinds = Counter(f"{type(one).__module__}.{type(one).__name__}" for one in gc.garbage)
    finally:
        gc.set_debug(0)
        gc.garbage.clear()
    return {kind: count for kind, count in kinds.items() if kind.startswith(("agents.", "planning.", "estimation."))}


def count_bytes(root):
    """The size of an object with all that they hold, each object once."""
    found = {}
    ahead = [root]
    while ahead:
        if id(one := ahead.pop()) not in found:
            found[id(one)] = one
            ahead += (held for held in gc.get_referents(one) if not isinstance(held, type))
    return sum(map(sys.getsizeof, found.values()))


@pytest.fixture(scope="module")
def mission():
    """A team that drives and revises its map: the trace, the trace of the whole records, the garbage, the records."""
    told = make_mission(
        (1.0, 1.0),
        (4.5, 1.0),
        [(2.0, 1.0), (1.0, 2.0)],
        scanner=True,
        behaviour=walks((11.0, 5.0), after_s=0.0),
        **WHEELS,
    )
    casting = Casting(told, RING, scenery=SCENERY)
    journal = Journal()
    garbage = {}

    def conduct(team, ends_s):
        gc.collect()
        gc.disable()
        try:
            team.time.run_until(ends_s)
            garbage.update(count_garbage())
        finally:
            gc.enable()
        return ends_s

    trace = simulate(told, RING, casting=casting, duration_s=DURATION_S, recorder=journal, conduct=conduct)
    return trace, MissionTrace.of(journal, told.as_run(), DURATION_S, casting.true_floor, SCENERY), garbage, journal


@pytest.mark.long
def test_plans_and_old_revisions_of_the_map_are_freed_at_once(mission):
    trace, _, garbage, _ = mission
    assert len(trace.corrections) > KEPT and len(trace.planned) > 5
    assert not garbage


def test_a_second_of_a_team_that_drives_takes_little_memory(mission):
    *_, journal = mission
    kept = KeptRecords()
    sizes = []
    for lap in range(16):
        for time_s, peer, record in pickle.loads(pickle.dumps(journal)):  # copies, which share nothing
            kept.add(lap * DURATION_S + time_s, sys.intern(peer), without_drawings(record))
        sizes.append(count_bytes(kept))
    second_bytes = (sizes[15] - sizes[7]) / (8 * DURATION_S)
    assert second_bytes < 16_000 < count_bytes(journal) / DURATION_S / 2, "an hour of four peers may take 60 MB"


def test_the_figures_are_those_of_the_whole_records(mission):
    trace, whole, *_ = mission
    assert msgspec.to_builtins(measure(trace, RING)) == msgspec.to_builtins(measure(whole, RING))
