"""Orders as they are typed."""

from __future__ import annotations

import pytest
from typer.testing import CliRunner

from launcher.cli import app
from launcher.run.live.order_words import read_order
from protocol.messages import Instruction


def test_two_corners_are_a_rectangle_and_more_are_a_polygon() -> None:
    assert read_order("close", ["-3,1", "5,2"]) == (Instruction(what="close"), ((-3, 1), (5, 1), (5, 2), (-3, 2)))
    assert read_order("open", ["0,0", "1,0", "0,1"])[1] == ((0, 0), (1, 0), (0, 1))
    assert read_order("go", ["robot3", "1,2"]) == (Instruction(what="go", robot="robot3", place=(1, 2)), None)


@pytest.mark.parametrize(
    ("words", "says"),
    [
        ("close -3,1", "close takes two opposite corners"),
        ("open 1,1 1,4", "enclose no area"),
        ("close 1,1 2,2 --remove-walls", "--remove-walls is for the order open"),
        ("close 1,1 nan,4", "is not a position"),
        ("go 1,1", "go takes one robot and one position"),
        ("leave a/b", "is not the name of a robot"),
        ("locate", "locate takes one position"),
        ("locate a/b 1,1", "is not the name of a person"),
    ],
)
def test_words_that_do_not_fit_are_refused_before_a_run_is_looked_for(words: str, says: str) -> None:
    done = CliRunner().invoke(app, ["order", *words.split(), "--run", "no-such-run"])
    assert done.exit_code == 2
    assert says in " ".join(done.output.split())
