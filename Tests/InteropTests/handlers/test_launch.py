"""How a worker starts commands and handlers, and what its rules refuse."""

import json
import os
import pwd
import subprocess
import unittest

from modules import PATH, Case, NodeCase, ctl, manifest, write
from nodes import BIN, Cluster, eventually

ME = pwd.getpwuid(os.geteuid())


class Commands(NodeCase):
    def setUp(self):
        self.count = 0
        super().setUp()

    def submit(self, command, payload=None, **fields):
        self.count += 1
        self.api.ok("POST", "/jobs", {"name": f"job{self.count}", "command": command} | fields)
        return self.execute(f"job{self.count}", payload)

    def printed(self, command, payload=None, **fields):
        execution = self.submit(command, payload, **fields)
        end = self.ended(execution)
        self.assertEqual(end["state"], "COMPLETED", end)
        lines = self.ctl("execution", "logs", execution, "-o", "json").stdout.splitlines()
        return [json.loads(line).get("text", "") for line in lines]

    def error(self, command, **fields):
        end = self.ended(self.submit(command, **fields))
        self.assertEqual(end["state"], "FAILED", end)
        return end["error"]

    def capabilities(self, name):
        def read():
            return self.api.ok("GET", f"/workers/{name}").get("capabilities")

        eventually("it has said what it can run", read)
        return read()

    def test_a_command_starts_as_under_cron(self):
        own = {"https_proxy": "http://127.0.0.1:9", "NAMED": "yes", "OTHER": "no"}
        self.worker("w", "--worker-environment", "proxy,NAMED", environment=own)
        found = dict(line.split("=", 1) for line in self.printed("env", environment={"A": "$B"}))
        expected = own | {"OTHER": None, "TZ": None, "TMPDIR": None, "A": "$B", "SHELL": "/bin/sh"}
        expected |= {"HOME": ME.pw_dir, "PWD": ME.pw_dir, "USER": ME.pw_name, "LOGNAME": ME.pw_name}
        self.assertEqual({name: found.get(name) for name in expected}, expected)
        self.assertEqual(self.printed("ulimit -f"), ["unlimited"])
        self.assertEqual(self.printed("cat", "$(echo x)"), ['"$(echo x)"'])
        self.assertEqual(self.printed("cat", "payload", input="a\nb\n"), ["a", "b"])
        self.assertEqual(self.printed("#!/usr/bin/awk -f\n{ print $2 }", input="a b"), ["b"])
        self.assertEqual(self.printed("echo {1..2}", shell="/bin/bash"), ["1 2"])
        self.assertEqual(self.printed("exec 3>&1 4>&1; echo a >&3; echo b >&4"), ["a", "b"])
        self.assertEqual(self.printed("pwd", directory="/usr"), ["/usr"])
        for home, why in (("/no/home", "does not exist"), (str(self.folder / "w"), "is hidden")):
            warning, where = self.printed("pwd", environment={"HOME": home})
            self.assertIn(f"{home} {why}", warning)
            self.assertEqual(where, "/")
        self.assertIn("directory /no/such does not exist", self.error("true", directory="/no/such"))
        self.assertIn("shell /no/sh", self.error("true", shell="/no/sh"))
        self.assertIn("interpreter /no/perl", self.error("#!/no/perl -w\n1"))

    @unittest.skipUnless(ME.pw_uid == 0, "only root becomes another user")
    def test_users(self):
        self.folder.chmod(0o755)
        self.worker("w", "--worker-users", "*", "--worker-boot-id", "first")
        self.assertEqual(self.capabilities("w")["bootId"], "first")
        self.assertRegex(self.ctl("worker", "get", "w").stdout, r"users +root, \*")
        script = '#!/bin/sh\necho "$(id -un) $USER $(cat "$CARILLON_PAYLOAD")"'
        self.assertEqual(self.printed(script, 7, user="nobody", directory="/"), ["nobody nobody 7"])
        self.assertIn("user 'no-such-user' does not exist", self.error("true", user="no-such-user"))

    def test_a_worker_that_demands_the_sandbox(self):
        self.worker("plain", "--worker-commands", "false")
        features = self.capabilities("plain")["features"]
        self.assertNotIn("commands", features)
        if "sandbox" not in features:
            self.skipTest("this host has no sandbox")
        allowed = self.folder / "allowed"
        allowed.mkdir()
        allowed.chmod(0o777)
        (allowed / "link").symlink_to(self.folder)
        self.worker("w", "--worker-isolation", "sandbox", "--worker-writable", allowed)
        self.assertIn("the job runs in a sandbox", self.error(f"touch {allowed}/file"))
        self.printed(f"touch {allowed}/file", isolation="SANDBOX", writablePaths=[str(allowed)])
        self.assertTrue((allowed / "file").exists())
        for path in (self.folder, allowed / "link"):
            error = self.error("true", isolation="SANDBOX", writablePaths=[str(path)])
            self.assertIn("--worker-writable", error)
        connect = f": </dev/tcp/{self.endpoint.replace(':', '/')}"
        self.printed(connect, shell="/bin/bash")
        self.error(connect, shell="/bin/bash", isolation="SANDBOX")


