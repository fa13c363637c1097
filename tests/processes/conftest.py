"""The fixture that several tests of processes share."""

from tests.processes.relay_row import row as row
