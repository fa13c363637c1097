"""Watches the other hosts of a running team, for the main launcher."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable

from agents.mission import Mission
from agents.peer.mission_clock import since_start_s
from agents.simulated.bodies.body_places import BodyPlaces
from launcher.run.hosts.meeting import Meeting
from launcher.run.hosts.places import address_of


class GuestWatch:
    """Copies the positions of other hosts' bodies, and reports hosts that are out of reach or lose mission time.

    Args:
        mission: the team's mission.
        meeting: the server for the other hosts.
        bodies: the positions of all bodies.
        say: receives each sentence for the user.
    """

    def __init__(self, mission: Mission, meeting: Meeting, bodies: BodyPlaces, say: Callable[[str], None]) -> None:
        self._mission = mission
        self._meeting = meeting
        self._bodies = bodies
        self._say = say
        self._most_s = mission.ranging.clock_bound_s / 2 if mission.is_ranged else float("inf")
        self._away: set[str] = set()
        self._late: set[str] = set()

    def look(self) -> None:
        """Process the hosts' latest reports."""
        now_s = since_start_s()
        with self._meeting.lock:
            book = self._meeting.book
            peers = {name: (book.there(name), book.guest(name, now_s)) for name in book.peers}
            refused = dict(book.refused)

        # A host may run several peers. Each event of a host is reported once, and not once for each peer.
        news: dict[tuple[str, str], list[str]] = defaultdict(list)
        for name, (there, guest) in peers.items():
            host = address_of(self._mission.entry(name).endpoint)[0]
            if there is not None and there.place is not None:
                self._bodies.put(name, there.place)

            if guest is None and there is not None and there.runs and name not in self._away:
                self._away.add(name)
                why = f"is refused: {refused[name]}" if name in refused else "is unreachable; peers there keep running"
                news[host, why].append(name)
            elif guest is not None and name in self._away:
                self._away.remove(name)
                news[host, "is back"].append(name)

            error_s = None if guest is None else guest.report.clock_error_s
            if error_s is not None and error_s > self._most_s and name not in self._late:
                self._late.add(name)
                news[
                    host,
                    f"knows mission time only to within {1e3 * error_s:.0f} ms, more than half of "
                    "ranging.clock_bound_s: the estimate of the person's position may be wrong",
                ].append(name)

        for (_, text), names in news.items():
            self._say(f"the host of {' and '.join(names)} {text}")
