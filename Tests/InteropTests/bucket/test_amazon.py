"""Logs in a bucket that behaves as Amazon S3 documents. Every upload needs a checksum there."""

import json
import os
import unittest

from amazon import DISCONNECT, MAX_VERSIONS, Amazon
from nodes import BIN, LOCAL_CONFIG, Cluster, eventually

COMMAND = "seq -f line-%0100g 20"
LINES = [f"line-{number:0100}" for number in range(1, 21)]


def lines(text):
    return [word for word in text.split() if word.startswith("line-")]


class Fixture(unittest.TestCase):
    size = 1

    @classmethod
    def setUpClass(cls):
        cls.bucket = cls.enterClassContext(Amazon())
        cls.cluster = cls.enterClassContext(Cluster(cls.size, "--config", LOCAL_CONFIG, key=True))
        cls.ctl = cls.cluster.start().ctl
        cls.ctl("secret", "set", "s3", "--no-jobs", stdin="KEY:first-secret")
        values = f"url={cls.bucket.url}", "secret=s3", "move_after=0s"
        cls.ctl("settings", "set", *(f"log_bucket.{value}" for value in values))
        # Logs must differ, because a node caches blocks by their hashes.
        cls.ctl("job", "create", "talk", "--command", f"date +%N; {COMMAND}")

    def attempt(self, *words, **options):
        return self.cluster.run(BIN / "clusterctl", *words, statuses=None, **options)

    def start(self, job="talk"):
        return self.ctl("run", job, "-o", "name").strip()

    def uploaded(self, execution):
        return eventually("an object", lambda: self.bucket.name(execution))

    def moved(self, *executions):
        """Returns the names of the objects, once the logs have left the cluster."""
        names = [self.uploaded(execution) for execution in executions]
        # Rounds do not overlap, so a later upload shows that the earlier round has ended.
        self.uploaded(self.start())
        return names

    def findings(self):
        rows = map(json.loads, self.attempt("doctor", "-o", "json").stdout.splitlines())
        return {row["node"]: row for row in rows if row["check"] == "bucket" and row.get("node")}


class OneNode(Fixture):
    def test_a_transient_error_is_retried_twice(self):
        cases = [503], [500, 502], [DISCONNECT, 503], [503] * 5
        executions = [self.start() for _ in cases]
        for statuses, execution, name in zip(
            cases, executions, self.moved(*executions), strict=True
        ):
            with self.subTest(statuses):
                self.bucket.failures[name] = list(statuses)
                done = self.attempt("execution", "logs", execution)
                self.assertEqual(self.bucket.failures[name], statuses[3:])
                self.assertEqual(lines(done.stdout), LINES if len(statuses) < 3 else [])
                self.assertEqual("SlowDown" in done.stderr, len(statuses) >= 3)

    def test_a_missing_or_archived_object_does_not_hide_the_other_steps(self):
        self.addCleanup(setattr, self.bucket, "may_list", True)
        self.bucket.may_list = False
        steps = [f"--step={name} -- echo {name}; {COMMAND}" for name in "abc"]
        self.ctl("job", "create", "three", *steps)
        run = self.start("three")
        eventually("its end", lambda: "COMPLETED" in self.ctl("execution", "get", run).split())
        parts = self.ctl("execution", "list", "--filter", f'parent = "{run}"', "-o", "name").split()
        missing, archived, _ = self.moved(*parts)
        del self.bucket.objects[missing]
        self.bucket.archived.add(archived)
        for flags in [], ["--follow"]:
            text = self.ctl("execution", "logs", run, *flags)
            self.assertEqual(lines(text), LINES)
            self.assertIn("s3:ListBucket", text)
            self.assertIn("InvalidObjectState", text)
        self.assertIn("s3:ListBucket", self.attempt("execution", "logs", parts[0]).stderr)

    def test_doctor_finds_a_key_that_may_not_list(self):
        self.assertEqual(self.findings()["n1"]["verdict"], "GOOD")
        self.addCleanup(setattr, self.bucket, "may_list", True)
        self.bucket.may_list = False
        self.assertIn("s3:ListBucket", self.findings()["n1"]["finding"])

    def test_probes_do_not_use_up_the_versions_of_a_name(self):
        def probes():
            return [name for method, name in self.bucket.requests if method == "DELETE"]

        self.uploaded(self.start())
        for region in "north", "south":
            count = len(probes())
            self.ctl("settings", "set", f"log_bucket.region={region}")
            eventually("a probe", lambda count=count: len(probes()) > count)
        self.uploaded(self.start())
        self.assertEqual(max(self.bucket.versions.values()), MAX_VERSIONS)

    def test_reusing_the_secret_of_a_bucket_with_logs_warns(self):
        def warnings(*words, **options):
            return self.cluster.run(BIN / "clusterctl", *words, **options).stderr

        self.moved(self.start())
        old, new = self.bucket.url, f"log_bucket.url={self.bucket.url}-new"
        self.assertIn(old, warnings("secret", "set", "s3", stdin="KEY:second-secret"))
        self.assertNotIn(old, warnings("secret", "set", "other", stdin="KEY:second-secret"))
        self.assertNotIn(old, warnings("settings", "set", "log_bucket.move_after=1ms"))
        self.addCleanup(self.ctl, "settings", "set", f"log_bucket.url={old}")
        self.assertIn("another name", warnings("settings", "set", new, "--dry-run"))
        separate = "settings", "set", new, "log_bucket.secret=other", "--dry-run"
        self.assertNotIn("another name", warnings(*separate))
        self.assertIn("another name", warnings("settings", "set", new))

    def test_a_recovered_cluster_deletes_the_earlier_objects(self):
        execution, node = self.start(), self.cluster.nodes["n1"]
        self.moved(execution)
        node.stop()
        self.ctl("recover", "--data", node.data, "--yes")
        self.cluster.start().ctl("release", "--yes")
        self.assertEqual(lines(self.ctl("execution", "logs", execution)), LINES)
        self.ctl("execution", "delete", execution, "--yes")
        eventually("no object", lambda: not self.bucket.name(execution))


@unittest.skipUnless(os.geteuid() == 0, "only root can see which node owns a connection")
class ThreeNodes(Fixture):
    size = 3

    def test_other_nodes_stand_in_for_a_leader_that_is_cut_off(self):
        execution = self.start()
        self.moved(execution)
        leader = self.cluster.nodes[self.cluster.leader()]
        self.bucket.blocked = leader.pid
        for flags in [], ["--follow"]:
            text = self.ctl("execution", "logs", execution, "--endpoint", leader.address, *flags)
            self.assertEqual(lines(text), LINES)
        failing = [name for name, row in self.findings().items() if row["verdict"] != "GOOD"]
        self.assertEqual(failing, [leader.name])
        self.uploaded(self.start())
        self.assertNotEqual(self.cluster.leader(), leader.name)
        eventually("no alert", lambda: "log bucket" not in self.attempt("status").stdout)
