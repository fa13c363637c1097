"""How many robots does a floor need, how well will they keep contact, and where are the weak places?

Start with :mod:`launcher.sizing.search`. :mod:`launcher.sizing.report` writes the answer as a page.
"""
