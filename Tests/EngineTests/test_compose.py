"""The cluster of compose.yaml, operated as docs/operate/containers.md describes."""

import os
import shutil
import threading
from concurrent.futures import ThreadPoolExecutor

from containers import EXAMPLE, SEARCH_FOR_KEYS, Cluster, DockerTest
from engines import BOX, IMAGE, new_directory, output, run, until

NODES = ["n1", "n2", "n3"]
PKI = "/var/lib/carillon/data/pki"


class Compose(DockerTest):
    def setUp(self):
        self.directory = new_directory() / "container"
        shutil.copytree(BOX / "container", self.directory, copy_function=os.link)
        self.addCleanup(run, "docker", "tag", IMAGE, "carillon:local")
        self.addCleanup(self.compose, "down", "--volumes", "--timeout=0")
        self.authority = self.directory / "authority.pem"
        self.cluster = self.through("localhost:7601,localhost:7602,localhost:7603")

    def through(self, endpoints):
        variables = [f"CARILLON_ENDPOINTS={endpoints}", f"CARILLON_TLS_AUTHORITY={self.authority}"]
        return Cluster("env", f"HOME={self.directory}", *variables, "clusterctl")

    def compose(self, *arguments, **options):
        return run("docker", "compose", *arguments, cwd=self.directory, **options)

    def up(self):
        self.compose("up", "--build", "--wait")
        self.compose("cp", "n1:/etc/carillon/tls/authority.pem", ".")
        self.assertTrue(
            self.authority.stat().st_mode & 0o004, "a worker's container cannot read the copy"
        )
        if not (self.directory / ".config").exists():
            anonymous = self.cluster.control("job", "list", check=False)
            self.assertEqual(anonymous.returncode, 77, anonymous.stderr)
            grant = "exec -T n1 clusterctl access grant alice admin -o name".split()
            self.cluster.control("login", input=self.compose(*grant).stdout)
        self.cluster.control("member", "list", "--wait-voters", "3", "--timeout", "60s")

    def is_updated(self, node):
        return "UPDATED=yes" in self.compose("exec", node, "env").stdout

    def foundings(self):
        return self.compose("logs").stdout.count("founded a new cluster")

    def test_no_job_can_read_a_token_or_a_key(self):
        self.up()
        self.assertEqual(self.cluster.run_command(SEARCH_FOR_KEYS), "7600 found: /tmp/planted\n")
        key = self.compose("exec", "n1", "cat", f"{PKI}/recovery.key").stdout
        self.assertRegex(key, r"clr_[0-9a-f]{64}")

        self.cluster.control("secret", "set", "word", input="sesame-1234")
        self.cluster.control("leader", "transfer", "n3")
        self.cluster.control("access", "revoke", "container-workers")
        self.compose("exec", "n1", "sh", "-c", "rm ~/.config/carillon/logins.json")
        self.compose("up", "token")
        self.compose("restart", "--no-deps", "worker")
        self.cluster.run_command('test "$WORD" = sesame-1234', "--secret", "word=WORD")
        self.compose("exec", "n1", "clusterctl", "access", "tokens")

    def test_a_failover_does_not_disturb_a_running_job(self):
        run("docker", "rmi", "carillon:local")
        self.compose("create")
        self.up()
        self.assertEqual(len(self.cluster.names("worker")), 2)
        self.compose("exec", "n1", "clusterctl", "module", "apply", EXAMPLE)
        for port in 7681, 7682, 7683:
            run("curl", "--fail", "--cacert", self.authority, f"https://localhost:{port}/")

        self.cluster.control("leader", "transfer", "n3")
        self.through("localhost:7601").run_command("true")
        job = self.cluster.start("echo begun; sleep 15")
        self.cluster.await_log(job, "begun")
        self.compose("kill", "n3")
        self.cluster.run_command("true")
        self.assertEqual(self.cluster.outcomes(job), ["COMPLETED"])

        authority = self.authority.read_text()
        self.compose("down")
        self.up()
        self.assertEqual(self.authority.read_text(), authority)
        self.assertEqual(self.foundings(), 0)
        self.assertIn(
            "412 machines", self.cluster.control("run", "sync-inventory", "--wait").stdout
        )

    def test_an_update_loses_no_write_and_interrupts_no_job(self):
        self.up()
        old_workers = self.cluster.names("worker")
        self.cluster.control("job", "create", "load", "--command", "true", "--retries", "0")

        dockerfile = self.directory / "Dockerfile"
        text = dockerfile.read_text()
        # The file is a hard link to the box's own.
        dockerfile.unlink()
        dockerfile.write_text(text + "ENV UPDATED=yes\n")
        self.compose("build")
        is_over = threading.Event()

        def write():
            written = []
            while not is_over.wait(0.3):
                written.append(self.cluster.control("run", "load", "-o", "name").stdout.strip())
            return written

        with ThreadPoolExecutor() as pool:
            writer = pool.submit(write)
            try:
                for node in NODES:
                    self.compose("up", "--wait", node)
                    updated = [name for name in NODES if self.is_updated(name)]
                    self.assertEqual(updated, NODES[: NODES.index(node) + 1])
                self.compose("up", "token")
                # This outlasts both a worker's default drain and Docker's default timeout.
                long_job = self.cluster.start("echo begun; sleep 35")
                self.cluster.await_log(long_job, "begun")
                old = self.compose("ps", "--quiet", "worker").stdout.split()
                self.compose("up", "--wait", "--no-recreate", "--scale=worker=4", "worker")
                new_workers = set(self.cluster.names("worker")) - set(old_workers)
                run("docker", "stop", *old)
                run("docker", "rm", "--volumes", *old)
            finally:
                is_over.set()
        self.assertGreater(len(writer.result()), 10)
        for identifier in [long_job, *writer.result()]:
            self.assertEqual(self.cluster.outcomes(identifier), ["COMPLETED"])
        containers = self.compose("ps", "--quiet").stdout.split()
        # This stands for a pruned build cache, after which a build would give another image.
        dockerfile.write_text(text + "ENV UPDATED=again\n")
        self.compose("up", "--wait")
        self.assertCountEqual(self.compose("ps", "--quiet").stdout.split(), containers)
        hosts = self.cluster.records("host", "list")
        self.assertEqual([host["state"] for host in hosts], ["ONLINE", "ONLINE"])
        self.assertEqual({host["name"] for host in hosts}, new_workers)

    def test_the_founder_creates_no_second_cluster_after_losing_its_volume(self):
        self.up()
        self.cluster.control("secret", "set", "word", input="sesame-1234")
        self.cluster.control("job", "create", "kept", "--command", "true")
        # This is the worst moment, because no node can tell the founder that a cluster exists.
        self.compose("kill", *NODES)
        self.compose("rm", "--force", "n1", "token")
        run("docker", "volume", "rm", "carillon_n1")
        self.compose("up", "--detach", "--no-deps", "n1")
        until("the founder waits", lambda: "before founding" in self.compose("logs", "n1").stdout)
        self.compose("stop", "n1")
        container = output("docker", "compose", "ps", "--all", "-q", "n1", cwd=self.directory)
        self.assertEqual(output("docker", "inspect", "-f", "{{.State.ExitCode}}", container), "0")

        self.up()
        self.assertEqual(self.foundings(), 0)
        self.assertEqual(self.through("localhost:7601").names("job"), ["kept"])
        # The founder must drop the keys that it had made for the cluster that it did not create.
        self.assertNotIn("recovery.key", self.compose("exec", "n1", "ls", PKI).stdout)
        self.cluster.control("leader", "transfer", "n1")
        self.cluster.run_command('test "$WORD" = sesame-1234', "--secret", "word=WORD")
