"""The kernels with which a robot plans its next two seconds: routes, rollouts, their costs, and reserved areas."""
