"""Plan requests of a team whose links are by radio."""

from msgspec import structs

from agents.peer.composition import Casting
from planning.radio.radio_model import RadioModel
from tests.agents.leader.covering.corner_floor import BASE, CORNER, GOAL
from tests.agents.thesis.stages.planned_motions import stand
from tests.missions import make_mission
from tests.plan_requests import make_request

RADIO = RadioModel(model="path-loss", links="radio", wall_db=18.0)
WALK = [(6.0, 1.5), (21.3, 2.7), GOAL]

GONE_DB = -20.0


def cast(count=2, speed_m_s=0.3, **changes):
    starts = [(2.0 + row, 0.7) for row in range(count)]
    mission = make_mission(BASE, WALK[0], starts, radio=RADIO, robot_speed_m_s=speed_m_s)
    return Casting(structs.replace(mission, **changes), CORNER)


def ask(team, watch, margins, walk=WALK, **known):
    return make_request(team, stand(BASE, **watch.places), walk, margins=margins, time_s=watch.now_s, **known)


def at_starts(team, **known):
    starts = {name: team.roadmap.team.starts[name] for name in team.roadmap.team.robots}
    return make_request(team, stand(BASE, **starts), WALK, **known)
