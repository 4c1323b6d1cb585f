"""Secrets on three nodes with real handlers: where a value may be, key files, rotation, signed hooks."""

import base64
import hashlib
import hmac
import json
import os
import subprocess
import threading
import unittest
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import quote

import stores
from nodes import BIN, Cluster, eventually
from rest_api import API

NODES = ("n1", "n2", "n3")
# The hash shows that the handler got the value, and that a search would find what it writes.
HANDLER = r"""#!/bin/sh
file=$CARILLON_SECRETS/db/password
hash=$(sha256sum <"$file" | cut -c1-64)
case $(cat) in
  *print*) echo "$hash $PASSWORD"; base64 <"$file" >&2; echo "[\"$hash\", \"$PASSWORD\"]" >&3 ;;
  *fail*) echo "cannot log in with $PASSWORD" >&2; exit 3 ;;
  *) echo "[\"$hash\"]" >&3 ;;
esac
"""
JOB = {
    "name": "use",
    "handler": "use.sh",
    "retries": 0,
    "secrets": [{"name": "db/password"}, {"name": "db/password", "environment": "PASSWORD"}],
}
ROUTES = [
    {"name": "github", "event": "git.pushed", "secret": "db/password"},
    {"name": "shop", "event": "git.pushed", "secret": "db/password", "signatureHeader": "X-Shop"},
    {"name": "plain", "event": "git.pushed"},
]


def encoded(value):
    return base64.b64encode(value).decode()


def digest(value):
    return hashlib.sha256(value).hexdigest()


class Collector(BaseHTTPRequestHandler):
    def do_POST(self):
        self.server.spans.append(self.rfile.read(int(self.headers["Content-Length"])))
        self.send_response_only(200)
        self.send_header("Content-Length", "0")
        self.end_headers()


