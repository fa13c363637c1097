"""The further figures of a mission, one subject to a file: alarms, orders, hold-ups, traffic and setbacks."""
