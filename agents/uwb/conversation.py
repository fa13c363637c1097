"""What to tell a kit and when, and what its silence means. It takes bytes and the time, and touches no port.

1. Greet the kit every second until it answers. Some boards reboot when their port is opened.
2. Send the commands that set it up, and those that start its reports.
3. Whenever reports stay away for a while, start them again. The kit may have rebooted.

A kit without a role keeps the one that it has. It is told nothing while it reports.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.uwb.kit import Kit, KitRange, NoRange, Reply, Role, Step

GREETS_EVERY_S: Final = 1.0

STARTS_AGAIN_S: Final = 2.0
"""After so long without a report."""

SILENT_S: Final = 4.0
"""A kit that says nothing intelligible for so long is in trouble."""


class Conversation:
    """One connection to a kit, from the opening of its port on.

    Args:
        kit: the parser, which has read nothing yet.
        role: that the kit is to have; None: it keeps its own.
        now_s: the time, by any steady clock.
        stands_alone: whether the kit must later take up its role without a computer.
    """

    def __init__(self, kit: Kit, role: Role | None, now_s: float, *, stands_alone: bool = False) -> None:
        self._kit, self._role = kit, role
        self._set_up = () if role is None else (*kit.set_up(role, stands_alone=stands_alone), *kit.start(role))
        self._steps: deque[Step] = deque()
        self._next_s = now_s if role is not None else now_s + 0.5 * STARTS_AGAIN_S
        """When the next command may be sent."""
        self._is_greeted = role is None
        self._heard_s, self._noise_s, self._reported_s = now_s, -math.inf, -math.inf
        self._refusal = ""
        self.failure = ""
        """Why the kit's last try to measure has failed; empty if it has not."""

    @property
    def is_set_up(self) -> bool:
        """Whether all commands of the role have been sent."""
        return not self._set_up or (self._is_greeted and not self._steps)

    def hear(self, data: bytes, now_s: float) -> list[KitRange]:
        """The ranges that these bytes complete. Those of a former role are left out."""
        all_said = self._kit.feed(data)
        self._noise_s = now_s if data else self._noise_s
        for said in all_said:
            self._heard_s = now_s
            if isinstance(said, Reply):
                self._refusal = said.refusal or self._refusal
            else:
                self._reported_s, self._refusal = now_s, ""
                self.failure = said.why if isinstance(said, NoRange) else ""
        if all_said and not self._is_greeted:
            self._is_greeted, self._next_s = True, min(self._next_s, now_s + 0.3)
            self._steps.extend(self._set_up)
        return [said for said in all_said if isinstance(said, KitRange)] if self.is_set_up else []

    def command(self, now_s: float) -> bytes:
        """The command that is due; empty if none is."""
        if now_s < self._next_s:
            return b""
        if not self._is_greeted:
            self._next_s = now_s + GREETS_EVERY_S
            return self._kit.greeting
        if not self._steps and now_s >= self._reported_s + STARTS_AGAIN_S:
            self._steps.extend(self._kit.start(self._role))
            self._set_up = ()
        if not self._steps:
            return b""
        step = self._steps.popleft()
        self._next_s = now_s + (step.pause_s if self._steps else STARTS_AGAIN_S)
        return step.command

    def trouble(self, now_s: float) -> str:
        """What is wrong, as the rest of a sentence about the kit, with a remedy; empty if nothing is."""
        if now_s > self._heard_s + SILENT_S:
            if self._noise_s > now_s - SILENT_S:
                return (
                    f"sends bytes that are not those of a {self._kit.name}; check the kit's name, and {self._kit.needs}"
                )
            return f"says nothing; check that this is the kit's port, and {self._kit.needs}"
        if self._refusal:
            return f"refuses a command with '{' '.join(self._refusal.split())[:60]}'; {self._kit.needs}"
        return ""
