"""The peers of a mission (base station, robots, person): their logic, and the code that runs this logic."""
