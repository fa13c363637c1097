"""Feeds the real watch of margins with made-up reports."""

import math
from types import SimpleNamespace

from agents.belief.links.margin_monitor import LOOK_S, MarginWatch
from agents.core.role import Woken
from protocol.messages import MeasuredLink

SENSITIVITY_DBM = -82.0


class MeasuredTeam:
    def __init__(self, team):
        self.now_s = 0.0
        self.places = {}
        self.unheard = ()
        self._reports = []
        links = SimpleNamespace(reported=lambda _: self._reports)
        silences = SimpleNamespace(names=lambda _: self.unheard)
        self._watch = MarginWatch(team, SENSITIVITY_DBM, links, silences, self.places.get)

    def measure(self, for_s, links_db, unheard=(), **places):
        """The margins after robots have stood at some places for a time. Links are named as in "base robot1".

        An infinite margin stands for a report without a signal strength.
        """
        self.places |= places
        self.unheard, self._reports = unheard, [_report(*ends.split(), db) for ends, db in links_db.items()]
        for _ in range(round(for_s / LOOK_S)):
            self.now_s += LOOK_S
            self._watch.handle(Woken(position=(0.0, 0.0)), self.now_s)
        return self._watch.margins


def _report(one, other, margin_db):
    delivery = round(math.exp(-(10.0 ** (-margin_db / 10.0))), 2)
    return one, MeasuredLink(
        to=other,
        by="heard",
        delivery=delivery,
        signal_dbm=None if margin_db == math.inf else SENSITIVITY_DBM + margin_db,
    )
