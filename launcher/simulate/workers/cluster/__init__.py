"""Runs missions on other machines, with Dask. Start with :mod:`launcher.simulate.workers.cluster.client`."""
