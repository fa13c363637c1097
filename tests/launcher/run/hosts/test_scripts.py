"""The scripts of a host's folder call what the host needs, in order. Stand-ins note the calls."""

import re
import shutil
import subprocess
import time

import pytest
from msgspec import structs

from agents.mission import RosterEntry
from launcher.describe.scenario_file.network_table import Network
from launcher.describe.scenario_file.person_tables import MOST_PERSONS
from launcher.run.hosts.knocking import knock
from launcher.run.hosts.places import spread
from launcher.run.hosts.services.scripts import HOTSPOT, write_main_scripts, write_scripts
from launcher.watch.device import beside
from launcher.watch.device.phone_door import PAGE_PORTS
from tests.missions import make_mission
from tests.places import ROOT

PROGRAMS = {
    "sightline": 'printf "%s|" sightline "$@" >> "$HOME/calls"',
    "sudo": r"""case "$*" in
*"-g 802-11-wireless.ssid "*) echo sightline-lab ;;
*"-g 802-11-wireless-security.psk "*) echo secret ;;
*"ufw status") echo "Status: ${UFW:-inactive}" ;;
"firewall-cmd --state") [ -n "${FIREWALLD:-}" ] ;;
*) echo "$@" >> "$HOME/calls"; [ "${3:-}" != "${FAILS:-nothing}" ] ;;
esac""",
    "ip": 'for last; do :; done; [ "$last" != "${HAS:-}" ] || echo "3: wlan0: <${FLAGS:-UP,LOWER_UP}> inet $last/24"',
    "systemd-inhibit": r"""case "${SYSTEMD:=257} $*" in
24?*--no-ask-password*) exit 1 ;;
*--version) printf 'systemd %s (%s.4-1)\n+PAM +AUDIT\n' "$SYSTEMD" "$SYSTEMD"; exit ;;
25[7-9]*--no-ask-password*) ;;
25[7-9]*) [ -z "${SSH_CONNECTION:-}" ] || echo "Password:" >> "$HOME/calls" ;;
esac
[ -z "${SSH_CONNECTION:-}" ] && echo "$@" >> "$HOME/locks" """,
    "firewall-cmd": "",
    "ufw": "",
    "nmcli": r"""case "$*" in
*"STATE device") printf '%s\n' eth0:ethernet:connected wlan1:wifi:unmanaged wlan2:wifi:disconnected \
    wlan0:wifi:connected ;;
*"AP device show ${ACCESS_POINT-wlan0}" | *"AP device show wlan1") echo yes ;;
"connection show "*) [ -n "${KNOWN:-}" ] ;;
esac""",
}
"""wlan1 is the mesh's adapter, and wlan2 a card that can be no access point."""

SERVICES = ROOT / "launcher" / "run" / "hosts" / "services"


def make_team(kind="ad-hoc", network="10.0.0", base_port=None):
    team = make_mission((1, 1), (2, 1), [], keys="keys", agent_device=True)
    team = structs.replace(team, roster=(*team.roster, RosterEntry(name="hall", role="router", start=(5.0, 0.0))))
    hosts = {"agent": f"{network}.20", "hall": f"{network}.30"}
    return spread(team, Network(address=f"{network}.10", hosts=hosts, kind=kind, base_port=base_port))


def call(home, script, *arguments, **variables):
    """The script's result, and the calls that it has made."""
    (home / "bin").mkdir()
    for name, text in PROGRAMS.items():
        (home / "bin" / name).write_text(f"#!/bin/sh\n{text}\n")
        (home / "bin" / name).chmod(0o755)
    (home / "calls").touch()
    shell = {"HOME": str(home), "PATH": f"{home}/bin:/usr/bin:/bin", **variables}
    result = subprocess.run(["sh", script, *arguments], env=shell, capture_output=True, text=True, cwd="/")
    return result, (home / "calls").read_text().splitlines()


def prepare(home, mission, peer, hotspot_status=0):
    (home / "services").mkdir(parents=True)
    write_scripts(home, mission, [peer])
    replace_scripts(home, hotspot_status)
    return home / "start.sh"


