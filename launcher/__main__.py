"""Starts ``sightline``, and ends quietly if Ctrl-C comes while the commands are still being imported."""

import os
import sys

INTERRUPTED = 130
"""The exit status by which shells know an interruption."""


def main() -> None:
    """Run the console script."""
    # Peers record without an index on purpose. Rerun would warn of that in each log; it reads this when it is imported.
    os.environ.setdefault("RUST_LOG", "warn,re_log_encoding::rrd::file_sink=error")
    try:
        from launcher import cli

        cli.main()
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)


if __name__ == "__main__":
    main()
