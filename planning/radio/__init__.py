"""Models of radio propagation between two positions. Start with :mod:`planning.radio.coverage`."""
