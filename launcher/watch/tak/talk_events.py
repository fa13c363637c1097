"""Converts the texts at the base station to Cursor on Target.

Each text is a chat message. A mayday is also an emergency.

The elements are those that ATAK sends for its own "911 Alert" and for GeoChat.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Callable, Iterator, Sequence
from typing import Final
from xml.etree.ElementTree import Element, SubElement

from agents.mission import GeographicAnchor, Mission
from agents.reporting.person_place import PersonPlace
from launcher.watch.console.frames import TextLine
from launcher.watch.tak.events import TYPES, as_document, make_event, name_of, on_globe, time_text, uid_of, warn_of
from planning.building import Building
from protocol.carrying.channels import MAYDAY
from protocol.keys import AGENT

LASTS_S: Final = 3600.0
"""Time after which an emergency or a text goes stale. So an emergency stays on the map if this program dies."""

CANCELS: Final = 5
"""How often the end of an emergency is sent, because UDP may lose it."""

ROOM: Final = "All Chat Rooms"

_NO_XML: Final = re.compile("[^\t\n\r -\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
"""Matches the characters that XML 1.0 does not allow. A server closes the connection when it gets one."""


class TalkEvents:
    """Decides which events for the texts have to be sent over one connection to TAK. It does no input or output.

    A new connection needs a new instance, because nobody knows what TAK got before a break. A text keeps its
    identifier.

    Args:
        mission: the team's mission.
        anchor: places the team's map on the globe.
        building: the building; None on a single floor.
    """

    def __init__(self, mission: Mission, anchor: GeographicAnchor, building: Building | None = None) -> None:
        self._mission = mission
        self._anchor = anchor
        self._building = building
        self._chatted: set[str] = set()
        self._cancels: dict[str, int] = {}
        """Caller → how often the end of their emergency has been sent."""

    def calling(self, lines: Sequence[TextLine]) -> set[str]:
        """Return the callers who have a mayday that no operator has ended."""
        return {caller for caller, calls in self._maydays(lines).items() if not all(call.ending for call in calls)}

    def due(self, lines: Sequence[TextLine], locate: Callable[[str], PersonPlace], unix_s: float) -> list[bytes]:
        """Return the events to be sent now, each an XML document: every open emergency, and all that is new.

        Args:
            lines: the texts at the base station, the oldest first.
            locate: returns where a person is now.
            unix_s: the present time.
        """
        events = []
        for caller, calls in self._maydays(lines).items():
            if standing := [call for call in calls if not call.ending]:
                self._cancels[caller] = 0
                events.append(self._emergency(caller, standing[-1], locate(caller), unix_s))
            elif (sent := self._cancels.get(caller, 0)) < CANCELS:
                self._cancels[caller] = sent + 1
                events.append(self._cancel(caller, locate(caller), unix_s))
        return [as_document(event) for event in (*events, *self._chat(lines, locate, unix_s))]

    def _maydays(self, lines: Sequence[TextLine]) -> dict[str, list[TextLine]]:
        maydays: dict[str, list[TextLine]] = {}
        for line in lines:
            if (line.channel, line.state) == (MAYDAY, "received"):
                maydays.setdefault(self._author(line), []).append(line)
        return maydays

    def _author(self, line: TextLine) -> str:
        """Return the peer that a text comes from.

        If a crew's text does not come from a person, return the sending program.
        """
        if line.state != "received":
            return self._mission.base_station.name
        if line.agents:
            return line.agents[0]
        return AGENT if AGENT in self._mission.person_traits else line.sender

    def _wall_s(self, time_s: float) -> float:
        return self._mission.epoch_unix_s + time_s / self._mission.real_time_factor

    def _event(self, uid: str, kind: str, place: PersonPlace, unix_s: float) -> tuple[Element, Element]:
        """Return an event and its detail.

        An event without a position is placed at the base station, with unknown error.
        """
        disc = place.mark
        center, error_m = (self._mission.base_station.start, None) if disc is None else (disc.center, disc.radius_m)
        event = make_event(uid, kind, on_globe(self._anchor, center, self._building), error_m, unix_s, LASTS_S)
        return event, event[-1]

    def _emergency(self, caller: str, call: TextLine, place: PersonPlace, unix_s: float) -> Element:
        uid = uid_of(self._mission, caller)
        name = name_of(self._mission, caller)
        event, detail = self._event(f"{uid}-9-1-1", "b-a-o-tbl", place, unix_s)
        SubElement(detail, "link", uid=uid, type=TYPES["tracked_agent"], relation="p-p")
        is_unknown = place.mark is None
        unknown = ", position unknown" if is_unknown else ""
        SubElement(detail, "contact", callsign=f"{name}: MAYDAY{unknown}{warn_of(place)}")
        SubElement(detail, "emergency", type="911 Alert").text = name

        where = f"{place.text} This mark is at the base station." if is_unknown else place.text
        called, now = (time_text(at_s)[11:19] for at_s in (self._wall_s(call.at_s), unix_s))
        answer = "acknowledged" if call.acknowledgement else "not acknowledged"
        remarks = f"Mayday at {called} UTC, {answer}. At {now} UTC: {where} {call.text}"
        SubElement(detail, "remarks").text = _NO_XML.sub("\ufffd", remarks)
        return event

    def _cancel(self, caller: str, place: PersonPlace, unix_s: float) -> Element:
        event, detail = self._event(f"{uid_of(self._mission, caller)}-9-1-1", "b-a-o-can", place, unix_s)
        SubElement(detail, "emergency", cancel="true").text = name_of(self._mission, caller)
        return event

    def _chat(
        self, lines: Sequence[TextLine], locate: Callable[[str], PersonPlace], unix_s: float
    ) -> Iterator[Element]:
        for line in lines:
            if line.id in self._chatted or line.state in ("sending", "refused"):
                continue
            self._chatted.add(line.id)

            author = self._author(line)
            is_own = line.state != "received"
            uid = uid_of(self._mission, author)
            sent_unix_s = self._wall_s(line.at_s)
            message = str(uuid.uuid5(uuid.NAMESPACE_OID, f"{uid}/{sent_unix_s!r}/{line.id}"))
            event, detail = self._event(f"GeoChat.{uid}.{ROOM}.{message}", "b-t-f", locate(author), unix_s)

            chat = SubElement(
                detail,
                "__chat",
                {"parent": "RootContactGroup"},
                groupOwner="false",
                messageId=message,
                chatroom=ROOM,
                id=ROOM,
                senderCallsign=name_of(self._mission, author),
            )
            SubElement(chat, "chatgrp", uid0=uid, uid1=ROOM, id=ROOM)
            kind = TYPES["base_station" if is_own else "tracked_agent"]
            SubElement(detail, "link", uid=uid, type=kind, relation="p-p")

            remarks = SubElement(detail, "remarks", source=f"BAO.F.ATAK.{uid}", to=ROOM, time=time_text(sent_unix_s))
            head = f"To {', '.join(line.agents)}: " if is_own and line.agents else ""
            head = "MAYDAY: " if line.channel == MAYDAY and not is_own else head
            remarks.text = _NO_XML.sub("\ufffd", head + line.text)
            yield event
