"""A robot's local occupancy grid: what its scanner has shown of the floor around it, and when."""
