"""A team in which nothing changes does little, and programs that watch get the promised rates all the same."""

from collections import defaultdict
from itertools import pairwise

import pytest

from agents.belief.team.self_report import CALM_S
from agents.core.composite_role import Mind
from agents.core.records import Planned
from agents.core.role import Heard
from agents.leader.plan_timer import STANDING_S
from agents.mission import OnDemand
from agents.peer.composition import Casting
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from planning.radio.radio_model import RadioModel
from protocol.buses.bus import Received
from protocol.keys import parse
from protocol.relaying.relay import LONGEST_S
from tests.further import further
from tests.missions import make_mission

ROOM = Environment([(0, 0), (10, 0), (10, 8), (0, 8)])
STARTS = [(2.0, 1.0), (1.0, 3.0), (3.0, 6.5)]
SINCE_S = 14.0
UNTIL_S = 24.0


def asks_for_ground(state):
    return any(state.velocity) or (state.ground is not None and bool(state.ground.claim))


def stand(monkeypatch, radio, loss=0.0, motion="steering"):
    """Times by (speaker, kind): of what base and robot1 hear, and of what a program hears; and the times of plans."""
    mission = make_mission(
        (1.0, 1.0),
        (6.0, 4.0),
        STARTS,
        behaviour=OnDemand(),
        announces=False,
        radio=RadioModel(model=radio),
        motion=motion,
    )
    among = defaultdict(list)
    outside = defaultdict(dict)
    plans = []
    handle = Mind.handle

    def note_record(time_s, _, record):
        if isinstance(record, Planned) and time_s > SINCE_S:
            plans.append(time_s)

    def note_heard(mind, event, now_s):
        if isinstance(event, Heard) and now_s > SINCE_S and mind is team.peers["robot1"].role:
            among[event.address.speaker, event.address.kind].append(now_s)
            if event.address.kind == "state" and any(event.envelope.body.velocity):
                among[event.address.speaker, "driving"].append(now_s)
        if isinstance(event, Heard) and event.address.kind == "state" and asks_for_ground(event.envelope.body):
            among["anybody", "claim"].append(now_s)
        return handle(mind, event, now_s)

    def watch(event):
        if isinstance(event, Received) and team.time.now_s > SINCE_S:
            address = parse(event.key)
            outside[address.speaker, address.kind].setdefault(event.payload, team.time.now_s)

    team = SimulatedTeam(mission, Casting(mission, ROOM), note_record, loss=loss)
    monkeypatch.setattr(Mind, "handle", note_heard)
    team.network.attach("watcher", watch, operator=True)
    team.time.run_until(UNTIL_S)
    return among, outside, plans


@pytest.mark.long
@pytest.mark.parametrize("radio", [*further("ideal"), "sight"])
@pytest.mark.parametrize("motion", ["steering", "stages"])
def test_peers_hear_a_standing_robot_twice_a_second_and_programs_ten_times(monkeypatch, radio, motion):
    among, outside, plans = stand(monkeypatch, radio, motion=motion)

    # While a robot corrects its position, all peers answer each of the leader's grants. Those seconds are left out.
    busy = {int(time_s + after_s) for time_s in among["anybody", "claim"] for after_s in (0.0, CALM_S)}
    calm = set(range(int(SINCE_S), int(UNTIL_S))) - busy
    assert len(calm) > (UNTIL_S - SINCE_S) / 2

    for speaker in ("base", "robot2", "robot3"):
        heard_s = among[speaker, "state"]
        driving = len(among[speaker, "driving"])
        assert len(heard_s) - driving >= 19 and driving <= 10
        assert sum(int(time_s) in calm for time_s in heard_s) <= 3 * len(calm), "a late grant gets an answer of its own"
        assert max(after - before for before, after in pairwise(heard_s)) < 0.5 + LONGEST_S  # it waits for a frame
        assert len(outside[speaker, "state"]) >= 99
        assert len(outside[speaker, "confirmation"]) >= 9
        assert len(outside[speaker, "range_digest"]) >= 9
    assert len(plans) <= 2.0 * (UNTIL_S - SINCE_S) / STANDING_S
    assert not any(kind == "range_request" for _, kind in outside), "the simulated radio asks the true world"


@pytest.mark.long
def test_where_messages_get_lost_peers_report_at_the_full_rate(monkeypatch):
    among, _, _ = stand(monkeypatch, "ideal", loss=0.3)
    assert min(len(among[robot, "state"]) for robot in ("robot2", "robot3")) > 50
