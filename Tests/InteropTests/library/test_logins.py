"""Python and Node.js programs find the saved login, and send its token only to its own cluster."""

import json
import os
import socket
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import grpc
from nodes import HOST, ROOT, Cluster, free_port

# The programs take their connection options as JSON. A client prints "ok" or its error.
PYTHON = """
import asyncio, json, sys, carillon
role, options = sys.argv[1], json.loads(sys.argv[2])
if role == "worker":
    worker = carillon.Worker(name="python", **options)
    worker.handler("python")(lambda context: context.payload + 1)
    worker.run()
async def ask():
    async with carillon.AsyncClient(timeout=float(sys.argv[3]), **options) as client:
        await asyncio.gather(*(client.publish("asked") for _ in range(20)))
if role == "async":
    asyncio.run(ask())
else:
    with carillon.Client(timeout=float(sys.argv[3]), **options) as client:
        client.publish("asked")
print("ok")
"""
NODE = f"""
const {{ Client, Worker }} = require({json.dumps(str(ROOT / "proto/node"))});
const [role, options] = [process.argv[1], JSON.parse(process.argv[2])];
if (role === "worker") {{
  new Worker({{ ...options, name: "node", handlers: {{ node: ({{ payload }}) => payload + 1 }} }}).run();
}} else {{
  const client = new Client({{ ...options, callTimeout: Number(process.argv[3]) }});
  const calls = Array.from({{ length: role === "async" ? 20 : 1 }}, () => client.publish("asked"));
  Promise.all(calls).then(() => console.log("ok"));
}}
"""
PROGRAMS = {"python": (sys.executable, "-c", PYTHON), "node": ("node", "-e", NODE)}
REFUSED = "access control is on"
STALE = "cl_" + "0" * 33


class Impostor(grpc.GenericRpcHandler):
    """A gRPC server that records the tokens that it receives, and rejects every call."""

    def __init__(self, test, pki=None):
        self.tokens, self.address = set(), f"{HOST}:{free_port()}"
        server = grpc.server(ThreadPoolExecutor(2), [self])
        if pki:
            pair = [(pki / "n1" / name).read_bytes() for name in ("key.pem", "certificate.pem")]
            server.add_secure_port(self.address, grpc.ssl_server_credentials([pair]))
        else:
            server.add_insecure_port(self.address)
        server.start()
        test.addCleanup(server.stop, 0)

    def service(self, details):
        self.tokens.add(dict(details.invocation_metadata).get("authorization"))


class Case(unittest.TestCase):
    def setUp(self):
        self.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.file = self.home / ".config/carillon/logins.json"
        self.file.parent.mkdir(parents=True)

    def save(self, *logins):
        self.file.write_text(json.dumps(logins))

    def command(self, language, role, options, seconds, variables):
        own = {"PATH": os.environ["PATH"], "PYTHONPATH": ROOT / "proto/python", "HOME": self.home}
        words = [f"{name}={value}" for name, value in (own | variables).items()]
        return "env", "-i", *words, *PROGRAMS[language], role, json.dumps(options), seconds

    def expect(self, *texts, role="client", seconds=30, variables=None, **options):
        """Runs a client in each language. Its output must contain the texts, and no token."""
        for language in PROGRAMS:
            with self.subTest(language, options=options, variables=variables):
                command = self.command(language, role, options, seconds, variables or {})
                done = self.cluster.run(*command, statuses=None)
                output = done.stdout + done.stderr
                self.assertEqual(done.stdout == "ok\n", "ok" in texts, output)
                for text in texts:
                    self.assertIn(text, output)
                self.assertNotRegex(output, r"cl_\w")

    def start_workers(self, cluster, **options):
        return [
            cluster.spawn(language, *self.command(language, "worker", options, 0, {}))
            for language in PROGRAMS
        ]

    def assert_workers_run_jobs(self, cluster):
        for language in PROGRAMS:
            cluster.ctl("job", "create", language, "--handler", language)
            flags = "--payload", 4216, "--wait", "--timeout", "60s"
            self.assertIn("4217", cluster.ctl("execution", "run", language, *flags))


def close(cluster):
    """Enables access control, and returns the login that clusterctl has saved."""
    cluster.ctl("access", "enable")
    return json.loads((cluster.directory / ".config/carillon/logins.json").read_text())[0]


