"""What all suites rely on in nodes.py: ports that nobody else takes, and no process left behind."""

import os
import signal
import subprocess
import sys
import unittest
from pathlib import Path
from unittest import mock

from nodes import Cluster, ClusterError, Reservation

INTERRUPTED = """
import time, nodes
nodes.interrupt_on_signals()
cluster = nodes.Cluster(1).start()
print(cluster.nodes["n1"].pid, cluster.directory, flush=True)
while True: time.sleep(0.1)
"""


class Nodes(unittest.TestCase):
    def test_a_node_that_is_down_keeps_its_ports(self):
        cluster = self.enterContext(Cluster(1, console=True, metrics=True)).start()
        node = cluster.nodes["n1"]
        node.kill()
        for port in node.port, node.console_port, node.metrics_port:
            with mock.patch.dict(os.environ, CARILLON_INTEROP_PORT=str(port)):
                other = Reservation()
            self.addCleanup(other.close)
            self.assertNotEqual(other.port, port)
        self.assertEqual(cluster.start().leader(), "n1")

    def test_a_failed_start_shows_the_log(self):
        cluster = self.enterContext(Cluster(1, "--no-such-flag"))
        self.assertRaisesRegex(ClusterError, "(?s)n1 exited.*--no-such-flag", cluster.start)

    def test_sigterm_leaves_no_process_and_no_files(self):
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL, "text": True}
        program = self.enterContext(subprocess.Popen([sys.executable, "-c", INTERRUPTED], **pipes))
        self.addCleanup(program.kill)
        pid, directory = program.stdout.readline().rstrip("\n").split(" ", 1)
        program.send_signal(signal.SIGTERM)
        program.wait(30)
        self.assertFalse(Path("/proc", pid).exists())
        self.assertFalse(Path(directory).exists())
