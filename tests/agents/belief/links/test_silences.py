"""Who is unheard, and who should be heard, in a corridor with one corner. Shapely says what is in sight."""

import math
from itertools import combinations
from random import Random

import pytest
import shapely

from agents.belief.links.silences import MOST_PLACES, Silences
from agents.core.role import Woken
from agents.mission import brief
from planning.environment import Environment
from planning.links.link_model import LinkModel
from planning.radio.radio_model import RadioModel
from protocol.messages import DrivingReport, Sighting, State
from tests.agents.belief.team.parted_team import BEAT, heard
from tests.missions import make_mission

FLOOR = Environment([(0, 0), (20, 0), (20, 12), (17, 12), (17, 3), (0, 3)])
WEST = (1.0, 1.5)
CORNER = (18.5, 1.5)
NORTH = (18.5, 10.0)
SETTINGS = {"scanner": True, "radio": RadioModel(model="sight")}


def state(position, target=None, escorts=None, sightings=()):
    driving = DrivingReport(activity="resting", escorts=escorts)
    return State(
        position=position, velocity=(0.0, 0.0), mode="holding", target=target, driving=driving, sightings=sightings
    )


class Listener:
    """The account of robot1. The others have last spoken at the time 0, and robot2 has said ``last``."""

    def __init__(self, last, **settings):
        mission = make_mission(WEST, (3.0, 1.0), [WEST, (2.0, 1.0), WEST], **SETTINGS | settings)
        self.links = LinkModel(FLOOR)
        self.steps = 0
        self.silences = Silences(brief(mission), "robot1", lambda: self.links, 0.0)
        self.silences.handle(heard("robot2", last), 0.0)

    @property
    def now_s(self):
        return self.steps / 10

    @property
    def robot2(self):
        return self.silences.unheard(self.now_s).get("robot2")

    def stand(self, position, until_s, **said):
        """What is then known of robot2. Some others speak all the time."""
        while self.now_s < until_s:
            self.steps += 1
            for name, body in said.items():
                self.silences.handle(heard(name, body), self.now_s)
            self.silences.handle(Woken(position), self.now_s)
        return self.robot2


@pytest.mark.parametrize(("rates", "silent_s"), [({}, 0.9), ({"control_hz": 1.0, "heartbeat_hz": 0.5}, 1.6)])
def test_a_voter_is_unheard_while_its_last_word_is_too_old(rates, silent_s):
    silences = Listener(BEAT, **rates).silences
    chance = Random(0)
    spoke_s = dict.fromkeys(["base", "robot2", "robot3"], 0.0)
    now_s = 0.0
    counts = set()
    for _ in range(300):
        now_s += chance.uniform(0.0, silent_s)
        silences.handle(heard(name := chance.choice([*spoke_s, "agent"]), BEAT), now_s)
        spoke_s |= {name: now_s} if name in spoke_s else {}
        unheard = [one for one, at_s in spoke_s.items() if now_s - at_s > silent_s]
        assert silences.names(now_s) == unheard
        assert silences.lacks_base(now_s) == ("base" in unheard)
        counts.add(len(unheard))
    assert counts == {0, 1, 2, 3}


def test_a_voter_that_has_never_been_heard_is_taken_to_be_at_its_start():
    assert Listener(BEAT).stand(NORTH, 1.0)[:3] == ((2.0, 1.0), 0.0, (2.0, 1.0))


def test_a_robot_is_missed_exactly_if_a_member_that_speaks_sees_its_post():
    chance = Random(0)
    outcomes = set()

    def anywhere():
        along = chance.uniform(0.3, 11.7)
        across = chance.uniform(0.3, 2.7)
        return (along, across) if chance.random() < 0.5 else (17.0 + across, along)

    for _ in range(40):
        post = anywhere()
        own = anywhere()
        member = anywhere()
        seers = [one for one in (own, member) if FLOOR.polygon.covers(shapely.LineString([one, post]))]
        missed = Listener(state(post)).stand(own, 2.0, robot3=state(member)).missed_from
        assert {*missed} <= {*seers} and bool(missed) == bool(seers)
        outcomes.add(len(seers))
    assert outcomes == {0, 1, 2}


def test_a_member_that_falls_silent_soon_afterwards_is_no_witness():
    listener = Listener(state(NORTH))
    listener.stand(WEST, 0.5, robot3=state(CORNER))
    assert listener.stand(WEST, 5.0).missed_from == ()


def test_a_link_has_to_last_before_its_silence_counts():
    listener = Listener(state(NORTH))
    for second in range(2, 6):
        listener.stand(WEST, second)
        assert listener.stand(CORNER, second + 0.5).missed_from == ()
    assert listener.stand(CORNER, 6.2).missed_from == (CORNER,)


