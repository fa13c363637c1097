"""Sums up the contact with several persons: the team is in contact if all persons in the building are."""

from __future__ import annotations

from collections.abc import Sequence

from agents.core.naming import PERSONS, Naming
from agents.core.wording import LONGEST
from agents.reporting.situation_text import describe_time
from protocol.messages import PersonContact


def outside(person: str) -> PersonContact:
    """The contact of a person who is not in the building."""
    return PersonContact(agent=person, state="outside", holds=None, since_s=0.0, text="not in the building")


def sum_up(persons: Sequence[PersonContact], naming: Naming = PERSONS) -> PersonContact:
    """The worst contact of the persons inside, with the links to all of them and a text about all of them."""
    inside = [person for person in persons if person.state != "outside"]
    if not inside:
        return PersonContact(
            agent=persons[0].agent, state="outside", holds=None, since_s=0.0, text="nobody is in the building"
        )

    # Broken is worst, then unknown. Among broken chains the longest break counts, and otherwise the shortest time.
    worst = min(inside, key=lambda one: (0, -one.since_s) if one.holds is False else (1 + bool(one.holds), one.since_s))
    alike = [person for person in inside if person.holds is worst.holds]
    by_map = (any if worst.holds else all)(person.rests_on == "map" for person in alike)

    text = "; ".join(f"{person.agent}: {person.text}" for person in inside if not person.holds)
    if worst.holds:
        who = inside[0].agent if len(inside) == 1 else f"all {len(inside)} {naming.noun}s"
        text = f"connected to {who} for {describe_time(worst.since_s)}{', by the map' if by_map else ''}"
        if ranged := [person.agent for person in inside if person.is_only_ranged]:
            text += f"; the last link to {', '.join(ranged)} is only ranged"

    return PersonContact(
        agent=worst.agent,
        state=worst.state,
        holds=worst.holds,
        rests_on="map" if by_map else "measurements",
        since_s=worst.since_s,
        links=tuple({link.ends: link for person in inside for link in person.links}.values()),
        last_place=worst.last_place,
        last_place_s=worst.last_place_s,
        last_within_m=worst.last_within_m,
        text=text[:LONGEST],
        is_only_ranged=any(person.is_only_ranged for person in inside),
    )


def indispensable_to_any(persons: Sequence[PersonContact]) -> tuple[str, ...] | None:
    """The robots and routers on which the contact of any person depends; None: unknown, or nobody is in contact."""
    each = [person.indispensable for person in persons if person.holds]
    if not each or None in each:
        return None
    return tuple(dict.fromkeys(name for names in each for name in names or ()))
