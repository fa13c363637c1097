"""How does a robot keep off the walls and things beside its path?

It stops for what its scanner sees (:mod:`agents.driving.obstacles.scan_guard`), and it crawls through narrow doors
(:mod:`agents.driving.obstacles.door_pace`).
"""
