"""A cluster with the defaults of clusterd, and machines that have nothing but a join command."""

import base64
import glob
import json
import re
import shlex
import subprocess
import unittest

from nodes import BIN, HOST, Cluster, eventually, free_port


def openssl(*words, given=b""):
    command = ["openssl", *map(str, words)]
    return subprocess.run(command, input=given, capture_output=True, check=True).stdout


def new_key():
    """Returns a private key in PEM format, and its SubjectPublicKeyInfo in Base64."""
    key = openssl("ecparam", "-name", "prime256v1", "-genkey", "-noout")
    return key, base64.b64encode(openssl("pkey", "-pubout", "-outform", "der", given=key)).decode()


def signed(pki, name, is_node=True):
    """Returns a new key and its certificate, as anybody could make who has the CA's key in `pki`."""
    key, _ = new_key()
    (pki / "signed.key").write_bytes(key)
    mark = "-addext", f"subjectAltName=URI:urn:carillon:node:{name},IP:{HOST}"
    return key, openssl(
        *("req", "-x509", "-key", pki / "signed.key", "-subj", f"/CN={name}"),
        *("-CA", pki / "authority.pem", "-CAkey", pki / "authority.key", *mark * is_node),
        *("-addext", "basicConstraints=CA:FALSE"),
        *("-addext", "extendedKeyUsage=clientAuth" + ",serverAuth" * is_node),
    )


class Case(unittest.TestCase):
    maxDiff = None
    #: A command that runs the programs of joining machines.
    prefix = ()

    def found(self, size=1, *flags, **options):
        return self.prepare(size, *flags, **options).start()

    def prepare(self, size=1, *flags, secure=True, fakes_time=False, **options):
        """Returns a cluster that has not started. With `fakes_time`, its machines follow `set_clock`."""
        self.cluster = self.enterContext(Cluster(size, *flags, secure=secure, **options))
        self.ctl, self.folder = self.cluster.ctl, self.cluster.directory
        self.addCleanup(self.assert_no_secret_is_logged)
        if fakes_time:
            self.set_clock("+0")
            # libfaketime hides the arguments of the first program that loads it, hence the second `env`.
            library = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0]
            self.prefix = "env", f"LD_PRELOAD={library}", "env"
            for node in self.cluster.nodes.values():
                node.prefix = self.prefix
            self.cluster.environment |= {
                "FAKETIME_TIMESTAMP_FILE": str(self.folder / "clock"),
                "FAKETIME_CACHE_DURATION": "1",
                "FAKETIME_DONT_FAKE_MONOTONIC": "1",
                "FAKETIME_FORCE_MONOTONIC_FIX": "0",
                "CARILLON_CLOCK_GUARD": "false",
            }
        return self.cluster

    def set_clock(self, offset):
        (self.folder / "next-clock").write_text(offset)
        (self.folder / "next-clock").replace(self.folder / "clock")

    def assert_no_secret_is_logged(self):
        for process in self.cluster.processes:
            self.assertNotRegex(process.log.read_text(), r"cl_\w{33}|clr_\w{64}|PRIVATE KEY")

    def objects(self, *arguments):
        return [json.loads(line) for line in self.ctl(*arguments, "-o", "json").splitlines()]

    def refusal(self, *arguments, **options):
        done = self.cluster.run(BIN / "clusterctl", *arguments, statuses=range(1, 79), **options)
        return done.stderr

    def findings(self, check):
        """Returns the verdicts of doctor with their texts, by node. The cluster's own has the key ''."""
        rows = map(json.loads, self.ctl("doctor", "-o", "json", statuses=None).splitlines())
        return {
            row.get("node", ""): f"{row['verdict']}: {row['finding']}: {row.get('remedy', '')}"
            for row in rows
            if row["check"] == check
        }

    def await_finding(self, check, pattern, node=""):
        seen = []

        def matches():
            seen.append(self.findings(check))
            return re.search(pattern, seen[-1].get(node, ""))

        try:
            eventually(f"'{pattern}' in the check '{check}'", matches, 60)
        except AssertionError as error:
            self.fail(f"{error}; doctor says {seen[-1]}")

    def as_user(self, home, *arguments, **options):
        """Runs clusterctl with the logins in another home, and returns the finished process."""
        (self.folder / home).mkdir(exist_ok=True)
        variables = f"HOME={self.folder / home}", f"XDG_CONFIG_HOME={self.folder / home}"
        command = "env", *variables, BIN / "clusterctl", *arguments
        return self.cluster.run(*command, **options)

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
