"""A node that started with its clock a month ahead reports the correction, and can be brought back."""

import glob
import json
import unittest

from nodes import Cluster, eventually


class Clocks(unittest.TestCase):
    def test_the_way_back(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0))
        libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
        self.assertTrue(libraries, "libfaketime is missing: run tools/setup --tests")
        clock = cluster.directory / "clock"

        def set_clock(offset):
            clock.with_suffix(".new").write_text(offset)
            clock.with_suffix(".new").replace(clock)

        def status():
            return json.loads(cluster.ctl("status", "-o", "json", statuses=[0, 1]))

        def has_warning():
            return any("jumped back by 30 days" in text for text in status().get("warnings", []))

        def runs():
            return cluster.ctl("execution", "list", "-o", "name").split()

        set_clock("+30d")
        # libfaketime hides the arguments of the first program that loads it, hence the second `env`.
        cluster.nodes["n1"].prefix = [
            "env",
            f"LD_PRELOAD={libraries[0]}",
            f"FAKETIME_TIMESTAMP_FILE={clock}",
            "FAKETIME_CACHE_DURATION=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1",
            "FAKETIME_FORCE_MONOTONIC_FIX=0",
            "env",
        ]
        cluster.start()
        cluster.ctl("access", "enable")
        cluster.ctl("job", "create", "tick", "--command", "true")
        cluster.ctl(
            "schedule", "create", "s", "--job", "tick", "--every", "1s", "--overlap", "allow"
        )
        eventually("a run in the future", runs)
        set_clock("+0")
        eventually("the warning", has_warning)
        self.assertIn("cluster confirm-time", cluster.ctl("doctor", statuses=[1]))

        cluster.ctl("cluster", "confirm-time", "--dry-run")
        self.assertTrue(has_warning())
        cluster.ctl("cluster", "confirm-time", "--yes")
        self.assertNotIn("confirm-time", str(status()))
        self.assertRegex(cluster.ctl("audit", "list", "-o", "json"), "ConfirmTime.*from=")
        newest = runs()[0]
        eventually("a run after the correction", lambda: runs()[0] != newest)
