"""How does an operator watch a mission in a browser, and take a hand in it?

A small server forwards the team's published messages to a page, and the page's orders to the team. It computes nothing
about the mission. :mod:`launcher.watch.console.frames` defines what server and page send each other. A page that does
not keep up misses messages, and nobody waits for it. The page in ``page/`` is plain HTML, CSS and JavaScript modules
without a build step. It loads nothing from elsewhere, and treats the team's texts as text alone.
"""
