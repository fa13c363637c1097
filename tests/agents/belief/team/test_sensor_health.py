"""From a sensor that fails to the concern at a voter."""

from agents.belief.team.sensor_health import SensorHealth
from agents.core.composite_role import Mind
from agents.core.role import Publish, Woken
from agents.peer.peer_sensors import PeerSensors
from agents.peer.real_router import compose_router
from agents.reporting.concerns import sensor_concerns
from protocol.messages import SensorFaults
from tests.agents.hardware.linux.sensed_links import heard
from tests.agents.peer.scripted_sensors import SCENARIO, Card, mission_of

HERE = Woken((0.0, 0.0))
ROUTER = f"""
[routers.hall]
position = [10.0, 7.4]
sensors.card = {{ driver = "{Card.__module__}:Card" }}
"""


def unplugged():
    raise OSError("no such device")


def wake(mind: Mind, sensors: PeerSensors, times_s):
    """The times and bodies of the faults that a peer publishes."""
    effects = [(at_s, one) for at_s in times_s for one in mind.handle(sensors.add_to(HERE, (), at_s).woken, at_s)]
    return [
        (at_s, one.body) for at_s, one in effects if isinstance(one, Publish) and isinstance(one.body, SensorFaults)
    ]


def test_a_router_reports_a_card_that_keeps_failing_but_no_single_error(answers):
    mission = mission_of(SCENARIO + ROUTER)
    sensors = PeerSensors(mission, "hall", mission.sensors["hall"])
    mind = compose_router(mission, "hall", sensors, 0.0)[0]
    said = []
    for signals, times_s in ((unplugged, [0]), ({}, range(1, 5)), (unplugged, range(5, 12)), ({}, range(12, 30))):
        answers["signals"] = signals
        said += wake(mind, sensors, times_s)
    assert [(at_s, len(body.faults)) for at_s, body in said] == [(7, 1), (9, 1), (11, 1), (13, 0)]

    voter = SensorHealth("base", listens=True)
    voter.handle(heard("hall", said[0][1]), 7.0)
    (concern,) = sensor_concerns(voter.faults(16.0))
    assert (concern.cause, concern.who) == ("sensor_failed", "hall")
    assert concern.text.startswith("the sensor card of hall fails: signal_strengths() raised OSError: no such device")
    assert not voter.faults(18.0), "the end may have been lost"
    voter.handle(heard("hall", said[-1][1]), 13.0)
    assert not voter.faults(13.0)


def test_a_voter_knows_its_own_faults_and_several_sensors_share_one_alarm():
    voter = SensorHealth("base", listens=True)
    voter.sources += [lambda: {"wifi": "no interface " * 99}, lambda: {"batman": "no batctl"}]
    (published,) = voter.handle(HERE, 1.0)
    assert heard("base", published.body).envelope.body == published.body
    (concern,) = sensor_concerns(voter.faults(1.0))
    assert concern.text.startswith("the sensors wifi and batman of base fail: no interface")
