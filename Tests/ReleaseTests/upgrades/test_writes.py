"""A rolling upgrade while stock gRPC clients call every write method, with valid and invalid requests."""

import os
import shutil
import unittest
from random import Random

from api import Schema
from descriptors import compile_api
from load import Load
from nodes import Node
from old_cluster import OldCluster
from repeat import changed_responses

ROUNDS, SEED = int(os.environ["CARILLON_TEST_ROUNDS"]), int(os.environ["CARILLON_TEST_SEED"])
# The log is compacted early, so that a node without data needs a snapshot.
SMALL_LOG = {
    "CARILLON_DISK_SEGMENT": "9437184",
    "CARILLON_DISK_RESERVE": "1048576",
    "CARILLON_DISK_TAIL": "262144",
    "CARILLON_DISK_TAIL_ENTRIES": "1024",
    "CARILLON_DISK_FLUSH": "1048576",
}


class Writes(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = self.enterContext(OldCluster("--workers", 0, key=True))
        self.cluster.environment |= SMALL_LOG
        self.cluster.start()
        self.worker = self.cluster.add_worker("real", "--queue", "default")
        self.schema = Schema(str(compile_api(self.cluster.directory)))
        self.load = Load(self.schema, self.cluster.endpoints, SEED)

    def check_no_problems(self) -> None:
        problems = self.load.journal.problems
        if problems:
            self.fail("\n".join([f"{len(problems)} unexpected results:", *problems[:30]]))

    def check(self, node: Node) -> None:
        """Waits until every case was sent, and then repeats earlier calls on the node."""
        calls = self.load.journal.calls
        before = len(calls)
        has_finished = self.load.rounds.wait_for_new(ROUNDS)
        self.check_no_problems()
        self.assertTrue(has_finished, "a round takes more than three minutes")
        self.assertGreater(len(calls), before + 50, "too few calls were answered")
        self.cluster.check_agreement()
        self.assertTrue(self.worker.is_running(), "the worker has exited")
        if changed := changed_responses(self.schema, node.address, calls.copy(), Random(SEED)):
            self.fail("\n".join([f"{len(changed)} repeated calls differ:", *changed[:10]]))

    def test_every_write_works_and_the_nodes_agree_at_each_step(self) -> None:
        cluster, (first, second, _) = self.cluster, self.cluster.nodes.values()
        with self.load:
            with cluster.step("before the upgrade"):
                self.check(second)
            for node in cluster.nodes.values():
                with cluster.step(f"in the upgrade of {node.name}"):
                    cluster.ctl("member", "drain", node.name, "--timeout", "60s")
                    cluster.upgrade_node(node)
                    self.check(node)
            with cluster.step("after the upgrade"):
                cluster.finish_upgrade()
                self.worker.stop()
                self.worker = cluster.add_worker("real", "--queue", "default")
                # This also waits until every node has applied the new version.
                cluster.check_agreement()
                self.load.is_upgraded = True
                self.check(first)
            with cluster.step("after a node has lost its data"):
                second.kill()
                shutil.rmtree(second.data)
                cluster.start()
                self.check(second)
                self.assertIn("snapshot", second.output().lower())
        self.check_no_problems()
        self.assertEqual(self.load.methods_without_case(), [], "add these methods to cases.py")
