"""How does one robot choose its next two seconds? Rollouts, their costs, and whether it can still stop."""
