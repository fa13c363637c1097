"""Decides which commands to send to a kit and when, and what its silence means. It does no I/O.

1. Greet the kit every second until it answers. Some boards reboot when their port is opened.
2. Send the commands that set the kit up, and the commands that start its reports.
3. Whenever reports cease for a while, start them again, because the kit may have rebooted. But a tag without anchors is
   silent, too. So a command that toggles the reports is left out while the reports are known to be on.

If no role is given, the kit keeps its present role. Such a kit gets no commands while it reports.
"""

from __future__ import annotations

import math
from collections import deque
from typing import Final

from agents.hardware.uwb.kit import Kit, KitRange, NoRange, Reply, Role, Step

GREETS_EVERY_S: Final = 1.0

STARTS_AGAIN_S: Final = 2.0
"""Time without a report after which the kit is started again."""

SILENT_S: Final = 4.0
"""Time without an intelligible message after which a kit is reported."""

STAYS_ON_S: Final = 60.0
"""Reports count as switched on for this long after the last evidence. The time is limited because the sign of a reboot
may have been lost."""


class Conversation:
    """One connection to a kit, from the opening of its port on.

    Args:
        kit: the parser, which has read nothing yet.
        role: the role that the kit is to have; None: the kit keeps its present role.
        now_s: the time, by any steady clock.
        stands_alone: whether the kit must later take up its role without a computer.
    """

    def __init__(self, kit: Kit, role: Role | None, now_s: float, *, stands_alone: bool = False) -> None:
        self._kit = kit
        self._role = role
        self._set_up = () if role is None else (*kit.set_up(role, stands_alone=stands_alone), *kit.start(role))
        self._steps: deque[Step] = deque()
        self._next_s = now_s if role is not None else now_s + 0.5 * STARTS_AGAIN_S
        """Earliest time at which the next command may be sent."""
        self._is_greeted = role is None
        self._heard_s = now_s
        self._noise_s = -math.inf
        self._reported_s = -math.inf
        self._on_until_s = self._toggled_s = -math.inf
        self._is_off = False
        """Whether the reports are known to be switched off."""
        self._sent = self._refusal = ""
        self.failure = ""
        """The reason why the kit's last measurement has failed; empty if it has not."""

    @property
    def is_set_up(self) -> bool:
        """Whether all commands of the role have been sent."""
        return not self._set_up or (self._is_greeted and not self._steps)

    @property
    def is_refused(self) -> bool:
        """Whether the kit has refused a command, or has a firmware that cannot take its role."""
        return bool(self._refusal) or self._ignores_role

    @property
    def _ignores_role(self) -> bool:
        return self._role is not None and self._kit.ignores_roles

    def hear(self, data: bytes, now_s: float) -> list[KitRange]:
        """Return the ranges that these bytes complete. Ranges of a former role are left out."""
        messages = self._kit.feed(data)
        self._noise_s = now_s if data else self._noise_s
        for message in messages:
            self._heard_s = now_s
            if isinstance(message, Reply):
                self._hear_reply(message)
            else:
                self._hear_report(message, now_s)
        if messages and not self._is_greeted:
            self._is_greeted = True
            self._next_s = min(self._next_s, now_s + 0.3)
            self._steps.extend(self._set_up)
        has_role = self.is_set_up and not self._ignores_role
        return [message for message in messages if isinstance(message, KitRange)] if has_role else []

    def _hear_reply(self, reply: Reply) -> None:
        if reply.refusal and self._sent:  # a greeting may be refused merely because noise came before it
            self._refusal = f"{self._sent} with '{' '.join(reply.refusal.split())[:60]}'"
        if reply.has_restarted:
            self._is_off = True
            self._on_until_s = -math.inf

    def _hear_report(self, report: KitRange | NoRange, now_s: float) -> None:
        self._reported_s = now_s
        self.failure = report.why if isinstance(report, NoRange) else ""
        if self.is_set_up:
            self._refusal = ""
        if now_s > self._toggled_s:  # an earlier report may have been on its way
            self._is_off = False
            self._on_until_s = now_s + STAYS_ON_S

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
        if step.toggles:
            if now_s < self._on_until_s:
                return b""
            if self._is_off:
                self._on_until_s = now_s + STAYS_ON_S
            self._is_off = False
            self._toggled_s = now_s + step.pause_s
        self._sent = step.command.decode().strip().partition(" ")[0]
        return step.command

    def trouble(self, now_s: float) -> str:
        """Describe the problem, as the rest of a sentence about the kit, with a remedy; empty if there is none."""
        if now_s > self._heard_s + SILENT_S:
            if self._noise_s > now_s - SILENT_S:
                return self._kit.wrong_mode or (
                    f"sends bytes that are not those of a {self._kit.name}; check the kit's name, and {self._kit.needs}"
                )
            return f"sends nothing; check that this is the kit's port, and {self._kit.needs}"
        if self._ignores_role:
            return f"has an older firmware, which ignores the addresses that it is sent; {self._kit.needs}"
        if self._refusal:
            return f"refuses the command {self._refusal}; {self._kit.needs}"
        return ""
