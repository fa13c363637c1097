"""Shows how the weights of links are distributed (thesis §3.3.1)."""
