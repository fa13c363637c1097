"""The editor, which turns a picture of a floor into a map and a scenario, in a browser.

A :class:`~launcher.editor.draft.PlanDraft` is an immutable record of the user's choices. The floor, the rooms and the
team are derived from it by pure functions (``survey``, ``team_choice``), and ``editing`` makes the next draft. All of
that runs in a child process (``worker``), so a large plan never blocks the server. The server (``session``) keeps the
drafts, and talks with the page in ``page/`` by the messages of ``messages``. Start with ``serving``.
``storeys`` makes a building of several such drafts.
"""
