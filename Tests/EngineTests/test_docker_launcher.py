"""Jobs that the launcher `docker` runs in containers.

The tests restart dockerd, so they use one of their own, in a separate network namespace.
"""

import json
import os
import signal
import subprocess
from pathlib import Path

from containers import Cluster, DockerTest
from engines import BOX, BUSYBOX, REPOSITORY, new_directory, output, run, until

ENDPOINT = "127.0.0.1:17620"
# The first attempt waits to be disturbed, and any later one completes.
FIRST_WAITS = 'echo begun; [ "$CARILLON_ATTEMPT" != 1 ] || sleep 600'


def end(process):
    process.terminate()
    process.wait(60)


class DockerLauncher(DockerTest):
    @classmethod
    def setUpClass(cls):
        cls.directory = new_directory()
        cls.log = cls.enterClassContext((cls.directory / "log").open("w"))
        cls.host = f"unix://{cls.directory}/docker.sock"
        cls.start_dockerd()
        cls.addClassCleanup(lambda: end(cls.dockerd))
        run("sh", "-c", f'docker save {BUSYBOX} | docker --host "$0" load', cls.host)

        key = cls.directory / "secret.key"
        run("clusterctl", "secret", "key", "new", key)
        flags = [f"--listen={ENDPOINT}", f"--data={cls.directory}/node", f"--key-file={key}"]
        flags += ["--worker-environment=PATH,DOCKER_HOST"]
        flags += [f"--worker-launchers={REPOSITORY}/cluster/launchers"]
        environment = {**os.environ, "DOCKER_HOST": cls.host, "CARILLON_INSECURE": "true"}
        node = subprocess.Popen(["clusterd", "dev", *flags], env=environment, stderr=cls.log)
        cls.addClassCleanup(end, node)
        cls.cluster = Cluster("env", f"CARILLON_ENDPOINTS={ENDPOINT}", "clusterctl")
        until("the worker is there", lambda: cls.cluster.names("worker"))

    @classmethod
    def start_dockerd(cls):
        settings = {
            "hosts": [cls.host],
            "data-root": f"{cls.directory}/docker",
            "exec-root": f"/run/{cls.directory.name}",
            "pidfile": f"/run/{cls.directory.name}.pid",
            "containerd-namespace": "launcher-tests",
            "containerd-plugins-namespace": "launcher-tests-plugins",
        }
        file = cls.directory / "dockerd.json"
        file.write_text(json.dumps(json.loads((BOX / "dockerd.json").read_text()) | settings))
        command = ["unshare", "--net", "dockerd", f"--config-file={file}", "--bridge=none"]
        cls.dockerd = subprocess.Popen(command, stdout=cls.log, stderr=cls.log)
        until("dockerd answers", lambda: cls.docker("version"))

    @classmethod
    def docker(cls, *arguments, **options):
        return output("docker", "--host", cls.host, *arguments, **options)

    def tearDown(self):
        until("no container is left", lambda: not self.docker("ps", "--all", "--quiet"), 30)

    def start(self, command, *flags, image=BUSYBOX):
        return self.cluster.start(command, "--via", "docker", "--with", f"image={image}", *flags)

    def start_waiting(self, *flags):
        job = self.start(FIRST_WAITS, *flags)
        self.cluster.await_log(job, "begun")
        return job

    def assert_interrupted_and_repeated(self, job):
        attempts = self.cluster.await_end(job)["attempts"]
        self.assertEqual([attempts[0]["outcome"], attempts[-1]["outcome"]], ["LOST", "COMPLETED"])
        self.assertIn("INTERRUPTED", json.dumps(attempts[0]))
        self.assertNotIn(".sh: line", json.dumps(attempts) + self.cluster.log(job))

    def test_the_result_and_the_exit_code_arrive(self):
        execution = self.cluster.await_end(self.start("""test ! -e /usr && echo '[7]' >&3"""))
        self.assertEqual(execution["result"], [7])
        (attempt,) = self.cluster.await_end(self.start("exit 7"))["attempts"]
        self.assertEqual((attempt["outcome"], attempt["exitCode"]), ("FAILED", 7))

    def test_a_secret_is_masked_and_docker_does_not_store_it(self):
        secret = "a-very-secret-value"
        self.cluster.control("secret", "set", "word", input=secret)
        job = self.start('echo "length ${#WORD}: $WORD."; sleep 600', "--secret", "word=WORD")
        self.cluster.await_log(job, f"length {len(secret)}")
        self.assertNotIn(secret, self.docker("inspect", self.docker("ps", "--quiet")))
        self.cluster.control("execution", "cancel", job)
        self.cluster.await_end(job)
        self.assertNotIn(secret, self.cluster.log(job))

    def test_a_cancelled_execution_ends_only_after_its_container(self):
        job = self.start_waiting()
        self.cluster.control("execution", "cancel", job)
        self.assertEqual(self.cluster.await_end(job)["state"], "CANCELLED")
        self.assertEqual(self.docker("ps", "--quiet"), "")

    def test_the_memory_limit_is_enforced_and_named(self):
        job = self.start("tail /dev/zero", "--with", "memory=16m", "--on-lost", "fail")
        self.assertEqual(self.cluster.outcomes(job), ["MEMORY"])

    def test_a_missing_image_never_starts(self):
        job = self.start("true", "--with", "pull=never", image="localhost/missing:1")
        (attempt,) = self.cluster.await_end(job)["attempts"]
        self.assertRegex(json.dumps(attempt), "NOT_STARTED")
        self.assertRegex(json.dumps(attempt), "No such image")

    def test_a_container_that_is_stopped_from_outside_is_interrupted(self):
        for verb in "stop", "kill":
            with self.subTest(verb):
                job = self.start_waiting()
                self.docker(verb, self.docker("ps", "--quiet"))
                self.assert_interrupted_and_repeated(job)

    def test_a_restart_of_dockerd_is_an_interruption(self):
        job = self.start_waiting()
        end(self.dockerd)
        self.start_dockerd()
        self.assert_interrupted_and_repeated(job)

    def test_a_killed_client_is_an_interruption(self):
        job = self.start_waiting()
        name = self.docker("ps", "--format", "{{.Names}}")
        client = int(output("pgrep", "--full", f"^docker run --name {name} "))
        self.assertIn(self.host, Path(f"/proc/{client}/environ").read_text())
        os.kill(client, signal.SIGKILL)
        self.assert_interrupted_and_repeated(job)

    def test_a_health_check_of_the_image_is_not_taken_for_a_leftover(self):
        check = "HEALTHCHECK --interval=100ms --timeout=60s CMD sleep 50; true"
        self.docker("build", "--tag=checked", "-", input=f"FROM {BUSYBOX}\n{check}\n")
        job = self.start("sleep 2; echo done", image="checked")
        self.assertEqual(self.cluster.outcomes(job), ["COMPLETED"])
        self.assertEqual(self.cluster.log(job), "done\n")
