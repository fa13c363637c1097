"""Carries users' data from one end of the chain to the other.

:mod:`protocol.carrying.carrier` runs on each peer. It takes data into :mod:`~protocol.carrying.channels`, sends it in
:mod:`~protocol.carrying.packets` along :mod:`~protocol.carrying.routes`, repeats what must arrive
(:mod:`~protocol.carrying.streams`) or is the newest of its channel (:mod:`~protocol.carrying.latest`), and keeps long
messages from filling queues (:mod:`~protocol.carrying.pacing`). Programs get :mod:`~protocol.carrying.notices`.
"""