class Secrets(unittest.TestCase):
    def setUp(self):
        flags = "--workers", 1, "--log-level", "trace"
        self.cluster = self.enterContext(Cluster(3, *flags, console=True))
        self.folder, self.nodes = self.cluster.directory, self.cluster.nodes
        self.cluster.environment |= {
            # Less empty space to search.
            "CARILLON_DISK_SEGMENT": str(9 << 20),
            "CARILLON_DISK_RESERVE": "0",
            "CARILLON_DISK_FLUSH_MILLISECONDS": "1000",
        }
        self.printed = []
        self.collector = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Collector))
        self.collector.spans = []
        threading.Thread(target=self.collector.serve_forever, args=[0.02]).start()
        self.addCleanup(self.collector.shutdown)
        self.key = self.new_key(*NODES)
        traces = f"http://127.0.0.1:{self.collector.server_port}"
        for name, node in self.nodes.items():
            node.arguments += ["--key-file", f"keys/{name}", "--traces-endpoint", traces]
        self.cluster.start()
        self.api = API(self.nodes["n2"].console_port)
        (self.folder / "m").mkdir()
        (self.folder / "m/use.sh").write_text(HANDLER)
        parts = {"jobs": {"handlers": [JOB]}, "routes": ROUTES}
        (self.folder / "m/module.json").write_text(json.dumps({"name": "m", "capabilities": parts}))
        self.assertRegex(
            self.ctl("module apply m"), "'use': runs of this job will fail.*db/password"
        )

    def ctl(self, line, given=b"", fails=False):
        done = subprocess.run(
            [BIN / "clusterctl", *line.split()],
            cwd=self.folder,
            env=self.cluster.client_environment(),
            input=given,
            capture_output=True,
            timeout=90,
            check=False,
        )
        self.printed.append(done.stdout + done.stderr)
        if fails is not None:
            self.assertEqual(done.returncode != 0, fails, self.printed[-1])
        return self.printed[-1].decode()

    def new_key(self, *holders):
        made = self.ctl("secret key new keys/all -o name").strip()
        self.give_keys(holders)
        return made

    def give_keys(self, holders, first=0):
        lines = (self.folder / "keys/all").read_text().splitlines(keepends=True)
        for name in holders:
            (self.folder / "keys" / name).touch(0o600)
            (self.folder / "keys" / name).write_text("".join(lines[first:]))

    def run_job(self, mode="hash", job="use"):
        """The ended execution as JSON."""
        made = self.api.ask_patiently("POST", "/executions", {"job": job, "payload": [mode]}).json
        self.execution = made["execution"]

        def ended():
            answer = self.api.ask("GET", f"/executions/{self.execution}")
            self.printed.append(answer.body)
            return answer.json.get("state") in ("COMPLETED", "FAILED") and answer.body.decode()

        return eventually("the end", ended, 60)

    def test_a_planted_value_is_nowhere_and_a_backup_needs_its_key(self):
        value = f"{os.urandom(12).hex()}/+ {os.urandom(12).hex()}".encode()
        self.assertIn("secret 'db/password' not found", self.run_job())
        self.ctl("secret set db/password --module other", value + b"\n")
        self.assertIn("'db/password' is not available to module 'm'", self.run_job())
        self.api.ok("PATCH", "/secrets/db/password", {"modules": ["m"]})
        self.ctl("secret set Bad/Name", value, fails=True)
        self.ctl(f"secret set a {value.decode()}", fails=True)
        self.assertIn(digest(value), self.run_job())
        for mode, words in [("print", "the result contains"), ("fail", "cannot log in with")]:
            self.assertIn(words, self.run_job(mode))
            self.assertIn(words, self.ctl(f"execution logs {self.execution}", fails=None))
        self.assertIn("job use", self.ctl("secret get db/password -o json"))
        self.assertEqual(self.ctl("audit --method ResolveSecrets -o json").count("job=use"), 3)
        for path in ("/secrets", "/secrets/db/password", "/secrets/db%2Fpassword", "/events"):
            self.printed.append(json.dumps(self.api.ok("GET", path)).encode())
        restore = f"snapshot restore backup --data new --name n2 --address {self.nodes['n2'].address} --run"
        for line in ("snapshot save backup", "snapshot inspect backup", restore):
            self.assertIn(f"need key {self.key}", self.ctl(line))
        # A stop leaves the newest changes in the log alone, and the search must see them as records.
        self.ctl("job create last-write --command true")
        eventually(
            "everything is in the stores",
            lambda: all(stores.has_flushed(self.folder / name, b"last-write") for name in NODES),
        )
        self.cluster.stop(60)

        places = {name: stores.records(self.folder / name) for name in (*NODES, "new")}
        self.assertEqual([one for one in places if digest(value).encode() not in places[one]], [])
        places |= {"answers": b"".join(self.printed), "traces": b"".join(self.collector.spans)}
        self.assertTrue(b"CreateSecret" in places["traces"])
        forms = [value[:16], value[-16:], quote(value).encode(), value.hex().encode()]
        forms += [base64.b64encode(value[shift:])[:24] for shift in range(3)]
        key = (self.folder / "keys/all").read_bytes().strip()
        forms += [key, base64.b64decode(key)]
        files = [
            one for one in self.folder.rglob("*") if one.is_file() and one.parent.name != "keys"
        ]
        for place in [*places, *files]:
            content = places[place] if place in places else place.read_bytes().strip(b"\0")
            self.assertEqual([form for form in forms if form in content], [], place)

        self.nodes["n2"].data = self.folder / "new"
        self.nodes["n2"].start().wait_for_ports()
        self.ctl("member list --wait-voters 1 --timeout 60s")
        self.assertIn(digest(value), self.run_job())

    def test_bad_key_files_are_named_and_a_lost_key_is_replaced(self):
        self.ctl("secret set db/password", b"two\nlines\n")
        self.assertIn(digest(b"two\nlines\n"), self.run_job())
        self.ctl("job create plain --command true")
        keys = self.folder / "keys"
        self.ctl("leader transfer n1")
        (keys / "n1").unlink()
        (keys / "n2").chmod(0o644)
        self.assertIn("is missing on n1, n2:", self.ctl("secret key list"))
        # The leader hands over to the only node that still has the key.
        self.assertIn(digest(b"two\nlines\n"), self.run_job())
        (keys / "n3").write_text(encoded(os.urandom(32)))
        self.assertIn("is missing on n1, n2, n3", self.ctl("secret key list"))
        for line in ("status", "doctor"):
            said = " ".join(self.ctl(line, fails=None).split())
            for words in (
                "n1 cannot be read",
                "n2 is not used because other users can access it",
                f"n3 does not contain key {self.key}",
            ):
                self.assertIn(f"keys/{words}", said)
        self.assertIn("cannot decrypt secret 'db/password'", self.run_job())
        self.assertIn("COMPLETED", self.run_job(job="plain"))
        self.assertIn("the key file", self.ctl("secret set b", b"value", fails=True))
        (keys / "n3").write_text("# one\nhunter2\n")
        self.assertIn("has an invalid key on line 2", self.ctl("secret key list"))

        (keys / "n2").unlink()
        (keys / "all").unlink()
        self.new_key(*NODES)
        self.assertIn("does not have the old key", self.ctl("secret key rotate", fails=True))
        self.assertIn("set their values again: db/password", self.ctl("secret key rotate --force"))
        self.ctl("secret set db/password --exact", b"again\n")
        self.assertIn(digest(b"again\n"), self.run_job())
        self.assertNotIn("warning", self.ctl("secret key list"))
        self.assertIn("job use", self.ctl("secret delete db/password --yes"))

    def test_a_rotation_outlasts_updates_and_its_leader(self):
        def create(value):
            secret = {"name": "db/password", "value": encoded(value)}
            return self.api.ask_patiently("POST", "/secrets", secret, {"Idempotency-Key": "k"})

        first = create(b"first").json
        for number in range(40):
            self.api.ok("POST", "/secrets", {"name": f"s{number}", "value": encoded(bytes(65_536))})
        self.assertEqual(create(bytes(65_537)).status, 413)
        self.ctl("leader transfer n1")
        key = self.new_key("n1", "n2")
        self.assertIn("n3 does not have key", self.ctl("secret key rotate", fails=True))
        self.give_keys(["n3"])
        with ThreadPoolExecutor() as pool:
            pool.submit(API(self.nodes["n1"].console_port).ask, "POST", "/secretKeys:rotate", {})
            for number in range(1_000):
                value = b"value %d" % number
                body = {"value": encoded(value)}
                if self.api.ask_patiently("PUT", "/secrets/db/password", body).json["key"] == key:
                    break
            self.nodes["n1"].kill()
        self.assertIn(digest(value), self.run_job())
        self.assertIn("n1 is not responding", self.ctl("secret key rotate --force"))
        self.assertEqual(create(b"first").json, first)
        self.assertIn("IDEMPOTENCY_KEY_REUSED", create(b"other").body.decode())
        self.give_keys(NODES, first=1)
        self.assertIn(f"key {key} encrypts 41 secrets", self.ctl("secret key list"))
        self.assertIn(digest(value), self.run_job())

    def test_a_signature_stands_for_a_token_on_its_route_only(self):
        body = b'{ "ref":  "main" }\n'
        code = hmac.digest(b"shared", body, "sha256")
        signed = {"X-Hub-Signature-256": f"sha256={code.hex()}"}

        def call(route, headers, body=body):
            return self.api.ask("POST", f"/modules/m/hooks/{route}", body, headers)

        self.assertIn("db/password", call("github", signed).message)
        self.ctl("secret set db/password --module m --no-jobs", b"shared\n")
        self.assertIn("jobs cannot use it", self.run_job())
        self.assertEqual([call("github", one).status for one in (signed, {})], [200, 401])
        self.ctl("module hook m github --payload {} --sign-with -", b"shared")
        self.ctl("access enable")
        self.assertEqual(call("shop", {"X-Shop": encoded(code)}).status, 200)
        keyed = signed | {"Idempotency-Key": "k"}
        self.assertEqual(call("github", keyed).json["items"], call("github", keyed).json["items"])
        self.assertEqual(call("github?key=a", signed).status, 400)
        refused = [call(route, signed) for route in ("shop", "plain", "none")]
        refused.append(call("github", signed, body.strip()))
        self.ctl("secret update db/password --module other")
        refused.append(call("github", signed))
        self.assertEqual(
            {(one.status, one.message) for one in refused}, {(401, refused[0].message)}
        )
        self.assertEqual(self.api.ask("GET", "/secrets", headers=signed).status, 401)
        self.assertIn("signer:db/password", self.ctl("audit --method CallHook"))
