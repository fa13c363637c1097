"""Campaign: the walk of docs/guides/routers.md with three laptops, a late phone, and a router that fails twice.

    SIGHTLINE_DATA=... python -m tests.campaigns.laptops --folder /tmp/walk

It needs root, and takes ten minutes. The laptops are network namespaces. Their signals and losses follow the walk, by
the path-loss formula with walls that the team does not know. The phone plays a recorded walk (see real_walks.py), or
made-up steps without the data. The campaign prints the commands, the review and the truth, and fails if they differ.
"""

from __future__ import annotations

import argparse
import os
import sys
import tempfile
from pathlib import Path

from tests.campaigns.air.medium import lacking
from tests.campaigns.laptops.judge import find_mistakes, list_breaks, true_share
from tests.campaigns.laptops.trial import Outcome, run_trial
from tests.campaigns.laptops.walk import RECORDED

INSIDE = "--inside"


def conclude(outcome: Outcome) -> list[str]:
    """Print the outcome, and return what is wrong with it."""
    print(f"{len(outcome.commands)} commands until the first text:", *outcome.commands, sep="\n    ")
    print(f"The review of {outcome.run}:\n{outcome.review}")
    measured = outcome.metrics.measured
    if measured is None or measured.began_s is None:
        return ["the review has no measured contact"]
    share = true_share(outcome.truth, measured)
    phone = "a recorded" if RECORDED.exists() else "a made-up"
    print(f"In truth, with {phone} phone, there was contact for {100.0 * share:.1f} % of that time, but not")
    print(*(f"    {one}" for one in list_breaks(outcome.truth)), sep="\n")
    mistakes = [*find_mistakes(outcome.truth, measured)]
    if (states := [one["state"] for one in outcome.texts]) != ["delivered"] * 3:
        mistakes.append(f"the person's two texts and their mayday are {states}")
    if sum(one.cause == "router" for one in list_breaks(outcome.truth)) < 2:
        mistakes.append("the router's two failures have not both broken the contact")
    if "the track begins at their start" not in " ".join(outcome.base_printed.split()):
        mistakes.append("the base station has not said that the track begins late")
    wheres = [call.where for call in outcome.metrics.maydays]
    print(f"The mayday came from {outcome.office}. The team says: {wheres}")
    if [where.startswith(outcome.office) for where in wheres] != [True]:
        mistakes.append(f"the mayday does not name {outcome.office} first")
    mistakes += [f"{file} holds a secret of the person's laptop" for file in outcome.leaks]
    return mistakes


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--folder", type=Path, help="keep the laptops' homes and truth.json in this new folder")
    parser.add_argument("--router", type=Path, help="the environment that software.sh has made, for the router")
    parser.add_argument(INSIDE, action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.inside:
        if why := lacking(needs_ns3=False):
            print(f"Skipped, because {why}")
            return
        os.execvp("unshare", ["unshare", "--net", sys.executable, "-m", __package__, INSIDE, *sys.argv[1:]])
    own = Path(sys.prefix)
    with tempfile.TemporaryDirectory() as scratch:
        folder = (options.folder or Path(scratch) / "walk").resolve()
        folder.mkdir(parents=True)
        outcome = run_trial(folder, [own, (options.router or own).resolve(), own], is_recorded=RECORDED.exists())
        if mistakes := conclude(outcome):
            sys.exit(f"Wrong: {'; '.join(mistakes)}.")
        print("The review is right about the contact, the mayday's room, and each lasting break.")


if __name__ == "__main__":
    main()
