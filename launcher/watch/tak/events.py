"""The status of a team as Cursor on Target: events for each person, their chain and path, and each peer that is up.

Source: M. Kristan et al., "Cursor-on-Target message router user's guide", MITRE, 2009.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from datetime import UTC, datetime
from typing import Final, NamedTuple
from xml.etree.ElementTree import Element, SubElement, tostring

from msgspec import structs

from agents.mission import GeographicAnchor, Mission
from agents.reporting.person_place import PersonPlace
from launcher.run.live.observer import Status
from launcher.run.live.person_view import STATES, PersonStatus
from launcher.wording import is_named
from planning.building import Building
from planning.map_files.reference_systems import metres_per_radian
from planning.space import Space
from protocol.messages import Point

STALE_S: Final = 5.0
"""Time after which TAK greys out an event that has not been repeated."""

UNKNOWN: Final = "9999999.0"
"""The value for a height or an error that is not known."""

TYPES: Final = {"tracked_agent": "a-f-G-U-C", "base_station": "a-f-G-I", "robot": "a-f-G-E-V", "router": "a-f-G-E"}
"""The event type of each role. All types are friendly and on the ground: a unit, an installation, a vehicle,
equipment."""

_CONTACT: Final = {True: ("IN CONTACT", 0x00A040), False: ("NO CONTACT", 0xE02020), None: ("CONTACT UNKNOWN", 0xE0A000)}

_PATH_COLOUR: Final = 0xA1217C


def to_degrees(anchor: GeographicAnchor, position: Point) -> tuple[float, float]:
    """Return latitude and longitude of a position in the map frame, exact to 0.2 m within 1 km of the anchor."""
    x, y = position[0] - anchor.position[0], position[1] - anchor.position[1]
    cosine, sine = math.cos(math.radians(anchor.bearing_deg)), math.sin(math.radians(anchor.bearing_deg))
    east_m, north_m = metres_per_radian(anchor.latitude_deg)
    longitude_deg = anchor.longitude_deg + math.degrees((x * cosine + y * sine) / east_m)
    latitude_deg = anchor.latitude_deg + math.degrees((y * cosine - x * sine) / north_m)
    return latitude_deg, (longitude_deg + 180.0) % 360.0 - 180.0


class GlobePoint(NamedTuple):
    """A position for TAK, in WGS 84."""

    latitude_deg: float
    longitude_deg: float
    height_m: float | None = None
    """Height of the floor or the step above the ellipsoid; None if the anchor has no height."""


def on_globe(anchor: GeographicAnchor, position: Point, building: Building | None) -> GlobePoint:
    """Return the point on the globe for a position in the map frame, or in a building's plane."""
    if building is None:
        return GlobePoint(*to_degrees(anchor, position), anchor.height_m)
    in_frame = structs.replace(anchor, position=building.in_frame(anchor.position))
    height_m = None if anchor.height_m is None else anchor.height_m + float(building.elevations_m([position])[0])
    return GlobePoint(*to_degrees(in_frame, building.in_frame(position)), height_m)


def describe_status(
    status: Status,
    mission: Mission,
    anchor: GeographicAnchor,
    unix_s: float,
    calling: Collection[str] = (),
    building: Building | None = None,
) -> list[bytes]:
    """Return the events of one moment, each an XML document.

    A member without a known position gets no event, and goes stale in TAK. ``calling`` names the persons with an open
    mayday. In a ``building``, remarks name the storey.
    """
    places = {peer.name: peer.position for peer in status.peers if peer.up and peer.position is not None}
    errors_m: dict[str, float | None] = {
        robot.name: mission.build_of(robot.name).pose_error_m for robot in mission.robots
    }
    routers = (status.chain.routers or ()) if status.chain else ()
    places |= {one.name: one.position for one in routers if one.is_heard and one.position is not None}
    errors_m |= {one.name: one.error_m or None for one in routers if one.state == "put_down"}
    labels = {name: name_of(mission, name) for name in places}

    for person in status.persons:
        if person.state == "outside":
            places.pop(person.name, None)
        elif (disc := person.place.mark) is not None:
            places[person.name], errors_m[person.name] = disc.center, disc.radius_m
        mayday = "MAYDAY, " if person.name in calling else ""
        labels[person.name] = f"{name_of(mission, person.name)}: {mayday}{_in_words(person)}{warn_of(person.place)}"
        # A person without steps gets no mark of their own here, because a mark would suggest a known position.
        if person.nearest is not None and person.likely is None and person.state != "outside":
            radio = person.nearest.name
            if (mark := radio if radio in places else mission.base_station.name) in places:
                verb = "is" if person.contact and person.contact.holds else "was"
                labels[mark] += f"; {radio} {verb} nearest to {labels[person.name]}"

    events = []
    remarks = {person.name: person.place.text for person in status.persons if person.place.mark}
    for name, place in places.items():
        kind = TYPES[mission.entry(name).role]
        error_m = errors_m.get(name, 0.0)
        events.append(
            _labelled(uid_of(mission, name), kind, labels[name], on_globe(anchor, place, building), error_m, unix_s)
        )
        if name in remarks:
            SubElement(events[-1][-1], "remarks").text = remarks[name]
        elif building is not None:
            level = Space.of(building).describe_level(place)
            SubElement(events[-1][-1], "remarks").text = f"{name_of(mission, name)} is{level}."

    if status.deployment is not None:
        places |= {router.name: router.position for router in status.deployment.routers}
        for person in status.persons:  # a line in TAK cannot branch
            planned = (end for ends in status.deployment.for_person(person.name).edges for end in ends)
            members = dict.fromkeys(person.route or planned)
            if members and members.keys() <= places.keys():
                line = [on_globe(anchor, places[name], building) for name in members]
                name = person.name
                uid, chain = (f"chain.{name}", f"chain to {name}") if is_named(name) else ("chain", "chain")
                label = f"{mission.team} {chain}: {_in_words(person)}"
                event = _labelled(uid_of(mission, uid), "u-d-f", label, line[0], None, unix_s)
                events.append(_line(event, line, _CONTACT[None if person.contact is None else person.contact.holds][1]))

    for person in status.persons:
        if (likely := person.likely) and not likely.is_lost and len(likely.path) > 1 and person.state != "outside":
            line = [on_globe(anchor, corner, building) for corner in likely.path]
            uid = uid_of(mission, f"path.{person.name}")
            label = f"{name_of(mission, person.name)}: likely path"
            events.append(_line(_labelled(uid, "u-d-f", label, line[0], None, unix_s), line, _PATH_COLOUR))
    return [as_document(event) for event in events]


