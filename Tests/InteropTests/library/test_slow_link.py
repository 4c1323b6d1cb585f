import os
import sys
import unittest
from pathlib import Path

from library_case import run


@unittest.skipUnless(os.getuid() == 0, "network namespaces need root")
class SlowLink(unittest.TestCase):
    def test_large_results_and_payloads_interrupt_no_attempt(self):
        run("unshare", "--net", sys.executable, Path(__file__).with_name("slow_link.py"))
