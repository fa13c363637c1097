"""How does the person get advice, and talk to the base station?

A page for a phone, served on the host of the person's peer and linked to that peer only. It uses the server, the door
and the talk of :mod:`launcher.watch.console`. The files in ``page/`` lie over those of the console's page, and import
them as if both were one folder.
"""
