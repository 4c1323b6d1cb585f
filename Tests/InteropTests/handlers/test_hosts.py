"""Workers on hosts with network shares, daemons and ssh, and on one that cannot start any job."""

import json
import os
import shutil
import subprocess
import unittest
from pathlib import Path

from modules import NodeCase, write
from nodes import BIN, eventually

AS_DAEMON = ["setpriv", "--reuid=daemon", "--regid=daemon", "--clear-groups"]


@unittest.skipUnless(os.geteuid() == 0, "needs root, for mounts and other users")
class Host(NodeCase):
    """The workers have a mount namespace whose mounts are shared, as under systemd."""

    def setUp(self):
        super().setUp()
        self.folder.chmod(0o755)
        script = "mount --make-rshared / && echo ready && exec sleep 900"
        holder = self.cluster.spawn("host", "unshare", "--mount", "sh", "-c", script)
        self.enter = ["nsenter", "--mount", f"--target={holder.wait_for('ready').pid}"]
        self.count = 0

    def shell(self, script):
        self.cluster.run(*self.enter, "sh", "-ec", script)

    def worker_command(self, *flags, plain=False):
        program, data = BIN / "clusterd", self.folder / "w"
        if plain:
            # Other users may have no access to the source tree.
            program = shutil.copy(program, self.folder)
            data.mkdir()
            shutil.chown(data, "daemon")
        command = [*self.enter, *AS_DAEMON * plain, program, "worker", "--name", "w"]
        return [*command, "--endpoint", self.endpoint, "--data", data, "--slots", 8, *flags]

    def start_worker(self, *flags, **options):
        self.cluster.spawn("w", *self.worker_command(*flags, **options)).wait_for("slots=")
        eventually("the worker's features", self.features)

    def features(self):
        workers = self.api.ok("GET", "/workers").get("workers") or [{}]
        return workers[0].get("capabilities", {}).get("features")

    def submit(self, command, **fields):
        self.count += 1
        job = {"name": f"job{self.count}", "command": command, "directory": "/"} | fields
        self.api.ok(
            "POST", "/jobs", {key: value for key, value in job.items() if value is not None}
        )
        return self.execute(job["name"])

    def log(self, execution):
        lines = self.ctl("execution", "logs", execution, "-o", "json").stdout.splitlines()
        return "\n".join(json.loads(line).get("text", "") for line in lines)

    def printed(self, command, **fields):
        execution = self.submit(command, **fields)
        end = self.ended(execution)
        self.assertEqual(end["state"], "COMPLETED", end)
        return self.log(execution)


@unittest.skipUnless(os.path.exists("/dev/fuse"), "needs FUSE")
class Shares(Host):
    def setUp(self):
        super().setUp()
        # The share lies beside the worker's directory, where the worker looks for its neighbours.
        self.backing, self.share = self.folder / "backing", self.folder / "share"
        for name in "data/inner", "home/app", "handlers":
            (self.backing / name).mkdir(parents=True)
        write(self.backing, {"handlers/a.sh": "#!/bin/sh\n"})
        self.share.mkdir()
        server = "/usr/bin/python3", Path(__file__).with_name("share.py")
        self.cluster.spawn("share", *self.enter, *server, self.backing, self.share).wait_until(
            "the share is mounted",
            lambda: not subprocess.call([*self.enter, "test", "-d", self.share / "data"]),
        )

    def test_a_hung_share_delays_only_the_jobs_that_use_it(self):
        data = f"{self.share}/data"
        self.shell(f"mount -t tmpfs none {data}/inner")
        (self.folder / "link").symlink_to(data)
        self.start_worker("--handlers", self.share / "handlers")
        self.assertEqual(self.printed("pwd", directory=data), data)
        (self.backing / "down").touch()

        start, stuck = "before its program started", "stuck in the kernel"
        cases = [
            ("true", {"directory": data}, start),
            ("true", {"directory": None, "environment": {"HOME": data}}, start),
            ("true", {"shell": f"{data}/sh"}, start),
            (f"ls {data}", {}, stuck),
            (f"unshare --pid --fork sh -c 'ls {data}; true'", {}, stuck),
            (None, {"directory": None, "handler": "a.sh", "retries": 0}, ""),
        ]
        if "sandbox" in self.features():
            cases += [("true", {"isolation": "SANDBOX", "writablePaths": [data]}, start)]
        # Each attempt must reach the share before its timeout. A stuck process needs no grace period.
        limit = {"timeouts": {"attempt": "8s", "killGrace": "0.1s"}}
        hung = [self.submit(command, **fields, **limit) for command, fields, _ in cases]
        self.assertEqual(self.printed("echo done"), "done")
        for execution, (command, fields, warning) in zip(hung, cases, strict=True):
            with self.subTest(command=command, fields=fields):
                end = self.ended(execution)
                self.assertEqual(end["state"], "TIMEOUT", end)
                self.assertIn(warning, self.log(execution))
        # The processes that stay behind delay no later attempt, and are not blamed on it.
        self.assertEqual(self.printed("echo done"), "done")
        (self.backing / "down").unlink()
        self.assertEqual(self.printed("pwd", directory=data), data)
        self.printed(None, directory=None, handler="a.sh")

    def test_a_worker_that_fails_a_later_trial_hands_back_its_attempts_and_says_why(self):
        shell = shutil.copy("/bin/sh", self.folder / "sh")
        self.shell(f"mount --bind {shell} /bin/sh")
        self.start_worker("--worker-users", "daemon")
        shell.chmod(0o700)
        (self.backing / "down").touch()
        execution = self.submit("true", directory=f"{self.share}/data", retries=0)
        cause = "/bin/sh is not executable"
        eventually("the cause", lambda: cause in self.cluster.ctl("worker", "list"))
        for command in ["worker", "get", "w"], ["status"], ["doctor"]:
            self.assertIn(cause, self.cluster.ctl(*command, statuses=[0, 1]))
        eventually("the return", lambda: "0/8" in self.cluster.ctl("worker", "list"))
        shell.chmod(0o755)
        (self.backing / "down").unlink()
        self.assertEqual(self.ended(execution)["state"], "COMPLETED")
        self.assertNotIn(cause, self.cluster.ctl("worker", "list"))

    def test_a_worker_starts_while_its_users_home_hangs(self):
        passwd = self.folder / "passwd"
        passwd.write_text(f"daemon:x:1:1::{self.share}/data:/bin/sh\n")
        self.shell(f"mount --bind {passwd} /etc/passwd")
        (self.backing / "down").touch()
        self.start_worker(plain=True)
        self.assertEqual(self.printed("echo done"), "done")

    def test_a_job_reaches_what_its_user_reaches_and_root_does_not(self):
        self.start_worker("--worker-users", "nobody,root")
        app = f"{self.share}/home/app"
        self.assertEqual(self.printed("pwd", user="nobody", directory=app), app)
        home = {"directory": None, "environment": {"HOME": app}}
        self.assertEqual(self.printed("pwd", user="nobody", **home), app)
        refused = self.ended(self.submit("pwd", user="root", directory=app))
        self.assertIn("is not accessible to", refused["error"])
        if "sandbox" in self.features():
            self.printed(
                f"mkdir {app}/new", user="nobody", isolation="SANDBOX", writablePaths=[app]
            )
            self.assertTrue((self.backing / "home/app/new").is_dir())


