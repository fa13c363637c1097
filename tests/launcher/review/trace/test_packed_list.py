import math
import random
import tracemalloc

import pytest

from launcher.review.trace.packed_list import BLOCK, PackedList


@pytest.mark.parametrize("count", [0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK + 5])
def test_it_reads_like_a_tuple(count):
    plain = tuple((math.sqrt(number), str(number)) for number in range(count))
    packed = PackedList(plain)
    assert (len(packed), tuple(packed), tuple(reversed(packed))) == (count, plain, plain[::-1])
    assert packed == plain and packed != (*plain, None) and packed != (*plain[1:], None)
    for index in (*random.Random(0).sample(range(-count, count), 2 * count), slice(3, -2), slice(None, None, -7)):
        assert packed[index] == plain[index]
    for index in (count, -count - 1):
        with pytest.raises(IndexError):
            packed[index]


def test_it_can_be_read_while_it_grows():
    packed = PackedList()
    for number in range(3 * BLOCK):
        packed.append(number)
        assert (packed[-1], packed[number // 2]) == (number, number // 2)


def test_a_block_takes_only_its_compressed_size():
    tracemalloc.start()
    try:
        packed = PackedList(f"{number:1000}" for number in range(10 * BLOCK))
        held_bytes, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()
    assert held_bytes < 100 * len(packed)
