"""The peers of a mission (base station, robots, person): their logic, and the code that runs this logic.

Each folder answers one question, and imports only the folders below it (docs/design/architecture.md). The modules
beside the folders are those that users import.
"""
