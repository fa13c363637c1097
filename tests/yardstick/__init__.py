"""How well does a team keep contact? One fixed set of tours measures every commit (docs/reference/measurements.md)."""
