"""Reads ranges from an ultra-wideband kit on a serial port.

Each kind of kit has a module with its parser and its commands. These modules do no I/O
(:mod:`agents.hardware.uwb.kit`). :mod:`agents.hardware.uwb.serial_kit` handles the port for all kits, and
:mod:`agents.hardware.uwb.kit_sensors` turns kits into sensors.
"""
