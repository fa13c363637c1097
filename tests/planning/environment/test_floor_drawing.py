"""The public call that draws a floor, judged by the pixels that it makes."""

import numpy as np
import pytest
from matplotlib import pyplot
from matplotlib.backends.backend_agg import FigureCanvasAgg
from matplotlib.figure import Figure

from planning import Environment, draw_floor
from planning.environment.named_rooms import Room
from planning.map_files.storeys.drawn_building import DrawnBuilding, DrawnStorey
from planning.map_files.storeys.stacking import stack
from tests.named_floor import named_floor
from tests.planning.buildings.houses import STAIRS

OUTER = [(0, 0), (15, 0), (15, 11), (0, 11)]
HALL = Environment(OUTER)
PILLAR = Environment(OUTER, [[(4, 4), (6, 4), (6, 6), (4, 6)]])
UPSTAIRS = PILLAR.with_rooms([Room("Lab", [(7, 0), (11, 0), (11, 4), (7, 4)])])
HOUSE = stack(
    DrawnBuilding("house", (DrawnStorey("ground", 0.0, HALL), DrawnStorey("first", 3.5, UPSTAIRS)), STAIRS[:1])
)
WHITE = (255, 255, 255)


def colour_at(axes, x, y):
    canvas = FigureCanvasAgg(axes.figure)
    canvas.draw()
    column, row = axes.transData.transform((x, y)).astype(int)
    return tuple(np.asarray(canvas.buffer_rgba())[-1 - row, column, :3].tolist())


def test_the_floor_is_white_and_to_scale_and_holes_are_solid():
    axes = Figure().add_subplot()
    assert draw_floor(PILLAR, axes) is axes
    assert (axes.get_aspect(), axes.get_xlabel(), axes.get_ylabel()) == (1.0, "x [m]", "y [m]")
    assert colour_at(axes, 2, 2) == WHITE
    assert colour_at(axes, 5, 5) == colour_at(axes, 15.2, 5) != WHITE


def test_the_default_is_the_current_axes():
    figure, (first, _) = pyplot.subplots(1, 2)
    pyplot.sca(first)
    drawn = draw_floor(PILLAR)
    pyplot.close(figure)
    assert drawn is first


def test_an_image_that_was_there_before_is_not_covered():
    axes = Figure().add_subplot()
    axes.imshow([[(1.0, 0.0, 0.0)]], extent=(0, 3, 0, 3))
    assert colour_at(draw_floor(PILLAR, axes), 2, 2) == (255, 0, 0)


def test_names_are_written_where_they_fit():
    floor = named_floor("Western office", "$x$", "Corridor")
    large = draw_floor(floor, Figure().add_subplot())
    small = draw_floor(floor, Figure(figsize=(0.8, 0.8)).add_subplot())
    assert {text.get_text() for text in large.texts} == {"Western office", "$x$", "Corridor"}
    assert {text.get_text() for text in small.texts} == {"$x$"}


def test_each_storey_is_drawn_in_the_frame_of_the_building():
    ground = draw_floor(HOUSE, Figure().add_subplot())
    first = draw_floor(HOUSE, Figure().add_subplot(), storey="first")
    assert (ground.get_title(), first.get_title()) == ("ground", "first")
    assert ground.get_xlim() == first.get_xlim() == pytest.approx((-0.3, 15.3))
    assert colour_at(ground, 5, 5) == colour_at(first, 2, 2) == WHITE != colour_at(first, 5, 5)
    assert colour_at(ground, 13.2, 5.5) != colour_at(first, 13.2, 5.5), "the stairs lead up, and down"

    (label,) = [text for text in first.texts if text.get_text() == "Lab"]
    assert label.get_position() == pytest.approx((9.0, 2.0), abs=0.1)


def test_a_derived_map_of_a_building_is_drawn_too():
    axes = draw_floor(HOUSE.inflated(0.3), Figure().add_subplot(), storey="first")
    assert colour_at(axes, 2, 2) == WHITE != colour_at(axes, 3.9, 5)


@pytest.mark.parametrize(("floor", "words"), [(PILLAR, "the map is one floor"), (HOUSE, "choose one of ground, first")])
def test_an_unknown_storey_is_refused(floor, words):
    with pytest.raises(ValueError, match=words):
        draw_floor(floor, Figure().add_subplot(), storey="attic")
