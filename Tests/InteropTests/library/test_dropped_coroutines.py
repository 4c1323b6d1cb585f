"""A coroutine that a handler drops is blamed on that handler, whatever other threads are doing."""

import subprocess
import sys
import unittest

from nodes import ROOT

PROGRAM = """
import gc, runpy, sys, threading, warnings
module = runpy.run_path(sys.argv[1])
module["watch_coroutines"](warnings)
collecting, dropped = threading.Event(), threading.Event()
gc.disable()
gc.callbacks.append(lambda phase, _: (collecting.set(), dropped.wait()))
threading.Thread(target=gc.collect).start()
collecting.wait()
module["current"].set(work := module["Work"](True))
async def forgotten(): pass
forgotten()
dropped.set()
print(work.never_awaited)
"""


class DroppedCoroutines(unittest.TestCase):
    def test_a_collection_in_another_thread_does_not_hide_one(self):
        command = [sys.executable, "-c", PROGRAM, ROOT / "proto/python/carillon/_unawaited.py"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=60, check=True)
        self.assertIn("'forgotten' was never awaited", done.stdout)
