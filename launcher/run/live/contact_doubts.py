"""Finds evidence against a team's report that a person is in contact. It does no I/O; times are mission time.

The report, the peers' own messages and the device's messages come at different rates. An observer shows a person as in
contact only while all three sources agree.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence

from agents.core.advice_text import WITHOUT_CONTACT, denies_contact
from agents.core.naming import PERSONS, Naming
from launcher.wording import is_named
from protocol.messages import Advice, ChainLink, ChainReport


class ContactDoubts:
    """Follows the advice to one person, and checks the reports of their chain.

    Args:
        name: the person's name.
        hears_device: whether the observer always hears a working device. In a team whose peers relay, the device may be
            out of the observer's reach. The team then probes the device instead.
        naming: the words for the mission's agents.
    """

    def __init__(self, name: str, *, hears_device: bool, naming: Naming = PERSONS) -> None:
        self._naming = naming
        self._name = name
        self._hears_device = hears_device
        self._advice: dict[bool, tuple[Advice, float]] = {}
        """The latest advice and its expiry time. The key is True for the device's advice, and False for a leader's."""

    def hear(self, sender: str, advice: Advice, now_s: float) -> None:
        """Record an advice to this person."""
        self._advice[sender == self._name] = advice, now_s + advice.valid_for_s

    def about(self, chain: ChainReport, gone: Collection[str], now_s: float) -> str:
        """Return the reason why the report is not believed, as a clause; empty if nothing contradicts it.

        Args:
            chain: the report for this person alone.
            gone: the peers that were heard before, and are silent now.
            now_s: the present time.
        """
        device = f"the device of {self._name}" if is_named(self._name) else f"{self._naming.call(self._name)}'s device"
        if silent := [end for end in chain.route[:-1] or self._relied_on(chain.links) if end in gone]:
            return f"{silent[0]} is silent"
        valid = {is_own: advice for is_own, (advice, until_s) in self._advice.items() if now_s < until_s}
        if self._hears_device and True in self._advice and True not in valid:
            return f"{device} is silent"
        advice = valid.get(True) or valid.get(False)
        if advice is None or not denies_contact(advice.what, advice.text, chain):
            return ""
        return f"{device} reports no contact" if advice.text in WITHOUT_CONTACT else "the advice is still to go back"

    def _relied_on(self, links: Sequence[ChainLink]) -> list[str]:
        """Return the members of the planned chain if all its links hold. They are used if a report has no route."""
        holds = all(link.sees and link.rests_on == "map" if link.holds is None else link.holds for link in links)
        if not (links and holds and self._name in links[-1].ends):
            return []
        return [end for link in links for end in link.ends if end != self._name]
