"""Serves a person's page until the launcher ends: ``python -m launcher.watch.device RUN LISTENER PERSON``."""

from __future__ import annotations

import os
import socket
import sys
from pathlib import Path

import msgspec

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.watch.console.companion import Companion
from launcher.watch.console.door import Door
from launcher.watch.device.phone_page import DOOR, serve_phone

if __name__ == "__main__":
    this = Companion("device")
    door = msgspec.json.decode(os.environ[DOOR], type=Door)
    with socket.socket(fileno=int(sys.argv[2])) as listener:
        serve_phone(RunFolder(Path(sys.argv[1])), sys.argv[3], door, listener, this.is_alone)
