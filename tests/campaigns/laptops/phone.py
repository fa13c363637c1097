"""Stands in for the phone. It is on the hotspot alone, and sends what the person's page sends."""

from __future__ import annotations

import hashlib
import json
import re
import ssl
import subprocess
from contextlib import suppress
from ipaddress import ip_address
from itertools import count

import numpy as np
from websockets.sync.client import connect

from planning.arrays import Floats
from tests.qr_scanner import scan_codes

MOST_READINGS = 120


class Phone:
    """Scans the two QR codes on the person's laptop, opens the page, and compares the fingerprint.

    Args:
        printed: by that laptop.
        rows: of a :class:`~tests.campaigns.laptops.walk.Walk`, from the time at which the page is opened.
    """

    def __init__(self, printed: str, rows: Floats) -> None:
        self.hotspot, self.address = scan_codes(printed)
        host, rest = re.fullmatch(r"https://([\d.]+)(\S+)", self.address).groups()
        for command in (f"address add {ip_address(host) + 49}/24 dev phone", "link set phone up"):
            subprocess.run(["ip", *command.split()], check=True)
        unknown = ssl.create_default_context()
        unknown.check_hostname = False
        unknown.verify_mode = ssl.CERT_NONE
        self._page = connect(f"wss://{host}{rest}feed", ssl=unknown, proxy=None, open_timeout=60.0).__enter__()
        fingerprint = hashlib.sha256(self._page.socket.getpeercert(binary_form=True)).hexdigest()
        assert fingerprint in re.sub(r"[ :]", "", printed).lower(), "the page has another certificate"
        self._rows = rows
        self._sent = 0
        self._ids = count(1)
        self._batch: tuple[int, int] | None = None
        """The id of the batch that is under way, and its number of readings."""
        self.texts: list[dict] = []
        """As the page shows them."""

    def write(self, text: str, channel: str = "text") -> None:
        self._send(kind="write", token=text.encode().hex()[:40], channel=channel, text=text)

    def feel(self, walked_s: float) -> None:
        """Send the readings until then. As on the page, a batch is kept until the laptop has taken it."""
        with suppress(TimeoutError):
            while True:
                self._receive(self._page.recv(timeout=0))
        due = self._rows[self._sent : np.searchsorted(self._rows[:, 0], walked_s)][:MOST_READINGS].tolist()
        if self._batch is None and due:
            readings = [(row[0], row[1:4], row[4:7], row[7]) for row in due]
            batch = {"page": "phone", "sent_s": walked_s, "readings": readings}
            self._batch = self._send(kind="motion", batch=batch), len(due)

    def close(self) -> None:
        self._page.close()

    def _send(self, **fields: object) -> int:
        self._page.send(json.dumps({"id": (number := next(self._ids)), **fields}))
        return number

    def _receive(self, text: str | bytes) -> None:
        frame = json.loads(text) if isinstance(text, str) else {"kind": "voice"}
        if frame["kind"] == "texts":
            self.texts = frame["lines"]
        elif frame["kind"] == "answer" and self._batch is not None and frame["id"] == self._batch[0]:
            self._sent += self._batch[1] * frame["accepted"]
            self._batch = None
        elif frame["kind"] == "answer":
            assert frame["accepted"], frame["text"]
