"""A mayday from the person's page in WebKit, over a live chain and the TAK server taky, to a second client of taky."""

from __future__ import annotations

import re
import shutil
import socket
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from xml.etree.ElementTree import Element, fromstring

import pytest
from playwright.sync_api import Page, expect
from typer.testing import CliRunner

from launcher.cli import app
from tests.certificates import issue_certificate
from tests.launcher.watch.console.page.phone_servers import SCENARIO, serving_command
from tests.launcher.watch.console.page.shown_mission import HALL
from tests.launcher.watch.console.page.webkit import PATIENCE_S, eventually, free_port, open_webkit, running

pytestmark = [
    pytest.mark.long,
    pytest.mark.processes,
    pytest.mark.timeout(400),
    pytest.mark.skipif(shutil.which("taky") is None, reason="there is no TAK server on the PATH: pipx install taky"),
]


def events_at(client: socket.socket) -> Iterator[Element]:
    stream = b""
    while received := client.recv(1 << 16):
        *whole, stream = (stream + received).split(b"</event>")
        yield from (fromstring(part[part.index(b"<event") :] + b"</event>") for part in whole)


def test_a_mayday_from_webkit_reaches_a_client_of_taky_and_is_cancelled_there(
    page: Page, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name in ("DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    HALL.save(tmp_path / "hall.json")
    (tmp_path / "hall.toml").write_text(SCENARIO)
    assert CliRunner().invoke(app, ["keys", "init", str(tmp_path / "hall.toml")]).exit_code == 0
    port = free_port()
    certificate, key = map(str, issue_certificate(tmp_path, "page", ["127.0.0.1"]))
    (tmp_path / "taky.conf").write_text(f"[taky]\nbind_ip = 127.0.0.1\nroot_dir = .\n[cot_server]\nport = {port}\n")
    with ExitStack() as stack:
        phone = stack.enter_context(open_webkit())
        stack.enter_context(running("taky", "-c", "taky.conf", cwd=tmp_path))
        client = stack.enter_context(eventually(lambda: socket.create_connection(("127.0.0.1", port), PATIENCE_S)))
        page.goto(stack.enter_context(serving_command(tmp_path, "Console", "run", "hall.toml", "--console")))
        device = serving_command(tmp_path, "Device", "device", "--certificate", certificate, "--key", key)
        phone.call("/url", {"url": stack.enter_context(device)})
        feed = sys.executable, "-m", "launcher.cli", "tak", "--to", f"tcp://127.0.0.1:{port}"
        stack.enter_context(running(*feed, cwd=tmp_path, stdout=subprocess.DEVNULL))
        events = events_at(client)

        def hear(kind: str) -> Element:
            return next(event for event in events if event.get("type") == kind)

        phone.wait_for("#title", "Go on")
        box = "document.getElementById('{}').getBoundingClientRect()".format
        assert phone.evaluate(f"{box('sign')}.bottom <= {box('title')}.top"), "the sign covers the words"
        phone.tap("#phrases button")
        assert hear("b-t-f").findtext("detail/remarks") == "I am OK"

        phone.press("#mayday")
        phone.wait_for("#detail", "Delivered to the base station")
        phone.release()
        emergency = hear("b-a-o-tbl")
        point = emergency.find("point")
        north_m = (float(point.get("lat")) - 39.9522) * 111_034
        east_m = (float(point.get("lon")) + 75.1904) * 85_454
        assert (east_m, north_m) == pytest.approx((8.5, 1.0), abs=0.06)  # taky keeps 6 decimals of a degree
        assert float(point.get("ce")) < 9999999.0
        assert "MAYDAY" in hear("a-f-G-U-C").find("detail/contact").get("callsign")

        page.get_by_role("button", name="Acknowledge").click()
        while not re.search("UTC, acknowledged", hear("b-a-o-tbl").findtext("detail/remarks")):
            pass
        page.get_by_role("button", name="End the mayday").click()
        page.locator("#confirmation").get_by_role("button", name="End the mayday").click()
        assert hear("b-a-o-can").get("uid") == emergency.get("uid")
        phone.wait_for("#call", "An operator has ended")
        expect(page.locator("#mayday")).to_be_hidden()
