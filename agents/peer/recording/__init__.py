"""What does the recording contain, and how does it look in rerun?

Start with :mod:`agents.peer.recording.recorder`.
"""
