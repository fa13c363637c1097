"""The page on which the person gets advice, and talks to the base station.

The page is made for a phone. It is served on the host of the person's peer, and linked only to that peer. It uses the
server, the door and the talk of :mod:`launcher.watch.console`. The files in ``page/`` take precedence over the files of
the console's page. They import the console's files as if all files were in one folder.
"""
