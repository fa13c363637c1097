"""The subjects of orders. Orders about one subject replace each other, and orders about different subjects add up."""

from __future__ import annotations

from typing import Final

from protocol.messages import Instruction

AREAS: Final = "areas"
"""The subject of ``close`` and ``open``. These orders do not replace each other."""

_ENDS_OF_PERSON: Final = {"leave": ("mayday", "prefer"), "mayday": ("leave",), "go_on": ("mayday", "prefer", "leave")}
"""An order for a person → the other orders for that person that it ends."""


def subject_of(order: Instruction) -> str | None:
    """The subject under which an order stands; None for ``go_on``, which only ends other orders."""
    if order.what == "go_on":
        return None
    if order.what in ("close", "open"):
        return AREAS
    if order.robot is not None:
        return f"robot/{order.robot}"
    return order.what if order.agent is None or order.what == "meet" else f"{order.what}/{order.agent}"


def subjects_of(order: Instruction) -> tuple[str, ...]:
    """The subjects in which an order can end other orders. The order's own subject comes first."""
    own = subject_of(order)
    others = [f"{what}/{order.agent}" for what in _ENDS_OF_PERSON.get(order.what, ()) if order.agent is not None]
    if own is not None:
        return own, *others
    if order.robot is not None:
        return (f"robot/{order.robot}",)
    return *(others or ["hold"]), "meet"


def stops_robots(order: Instruction) -> bool:
    """Whether an order tells the team, or one robot, to stand."""
    return order.what in ("hold", "leave", "free") and order.agent is None


def is_urgent(order: Instruction) -> bool:
    """Whether an order stops robots, and can be accepted without any check beyond its form."""
    return order.what in ("hold", "leave") and order.agent is None
