#!/bin/sh
# Joins a Wi-Fi adapter to the team's 802.11s mesh: now, at each boot, whenever it is plugged in, and after a sleep or
# flight mode (docs/reference/hosts.md).
#
#     sh mesh.sh 10.0.0.11          with the only free USB adapter that has a mesh mode
#     sh mesh.sh wlan1 10.0.0.11    with this adapter
#
# A firewall lets only SSH, ping, and the ports of the team and the persons' pages pass on that adapter. Before the other
# arguments, each `--open 8080` or `--open 9000-9010` opens further ports for TCP and UDP.
set -eu
PATH=$PATH:/usr/sbin:/sbin

fail() {
    echo "$1" >&2
    exit 1
}

phy_of() { iw dev "$1" info 2>/dev/null | sed -n 's/^[[:space:]]*wiphy //p'; }
has_mesh_mode() { iw "phy#$(phy_of "$1")" info | grep -q '\* mesh point$'; }
is_free() { iw dev "$1" info | grep -q 'type mesh point' || [ -z "$(ip -o address show dev "$1" scope global)" ]; }

tcp_ports='22, 17431-17438'
ports=17447-17516
while [ "${1:-}" = --open ]; do
    echo "${2:-}" | grep -qxE '[1-9][0-9]{0,4}(-[1-9][0-9]{0,4})?' && [ "${2%-*}" -le "${2#*-}" ] &&
        [ "${2#*-}" -le 65535 ] || fail "--open needs a port or a range, such as 8080 or 9000-9010"
    ports="$ports, $2"
    shift 2
done

case $# in
1) card='' address=$1 ;;
2) card=$1 address=$2 ;;
*) fail "give the adapter as 'iw dev' names it, and this host's address: sh mesh.sh wlan1 10.0.0.11" ;;
esac
octet='(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])'
echo "$address" | grep -qxE "($octet\.){3}$octet" || fail "$address is no IPv4 address; give one such as 10.0.0.11"
command -v iw >/dev/null || fail "iw is not found; install it, as by 'sudo apt install iw'"
command -v nft >/dev/null || fail "nft is not found; install it, as by 'sudo apt install nftables'"

# The mesh keeps its card for good, so a built-in card is taken only if the user names it.
if [ -z "$card" ]; then
    for one in $(iw dev | sed -n 's/^[[:space:]]*Interface //p'); do
        if readlink -f "/sys/class/net/$one/device" | grep -q /usb && has_mesh_mode "$one" && is_free "$one"; then
            [ -z "$card" ] || fail "$card and $one could both join the mesh; give one's name as the first argument"
            card=$one
        fi
    done
    [ -n "$card" ] || fail "no free USB adapter has a mesh mode; plug one in, disconnect it from other networks, \
or give the name of another card as the first argument"
fi
phy=$(phy_of "$card")
[ -n "$phy" ] || fail "$card is no Wi-Fi card; name one that 'iw dev' shows"
has_mesh_mode "$card" || fail "$card has no mesh mode; name an adapter for which 'iw list' shows 'mesh point'"
is_free "$card" || fail "$card is in use, perhaps for your login; name another adapter, or disconnect this one first"
# The block is not lifted here: it may stand for a missing country, which decides what the adapter may send.
blocks=$(rfkill list 2>/dev/null | sed -n "/^[0-9]*: phy$phy:/,/Hard blocked/p")
case $blocks in
*"Hard blocked: yes"*) fail "$card is blocked by a switch or by the firmware (rfkill); switch Wi-Fi on there" ;;
*"Soft blocked: yes"*)
    fail "$card is blocked (rfkill); set the Wi-Fi country, on a Raspberry Pi with 'sudo raspi-config', \
or else call 'sudo rfkill unblock wifi'"
    ;;
esac

case $(readlink -f "/sys/class/net/$card/device/driver") in
*/rtw_8[78]* | */rtw88*)
    echo "$card has Realtek's driver rtw88, whose mesh mode does not work properly; if the hosts do not find each \
other, take an adapter with the chip MT7612U, RT5370 or AR9271" >&2
    ;;
esac

# Cards can swap their names at a boot, so the service touches only the card that has this hardware address.
hardware=$(ip -o link show dev "$card" | sed -E 's/.*(link\/ether|permaddr) ([0-9a-f:]+).*/\2/')
device=sys-subsystem-net-devices-$(echo "$card" | sed 's/-/\\x2d/g').device

if systemctl is-active --quiet NetworkManager; then
    printf '[device-sightline-mesh]\nmatch-device=mac:%s\nmanaged=0\n' "$hardware" |
        sudo tee /etc/NetworkManager/conf.d/sightline-mesh.conf >/dev/null
    sudo nmcli general reload conf
    sudo nmcli device set "$card" managed no
