"""How does a team run on several hosts?

Start with :mod:`launcher.hosts.meeting`, the end of `sightline run`; :mod:`launcher.live.join` is the other one.
:mod:`launcher.hosts.uplink` joins the two, over other hosts if need be.
"""
