"""A cluster with access control that teams share, used through clusterctl."""

import functools
import json
import os
import re
import secrets
import shlex
import unittest

from nodes import BIN, Cluster, eventually
from provider import Provider

FAILED, INVALID, MISSING, DENIED = 1, 65, 66, 77


class Person:
    """Runs clusterctl with one token."""

    def __init__(self, cluster, token):
        self.cluster, self.token = cluster, token

    def run(self, line, *more, status=0, stdin=""):
        command = BIN / "clusterctl", *shlex.split(line), *more
        return self.cluster.run(*command, token=self.token, statuses=[status], stdin=stdin)

    def __call__(self, line, *more, **options):
        """Returns the standard output, followed by the standard error."""
        done = self.run(line, *more, **options)
        return done.stdout + done.stderr

    def names(self, line):
        return self.run(line, "-o", "name").stdout.split()

    def records(self, line):
        return [json.loads(one) for one in self.run(line, "-o", "json").stdout.splitlines()]

    def get(self, line):
        [record] = self.records(line)
        return record

    def start(self, line):
        [execution] = self.names(f"run {line}")
        return execution

    def ended(self, execution):
        def probe():
            found = self.get(f"execution get {execution}")
            return "endTime" in found and found

        return eventually(f"the end of {execution}", probe, 60)

    def deploy(self, module, jobs=(), listeners=(), files=None, status=0):
        capabilities = {"jobs": {"handlers": list(jobs)}, "events": {"listeners": list(listeners)}}
        manifest = json.dumps({"name": module, "capabilities": capabilities})
        folder = self.cluster.write({"module.json": manifest, **(files or {})})
        return self("module apply --timeout 60s", folder, status=status)


class Company(Cluster):
    """One node, whose own worker is on a host that belongs to no team."""

    def __init__(self):
        super().__init__(1, "--workers", 4, console=True, key=True)
        self.environment["PATH"] = f"{BIN}:{os.environ['PATH']}"
        self.start()
        self.port = self.nodes["n1"].console_port
        self.admin = Person(self, re.search(r"cl_\w+", self.ctl("access", "enable"))[0])

    def person(self, name):
        return Person(self, re.search(r"cl_\w+", self.admin("access create-token", name))[0])

    def grant(self, line):
        return Person(self, *self.admin.names(f"access grant {line}"))

    def sign_in(self, provider, name, group):
        """Logs in with an ID token, and takes the token from the saved login."""
        jwt = provider.token(sub=name, email=f"{name}@example.org", groups=[group])
        home = self.write({"jwt": jwt})
        login = BIN / "clusterctl", "login", self.endpoints, "--jwt-file", home / "jwt"
        self.run("env", f"HOME={home}", f"XDG_CONFIG_HOME={home}", *login)
        return Person(self, self.run("grep", "-rohE", r"cl_\w{33}", home).stdout.strip())

    def join(self, host, flags=""):
        """Starts a worker with the command that `worker join-command` prints."""
        line = f"worker join-command {host} {flags} --data {host} -- --slots 4"
        script = self.admin.run(line, "--worker-environment", "PATH").stdout
        worker = self.spawn(host, "sh", "-c", f"exec {script}")
        worker.wait_until("it connects", lambda: host in self.admin.names("worker list"), 60)

    def write(self, files, folder=None):
        """Writes the files into a folder, by default a new one, and returns the folder."""
        folder = folder or self.directory / secrets.token_hex(4)
        for name, text in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_text(text)
        return folder


@functools.cache
def shared():
    """The team billing has the host db1 and groups of an issuer. The team web has web1 and tokens."""
    company = Company()
    admin = company.admin
    with Provider() as provider:
        admin(f"access issuer add company --url {provider.url} --client carillon")
        company.join("db1", "--general")
        admin("team create billing --operators group:billing-devs --approvers group:billing-leads")
        admin("host update db1 --team billing")
        company.ann = company.sign_in(provider, "ann", "billing-devs")
        company.bob = company.sign_in(provider, "bob", "billing-devs")
        company.lea = company.sign_in(provider, "lea", "billing-leads")
    admin("team create web --operators wes")
    company.wes = company.person("wes")
    company.join("web1", "--team web")
    return company


class Case(unittest.TestCase):
    """Ann and Bob operate billing, Lea approves its runs, and Wes operates web."""

    maxDiff = None

    def setUp(self):
        self.company = company = shared()
        self.admin, self.wes = company.admin, company.wes
        self.ann, self.bob, self.lea = company.ann, company.bob, company.lea

    def wait_for_alert(self, job):
        def is_unhealthy():
            return self.admin.get(f"job get {job}")["health"]["state"] != "HEALTHY"

        eventually(f"an alert for {job}", is_unhealthy, 60)
