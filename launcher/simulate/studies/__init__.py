"""What do the thesis' experiments show with our own engines?

Each study is one command, ``sightline study NAME``. It writes figures, the CSV files that they are drawn from, and a
summary.
"""
