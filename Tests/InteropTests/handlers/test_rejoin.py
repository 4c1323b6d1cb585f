"""Workers that return after a crash, and workers that outlast the lifetime of their tokens."""

import hashlib
import json
import os
import re
import shutil
import signal
import threading
import unittest
from base64 import b64encode
from contextlib import suppress
from pathlib import Path

from nodes import BIN, LOCAL_CONFIG, Cluster, eventually
from rest_api import API

CONTAINER = ["unshare", "--pid", "--fork", "--mount-proc", "--kill-child"]
needs_root = unittest.skipUnless(os.geteuid() == 0, "needs root, for namespaces")


def children(pid):
    tasks = Path(f"/proc/{pid}/task").iterdir()
    return [int(child) for task in tasks for child in (task / "children").read_text().split()]


def parent(pid):
    return int(Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[1])


class RejoinTests(unittest.TestCase):
    """Each test has its own hosts. The workers and clients are connected to a follower at first."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(3, "--config", LOCAL_CONFIG, "--workers", 0, console=True)
        cls.enterClassContext(cls.cluster).start()
        cls.folder = cls.cluster.directory
        cls.admin = re.search(r"cl_\S+", cls.cluster.ctl("access", "enable"))[0]
        cls.token = cls.ctl("access", "grant", "hosts", "worker", "-o", "name").strip()
        nodes = [cls.cluster.nodes[name] for name in reversed(cls.cluster.roles())]
        cls.follower, cls.endpoints = nodes[0], ",".join(node.address for node in nodes)
        cls.api = cls.client(cls.admin)
        cls.use_short_lived_tokens()

    @classmethod
    def client(cls, token):
        return API(cls.follower.console_port, headers={"Authorization": f"Bearer {token}"})

    @classmethod
    def use_short_lived_tokens(cls):
        """The tokens age while the other tests run."""
        cls.secrets = {}
        stop = threading.Event()

        def create(name, **fields):
            # Only clusterctl makes well-formed secrets. A revoked one can be registered again.
            secret = cls.ctl("access", "grant", "spare", "viewer", "-o", "name").strip()
            cls.ctl("access", "revoke", "spare")
            request = {"token": {"principal": name} | fields, "lifetime": "40s"}
            request["secretHash"] = b64encode(hashlib.sha256(secret.encode()).digest()).decode()
            request["binding"] = {"principal": name, "role": "WORKER"}
            cls.api.ok("POST", "/tokens", request)
            cls.secrets[name] = secret
            return secret

        def keep_session(api):
            hello = {"name": "calls", "capacity": 1, "handlers": [{"name": "none"}]}
            session = None
            while not stop.wait(2):
                if (
                    not session
                    or api.ask("POST", f"/sessions/{session}:keepAlive", {}).status != 200
                ):
                    session = (
                        api.ask("POST", "/sessions", hello).json.get("welcome", {}).get("session")
                    )

        cls.stream_worker = cls.spawn("stream", token=create("stream"))
        for secret in create("library"), create("fixed", fixedExpiry=True):
            thread = threading.Thread(target=keep_session, args=[cls.client(secret)])
            thread.start()
            cls.addClassCleanup(thread.join)
            cls.addClassCleanup(stop.set)

    @classmethod
    def ctl(cls, *arguments, **options):
        return cls.cluster.ctl(*arguments, token=cls.admin, **options)

    def get(self, *arguments):
        return json.loads(self.ctl(*arguments, "-o", "json", "--endpoint", self.follower.address))

    @classmethod
    def spawn(cls, host, *flags, data=None, token=None, prefix=()):
        command = [*prefix, BIN / "clusterd", "worker", "--endpoint", cls.endpoints]
        command += ["--name", host, "--label", f"host={host}", "--data", data or host, *flags]
        name = f"{host}-{len(cls.cluster.processes)}"
        return cls.cluster.spawn(name, *command, environment={"CARILLON_TOKEN": token or cls.token})

    def start(self, host, *flags, **options):
        worker = self.spawn(host, *flags, **options)
        self.addCleanup(worker.kill)
        return worker

    def run_long_job(self, host, command="exec sleep 300", *flags):
        """Returns the execution, and the pid of its shell once the worker has recorded that."""
        file = self.folder / f"{host}.pid"
        rules = "--on", f"host={host}", "--without-contact", "1h", "--on-lost", "fail"
        self.ctl("job", "create", host, *rules, *flags, "--command", f"echo $$ >{file}; {command}")
        execution = self.get("job", "run", host)["id"]
        eventually("the handler's record", lambda: list(self.folder.glob(f"{host}/sessions/*.*")))
        return execution, int(eventually("the pid", lambda: file.exists() and file.read_text()))

    def killer(self, pid):
        """Returns a function that kills the process. It also runs at the end of the test."""
        handle = os.pidfd_open(pid)

        def kill():
            with suppress(ProcessLookupError):
                signal.pidfd_send_signal(handle, signal.SIGKILL)

        self.addCleanup(os.close, handle)
        self.addCleanup(kill)
        return kill

    def freeze(self, pid):
        kill = self.killer(pid)
        os.kill(pid, signal.SIGSTOP)
        return kill

    def assert_running(self, execution):
        self.assertEqual(self.get("execution", "get", execution)["state"], "RUNNING")

    def assert_lost(self, execution, reason="the worker restarted"):
        def ended():
            found = self.get("execution", "get", execution)
            return found["state"] != "RUNNING" and found

        attempts = eventually("the end of the attempt", ended, 60)["attempts"]
        self.assertEqual([(one["outcome"], one["reason"]) for one in attempts], [("LOST", reason)])

    def test_attempt_ends_when_a_killed_worker_returns(self):
        for host, kills_supervisor in ("alone", False), ("both", True):
            with self.subTest(host):
                worker = self.start(host)
                execution, shell = self.run_long_job(host)
                kill_supervisor = kills_supervisor and self.freeze(parent(parent(shell)))
                worker.kill()
                if kill_supervisor:
                    kill_supervisor()
                self.start(host)
                self.assert_lost(execution)

    def test_attempt_stays_while_its_process_runs_and_the_name_means_the_live_worker(self):
        worker = self.start("slow", "--worker-boot-id", "1")
        execution, shell = self.run_long_job("slow")
        dead = self.get("worker", "get", "slow")["id"]
        # Without its supervisor's help, the attempt outlives the worker.
        kill_supervisor = self.freeze(parent(parent(shell)))
        worker.kill()
        self.start("slow", "--worker-boot-id", "2").wait_for("still exists")
        self.assert_running(execution)

        live = self.get("worker", "get", "slow")["id"]
        drained = self.get("worker", "drain", "slow")
        self.assertNotEqual(live, dead)
        self.assertEqual((drained["id"], drained["state"]), (live, "DRAINED"))
        kill_supervisor()
        self.assert_lost(execution)

    @needs_root
    def test_attempt_stays_while_an_unmarked_process_has_escaped(self):
        # In a tmpfs at /sys/fs/cgroup, the worker has no control groups.
        script = 'mount -t tmpfs none /sys/fs/cgroup && exec "$@"'
        prefix = ["unshare", "--mount", "sh", "-c", script, "sh"]
        worker = self.start("escape", prefix=prefix)
        flag = self.folder / "leave-group"
        program = f'select undef, undef, undef, 0.1 until -e "{flag}"; setpgrp; sleep 300'
        execution, shell = self.run_long_job("escape", f"env -i perl -e '{program}' & wait")
        child = eventually("the child", lambda: children(shell))[0]
        kill_child = self.killer(child)
        # They are all stopped first, so that none of them cleans up.
        kills = [self.freeze(pid) for pid in (worker.pid, parent(parent(shell)), parent(shell))]
        # The kernel kills only the process groups that the supervisor has seen.
        flag.touch()
        eventually("the child's own group", lambda: os.getpgid(child) == child)
        for kill in reversed(kills):
            kill()
        worker.kill()
        eventually("the orphan's new parent", lambda: parent(child) != shell)
        self.start("escape", prefix=prefix).wait_for(f"process {child} of session")
        self.assert_running(execution)
        kill_child()
        self.assert_lost(execution)

    def test_background_process_of_a_finished_run_neither_blocks_nor_dies(self):
        worker = self.start("daemon")
        command = f"sleep 300 & until [ -e {self.folder}/finish ]; do sleep 0.1; done"
        execution, shell = self.run_long_job("daemon", command, "--keep-background")
        daemon, keeper = eventually("the daemon", lambda: children(shell))[0], parent(shell)
        self.killer(daemon)
        # The worker never learns that the run has finished.
        self.freeze(worker.pid)
        (self.folder / "finish").touch()
        eventually("the release", lambda: "drain" in Path(f"/proc/{keeper}/comm").read_text())
        worker.kill()
        self.start("daemon")
        self.assert_lost(execution)
        self.assertEqual(children(keeper), [daemon])

    def test_namesakes_end_nothing(self):
        # They have the same name and label, and their own, a copied or the same directory.
        self.start("twin", "--worker-boot-id", "1")
        execution, _ = self.run_long_job("twin")
        shutil.copytree(self.folder / "twin/sessions", self.folder / "twin-copy/sessions")
        self.start("twin", "--worker-boot-id", "2", data="twin-own")
        copy = self.start("twin", "--worker-boot-id", "3", data="twin-copy")
        shared = self.start("twin", "--worker-boot-id", "4")
        copy.wait_for("the data directory is a copy")
        shared.wait_for("another worker is using")
        self.assert_running(execution)
        self.assertIn("workers are named", self.api.ask("GET", "/workers/twin").message)

    def test_another_principal_may_not_report_the_crash(self):
        worker = self.start("foreign")
        execution, _ = self.run_long_job("foreign")
        worker.kill()
        token = self.ctl("access", "grant", "stranger", "worker", "-o", "name").strip()
        self.start("foreign", token=token).wait_for("belongs to another principal")
        self.assert_running(execution)

    @needs_root
    def test_attempt_ends_with_its_container(self):
        container = self.start("box", prefix=CONTAINER)
        execution, _ = self.run_long_job("box")
        container.kill()
        self.start("box", prefix=CONTAINER)
        self.assert_lost(execution)

    @needs_root
    def test_attempt_ends_after_a_reboot_but_not_when_a_clone_boots(self):
        (self.folder / "boot_id").write_text("another-boot\n")
        script = 'mount --bind boot_id /proc/sys/kernel/random/boot_id && exec "$@"'
        rebooted = ["unshare", "--mount", "sh", "-c", script, "sh"]
        # The declared boot id stands in for the machine id where the test runs in a container.
        workers = {host: self.start(host, "--worker-boot-id", "1") for host in ("boot", "original")}
        executions = {host: self.run_long_job(host)[0] for host in workers}

        # A clone of a disk also has the same inodes, which the record names.
        shutil.copytree(self.folder / "original/sessions", self.folder / "clone/sessions")
        (record,) = (path for path in self.folder.glob("clone/sessions/*") if not path.suffix)
        fields = record.read_bytes().split(b"\0")
        fields[3] = b"%d" % record.stat().st_ino
        record.write_bytes(b"\0".join(fields))
        clone = self.start("original", "--worker-boot-id", "2", data="clone", prefix=rebooted)
        workers["boot"].kill()
        self.start("boot", "--worker-boot-id", "2", prefix=rebooted)

        self.assert_lost(executions["boot"], "the host rebooted")
        clone.wait_for("probably a clone", 60)
        self.assert_running(executions["original"])

    def test_token_is_renewed_for_streams_and_calls_unless_its_expiry_is_fixed(self):
        def status(name):
            return self.client(self.secrets[name]).ask("GET", "/access:whoAmI").status

        # It was created last, so the others have outlasted their first expiry when it expires.
        eventually("the fixed token expires", lambda: status("fixed") == 401, 60)
        self.assertEqual([status("stream"), status("library")], [200, 200])

        self.ctl("job", "create", "stream", "--on", "host=stream", "--command", "true")
        self.ctl("job", "run", "stream", "--wait")
        self.stream_worker.stop()
        self.stream_worker.start()
        self.ctl("job", "run", "stream", "--wait")
        audit = self.ctl("audit", "--method", "RenewToken")
        self.assertEqual([name in audit for name in self.secrets], [True, True, False], audit)
        self.assertIn("(renewable)", self.ctl("access", "tokens", "stream"))
