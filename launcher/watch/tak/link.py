"""One connection to TAK, by PyTAK."""

from __future__ import annotations

import asyncio
import ssl
import warnings
from collections.abc import Iterable, Mapping
from configparser import ConfigParser
from contextlib import suppress
from typing import Any, Final

from agents.core.plug_ins import EXTRAS
from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.watch.tak.tls_settings import CERTIFICATE, SERVER_NAME, TRUST_STORE

ANSWERS_S: Final = 5.0
"""Longest wait for TAK to connect, or to take the events."""

REFUSES_S: Final = 0.5
"""Time for which a new link waits for a refusal: with TLS 1.3 a server refuses a certificate after the handshake."""

_OTHER_NAME: Final = (62, 64)
"""OpenSSL's codes for a certificate of another host name, and of another IP address."""


class TakLink:
    """A connection to TAK. Incoming data is read and dropped, because a server would otherwise close the connection."""

    def __init__(self, worker: Any, reader: asyncio.StreamReader | None) -> None:
        self._worker = worker
        self._reading = None if reader is None else asyncio.create_task(_drop_all(reader))

    @classmethod
    async def open(cls, address: str, settings: Mapping[str, str]) -> TakLink:
        """Connect to ``tcp://``, ``udp://`` or ``tls://HOST:PORT``, with PyTAK's settings for TLS.

        Raises:
            ConnectionError: the connection fails. The text says why, and what to do.
            ScenarioFault: PyTAK is not installed.
        """
        try:
            with warnings.catch_warnings(action="ignore"):  # PyTAK warns about parts that are not used here
                import pytak
        except ModuleNotFoundError as problem:
            raise ScenarioFault(f"this needs the module pytak; {EXTRAS['pytak']}") from problem
        url = address.replace("udp://", "udp+wo://")  # write only, so that it takes no port
        configuration = ConfigParser({**settings, "COT_URL": url}, interpolation=None)["DEFAULT"]
        try:
            reader, writer = await asyncio.wait_for(pytak.protocol_factory(configuration), ANSWERS_S)
        except (OSError, SyntaxError, ValueError) as problem:  # PyTAK raises the latter two for TLS
            raise ConnectionError(_explain(problem)) from problem
        link = cls(pytak.TXWorker(asyncio.Queue(), configuration, writer), reader)
        if address.startswith("tls://") and link._reading is not None:
            await asyncio.wait([link._reading], timeout=REFUSES_S)
            if link._reading.done():
                link.close()
                raise ConnectionError(f"the server hung up at once; check that it has issued {CERTIFICATE}")
        return link

    async def send(self, events: Iterable[bytes]) -> None:
        """Send XML documents. Raises OSError if the connection is broken, or TAK does not take them in time."""
        if self._reading is not None and self._reading.done():
            raise ConnectionResetError("it has closed the connection")
        async with asyncio.timeout(ANSWERS_S):
            for event in events:
                await self._worker.send_data(event)

    def close(self) -> None:
        """Close the connection."""
        if self._reading is not None:
            self._reading.cancel()
        self._worker.writer.close()


def _explain(problem: Exception) -> str:
    """Return a text on why a connection has failed, and what to do."""
    cause = problem.__cause__
    if not isinstance(cause, ssl.SSLCertVerificationError):
        return f"cannot connect ({str(problem) or 'no answer'}); check the address, and that TAK listens"
    if cause.verify_code in _OTHER_NAME:
        return f"the server's certificate is for another name; connect by that name, or put it into {SERVER_NAME}"
    why = cause.verify_message
    return f"the server's certificate is not trusted ({why}); set {TRUST_STORE} to the trust store of that server"


async def _drop_all(reader: asyncio.StreamReader) -> None:
    with suppress(OSError):
        while await reader.read(1 << 16):
            pass
