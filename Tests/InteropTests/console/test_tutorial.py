"""The tutorial's steps in the console. TutorialTests runs all of its commands."""

import os
import re
import signal
import subprocess
import tempfile
from types import SimpleNamespace

from browser import ConsoleTest
from nodes import BIN, INSECURE, ROOT, free_port


class Tutorial(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        """Starts no cluster, because the tutorial does."""

    def setUp(self):
        super().setUp()
        self.text = (ROOT / "docs/start/tutorial.md").read_text()
        for port in "7601", "7681":
            self.text = self.text.replace(f"127.0.0.1:{port}", f"127.0.0.1:{free_port()}")
        self.site = SimpleNamespace(url=re.search(r"<(http://\S+)/>", self.text)[1])
        directory = self.enterContext(tempfile.TemporaryDirectory())
        self.shell = self.enterContext(
            subprocess.Popen(
                ["bash", "-eu"],
                cwd=directory,
                env={"HOME": directory, "PATH": f"{BIN}:{os.environ['PATH']}"} | INSECURE,
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                text=True,
                start_new_session=True,
            )
        )
        self.addCleanup(os.killpg, self.shell.pid, signal.SIGKILL)
        self.type("trap 'echo == failed' EXIT\n")

    def type(self, commands):
        print(f"{commands}echo == done", file=self.shell.stdin, flush=True)
        output = ""
        while (line := self.shell.stdout.readline()) != "== done\n":
            self.assertNotIn(line, ("", "== failed\n"), output)
            output += line
        return output

    def test_the_failed_run_is_found_and_repaired_in_the_console(self):
        start, create, fail, repair = re.findall(r"(?s)```sh\n(.*?)```", self.text)[:4]
        self.type(start + create)
        self.type("printf example-password | clusterctl secret set smtp\n")
        self.open("/jobs")
        self.sees("count-orders")

        self.type(fail)
        self.open("/")
        row = self.main.get_by_role("row").filter(has_text="Failing")
        self.sees("count-orders", within=row)
        with self.page.expect_navigation():
            row.get_by_role("link", name=re.compile(r"[0-9A-Z]{7}$")).first.click()
        self.sees("orders.csv: No such file or directory")

        create_file, _, *rest = repair.splitlines(keepends=True)
        self.type(create_file)
        self.press(
            re.search(r"click \*\*(.+?)\*\* on the failed run's page", self.text)[1], "Run again"
        )
        self.sees("Completed")
        self.assertRegex(self.type("".join(rest)), r"\s3\n")
