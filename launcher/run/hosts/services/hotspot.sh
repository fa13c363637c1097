#!/bin/sh
# Opens a hotspot for the person's phone, on a Wi-Fi card that is not in the mesh (docs/reference/hosts.md).
#
#     sh hotspot.sh              until the next boot
#     sh hotspot.sh --at-boot    now, and at each boot
set -eu
PATH=$PATH:/usr/sbin:/sbin

fail() {
    echo "$1" >&2
    exit 1
}

# The person's page listens on this address if the host has it.
address=192.168.83.1
profile=sightline-hotspot

case "$*" in
'' | --at-boot) ;;
*) fail "$* is no option; give --at-boot, or nothing" ;;
esac
command -v nmcli >/dev/null || fail "nmcli is not found; a hotspot needs NetworkManager"

# NetworkManager does not manage the mesh's adapter.
card=''
for one in $(LC_ALL=C nmcli -t -f DEVICE,TYPE,STATE device | sed -nE 's/:wifi:(connect|disconnected).*//p'); do
    if [ "$(LC_ALL=C nmcli -g WIFI-PROPERTIES.AP device show "$one")" = yes ]; then
        card=$one
        break
    fi
done
[ -n "$card" ] || fail "no Wi-Fi card besides the mesh's can be an access point; switch Wi-Fi on, or plug in another"

login=$(echo "${SSH_CONNECTION:-}" | cut -d ' ' -f 3)
if [ -n "$login" ] && [ "$login" != $address ] && [ -n "$(ip -o address show dev "$card" to "$login")" ]; then
    fail "$card carries your login, which a hotspot would end; log in by cable or over the mesh"
fi

if [ -z "$(ip -o address show dev "$card" to $address)" ]; then
    # Channel 11 is as far from the mesh's channel 1 as all countries allow. The profile keeps its random password.
    nmcli connection show $profile >/dev/null 2>&1 ||
        sudo nmcli device wifi hotspot ifname "$card" con-name $profile ssid "sightline-$(uname -n | cut -c 1-20)" \
            band bg channel 11 >/dev/null
    sudo nmcli connection modify $profile connection.interface-name "$card" ipv4.addresses $address/24
    sudo nmcli connection up $profile >/dev/null
fi
[ $# -eq 0 ] || sudo nmcli connection modify $profile connection.autoconnect yes connection.autoconnect-priority 100

sudo nmcli device wifi show-password ifname "$card"
echo "Connect the phone to this hotspot. Switch its mobile data off, and let it stay connected without internet."
echo "To give $card back to your usual network: sudo nmcli connection delete $profile"
