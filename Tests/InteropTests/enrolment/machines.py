"""A cluster with the defaults of clusterd, and machines that have nothing but a join command."""

import json
import re
import shlex
import unittest

from nodes import BIN, HOST, Cluster, eventually, free_port


class Case(unittest.TestCase):
    #: A command that runs the programs of joining machines.
    prefix = ()

    def found(self, size=1, *flags, **options):
        self.cluster = self.enterContext(Cluster(size, *flags, secure=True, **options)).start()
        self.ctl, self.folder = self.cluster.ctl, self.cluster.directory
        self.addCleanup(self.assert_no_secret_is_logged)
        return self.cluster

    def assert_no_secret_is_logged(self):
        for process in self.cluster.processes:
            self.assertNotRegex(process.log.read_text(), r"cl_\w{33}|PRIVATE KEY")

    def objects(self, *arguments):
        return [json.loads(line) for line in self.ctl(*arguments, "-o", "json").splitlines()]

    def refusal(self, *arguments, **options):
        done = self.cluster.run(BIN / "clusterctl", *arguments, statuses=range(1, 79), **options)
        return done.stderr

    def members(self):
        return {one["name"]: one for one in self.objects("status")[0]["members"]}

    def machine(self, name, command, *flags):
        """Runs a join command on a machine with a home of its own, and thus without a login."""
        home = self.folder / f"home-{name}"
        home.mkdir(exist_ok=True)
        first, rest = command.split("\n", 1)
        first = first.replace(" <<", f" {shlex.join(map(str, flags))} <<")
        (home / "join").write_text(f"exec {shlex.join(self.prefix)} {BIN}/{first}\n{rest}")
        return self.cluster.spawn(name, "sh", home / "join", environment={"HOME": str(home)})

    def data(self, machine):
        return next((self.folder / f"home-{machine}/.local/state").iterdir())

    def node_command(self, name, *flags):
        address = f"{HOST}:{free_port()}"
        return self.ctl("member", "join-command", name, "--foreground", "--listen", address, *flags)

    def voter(self, machine, name, *flags):
        """Joins a node, and waits until it is the member with that name."""
        command = self.node_command(name, *flags)
        address, node = re.search(r"--listen (\S+)", command)[1], self.machine(machine, command)

        def votes():
            named = [one for one in self.objects("status")[0]["members"] if one["name"] == name]
            return [(one["address"], one.get("voter")) for one in named] == [(address, True)]

        node.wait_until(f"{name} votes", votes, 90)
        node.address = address
        return node

    def worker(self, machine, name, *flags):
        process = self.machine(machine, self.ctl("worker", "join-command", name, *flags))
        process.wait_until(f"{name} connects", lambda: name in self.workers())
        return process

    def workers(self):
        return self.ctl("worker", "list", "-o", "name").split()

    def assert_runs(self, *flags):
        eventually(
            "a command runs",
            lambda: (
                self.cluster._ask("run", *flags, "--timeout", "20s", "--", "true").returncode == 0
            ),
            90,
        )

    def assert_fails(self, process, reason):
        status, output = process.wait(90)
        self.assertEqual(status, 78, output)
        self.assertRegex(output, reason)
