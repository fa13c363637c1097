"""A real browser, and consoles for it."""

from __future__ import annotations

import asyncio
import shutil
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

from agents.mission import Mission
from launcher.watch.console.contact_log import ContactLog
from launcher.watch.console.door import Door, open_door
from launcher.watch.console.frames import ConsoleFrame, MessagesFrame
from launcher.watch.console.server import PAGE, ConsoleServer
from launcher.watch.console.source import Source

CHROMIUM = shutil.which("chromium") or shutil.which("chromium-browser") or shutil.which("google-chrome")

ALONE = ("--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic")
"""The browser speaks with nobody but the console."""

MICROPHONE = ("--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream")
"""The browser's own microphone for tests beeps twice a second, and pages may use it."""

PATIENCE_MS = 45_000.0
expect.set_options(timeout=PATIENCE_MS)


@pytest.fixture(scope="module")
def browser() -> Iterator[Browser]:
    if CHROMIUM is None:
        pytest.skip("there is no Chromium: on Debian, apt-get install chromium")
    options = (*ALONE, *MICROPHONE)
    with sync_playwright() as driver, driver.chromium.launch(executable_path=CHROMIUM, args=options) as chromium:
        yield chromium


@pytest.fixture
def page(browser: Browser) -> Iterator[Page]:
    """An empty page; what fails in its scripts fails the test."""
    page = browser.new_page(viewport={"width": 1000, "height": 700})
    page.set_default_timeout(PATIENCE_MS)
    faults: list[str] = []
    page.on("pageerror", lambda fault: faults.append(str(fault)))
    yield page
    page.close()
    assert not faults


def contacts_of(mission: Mission, *frames: MessagesFrame) -> list[ConsoleFrame]:
    """What a server makes of a made-up team's messages."""
    log = ContactLog(mission)
    return [change for frame in frames for change in log.add(frame.time_s, frame.messages, frozenset())]


@contextmanager
def serving(source: Source, note: Path, folders: Sequence[Path] = (PAGE,)) -> Iterator[Door]:
    """The console of a source. It keeps its address in a note."""
    door, listener = open_door(note=note)
    loop = asyncio.new_event_loop()
    ended = asyncio.Event()
    server = ConsoleServer(source, door, folders=folders)
    thread = threading.Thread(target=lambda: loop.run_until_complete(server.run(listener, ended, "")))
    thread.start()
    try:
        yield door
    finally:
        loop.call_soon_threadsafe(ended.set)
        thread.join()
        loop.close()
        listener.close()
