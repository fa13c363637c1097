"""Gives PyTAK the user's certificates as PEM without a password. That is the only form that all parts of PyTAK read."""

from __future__ import annotations

from collections.abc import Mapping
from pathlib import Path
from typing import Final

from launcher.describe.scenario_file.scenario import ScenarioFault
from protocol.credentials.certificate_files import CertificateBundle, read_authorities, read_own_certificate

CERTIFICATE: Final = "PYTAK_TLS_CLIENT_CERT"
KEY: Final = "PYTAK_TLS_CLIENT_KEY"
PASSWORD: Final = "PYTAK_TLS_CLIENT_PASSWORD"
TRUST_STORE: Final = "PYTAK_TLS_CLIENT_CAFILE"
TRUST_PASSWORD: Final = "PYTAK_TLS_CA_PASSWORD"
SERVER_NAME: Final = "PYTAK_TLS_SERVER_EXPECTED_HOSTNAME"

USUAL_PASSWORD: Final = "atakatak"
"""The default password with which TAK's tools protect the files of a client package."""


def tls_settings(environment: Mapping[str, str], scratch: Path) -> dict[str, str]:
    """Return PyTAK's settings for TLS. Without a trust store, the issuers in the client's own file are trusted.

    Args:
        environment: the user's settings, under PyTAK's names.
        scratch: a private folder for the converted files, which must stay while connections are made.

    Raises:
        ScenarioFault: no certificate is named.
        KeyFault: a file cannot be used.
    """
    settings = {name: value for name, value in environment.items() if name.startswith("PYTAK_TLS_") and value}
    passwords = [settings.pop(name, "") for name in (PASSWORD, TRUST_PASSWORD)]
    passwords += [settings.get("PYTAK_TLS_CERT_ENROLLMENT_PASSPHRASE", ""), USUAL_PASSWORD]
    trusted = CertificateBundle(())
    if CERTIFICATE in settings:
        key_file = Path(settings[KEY]) if KEY in settings else None
        own = read_own_certificate(Path(settings[CERTIFICATE]), key_file, passwords, PASSWORD)
        own.write(scratch / "client.pem")
        settings[CERTIFICATE] = settings[KEY] = str(scratch / "client.pem")
        trusted = CertificateBundle(own.certificates[1:])
    elif "PYTAK_TLS_CERT_ENROLLMENT_USERNAME" not in settings:
        raise ScenarioFault(f"tls:// needs a certificate: set {CERTIFICATE} to the client's .p12 or PEM file")
    if TRUST_STORE in settings:
        trusted = read_authorities(Path(settings[TRUST_STORE]), passwords, TRUST_PASSWORD)
    if trusted.certificates:
        trusted.write(scratch / "trusted.pem")
        settings[TRUST_STORE] = str(scratch / "trusted.pem")
    return settings
