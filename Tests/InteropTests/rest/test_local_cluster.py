"""When `tools/cluster start` returns, with real nodes and with ones that open their ports late."""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from nodes import BIN, ROOT, free_port, wait_for_port
from rest_api import API

# tools/cluster puts its three nodes on consecutive ports.
PORT = free_port(offset + index for offset in (0, 80, 90) for index in range(3))
# It opens the ports of console and metrics at SIGUSR1.
NODE = f"""#!{sys.executable}
import signal, socket, sys

signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR1])
port = int(sys.argv[sys.argv.index("--listen") + 1].split(":")[1])
servers = [socket.create_server(("127.0.0.1", port))]
signal.sigwait([signal.SIGUSR1])
for flag, offset in ("--console", 80), ("--metrics", 90):
    if flag in sys.argv:
        servers.append(socket.create_server(("127.0.0.1", port + offset)))
signal.pause()
"""


class LocalCluster(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        for name, text in ("clusterd", NODE), ("clusterctl", "#!/bin/sh\n"):
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o755)
        self.addCleanup(self.tool, "stop")

    def tool(self, *arguments):
        command = [ROOT / "tools/cluster", *arguments, "--port", str(PORT)]
        command += ["--dir", self.folder / "nodes", "--bin", self.folder]
        return subprocess.run(command, capture_output=True, text=True)

    def assert_start_needs(self, flag, offset):
        self.tool("start", flag, "--wait", "0")
        for place in range(3):
            wait_for_port(PORT + place)
        done = self.tool("start", "--wait", "0")
        self.assertEqual(done.returncode, 69)
        self.assertIn("n1 has not opened all its ports", done.stderr)

        for pid in self.tool("pids").stdout.split(","):
            os.kill(int(pid), signal.SIGUSR1)
        done = self.tool("start")
        self.assertEqual(done.returncode, 0, done.stderr)
        for place in range(3):
            socket.create_connection(("127.0.0.1", PORT + offset + place)).close()

    def test_start_waits_for_the_consoles(self):
        self.assert_start_needs("--console", 80)

    def test_start_waits_for_the_metrics(self):
        self.assert_start_needs("--metrics", 90)

    def test_nodes_that_run_without_a_console_are_not_waited_for(self):
        for flags in [], ["--console"]:
            done = self.tool("start", *flags)
            self.assertEqual(done.returncode, 0, done.stderr)


class RealNodes(unittest.TestCase):
    def test_start_with_tls_makes_certificates_and_founds_a_cluster(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        tool, place = ROOT / "tools/cluster", ["--dir", folder, "--bin", BIN]
        self.addCleanup(subprocess.run, [tool, "stop", *place])
        flags = ["--tls", "--console", "--port", str(PORT), "--wait", "90"]
        subprocess.check_output([tool, "start", *flags, *place])
        self.assertEqual(API(PORT + 80).ok("GET", "/cluster")["voters"], 3)
        status = [BIN / "clusterctl", "status", "--endpoint", f"127.0.0.1:{PORT}"]
        trust = ["--tls-authority", folder / "pki/authority.pem"]
        self.assertEqual(subprocess.run([*status, *trust], capture_output=True).returncode, 0)
        plain = subprocess.run([*status, "--timeout", "1s"], capture_output=True)
        self.assertNotEqual(plain.returncode, 0)
