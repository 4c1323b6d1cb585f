"""What the clients of a follower see while the leader is overloaded."""

import unittest
from concurrent.futures import ThreadPoolExecutor

from flood import SLOW_SYNC, Flood
from library_case import LibraryCluster
from nodes import BIN, eventually
from rest_api import API

import carillon
from carillon._errors import error_of_call, trailers


class Overload(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cluster = LibraryCluster()
        cls.addClassCleanup(cluster.close)
        disk = cluster.directory / "disk.setting"
        for node in cluster.nodes.values():
            node.prefix = ["env", f"LD_PRELOAD={BIN}/libSlowDisk.so", f"CARILLON_SLOW_DISK={disk}"]
        cluster.start()
        follower = cluster.nodes[cluster.roles()[-1]]
        cls.api = API(follower.console_port)
        cls.client = cls.enterClassContext(carillon.Client(follower.address, timeout=90))
        cls.client.ensure_job("work")
        routes = [{"name": "push", "event": "git.pushed"}]
        manifest = {"name": "git", "version": "1.0.0", "capabilities": {"routes": routes}}
        cls.api.ok("POST", "/modules:apply", {"manifest": manifest, "enable": True})
        cls.keyed = "POST", "/executions", {"job": "work"}, {"Idempotency-Key": "once"}
        cls.first = cls.api.ok(*cls.keyed)
        cls.threads = cls.enterClassContext(ThreadPoolExecutor(32))
        disk.write_text(SLOW_SYNC)
        cls.flood = cls.enterClassContext(Flood(follower.address))
        cls.addClassCleanup(disk.unlink)
        eventually("a rejection", lambda: cls.flood.rejection, 60)

    def test_grpc_has_the_time_to_retry(self):
        error = error_of_call(self.flood.rejection)
        self.assertEqual((error.reason, error.retry_after), ("OVERLOADED", 0.5))
        self.assertEqual(trailers(self.flood.rejection)["grpc-retry-pushback-ms"], "500")

    def test_http_has_the_time_to_retry(self):
        def rejection(path):
            def ask():
                answer = self.api.ask("POST", path, {"job": "work"})
                return answer.status not in (200, 202, 503) and answer

            calls = []

            def probe():
                calls.append(self.threads.submit(ask))
                return next((one.result() for one in calls if one.done() and one.result()), None)

            return eventually("a rejection", probe, 60)

        for path in "/executions", "/modules/git/hooks/push":
            answer = rejection(path)
            self.assertEqual((answer.status, answer.headers["Retry-After"]), (429, "1"), answer)

    def test_the_library_retries_and_accepted_keys_get_their_responses(self):
        repeats = [self.threads.submit(self.api.ask_patiently, *self.keyed) for _ in range(8)]
        fresh = [self.threads.submit(self.client.enqueue, "work") for _ in range(4)]
        self.assertEqual([one.result().json for one in repeats], [self.first] * 8)
        self.assertTrue(all(one.result() for one in fresh))

    def test_operators_see_the_overload_and_can_act(self):
        self.cluster.ctl("queue", "pause", "default")
        eventually("the warning", lambda: b"OVERLOADED" in self.api.ask("GET", "/cluster").body)
        logs = [node.output() for node in self.cluster.nodes.values()]
        self.assertEqual(max(log.count("the cluster is overloaded") for log in logs), 1)
