"""How do missions run on other machines? By Dask. Start with :mod:`launcher.simulate.workers.cluster.client`."""
