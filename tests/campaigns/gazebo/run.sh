#!/usr/bin/env bash
# run.sh VENV ARGUMENT...: installs Gazebo and rclpy into VENV, and runs the campaign in a network that leads nowhere.
#
# SIGHTLINE_GAZEBO may name a conda environment that has the packages below.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
venv=$(realpath "$1")
shift
packages=(python=3.11 gz-sim=10.1.0 gz-transport-python=15.0.2 gz-msgs-python=12.0.1)

lacks() {
    echo "The missions in Gazebo are left out: they need $1."
    exit 0
}

[ -e /usr/share/glvnd/egl_vendor.d/50_mesa.json ] || lacks "Mesa's EGL (on Debian, libegl-mesa0 and libgl1-mesa-dri)"
gazebo=$(realpath -m "${SIGHTLINE_GAZEBO:-$venv/gazebo}")
if [ -z "${SIGHTLINE_GAZEBO:-}" ] && [ "$(cat "$gazebo/.ready" 2>/dev/null)" != "${packages[*]}" ]; then
    command -v micromamba >/dev/null || lacks "micromamba, or SIGHTLINE_GAZEBO"
    echo "Installing Gazebo into $gazebo (once; about 3 GB) ..."
    micromamba create --yes --prefix "$gazebo" --override-channels --channel conda-forge "${packages[@]}" \
        >"$gazebo.log" 2>&1 || lacks "Gazebo, which cannot be installed (see $gazebo.log)"
    echo "${packages[*]}" >"$gazebo/.ready"
fi
[ -x "$gazebo/libexec/gz/sim10/gz-sim-main" ] || lacks "Gazebo 10, which is not in $gazebo"
SIGHTLINE_GAZEBO=$gazebo exec "$here/../../rclpy_environment/run.sh" "$venv/ros" \
    "$venv/bin/python" -m tests.campaigns.gazebo "$@"
