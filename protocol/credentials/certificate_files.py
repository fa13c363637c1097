"""Reads certificates and keys that others have made: PEM, DER or PKCS #12, whatever the file is called."""

from __future__ import annotations

import os
import warnings
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.asymmetric.types import PrivateKeyTypes
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_der_private_key,
    load_pem_private_key,
    pkcs12,
)

from maps.user_text import decode_any
from protocol.credentials.holders import KeyFault

_UNREADABLE = (ValueError, TypeError, UnsupportedAlgorithm)


@dataclass(frozen=True)
class CertificateBundle:
    """Certificates, and perhaps a private key. If there is a key, its certificate comes first."""

    certificates: tuple[x509.Certificate, ...]
    key: PrivateKeyTypes | None = None

    def write(self, file: Path) -> None:
        """Write key and certificates as PEM without a password. Only the owner can read the file. Raises OSError."""
        parts = [] if self.key is None else [self.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())]
        parts += [certificate.public_bytes(Encoding.PEM) for certificate in self.certificates]
        with os.fdopen(os.open(file, os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "wb") as opened:
            opened.write(b"".join(parts))


def read_authorities(file: Path, passwords: Sequence[str], variable: str) -> CertificateBundle:
    """The certificates of a trust store.

    Args:
        file: a file with one or more certificates.
        passwords: the passwords to try in turn, after trying without one.
        variable: the environment variable in which the user can give the password.

    Raises:
        KeyFault: the file is missing, locked or damaged, or has no certificate.
    """
    return CertificateBundle(_certificates(_read(file, passwords, variable), file))


def read_own_certificate(
    file: Path, key_file: Path | None, passwords: Sequence[str], variable: str
) -> CertificateBundle:
    """A certificate with its private key, and the certificates of its issuers.

    Args:
        file: a file with the certificates in any order, and perhaps the key.
        key_file: the file with the key, if that is not in ``file``.
        passwords: the passwords to try in turn, after trying without one.
        variable: the environment variable in which the user can give the password.

    Raises:
        KeyFault: a file is missing, locked or damaged; or there is no key that fits a certificate.
    """
    found = _read(file, passwords, variable)
    certificates = _certificates(found, file)
    key = found.key if key_file is None else _read(key_file, passwords, variable).key
    if key is None:
        raise KeyFault(f"{key_file or file} has no private key", "give the file of the key too")
    own = next((one for one in certificates if one.public_key() == key.public_key()), None)
    if own is None:
        raise KeyFault(
            f"the key in {key_file or file} fits no certificate in {file}", "give the two that belong together"
        )
    return CertificateBundle((own, *(one for one in certificates if one != own)), key)


def _certificates(found: CertificateBundle, file: Path) -> tuple[x509.Certificate, ...]:
    if not found.certificates:
        raise KeyFault(f"{file} has no certificate", "give a file that has one")
    return found.certificates


def _read(file: Path, passwords: Sequence[str], variable: str) -> CertificateBundle:
    try:
        content = file.read_bytes()
    except OSError as problem:
        raise KeyFault(f"{file} cannot be read ({problem.strerror})", "check its name") from problem
    with warnings.catch_warnings(action="ignore"):  # Java and Windows write encodings that are not quite DER
        for password in (None, *(one.encode(errors="surrogateescape") for one in passwords if one)):
            with suppress(*_UNREADABLE):
                return _parse(content, password)
    raise KeyFault(
        f"{file} cannot be opened: its password is another one, or it is not PEM, DER or PKCS #12",
        f"put its password into {variable}",
    )


def _parse(content: bytes, password: bytes | None) -> CertificateBundle:
    pem = decode_any(content).content.encode()
    if b"-----BEGIN " in pem:
        certificates = x509.load_pem_x509_certificates(pem) if b"CERTIFICATE-----" in pem else []
        key = load_pem_private_key(pem, password) if b"PRIVATE KEY-----" in pem else None
        return CertificateBundle(tuple(certificates), key)
    with suppress(*_UNREADABLE):
        return CertificateBundle((x509.load_der_x509_certificate(content),))
    with suppress(*_UNREADABLE):
        return CertificateBundle((), load_der_private_key(content, password))
    key, own, others = pkcs12.load_key_and_certificates(content, password)
    return CertificateBundle((*([] if own is None else [own]), *others), key)
