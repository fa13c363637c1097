"""Starts ``sightline``, and ends quietly if Ctrl-C comes while the commands are still being imported."""

import os
import sys

INTERRUPTED = 130
"""The exit status that shells use for a process that Ctrl-C has ended."""

ROUTERS_ENVIRONMENT = "sightline-router"
"""The folder into which launcher/run/hosts/services/software.sh installs."""


def main() -> None:
    """Run the console script."""
    # Peers record without an index on purpose, and Rerun would warn of that in each log. Rerun reads this variable when
    # it is imported.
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
