"""The interface of a kind of kit: its parser, its commands, and its limits."""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import ClassVar, Final, NamedTuple, TypeAlias

from agents.hardware.failure_codes import is_failure_code

LONGEST_LINE: Final = 16384
"""Greatest length of a line, in bytes. Of a longer line, only the end is kept."""


class KitRange(NamedTuple):
    """A distance in space between two antennas, which are named by their addresses."""

    to: str
    range_m: float
    by: str = ""
    """The address of the antenna that has measured the range, if the kit names it. If this is empty, the kit itself has
    measured."""


class NoRange(NamedTuple):
    """The kit has tried to measure, and has failed."""

    why: str


class Reply(NamedTuple):
    """The kit has answered a command."""

    refusal: str = ""
    """The kit's text if it has refused the command."""
    has_restarted: bool = False
    """Whether the answer shows that the kit has begun anew, with its reports off."""


Said: TypeAlias = KitRange | NoRange | Reply


class Step(NamedTuple):
    """A command, and the time that the kit needs before the next one."""

    command: bytes
    pause_s: float = 0.2
    toggles: bool = False
    """Whether the command switches the reports on if they are off, and off if they are on."""


@dataclass(frozen=True)
class Role:
    """The role of one kit among the kits of a team."""

    peer: str
    anchors: Mapping[str, str]
    """Name → address of the kit, for the base station and the robots that have one."""
    tags: Mapping[str, str]
    """Name → address of the kit, for the persons that have one."""

    @property
    def is_tag(self) -> bool:
        """Whether a person wears this kit."""
        return self.peer in self.tags

    @property
    def address(self) -> str:
        """The kit's own address."""
        return (self.tags if self.is_tag else self.anchors)[self.peer]


class Kit(ABC):
    """A kind of kit. An instance parses one stream of bytes, which may begin and break off anywhere."""

    name: ClassVar[str]
    baud: ClassVar[int] = 115200
    greeting: ClassVar[bytes] = b""
    """A command that the kit answers in every state; empty if it takes no commands."""
    needs: ClassVar[str]
    """The remedy if the kit stays silent, as the end of a sentence."""
    most_anchors: ClassVar[int] = 254
    most_tags: ClassVar[int] = 64
    anchors_at_once: ClassVar[int | None] = None
    """Number of anchors that a tag ranges at a time. The tag chooses these anchors itself. None: the tag ranges all
    anchors."""
    has_fixed_address: ClassVar[bool] = False
    ranges_at_anchors: ClassVar[bool] = True
    relays_ranges: ClassVar[bool] = False
    """Whether an anchor also reports the ranges of other anchors."""
    repeats: ClassVar[bool] = False
    """Whether the kit may repeat its last range while the other end is out of reach."""
    delay_s: ClassVar[float] = 0.0
    """Greatest age of a range when the kit reports it."""

    wrong_mode = ""
    """The problem, if the last bytes show that the kit is in a mode without ranges; otherwise empty. The text continues
    a sentence about the kit, and has a remedy."""
    ignores_roles = False
    """Whether the bytes show a firmware that misreads the commands, and so ranges under other addresses."""

    @abstractmethod
    def feed(self, data: bytes) -> list[Said]:
        """Return the messages that the next bytes complete. Noise and broken reports are skipped without an error."""

    @staticmethod
    @abstractmethod
    def address(given: str, index: int, *, is_tag: bool) -> str:
        """A kit's address as :meth:`feed` spells it.

        Args:
            given: the scenario's ``address``; empty if it has none.
            index: 0 for the base station, a robot's number, or a person's index in the crew from 0.
            is_tag: whether a person wears the kit.

        Raises:
            ValueError: the kit can have no such address. The text says what to write.
        """

    @staticmethod
    def unfit(role: Role) -> str:  # noqa: ARG004 - most kits take every role
        """Return the reason why the kit cannot be sent a role, with a remedy; empty if it can."""
        return ""

    @staticmethod
    def set_up(role: Role, *, stands_alone: bool) -> Sequence[Step]:  # noqa: ARG004 - some kits take no commands
        """The commands that store a role in the kit. With ``stands_alone``, the kit must start without a computer."""
        return ()

    @staticmethod
    def start(role: Role | None) -> Sequence[Step]:  # noqa: ARG004 - likewise
        """Return the commands that make the kit report. They store nothing, so they may be repeated.

        A ``role`` of None means that the kit keeps its present role.
        """
        return ()


class TextKit(Kit):
    """A kit that writes lines of text."""

    def __init__(self) -> None:
        self._unfinished = b""

    def feed(self, data: bytes) -> list[Said]:
        """Return the messages of the lines that these bytes complete."""
        *lines, rest = re.split(rb"[\r\n]", self._unfinished + data)
        self._unfinished = rest[-LONGEST_LINE:]
        return [said for line in lines if line for said in self.read(line[-LONGEST_LINE:].decode("ascii", "replace"))]

    @abstractmethod
    def read(self, line: str) -> Iterable[Said]:
        """Parse one line. Noise, or the start of a broken line, may stand before a report."""


def measured(to: str, range_m: float, by: str = "") -> KitRange | NoRange:
    """Return a range, or :class:`NoRange` if the value is one by which radios report a failure."""
    is_range = range_m > 0.0 and not is_failure_code(range_m)
    return KitRange(to, range_m, by) if is_range else NoRange(f"a range of {range_m:g} m")


def number(given: str, default: int, most: int, example: str) -> int:
    """Parse an address from 0 to ``most``, in decimal or with 0x. Raises ValueError for any other text."""
    if not given:
        return default
    if re.fullmatch(r"\d{1,10}|0[xX][0-9a-fA-F]{1,8}", given, re.ASCII):
        value = int(given, 16 if "x" in given.lower() else 10)
        if value <= most:
            return value
    raise ValueError(f"give a number from 0 to {most}, such as {example}")