class WithoutANode(Case):
    def test_wrong_rules_stop_the_start(self):
        for flag, value, words in (
            ("users", "no-such-user", "user 'no-such-user' does not exist"),
            ("environment", "CARILLON_TOKEN", "cannot pass CARILLON_TOKEN to jobs"),
            ("isolation", "", "invalid isolation mode ''"),
            ("writable", "srv", "not an absolute path"),
            ("labels", "host", "key=value"),
            ("commands", "maybe", "true or false"),
        ):
            for command, status in ((["worker", "--endpoint", "127.0.0.1:0"], 64), (["check"], 78)):
                line = [
                    BIN / "clusterd",
                    *command,
                    "--data",
                    self.folder,
                    f"--worker-{flag}",
                    value,
                ]
                done = subprocess.run(line, capture_output=True, text=True, timeout=60)
                self.assertIn(words, done.stderr)
                self.assertEqual(done.returncode, status)

    def test_functions_get_secrets_environment_and_directory(self):
        files = {
            "a.py": """
                import os
                def run(c):
                    key = c.secret("db/key")
                    return key if c.payload else [key[::-1], os.getcwd(), os.environ["TZ"]]
                """,
            "a.mjs": """
                export default (c) =>
                  c.payload === 1 ? c.secret("db/key") : [[...c.secret("db/key")].reverse().join(""),
                   process.cwd(), process.env.TZ];
                """,
        }
        flag = f"--secret=db/key={write(self.folder, {'value': 'abcdefgh'})}/value"
        keys = {"directory": "/usr", "environment": {"TZ": "CET"}}
        keys["secrets"] = [{"name": "db/key", "environment": "KEY"}]
        for handler in ("a.py#run", "a.mjs"):
            self.assertEqual(self.result(handler, files, flag, **keys), ["hgfedcba", "/usr", "CET"])
            end = self.attempt(handler, files, flag, "--payload", "1", **keys)
            self.assertIn("the result contains the value of one of the job's secrets", end["error"])
            self.assertNotIn("abcdefgh", str(end))


class Join(Case):
    """A node with TLS, access control and a key for secrets."""

    def setUp(self):
        super().setUp()
        self.cluster = self.enterContext(Cluster(1, key=True, tls=True, directory=self.folder))
        self.cluster.start()
        self.variables = {"CARILLON_ENDPOINTS": self.cluster.endpoints, "HOME": str(self.folder)}
        self.variables["CARILLON_TLS_AUTHORITY"] = str(self.cluster.authority)
        self.ctl("secret", "set", "db/key", stdin="abcdefgh")
        self.variables["CARILLON_TOKEN"] = self.ctl("access", "enable", "-o", "name").stdout.strip()

    def ctl(self, *arguments, **keys):
        return ctl(*arguments, **keys, **self.variables)

    def test_backfilling_a_flow_needs_the_jobs_of_its_steps(self):
        self.ctl("job", "create", "other", "--command", "true")
        self.ctl("job", "create", "our-flow", "--step", "other")
        self.ctl("job", "create", "our-own", "--step", "a -- true")
        self.ctl("access", "grant", "oli", "operator", "--name", "our-*")
        self.ctl("access", "can-i", "execute", "our-own", "--as", "oli")
        self.ctl("access", "can-i", "execute", "our-flow", "--as", "oli")
        denied = self.ctl(
            "access", "can-i", "BackfillSchedule", "our-flow", "--as", "oli", status=1
        )
        self.assertIn("other", denied.stdout)

    def test_a_host_joins_and_gets_secrets(self):
        note = 'it\'s $(a) `b` \\ "c", 100%'
        line = self.ctl(
            "worker", "join-command", "db1", "--general", "--label", f"note={note}"
        ).stdout
        token = line.splitlines()[1]
        write(self.folder, {"pasted": f"exec {line}"})
        host = ["env", "-i", f"HOME={self.folder}", f"PATH={BIN}:{PATH}"]
        worker = self.cluster.spawn("db1", *host, "sh", self.folder / "pasted")

        secrets = [{"name": "db/key"} | way for way in ({"environment": "A"}, {"descriptor": 7})]
        secrets += [{"name": "db/key", "file": "B"}, {"name": "db/key"}]
        script = 'echo "\\"$A $(cat <&7) $(cat $B $CARILLON_SECRETS/db/key)\\"" | tr a-h 1-8 >&3'
        for name, wanted in (("good", secrets), ("bad", [{"name": "db/absent"}])):
            files = {"a.sh": script, "module.json": manifest({name: "a.sh"}, secrets=wanted)}
            self.ctl("module", "apply", write(self.folder / name, files))
        failed = self.ctl("execution", "run", "bad", "--wait", status=1)
        self.assertIn("db/absent", failed.stdout + failed.stderr)
        done = self.ctl("execution", "run", "good", "--wait")
        self.assertIn("12345678 12345678 1234567812345678", done.stdout)

        shown = json.loads(self.ctl("worker", "get", "db1", "-o", "json").stdout)
        self.assertEqual(shown["labels"], {"host": "db1", "note": note})
        with open(f"/proc/{worker.pid}/cmdline") as arguments:
            self.assertNotIn(token, arguments.read())
        as_worker = self.variables | {"CARILLON_TOKEN": token}
        ctl("access", "can-i", "execute", "good", status=1, **as_worker)
        self.ctl("access", "grant", "worker-db2", "admin")
        self.assertIn(
            "more than worker permissions",
            self.ctl("worker", "join-command", "db2", status=1).stderr,
        )
