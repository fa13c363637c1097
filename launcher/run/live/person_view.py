"""An observer's view of a person's contact and position. It does no I/O; times are mission time."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass, replace
from typing import Final

from agents.core.naming import PERSONS, Naming
from agents.reporting.likely_disc import LikelyDisc
from agents.reporting.person_place import PersonPlace, place_at
from agents.reporting.whereabouts import PersonDisc
from launcher.run.live.contact_doubts import ContactDoubts
from planning.building import Building
from protocol.messages import AlarmReport, ChainReport, EstimateReport, NearestRadio, Point, ReliefReport

SILENT_AFTER_S: Final = 2.0
"""Silence after which a peer counts as down, even if its liveliness token is still there."""

REPORT_LASTS_S: Final = 4.0
"""Time for which a report is believed. The chain is reported twice a second, and an election takes a second or two."""

LEADER_FIRST_S: Final = 0.8
"""An observer that hears both sides of a gap prefers the leader's report for this long. The leader's next report is due
within this time."""

MOST_DELAY_S: Final = 0.3
"""Longest time that a report waits until an observer reads it. A greater delay means that the clocks disagree."""

Report = AlarmReport | ChainReport | EstimateReport | ReliefReport

STATES: Final = {"at_risk": "at risk", "given_up": "given up", "sought": "searched for"}
"""Words for those states of a person that an operator must be told."""


@dataclass(frozen=True, slots=True)
class Contact:
    """Whether the person is joined to the base station."""

    holds: bool | None
    """Whether the person is in contact. None: the team cannot tell, or has not reported it lately."""
    since_s: float
    """Mission time since which ``holds`` has had its value."""
    by_map: bool = False
    """Whether the team infers ``holds`` from its map, for lack of a measurement."""
    doubt: str = ""
    """The reason why ``holds`` is None although the team reports a chain, as a clause; empty otherwise."""


@dataclass(frozen=True, slots=True)
class PersonStatus:
    """One person at one moment. Undocumented fields mean the same as in the team's ``Status``."""

    name: str
    goal: Point | None
    whereabouts: PersonDisc | None
    contact: Contact | None
    state: str = "kept"
    """The person's state in the latest report of the chain."""
    route: tuple[str, ...] = ()
    """The names from the base station to the person; empty unless ``contact`` holds."""
    nearest: NearestRadio | None = None
    likely: LikelyDisc | None = None

    @property
    def place(self) -> PersonPlace:
        """The person's estimated position, in all its forms."""
        return PersonPlace(self.whereabouts, self.nearest, self.likely)


class ContactView:
    """Follows the reports of the chain, either for the whole team or for one person."""

    def __init__(self, base: str | None = None) -> None:
        self.base = base
        """Name of the base station, if it is known."""
        self.chain: tuple[ChainReport, float] | None = None
        """The latest report, and when it was heard."""
        self._contact: Contact | None = None
        self._has_begun = False

    def hear(self, chain: ChainReport, now_s: float, delay_s: float = 0.0) -> None:
        """Process a report that was published ``delay_s`` ago.

        The first contact counts from the time that the report states, as in the review. After a break, contact counts
        from the moment at which this observer sees it again, because a new leader may have missed the break.
        """
        if not replaces(chain, self.chain, now_s) or self._is_overruled(chain, now_s):
            return
        stated_s = max(0.0, now_s - chain.since_s)
        before = self._contact
        previous_s = 0.0 if self.chain is None else self.chain[1] - MOST_DELAY_S
        self.chain = chain, now_s

        if chain.holds and not self._has_begun:
            self._has_begun = True
            self._contact = Contact(True, max(stated_s - delay_s, previous_s, 0.0))
        elif before is None:
            self._contact = Contact(chain.holds, stated_s)
        elif chain.holds and before.holds and stated_s > before.since_s + SILENT_AFTER_S:
            self._contact = Contact(True, stated_s)  # there was a break whose reports were lost
        elif before.holds and not chain.holds:
            self._contact = Contact(chain.holds, max(stated_s, before.since_s))

    def _is_overruled(self, chain: ChainReport, now_s: float) -> bool:
        """Whether to ignore a report from a partition without the leader, because the leader is heard too.

        A report of a new break is not ignored, because the leader may be beyond the gap. The exception is a base
        station that leads, because the base station is never beyond the gap.
        """
        leader = self.speaking_leader(now_s)
        is_news = self.chain is not None and bool(self.chain[0].holds) and not chain.holds
        return chain.leader is None and leader is not None and (leader == self.base or not is_news)

    def speaking_leader(self, now_s: float) -> str | None:
        """The leader that has sent the latest report; None if that leader's next report is overdue."""
        return self.chain[0].leader if self.chain is not None and now_s < self.chain[1] + LEADER_FIRST_S else None

    def at(self, now_s: float, *, base_is_lost: bool, doubt: str = "") -> Contact | None:
        """The present contact; None before the first report. A ``doubt`` turns a reported contact into "unknown"."""
        if self._contact is not None and self.chain is not None:
            holds = self.chain[0].holds if now_s < self.chain[1] + REPORT_LASTS_S else None
            if base_is_lost:  # the team takes longer to notice and report that
                holds = False
            holds, doubt = (None, doubt) if holds and doubt else (holds, "")
            if holds is not self._contact.holds:
                self._contact = Contact(holds, now_s)
            by_map = holds is not None and holds is self.chain[0].holds and self.chain[0].rests_on == "map"
            self._contact = replace(self._contact, by_map=by_map, doubt=doubt)
        return self._contact


