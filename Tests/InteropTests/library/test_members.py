"""Workers and libraries that were given one node, in a cluster whose members change or fail."""

import signal
import sys
import threading
import unittest

from grpc import StatusCode
from library_case import Case, guide, run
from nodes import BIN, LOCAL_CONFIG, ROOT, Cluster, eventually

import carillon
from carillon import api
from carillon._members import MAX_LEARNED, Members

FORKER = """
import carillon, os, threading
client = carillon.Client()
for _ in range(5):
    list(client.executions())
    child = os.fork() or os._exit(0)
    assert os.wait() == (child, 0)
[thread] = [one for one in threading.enumerate() if one.name == "carillon_members"]
del client
thread.join()
"""


class Rules(unittest.TestCase):
    def setUp(self):
        self.members = Members(["given:1"], warn=lambda _: None)
        self.answer("given:1")

    def answer(self, node, addresses=("a:1", "b:1"), cluster="own", index=5, healthy=True):
        response = api.Endpoints(
            cluster=cluster, addresses=addresses, configuration_index=index, healthy=healthy
        )
        self.members.answered(node, response)

    def test_a_verified_member_stands_in_until_the_given_address_returns(self):
        self.members.failed("given:1", StatusCode.DEADLINE_EXCEEDED)
        self.answer("a:1", cluster="other")
        self.assertEqual(self.members.usable(), ["given:1"])
        self.assertFalse(self.members.should_leave("given:1"))
        self.answer("b:1")
        self.members.follow("given:1")
        self.assertEqual(self.members.preferred, "b:1")
        self.assertTrue(self.members.should_leave("given:1"))
        self.answer("given:1")
        self.assertEqual(self.members.preferred, "given:1")

    def test_only_a_current_list_of_a_healthy_node_removes_members(self):
        self.answer("a:1", ["old:1"], index=4)
        self.answer("a:1", ["a:1"], index=9, healthy=False)
        self.assertEqual(list(self.members.states), ["given:1", "a:1", "b:1"])
        self.answer("a:1", ["b:1", "127.0.0.1:1", "0.0.0.0:1", "no address"], index=6)
        self.assertEqual(list(self.members.states), ["given:1", "b:1"])
        self.answer("b:1", [f"n{n}:1" for n in range(200)], index=7, healthy=False)
        self.assertEqual(len(self.members.states), 1 + MAX_LEARNED)

    def test_a_client_stays_with_its_cluster_while_that_responds(self):
        self.answer("a:1")
        self.answer("given:1", ["x:1"], cluster="other")
        self.assertEqual(self.members.usable(), ["a:1"])
        self.members.failed("a:1", StatusCode.UNAVAILABLE)
        self.members.failed("given:1", StatusCode.UNAVAILABLE)
        self.answer("given:1", ["x:1"], cluster="other")
        self.answer("a:1")
        self.assertEqual(self.members.usable(), ["a:1"])

    def test_a_client_follows_a_cluster_that_replaces_its_own(self):
        self.answer("given:1", ["x:1"], cluster="other", index=1)
        self.assertEqual(list(self.members.states), ["given:1", "x:1"])

    def test_a_token_without_tls_stays_on_this_host(self):
        self.members = carillon.Client("127.0.0.1:1", token="cl_x")._nodes.members
        self.answer("127.0.0.1:1", ["a:1", "127.0.0.1:2"])
        self.assertEqual(list(self.members.states), ["127.0.0.1:1", "127.0.0.1:2"])


