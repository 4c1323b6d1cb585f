"""A ticket enrols one machine, whose key then decides what it may be."""

import re
import shutil
import subprocess
import time
from datetime import datetime

import grpc
from fields.api import API, Refused, encoded
from machines import Case, new_key, signed
from nodes import BIN, Cluster, eventually


def ticket_in(command):
    return re.search(r"cl_\w+", command)[0]


class Tickets(Case):
    def test_a_ticket_works_for_one_key_and_is_no_token(self):
        api = API(self.found().addresses[0])
        command = self.ctl("worker", "join-command", "db1")
        ticket, (_, own), (_, other) = ticket_in(command), new_key(), new_key()
        self.assertIn("revoked", self.refusal("access", "whoami", token=ticket))
        for reason, request in [
            ("no worker is enrolled", {"public_key": own}),
            ("P-256", {"ticket": ticket, "public_key": encoded("x")}),
            ("a worker's ticket", {"ticket": ticket, "public_key": own, "hosts": ["a"]}),
            ("another cluster", {"ticket": "cl_other", "public_key": own}),
            ("larger than", {"ticket": "x" * 20_000, "public_key": own}),
        ]:
            with self.subTest(reason), self.assertRaisesRegex(Refused, reason):
                api("Enrol", **request)
        for request in {"ticket": ticket}, {"ticket": ticket}, {}:
            self.assertEqual(api("Enrol", public_key=own, **request)["machine"]["name"], "db1")
        with self.assertRaisesRegex(Refused, "already used"):
            api("Enrol", ticket=ticket, public_key=other)
        self.assert_fails(self.machine("late", command), "already used this ticket")
        self.assertIn("worker-db1", self.ctl("audit", "--method", "Enrol"))

        with self.assertRaisesRegex(Refused, "too many enrolment requests"):
            for _ in range(2000):
                try:
                    api("Enrol")
                except Refused as refusal:
                    if refusal.args[0] == "RESOURCE_EXHAUSTED":
                        raise

    def test_a_ticket_expires_after_an_hour(self):
        self.found(fakes_time=True)
        early, late = (self.ctl("worker", "join-command", name) for name in ("early", "late"))
        self.set_clock("+55m")
        self.machine("early", early).wait_until("it connects", lambda: self.workers() == ["early"])
        self.set_clock("+61m")

        def now():
            job = self.objects("job", "create", f"j{time.monotonic_ns()}", "--command", "true")[0]
            return datetime.fromisoformat(job["createTime"]).timestamp()

        eventually("the cluster's clock follows", lambda: now() > time.time() + 3600)
        self.assert_fails(self.machine("late", late), "expired")

    def test_a_ticket_is_not_sent_to_another_cluster(self):
        other = self.enterContext(Cluster(1, secure=True)).start()
        command = self.found().ctl("worker", "join-command", "db1")
        astray = self.machine("astray", command.replace(self.cluster.endpoints, other.endpoints))
        status, output = astray.wait(90)
        self.assertEqual(status, 69, output)
        self.assertIn("not a trusted certificate authority", output)
        self.machine("astray", command).wait_until("it connects", lambda: self.workers() == ["db1"])

    def test_an_interrupted_enrolment_can_be_repeated(self):
        command = self.found().ctl("worker", "join-command", "db1")
        for delay in 0.01, 0.03, 0.05, 0.08, 0.12, 0.2, 0.4:
            with self.machine("db1", command):
                time.sleep(delay)
        self.machine("db1", command)
        self.assert_runs("--on", "db1")


class Workers(Case):
    def test_name_and_labels_belong_to_the_credential(self):
        self.found()
        self.worker("web1", "web1", "--label", "role=web").stop()
        start = BIN / "clusterd", "worker", "--endpoint", self.cluster.endpoints
        start += "--data", self.data("web1")
        for flags, reason in [
            (("--name", "db1"), "belongs to 'web1'"),
            (("--label", "host=db1"), "label 'host'"),
            (("--label", "role=db"), "label 'role'"),
        ]:
            with self.cluster.spawn("thief", *start, *flags) as thief:
                thief.wait_for(reason)
            self.assertEqual(self.workers(), [])
        self.cluster.spawn("plain", *start)
        self.assert_runs("--on", "role=web")
        self.assertEqual(self.ctl("host", "list", "-o", "name").split(), ["web1"])

    def test_a_copy_of_a_machine_is_refused_with_an_alert_and_a_new_ticket_replaces_both(self):
        self.found()
        original = self.worker("db1", "db1")
        shutil.copytree(self.data("db1") / "pki", self.folder / "copy/pki")
        start = "worker", "--endpoint", self.cluster.endpoints, "--data", "copy"
        copy = self.cluster.spawn("copy", BIN / "clusterd", *start)
        copy.wait_for("another machine is connected as 'db1'")
        alert = "claims to be the worker 'db1'"
        eventually("doctor fails", lambda: alert in self.ctl("doctor", statuses=None), 90)
        self.assertEqual(self.workers(), ["db1"])
        self.machine("new", self.ctl("worker", "join-command", "db1"))
        for refused in original, copy:
            refused.wait_for("another machine has replaced it", 90)
        self.assert_runs("--on", "db1")

    def test_a_pool_adds_general_workers_that_cannot_claim_a_host(self):
        command = self.found().ctl("worker", "join-command", "batch", "--pool")
        self.machine("a", command, "--name", "a")
        self.machine("b", command, "--name", "db1")
        eventually("both connect", lambda: sorted(self.workers()) == ["a@batch", "db1@batch"])
        self.machine("c", command, "--label", "host=db1").wait_for("label 'host'")
        hosts = self.ctl("host", "list", "-o", "name").split()
        self.assertTrue(hosts and all(host.endswith("@batch") for host in hosts), hosts)
        self.assert_runs()


