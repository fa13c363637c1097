"""Draws each router that a person has put down where the team believes it to lie, with the error of that position."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from agents.peer.recording.recorder_file import RecordingFile
from agents.peer.recording.recorder_style import BASE_STATION
from protocol.messages import Router

HOME: Final = "world/put_down"


def draw_routers(file: RecordingFile, routers: Sequence[Router]) -> None:
    """Replace the drawing, given all routers that have been put down. Those at an exact position are left out."""
    if guessed := [router for router in routers if router.error_m]:
        space, labels = file.space, [f"{router.name} ± {router.error_m:.1f} m" for router in guessed]
        places = [space.point(router.position) for router in guessed]
        circles = [space.circle(router.position, router.error_m) for router in guessed]
        file.log(HOME, space.points(places, colors=BASE_STATION, radii=-1.5, labels=labels, show_labels=False))
        file.log(f"{HOME}/errors", space.lines(circles, colors=BASE_STATION, radii=-0.5, order=6.0))
