"""How much weaker does radio get where sight is lost? Start with :mod:`launcher.simulate.studies.signal.study`."""