def test_a_robot_on_its_way_gets_the_time_to_drive_to_its_post():
    listener = Listener(state(NORTH, target=CORNER))
    assert listener.stand(WEST, math.dist(NORTH, CORNER)).missed_from == ()
    found = listener.stand(WEST, 2.0 * math.dist(NORTH, CORNER))
    assert (found.position, found.post, found.missed_from) == (NORTH, CORNER, (WEST,))


def test_the_latest_places_from_which_it_was_missed_are_kept_and_lie_apart():
    listener = Listener(state(CORNER))
    for step in range(1, 40):
        missed = listener.stand((0.4 * step, 1.5), 1.0 + 0.2 * step).missed_from
    assert len(missed) == MOST_PLACES and missed[-1][0] > 14.0
    assert min(math.dist(*pair) for pair in combinations(missed, 2)) > 1.0


def test_a_new_map_may_explain_the_silence():
    listener = Listener(state(CORNER))
    assert listener.stand(WEST, 2.0).missed_from == (WEST,)
    door = [(9.0, 0.5), (9.2, 0.5), (9.2, 2.5), (9.0, 2.5)]
    listener.links = LinkModel(Environment(FLOOR.polygon.exterior.coords[:-1], [door]))
    assert listener.robot2.missed_from == ()


def test_one_word_clears_the_account():
    listener = Listener(state(CORNER))
    listener.stand(WEST, 2.0, robot3=state(WEST, sightings=(Sighting(robot="robot2", position=CORNER),)))
    assert listener.robot2.missed_from and listener.robot2.sighting
    assert listener.stand(NORTH, 2.1, robot2=state(WEST)) is None
    found = listener.stand(NORTH, 5.0)
    assert (found.heard_s, found.missed_from, found.sighting) == (2.1, (), None)


def test_a_sighting_accounts_for_an_unheard_robot_and_noise_does_not_move_it():
    silences = Listener(state(CORNER)).silences

    def sight(position, now_s=1.0):
        before = silences.news(1.0)
        silences.note_sightings([Sighting(robot="robot2", position=position)], now_s)
        return silences.news(1.0) != before, CORNER in silences.unaccounted(1.0)

    assert sight(CORNER, 0.5) == (False, True), "it was still heard then"
    assert sight(CORNER) == (True, False)
    assert sight((18.7, 1.5)) == (False, False)
    assert sight((18.9, 1.5)) == (True, False)
    assert sight(None) == (True, True), "it has gone, and may be anywhere"
    assert silences.unaccounted(1.0) == [CORNER, WEST], "the base station does not drive"


@pytest.mark.parametrize(
    ("scanner", "after_s", "is_found", "person"),
    [(True, 19.0, False, "agent"), (True, 21.0, False, None), (True, 5.0, True, None), (False, 5.0, False, None)],
)
def test_an_unheard_escort_stays_with_its_person_for_a_while_if_it_can_drive(scanner, after_s, is_found, person):
    silences = Listener(state(NORTH, target=CORNER, escorts="agent"), scanner=scanner).silences
    silences.note_sightings([Sighting(robot="robot2", position=NORTH)] * is_found, after_s)
    found = silences.unheard(after_s)["robot2"]
    assert (found.post, found.escorts, found.may_escort) == (None, "agent", person)


def test_where_every_peer_hears_every_other_a_silent_robot_is_missed_at_once():
    assert not Listener(state(NORTH)).stand(WEST, 1.0).missed_from
    assert Listener(state(NORTH), radio=RadioModel()).stand(WEST, 1.0).missed_from == (NORTH,)


def test_members_that_repeat_different_sightings_make_no_news_and_the_latest_change_counts():
    silences = Listener(state(CORNER)).silences
    news = []
    seen = {"base": CORNER, "robot3": (18.5, 2.2)}
    for step in range(12):
        seen |= {"robot3": None} if step == 6 else {}
        for member, position in seen.items():
            silences.note_sightings([Sighting(robot="robot2", position=position)], 1.0, member)
            news += [silences.news(1.0)] * (silences.news(1.0) not in news[-1:])
    assert [one.position for each in news for _, _, one in each if one] == [CORNER, (18.5, 2.2), None]


def test_a_robot_that_an_operator_has_freed_is_accounted_for():
    silences = Listener(state(CORNER)).silences
    assert CORNER in silences.unaccounted(1.0)
    assert CORNER not in silences.unaccounted(1.0, ["robot2"]) and silences.absent(1.0, ["robot2"]) == ["robot3"]


def test_a_place_that_a_new_map_hides_does_not_keep_a_robot_from_being_missed_right_beside_it():
    listener = Listener(state(CORNER))
    assert listener.stand((10.0, 1.5), 2.0).missed_from == ((10.0, 1.5),)
    listener.links = LinkModel(Environment(FLOOR.outer, [[(10.2, 1.3), (10.2, 1.7), (10.4, 1.7), (10.4, 1.3)]]))
    assert listener.robot2.missed_from == ()
    assert listener.stand((10.0, 2.2), 4.0).missed_from == ((10.0, 2.2),)
