"""Certificates (X.509, Ed25519) of an authority, and of the holders to whom it issues them.

One certificate serves both the links (TLS) and the signatures of messages. Its serial number is the time at which it
was made, in nanoseconds since 1970. Revoking a name makes all certificates of that name void that were made up to then.
"""

from __future__ import annotations

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Final, cast, get_args

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import (
    Encoding,
    NoEncryption,
    PrivateFormat,
    load_pem_private_key,
)
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from protocol.credentials.holders import Holder, KeyFault, Office

AUTHORITY: Final = "authority"

VALID_FROM: Final = datetime(1970, 1, 1, tzinfo=UTC)
"""Start of every certificate's validity. A computer without a battery clock may boot with any date in the past, and TLS
judges certificates by that date. A later start would protect nothing, because no key exists before its certificate."""


@dataclass(frozen=True, slots=True)
class Credential:
    """A certificate with its private key, which ``repr`` does not show."""

    certificate: x509.Certificate
    key: Ed25519PrivateKey

    def key_pem(self) -> bytes:
        """The private key, unencrypted (PKCS 8)."""
        return self.key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())

    def certificate_pem(self) -> bytes:
        """The certificate, as PEM."""
        return self.certificate.public_bytes(Encoding.PEM)


@dataclass(frozen=True, slots=True)
class Certified:
    """The content of a certificate that the authority has signed. Times are seconds since 1970."""

    holder: Holder
    public_key: Ed25519PublicKey
    made_ns: int
    begins_s: float
    ends_s: float


def make_authority(now_ns: int, days: float) -> Credential:
    """Make a new authority with a self-signed certificate."""
    key = Ed25519PrivateKey.generate()
    name = _subject(AUTHORITY, AUTHORITY)
    certificate = (
        _builder(name, name, key.public_key(), now_ns, days)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .sign(key, None)
    )
    return Credential(certificate, key)


def issue(authority: Credential, holder: Holder, now_ns: int, days: float) -> Credential:
    """Make a new key for a holder, and the authority's certificate for it."""
    key = Ed25519PrivateKey.generate()
    usage = x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH, ExtendedKeyUsageOID.CLIENT_AUTH])
    certificate = (
        _builder(_subject(*holder), authority.certificate.subject, key.public_key(), now_ns, days)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(usage, critical=False)
        .sign(authority.key, None)
    )
    return Credential(certificate, key)


def read_credential(certificate_pem: bytes, key_pem: bytes) -> Credential:
    """Read a certificate and its key.

    Raises:
        KeyFault: one of them is damaged or of another kind, or they do not belong together.
    """
    certificate = read_certificate(certificate_pem)
    try:
        key = load_pem_private_key(key_pem, password=None)
    except (ValueError, TypeError) as problem:
        raise KeyFault("is not an unencrypted private key") from problem
    if not isinstance(key, Ed25519PrivateKey) or key.public_key() != certificate.public_key():
        raise KeyFault("is not the key of its certificate")
    return Credential(certificate, key)


def read_certificate(pem: bytes) -> x509.Certificate:
    """Read a certificate. Raises KeyFault if the bytes hold none."""
    try:
        return x509.load_pem_x509_certificate(pem)
    except ValueError as problem:
        raise KeyFault("is not a certificate") from problem


def recognise(certificate: x509.Certificate, authority: x509.Certificate) -> Certified | None:
    """Return the content of a certificate if this authority has signed it; else None. Takes about 0.3 ms."""
    try:
        certificate.verify_directly_issued_by(authority)
    except (ValueError, TypeError, InvalidSignature):
        return None
    name, office = (_said(certificate, oid) for oid in (NameOID.COMMON_NAME, NameOID.ORGANIZATIONAL_UNIT_NAME))
    public_key = certificate.public_key()
    if office not in get_args(Office) or not isinstance(public_key, Ed25519PublicKey):
        return None
    begins = certificate.not_valid_before_utc
    ends = certificate.not_valid_after_utc
    return Certified(
        holder=Holder(name, cast(Office, office)),
        public_key=public_key,
        made_ns=certificate.serial_number,
        begins_s=begins.timestamp(),
        ends_s=ends.timestamp(),
    )


def _subject(name: str, office: str) -> x509.Name:
    return x509.Name(
        [x509.NameAttribute(NameOID.ORGANIZATIONAL_UNIT_NAME, office), x509.NameAttribute(NameOID.COMMON_NAME, name)]
    )


def _said(certificate: x509.Certificate, oid: x509.ObjectIdentifier) -> str:
    return "".join(str(attribute.value) for attribute in certificate.subject.get_attributes_for_oid(oid))


def _builder(
    subject: x509.Name, issuer: x509.Name, key: Ed25519PublicKey, now_ns: int, days: float
) -> x509.CertificateBuilder:
    now = datetime.fromtimestamp(now_ns // 1_000_000_000, UTC)
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(now_ns)
        .not_valid_before(VALID_FROM)
        .not_valid_after(now + timedelta(days=days))
    )
