#!/bin/sh
# Installs the systemd services of this folder for the calling user, and starts them. Call it in a shell in which
# `sightline` and ROS work: a service reads no .bashrc, so it gets that shell's settings. docs/reference/hosts.md tells more.
set -eu

fail() {
    echo "$1" >&2
    exit 1
}

services=$(cd "$(dirname "$0")" && pwd)
[ -z "${SUDO_USER:-}" ] || fail "sudo hides your shell's settings; call this script without it"
SIGHTLINE=$(command -v sightline || command -v "$HOME/sightline/bin/sightline" ||
    command -v "$HOME/sightline-router/bin/sightline") ||
    fail "sightline is not found; activate its environment, and call this script again"
if grep -qE '^ExecStart=.*( ros2 |--ros-args)' "$services"/*.service; then
    command -v ros2 >/dev/null || fail "ros2 is not found; source the setup.bash of ROS, and call this script again"
fi
if grep -q turtlebot3_bringup "$services"/*.service && { [ -z "${TURTLEBOT3_MODEL:-}" ] || [ -z "${LDS_MODEL:-}" ]; }; then
    fail "a TurtleBot 3 needs TURTLEBOT3_MODEL and LDS_MODEL; export both, and call this script again"
fi
[ ! -f "$services/domain" ] || ROS_DOMAIN_ID=$(cat "$services/domain")
export SIGHTLINE SIGHTLINE_FOLDER="${services%/*}" ROS_DOMAIN_ID="${ROS_DOMAIN_ID:-0}"

kept='SIGHTLINE|SIGHTLINE_FOLDER|PATH|PYTHONPATH|LD_LIBRARY_PATH|XDG_CACHE_HOME|LDS_MODEL'
kept="$kept|(AMENT|COLCON|ROS|RMW|CYCLONEDDS|FASTRTPS|FASTDDS|ZENOH|TURTLEBOT3|NUMBA)_[A-Z0-9_]*"
for name in $(env | sed -nE "s/^($kept)=.*/\\1/p" | sort -u); do
    printf '%s="%s"\n' "$name" "$(printenv "$name" | sed 's/[\\"$`]/\\&/g')"
done | sudo tee /etc/default/sightline >/dev/null

# A service that names an unknown group does not start. Arch calls the group of the serial ports uucp.
serial=$(getent group dialout uucp | sed -n '1s/:.*//p')

for unit in sightline sightline-awake sightline-base sightline-router sightline-watchdog sightline-scan \
    sightline-localiser sightline-follower; do
    installed=/etc/systemd/system/$unit.service
    if [ -f "$services/$unit.service" ]; then
        sed "s/^User=.*/User=$(id -u)/; s/=dialout\$/=$serial/" "$services/$unit.service" |
            sudo tee "$installed" >/dev/null
        sudo systemctl daemon-reload
        sudo systemctl enable "$unit"
        sudo systemctl restart "$unit"
        echo "$unit runs, with ROS_DOMAIN_ID=$ROS_DOMAIN_ID; its log: journalctl -u $unit"
    elif [ -f "$installed" ]; then
        sudo systemctl disable --now "$unit"
        sudo rm "$installed"
    fi
done
