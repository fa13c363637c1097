"""The editor, which turns a picture of a floor into a map and a scenario, in a browser.

A :class:`~launcher.editor.draft.PlanDraft` is an immutable record of the user's choices. Pure functions derive the
floor, the rooms and the team from a draft (``survey``, ``team_choice``), and ``editing`` makes the next draft. These
functions run in a child process (``worker``), so a large plan never blocks the server. The server (``session``) keeps
the drafts (``history``), saves and stores them (``document``), and exchanges messages (``messages``) with the page in
``page/``. ``storeys`` joins several drafts into a building. If the user has a scenario, the draft holds that file in
place of the team's choices (``scenario``). Start with ``serving``.
"""
