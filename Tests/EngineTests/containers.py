"""Containers and clusters for the tests of Docker."""

import json
import re
import unittest
import uuid

from engines import IMAGE, output, run, until

EXAMPLE = "/usr/share/carillon/examples/datacenter"
LOCKED_DOWN = ["--read-only", "--cap-drop=ALL", "--security-opt=no-new-privileges"]
# A job that prints its user ID, and the readable files with a token or a key. It plants one, so that it can fail.
SEARCH_FOR_KEYS = """
    printf 'cl_%033d' 0 > /tmp/planted
    files=$(find /etc/carillon /var/lib/carillon /root /tmp -type f 2>/dev/null || true)
    # Some directories can be entered, but not listed.
    known=$(echo /var/lib/carillon/pki/ca/key.pem /var/lib/carillon/pki/worker.token \\
      /var/lib/carillon/data/pki/recovery.key /var/lib/carillon/home/.config/carillon/logins.json)
    pattern='cl_[a-z0-9]{30}|clr_[0-9a-f]{64}|PRIVATE[ ]KEY'
    echo "$(id -u) found:" $(grep -slaE "$pattern" $files $known /proc/[0-9]*/environ /proc/[0-9]*/cmdline)
"""


class Container:
    """A detached container, which is removed when the test ends."""

    def __init__(self, test, *command, options=(), image=IMAGE):
        self.name = f"test-{uuid.uuid4().hex[:8]}"
        add_cleanup = test.addClassCleanup if isinstance(test, type) else test.addCleanup
        add_cleanup(self.remove)
        run("docker", "run", "--detach", "--name", self.name, *options, image, *command)

    def remove(self):
        run("docker", "rm", "--force", "--volumes", self.name, check=False)

    def inspect(self):
        return json.loads(output("docker", "inspect", self.name))[0]

    @property
    def address(self):
        return self.inspect()["NetworkSettings"]["IPAddress"]

    @property
    def log(self):
        done = run("docker", "logs", self.name)
        return done.stdout + done.stderr

    def exec(self, *command, **options):
        return run("docker", "exec", "--interactive", self.name, *command, **options)

    def await_health(self, wanted="healthy"):
        def has_it():
            state = self.inspect()["State"]
            if not state["Running"]:
                raise RuntimeError(f"the container exited with {state['ExitCode']}:\n{self.log}")
            return state["Health"]["Status"] == wanted

        until(f"the container is {wanted}", has_it)
        return self


class Cluster:
    """Calls a cluster through a command that runs clusterctl."""

    def __init__(self, *clusterctl):
        self.clusterctl = clusterctl

    def control(self, *arguments, **options):
        return run(*self.clusterctl, *arguments, **options)

    def records(self, *arguments):
        lines = self.control(*arguments, "-o", "json").stdout.splitlines()
        return [json.loads(line) for line in lines]

    def names(self, kind):
        return sorted(record["name"] for record in self.records(kind, "list"))

    def start(self, command, *flags):
        """Runs the command as a new job without retries, and returns the execution's ID."""
        job = f"job-{uuid.uuid4().hex[:8]}"
        self.control("job", "create", job, "--command", command, "--retries", "0", *flags)
        return self.control("run", job, "-o", "name").stdout.strip()

    def execution(self, identifier):
        return self.records("execution", "get", identifier)[0]

    def log(self, identifier):
        stamped = self.control("execution", "logs", identifier).stdout
        return re.sub(r"(?m)^ +[0-9:.]{12}  ", "", stamped)

    def await_log(self, identifier, text):
        until(f"the job prints '{text}'", lambda: text in self.log(identifier))

    def await_end(self, identifier):
        def ended():
            execution = self.execution(identifier)
            return "endTime" in execution and execution

        return until("the execution ends", ended)

    def run_command(self, command, *flags):
        """Runs the command as a job that must complete, and returns its log."""
        identifier = self.start(command, *flags)
        execution, log = self.await_end(identifier), self.log(identifier)
        assert execution["state"] == "COMPLETED", f"{execution}\n{log}"
        return log

    def outcomes(self, identifier):
        """Waits for the execution's end, and returns the outcome of each attempt."""
        return [attempt["outcome"] for attempt in self.await_end(identifier)["attempts"]]


def inside(container):
    """Returns the cluster as clusterctl in the container sees it."""
    return Cluster("docker", "exec", "--interactive", container.name, "clusterctl")


class DockerTest(unittest.TestCase):
    maxDiff = None

    def new_volume(self):
        name = output("docker", "volume", "create")
        self.addCleanup(run, "docker", "volume", "rm", name)
        return name
