"""When `tools/cluster start` returns, with stand-ins for nodes that open their ports late."""

import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from nodes import PORT, ROOT

NODE = """#!{python}
import socket, sys, time

port = int(sys.argv[sys.argv.index("--listen") + 1].split(":")[1])
servers = [socket.create_server(("127.0.0.1", port))]
for flag, offset in ("--console", 80), ("--metrics", 90):
    if flag in sys.argv:
        time.sleep({delay})
        servers.append(socket.create_server(("127.0.0.1", port + offset)))
time.sleep(60)
"""


class LocalCluster(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(self.tool, "stop")

    def tool(self, *arguments):
        command = [ROOT / "tools/cluster", *arguments, "--port", str(PORT)]
        command += ["--dir", self.folder / "nodes", "--bin", self.folder]
        return subprocess.run(command, capture_output=True, text=True)

    def install(self, delay):
        node = NODE.format(python=sys.executable, delay=delay)
        for name, text in ("clusterd", node), ("clusterctl", "#!/bin/sh\n"):
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o755)

    def assert_listening(self, flag, offset):
        self.install(delay=1.5)
        done = self.tool("start", flag)
        self.assertEqual(done.returncode, 0, done.stderr)
        for place in range(3):
            socket.create_connection(("127.0.0.1", PORT + offset + place)).close()

    def test_start_waits_for_the_consoles(self):
        self.assert_listening("--console", 80)

    def test_start_waits_for_the_metrics(self):
        self.assert_listening("--metrics", 90)

    def test_a_port_that_stays_closed_fails_the_start(self):
        self.install(delay=60)
        done = self.tool("start", "--console", "--wait", "2")
        self.assertEqual(done.returncode, 69)
        self.assertIn("n1 has not opened all its ports after 2 s", done.stderr)

    def test_nodes_that_run_without_a_console_are_not_waited_for(self):
        self.install(delay=60)
        for flags in [], ["--console"]:
            done = self.tool("start", *flags)
            self.assertEqual(done.returncode, 0, done.stderr)
