"""The peers of a mission (base station, robots, person): their roles, and the shells that run the roles."""

import maps.former_names
