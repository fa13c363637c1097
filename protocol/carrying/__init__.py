"""Carries users' data from one end of the chain to the other.

:mod:`protocol.carrying.carrier` runs on each peer. It takes data into :mod:`~protocol.carrying.channels`, and sends the
data in :mod:`~protocol.carrying.packets` along :mod:`~protocol.carrying.routes`. It repeats lost packets of messages
that must arrive (:mod:`~protocol.carrying.streams`), and of a channel's newest message
(:mod:`~protocol.carrying.latest`). It keeps long messages from filling queues (:mod:`~protocol.carrying.pacing`).
Programs get :mod:`~protocol.carrying.notices`.
"""
