"""Shows how much weaker a signal gets out of sight. Start with :mod:`launcher.simulate.studies.signal.study`."""
