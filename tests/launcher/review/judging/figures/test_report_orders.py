"""Review and report list what the operator has ordered."""

from agents.peer.composition import Casting
from launcher.review.judging.conclusion import MeasuredRun
from launcher.review.judging.report import measure
from launcher.review.judging.text.figure_text import tell_figures
from launcher.review.pages.run_page import RunPage
from launcher.review.trace.mission_trace import MissionTrace
from launcher.simulate.virtual_team.simulation import SimulatedTeam
from planning.environment import Environment
from protocol.keys import Address
from protocol.messages import Envelope, OperatorOrder, encode
from tests.missions import make_mission


def test_each_order_is_listed_once_with_the_teams_reply():
    hall = Environment([(0, 0), (8, 0), (8, 6), (0, 6)], name="hall")
    records = []
    mission = make_mission((1.0, 1.0), (5.0, 4.0), [(2.0, 1.0), (1.0, 2.0)])
    team = SimulatedTeam(mission, Casting(mission, hall), lambda *record: records.append(record))
    bus = team.network.attach("ada", lambda _: None, operator=True)
    hold = OperatorOrder(correlation="a", what="hold", robot="robot1")
    outside = OperatorOrder(correlation="b", what="go", robot="robot2", place=(20.0, 3.0))
    for number, order in enumerate((hold, hold, outside)):
        team.time.run_until(at_s := 1.0 + 0.5 * number)
        envelope = Envelope(sender="ada", incarnation=0, sequence=number, sent_at_s=at_s, body=order)
        bus.publish(Address("team", "ada", "order", operator=True).key, encode(envelope))
    team.time.run_until(3.0)
    trace = MissionTrace.of(records, mission, 3.0)
    metrics = measure(trace, hall)
    first, second = (text for title, text in tell_figures(metrics) if title == "order")
    assert first == "at 1.0 s, hold robot1: confirmed"
    assert second.startswith("at 2.0 s, go robot2 (20.0, 3.0): refused: ")
    page = RunPage("run", MeasuredRun(mission, hall, trace, metrics), complete=True).write()
    assert "hold robot1" in page.partition("<h2>Orders</h2>")[2].partition("</section>")[0]
