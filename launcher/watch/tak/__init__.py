"""Shows a mission in TAK, the map application that rescue teams use.

:mod:`launcher.watch.tak.events` converts the team's status into Cursor on Target events.
:mod:`launcher.watch.tak.talk_events` does the same for maydays and texts. :mod:`launcher.watch.tak.feed` sends both to
TAK.
"""
