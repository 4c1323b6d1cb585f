"""The thread that follows the members, while its process forks or exits."""

import sys
import unittest

from library_case import run

#: The hook is registered before the import, so it runs after the library's own hook.
LATE_WATCH = """
import atexit, os, threading

def begin():
    nodes.channel(nodes.preferred)
    print(has_called.wait(0.2))

{register}
import carillon

has_called = threading.Event()
carillon._watch.Watch._start = lambda *_: has_called.set()
nodes = carillon.Client("never-contacted:1")._nodes
nodes.connect = lambda address: None
"""
FORK = """
if os.fork() == 0:
    has_called = threading.Event()
    nodes.channel(nodes.preferred)
    os._exit(0 if has_called.wait(30) else 1)
print(has_called.wait(30), os.wait()[1])
"""


class ForkAndExit(unittest.TestCase):
    def test_no_call_begins_during_the_exit(self):
        program = LATE_WATCH.format(register="atexit.register(begin)")
        self.assertEqual(run(sys.executable, "-c", program), "False\n")

    def test_calls_wait_for_a_fork_and_then_begin_in_both_processes(self):
        program = LATE_WATCH.format(register="os.register_at_fork(before=begin)") + FORK
        self.assertEqual(run(sys.executable, "-c", program), "False\nTrue 0\n")