class Nodes(Case):
    def join_as(self, pki, name, node):
        """Asks to join with a certificate that the CA's key has signed, and returns the error."""
        authority = (pki / "authority.pem").read_bytes()
        tls = grpc.ssl_channel_credentials(authority, *signed(pki, name))
        call = grpc.secure_channel(node, tls).unary_unary("/carillon.internal.v1.PeerService/Join")
        with self.assertRaises(grpc.RpcError) as caught:
            call(bytes([10, len(name)]) + name.encode(), timeout=10)
        return caught.exception.details()

    def test_nodes_get_the_keys_and_a_replaced_or_removed_one_stays_out(self):
        first = self.found().nodes["n1"]
        self.assertIn("only member", self.refusal("member", "join-command", "n1"))
        second, old = self.voter("second", "n2"), self.voter("old", "n3")
        for file in "secret.key", "authority.key":
            copies = first.data, self.data("second"), self.data("old")
            self.assertEqual(len({(data / "pki" / file).read_bytes() for data in copies}), 1)
        self.assertIn("key of a member", self.refusal("access", "revoke", "node-n2"))

        twin = "--name", "n3", "--listen", "127.0.0.1:0", "--data", "twin", "--join", first.address
        self.assert_fails(self.cluster.spawn("twin", BIN / "clusterd", *twin), "a running member")
        self.assertIn("--yes", self.refusal("member", "join-command", "n3"))
        new = self.voter("new", "n3", "--yes")
        self.assertEqual(old.wait(60)[0], 67)

        new.kill()
        home = {"HOME": str(self.folder / "home-old")}
        # With only its credentials left, the replaced machine asks to join as a new member.
        for part in self.data("old").iterdir():
            if part.name != "pki":
                shutil.move(part, self.folder / f"old-{part.name}")
        start = BIN / "clusterd", "--data", self.data("old")
        with self.cluster.spawn("again", *start, environment=home) as again:
            again.wait_for("this key is not enrolled for node 'n3'")
        for name in "n3", "n9":
            for node in first, second:
                error = self.join_as(self.data("old") / "pki", name, node.address)
                self.assertIn(f"not enrolled for node '{name}'", error)
        self.assertEqual(self.members()["n3"]["address"], new.address)

        self.ctl("member", "remove", "n3", "--yes")

        def enrolled():
            tokens = self.objects("access", "tokens")
            return sorted(one["principal"] for one in tokens if "key=" in one.get("subject", ""))

        eventually("its key is revoked", lambda: enrolled() == ["node-n1", "node-n2"])

    def test_a_ticket_sets_the_data_of_another_cluster_aside(self):
        self.found()
        command = self.node_command("n2")
        address = re.search(r"--listen (\S+)", command)[1]
        self.machine("used", command, "--enrol-only").wait(60)
        data = self.data("used")
        shutil.rmtree(data)
        start = BIN / "clusterd", "--name", "n2", "--listen", address, "--data", data, "--found"
        home = {"HOME": str(self.folder / "home-used")}
        with self.cluster.spawn("other", *start, environment=home) as other:
            other.wait_for("access control is on")
        self.voter("used", "n2")
        self.assertTrue((data / "damaged-1/log").is_dir())
        keys = [
            (one / "pki/secret.key").read_bytes() for one in (data, self.cluster.nodes["n1"].data)
        ]
        self.assertEqual(*keys)

    def test_a_node_that_was_down_accepts_a_leader_that_was_enrolled_meanwhile(self):
        cluster = self.found(3)
        absent = cluster.nodes["n3"]
        absent.stop()
        self.voter("fourth", "n4")
        self.ctl("leader", "transfer", "n4")
        self.ctl("job", "create", "later", "--command", "true")
        absent.start()

        def has_caught_up():
            members = self.members()
            return members["n3"].get("up") and members["n4"]["role"] == "LEADER"

        absent.wait_until("n3 follows n4", has_caught_up, 60)
        self.assertEqual(
            self.ctl("job", "list", "-o", "name", "--endpoint", absent.address), "later\n"
        )


class Renewal(Case):
    def test_certificates_renew_while_machines_run_and_after_years_without_power(self):
        cluster = self.found(3, fakes_time=True)
        worker = self.worker("db1", "db1")
        places = [node.data for node in cluster.nodes.values()] + [self.data("db1")]

        def all_last(days):
            check = "openssl", "x509", "-noout", "-checkend", str(days * 86400), "-in"
            files = [data / "pki/certificate.pem" for data in places]
            return not any(
                subprocess.run([*check, f], capture_output=True).returncode for f in files
            )

        self.assertFalse(all_last(100))
        self.set_clock("+40d")
        eventually("all have renewed", lambda: all_last(125), 60)
        for process in *cluster.nodes.values(), worker:
            process.wait_until(
                "it loads the file",
                lambda p=process: re.search("loaded (a new|the) certificate", p.output()),
            )
        self.assert_runs("--on", "db1")

        worker.kill()
        cluster.stop()
        self.set_clock("+1100d")
        cluster.start()
        worker.start()
        self.assert_runs("--on", "db1")
        self.assertTrue(all_last(1180))
