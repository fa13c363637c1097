"""The buses that carry the messages, live and in virtual time.

:mod:`protocol.buses.bus` is the interface; :mod:`protocol.buses.zenoh_bus` and :mod:`protocol.buses.simulated_bus`
implement it.
"""
