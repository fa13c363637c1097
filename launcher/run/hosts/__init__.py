"""How does a team run on several hosts?

Start with :mod:`launcher.run.hosts.meeting`, the end of `sightline run`; :mod:`launcher.run.live.join` is the other
one. :mod:`launcher.run.hosts.uplink` joins the two, over other hosts if need be.
"""
