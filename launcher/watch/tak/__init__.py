"""Shows a mission in TAK, the map application that rescue teams use.

:mod:`launcher.watch.tak.events` words the team's status as Cursor on Target, and :mod:`launcher.watch.tak.talk_events`
its maydays and texts. :mod:`launcher.watch.tak.feed` sends both to TAK.
"""
