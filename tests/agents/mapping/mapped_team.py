"""A small team in a world that differs from its plan, in virtual time."""

import shapely

from agents.belief.map_areas import shapes_of
from agents.mapping.team_map import TeamMap
from agents.mission import Scripted
from agents.peer.composition import Casting
from agents.simulated.scenery import Scenery, Thing
from launcher.review.judging.report import measure
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team import SimulatedTeam
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.keys import Address
from protocol.messages import Envelope, OperatorOrder, OrderReply, decode, encode
from tests.missions import make_mission

RING = Environment([(0, 0), (12, 0), (12, 7), (0, 7)], [[(2, 2), (10, 2), (10, 5), (2, 5)]], "ring")
"""A corridor around a core."""

WHEELS = {
    "body": "differential", "robot_speed_m_s": 1.5, "braking_s": 0.64, "braking_m": 0.585, "tracking_error_m": 0.1,
    "pose_error_m": 0.06, "pose_noise_m": 0.02, "robot_radius_m": 0.17,
}  # fmt: skip


def box(x0, y0, x1, y1, **more):
    return Thing(outline=((x0, y0), (x1, y0), (x1, y1), (x0, y1)), **more)


def walks(*goals, after_s=1.0):
    return Scripted(goals=goals, start_after_s=after_s, pause_s=0.5)


class MappedTeam:
    def __init__(self, plan, base, person, robots, *things, truth=None, bystanders=0, loss=0.0, **settings):
        self.plan = plan
        self.records = []
        self.replies = {}
        self.mission = make_mission(base, person, robots, **{"scanner": True, "motion": "steering", **settings})
        self.scenery = Scenery(things=things, bystanders=bystanders)
        self.truth = truth
        casting = Casting(self.mission, plan, true_floor=truth, scenery=self.scenery)
        self.team = SimulatedTeam(self.mission, casting, lambda *record: self.records.append(record), loss=loss)
        self.peers = self.team.peers
        self._bus = None
        self._sequence = 0

    def until(self, time_s):
        self.team.time.run_until(time_s)
        errors = [line.text for _, _, line in self.trace.logs if line.level == "error"]
        assert not errors, errors
        return self

    @property
    def trace(self):
        return MissionTrace.of(self.records, self.mission, self.team.time.now_s, self.truth, self.scenery)

    @property
    def figures(self):
        return measure(self.trace, self.plan)

    def tables(self, voter="base"):
        return self.peers[voter].part(TeamMap).tables

    def shape(self, *kinds, voter="base"):
        return shapely.union_all(shapes_of(self.tables(voter).corrections.areas, kinds))

    def logged(self, words):
        return [time_s for time_s, _, line in self.trace.logs if words in line.text]

    def order(self, what, area, **more):
        """Repeat an order until it is answered."""
        self._bus = self._bus or self.team.network.attach("visitor", self._hear, operator=True)
        body = OperatorOrder(correlation=str(self._sequence), what=what, area=area, **more)
        while body.correlation not in self.replies:
            assert self._sequence < 100
            self._sequence += 1
            envelope = Envelope(sender="visitor", incarnation=0, sequence=self._sequence, sent_at_s=0.0, body=body)
            self._bus.publish(Address("team", "visitor", "order", operator=True).key, encode(envelope))
            self.team.time.run_until(self.team.time.now_s + 0.25)
        return self.replies[body.correlation]

    def _hear(self, event):
        if isinstance(event, Received) and isinstance(reply := decode(event.payload).body, OrderReply):
            self.replies[reply.correlation] = reply
