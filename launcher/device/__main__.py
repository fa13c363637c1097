"""A person's page beside a launcher, with which it ends: ``python -m launcher.device RUN ADDRESS LISTENER PERSON``."""

from __future__ import annotations

import socket
import sys
from pathlib import Path

import msgspec

from launcher.console.companion import Companion
from launcher.console.door import Door
from launcher.device.phone_page import note_of, serve_phone
from launcher.scenario_file.run_folder import RunFolder

if __name__ == "__main__":
    this, folder = Companion("device"), RunFolder(Path(sys.argv[1]))
    person, farewell = sys.argv[4], "The mission has ended on this device."
    door = msgspec.json.decode(note_of(folder, sys.argv[2], person).read_bytes(), type=Door)
    with socket.socket(fileno=int(sys.argv[3])) as listener:
        serve_phone(folder, door, listener, enough=this.is_alone, farewell=farewell, person=person)
