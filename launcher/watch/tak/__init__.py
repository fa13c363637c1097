"""How does a mission get onto the map that rescue teams have open?

:mod:`launcher.watch.tak.events` words the team's status as Cursor on Target, and :mod:`launcher.watch.tak.talk_events`
its maydays and texts. :mod:`launcher.watch.tak.feed` sends both to TAK.
"""
