"""A job gets none of the credentials of the node that runs it."""

import json
import subprocess
import unittest

from nodes import BIN, Cluster, eventually

# Runs a program as an ordinary user, in a user namespace that allows this many further ones.
SCRIPT = """echo "$0" >/proc/sys/user/max_user_namespaces &&
    exec unshare --map-user=65534 --map-group=65534 "$@"
"""


def limited(namespaces):
    return ["unshare", "-Ur", "sh", "-c", SCRIPT, str(namespaces + 1)]


@unittest.skipIf(subprocess.run([*limited(0), "true"]).returncode, "no user namespaces")
class Credentials(unittest.TestCase):
    def start(self, namespaces, *flags):
        self.cluster = self.enterContext(Cluster(1, "--workers", 2, *flags, secure=True))
        node = self.cluster.nodes["n1"]
        node.prefix = limited(namespaces)
        self.cluster.start()
        self.files = [
            node.data / "pki" / name for name in ("authority.key", "key.pem", "secret.key")
        ]
        self.files.append(self.cluster.directory / ".config/carillon/logins.json")
        for file in self.files:
            self.assertTrue(file.read_bytes())
        return node

    def readable(self, name, *flags):
        """Returns the credentials that a job can read."""
        files = " ".join(map(str, self.files))
        command = f'for f in {files}; do if cat "$f" >/dev/null 2>&1; then echo "read $f"; fi; done'
        self.cluster.ctl("job", "create", name, "--command", command, *flags)
        done = self.cluster.run(BIN / "clusterctl", "run", name, "--wait", "--timeout", "60s")
        log = done.stdout + done.stderr
        return [file for file in self.files if f"read {file}" in log]

    def worker(self):
        return json.loads(self.cluster.ctl("worker", "list", "-o", "json") or "{}")

    def test_credentials_are_hidden_from_jobs(self):
        self.start(1000)
        self.assertEqual(self.readable("plain"), [])
        if "sandbox" in self.worker()["capabilities"]["features"]:
            self.assertEqual(self.readable("sandboxed", "--isolation", "sandbox"), [])

    def test_a_node_that_cannot_hide_them_runs_no_jobs_and_says_why(self):
        node = self.start(0)
        self.cluster.ctl("job", "create", "look", "--command", "true")
        run = self.cluster.ctl("run", "look", "-o", "name").split()[0]
        eventually("the worker's problem", lambda: self.worker().get("problem"))
        doctor = self.cluster.run(BIN / "clusterctl", "doctor", statuses=None).stdout
        for text in self.cluster.ctl("worker", "list"), doctor, node.log.read_text():
            self.assertIn("--worker-isolation none", " ".join(text.split()))
        shown = json.loads(self.cluster.ctl("execution", "get", run, "-o", "json"))
        self.assertNotIn("attempts", shown)

    def test_isolation_none_accepts_the_risk(self):
        self.start(0, "--worker-isolation", "none")
        self.assertEqual(self.readable("plain"), self.files)
