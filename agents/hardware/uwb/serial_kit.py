"""A kit on a serial port. No call waits, and the port is opened again after the cable was unplugged."""

from __future__ import annotations

import errno
import math
import termios
from typing import Final

import serial

from agents.hardware.uwb.conversation import Conversation
from agents.hardware.uwb.kit import Kit, KitRange, Role

POLLS_EVERY_S: Final = 0.025

OPENS_EVERY_S: Final = 0.5

MOST_READS: Final = 32
"""Greatest number of reads of 4 kB in one poll. A port that always has more data must not block the caller."""

_TAKEN: Final = "is in use by another program; end that program, or name another port"
_FAULTS: Final = {
    errno.ENOENT: "does not exist; plug the kit in, or name its port as `ls /dev/serial/by-id/*` shows it",
    errno.EACCES: "may not be opened by this user; run `sudo usermod -aG dialout $USER`, and log in again",
    errno.EBUSY: _TAKEN,
    errno.EAGAIN: _TAKEN,
}


class SerialKit:
    """Reads a kit, and sends it its commands. Call :meth:`poll` every :data:`POLLS_EVERY_S`.

    Args:
        kit: the kind of kit.
        port: the path of its serial device.
        role: the role that the kit is to have; None: the kit keeps its present role.
        baud: the baud rate; None: the usual rate of this kind of kit.
        stands_alone: whether the kit must later take up its role without a computer.
    """

    def __init__(
        self, kit: type[Kit], port: str, role: Role | None, baud: int | None = None, *, stands_alone: bool = False
    ) -> None:
        self._kit = kit
        self._port = port
        self._role = role
        self._baud = baud or kit.baud
        self._stands_alone = stands_alone
        self._serial: serial.Serial | None = None
        self.conversation: Conversation | None = None
        """The state of the connection; None while the port is not open."""
        self._tried_s = -math.inf
        self._fault = ""

    def poll(self, now_s: float) -> list[KitRange]:
        """The ranges that have come since the last call, oldest first. ``now_s`` is by any steady clock."""
        if self._serial is None and now_s >= self._tried_s + OPENS_EVERY_S:
            self._open(now_s)
        if self._serial is None or self.conversation is None:
            return []
        ranges: list[KitRange] = []
        try:
            for _ in range(MOST_READS):
                if not (data := self._serial.read(4096)):
                    break
                ranges += self.conversation.hear(data, now_s)
            if command := self.conversation.command(now_s):
                self._serial.write(command)
        except serial.SerialTimeoutException:
            pass  # the kit takes no commands now, and its silence will be reported
        except (OSError, termios.error):
            self.close()
            self._fault = "is gone; check the kit's cable"
        return ranges

    def trouble(self, now_s: float) -> str:
        """Return the problem with the port or the kit, and a remedy after a semicolon; empty if there is none."""
        if self.conversation is None:
            return self._fault and f"{self._port} {self._fault}"
        trouble = self.conversation.trouble(now_s)
        return trouble and f"the kit on {self._port} {trouble}"

    def close(self) -> None:
        """Release the port. The kit goes on ranging."""
        if self._serial is not None:
            self._serial.close()
        self._serial = self.conversation = None

    def _open(self, now_s: float) -> None:
        self._tried_s = now_s
        try:  # pyserial discards earlier bytes, whose age is unknown
            self._serial = serial.Serial(self._port, self._baud, timeout=0, write_timeout=0.05, exclusive=True)
        except (OSError, ValueError, termios.error) as problem:
            unfit = f"is not a serial port for {self._baud} baud; name the kit's port, such as /dev/ttyACM0"
            self._fault = _FAULTS.get(getattr(problem, "errno", None) or 0, unfit)
        else:
            self.conversation = Conversation(self._kit(), self._role, now_s, stands_alone=self._stands_alone)
