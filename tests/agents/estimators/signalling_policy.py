"""A policy that needs the signals of an ordinary program: it handles SIGSEGV as Java does, and ends its children."""

import ctypes
import multiprocessing
import os
import signal
import subprocess
import time

from agents.policies import Posts


def read_crash_handler():
    """The address of the handler that the kernel would call."""
    read = ctypes.pythonapi.PyOS_getsig
    read.restype = ctypes.c_void_p
    return read(signal.SIGSEGV)


signal.signal(signal.SIGSEGV, lambda *_: os.abort())
OWN_HANDLER = read_crash_handler()


class Signalling:
    def __init__(self, site):
        self.site = site

    def plan(self, _):
        assert read_crash_handler() == OWN_HANDLER, "the handler of SIGSEGV has been replaced"

        fork = multiprocessing.get_context("fork").Process(target=time.sleep, args=(5.0,))
        fork.start()
        fork.terminate()
        fork.join()
        assert fork.exitcode == -signal.SIGTERM, "SIGTERM has not ended a fork"

        with subprocess.Popen(["sleep", "5"]) as program:
            program.terminate()
        assert program.returncode == -signal.SIGTERM, "SIGTERM has not ended a program"
        return Posts({"robot1": (1.5, 8.0)})