def replace_scripts(home, hotspot_status=0):
    for name, status in ("mesh", 0), ("hotspot", hotspot_status):
        if (script := home / "services" / f"{name}.sh").exists():
            script.write_text(f'echo {name} "$@" >> "$HOME/calls"; exit {status}')


@pytest.mark.parametrize(
    ("team", "peer", "arguments", "has", "before"),
    [
        (make_team(), "hall", [], "", ["mesh 10.0.0.30"]),
        (make_team(), "hall", ["wlan7"], "", ["mesh wlan7 10.0.0.30"]),
        (make_team(base_port=9000), "hall", ["wlan7"], "", ["mesh --open 9000-9003 wlan7 10.0.0.30"]),
        (make_team(), "hall", [], "10.0.0.30", []),
        (make_team(), "agent", [], "", ["mesh 10.0.0.20", "hotspot"]),
        (make_team("routed"), "agent", [], "", []),
        (make_team(network="127.0.0"), "agent", [], "", []),
    ],
)
def test_one_call_starts_a_host(tmp_path, team, peer, arguments, has, before):
    script = prepare(tmp_path / "a $folder", team, peer)
    result, calls = call(tmp_path, script, *arguments, HAS=has)
    assert (result.returncode, calls) == (0, [*before, f"sightline|join|{script.parent}|{peer}|"])
    assert (script.parent / "services" / "router.lock").exists() == (peer == "hall")


@pytest.mark.parametrize("flags", ["BROADCAST", "NO-CARRIER,UP"], ids=["flight mode", "suspend"])
def test_an_adapter_that_has_kept_only_its_address_joins_again(tmp_path, flags):
    calls = call(tmp_path, prepare(tmp_path / "hall", make_team(), "hall"), HAS="10.0.0.30", FLAGS=flags)[1]
    assert calls[0] == "mesh 10.0.0.30"


@pytest.mark.parametrize("host", ["hall", "base"])
def test_a_host_stays_awake_with_its_lid_shut_while_sightline_runs(tmp_path, monkeypatch, host):
    monkeypatch.setitem(PROGRAMS, "sightline", "echo $$")
    prepare(tmp_path / "hall", make_team(), "hall")
    write_main_scripts(tmp_path, make_team(), tmp_path / "floor.toml")
    replace_scripts(tmp_path / "base")
    result = call(tmp_path, tmp_path / host / "start.sh")[0]
    while len(locks := (tmp_path / "locks").read_text().splitlines()) < 2:  # the second is taken in the background
        time.sleep(0.01)
    assert re.fullmatch(rf"--what=sleep:handle-lid-switch .* tail --pid={int(result.stdout)} -f /dev/null", locks[1])


def test_a_host_that_gets_no_lock_joins_with_a_warning(tmp_path):
    result, calls = call(tmp_path, prepare(tmp_path / "hall", make_team(), "hall"), SSH_CONNECTION="192.0.2.1")
    assert "leave its lid open" in result.stderr and calls[-1].startswith("sightline|join")
    assert "Password:" not in calls


@pytest.mark.parametrize(("version", "warns"), [("249", True), ("255", True), ("257", False)])
def test_a_host_warns_if_its_systemd_lets_the_desktop_ignore_the_lock(tmp_path, version, warns):
    result, calls = call(tmp_path, prepare(tmp_path / "hall", make_team(), "hall"), SYSTEMD=version)
    assert ("A desktop may still suspend" in result.stderr) == warns
    assert "Nothing keeps" not in result.stderr and calls[-1].startswith("sightline|join")


def test_a_person_joins_even_without_a_hotspot(tmp_path):
    result, calls = call(tmp_path, prepare(tmp_path / "agent", make_team(), "agent", hotspot_status=1))
    assert "without a hotspot" in result.stderr and calls[-1].startswith("sightline|join")


def test_the_base_station_finds_its_scenario_after_both_have_moved(tmp_path):
    first = tmp_path / "first"
    moved = tmp_path / "moved"
    name = "my $(floor's).toml"
    (first / "the plans").mkdir(parents=True)
    assert write_main_scripts(first / "prepared", make_team("routed"), first / "the plans" / name) is None
    script = write_main_scripts(first / "prepared", make_team(), first / "the plans" / name)
    replace_scripts(script.parent)
    shutil.move(first, moved)
    calls = call(tmp_path, moved / "prepared" / "base" / "start.sh")[1]
    assert calls == ["mesh 10.0.0.10", f"sightline|run|{moved / 'the plans' / name}|--console|"]