def warn_of(place: PersonPlace) -> str:
    """Return a suffix for the label of a person's mark. The suffix is empty unless the mark shows a lost track."""
    return ", track lost" if place.disc is None and place.likely is not None and place.likely.is_lost else ""


def uid_of(mission: Mission, name: str) -> str:
    """Return the identifier in TAK of a peer or of a chain."""
    return f"sightline.{mission.team}.{name}"


def name_of(mission: Mission, peer: str) -> str:
    """Return the name of a peer in TAK."""
    return f"{mission.team} {mission.naming.call(peer, article='')}"


def _in_words(person: PersonStatus) -> str:
    """Return in words whether a person is in contact, by which evidence, and what the team does about it."""
    contact = person.contact
    words = _CONTACT[None if contact is None else contact.holds][0]
    words += ", by the map" if contact is not None and contact.by_map else ""
    return f"{words}, {STATES[person.state]}" if person.state in STATES else words


def make_event(uid: str, kind: str, point: GlobePoint, error_m: float | None, unix_s: float, lasts_s: float) -> Element:
    """Return an event whose last child is an empty ``detail``.

    Args:
        uid: the event's identifier.
        kind: the event's type in Cursor on Target.
        point: the event's position.
        error_m: the radius around that position that contains the true position; None if the radius is unknown.
        unix_s: the present time.
        lasts_s: time until the event goes stale.
    """
    now = time_text(unix_s)
    stale = time_text(unix_s + lasts_s)
    event = Element("event", version="2.0", uid=uid, type=kind, how="m-f", time=now, start=now, stale=stale)
    error = UNKNOWN if error_m is None else f"{math.ceil(10.0 * error_m) / 10.0:.1f}"  # rounded up, to stay a bound
    height = UNKNOWN if point.height_m is None else f"{point.height_m:.1f}"
    SubElement(
        event,
        "point",
        lat=f"{point.latitude_deg:.7f}",
        lon=f"{point.longitude_deg:.7f}",
        hae=height,
        ce=error,
        le=UNKNOWN,
    )
    SubElement(event, "detail")
    return event


def time_text(unix_s: float) -> str:
    """Format a time as TAK reads it, such as ``2026-01-01T00:00:00.250Z``."""
    return datetime.fromtimestamp(unix_s, UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def as_document(event: Element) -> bytes:
    """Return an event as the XML document that is sent."""
    return bytes(tostring(event, encoding="UTF-8", xml_declaration=True))


def _labelled(uid: str, kind: str, label: str, point: GlobePoint, error_m: float | None, unix_s: float) -> Element:
    event = make_event(uid, kind, point, error_m, unix_s, STALE_S)
    SubElement(event[-1], "contact", callsign=label)
    return event


def _line(event: Element, line: list[GlobePoint], colour: int) -> Element:
    """Turn an event into a drawn line of a colour, 0xRRGGBB, and return it."""
    detail = event[-1]
    for latitude_deg, longitude_deg, height_m in line:
        height = "" if height_m is None else f",{height_m:.1f}"
        SubElement(detail, "link", point=f"{latitude_deg:.7f},{longitude_deg:.7f}{height}")
    SubElement(detail, "strokeColor", value=str(colour - 0x1000000))  # opaque, as a signed number of 32 bits
    SubElement(detail, "strokeWeight", value="3.0")
    return event
