"""A certificate for a page that other machines open.

Browsers know neither Ed25519 nor a team's authority. So each server makes a certificate of its own (P-256), and whoever
opens the page compares the fingerprint.
"""

from __future__ import annotations

import os
import ssl
import tempfile
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat
from cryptography.x509.oid import NameOID

from protocol.credentials.certificates import CLOCKS_APART

VALID = timedelta(days=30)


def protect_page(address: str, keep: Path | None = None) -> tuple[ssl.SSLContext, str]:
    """Settings of a server that listens on an IP address, and the SHA-256 fingerprint of its certificate.

    Args:
        address: of the server.
        keep: file that keeps certificate and key for the next server at this address; None: both are new.

    Raises:
        OSError: that file cannot be written.
    """
    if keep is None:
        with tempfile.TemporaryDirectory(prefix="sightline-") as folder:
            return protect_page(address, Path(folder) / "page.pem")
    with suppress(OSError, ValueError):  # missing or damaged
        return _load(keep)
    with os.fdopen(os.open(keep, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as file:
        file.write(_make(address))
    return _load(keep)


def _load(file: Path) -> tuple[ssl.SSLContext, str]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    return context, x509.load_pem_x509_certificate(file.read_bytes()).fingerprint(hashes.SHA256()).hex(":").upper()


def _make(address: str) -> bytes:
    """A new key and its certificate, as PEM."""
    key = ec.generate_private_key(ec.SECP256R1())
    name, now = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "sightline")]), datetime.now(UTC)
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - CLOCKS_APART)
        .not_valid_after(now + VALID)
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address(address))]), critical=False)
        .sign(key, hashes.SHA256())
    )
    return key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()) + certificate.public_bytes(Encoding.PEM)
