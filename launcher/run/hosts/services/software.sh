#!/bin/sh
# Installs Sightline into ~/sightline-router, with only the libraries that a router runs (docs/guides/routers.md).
#
#     sh software.sh SOURCE    SOURCE is Sightline's wheel or a clone, in the version of the other hosts
set -eu

fail() {
    echo "$1" >&2
    exit 1
}

lock_in() {
    "$python" -c 'import pathlib, sys, zipfile
root = (zipfile.Path if sys.argv[1].endswith(".whl") else pathlib.Path)(sys.argv[1])
print((root / "launcher/run/hosts/services/router.lock").read_text(), end="")' "$1"
}

lock=$(dirname "$0")/router.lock
place=$HOME/sightline-router
python=${PYTHON:-python3}

"$python" -c 'import sys; sys.exit(sys.version_info < (3, 11))' ||
    fail "Sightline needs Python 3.11 or newer; install it, and call: PYTHON=python3.12 sh $0 $*"
[ $# -eq 1 ] && lock_in "$1" >/dev/null 2>&1 ||
    fail "give the folder of Sightline's source, or its wheel: sh software.sh ~/src/sightline"
lock_in "$1" | cmp -s "$lock" - ||
    fail "$1 is another version of Sightline than the one that has written this folder; get that version"
[ ! -e "$place" ] || { [ -f "$place/pyvenv.cfg" ] && [ ! -e "$place/pyproject.toml" ]; } ||
    fail "$place holds other files than an environment of Python; move it away"
"$python" -m venv --clear "$place" || fail "Python's venv module is missing; on Debian: sudo apt install python3-venv"

# A router imports only a small part of these libraries. Python compiles that part at its first use.
install() { "$place/bin/python" -m pip install --quiet --disable-pip-version-check --no-compile --no-deps "$@"; }
install --no-cache-dir --require-hashes --requirement "$lock"
install --no-build-isolation "$(realpath "$1")"
# A router records with rerun's library, and never opens the viewer of 0.3 GB that comes with it.
rm -f "$place"/lib/python3*/site-packages/rerun_cli/rerun
echo "Sightline is installed in $place, for \`sightline join\` on a router: $(du -sm "$place" | cut -f 1) MB."
