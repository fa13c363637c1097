"""A recorded motion is certified again on the revision of the map that it names."""

from dataclasses import replace

import shapely
from msgspec import structs

from agents.belief.map_areas import area_of
from launcher.review.judging.safety.refuted_motions import refuted_motions
from launcher.simulate.virtual_team import simulate
from planning.environment import Environment
from protocol.messages import MapCorrections
from tests.missions import make_mission

CORNER = Environment([(0, 0), (10, 0), (10, 12), (7, 12), (7, 3), (0, 3)])


def test_an_obstacle_refutes_only_the_motions_of_its_revision():
    mission = make_mission((0.5, 1.5), (8.5, 10.0), [(2.0, 1.5)], motion="stages")
    trace = simulate(mission, CORNER, duration_s=1.5)
    barred = MapCorrections(revision=(1, 1), areas=(area_of("obstacle", shapely.box(4.0, 0.1, 4.5, 2.9)),))
    trace = replace(trace, corrections=((0.0, barred), (0.1, MapCorrections(revision=(1, 2)))))

    def refuted(revision):
        motions = [
            (at_s, structs.replace(one, motion=structs.replace(one.motion, map_revision=revision)))
            for at_s, one in trace.motions
        ]
        return list(refuted_motions(mission, CORNER, replace(trace, motions=tuple(motions))))

    assert refuted((1, 1)) and not refuted((0, 0)) and not refuted((1, 2))
