"""The rules of examples/mesh.sh in the real kernel. A robot has a stranger on its mesh, and its base behind a cable."""

import contextlib
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.launcher.run.hosts.mesh_script import join
from tests.processes.namespaces import HostNetwork, NoNamespaces

pytestmark = [pytest.mark.processes, pytest.mark.long, pytest.mark.skipif(not shutil.which("nft"), reason="needs nft")]

ECHO = [sys.executable, "-I", str(Path(__file__).with_name("echo_ports.py"))]

STRANGER = 1
ROBOT = 2
BASE = 3

TEAM = {"tcp/22", "tcp/17431", "tcp/17438", "tcp/17447", "udp/17447", "tcp/17516", "udp/17516"}
ROS = {"udp/7400", "udp/7410", "udp/7411", "udp/7446", "tcp/7447", "tcp/9090"}
"""DDS, rmw_zenoh and rosbridge."""
PORTS = TEAM | ROS | {"udp/22", "udp/17431", "tcp/17446", "udp/17517", "tcp/8080", "udp/8080", "tcp/9001"}


@pytest.fixture
def network():
    try:
        hosts = HostNetwork([0, 0, 0])
    except NoNamespaces as problem:
        pytest.skip(str(problem))

    with contextlib.closing(hosts), contextlib.ExitStack() as servers:
        for host in (STRANGER, ROBOT, BASE):
            command = hosts.command(host, *ECHO, "serve", *PORTS)
            server = servers.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            assert server.stdout.readline()
        yield hosts


def raise_firewall(network, home, *options):
    assert join(home, *options, "wlan1", "10.77.0.2").returncode == 0
    rules = (home / "sightline-mesh.nft").read_text().replace("wlan1", f"to{STRANGER}")
    subprocess.run(network.command(ROBOT, "nft", "-f", "-"), input=rules, text=True, check=True)


def assert_reaches(network, host, other, expected):
    command = network.command(host, *ECHO, "ask", f"10.77.0.{other}", str(len(expected)), *PORTS)
    assert set(subprocess.check_output(command, text=True).split()) == expected


def test_only_the_teams_ports_pass_the_mesh_in_either_direction_and_the_cable_stays_open(network, tmp_path):
    assert_reaches(network, STRANGER, ROBOT, PORTS)

    raise_firewall(network, tmp_path)
    assert_reaches(network, STRANGER, ROBOT, TEAM)
    assert_reaches(network, ROBOT, STRANGER, TEAM)
    assert_reaches(network, BASE, ROBOT, PORTS)
    assert_reaches(network, ROBOT, BASE, PORTS)


def test_a_robot_that_routes_does_not_expose_its_base(network, tmp_path):
    subprocess.run(network.command(ROBOT, "sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward"), check=True)
    for host, other in (STRANGER, BASE), (BASE, STRANGER):
        subprocess.run(network.command(host, "ip", "route", "add", f"10.77.0.{other}", "via", "10.77.0.2"), check=True)

    raise_firewall(network, tmp_path)
    assert_reaches(network, STRANGER, BASE, TEAM)
    assert_reaches(network, BASE, STRANGER, TEAM)


def test_an_option_opens_further_ports_until_the_script_is_called_without_it(network, tmp_path):
    raise_firewall(network, tmp_path / "first", "--open", "8080", "--open", "9000-9010", "--open", "17500-17510")
    assert_reaches(network, STRANGER, ROBOT, TEAM | {"tcp/8080", "udp/8080", "tcp/9001"})

    raise_firewall(network, tmp_path / "second")
    assert_reaches(network, STRANGER, ROBOT, TEAM)


ANNOUNCE = """
import select, socket, sys
group, own = socket.inet_aton("239.255.0.1"), socket.inet_aton(sys.argv[1])
node = socket.socket(type=socket.SOCK_DGRAM)
node.bind(("", 7399))
node.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group + own)
node.setsockopt(socket.IPPROTO_IP, socket.IP_MULTICAST_IF, own)
print("joined", flush=True)
input()
node.sendto(b"", ("239.255.0.1", 7399))
print("sent", flush=True)
input()
while select.select([node], [], [], 0.2)[0]:
    print(node.recvfrom(1)[1][0])
"""
"""A node that announces itself to the multicast group of DDS, and prints the addresses that it has heard there."""


def discover(network):
    """The hosts that the stranger has heard, and those that the robot has heard."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    with contextlib.ExitStack() as ends:
        commands = [
            network.command(host, sys.executable, "-Ic", ANNOUNCE, f"10.77.0.{host}") for host in (STRANGER, ROBOT)
        ]
        nodes = [ends.enter_context(subprocess.Popen(command, **pipes)) for command in commands]
        for step in "joined\n", "sent\n":
            assert [node.stdout.readline() for node in nodes] == [step, step]
            for node in nodes:
                print(file=node.stdin, flush=True)
        return [{int(address.rpartition(".")[2]) for address in node.stdout} for node in nodes]


def test_multicast_reaches_the_robots_own_nodes_and_does_not_cross_the_mesh(network, tmp_path):
    # The node chooses its adapter by the address, which the cable has too.
    subprocess.run(network.command(ROBOT, "ip", "address", "flush", "dev", f"to{BASE}"), check=True)
    assert discover(network) == [{STRANGER, ROBOT}, {STRANGER, ROBOT}]

    raise_firewall(network, tmp_path)
    assert discover(network) == [{STRANGER}, {ROBOT}]
