"""Lints the Node.js package, installs its archive outside the checkout, and runs it on real nodes."""

import json
import shutil
import signal
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from library_case import Case, guide, run
from nodes import LOCAL_CONFIG, ROOT, Cluster

import carillon

SOURCE, TOOLS = ROOT / "proto/node", ROOT / ".venv-node/new"
TSC = TOOLS / "bin/node", TOOLS / "lib/node_modules/typescript/bin/tsc"
ESLINT = TOOLS / "bin/node", TOOLS / "lib/node_modules/eslint/bin/eslint.js"
checks = {}


def setUpModule():
    """The linters run in the background, because the tests with real nodes mostly wait."""
    pool = unittest.enterModuleContext(ThreadPoolExecutor(1))
    checks["eslint"] = pool.submit(run, "nice", *ESLINT, "--max-warnings=0", cwd=SOURCE)
    checks["tsc"] = pool.submit(run, "nice", *TSC, cwd=SOURCE)


class Source(unittest.TestCase):
    def test_eslint_finds_nothing(self):
        checks["eslint"].result()
        run(*ESLINT, "--config", SOURCE / "eslint.config.js", cwd=ROOT / "tools/site")

    def test_the_source_agrees_with_its_types(self):
        checks["tsc"].result()

    def test_both_libraries_have_the_same_version(self):
        package = json.loads((SOURCE / "package.json").read_text())
        self.assertEqual(package["version"], carillon.__version__)


class Package(Case):
    @classmethod
    def setUpClass(cls):
        cls.project = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        for name, text in (guide("node") | {"package.json": "{}"}).items():
            (cls.project / name).write_text(text)
        npm = "npm", "--offline", "--no-audit", "--no-update-notifier", "--cache=cache"
        archive = run(*npm, "pack", SOURCE, cwd=cls.project).strip()
        run(*npm, "install", f"./{archive}", cwd=cls.project)
        cls.tests = shutil.copytree(SOURCE / "test", cls.project / "node_modules/carillon/test")

    def node(self, file, *arguments, **variables):
        """Starts a program, which is killed if it hangs."""
        command = "timeout", "--foreground", "-sKILL", "120", "node", self.project / file
        env = self.cluster.client_environment() | variables
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        process = self.spawn(*command, *map(str, arguments), env=env, **pipes)
        self.addCleanup(process.wait)
        self.addCleanup(process.terminate)
        return process

    def check(self, process, status=0, text=""):
        output = process.stderr.read() + process.stdout.read()
        self.assertEqual(process.wait(), status, output)
        self.assertIn(text, output)

    def test_the_packages_own_tests_pass(self):
        self.cluster.ctl("secret", "set", "node-key", stdin="open-sesame")
        env = self.cluster.client_environment() | {"CARILLON_SOURCE": str(ROOT)}
        for file in sorted(self.tests.glob("*.js")):
            with self.subTest(file.name):
                output = run("timeout", "-sKILL", 120, "node", file, env=env)
                self.assertRegex(output, r"pass [1-9]")

    def test_the_guides_jobs_can_be_tested_applied_and_run(self):
        self.check(self.node("reports.test.mjs"), 0, "pass 1")
        self.check(self.node("reports.mjs", "apply"))
        worker = self.node("reports.mjs", "work")
        execution = self.client.enqueue("usage-report", {"days": 2})
        self.assertEqual(self.client.result(execution, 60), "the last 2 days")
        worker.terminate()
        self.check(worker)

    def test_the_installed_types_need_no_other_package(self):
        options = "--strict", "--noEmit", "--module", "node16", "--skipDefaultLibCheck"
        run(*TSC, *options, "typed.mts", cwd=self.project)

    def test_the_guides_programs_outlast_the_silence_of_their_only_endpoint(self):
        leader, *others = (self.cluster.nodes[name] for name in self.cluster.roles())
        self.client.apply_consumer("audit", "ticket.*")
        self.client.publish("ticket.closed", {"n": 1})
        worker = self.node("worker.mjs", CARILLON_ENDPOINTS=leader.address)
        audit = self.node("audit.cjs", CARILLON_ENDPOINTS=leader.address)
        self.assertEqual(audit.stdout.readline(), "ticket.closed 1\n")
        numbers = range(1, 21)
        client = self.node("client.mjs", *numbers, CARILLON_ENDPOINTS=leader.address)
        self.addCleanup(leader.send_signal, signal.SIGCONT)
        for n in numbers:
            self.assertEqual(client.stdout.readline(), f"{{ ticket: {n} }}\n")
            if n == 10:
                leader.send_signal(signal.SIGSTOP)
        self.check(client)
        self.client = self.enterContext(carillon.Client([node.address for node in others]))
        logs = [self.ended(one.id).logs for one in self.client.executions(job="new-ticket")]
        self.assertCountEqual(logs, [f"opening ticket {n}\n" for n in numbers])
        self.client.publish("ticket.closed", {"n": 2})
        self.assertIn("ticket.closed 2\n", audit.stdout)
        for process in worker, audit:
            process.terminate()
            self.check(process)

    def test_tls_with_a_token_and_with_a_certificate(self):
        flags = "--config", LOCAL_CONFIG, "--workers", 0
        cluster = self.cluster = self.enterContext(Cluster(1, *flags, tls=True)).start()
        pki = cluster.directory / "pki"
        cluster.ctl("cert", "init", pki, "--node=n1=127.0.0.1", "--client", "ci")
        token = cluster.ctl("access", "grant", "w", "worker", "-o", "name")
        cluster.ctl("access", "grant", "ci", "admin", "--certificate", pki / "ci")
        cluster.ctl("access", "enable", "--no-login")
        self.check(self.node("worker.mjs"), 1, "UNAUTHENTICATED")
        self.node("worker.mjs", CARILLON_TOKEN=token)
        files = {f"CARILLON_TLS_{x.upper()}": pki / f"ci/{x}.pem" for x in ("certificate", "key")}
        self.check(self.node("client.mjs", 7, **files), 0, "{ ticket: 7 }")
        cluster.ctl("cert", "init", "other", "--node=n1=127.0.0.1")
        other = cluster.directory / "other/authority.pem"
        stranger = self.node("client.mjs", CARILLON_TLS_AUTHORITY=other)
        self.assertTrue(any("certificate" in line for line in stranger.stderr))