def test_the_hotspot_has_the_address_of_the_page_and_another_channel_than_the_mesh(tmp_path, monkeypatch):
    result, (made, addressed, up, shown) = call(tmp_path, SERVICES / "hotspot.sh")
    assert re.search(r"connection add .*ifname wlan0 .*channel 11 .*psk \w{12} ", made)
    assert shown == "sightline|hotspot-code|" and "sightline-lab, with the password secret" in result.stdout
    assert addressed.endswith(f" {HOTSPOT}/24") and up == "nmcli connection up sightline-hotspot"
    assert "mobile data off" in result.stdout
    team = make_team()
    for own, listens in (HOTSPOT, HOTSPOT), ("", "10.0.0.20"):
        monkeypatch.setattr(beside, "is_own_address", own.__eq__)
        assert beside._choose_address(team, team.entry("agent")) == listens
    monkeypatch.setattr(beside, "is_own_address", HOTSPOT.__eq__)
    assert beside._choose_address(structs.replace(team, keys=""), team.entry("agent")) == "127.0.0.1"


def test_a_hotspot_that_is_up_keeps_its_password_and_its_phone(tmp_path):
    calls = call(tmp_path, SERVICES / "hotspot.sh", "--at-boot", KNOWN="yes", HAS=HOTSPOT)[1]
    assert len(calls) == 2 and "connection.autoconnect yes" in calls[0] and "--temporary" not in calls[0]


@pytest.mark.parametrize("known", ["", "yes"], ids=["new", "left by an earlier call"])
def test_a_hotspot_comes_up_without_protected_frames_and_returns_after_a_sleep(tmp_path, known):
    *_, changed, up, _ = call(tmp_path, SERVICES / "hotspot.sh", KNOWN=known)[1]
    assert re.search(r"modify --temporary .* wifi-sec.pmf disable .*autoconnect yes", changed)
    assert up == "nmcli connection up sightline-hotspot"


def test_a_hotspot_that_does_not_start_says_why_and_does_not_keep_trying(tmp_path):
    result, calls = call(tmp_path, SERVICES / "hotspot.sh", FAILS="up")
    remedy = "journalctl" if shutil.which("dnsmasq", path="/usr/bin:/bin:/usr/sbin:/sbin") else "dnsmasq-base"
    assert (result.returncode, remedy in result.stderr) == (1, True)
    assert calls[-1].endswith("connection.autoconnect no")


@pytest.mark.parametrize(("arguments", "options"), [([], [""]), (["--at-boot"], ["", "--permanent "])])
def test_the_firewall_lets_the_phone_reach_the_page_of_each_person(tmp_path, arguments, options):
    result, calls = call(tmp_path, SERVICES / "hotspot.sh", *arguments, FIREWALLD="runs", UFW="active")
    first = PAGE_PORTS[0]
    last = PAGE_PORTS[MOST_PERSONS - 1]
    opened = [f"firewall-cmd --quiet {one}--zone=nm-shared --add-port={first}-{last}/tcp" for one in options]
    assert [one for one in calls if one.startswith("firewall-cmd")] == opened
    assert f"sudo ufw allow in on wlan0 to any port {first}:{last} proto tcp" in result.stderr


def test_doctor_names_the_remedy_for_a_host_that_has_left_the_mesh(monkeypatch):
    def connect(*_, **__):
        raise TimeoutError

    monkeypatch.setattr("socket.create_connection", connect)
    assert "call its start.sh again" in knock(make_team(), "hall").remedy
    assert "start.sh" not in knock(make_team("routed"), "hall").remedy


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({"ACCESS_POINT": "none"}, "can be an access point"),
        ({"SSH_CONNECTION": "192.0.2.1 50000 192.0.2.7 22", "HAS": "192.0.2.7"}, "carries your login"),
    ],
)
def test_a_hotspot_takes_neither_the_mesh_nor_a_login(tmp_path, variables, said):
    result, calls = call(tmp_path, SERVICES / "hotspot.sh", **variables)
    assert (result.returncode, said in result.stderr, calls) == (1, True, [])