class MemberCase(Case):
    """Starts one node, and a client and three kinds of worker that only know that node."""

    has_slow_disks = False

    def setUp(self):
        cluster = Cluster(1, "--config", LOCAL_CONFIG, "--workers", 0, console=True)
        self.disk = cluster.directory / "disk"
        if self.has_slow_disks:
            cluster.environment["LD_PRELOAD"] = str(BIN / "libSlowDisk.so")
            cluster.environment["CARILLON_SLOW_DISK"] = str(self.disk)
        self.cluster, self.folder = self.enterContext(cluster).start(), cluster.directory
        self.first, self.release = cluster.nodes["n1"], threading.Event()
        self.client = self.enterContext(carillon.Client(cluster.addresses))
        self.work({"python": lambda c: c.payload["n"] == 1 or self.release.wait(120)})
        self.addCleanup(self.release.set)
        self.write(guide("node"))
        (self.folder / "node_modules").mkdir()
        (self.folder / "node_modules/carillon").symlink_to(ROOT / "proto/node")
        endpoints = {"CARILLON_ENDPOINTS": self.first.address}
        self.script = cluster.spawn("script", "node", "worker.mjs", environment=endpoints)
        self.worker = cluster.add_worker("host")
        self.client.ensure_job("command", command="true")
        self.all_work()

    def all_work(self):
        for id in [self.begin(job, {"n": 1}) for job in ("command", "python", "new-ticket")]:
            self.client.result(id, 60)

    def grow(self, *names):
        added = [self.cluster.add_node(name) for name in names]
        self.cluster.start()

        def is_known():
            return all(
                self.client._nodes.members.states.get(node.address) == "healthy"
                and node.address in (self.folder / "host/members").read_text()
                and f"pid={self.script.pid}," in run("ss", "-Htnp", "dst", node.address)
                for node in added
            )

        eventually("the new nodes are known", is_known)


class Replacement(MemberCase):
    def remove(self, name):
        def is_removed():
            # The cluster rejects the removal while the other node is behind.
            self.cluster.ctl("member", "remove", name, "--yes", statuses=None)
            return name not in self.cluster.ctl("member", "list", "-o", "name").split()

        node = self.cluster.nodes.pop(name)
        eventually("the removal", is_removed, 60)
        node.kill()
        return node

    def test_everyone_follows_when_all_nodes_are_replaced(self):
        method = api.ClusterService.GetEndpoints
        request = method.request(known_tag=self.client.call(method, method.request()).tag)
        with self.assertRaises(carillon.Error) as caught:
            self.client.call(method, request, call_timeout=0.2)
        self.assertEqual(caught.exception.code, StatusCode.DEADLINE_EXCEEDED)
        for old, new in ("n1", "n2"), ("n2", "n3"):
            self.grow(new)
            removed = self.remove(old)
        self.all_work()
        file = self.folder / "host/members"
        eventually("n2 is forgotten", lambda: removed.address not in file.read_text())
        self.worker.stop()
        self.worker.start()
        self.all_work()


class SlowDisks(MemberCase):
    has_slow_disks = True

    def test_sessions_open_and_last_when_every_sync_takes_one_and_a_half_seconds(self):
        self.grow("n2", "n3")
        self.script.stop()
        self.worker.stop()
        self.disk.write_text("delay 1500000")
        self.script.start()
        self.worker.start()
        self.work({"late": lambda c: 1})
        self.client.result(self.begin("late"), 60)
        self.all_work()
        self.assertEqual(len(self.cluster.ctl("worker", "list", "-o", "name").split()), 4)
        self.assertEqual(
            [len(self.ended(one.id).attempts) for one in self.client.executions()], [1] * 7
        )


class BadNodes(MemberCase):
    def break_the_first_node(self):
        self.first.send_signal(signal.SIGSTOP)

    def outlast_the_first_node(self, leader):
        self.grow("n2", "n3")
        self.client.ensure_job("sleep", command="sleep 14")
        self.cluster.ctl("leader", "transfer", leader)
        ids = [self.begin(job, {"n": 14_000}) for job in ("sleep", "new-ticket", "python")]
        eventually("the starts", lambda: all(self.client.execution(id).attempts for id in ids))
        self.break_the_first_node()
        for id in ids:
            outcomes = [one.outcome for one in self.ended(id).attempts]
            self.assertEqual(outcomes, [api.Attempt.COMPLETED])
            self.release.set()

    def test_attempts_outlast_a_hung_leader(self):
        self.outlast_the_first_node(leader="n1")

    def test_attempts_outlast_a_hung_follower(self):
        self.outlast_the_first_node(leader="n2")

    def test_a_worker_follows_although_it_cannot_save_the_members(self):
        (self.folder / "host/members.new").mkdir()
        for name in "n2", "n3":
            self.cluster.add_node(name)
        self.cluster.start()
        self.worker.wait_for("cannot save the cluster's members")
        self.first.kill()
        self.client.result(self.begin("command"), 60)

    def test_a_program_can_fork_and_drop_its_client(self):
        run(sys.executable, "-c", FORKER, env=self.cluster.client_environment())
