"""What the terminal of a live run shows, as text."""

import io

from rich.console import Console

from launcher.run.live.status import draw
from launcher.run.live.status_facts import list_facts


def rows_of(status, mission, now_s, rooms=()):
    """Heading → the texts under it, a line each."""
    facts = list_facts(status, mission, now_s, rooms)
    return {fact.heading: "\n".join(one.text for one in facts if one.heading == fact.heading) for fact in facts}


def panel_of(status, mission, now_s, rooms=(), width=120):
    """The lines within the panel's frame."""
    Console(file=(screen := io.StringIO()), width=width).print(draw(status, mission, now_s, rooms))
    return [line.strip("│ ") for line in screen.getvalue().splitlines()[1:-1]]
