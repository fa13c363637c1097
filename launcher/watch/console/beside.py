"""Starts the views that accompany a run: a console in the browser, and a stream to rerun's viewer."""

from __future__ import annotations

import contextlib
import socket
from collections.abc import Iterator

from launcher.describe.scenario_file.run_folder import RunFolder
from launcher.review.judging.storage.recordings import open_viewer
from launcher.terminal import tell
from launcher.watch.console.browser import open_browser
from launcher.watch.console.companion import companion
from launcher.watch.console.door import LOOPBACK, open_door


@contextlib.contextmanager
def show_beside(folder: RunFolder, *, console: bool, live: bool) -> Iterator[None]:
    """Show a run until the block ends.

    Args:
        folder: the folder of the run.
        console: whether to show the run in the browser.
        live: whether to show the run in rerun's viewer.
    """
    with contextlib.ExitStack() as stack:
        if console:
            door, listener = open_door(note=folder.console)
            with listener:
                number = listener.fileno()
                stack.enter_context(companion("launcher.watch.console", folder, str(number), descriptors=(number,)))
            open_browser(door.address)
        if live:
            with socket.create_server((LOOPBACK, 0)) as probe:
                port = probe.getsockname()[1]
            stack.enter_context(companion("launcher.watch.console.streaming", folder, str(port)))
            tell(open_viewer(f"rerun+http://{LOOPBACK}:{port}/relay"))
        yield
