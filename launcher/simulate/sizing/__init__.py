"""Finds how many robots a floor needs, how well they will keep contact, and where the weak places are.

Start with :mod:`launcher.simulate.sizing.search`. :mod:`launcher.simulate.sizing.report` writes the answer as a page.
:mod:`launcher.simulate.sizing.router_plan` proposes the positions of routers.
"""
