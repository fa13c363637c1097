#!/bin/sh
# Starts this host for one run. If it asks for the name of the mesh's adapter, give that: sh start.sh wlan1
set -eu
here=$(cd "$(dirname "$0")" && pwd)
PATH=$PATH:$HOME/sightline/bin:$HOME/sightline-router/bin:/usr/sbin:/sbin
if ! command -v sightline >/dev/null; then
    echo "sightline is not found; activate its environment, and call this script again" >&2
    exit 1
fi
exec sightline join "$here" hall
