"""Writes the scripts and systemd services that start Sightline on a host."""
