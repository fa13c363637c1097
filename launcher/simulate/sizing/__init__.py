"""How many robots does a floor need, how well will they keep contact, and where are the weak places?

Start with :mod:`launcher.simulate.sizing.search`. :mod:`launcher.simulate.sizing.report` writes the answer as a page.
:mod:`launcher.simulate.sizing.router_plan` proposes the positions of routers.
"""
