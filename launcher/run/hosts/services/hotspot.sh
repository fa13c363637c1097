#!/bin/sh
# Opens a hotspot for the person's phone, on a Wi-Fi card that is not in the mesh (docs/reference/hosts.md).
#
#     sh hotspot.sh              until the next boot
#     sh hotspot.sh --at-boot    now, and at each boot
set -eu
PATH=$PATH:$HOME/sightline/bin:/usr/sbin:/sbin

fail() {
    echo "$1" >&2
    exit 1
}

# The person's page listens on this address if the host has the address, and on one of these ports if it is free.
address=192.168.83.1
first_port=17431
last_port=17438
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

if ! nmcli connection show $profile >/dev/null 2>&1; then
    # Channel 11 is as far from the mesh's channel 1 as all countries allow. The profile keeps its random password.
    sudo nmcli connection add type wifi ifname "$card" con-name $profile connection.autoconnect no \
        ssid "sightline-$(uname -n | cut -c 1-20)" wifi.mode ap wifi.band bg wifi.channel 11 \
        wifi-sec.key-mgmt wpa-psk wifi-sec.proto rsn wifi-sec.pairwise ccmp wifi-sec.group ccmp \
        wifi-sec.psk "$(head -c 1000 /dev/urandom | LC_ALL=C tr -dc a-km-np-z2-9 | cut -c 1-12)" \
        ipv4.method shared ipv6.method ignore >/dev/null
fi

# With protected management frames, NetworkManager also offers WPA3, with which some cards and phones fail.
# With autoconnect, the hotspot returns after a sleep. NetworkManager forgets a temporary change at the next boot.
lasting=--temporary
[ $# -eq 0 ] || lasting=''
sudo nmcli connection modify $lasting $profile connection.interface-name "$card" wifi-sec.pmf disable \
    connection.autoconnect yes connection.autoconnect-priority 100 ipv4.addresses $address/24

if [ -z "$(ip -o address show dev "$card" to $address)" ] && ! sudo nmcli connection up $profile >/dev/null; then
    sudo nmcli connection modify $lasting $profile connection.autoconnect no
    command -v dnsmasq >/dev/null ||
        fail "the hotspot has not started, and needs dnsmasq; install it, as by 'sudo apt install dnsmasq-base'"
    fail "the hotspot has not started on $card; 'journalctl -u NetworkManager' says why"
fi

# firewalld puts a hotspot into the zone nm-shared, which lets no phone reach the page.
if command -v firewall-cmd >/dev/null && sudo firewall-cmd --state >/dev/null 2>&1; then
    for option in '' ${1:+--permanent}; do
        sudo firewall-cmd --quiet $option --zone=nm-shared --add-port=$first_port-$last_port/tcp ||
            echo "firewalld may block the person's page; open the TCP ports $first_port to $last_port for $card" >&2
    done
fi
# A rule of ufw stays after a reboot, so the user decides whether to add one.
if command -v ufw >/dev/null && sudo env LC_ALL=C ufw status | grep -qx 'Status: active'; then
    echo "ufw blocks the phone unless you have called: sudo ufw allow in on $card to any port 67 proto udp; \
sudo ufw allow in on $card to any port $first_port:$last_port proto tcp" >&2
fi

setting() { sudo nmcli --show-secrets --escape no -g "$1" connection show $profile; }
name=$(setting 802-11-wireless.ssid)
password=$(setting 802-11-wireless-security.psk)
echo "Hotspot    $name, with the password $password"
if command -v sightline >/dev/null; then
    printf '%s\n' "$name" "$password" | sightline hotspot-code || true
fi
echo "Connect the phone to this hotspot. Switch its mobile data off, and let it stay connected without internet."
echo "To give $card back to your usual network: sudo nmcli connection delete $profile"
