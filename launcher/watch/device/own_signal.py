"""The signal for the meter of the person's page: how well the team's radios receive the person's device.

The device measures no link itself, but its peer gets the others' reports. So no signal is shown while contact is lost.
"""

from __future__ import annotations

from typing import Final

from agents.mission import Mission
from launcher.watch.console.frames import SignalFrame
from launcher.watch.console.signal_scale import SignalScale
from protocol.messages import Envelope, LinkReport, RouterDown

SIGNAL_KINDS: Final = frozenset({"links", "router_down"})
"""The kinds of messages that :class:`OwnSignal` reads."""


class OwnSignal:
    """Chooses the radio whose link matters to a person. Times are mission times.

    Args:
        mission: the team's mission.
        person: the name of the person who carries the device.
    """

    def __init__(self, mission: Mission, person: str) -> None:
        self._person = person
        self._base = mission.base_station.name
        self._scale = SignalScale.of(mission.radio.sensitivity_dbm)
        self._persons = frozenset(mission.person_traits)
        self._carriers = dict(mission.carriers)
        self._reports: dict[str, tuple[LinkReport, float]] = {}

    def hear(self, envelope: Envelope, now_s: float) -> None:
        """Process a message whose sender has been checked."""
        if isinstance(body := envelope.body, LinkReport):
            self._reports[envelope.sender] = body, now_s
        elif isinstance(body, RouterDown) and self._carriers.get(body.router) == envelope.sender:
            del self._carriers[body.router]

    def frame(self, now_s: float) -> SignalFrame:
        """Return the strongest signal at a radio that is linked to the base station.

        If there is no such signal, the strongest signal at any radio is returned.

        A router that is still carried does not count, because it receives its carrier well anywhere.
        """
        links = [
            (radio, link)
            for radio, (report, heard_s) in self._reports.items()
            if now_s <= heard_s + self._scale.void_s and radio not in self._carriers
            for link in report.links
            if link.delivery
        ]
        joined = self._joined([{radio, link.to} for radio, link in links])
        signals_dbm = {radio: link.signal_dbm for radio, link in links if link.to == self._person and link.signal_dbm}
        best = max(signals_dbm, key=lambda radio: (radio in joined, signals_dbm[radio]), default="")
        return SignalFrame(scale=self._scale, radio=best, signal_dbm=signals_dbm.get(best))

    def _joined(self, links: list[set[str]]) -> set[str]:
        """Return the relays that some links join to the base station."""
        between_relays = [ends for ends in links if ends.isdisjoint(self._persons | self._carriers.keys())]
        joined = {self._base}
        while further := {end for ends in between_relays if ends & joined for end in ends} - joined:
            joined |= further
        return joined