fi

# ARP asks by broadcast, which Wi-Fi does not retry, and waits a second for each answer. So each adapter gets a hardware
# address that follows from its IP address, and knows those of the whole /24 network. A new host changes no other host.
own=$(IFS=. && printf '02:53:%02x:%02x:%02x:%02x' $address)
for last in $(seq 254); do
    [ "$last" = "${address##*.}" ] ||
        printf 'neighbour replace %s.%d lladdr %s:%02x dev %s nud permanent\n' \
            "${address%.*}" "$last" "${own%:*}" "$last" "$card"
done | sudo tee /etc/sightline-mesh.neighbours >/dev/null

# Anybody in radio range can join the mesh, and ROS 2 obeys every node that it discovers. The rules hold in both
# directions, because a stranger could answer whatever a node sends. The first two lines replace the former rules.
# This host's own nodes may discover each other by multicast on this adapter. With a TTL of 0, Linux delivers such a
# packet only within the host. It also drops every packet from outside that claims this host's address.
sudo tee /etc/sightline-mesh.nft >/dev/null <<END
table inet sightline_mesh
delete table inet sightline_mesh
table inet sightline_mesh {
    chain mesh {
        ct state established,related accept
        icmp type echo-request accept
        tcp dport { $tcp_ports, $ports } accept
        udp dport { $ports } accept
        drop
    }
    chain incoming {
        type filter hook input priority filter
        iifname "$card" ip saddr $address ip daddr 224.0.0.0/4 accept
        iifname "$card" jump mesh
    }
    chain outgoing {
        type filter hook output priority filter
        oifname "$card" ip daddr 224.0.0.0/4 ip ttl set 0 accept
        oifname "$card" jump mesh
    }
    chain forwarded {
        type filter hook forward priority filter
        iifname "$card" jump mesh
        oifname "$card" jump mesh
    }
}
END

# Power saving delays frames. Ten beacons a second, instead of one, let two hosts find each other sooner.
# With mesh_fwding=0, the mesh leaves the routes to the team. With mesh_nolearn=1, a frame to a neighbour does not wait
# for path discovery, which often fails on a weak link.
sudo tee /etc/systemd/system/sightline-mesh.service >/dev/null <<END
[Unit]
Description=sightline-mesh
BindsTo=$device
After=$device nftables.service
Before=sightline.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=sh -c 'ip link show dev $card | grep -q -e $hardware -e $own'
ExecStart=ip link set dev $card down
ExecStart=nft -f /etc/sightline-mesh.nft
ExecStart=iw dev $card set type mp
ExecStart=ip link set dev $card address $own
ExecStart=ip link set dev $card up
ExecStart=-iw dev $card set power_save off
ExecStart=iw dev $card mesh join sightline freq 2412 HT20 beacon-interval 100 mesh_fwding=0
ExecStart=-iw dev $card set mesh_param mesh_nolearn=1
ExecStart=ip address flush dev $card
ExecStart=ip address add $address/24 dev $card
ExecStart=ip -batch /etc/sightline-mesh.neighbours

[Install]
WantedBy=$device
Also=sightline-mesh-watch.service
END

# Linux leaves the mesh at a suspend and in flight mode, and does not return. The adapter keeps its address, but it has
# a carrier only while it is in the mesh, with or without neighbours (net/mac80211/mesh.c).
# A restart of nftables.service deletes all rules, also those of the mesh.
sudo tee /etc/systemd/system/sightline-mesh-watch.service >/dev/null <<END
[Unit]
Description=sightline-mesh-watch
BindsTo=$device
After=$device sightline-mesh.service

[Service]
ExecStart=sh -c 'while sleep 2; do ip link show dev $card | grep -q LOWER_UP && nft list table inet sightline_mesh >/dev/null || systemctl restart sightline-mesh || sleep 3; done'

[Install]
WantedBy=$device
END
sudo systemctl daemon-reload
sudo systemctl reenable sightline-mesh
sudo systemctl restart sightline-mesh ||
    fail "$card has not joined the mesh; if 'journalctl -u sightline-mesh' names RF-kill, set the Wi-Fi country"
sudo systemctl restart sightline-mesh-watch
iw dev "$card" get mesh_param mesh_nolearn 2>/dev/null | grep -qx 1 ||
    echo "$card has not taken mesh_nolearn=1, so weak links may fall silent for seconds; upgrade Linux and iw" >&2
echo "$card is in the mesh as $address; its neighbours: iw dev $card station dump"
echo "Its firewall lets pass ping, the TCP ports $tcp_ports, and the TCP and UDP ports $ports."
