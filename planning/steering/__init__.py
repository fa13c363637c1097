"""The kernels by which one robot chooses its next two seconds: routes, rollouts, their costs, and reserved areas."""
