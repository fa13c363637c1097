"""Starts ``sightline``, and ends quietly if Ctrl-C comes while the commands are still being imported."""

import sys

INTERRUPTED = 130
"""The exit status by which shells know an interruption."""


def main() -> None:
    """Run the console script."""
    try:
        from launcher import cli

        cli.main()
    except KeyboardInterrupt:
        sys.exit(INTERRUPTED)


if __name__ == "__main__":
    main()
