"""Browsers can tell the console's server by the fingerprint that it prints."""

from __future__ import annotations

import hashlib
import ssl
from pathlib import Path

from protocol.credentials.web_certificate import protect_page
from tests.certificates import issue_certificate


def test_the_page_is_encrypted_for_its_address_and_known_by_its_fingerprint() -> None:
    server, fingerprint = protect_page("192.0.2.7")

    def greet(client: ssl.SSLContext) -> bytes:
        """A handshake in memory; the server's certificate."""
        up = ssl.MemoryBIO()
        down = ssl.MemoryBIO()
        asking = client.wrap_bio(down, up, server_hostname="192.0.2.7")
        answering = server.wrap_bio(up, down, server_side=True)
        for end in (asking, answering) * 3:
            try:
                end.do_handshake()
            except ssl.SSLWantReadError:
                continue
        return asking.getpeercert(binary_form=True) or b""

    trusting = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    trusting.check_hostname = False
    trusting.verify_mode = ssl.CERT_NONE
    certificate = greet(trusting)
    assert hashlib.sha256(certificate).hexdigest() == fingerprint.replace(":", "").lower()
    strict = ssl.create_default_context(cadata=certificate)  # checks the address, too
    assert greet(strict) == certificate


def test_a_kept_certificate_serves_again_and_a_damaged_one_is_replaced(tmp_path: Path) -> None:
    file = tmp_path / "page.pem"
    _, fingerprint = protect_page("192.0.2.7", file)
    assert file.stat().st_mode & 0o777 == 0o600
    assert protect_page("192.0.2.7", file)[1] == fingerprint
    file.write_bytes(file.read_bytes()[:300])
    assert protect_page("192.0.2.7", file)[1] != fingerprint


def test_a_kept_certificate_is_replaced_before_it_can_run_out_in_a_mission(tmp_path: Path) -> None:
    for days, is_kept in ((3, True), (1, False)):
        content = b"".join(file.read_bytes() for file in issue_certificate(tmp_path, "old", ["192.0.2.7"], days))
        (tmp_path / "page.pem").write_bytes(content)
        protect_page("192.0.2.7", tmp_path / "page.pem")
        assert ((tmp_path / "page.pem").read_bytes() == content) is is_kept
