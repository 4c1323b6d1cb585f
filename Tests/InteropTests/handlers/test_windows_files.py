"""Scripts and password files as editors save them, and the flag that people take for a job's timeout."""

import json
import tempfile
import unittest
from pathlib import Path

from nodes import BIN, Cluster


class FileTests(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", 1, key=True)).start()

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def ctl(self, *arguments, status=0, **options):
        done = self.cluster.run(BIN / "clusterctl", *arguments, statuses=[status], **options)
        return done.stdout + done.stderr

    def job(self, name):
        return json.loads(self.cluster.ctl("job", "get", name, "-o", "json"))

    def test_a_script_loses_its_windows_line_ends(self):
        script = self.folder / "a.sh"
        for encoding in "utf-8", "utf-8-sig", "utf-16":
            script.write_bytes("#!/bin/sh\r\ntest é = é\r\n".encode(encoding))
            self.ctl("job", "create", encoding, "--script", script)
            self.assertEqual(self.job(encoding)["command"], "#!/bin/sh\ntest é = é\n")
        self.ctl("job", "create", "flow", "--step", f"a -- @{script}")
        self.ctl("run", "flow", "--wait")

    def test_any_other_command_with_windows_line_ends_is_rejected(self):
        self.ctl("job", "create", "plain", "--command", "printf 'a\rb'")
        (self.folder / "a.sh").write_bytes(b"true\r\n")
        for command in "echo a\r\necho b", "echo a\r":
            file = json.dumps([{"name": "new", "steps": [{"name": "a", "command": command}]}])
            lines = [
                ["job", "create", "new", "--command", command],
                ["job", "update", "plain", "--command", command],
                ["job", "apply", "-f", "-"],
                ["run", "--", command],
            ]
            for line in lines:
                self.assertIn("Windows", self.ctl(*line, stdin=file, status=65), line)
        for work in {"command": "true\r\n"}, {"handler": "a.sh"}:
            jobs = {"handlers": [{"name": "new"} | work]}
            manifest = {"name": "m", "capabilities": {"jobs": jobs}}
            (self.folder / "module.json").write_text(json.dumps(manifest))
            self.assertIn("Windows", self.ctl("module", "apply", self.folder, status=65))

    def test_a_job_gets_the_password_of_a_file_or_its_exact_bytes(self):
        dump = 'od -An -v -tx1 "$CARILLON_SECRETS/key" | tr -d " \\n"'
        self.ctl("secret", "set", "key", stdin="first")
        self.ctl(
            "job", "create", "dump", "--secret", "key", "--command", f"test $({dump}) = $(cat)"
        )
        pem = b"-----BEGIN-----\r\nabc\r\n-----END-----\r\n"
        for content, flags, expected in [
            (b"\xef\xbb\xbfkettle\r\n\r\n", "", b"kettle"),
            ("kettle\r\n".encode("utf-16"), "", b"kettle"),
            (b"\xef\xbb\xbfkettle\n", "--exact", b"\xef\xbb\xbfkettle\n"),
            (pem, "", pem),
            (b"A\x00\x11\x93\xfe\x7c\x20\n", "", b"A\x00\x11\x93\xfe\x7c\x20\n"),
        ]:
            (self.folder / "key").write_bytes(content)
            self.cluster.run(
                "sh", "-c", f"{BIN}/clusterctl secret set key {flags} <{self.folder}/key"
            )
            payload = "--content-type", "text/plain", "--payload", expected.hex()
            self.ctl("run", "dump", "--wait", *payload)

    def test_timeout_among_a_jobs_flags_is_rejected_with_the_right_flag(self):
        self.ctl("--timeout", "30s", "job", "create", "slow", "--command", "true")
        for line in [
            "job create late --command true --timeout 2h",
            "job create --timeout=2h late --command true",
            "job add late --command true --timeout 2h",
            "job update slow --timeout 2h",
        ]:
            self.assertIn("use --attempt-timeout", self.ctl(*line.split(), status=64), line)
        self.ctl("job", "get", "late", status=66)
        self.ctl("job", "update", "slow", "--attempt-timeout", "2h", "--timeout", "30s")
        self.assertEqual(self.job("slow")["timeouts"]["attempt"], "7200s")
        for command in "create", "update":
            for subject in [], ["timeout"], ["timeouts"], ["all"]:
                said = self.ctl("job", command, "--help", *subject)
                self.assertEqual(said.count("--attempt-timeout DURATION"), 1, subject)
