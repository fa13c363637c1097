"""The console, in which an operator watches a mission in a browser and gives orders.

A small server forwards the team's published messages to a page, and the page's orders to the team. The server computes
nothing about the mission. :mod:`launcher.watch.console.frames` defines what server and page send each other. If a page
is too slow, it misses messages, and never slows the server. The page in ``page/`` is plain HTML, CSS and JavaScript
modules without a build step. It loads nothing from elsewhere, and never interprets the team's texts as markup.
"""
