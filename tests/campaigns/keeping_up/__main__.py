"""Campaign: robots at doors, among posts, in a queue, and behind a walking person.

python -m tests.campaigns.keeping_up                 # all parts
python -m tests.campaigns.keeping_up doors --help    # one of doors, barn, queues, chase and go2, with its options
"""

import sys
from importlib import import_module

PARTS = ("doors", "barn", "queues", "chase", "go2")


def main(arguments: list[str]) -> int:
    if arguments and arguments[0] not in PARTS:
        print(__doc__)
        return 0 if arguments[0] in ("-h", "--help") else 2
    return max(import_module(f"{__package__}.{part}").main(arguments[1:]) for part in arguments[:1] or PARTS)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
