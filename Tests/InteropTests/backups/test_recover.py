"""`recover` never leaves two clusters that run the same jobs."""

import signal

from backup_case import BackupCase
from nodes import eventually


class Recover(BackupCase):
    def test_it_refuses_beside_a_majority_and_holds_its_cluster(self):
        cluster = self.found(3, "--workers", 1)
        first, second, kept = cluster.nodes.values()
        self.worker("db1", "db1")
        self.ctl("job", "create", "pay", "--command", "true", "--on", "db1")
        self.ctl("queue", "pause", "default")
        waiting = self.ctl("run", "pay", "-o", "name").strip()
        self.ctl("execution", "get", waiting, "--endpoint", kept.address)
        kept.stop()
        before = self.ctl("recover", "--data", kept.data, "--inspect")
        recover = "recover", "--data", kept.data, "--yes"
        self.assertRegex(self.refusal(*recover), "majority.*n1, n2")
        first.kill()
        self.assertRegex(self.refusal(*recover), "n2.*majority")
        second.kill()
        self.assertEqual(self.ctl("recover", "--data", kept.data, "--inspect"), before)

        self.ctl(*recover)
        kept.start().wait_for_ports()
        self.ctl("queue", "resume", "default", "--timeout", "30s")
        new = self.ctl("run", "pay", "-o", "name").strip()
        eventually("the worker returns", lambda: "db1" in self.workers(), 60)
        self.assertTrue(self.objects("status")[0]["held"])
        self.assertNotIn("startTime", self.objects("execution", "get", new)[0])
        self.ctl("release", "--yes")
        self.assertEqual(self.ended(waiting)["endReason"], "MAY_HAVE_RUN")
        self.assertEqual(self.ended(new)["state"], "COMPLETED")
        self.voter("new", "n1")


class Successor(BackupCase):
    def recover_beside_paused_nodes(self):
        """To `recover`, nodes that are paused look like nodes behind a broken network."""
        *self.old, self.kept = self.found(3).nodes.values()
        self.ctl("leader", "transfer", "n1")
        self.kept.stop()
        self.send(signal.SIGSTOP)
        self.ctl("recover", "--data", self.kept.data, "--yes")

    def send(self, number):
        for node in self.old:
            node.send_signal(number)

    def assert_only_the_successor_remains(self):
        for node in self.old:
            node.wait_for("its successor")
            self.assertEqual(node.wait()[0], 65)
        self.assertEqual(list(self.members()), ["n3"])

    def test_an_old_majority_with_a_leader_stops_when_its_successor_starts(self):
        self.recover_beside_paused_nodes()
        self.send(signal.SIGCONT)
        self.ctl("--timeout", "30s", "job", "create", "led", "--command", "true")
        self.kept.start()
        self.assert_only_the_successor_remains()

    def test_an_old_majority_stops_although_its_successor_has_revoked_its_keys(self):
        self.recover_beside_paused_nodes()
        self.kept.start().wait_for_ports()
        there = "--endpoint", self.kept.address
        self.ctl("release", "--yes", *there)

        def enrolled():
            tokens = self.objects("access", "tokens", *there)
            return [one["principal"] for one in tokens if "key=" in one.get("subject", "")]

        eventually("the old keys are revoked", lambda: enrolled() == ["node-n3"])
        self.send(signal.SIGCONT)
        self.assert_only_the_successor_remains()
