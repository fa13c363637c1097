"""Runs a team on several hosts.

Start with :mod:`launcher.run.hosts.meeting`, the server in `sightline run`. Its client is
:mod:`launcher.run.live.join`. :mod:`launcher.run.hosts.uplink` connects the two, through other hosts if necessary.
"""
