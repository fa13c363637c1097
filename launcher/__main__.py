"""Starts ``sightline``, and ends quietly if Ctrl-C comes while the commands are still being imported."""

import os
import sys

INTERRUPTED = 130
"""The exit status that shells give to a process that was ended by Ctrl-C."""

ROUTERS_ENVIRONMENT = "sightline-router"
"""Name of the Python environment that launcher/run/hosts/services/software.sh installs on a router."""


def main() -> None:
    """Run the console script."""
    # Peers deliberately record without an index, and Rerun would warn of that in each peer's log. The variable is set
    # here, because Rerun reads it at import.
    os.environ.setdefault("RUST_LOG", "warn,re_log_encoding::rrd::file_sink=error")
    try:
        from launcher import cli

        cli.main()
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)
    except ModuleNotFoundError as problem:
        if not sys.prefix.endswith(ROUTERS_ENVIRONMENT):
            raise
        sys.exit(
            f"sightline: {sys.prefix} has only what a router needs to join, and lacks {problem.name}; "
            "for this command, install all of Sightline (docs/guides/start.md)"
        )


if __name__ == "__main__":
    main()
