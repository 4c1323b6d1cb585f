"""The module cluster/examples/rolling-restart, on three nodes with real workers."""

import itertools
import json

from modules import write
from nodes import ROOT, eventually
from test_flows import FlowCase

EXAMPLE = ROOT / "cluster/examples/rolling-restart"
HOSTS = [f"web{number}" for number in range(1, 6)]
# Records a command instead of running it. It finds its worker in the path of the attempt's files.
RECORD = """
    #!/bin/sh
    cd "$(dirname "$0")"
    worker=$(echo "$CARILLON_PAYLOAD" | grep -oE '/(web[0-9]|lb)/' | tr -d /)
    echo "$CARILLON_HOST $worker $*" >> trace
    while [ -e "$worker.$CARILLON_STEP.holds" ]; do sleep 0.05; done
    [ ! -e "$worker.$CARILLON_STEP.fails" ]
"""


def commands(host, package="shop", prefix=""):
    """Returns the lines that one host's steps add to the trace."""
    steps = [
        ("lb", f"lbctl disable {host}"),
        (host, "systemctl stop shop"),
        (host, f"apt-get install -y {package}"),
        (host, "systemctl start shop"),
        (host, "curl -fsS --retry 5 --retry-all-errors localhost:8080/health"),
        ("lb", f"lbctl enable {host}"),
    ]
    return [f"{host} {worker} {prefix}{command}" for worker, command in steps]


def by_host(lines):
    hosts = {}
    for line in lines:
        hosts.setdefault(line.split()[0], []).append(line)
    return hosts


class RollingRestart(FlowCase):
    size = 3
    maxDiff = None

    def deploy(self, version, package):
        text = (EXAMPLE / "module.json").read_text().replace("-y shop", f"-y {package}")
        manifest = json.loads(text) | {"version": version}
        [job] = manifest["capabilities"]["jobs"]["handlers"]
        job["environment"]["RUN"] = str(self.folder / "record")
        module = write(self.folder / version, {"module.json": json.dumps(manifest)})
        self.ctl("module", "apply", module)

    def trace(self):
        return (self.folder / "trace").read_text().splitlines()

    def approve(self):
        [waiting] = eventually(
            "a request for approval", lambda: self.json("execution", "approvals")
        )
        self.ctl("execution", "approve", waiting["id"])
        return waiting["id"]

    def end_of(self, run):
        def ended():
            [execution] = self.json("execution", "get", run)
            return execution if execution["state"] in ("COMPLETED", "FAILED") else None

        return eventually("the end of the run", ended, 120)

    def test_a_run_does_what_was_approved_while_the_leader_is_killed_and_the_job_changes(self):
        files = {"record": RECORD, "trace": "", "web1.stop.holds": "", "web4.check.fails": ""}
        write(self.folder, files)
        self.host("lb", "balancer")
        for host in HOSTS:
            self.host(host, "web")
        self.deploy("1.0.0", "shop")
        self.ctl("run", "rolling-restart")
        self.assertEqual(self.trace(), [])
        run = self.approve()
        middle = {commands("web1")[1], commands("web2")[-1]}
        eventually("the middle of the first wave", lambda: middle <= set(self.trace()), 60)

        edits = "--env", f"RUN={self.folder}/record sudo", "--wave", "5", "--stop-after", "0"
        self.ctl("job", "update", "rolling-restart", *edits)
        self.cluster.nodes[self.cluster.leader()].kill()
        self.deploy("2.0.0", "shop=2")
        (self.folder / "web1.stop.holds").unlink()
        end = self.end_of(run)
        self.assertEqual((end["state"], end["failedPart"]["path"]), ("FAILED", "web4/check"))
        # The failed host stays out of the balancer, and the last wave does not begin.
        first = self.trace()
        healthy = {host: commands(host) for host in HOSTS[:3]}
        self.assertEqual(by_host(first), healthy | {"web4": commands("web4")[:-1]})
        changes = (("lbctl disable" in line) - ("lbctl enable" in line) for line in first)
        self.assertEqual(max(itertools.accumulate(changes)), 2)

        # A new approval covers the new commands. The failed host returns once its check passes.
        (self.folder / "web4.check.fails").unlink()
        self.ctl("execution", "requeue", run)
        self.assertEqual(self.end_of(self.approve())["state"], "COMPLETED")
        self.assertEqual(
            by_host(self.trace()[len(first) :]),
            {
                "web4": commands("web4", prefix="sudo ")[-2:],
                "web5": commands("web5", "shop=2", "sudo "),
            },
        )
