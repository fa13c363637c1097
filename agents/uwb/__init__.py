"""Reads ranges from an ultra-wideband kit on a serial port.

Each kit has a file with its parser and its commands, and neither touches a port (:mod:`agents.uwb.kit`). One shell
serves all kits (:mod:`agents.uwb.serial_kit`), and :mod:`agents.uwb.kit_sensors` makes sensors of them.
"""
