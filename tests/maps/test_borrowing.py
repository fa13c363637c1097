"""Kernels that count no references: the compiler admits them only where that is safe."""

import sys

import numpy as np
import pytest
from numba.core.errors import TypingError

from maps.compilation import kernel_files
from maps.compilation.digest import digest_function
from maps.compilation.kernel import borrowing, callee, kernel


@pytest.fixture(autouse=True)
def empty_cache(tmp_path, monkeypatch):
    monkeypatch.setattr(kernel_files.config, "CACHE_DIR", str(tmp_path))


@callee
def first_row(table):
    return table[0]


def assigns_an_array(table):
    table[0] = table[1]


def adds_in_place(table):
    table += 1


def yields_a_view(table):
    yield table[0]


OWNERS = {
    "returns its argument": lambda table: table,
    "returns a view in a tuple": lambda table: (1, table[0]),
    "gets an array from a kernel": lambda table: first_row(table)[0],
    "computes an array": lambda table: (table + table)[0, 0],
    "indexes by an array": lambda table: table[table[0]][0, 0],
    "calls a method": lambda table: table.copy()[0, 0],
    "makes a list": lambda table: len([table]),
    "assigns an array": assigns_an_array,
    "adds in place": adds_in_place,
    "yields a view": yields_a_view,
}


@pytest.mark.parametrize("decorate", [kernel, callee])
@pytest.mark.parametrize("case", OWNERS)
def test_a_kernel_that_may_own_an_array_is_refused(case, decorate):
    with pytest.raises(TypingError, match=r"(?s)remove its @borrowing.*test_borrowing\.py"):
        borrowing(decorate(OWNERS[case])).compile("(int64[:, ::1],)")


def test_each_combination_of_types_is_proved_anew():
    first = borrowing(kernel(lambda values: (values[0][0],)))
    assert first(np.ones((2, 2))) == (1.0,)
    for values in (((np.ones(2),),), [np.ones(2)]):
        with pytest.raises(TypingError, match="remove its @borrowing"):
            first(values)


def test_only_the_marked_kernel_stops_counting_and_no_reference_is_lost():
    @callee
    def corner(table):
        return first_row(table)[0]

    @borrowing
    @callee
    def add_up(tables):
        total = corner(tables[0])
        for index, row in enumerate(tables[1]):
            total += row[index:][0]
        return total

    outer = kernel(lambda table: add_up((table, table)))
    table = np.array([[1.0, 2.0], [4.0, 8.0]])
    outer.compile("(float64[:, ::1],)")
    references = sys.getrefcount(table)
    assert outer(table) == 1.0 + 1.0 + 8.0
    assert sys.getrefcount(table) == references
    counts = [each.target_context.enable_nrt for one in (outer, add_up, corner) for each in one.overloads.values()]
    assert counts == [True, False, True]


def test_a_digest_changes_when_an_indirect_callee_begins_to_borrow():
    def digest_with(decorate):
        inner = decorate(callee(lambda values: values[0]))
        middle = callee(lambda values: inner(values) + 1)
        return digest_function(lambda values: middle(values) + 1)

    assert digest_with(borrowing) == digest_with(borrowing) != digest_with(lambda same: same)
