"""What a robot expects of a teammate that has fallen silent."""

from agents.robot.steering.teammates import Teammates
from protocol.messages import Sighting


def test_a_silent_robot_that_the_scanner_has_found_is_no_teammate_until_it_is_heard_again():
    mates = Teammates("robot1", {"robot2": 0.3})
    mates.hear("robot2", (0.0, 0.0), None, 0.0)
    mates.see([Sighting(robot="robot2", position=None)])
    assert len(mates.now((), 1.0)) == 1, "it may have driven round a corner"
    mates.see([Sighting(robot="robot2", position=(0.1, 0.0))])
    assert not mates.now((), 2.0)
    mates.hear("robot2", (0.1, 0.0), None, 3.0)
    assert len(mates.now((), 3.0)) == 1
