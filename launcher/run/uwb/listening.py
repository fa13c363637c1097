"""The ranges of one kit, from its port or from a file of its bytes."""

from __future__ import annotations

import difflib
import math
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Final

from agents.hardware.uwb.conversation import SILENT_S
from agents.hardware.uwb.kit import Kit, KitRange, NoRange, Role, Said, TextKit
from agents.hardware.uwb.kits import KITS
from agents.hardware.uwb.serial_kit import POLLS_EVERY_S, SerialKit
from launcher.describe.scenario_file.scenario import ScenarioFault
from maps.user_text import decode_any

CHUNK: Final = 65536
"""Greatest size of the pieces in which a file is read, in bytes."""


def find_kit(name: str) -> type[Kit]:
    """The kit with this name, in any letter case. Raises ScenarioFault if there is no such kit."""
    if name.lower() in KITS:
        return KITS[name.lower()]
    near = difflib.get_close_matches(name.lower(), KITS, n=1)
    hint = f"did you mean '{near[0]}'" if near else f"choose one of {', '.join(KITS)}"
    raise ScenarioFault(f"there is no kit '{name}'; {hint}")


def ranges_of(
    kit: type[Kit], port: Path, role: Role | None, baud: int | None, for_s: float | None, note: Callable[[str], None]
) -> Iterator[KitRange]:
    """Yield the ranges of a kit as they come.

    Args:
        kit: the kind of kit.
        port: the kit's serial device, or a file or pipe with its bytes.
        role: the role to store in the kit; None: the kit keeps its present role.
        baud: the baud rate; None: the usual rate of this kind of kit.
        for_s: how long to listen to a device; None: for ever.
        note: receives each problem, and the reason why no range has come.

    Raises:
        ScenarioFault: the port cannot be opened, the kit refuses its role, or a file is to be set up.
        OSError: the file cannot be read.
    """
    if not (port.is_file() or port.is_fifo()):
        device = SerialKit(kit, str(port), role, baud, stands_alone=True)
        hint = "; a new kit needs --set-up first" if role is None and kit.greeting else ""
        return _from_device(device, role, math.inf if for_s is None else for_s, hint, note)
    if role is not None:
        raise ScenarioFault(f"{port} is a file, and --set-up needs a kit; name its port, such as /dev/ttyACM0")
    return _from_file(kit, port, note)


def _from_device(
    device: SerialKit, role: Role | None, for_s: float, hint: str, note: Callable[[str], None]
) -> Iterator[KitRange]:
    """The ranges of a device. Until the first range has come, ``hint`` is appended to each note of a problem."""
    begun_s = ranged_s = now_s = time.monotonic()
    noted = ""
    try:
        while now_s < begun_s + for_s:
            ranges = device.poll(now_s)
            conversation = device.conversation
            is_refused = role is not None and conversation is not None and conversation.is_refused
            if is_refused or (conversation is None and now_s == begun_s):
                raise ScenarioFault(device.trouble(now_s))
            yield from ranges

            if role is not None and conversation is not None and conversation.is_set_up:
                note(f"The kit has been sent the role of {role.peer}.")
                role = None
                ranged_s = now_s

            ranged_s = now_s if ranges else ranged_s
            trouble = device.trouble(now_s)
            if not trouble and conversation is not None and role is None and now_s > ranged_s + SILENT_S:
                why = conversation.failure and f" ({conversation.failure})"
                trouble = f"the kit gives no range{why}; check that the other end is on, set up, and within reach"
            if trouble != noted and (noted := trouble):
                note(trouble + (hint if ranged_s == begun_s else ""))

            time.sleep(POLLS_EVERY_S)
            now_s = time.monotonic()

        if role is not None:
            raise ScenarioFault(f"the kit has not been set up within {for_s:g} s; give it a longer --duration")
        if ranged_s == begun_s and not noted:
            note(f"no range has come in {for_s:g} s; listen for longer{hint}")
    finally:
        device.close()


def _from_file(kit: type[Kit], file: Path, note: Callable[[str], None]) -> Iterator[KitRange]:
    parser = kit()
    has_range = False
    failures = 0
    for said in _said_in(parser, file):
        failures += isinstance(said, NoRange)
        if isinstance(said, KitRange):
            has_range = True
            yield said
    if not has_range and failures:
        note(f"{file} holds no range, only {failures} failed; record again with the other end within reach")
    elif not has_range and parser.wrong_mode:
        note(f"{file} was recorded from a {kit.name} that {parser.wrong_mode}")
    elif not has_range:
        note(f"{file} holds no range of a {kit.name}; check the kit's name, {kit.needs}, and record its bytes again")


def _said_in(parser: Kit, file: Path) -> Iterator[Said]:
    """Yield the messages in a file or a pipe."""
    is_text = isinstance(parser, TextKit)
    if is_text and file.is_file():  # a terminal may have saved it in any encoding
        yield from parser.feed(decode_any(file.read_bytes()).content.encode())
    else:
        with file.open("rb") as stream:
            while data := stream.read1(CHUNK):
                yield from parser.feed(data)
    yield from parser.feed(b"\n" if is_text else b"")
