"""Who may run commands on an SSH host."""

import re
import shlex
import unittest

import servers
from nodes import Cluster
from servers import PREFIX, TOP

DENIED = 77
WHERE = "--command 'echo on ${SSH_CONNECTION:+remote} $CARILLON_HOST'"


class SharedCluster(unittest.TestCase):
    def ctl(self, line, token="", status=0, stdin=""):
        command = PREFIX / "bin/clusterctl", *shlex.split(line)
        done = self.cluster.run(*command, token=token, statuses=[status], stdin=stdin)
        return done.stdout + done.stderr

    def token(self, line):
        return re.search(r"cl_\w+", self.ctl(f"access {line}"))[0]

    def test_an_ssh_host_serves_only_those_who_were_given_it(self):
        servers.prepare_host()
        ctl, server = self.ctl, servers.SSHServer()
        cluster = Cluster(1, "--workers", "0", key=True, programs=PREFIX / "bin")
        self.cluster = self.enterContext(cluster).start()
        ctl("access enable")
        join = cluster.ctl(
            "worker", "join-command", "gate", "--general", "--data", TOP / "worker/gate"
        )
        command = *servers.as_user("worker"), "sh", "-c", f"exec {PREFIX}/bin/{join}"
        worker = cluster.spawn("gate", *command)
        worker.wait_until("it connects", lambda: "gate" in ctl("worker list"), 60)
        ctl("secret set key", stdin=(TOP / "client-key").read_text())
        options = f"--with host=127.0.0.1 --with port={server.port} --with user=remote"
        add = f"{options} --with 'host_key={server.host_key}' --secret key"
        ctl(f"host add db1 {add}")

        # Whoever may not move a job to the host may not move one of its runs there either.
        ctl("settings set confine_roles=true")
        ctl(f"job create restart-app {WHERE}")
        on_call = self.token("grant on-call operator --name 'restart-*'")
        ctl("job update restart-app --on db1", on_call, DENIED)
        self.assertIn("db1", ctl("run restart-app --on db1", on_call, DENIED))
        self.assertIn("on gate", ctl("run restart-app --on gate --wait", on_call))
        self.assertIn("on remote db1", ctl("run restart-app --on db1 --wait"))

        for team in "billing", "web":
            ctl(f"team create {team} --operators {team}-dev")
        billing, web = self.token("create-token billing-dev"), self.token("create-token web-dev")
        ctl(f"job create dump --on db1 {WHERE}", billing, DENIED)
        ctl("host update db1 --team billing")
        ctl(f"job create dump --on db1 {WHERE}", billing)
        self.assertIn("on remote db1", ctl("run dump --wait", billing))
        self.assertIn("db1", ctl(f"job create look --on db1 {WHERE}", web, DENIED))

        # A selector names no host, so the run waits instead of being rejected.
        ctl("host update db1 --label role=db")
        ctl(f"job create look --on role=db {WHERE}", web)
        run = ctl("run look -o name", web).split()[0]
        self.assertIn("team 'web' has no connected host", ctl(f"execution get {run}", web))
        ctl(f"host add db2 {add} --label role=db --team web")
        self.assertIn("on remote db2", ctl(f"logs {run} --follow", web))
