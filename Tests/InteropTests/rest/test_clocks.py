"""Confirming the time of real nodes whose clocks have jumped."""

import glob
import http.server
import json
import threading
import unittest

from nodes import Cluster, eventually


def set_clock(node, offset):
    """Must be called once before the node starts."""
    libraries = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")
    assert libraries, "libfaketime is missing: run tools/setup --tests"
    clock = node.cluster.directory / f"{node.name}.clock"
    clock.with_suffix(".new").write_text(offset)
    clock.with_suffix(".new").replace(clock)
    # libfaketime hides the arguments of the first program that loads it, hence the second `env`.
    node.prefix = [
        "env",
        f"LD_PRELOAD={libraries[0]}",
        f"FAKETIME_TIMESTAMP_FILE={clock}",
        "FAKETIME_CACHE_DURATION=1",
        "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0",
        "env",
    ]


class Clocks(unittest.TestCase):
    def test_clocks_that_disagree_are_not_confirmed(self):
        cluster = self.enterContext(Cluster(2, "--workers", 0))
        set_clock(cluster.nodes["n2"], "+0")
        cluster.start()
        set_clock(cluster.nodes["n2"], "+60d")

        def is_ignored():
            return "n2 has jumped forward" in cluster.ctl("status", "-o", "json", statuses=[0, 1])

        eventually("the warning", is_ignored)
        with self.assertRaisesRegex(AssertionError, "differ or cannot be read"):
            cluster.ctl("cluster", "confirm-time", "--yes")
        eventually("the warning after the command", is_ignored)

    def test_a_node_with_a_fast_clock_joins_only_once_it_is_right(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0)).start()
        new = cluster.add_node("n2")
        set_clock(new, "+2h")
        new.start().wait_for("ahead of the leader's")
        self.assertEqual(cluster.ctl("member", "list", "-o", "name").split(), ["n1"])
        new.kill()
        set_clock(new, "+0")
        cluster.start()

    def test_an_ignored_jump_does_not_stop_the_heartbeat(self):
        beats = []

        class Monitor(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                beats.append(self.path)
                self.send_response(204)
                self.end_headers()

            def log_message(self, *_):
                pass

        monitor = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Monitor))
        threading.Thread(target=monitor.serve_forever, daemon=True).start()
        self.addCleanup(monitor.shutdown)
        cluster = self.enterContext(Cluster(1, "--workers", 0))
        set_clock(cluster.nodes["n1"], "+0")
        cluster.start()
        set_clock(cluster.nodes["n1"], "+45")
        eventually(
            "the warning",
            lambda: "has jumped forward" in cluster.ctl("status", "-o", "json", statuses=[0, 1]),
        )
        url = f"http://127.0.0.1:{monitor.server_port}/beat"
        cluster.ctl("notification", "setup", "--allow", "127.0.0.1", "--heartbeat-url", url)
        eventually("a heartbeat", lambda: beats)

    def test_the_way_back(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0))
        set_clock(cluster.nodes["n1"], "+30d")

        def status():
            return json.loads(cluster.ctl("status", "-o", "json", statuses=[0, 1]))

        def has_warning():
            return any("jumped back by 30 days" in text for text in status().get("warnings", []))

        def runs():
            return cluster.ctl("execution", "list", "-o", "name").split()

        cluster.start()
        cluster.ctl("access", "enable")
        cluster.ctl("job", "create", "tick", "--command", "true")
        cluster.ctl(
            "schedule", "create", "s", "--job", "tick", "--every", "1s", "--overlap", "allow"
        )
        eventually("a run in the future", runs)
        set_clock(cluster.nodes["n1"], "+0")
        eventually("the warning", has_warning)
        self.assertIn("cluster confirm-time", cluster.ctl("doctor", statuses=[1]))

        cluster.ctl("cluster", "confirm-time", "--dry-run")
        self.assertTrue(has_warning())
        cluster.ctl("cluster", "confirm-time", "--yes")
        self.assertNotIn("confirm-time", str(status()))
        self.assertRegex(cluster.ctl("audit", "list", "-o", "json"), "ConfirmTime.*from=")
        newest = runs()[0]
        eventually("a run after the correction", lambda: runs()[0] != newest)
