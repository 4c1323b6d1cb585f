"""Workers in containers, which join a single node that has access control."""

import subprocess

from containers import LOCKED_DOWN, Container, DockerTest, inside
from engines import ADDRESS, IMAGE, new_directory, output, run, until

# Reads everything that /proc shows of every process, for long enough to meet many health checks.
# It prints the processes that hold a token, and the number of health checks that it has seen.
SEARCH = r"""#!/usr/bin/python3
import glob, os, re, time
holders, checks, end = set(), set(), time.monotonic() + 8
while time.monotonic() < end:
    for process in glob.glob("/proc/[0-9]*"):
        try:
            command = open(process + "/cmdline", "rb").read()
            if b"carillon-probe" in command:
                checks.add(process)
            text = command + open(process + "/environ", "rb").read()
            if process == "/proc/1":
                text += os.read(os.open(process + "/fd/0", os.O_NONBLOCK), 4096)
        except OSError:
            continue
        if re.search(b"cl_[a-z0-9]{30}", text):
            holders.add(command)
print("checks:", len(checks), "holders:", sorted(holders))
"""


class Workers(DockerTest):
    @classmethod
    def setUpClass(cls):
        options = [f"--publish={ADDRESS}:17600:7600", f"--env=CARILLON_ADVERTISE={ADDRESS}:17600"]
        cls.node = Container(cls, "single-node", options=[*options, "--env=CARILLON_WORKERS=0"])
        cls.cluster = inside(cls.node.await_health())
        cls.token = output(*cls.cluster.clusterctl, "access", "grant", "w", "worker", "-o", "name")
        cls.authority = new_directory() / "authority.pem"
        run("docker", "cp", f"{cls.node.name}:/var/lib/carillon/pki/authority.pem", cls.authority)

    def start(self, *arguments, options=()):
        usual = [
            f"--env=CARILLON_ENDPOINTS={ADDRESS}:17600",
            f"--env=CARILLON_TOKEN={self.token}",
            "--env=CARILLON_TLS_AUTHORITY=/etc/carillon/tls/authority.pem",
            f"--volume={self.authority}:/etc/carillon/tls/authority.pem:ro",
            "--health-interval=200ms",
            "--stop-timeout=-1",
        ]
        worker = Container(self, "worker", *arguments, options=[*usual, *options])
        self.addCleanup(self.stop, worker)
        return worker

    def stop(self, worker):
        run("docker", "stop", worker.name)
        return worker.inspect()["State"]["ExitCode"]

    def test_no_process_that_a_job_can_inspect_holds_the_token(self):
        for options in [], LOCKED_DOWN:
            with self.subTest(options):
                worker = self.start(options=options).await_health()
                session = ["docker", "exec", worker.name, "carillon-exec", "sleep", "10"]
                with subprocess.Popen(session):
                    found = self.cluster.run_command(SEARCH)
                identity = worker.exec("carillon-exec", "id", "--groups").stdout
                self.stop(worker)
                self.assertRegex(found, r"checks: \d\d+ holders: \[\]")
                self.assertEqual(identity, "7600\n")
                self.assertNotIn("CARILLON_TOKEN", worker.log)
                self.assertNotIn(self.token, worker.log)

    def test_the_protection_begins_with_the_first_instruction(self):
        # The search above can miss a short exposure, so this gives env's permissions to sleep.
        recipe = f"""FROM {IMAGE}
            USER 0
            RUN cd /usr/local/libexec/carillon && cp /bin/sleep . && \\
              chown --reference=env sleep && chmod --reference=env sleep
            USER 7600:7600"""
        run("docker", "build", "--tag=sleeper", "-", input=recipe)
        read = "for p in /proc/[0-9]*; do ! grep -qzx 600 $p/cmdline || cat $p/environ; done 2>&1"
        for options in [], LOCKED_DOWN:
            with self.subTest(options):
                options = ["--entrypoint=sleep", *options]
                box = Container(self, "infinity", options=options, image="sleeper")
                sleep = ["/usr/local/libexec/carillon/sleep", "600"]
                run("docker", "exec", "--detach", box.name, *sleep)
                seen = until("it runs", lambda b=box: b.exec("sh", "-c", read, check=False).stdout)
                self.assertRegex(seen, r"\Acat: \S+ Permission denied\n\Z")

    def test_health_checks_that_cannot_be_protected_are_reported(self):
        worker = self.start(options=["--security-opt=no-new-privileges"]).await_health()
        self.assertIn("add --cap-drop ALL", worker.log)

    def test_an_init_process_that_holds_the_token_is_reported(self):
        worker = self.start(options=["--init"]).await_health()
        self.assertIn("jobs can read CARILLON_TOKEN", worker.log)
        self.assertIn("docker-init", self.cluster.run_command(SEARCH))

    def test_jobs_get_the_containers_variables_unless_some_are_listed(self):
        options = ["--env=TZ=Asia/Tokyo", "--env=PATH=/opt/bin:/usr/local/bin:/usr/bin:/bin"]
        for flags, zone in ([], "Asia/Tokyo"), (["--worker-environment=PATH"], ""):
            worker = self.start(*flags, options=options).await_health()
            seen = self.cluster.run_command('echo "$TZ ${PATH%%:*} $CARILLON_ENDPOINTS."; env')
            self.stop(worker)
            self.assertEqual(seen.splitlines()[0], f"{zone} /opt/bin .")
            self.assertNotIn(self.token, seen)

    def test_the_token_survives_a_restart(self):
        worker = self.start().await_health()
        run("docker", "restart", worker.name)
        worker.await_health()
        self.cluster.run_command("true")

    def test_a_worker_is_healthy_only_while_it_has_a_session(self):
        options = ["--health-start-period=1ms", f"--env=CARILLON_ENDPOINTS={ADDRESS}:17601"]
        worker = self.start(options=options)
        until("the worker lives", lambda: worker.exec("carillon-probe", "/livez"))
        worker.await_health("unhealthy")
        self.assertIn("no session", worker.exec("carillon-probe", "/readyz", check=False).stdout)
        self.start("--probes", "0.0.0.0:9000").await_health()

    def test_workers_and_a_node_can_share_the_hosts_network(self):
        shared = ["--network=host"]
        node = Container(self, "dev", "--listen=127.0.0.1:17610", options=shared).await_health()
        self.start("--name=first", options=shared).await_health()
        self.start("--name=second", options=shared).await_health()
        lost = [*shared, "--health-start-period=1ms", f"--env=CARILLON_ENDPOINTS={ADDRESS}:17601"]
        third = self.start("--name=third", options=lost)
        until("the worker lives", lambda: third.exec("carillon-probe", "/livez"))
        self.assertEqual(third.exec("carillon-probe", "/readyz", check=False).returncode, 1)
        node.exec("carillon-probe", "/readyz")

    def test_a_stopping_worker_finishes_its_job_and_leaves_no_host(self):
        worker = self.start("--drain=600").await_health()
        # This outlasts both the default drain and Docker's default timeout.
        job = self.cluster.start("echo begun; sleep 35")
        self.cluster.await_log(job, "begun")
        self.assertEqual(self.stop(worker), 0)
        self.assertEqual(self.cluster.outcomes(job), ["COMPLETED"])
        self.assertEqual(self.cluster.names("host"), [])

    def test_a_job_that_outlasts_the_drain_moves_to_another_worker(self):
        worker = self.start("--drain=1").await_health()
        job = self.cluster.start('echo begun; [ "$CARILLON_ATTEMPT" != 1 ] || sleep 600')
        self.cluster.await_log(job, "begun")
        self.assertEqual(self.stop(worker), 0)
        self.start()
        self.assertEqual(self.cluster.outcomes(job)[1:], ["COMPLETED"])

    def test_a_killed_worker_leaves_no_host(self):
        run("docker", "kill", self.start().await_health().name)
        until("the host disappears", lambda: not self.cluster.names("host"))

    def test_a_named_host_stays_listed(self):
        self.addCleanup(self.cluster.control, "host", "forget", "db1")
        self.stop(self.start("--label", "host=db1").await_health())
        (host,) = self.cluster.records("host", "list")
        self.assertEqual((host["name"], host["state"]), ("db1", "AWAY"))
