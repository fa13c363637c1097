"""Measures how often the network holds on the way to a deployment."""