class PersonView:
    """Follows a team's reports on one person.

    Args:
        name: the person's name.
        speed_m_s: the person's greatest speed.
        base: name of the base station.
        announces: whether the person announces their position, which makes the estimate needless.
        building: the building; None on a single floor.
        hears_device: as for :class:`~launcher.run.live.contact_doubts.ContactDoubts`.
    """

    def __init__(
        self,
        name: str,
        speed_m_s: float,
        *,
        base: str,
        announces: bool,
        building: Building | None = None,
        hears_device: bool = False,
        naming: Naming = PERSONS,
    ) -> None:
        self.goal: Point | None = None
        self.doubts = ContactDoubts(name, hears_device=hears_device, naming=naming)
        self._building = building
        self._name = name
        self._speed_m_s = speed_m_s
        self._announces = announces
        self._contact = ContactView(base)
        self._estimate: tuple[EstimateReport, float] | None = None

    def hear(self, report: ChainReport | EstimateReport, now_s: float, delay_s: float = 0.0) -> None:
        """Process the team's report of the chain, or its estimate of this person, published ``delay_s`` ago."""
        if isinstance(report, ChainReport):
            self._contact.hear(report.for_person(self._name), now_s, delay_s)
        elif replaces(report, self._estimate, now_s):
            self._estimate = report, now_s

    def at(self, now_s: float, *, base_is_lost: bool, gone: Collection[str] = ()) -> PersonStatus:
        """Return the person's present status. ``gone`` names the peers that were heard before, and are silent."""
        own = () if self._contact.chain is None else self._contact.chain[0].persons
        doubt = "" if self._contact.chain is None else self.doubts.about(self._contact.chain[0], gone, now_s)
        contact = self._contact.at(now_s, base_is_lost=base_is_lost, doubt=doubt)
        place = PersonPlace() if self._announces else self.place(now_s)
        route = self._contact.chain[0].route if self._contact.chain and contact and contact.holds else ()
        state = own[0].state if own else "kept"
        return PersonStatus(
            name=self._name,
            goal=self.goal,
            whereabouts=place.disc,
            contact=contact,
            state=state,
            route=route,
            nearest=place.nearest,
            likely=place.likely,
        )

    def place(self, now_s: float) -> PersonPlace:
        """Return the person's estimated position now, even if they announce their position."""
        if self._estimate is None:
            return PersonPlace()
        estimate, heard_s = self._estimate
        return place_at([(heard_s, estimate)], now_s, self._speed_m_s, self._building)


def replaces(report: Report, before: tuple[Report, float] | None, now_s: float) -> bool:
    """Whether a report replaces ``before``. A report of an earlier epoch does so only if ``before`` is outdated."""
    return before is None or report.epoch >= before[0].epoch or now_s > before[1] + SILENT_AFTER_S
