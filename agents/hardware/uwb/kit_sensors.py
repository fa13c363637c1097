"""The kits as sensors of a peer (:mod:`agents.sensor`). A sensor translates the kit's addresses to peers' names."""

from __future__ import annotations

import contextlib
import math
import threading
from functools import cache
from time import monotonic
from typing import Any, ClassVar, Final

from agents.hardware.uwb.kit import Kit, KitRange
from agents.hardware.uwb.kits import role_of
from agents.hardware.uwb.serial_kit import POLLS_EVERY_S, SerialKit
from agents.sensor import Sensor, SensorTeam, SlantRange

FIRST_RANGE_S: Final = 4.0
"""A kit is reported if it gives no range to a member of the team within this time after its set-up."""

OLDEST_S: Final = 5.0
"""Greatest age of a range that is passed on."""


class KitSensor(Sensor):
    """A peer's kit. Building it opens nothing.

    Args:
        name: the peer's name.
        team: says which other peers have such a kit.
        port: the kit's serial device; empty if the kit stands alone, and its ranges are read at the other end.
        baud: the baud rate; None: the usual rate of the kit.
        set_up: whether the kit is given its role and address. Otherwise it keeps its present role and address.

    Raises:
        ValueError: an option does not fit, or the kit cannot serve this team. The sentence has a remedy.
    """

    kit: ClassVar[type[Kit]]

    def __init_subclass__(cls, **options: Any) -> None:
        """Use the subclass's constructor as the check of its options."""
        super().__init_subclass__(**options)
        cls.check_options = staticmethod(cls)  # type: ignore[attr-defined]

    def __init__(
        self, name: str, *, team: SensorTeam, port: str = "", baud: int | None = None, set_up: bool = True
    ) -> None:
        kit = self.kit
        self._role = role = role_of(kit, name, team)
        if not (isinstance(port, str) and isinstance(set_up, bool)):
            raise ValueError('port must be a text and set_up true or false; write port = "/dev/ttyACM0"')
        if baud is not None and not (type(baud) is int and 1200 <= baud <= 4_000_000):
            raise ValueError(f"baud is {baud!r:.20}; give a whole number such as {kit.baud}")
        if not (kit.ranges_at_anchors or team.at_tag):
            raise ValueError(f"a {kit.name} reports ranges only at the tag; add at_tag = true to [ranging]")
        if not port and role.is_tag == team.at_tag:
            raise ValueError('the team reads its ranges at this kit, which has no port; add port = "/dev/ttyACM0"')

        self._port = port
        self._serial = SerialKit(kit, port, role if set_up else None, baud) if port else None
        self._owners = {address: peer for peer, address in (*role.anchors.items(), *role.tags.items())}
        self._reader: threading.Thread | None = None
        """The thread that reads the port. It polls far more often than the peer, so that each range's age is
        accurate."""
        self._lock = threading.Lock()
        self._ends = threading.Event()

        self._newest: dict[str, tuple[float, float]] = {}
        """Far end → the newest range that has not been taken, and its time."""
        self._last_m: dict[str, float] = {}
        self._awaits_s: float | None = math.inf if role.is_tag or kit.ranges_at_anchors else None
        """Time since which the first range is awaited; None if that range has come, or if the kit gives no ranges."""
        self._stranger = self._misnamed = ""

    def ranges(self) -> list[SlantRange]:
        """The newest range to each member of the team, if it has come since the last call."""
        if self._serial is not None and self._reader is None:
            self._reader = threading.Thread(target=self._read, args=(self._serial,), name=self._port, daemon=True)
            self._reader.start()
        with self._lock:
            newest, self._newest = self._newest, {}
            now_s = monotonic()
        ranges = (SlantRange(to, range_m, age_s=now_s - at_s) for to, (range_m, at_s) in newest.items())
        return [one for one in ranges if one.age_s <= OLDEST_S]

    def trouble(self) -> str:
        """Return the problem with the port, the kit or its addresses; empty if there is none."""
        with self._lock:
            return "" if self._serial is None else self._trouble_of(self._serial)

    def close(self) -> None:
        """Release the port."""
        self._ends.set()
        if self._reader is not None:
            self._reader.join()

    def _read(self, port: SerialKit) -> None:
        """Read the port until it is closed. Each range is dated as early as possible, from the previous poll."""
        polled_s = monotonic()
        with contextlib.closing(port):
            while not self._ends.wait(POLLS_EVERY_S):
                with self._lock:
                    at_s = polled_s - self.kit.delay_s
                    polled_s = monotonic()
                    new = {to: (one.range_m, at_s) for one in port.poll(polled_s) if (to := self._far_end(one))}
                    self._newest |= new
                    if self._awaits_s is not None:
                        is_ready = port.conversation is not None and port.conversation.is_set_up
                        self._awaits_s = None if new else min(self._awaits_s, polled_s) if is_ready else math.inf

    def _trouble_of(self, port: SerialKit) -> str:
        kit = f"the kit on {self._port}"
        conversation = port.conversation
        if (trouble := port.trouble(monotonic())) or conversation is None:
            return trouble
        if self._misnamed:
            return f'{kit} is {self._misnamed}, not {self._role.address}; give its line address = "{self._misnamed}"'
        if self._awaits_s is None or monotonic() < self._awaits_s + FIRST_RANGE_S:
            return ""
        if self._stranger:
            return f"{kit} ranges only {self._stranger}, which is nobody's address; give it in the line of its carrier"
        why = conversation.failure and f" ({conversation.failure})"
        return f"{kit} has measured no range yet{why}; check that the other end is on, set up, and within reach"

    def _far_end(self, measured: KitRange) -> str:
        """The member of the team at the far end of a range; empty unless this kit has newly measured that range."""
        own = self._role.address
        near = measured.by or own
        far = measured.to
        if self.kit.relays_ranges and not self._role.is_tag:
            near, far = far, near
        if not self.kit.relays_ranges:
            self._misnamed = "" if near == own else near
        if near != own:
            return ""
        if far not in self._owners:
            self._stranger = far
            return ""
        before_m = self._last_m.get(far, measured.range_m)
        self._last_m[far] = measured.range_m
        return "" if self.kit.repeats and before_m == measured.range_m else self._owners[far]


@cache
def sensor_of(kit: type[Kit]) -> type[KitSensor]:
    """The sensor's class for a kind of kit."""
    return type(f"{kit.__name__}Sensor", (KitSensor,), {"kit": kit, "__module__": __name__})
