"""The result of one mission of an evaluation, made by hand."""

from __future__ import annotations

from launcher.review.judging.breaks.chain_breaks import ChainBreak
from launcher.simulate.evaluation.outcomes import BrokenMoment, Outcome
from planning.environment import Environment

BREAK = ChainBreak(at_s=5.0, lasted_s=2.0, link=("robot1", "agent"), moved=("agent",), late="robot1", short_m=1.5)
MOMENT = BrokenMoment(at_s=5.0, places={"base": (1, 1), "agent": (8, 5), "robot1": (3, 1)}, way=((7, 5), (8, 5)))
ONE = Outcome(
    state="",
    map="hall",
    policy="foresight",
    behaviour="tour",
    team="k",
    robots=3,
    seed=0,
    duration_s=30.0,
    chain=0.9,
    visible=0.95,
    hindsight=0.99,
    driven_m=10.0,
    walked_m=20.0,
    overlaps=0,
    breaks=(BREAK,),
    moment=MOMENT,
    failures=(),
)
HALL = Environment([(0, 0), (10, 0), (10, 6), (0, 6)], [[(4, 2), (5, 2), (5, 4), (4, 4)]])
