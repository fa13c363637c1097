"""A certificate for a page that other machines open.

Browsers know neither Ed25519 nor a team's authority. So each server makes a certificate of its own (P-256), and whoever
opens the page compares the fingerprint. Alternatively, the user gives a certificate that the browser trusts.
"""

from __future__ import annotations

import ssl
import tempfile
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from protocol.credentials.certificate_files import CertificateBundle
from protocol.credentials.holders import KeyFault

VALID = timedelta(days=365)

CLOCKS_APART = timedelta(days=1)
"""Time by which a certificate is backdated. This time is short, as phones refuse a certificate that is valid for many
years."""

RENEWED = timedelta(days=2)
"""A stored certificate is replaced this long before its expiry, so that it does not expire during a mission."""


def protect_page(address: str, keep: Path | None = None) -> tuple[ssl.SSLContext, str]:
    """Return the TLS settings for a server at an IP address, and the SHA-256 fingerprint of the server's certificate.

    Args:
        address: the server's IP address.
        keep: file that keeps certificate and key for the next server at this address; None: both are new.

    Raises:
        OSError: that file cannot be written.
    """
    if keep is None:
        with tempfile.TemporaryDirectory(prefix="sightline-") as folder:
            return protect_page(address, Path(folder) / "page.pem")
    with suppress(OSError, ValueError):  # missing or damaged
        if x509.load_pem_x509_certificate(keep.read_bytes()).not_valid_after_utc > datetime.now(UTC) + RENEWED:
            return load_page_certificate(keep)
    _make(address).write(keep)
    return load_page_certificate(keep)


def load_page_certificate(file: Path) -> tuple[ssl.SSLContext, str]:
    """Settings of a server, and the fingerprint, from a PEM file with key and certificates. Raises OSError."""
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(file)
    return context, x509.load_pem_x509_certificate(file.read_bytes()).fingerprint(hashes.SHA256()).hex(":").upper()


def check_dates(bundle: CertificateBundle, called: str) -> None:
    """Raise KeyFault if browsers would now refuse a certificate for its dates. ``called`` names it in the text."""
    begins = bundle.certificates[0].not_valid_before_utc
    ends = bundle.certificates[0].not_valid_after_utc
    if not begins <= datetime.now(UTC) <= ends:
        fault = f"{called} is valid only from {begins:%Y-%m-%d %H:%M} to {ends:%Y-%m-%d %H:%M} UTC"
        raise KeyFault(fault, "give a newer certificate, or set this machine's clock")


def names_for(bundle: CertificateBundle, address: str) -> tuple[str, ...]:
    """The host names under which a browser accepts this certificate. ``address`` comes first, if it is accepted.

    Raises:
        KeyFault: the certificate has neither this address nor a host name without a wildcard.
    """
    names: list[str] = []
    with suppress(x509.ExtensionNotFound):
        others = bundle.certificates[0].extensions.get_extension_for_class(x509.SubjectAlternativeName).value
        if ip_address(address) in others.get_values_for_type(x509.IPAddress):
            names.append(address)
        names += [name.lower() for name in others.get_values_for_type(x509.DNSName) if "*" not in name]
    if not names:
        fault = f"the certificate is for neither {address} nor a host name without a wildcard"
        raise KeyFault(fault, "have one issued with either as its subject alternative name")
    return tuple(names)


def _make(address: str) -> CertificateBundle:
    """A new key and its certificate."""
    key = ec.generate_private_key(ec.SECP256R1())
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "sightline")])
    now = datetime.now(UTC)
    certificate = (
        x509.CertificateBuilder()
        .subject_name(name)
        .issuer_name(name)
        .public_key(key.public_key())
        .serial_number(x509.random_serial_number())
        .not_valid_before(now - CLOCKS_APART)
        .not_valid_after(now + VALID)
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address(address))]), critical=False)
        .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)  # iOS asks for it
        .sign(key, hashes.SHA256())
    )
    return CertificateBundle((certificate,), key)
