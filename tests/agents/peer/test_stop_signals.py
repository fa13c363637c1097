"""SIGTERM ends a peer, and the processes that a peer starts react to signals as ordinary programs do."""

import signal
import subprocess
import sys

import pytest

from tests.places import ROOT

PEER = """
import ctypes, multiprocessing, os, signal, subprocess, sys, threading, time
from agents.peer.stop_signals import Ending

signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM, signal.SIGHUP})  # as a launcher does
ending = Ending()
"""


def run_peer(program):
    command = [sys.executable, "-c", PEER + program]
    return subprocess.run(command, cwd=ROOT, capture_output=True, text=True, timeout=120, check=False)


@pytest.mark.parametrize("name", ["SIGTERM", "SIGINT"])
def test_a_signal_is_noticed_after_a_fork_and_after_a_library_has_taken_it(name):
    done = run_peer(f"""
if os.fork() == 0:
    os._exit(0)
signal.signal(signal.{name}, signal.SIG_IGN)
ending.claim_signals()
os.kill(os.getpid(), signal.{name})
print(ending.wished.wait(60), flush=True)
""")
    assert done.stdout == "True\n", done.stderr


@pytest.mark.parametrize("method", ["fork", "spawn"])
def test_terminate_ends_a_child_at_once_and_not_the_peer(method):
    done = run_peer(f"""
child = multiprocessing.get_context("{method}").Process(target=time.sleep, args=(60,))
child.start()
child.terminate()
child.join()
print(child.exitcode, ending.wished.wait(0.1))
""")
    assert done.stdout == f"{-signal.SIGTERM} False\n", done.stderr


def test_a_program_that_a_thread_starts_has_no_signal_blocked():
    done = run_peer('threading.Thread(target=subprocess.run, args=(["grep", "SigBlk", "/proc/self/status"],)).start()')
    assert int(done.stdout.split()[1], 16) == 0


def test_other_signals_do_not_end_the_peer():
    done = run_peer("""
signal.signal(signal.SIGUSR1, lambda *_: None)
signal.raise_signal(signal.SIGUSR1)
print(ending.wished.wait(0.1))
""")
    assert done.stdout == "False\n", done.stderr


@pytest.mark.long
def test_a_peer_ends_although_its_main_thread_hangs_in_compiled_code():
    done = run_peer("""
libc = ctypes.CDLL(None)
mutex = ctypes.create_string_buffer(64)
libc.pthread_mutex_lock(mutex)
threading.Timer(0.2, os.kill, (os.getpid(), signal.SIGTERM)).start()
libc.pthread_mutex_lock(mutex)
""")
    assert done.returncode == 1
    assert "Timeout (0:00:02)" in done.stderr
