"""A simulated team that can be split, with an operator at the base station."""

from __future__ import annotations

from msgspec import structs

from agents.belief.team.standing_orders import StandingOrders
from agents.core.records import LogLine
from agents.mapping.team_map import TeamMap
from agents.mission import Scripted
from agents.peer.composition import Casting
from launcher.run.live.order_tally import OrderTally
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from protocol.buses.bus import Received
from protocol.buses.simulated_links import LinkFaults
from protocol.credentials.identity import Identity
from protocol.keys import Address
from protocol.messages import (
    AlarmReport,
    ChainReport,
    Envelope,
    LedgerReport,
    OperatorOrder,
    OrderReply,
    decode,
    encode,
)
from tests.missions import make_mission

CORNER = Environment([(0, 0), (12, 0), (12, 3), (3, 3), (3, 12), (0, 12)], name="corner")
ROBOTS = (0.7, 11.0), (2.3, 11.0), (0.7, 9.5), (2.3, 9.5)
VOTERS = "base", "robot1", "robot2", "robot3", "robot4"
WALKS = Scripted(goals=((11.0, 1.5), (1.5, 8.0)) * 3, pause_s=1.0, start_after_s=1.0)
KEY = Address("team", "ada", "order", operator=True).key


class KeyedCasting(Casting):
    """Voters check the operators' signatures, as those of a live team with keys do."""

    keys = None

    def cast(self, name, **settings):
        witness = None if self.keys is None else Identity(self.keys, "base", ()).witness
        return super().cast(name, witness=witness, **settings)


class SplitTeam:
    def __init__(self, keys=None, robots=ROBOTS, **settings):
        self.mission = make_mission((1.5, 11.0), (1.5, 8.0), robots, seed=1, **settings)
        casting = KeyedCasting(self.mission, CORNER)
        casting.keys = keys
        self.logs = []
        self.team = SimulatedTeam(self.mission, casting, self._record)
        self.peers = self.team.peers
        self.time = self.team.time
        self.replies = []
        self.reports = []
        self.chain = None
        self.alarms = ()
        self._sequence = 0
        kinds = {"order_reply", "chain", "ledger", "alarm"}
        self._bus = self.team.network.attach("ada", self._hear, operator=True, kinds=kinds)
        self._identity = None if keys is None else Identity(keys, "ada", (), lambda: self.unix_s)

    @property
    def unix_s(self):
        return self.mission.epoch_unix_s + self.time.now_s

    def _record(self, _time_s, _peer, record):
        if isinstance(record, LogLine):
            assert record.level != "error", record.text
            self.logs.append(record.text)

    def _hear(self, event):
        if isinstance(event, Received):
            body = decode(event.payload).body
            self.replies += [body] * isinstance(body, OrderReply)
            self.reports += [body] * isinstance(body, LedgerReport)
            self.chain = body if isinstance(body, ChainReport) else self.chain
            self.alarms = body.alarms if isinstance(body, AlarmReport) else self.alarms

    def run(self, for_s):
        self.time.run_until(self.time.now_s + for_s)
        return self

    def split(self, *part):
        """Cut some peers off from the other peers, and from the operator unless the base station is among them."""
        names = [*self.peers, "operator/ada"]
        part = {*part, *(["operator/ada"] if "base" in part else [])}
        for one in names:
            for other in names:
                self.team.network.set_faults(
                    one, other, LinkFaults(cut=True) if (one in part) != (other in part) else None
                )
        return self

    def cut(self, one, other):
        self.team.network.set_faults(one, other, LinkFaults(cut=True))
        self.team.network.set_faults(other, one, LinkFaults(cut=True))

    def heal(self):
        return self.split()

    def send(self, order, sent_at_s=None):
        """Publish an order once. It is signed here, because the simulated bus has no seals of its own."""
        self._sequence += 1
        sent_at_s = self.unix_s if sent_at_s is None else sent_at_s
        payload = encode(
            Envelope(sender="ada", incarnation=0, sequence=self._sequence, sent_at_s=sent_at_s, body=order)
        )
        seal = b"" if self._identity is None else self._identity.seal(KEY, payload)
        self.team.network._publish(self._bus, Received(KEY, payload, seal))
        return self

    def order(self, what, *, for_s=1.0, is_earlier_program=False, **fields):
        """Repeat an order for some time at most, and add up the replies."""
        order = OperatorOrder(what=what, correlation=f"{what}{self._sequence}", **fields)
        if not is_earlier_program:
            order = structs.replace(
                order, run=order.run or self.mission.recording_id, given_s=self.unix_s, progress=True
            )
        tally = OrderTally(self.time.now_s)
        until_s = self.time.now_s + for_s
        while self.time.now_s < until_s and not tally.is_over(self.time.now_s):
            self.send(order).run(0.25)
            for reply in (reply for reply in self.replies if reply.correlation == order.correlation):
                tally.hear(reply, self.time.now_s)
        return tally.reply

    def orders(self, voter):
        return self.peers[voter].part(StandingOrders)

    def held(self):
        return [name for name in self.mission.voters.voters if self.peers[name].runs and self.orders(name).holds(name)]

    def tables(self, voter):
        return self.peers[voter].part(TeamMap).tables

    def places(self, *names):
        return [self.peers[name].place for name in names]