class Programs(Host):
    def watchdog(self):
        server = shutil.copy(shutil.which("sleep"), self.folder / "server")
        daemon = self.cluster.spawn("server", *AS_DAEMON, server, 900)
        daemon.wait_until("it runs", lambda: os.readlink(f"/proc/{daemon.pid}/exe") == str(server))
        return f"/sbin/start-stop-daemon --start --test --oknodo --exec {server}"

    @unittest.skipIf(os.path.exists("/etc/ld.so.preload"), "preloaded libraries need large keepers")
    def test_the_keepers_of_a_real_worker_are_small(self):
        self.start_worker()
        maps = self.printed("cat /proc/$PPID/maps")
        self.assertIn("libc.so", maps)
        self.assertNotIn("libstdc++", maps)
        if os.path.realpath("/bin/sh").endswith("/dash"):
            (self.folder / "parent").write_text("cat /proc/$PPID/comm")
            self.assertEqual(self.printed(f"/bin/sh {self.folder}/parent"), "carillon-parent")

    def test_a_users_watchdog_sees_its_daemon(self):
        self.start_worker("--worker-users", "daemon")
        self.assertIn("already running", self.printed(self.watchdog(), user="daemon"))
        # Its parent belongs to root, and stays closed.
        self.assertEqual(self.printed("ls /proc/$PPID/root 2>/dev/null || echo no"), "no")

    def test_a_plain_worker_without_isolation_shows_the_daemon(self):
        self.start_worker("--worker-isolation", "none", plain=True)
        self.assertRegex(self.printed(self.watchdog()), r"^\S+ already running.$")

    def test_a_plain_worker_lets_ssh_work_and_explains_what_cannot(self):
        files = {"vendor/a b.conf": "Include ../../{0}/policy\n", "policy": "Port 2222\n"}
        write(self.folder, {name: text.format(self.folder) for name, text in files.items()})
        self.shell(f"""
            mount -t tmpfs -o mode=755 none /etc/ssh && mkdir /etc/ssh/ssh_config.d
            echo 'Include ssh_config.d/*.conf' >/etc/ssh/ssh_config
            echo '  include="{self.folder}/ven*/a b.conf"' >/etc/ssh/ssh_config.d/50-vendor.conf
            """)
        self.start_worker(plain=True)
        if "sandbox" not in self.features():
            self.skipTest("this host has no user namespaces")
        # With -G, ssh prints its settings and connects nowhere.
        self.assertIn("port 2222", self.printed("ssh -G localhost").splitlines())
        self.assertIn("start-stop-daemon cannot inspect processes", self.printed(self.watchdog()))

    def test_a_host_that_cannot_start_a_job_does_not_join(self):
        # Only root may run this shell, so the worker starts and its attempts do not.
        shell = shutil.copy("/bin/sh", self.folder / "sh")
        shell.chmod(0o700)
        self.shell(f"mount --bind {shell} /bin/sh")
        cause = "trial attempt failed.*/bin/sh is not executable"
        for check in [], ["--check"]:
            command = self.worker_command("--worker-users", "daemon", *check)
            self.assertRegex(self.cluster.run(*command, statuses=[69]).stderr, cause)
        self.assertIsNone(self.features())

        # A node stays a member, and takes jobs once they can run.
        self.node.stop()
        self.node.prefix = self.enter
        self.node.start("--workers", 1, "--worker-users", "daemon").wait_for("trial attempt failed")
        self.cluster.start()
        execution = self.submit("true")
        self.assertIsNone(self.features())
        self.assertRegex(self.cluster.ctl("doctor", statuses=[1]), cause)
        self.assertRegex(self.cluster.ctl("status"), cause)
        shell.chmod(0o755)
        self.assertEqual(self.ended(execution)["state"], "COMPLETED")
        self.assertNotRegex(self.cluster.ctl("doctor", statuses=[0, 1]), cause)
