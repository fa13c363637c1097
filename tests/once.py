"""A plug-in of pytest that does once what each call of a command would do again: a third of a second each time.

Typer builds the tree of all commands, and Sightline reads every compiled kernel to see that it is whole. Commands in
processes of their own, and tests that have a cache of their own or pretend that kernels are lacking, still do all that.
"""

from functools import cache

import typer.main
import typer.testing

from launcher import kernels
from maps.compilation.kernel_files import cache_folder

warm_up = kernels.warm_up

command_of = cache(typer.main.get_command)


def pytest_sessionstart(session):
    """Compile all kernels, so that no test pays for that or runs a stale one. No test has been imported yet."""
    reporter = session.config.pluginmanager.get_plugin("terminalreporter")
    warm_up(reporter.write_line if reporter is not None else print)
    compiled = cache_folder(), kernels._find_lacking

    def warm_up_elsewhere(*arguments, **options):
        return (cache_folder(), kernels._find_lacking) != compiled and warm_up(*arguments, **options)

    kernels.warm_up = warm_up_elsewhere
    typer.testing._get_command = command_of
