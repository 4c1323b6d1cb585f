"""The cluster takes over an outside CA, replaces its own, and shares its keys among the nodes."""

import shutil
import ssl
import subprocess
from concurrent.futures import ThreadPoolExecutor

import grpc
from machines import Case, new_key, signed
from nodes import BIN, HOST, eventually

LIST_JOBS = "/carillon.v1.JobService/ListJobs"
SHARE_KEYS = "/carillon.internal.v1.PeerService/ShareKeys"


def serves_a_certificate_for(days, node):
    certificate = ssl.get_server_certificate((HOST, node.port)).encode()
    check = "openssl", "x509", "-noout", "-checkend", str(days * 86400)
    return subprocess.run(check, input=certificate, capture_output=True).returncode == 0


def code_of(node, method, authority, *own, token=""):
    """Calls the method with a stock gRPC client over TLS."""
    with grpc.secure_channel(
        node.address, grpc.ssl_channel_credentials(authority, *own)
    ) as channel:
        try:
            metadata = [("authorization", f"Bearer {token}")] if token else []
            channel.unary_unary(method)(b"", metadata=metadata, timeout=10)
        except grpc.RpcError as error:
            return error.code().name
    return "OK"


class Import(Case):
    def test_an_imported_ca_renews_and_enrols_without_a_restart(self):
        cluster = self.found(3, tls=True, fakes_time=True)
        _, kept, removed = nodes = list(cluster.nodes.values())
        self.assertIn("cert import", self.findings("certificate")["n1"])
        self.assertIn("cert import", self.refusal("cert", "replace", "--yes"))
        (self.folder / "other.key").write_bytes(new_key()[0])
        (self.folder / "text.key").write_text("not a key")
        for wrong in "other.key", "text.key", "pki/n1/key.pem", "pki/authority.pem":
            with self.subTest(wrong):
                self.assertRegex(self.refusal("cert", "import", wrong), "key")
        self.assertEqual(list(self.folder.glob("n?/pki/authority.key")), [])

        for _ in range(2):
            self.ctl("cert", "import", "pki")
        for name in cluster.nodes:
            self.await_finding("certificate", "^GOOD", name)
        self.worker("db1", "db1")
        self.assert_runs("--on", "db1")
        self.voter("fourth", "n4")
        self.ctl("member", "remove", "n4", "--yes")

        # A certificate of the same CA no longer makes its holder a member.
        shutil.copy(self.folder / "pki/ca/key.pem", self.folder / "pki/authority.key")
        for name in "n9", "n2":
            own = signed(self.folder / "pki", name)
            code = code_of(nodes[0], SHARE_KEYS, cluster.authority.read_bytes(), *own)
            self.assertIn(code, ("UNAUTHENTICATED", "PERMISSION_DENIED"), name)

        for node in kept, removed:
            node.stop()
            if node is removed:
                del node.arguments[-2:]
                shutil.rmtree(self.folder / "pki" / node.name)
            cluster.start()
        self.assertFalse(any(serves_a_certificate_for(370, node) for node in nodes))
        self.set_clock("+350d")
        for node in nodes:
            node.wait_until("it renews", lambda n=node: serves_a_certificate_for(400, n), 60)


class Replace(Case):
    def test_a_new_ca_keeps_clients_and_machines_and_shuts_out_the_old_key(self):
        cluster = self.found(3)
        first, _, absent = cluster.nodes.values()
        worker = self.worker("db1", "db1")
        old = shutil.copytree(first.data / "pki", self.folder / "old-pki")
        old_ca = (old / "authority.pem").read_bytes()
        token = self.ctl("access", "print-token").strip()
        login = "login", first.address, "--tls-authority", old / "authority.pem"
        self.as_user("colleague", *login, stdin=token)
        client = signed(old, "ci", is_node=False)
        (self.folder / "ci").mkdir()
        (self.folder / "ci/certificate.pem").write_bytes(client[1])
        self.ctl("access", "grant", "ci", "viewer", "--certificate", "ci")
        self.assertEqual(code_of(first, LIST_JOBS, old_ca, *client), "OK")

        absent.stop()
        self.assertIn("--yes", self.refusal("cert", "replace"))
        self.assertIn("n3", cluster.run(BIN / "clusterctl", "cert", "replace", "--yes").stderr)
        new_ca = (first.data / "pki/authority.pem").read_bytes()
        self.assertNotIn(old_ca, new_ca)
        self.assert_runs("--on", "db1")

        def has_new_ca(data):
            return (data / "pki/authority.pem").read_bytes() == new_ca

        absent.start().wait_until("n3 gets the CA", lambda: has_new_ca(absent.data))
        worker.stop()
        start = "worker", "--endpoint", cluster.endpoints, "--data", self.data("db1")
        worker = cluster.spawn("db1", BIN / "clusterd", *start)
        worker.wait_until("db1 gets the CA", lambda: has_new_ca(self.data("db1")))
        self.assert_runs("--on", "db1")

        for node in cluster.nodes.values():
            with self.subTest(node.name):
                self.ctl("job", "list", "--endpoint", node.address)
                self.as_user("colleague", "job", "list", "--endpoint", node.address)
                for authority in old_ca, new_ca:
                    self.assertEqual(code_of(node, LIST_JOBS, authority, token=token), "OK")
                self.assertNotEqual(code_of(node, LIST_JOBS, new_ca, *client), "OK")
                self.assertNotEqual(code_of(node, SHARE_KEYS, new_ca, *signed(old, "n2")), "OK")
        self.voter("fourth", "n4").kill()

        for node in cluster.nodes.values():
            node.kill()
        headers = self.serve(first.address, signed(old, "n1"))
        ask = "job", "list", "--endpoint", first.address, "--timeout", "2s"
        self.refusal(*ask)
        self.assertNotIn(token, str(headers))
        # The login that still trusts the old CA shows that this server can receive a token.
        self.as_user("colleague", *ask, statuses=None)
        self.assertIn(token, str(headers))

    def serve(self, address, credentials):
        """Starts a server with this key and certificate, and returns the list of its calls' headers."""
        headers = []

        class Recorder(grpc.GenericRpcHandler):
            def service(self, details):
                headers.append(dict(details.invocation_metadata))

        server = grpc.server(ThreadPoolExecutor(1), handlers=[Recorder()])
        server.add_secure_port(address, grpc.ssl_server_credentials([credentials]))
        server.start()
        self.addCleanup(server.stop, 0)
        return headers


class SecretKeys(Case):
    def test_a_key_that_is_added_on_one_node_reaches_all(self):
        cluster = self.found(3, "--workers", 1)
        _, follower, absent = (cluster.nodes[name] for name in cluster.roles())
        self.ctl("secret", "set", "password", stdin="made-up")
        self.ctl("job", "create", "a", "--secret", "password=P", "--command", 'test "$P" = made-up')
        absent.stop()
        key = self.ctl(
            "secret", "key", "new", follower.data / "pki/secret.key", "-o", "name"
        ).strip()
        cluster.start()

        def holders():
            return [
                one for one in self.objects("secret", "key", "list")[0]["nodes"] if key in str(one)
            ]

        eventually("all nodes have the key", lambda: len(holders()) == 3)
        self.ctl("secret", "key", "rotate", key)
        follower.kill()
        self.ctl("leader", "transfer", absent.name)
        self.ctl("run", "a", "--wait")
