"""The files of a client package, as OpenSSL writes them, open a connection; each mistake gets its own remedy."""

from __future__ import annotations

import asyncio
import shutil
import ssl
import subprocess

import pytest

from launcher.describe.scenario_file.scenario import ScenarioFault
from launcher.watch.tak import link
from launcher.watch.tak.tls_settings import tls_settings
from protocol.credentials.holders import KeyFault
from tests.certificates import issue_certificate

pytestmark = pytest.mark.filterwarnings("ignore:ssl.OP_NO_SSL:DeprecationWarning")  # PyTAK sets these

OLD = "-certpbe PBE-SHA1-3DES -keypbe PBE-SHA1-3DES -macalg sha1"


@pytest.fixture(scope="module")
def package(tmp_path_factory):
    if shutil.which("openssl") is None:
        pytest.skip("there is no openssl: on Debian, apt-get install openssl")
    folder = tmp_path_factory.mktemp("package")
    (folder / "other").mkdir()
    issue_certificate(folder, "server", ["takserver"])
    for place in (folder, folder / "other"):
        issue_certificate(place, "client")
    client = "pkcs12 -export -in client.pem -inkey client.key"
    for command in (
        f"{client} {OLD} -out client.p12 -passout pass:atakatak",
        f"{client} -certfile authority.pem -out Whole.PFX -passout pass:100%sécret",
        f"pkcs12 -export -nokeys -in authority.pem {OLD} -out truststore.p12 -passout pass:atakatak",
        "pkcs12 -export -nokeys -in authority.pem -out locked.p12 -passout pass:other",
        "pkey -in client.key -aes128 -out locked.key -passout pass:atakatak",
        "x509 -in authority.pem -outform der -out authority.cer",
    ):
        subprocess.run(["openssl", *command.split()], cwd=folder, check=True)
    both = "".join((folder / name).read_text() for name in ("authority.pem", "client.pem", "client.key"))
    (folder / "windows.pem").write_text(both, encoding="utf-16", newline="\r\n")
    return folder


def send(package, scratch, **variables):
    """What a server that asks for a client's certificate receives."""
    files = ("CLIENT_CERT", "CLIENT_KEY", "CLIENT_CAFILE")
    variables = {"SERVER_EXPECTED_HOSTNAME": "takserver"} | variables
    named = {f"PYTAK_TLS_{name}": str(package / value) if name in files else value for name, value in variables.items()}
    settings = tls_settings(named, scratch)
    context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=package / "authority.pem")
    context.load_cert_chain(package / "server.pem", package / "server.key")
    context.verify_mode = ssl.CERT_REQUIRED

    async def trial():
        received = asyncio.Queue()

        async def take(reader, writer):
            received.put_nowait(await reader.read())
            writer.close()

        async with await asyncio.start_server(take, "127.0.0.1", 0, ssl=context) as server:
            opened = await link.TakLink.open(f"tls://127.0.0.1:{server.sockets[0].getsockname()[1]}", settings)
            await opened.send([b"<event/>"])
            opened.close()
            return await received.get()

    return asyncio.run(trial())


@pytest.mark.parametrize(
    "variables",
    [
        {"CLIENT_CERT": "client.p12", "CLIENT_CAFILE": "truststore.p12"},
        {"CLIENT_CERT": "client.p12", "CLIENT_CAFILE": "locked.p12", "CA_PASSWORD": "other"},
        {"CLIENT_CERT": "Whole.PFX", "CLIENT_PASSWORD": "100%sécret"},
        {"CLIENT_CERT": "client.pem", "CLIENT_KEY": "locked.key", "CLIENT_CAFILE": "authority.cer"},
        {"CLIENT_CERT": "windows.pem"},
    ],
)
def test_a_client_package_connects(package, tmp_path, variables):
    assert send(package, tmp_path, **variables) == b"<event/>"


@pytest.mark.parametrize(
    ("variables", "remedy"),
    [
        ({}, "set PYTAK_TLS_CLIENT_CERT"),
        ({"CLIENT_CERT": "Whole.PFX"}, "put its password into PYTAK_TLS_CLIENT_PASSWORD"),
        ({"CLIENT_CERT": "client.p12", "CLIENT_CAFILE": "locked.p12"}, "put its password into PYTAK_TLS_CA_PASSWORD"),
        ({"CLIENT_CERT": "truststore.p12"}, "truststore.p12 has no private key"),
        ({"CLIENT_CERT": "client.pem", "CLIENT_KEY": "server.key"}, "fits no certificate"),
        ({"CLIENT_CERT": "client.p12"}, "set PYTAK_TLS_CLIENT_CAFILE"),
        ({"CLIENT_CERT": "windows.pem", "SERVER_EXPECTED_HOSTNAME": ""}, "PYTAK_TLS_SERVER_EXPECTED_HOSTNAME"),
        (
            {"CLIENT_CERT": "other/client.pem", "CLIENT_KEY": "other/client.key", "CLIENT_CAFILE": "truststore.p12"},
            "check that it has issued PYTAK_TLS_CLIENT_CERT",
        ),
    ],
)
def test_a_mistake_gets_its_remedy(package, tmp_path, monkeypatch, variables, remedy):
    monkeypatch.setattr(link, "REFUSES_S", 60.0)  # the refusal ends the wait
    with pytest.raises((ScenarioFault, KeyFault, ConnectionError), match=remedy):
        send(package, tmp_path, **variables)
