"""WebKitGTK on a virtual screen, steered by its WebDriver."""

from __future__ import annotations

import json
import os
import shutil
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import Any
from urllib.request import ProxyHandler, Request, build_opener

import pytest

PATIENCE_S = 90.0


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


def eventually(look: Callable[[], Any]) -> Any:
    """The first result that is true. A refused connection counts as false."""
    until_s = time.monotonic() + PATIENCE_S
    while time.monotonic() < until_s:
        with suppress(ConnectionRefusedError):
            if found := look():
                return found
        time.sleep(0.1)
    raise AssertionError("it never happened")


@contextmanager
def running(*command: Any, **options: Any) -> Iterator[subprocess.Popen]:
    with subprocess.Popen(list(map(str, command)), **options) as process:
        try:
            yield process
        finally:
            process.terminate()


class WebDriver:
    """One session of the W3C protocol, with a driver on a port of this machine."""

    def __init__(self, port: int, capabilities: dict[str, Any]) -> None:
        eventually(lambda: socket.create_connection(("127.0.0.1", port))).close()
        self._address = f"http://127.0.0.1:{port}/session"
        self._address += "/" + self.call("", {"capabilities": {"alwaysMatch": capabilities}})["sessionId"]

    def call(self, path: str, body: Any = None, method: str | None = None) -> Any:
        content = None if body is None else json.dumps(body).encode()
        request = Request(self._address + path, content, {"Content-Type": "application/json"}, method=method)
        with build_opener(ProxyHandler({})).open(request, timeout=PATIENCE_S) as answer:
            return json.load(answer)["value"]

    def evaluate(self, expression: str) -> Any:
        return self.call("/execute/sync", {"script": f"return {expression}", "args": []})

    def wait_for(self, selector: str, text: str) -> None:
        eventually(lambda: text in self.evaluate(f"document.querySelector('{selector}').textContent"))

    def press(self, selector: str) -> None:
        element = self.call("/element", {"using": "css selector", "value": selector})
        self._point({"type": "pointerMove", "origin": element, "x": 0, "y": 0}, {"type": "pointerDown", "button": 0})

    def release(self) -> None:
        self._point({"type": "pointerUp", "button": 0})

    def tap(self, selector: str) -> None:
        self.press(selector)
        self.release()

    def _point(self, *actions: dict[str, Any]) -> None:
        self.call("/actions", {"actions": [{"type": "pointer", "id": "mouse", "actions": actions}]})


@contextmanager
def open_webkit() -> Iterator[WebDriver]:
    """A browser that accepts any certificate. Skips the test if there is none."""
    if not (shutil.which("WebKitWebDriver") and shutil.which("Xvfb")):
        pytest.skip("there is no WebKit: on Debian, apt-get install webkit2gtk-driver xvfb")
    with ExitStack() as stack:
        screen = stack.enter_context(running("Xvfb", "-displayfd", 1, "-nolisten", "tcp", stdout=subprocess.PIPE))
        environment = {**os.environ, "DISPLAY": f":{int(screen.stdout.readline())}", "GDK_BACKEND": "x11"}
        port = free_port()
        stack.enter_context(running("WebKitWebDriver", "--host=127.0.0.1", f"--port={port}", env=environment))
        browser = WebDriver(port, {"acceptInsecureCerts": True, "proxy": {"proxyType": "direct"}})
        stack.callback(browser.call, "", method="DELETE")
        yield browser
