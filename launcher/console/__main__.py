"""The console beside a launcher: ``python -m launcher.console RUN LISTENER``. It ends with its parent."""

from __future__ import annotations

import socket
import sys
from pathlib import Path

import msgspec

from launcher.console.companion import Companion
from launcher.console.door import Door
from launcher.console.live_team import Operator, join_run
from launcher.console.serving import serve_until_told
from launcher.scenario_file.run_folder import RunFolder

if __name__ == "__main__":
    this, folder = Companion("console"), RunFolder(Path(sys.argv[1]))
    door = msgspec.json.decode(folder.console.read_bytes(), type=Door)
    with socket.socket(fileno=int(sys.argv[2])) as listener:
        team = join_run(folder, Operator(), leads=True)
        serve_until_told(team, door, listener, enough=this.is_alone, farewell="The mission is over.", talk=team.talk)
