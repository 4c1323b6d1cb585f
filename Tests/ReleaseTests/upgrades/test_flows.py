"""Flows that the previous release began finish after a rolling upgrade.

The workers stay at the previous release, as they do in a real upgrade, and finally run a new flow.
"""

import json
import unittest

from nodes import eventually
from old_cluster import OldCluster

HOSTS = ["h1", "h2", "h3"]
# Writes its arguments, its worker and any earlier results to the trace. `held` then waits for the upgrade.
RECORD = """#!/bin/sh
cd "$(dirname "$0")"
worker=$(echo "$CARILLON_PAYLOAD" | grep -o '/h[0-9]/' | tr -d /)
echo "$(cat "$CARILLON_PAYLOAD") $* $worker $(cat "${CARILLON_RESULTS:-/dev/null}")" >> trace
while [ "$1" = held ] && [ ! -e upgraded ]; do sleep 0.1; done
echo 7 >&3
"""


class Flows(unittest.TestCase):
    maxDiff = None

    def setUp(self) -> None:
        self.cluster = self.enterContext(OldCluster("--workers", 0))
        self.cluster.start()
        self.ctl, self.record = self.cluster.ctl, self.cluster.directory / "record"
        self.record.write_text(RECORD)
        self.record.chmod(0o755)
        (self.cluster.directory / "trace").touch()
        for host in HOSTS:
            self.cluster.add_worker(host, "--label", f"host={host}", "--slots", 8)

    def create(self, job: str, *flags: str) -> None:
        self.ctl("job", "create", job, "--command", f"{self.record} {job}", *flags)

    def begin(self, job: str, name: str, *flags: str) -> str:
        """Starts a run. Its payload is its name, which begins each of its lines in the trace."""
        [run] = self.cluster.objects("execution", "run", job, "--payload", json.dumps(name), *flags)
        return str(run["id"])

    def trace(self, name: str) -> list[str]:
        lines = (self.cluster.directory / "trace").read_text().splitlines()
        return [line.split(" ", 1)[1].strip() for line in lines if line.startswith(f'"{name}" ')]

    def wait_until_completed(self, run: str) -> None:
        end = self.cluster.ended(run)
        self.assertEqual(end["state"], "COMPLETED", end)

    def begin_pipeline(self) -> str:
        """Starts a run whose last steps need an output and a file from before the upgrade."""
        fetch = 'echo data >file; echo rows=3 >>"$CARILLON_OUTPUT"'
        report = f'CARILLON_RESULTS= {self.record} report "$rows" "$(cat file)"'
        steps = [
            {"name": "fetch", "command": fetch},
            {"name": "held", "needs": ["fetch"], "job": "held"},
            *(
                {"name": name, "needs": ["held"], "condition": condition, "command": report}
                for name, condition in [
                    ("empty", "outputs.fetch.rows = 0"),
                    ("report", "outputs.fetch.rows > 0"),
                ]
            ),
        ]
        job = {"name": "pipeline", "on": "host = h1", "workspace": True, "steps": steps}
        self.ctl("job", "apply", "-f", "-", stdin=json.dumps(job))
        return self.begin("pipeline", "pipeline")

    def test_flows_finish_after_the_upgrade(self) -> None:
        # The attempts outlast an election, however slow the machine is.
        self.create("held", "--on", "host=h1", "--without-contact", "10m")
        for job in "first", "last":
            self.create(job, "--on", "host=h1")
        self.create("waves", "--target", "all", "--wave", "2", "--wave-pause", "8s")
        self.create("gated", "--target", "all", "--wave", "1", "--approval", "operator")
        steps = "--step", "first", "--step", "held:first", "--step", "last:first,held"
        self.ctl("job", "create", "chain", *steps, "--concurrency", "1")
        self.ctl("job", "create", "release", "--step", "first", "--step", "gated:first")
        children = self.cluster.directory / "children.json"
        children.write_text(
            json.dumps([{"job": job, "payload": "family"} for job in ("first", "held")])
        )
        runs = [
            self.begin("chain", "steps"),
            self.begin("chain", "queued"),
            self.begin("gated", "approval"),
            self.begin("release", "step-approval"),
            self.begin("last", "family", "--children", str(children)),
            self.begin_pipeline(),
        ]
        before = {
            "steps": 2,
            "queued": 0,
            "approval": 0,
            "step-approval": 1,
            "family": 2,
            "pipeline": 1,
        }

        def counts() -> dict[str, int]:
            return {name: len(self.trace(name)) for name in before}

        eventually("each flow is under way", lambda: counts() == before)
        eventually(
            "two approvals", lambda: len(self.cluster.objects("execution", "approvals")) == 2
        )
        # This run begins last, so that the upgrade begins during its pause.
        runs.append(self.begin("waves", "fleet"))
        before["fleet"] = 2
        eventually("the first wave", lambda: counts() == before)
        # This keeps the second wave back even if the upgrade takes longer than the pause.
        self.ctl("job", "disable", "waves")

        self.cluster.upgrade()
        self.assertEqual(counts(), before)
        (self.cluster.directory / "upgraded").touch()
        self.ctl("job", "enable", "waves")
        for waiting in self.cluster.objects("execution", "approvals"):
            self.ctl("execution", "approve", waiting["id"])
        for run in runs:
            self.wait_until_completed(run)

        chain = ["first h1", 'held h1 {"first":7}', 'last h1 {"first":7,"held":7}']
        self.assertEqual(self.trace("steps"), chain)
        self.assertEqual(self.trace("queued"), chain)
        self.assertEqual(self.trace("approval"), [f"gated {host}" for host in HOSTS])
        gated = [f'gated {host} {{"first":7}}' for host in HOSTS]
        self.assertEqual(self.trace("step-approval"), ["first h1", *gated])
        family, fleet = self.trace("family"), self.trace("fleet")
        self.assertEqual([*sorted(family[:2]), *family[2:]], ["first h1", "held h1", "last h1 {}"])
        self.assertEqual([*sorted(fleet[:2]), *fleet[2:]], [f"waves {host}" for host in HOSTS])
        self.assertEqual(self.trace("pipeline")[1:], ["report 3 data h1"])
        self.check_new_flow_on_old_workers()

    def check_new_flow_on_old_workers(self) -> None:
        command = f'{self.record} "$CARILLON_HOST" "$CARILLON_ITEM"'
        step = {"name": "each", "on": "host = h3", "forEach": "/payload", "command": command}
        job = {"name": "new", "placement": {"required": "host != h3"}, "steps": [step]}
        job["target"] = {"mode": "ALL"}
        self.ctl("job", "apply", "-f", "-", stdin=json.dumps(job))
        [run] = self.cluster.objects("execution", "run", "new", "--payload", '["a"]')
        self.wait_until_completed(run["id"])
        lines = (self.cluster.directory / "trace").read_text().splitlines()
        self.assertEqual(sorted(lines[-2:]), ['["a"] h1 a h3 ', '["a"] h2 a h3 '])
