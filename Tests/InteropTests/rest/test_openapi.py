"""Schemathesis against a real node. CARILLON_FUZZ_SECONDS asks for a long run, CARILLON_SEED for a seed."""

import os
import subprocess
import sys
import unittest
from pathlib import Path

from nodes import Cluster
from rest_api import API

HERE = Path(__file__).resolve().parent


class OpenAPI(unittest.TestCase):
    def test_schemathesis_finds_no_fault(self):
        cluster = self.enterContext(Cluster(1, console=True)).start()
        node = cluster.nodes["n1"]
        api = API(node.console_port)
        # Under the names that generators try first, so that requests get past NOT_FOUND.
        api.add_module("0")
        for name in "0", "a":
            api.ok(
                "POST",
                "/jobs",
                {"name": name, "handler": "h", "queue": name, "schedule": "0 0 1 1 *"},
            )
            api.ok("POST", f"/jobs/{name}/execute", {"payload": {"a": [1]}})
            api.ok("POST", "/events", {"name": name, "payload": None})

        seconds = os.environ.get("CARILLON_FUZZ_SECONDS")
        extent = (
            ["--max-time", seconds] if seconds else ["--phases", "fuzzing", "--max-examples", "5"]
        )
        command = [
            sys.executable,
            "-m",
            "schemathesis.cli",
            "--config-file",
            HERE / "schemathesis.toml",
        ]
        command += ["run", f"http://127.0.0.1:{api.port}/api/v1/openapi.json", *extent]
        command += ["--seed", os.environ.get("CARILLON_SEED", "1")]
        hooks = {"SCHEMATHESIS_HOOKS": "hooks", "PYTHONPATH": str(HERE)}
        run = subprocess.run(command, cwd=cluster.directory, env=os.environ | hooks)
        self.assertTrue(node.is_running(), node.report())
        self.assertEqual(run.returncode, 0)
