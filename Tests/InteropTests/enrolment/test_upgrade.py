"""The upgrade from the previous release takes a backup, and closes an open cluster without locking anybody out."""

import json
import re

from fields.api import API, Refused
from machines import Case
from nodes import BIN, MACHINE_VERSION, eventually
from previous import previous_release


class Upgrade(Case):
    def found_old(self, size=1, *flags, **options):
        self.old = previous_release()
        cluster = self.prepare(size, "--workers", 1, *flags, programs=self.old, **options)
        cluster.machine_version = MACHINE_VERSION - 1
        cluster.start().ctl("job", "create", "kept", "--command", "true")
        self.first = cluster.nodes["n1"]
        return cluster

    def restart(self, node, *flags):
        node.stop()
        node.program, self.cluster.programs = BIN / "clusterd", BIN
        node.start(*flags).wait_for_ports()

    def version(self):
        return int(self.objects("status")[0]["machineVersion"])

    def is_closed(self):
        return self.as_user("nobody", "job", "list", statuses=None).returncode == 77

    def log_in_as_owner(self):
        output = self.cluster.run(
            BIN / "clusterd", "access-reset", "--data", self.first.data
        ).stdout
        authority = self.cluster.authority or self.first.data / "pki/authority.pem"
        token = re.search(r"cl_\w+", output)[0]
        self.ctl("login", self.first.address, "--tls-authority", authority, stdin=token)


class Closing(Upgrade):
    def test_an_open_cluster_closes_once_no_worker_would_be_locked_out(self):
        cluster = self.found_old()
        worker = cluster.add_worker("plain", "--label", "host=plain")
        API(self.first.address)("CreateJob", job={"name": "planted", "command": "true"})
        check = cluster.run(BIN / "clusterctl", "upgrade", "check", "-o", "json", statuses=[1])
        found = {one["code"]: one for one in json.loads(check.stdout)["cluster"]}
        self.assertIn("CREDENTIALS", found)
        self.assertRegex(str(found["OPEN_CLUSTER"]["subjects"]), r"worker plain.*127\.0\.0\.1")

        self.restart(self.first)
        self.await_finding("upgrade", "^BAD.*no credentials: plain.*join-command", "n1")
        self.assertIn("plain", self.ctl("status"))
        self.assert_runs("--on", "plain")
        self.assertEqual((self.version(), self.is_closed()), (MACHINE_VERSION - 1, False))

        # The upgrade goes on waiting while the worker restarts, and the advised command has a token.
        command = self.ctl("worker", "join-command", "plain")
        worker.stop()
        eventually("the worker has left", lambda: "plain" not in self.workers())
        self.assert_runs()
        self.assertEqual((self.version(), self.is_closed()), (MACHINE_VERSION - 1, False))
        self.machine("plain", command)
        eventually("the cluster closes", self.is_closed)
        self.assertIn("access-reset", self.refusal("job", "list"))
        self.log_in_as_owner()
        self.assertEqual(self.version(), MACHINE_VERSION)
        self.ctl("run", "kept", "--wait")
        self.assert_runs("--on", "plain")
        self.assertEqual(self.findings("upgrade"), {})

        with self.assertRaisesRegex(Refused, "UNAUTHENTICATED"):
            API(self.first.address)("DeleteJob", job="planted")
        self.await_finding("callers", r"127\.0\.0\.1.*DeleteJob.*access grant.*--insecure", "n1")
        self.await_finding("recovery-key", "new-recovery-key")
        self.worker("db1", "db1")
        self.assert_runs("--on", "db1")

    def test_the_previous_release_restores_the_backup_from_before_the_raise(self):
        cluster = self.found_old()
        self.restart(self.first)
        eventually("the cluster closes", self.is_closed)
        self.first.stop()
        [backup] = self.first.data.glob("backups/*-before-upgrade.carillon")
        cluster.programs, self.first.program = self.old, self.old / "clusterd"
        self.first.data = self.folder / "back"
        place = "--data", self.first.data, "--name", "n1", "--address", self.first.address
        self.ctl("snapshot", "restore", backup, *place)
        cluster.start().ctl("release", "--yes")
        self.ctl("run", "kept", "--wait")
        self.assertEqual(self.version(), MACHINE_VERSION - 1)


class Raising(Upgrade):
    def test_the_raise_waits_for_a_backup(self):
        self.found_old()
        (self.first.data / "backups").write_text("This file is in the way of the directory.")
        self.restart(self.first, "--insecure")
        self.await_finding("upgrade", "^BAD.*without a backup.*backup save", "n1")
        self.assertEqual(self.version(), MACHINE_VERSION - 1)
        (self.first.data / "backups").unlink()
        eventually("the raise", lambda: self.version() == MACHINE_VERSION)
        self.assertEqual(len(list(self.first.data.glob("backups/*-before-upgrade.carillon"))), 1)


class Insecure(Upgrade):
    def test_a_cluster_stays_open_while_any_node_has_insecure(self):
        cluster = self.found_old(3, tls=True)
        *others, last = cluster.nodes.values()
        for node in cluster.nodes.values():
            self.restart(node, "--insecure")
        eventually("the raise", lambda: self.version() == MACHINE_VERSION)
        self.assertIn("INSECURE", self.ctl("status"))
        self.assertFalse(self.is_closed())

        for node in others:
            self.restart(node)
        cluster.start().ctl("leader", "transfer", "n1")
        self.await_finding("upgrade", "only these nodes have --insecure: n3", "n1")
        self.assertFalse(self.is_closed())
        self.restart(last)
        eventually("the cluster closes", self.is_closed)
        self.log_in_as_owner()
        self.ctl("run", "kept", "--wait")


class Tokens(Upgrade):
    def test_tokens_stay_valid_but_cannot_take_another_hosts_name(self):
        cluster = self.found_old(3, tls=True)
        self.ctl("access", "enable")
        tokens = {
            host: re.search(r"cl_\w+", self.ctl("worker", "join-command", host))[0]
            for host in ("web1", "db1")
        }

        def add_worker(host):
            cluster.add_worker(
                host, f"--label=host={host}", environment={"CARILLON_TOKEN": tokens[host]}
            )

        add_worker("web1")
        for node in cluster.nodes.values():
            self.restart(node)
            cluster.start()
        eventually("the raise", lambda: self.version() == MACHINE_VERSION)
        self.assert_runs("--on", "web1")

        start = BIN / "clusterd", "worker", "--endpoint", cluster.endpoints, "--data", "other"
        start += "--tls-authority", cluster.authority
        for flags in ("--name", "db1"), ("--name", "spare", "--label", "host=db1"):
            token = {"CARILLON_TOKEN": tokens["web1"]}
            with cluster.spawn("other", *start, *flags, environment=token) as other:
                other.wait_for("'db1' has a credential of its own")
        add_worker("db1")
        self.assert_runs("--on", "db1")

        # The cluster had no key for secrets.
        eventually("a key", lambda: len(list(self.folder.glob("n?/pki/secret.key"))) == 3)
        self.ctl("secret", "set", "password", stdin="made-up")
        self.ctl("cert", "import", "pki")
        self.worker("db2", "db2")
        self.assert_runs("--on", "db2")
