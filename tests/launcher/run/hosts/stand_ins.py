"""A stand-in for ``sudo``."""

SUDO = """#!/bin/sh
if [ "$1" = tee ]; then cat > "$HOME/${2##*/}"; else echo "$@" >> "$HOME/calls"; fi
"""