class SavedLogins(Case):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", 0, tls=True)).start()
        cls.login, cls.address = close(cls.cluster), cls.cluster.endpoints
        cls.other = cls.cluster.directory / "other"
        cls.cluster.ctl("cert", "init", cls.other, f"--node=n1={HOST}")
        # A login of an earlier cluster at the same address.
        cls.stale = cls.login | {"token": STALE, "authority": str(cls.other / "authority.pem")}

    def test_a_client_needs_no_options(self):
        self.save(self.login)
        self.expect("ok")
        self.expect("ok", role="async")

    def test_a_login_belongs_to_its_ca_whatever_the_addresses(self):
        self.save(self.stale, self.login | {"endpoints": [f"{HOST}:{free_port()}"]})
        self.expect("ok", endpoints=self.address)
        self.expect("ok", endpoints=f"{HOST}:{free_port()},{self.address}")

    def test_among_logins_with_one_ca_the_one_for_the_address_wins(self):
        self.save(self.login | {"endpoints": [f"{HOST}:1"], "token": STALE}, self.login)
        self.expect("ok", endpoints=self.address)

    def test_a_silent_address_is_skipped(self):
        silent = self.enterContext(socket.create_server((HOST, 0)))
        self.save(self.login)
        self.expect("ok", endpoints=f"{HOST}:{silent.getsockname()[1]},{self.address}")

    def test_a_named_ca_selects_the_login(self):
        self.save(self.stale, self.login)
        self.expect("ok", authority=str(self.cluster.authority))
        self.expect("UNAVAILABLE", seconds=1, authority=self.stale["authority"])

    def test_a_token_or_a_certificate_of_the_caller_wins(self):
        self.save(self.login)
        authority = str(self.cluster.authority)
        viewer = self.cluster.ctl("access", "grant", "vera", "viewer", "-o", "name").strip()
        self.expect("vera", authority=authority, token=viewer)
        self.expect("vera", authority=authority, variables={"CARILLON_TOKEN": viewer})
        pki = self.cluster.authority.parent
        self.cluster.ctl("cert", "init", pki, "--client", "carl")
        pair = {"certificate": f"{pki}/carl/certificate.pem", "key": f"{pki}/carl/key.pem"}
        self.expect("carl", authority=authority, **pair)

    def test_a_job_gets_no_login(self):
        self.save(self.login)
        in_job = {"CARILLON_TOKEN": 7}
        self.expect("no endpoints given", variables=in_job)
        options = {"endpoints": self.address, "authority": str(self.cluster.authority)}
        self.expect(REFUSED, variables=in_job, **options)

    def test_an_impostor_never_sees_the_token(self):
        both = self.home / "both.pem"
        both.write_text(
            self.cluster.authority.read_text() + Path(self.stale["authority"]).read_text()
        )
        secure, plain = Impostor(self, self.other), Impostor(self)
        self.save(self.login | {"endpoints": [secure.address, plain.address]})
        self.expect("its CA has not signed", seconds=1, endpoints=secure.address)
        self.expect("not found", endpoints=plain.address)
        for authority in self.stale["authority"], str(both):
            self.expect("not found", endpoints=secure.address, authority=authority)
        # The real node selects the login, which must then not reach the other addresses.
        self.expect("ok", endpoints=f"{self.address},{secure.address},{plain.address}")
        self.save(self.login | {"endpoints": [plain.address], "authority": None})
        self.expect("not found")
        self.assertEqual((secure.tokens, plain.tokens), ({None}, {None}))

        # The recording works: a login with the impostor's CA does arrive.
        self.save(self.login, self.stale)
        self.expect("not found", endpoints=secure.address)
        self.assertEqual(secure.tokens, {None, f"Bearer {STALE}"})

    def test_a_damaged_file_is_named_but_not_quoted(self):
        changes = (
            {"token": None},
            {"token": "cl_a b"},
            {"endpoints": self.address},
            {"authority": 1},
        )
        texts = [json.dumps([self.login | change]) for change in changes]
        for text in *texts, json.dumps([self.login])[:-9], "[cl_secret]", "{}", "[null]", "":
            self.file.write_text(text)
            self.expect(f"{self.file} is damaged", endpoints=self.address)
        given = {"authority": str(self.cluster.authority), "token": self.login["token"]}
        self.expect("ok", endpoints=self.address, **given)

    def test_an_unreadable_file_is_named(self):
        self.file.mkdir()
        self.expect(f"cannot read {self.file}", endpoints=self.address)

    def test_a_login_without_its_ca_file_is_skipped_with_a_warning(self):
        for authority in self.home / "absent.pem", self.file:
            self.save(self.stale | {"authority": str(authority)}, self.login)
            self.expect("ok", f"{authority} is missing or damaged")


class OwnClusters(Case):
    def test_a_login_of_another_cluster_does_not_disturb_an_open_one(self):
        self.cluster = self.enterContext(Cluster(1, "--workers", 0)).start()
        self.cluster.ctl("cert", "init", "other", f"--node=n1={HOST}")
        authority = str(self.cluster.directory / "other/authority.pem")
        self.save({"endpoints": self.cluster.addresses, "token": STALE, "authority": authority})
        self.expect("ok")

    def test_workers_wait_for_their_cluster_and_never_fall_back_to_plaintext(self):
        cluster = self.enterContext(Cluster(1, "--workers", 0, tls=True)).start()
        self.save(close(cluster))
        cluster.stop()
        workers = self.start_workers(cluster)
        for worker in workers:
            worker.wait_for("waiting for the cluster")
        cluster.nodes["n1"].start().wait_for_ports()
        self.assert_workers_run_jobs(cluster)

        cluster.stop()
        with socket.create_server((HOST, cluster.nodes["n1"].port)) as server:
            server.settimeout(30)
            for _ in range(20):
                with server.accept()[0] as connection:
                    connection.settimeout(30)
                    self.assertIn(connection.recv(1), (b"\x16", b""), "not a TLS handshake")

    def test_programs_use_the_founders_login_even_if_they_start_first(self):
        self.cluster = self.enterContext(Cluster(1, "--workers", 0, secure=True))
        self.home = self.cluster.directory
        for worker in self.start_workers(self.cluster, endpoints=self.cluster.endpoints):
            worker.wait_for("waiting for the cluster")
        self.assert_workers_run_jobs(self.cluster.start())
        self.expect("ok")
        self.expect(REFUSED, endpoints=self.cluster.endpoints, variables={"CARILLON_TOKEN": 7})
