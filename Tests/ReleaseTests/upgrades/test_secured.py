"""A rolling upgrade with TLS and access control. The certificates, the login and clusterctl stay the old ones."""

import json
import shlex
import threading
import unittest

from nodes import eventually
from old_cluster import OldCluster

TWICE = '#!/bin/sh\necho "$CARILLON_ATTEMPT"\n[ "$CARILLON_ATTEMPT" -gt 1 ]\n'
HANDLER = {
    "name": "twice",
    "handler": "twice.sh",
    "schedule": "* * * * *",
    "payloadSchema": {"type": "object"},
    "indexedLabels": [{"key": "n", "pointer": "/n"}],
}
FLOW = """
name: flow
directory: /
target: {mode: all, wave: 1}
payloadSchema: {properties: {n: {x-variable: true, type: integer}}}
steps:
  - {name: find, command: 'echo "[$n, 0]" >&3'}
  - {name: each, needs: [find], forEach: /results/find, command: '[ "$CARILLON_ITEM" != 2 ]'}
  - {name: tidy, needs: [each], when: always, command: "true"}
"""


def accepted_commands(n: int) -> list[str]:
    return [
        f"""execution run twice --payload '{{"n": {n}}}'""",
        f"""execution run parked --payload '{{"n": {n}}}'""",
        f"queue reprioritize parked --label n={n} --priority 1 --yes --no-wait",
        "schedule backfill parked/default --from 2020-01-01 --until 2020-01-03 --overlap allow --yes --no-wait",
        "queue purge parked --yes --no-wait",
        f"schedule skip parked/default --next {n % 5 + 1}",
        f"job disable parked --note 'round {n}'",
        "job enable parked",
        f"freeze --scope schedules --note 'round {n}'",
        "unfreeze",
        f"access grant user-{n} operator --queue parked",
        f"access rotate user-{n}",
        f"access revoke user-{n}",
        f"event publish step.done --payload {n}",
        f"run flow n={n % 3}",
        f"job update flow --description 'round {n}'",
        "job rollback flow --to 1",
    ]


REJECTED_COMMANDS = [
    "run flow n=text",
    "execution run twice --payload 1",
    "job create parked --handler none",
    "operation cancel 000ZZZZZZZZZZ",
    "access revoke nobody",
]


class Secured(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = cluster = self.enterContext(OldCluster("--workers", 2, tls=True))
        self.old_clusterctl = cluster.programs / "clusterctl"
        cluster.start()
        # This also logs in with the admin's token.
        eventually("access control", lambda: self.old("access enable")[0] == 0, 60)
        module = cluster.directory / "steps"
        module.mkdir()
        (module / "twice.sh").write_text(TWICE)
        (module / "twice.sh").chmod(0o755)
        manifest = {"name": "steps", "capabilities": {"jobs": {"handlers": [HANDLER]}}}
        (module / "module.json").write_text(json.dumps(manifest))
        cluster.ctl("module", "apply", module)
        parked = "job create parked --handler none --queue parked --index-label n=/n --schedule"
        cluster.ctl(*parked.split(), "0 4 * * *")
        cluster.ctl("queue", "pause", "parked")
        cluster.ctl("job", "apply", "-f", "-", stdin=FLOW)

        # The unexpected results of each finished round.
        self.rounds: list[list[str]] = []
        self.stopped = threading.Event()
        client = threading.Thread(target=self.work, daemon=True)
        client.start()
        self.addCleanup(client.join)
        self.addCleanup(self.stopped.set)

    def old(self, words: str) -> tuple[int, str]:
        arguments = *shlex.split(words), "--timeout", "90s"
        done = self.cluster.run(self.old_clusterctl, *arguments, statuses=None)
        return done.returncode, done.stderr

    def work(self) -> None:
        while True:
            problems = []
            for words in accepted_commands(len(self.rounds) + 1) + REJECTED_COMMANDS:
                if self.stopped.wait(0.02):
                    return
                status, message = self.old(words)
                if (status != 0) != (words in REJECTED_COMMANDS):
                    problems.append(f"{words}: exit code {status}: {message}")
            self.rounds.append(problems)

    def check(self) -> None:
        """Checks a whole round that begins after the latest change."""
        index = len(self.rounds) + 1
        eventually("a round of commands", lambda: len(self.rounds) > index, 180)
        self.assertEqual(self.rounds[index], [])
        self.cluster.check_agreement()

    def test_the_previous_clusterctl_and_its_login_work_at_each_step(self) -> None:
        cluster = self.cluster
        with cluster.step("before the upgrade"):
            self.check()
        for node in cluster.nodes.values():
            with cluster.step(f"in the upgrade of {node.name}"):
                cluster.upgrade_node(node)
                if node.name == "n2":
                    # So an old node also applies what a new leader writes.
                    eventually("a new leader", lambda: self.old("leader transfer n2")[0] == 0, 60)
                self.check()
        with cluster.step("after the upgrade"):
            cluster.finish_upgrade()
            cluster.ctl("execution", "run", "twice", "--wait", "--priority", 1, "--timeout", "90s")
            self.check()
