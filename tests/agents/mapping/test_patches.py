"""Patches and tiles as they travel."""

import random
import zlib

import numpy as np
import pytest

from agents.mapping.blockages import LASTS_S, age_blockages
from agents.mapping.patches import PLAN, patch_between, patched
from agents.mapping.tile_message import pack_tile, unpack_tile
from protocol.messages import MOST_AREAS, MapArea, MapCorrections, MapPatch, ScannedTile


def area(x, kind="obstacle", **more):
    return MapArea(kind=kind, outline=((x, 0.0), (x + 0.5, 0.0), (x, 1.0)), **more)


@pytest.mark.parametrize("seed", range(20))
def test_a_patch_leads_to_the_same_areas_in_the_same_order(seed):
    chance = random.Random(seed)
    areas = [area(x) for x in range(8)]
    before, after = (
        MapCorrections(revision=(1, number), areas=tuple(chance.sample(areas, chance.randrange(8))))
        for number in (1, 2)
    )
    assert patched(before, patch_between(before, after)) == after == patched(before, patch_between(PLAN, after))
    assert patched(MapCorrections(revision=(0, 9)), patch_between(before, after)) is None


def test_a_patch_beyond_the_limits_is_not_applied():
    full = MapCorrections(revision=(1, 1), areas=tuple(area(x) for x in range(MOST_AREAS)))
    assert patched(full, MapPatch(base=(1, 1), revision=(1, 2), added=(area(-1),))) is None


def test_a_tile_comes_back_whole_and_a_damaged_one_not_at_all():
    cells = np.random.default_rng(0).integers(0, 3, (32, 32), np.int8)
    assert np.array_equal(unpack_tile(pack_tile((-3, 7), cells)), cells)
    for content in (b"", b"no zlib", zlib.compress(bytes(10**6)), zlib.compress(bytes([3]) * 1024)):
        assert unpack_tile(ScannedTile(column=0, row=0, cells=content)) is None


def test_a_blockage_stops_sight_when_a_dead_link_passes_it_and_runs_out():
    passed = area(2.0, "blocked", since_s=5.0)
    other = area(9.0, "blocked", since_s=50.0)
    seen = area(2.5)
    news = age_blockages([passed, other, seen], [((0.0, 0.2), (4.0, 0.2))], 60.0)
    assert (news.removed, news.added) == ((passed,), [area(2.0, since_s=5.0)])
    assert age_blockages([*news.added, other, seen], [], 6.0 + LASTS_S).removed == tuple(news.added)
