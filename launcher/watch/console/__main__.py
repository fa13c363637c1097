"""The console beside a launcher: ``python -m launcher.watch.console RUN LISTENER``. It ends with its parent."""

from __future__ import annotations

import socket
import sys
from pathlib import Path

import msgspec

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.watch.console.companion import Companion
from launcher.watch.console.door import Door
from launcher.watch.console.live_team import Operator, join_run
from launcher.watch.console.serving import serve_until_told

if __name__ == "__main__":
    this = Companion("console")
    folder = RunFolder(Path(sys.argv[1]))
    door = msgspec.json.decode(folder.console.read_bytes(), type=Door)
    with socket.socket(fileno=int(sys.argv[2])) as listener:
        team = join_run(folder, Operator(), leads=True)
        farewell = "The run has ended, and its terminal shows the verdict."
        serve_until_told(team, door, listener, enough=this.is_alone, farewell=farewell, talk=team.talk)
