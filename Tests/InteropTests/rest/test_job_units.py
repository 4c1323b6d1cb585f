"""Random applies and rollbacks on three nodes, whose leader is killed during some of them.

CARILLON_APPLY_SEED and CARILLON_APPLY_STEPS select another series, or a longer one."""

import json
import os
import random
import threading
import unittest

from nodes import Cluster

SEED = int(os.environ.get("CARILLON_APPLY_SEED", "1"))
STEPS = int(os.environ.get("CARILLON_APPLY_STEPS", "8"))
TIMINGS = [{"cron": "0 3 29 2 *"}, {"cron": "@yearly"}, {"atTime": "2040-01-01T00:00:00Z"}]
OPTIONS = [{"enabled": False}, {"zone": "Asia/Tokyo"}, {"maxRuns": 3}, {"description": "text"}]


def random_job(name, dice):
    """Returns a job in the form that an export has."""
    job = {"name": name, "command": f"echo {dice.randrange(3)}"}
    job |= dice.choice([{}, {"enabled": False}])
    for schedule in sorted(dice.sample(["default", "early", "late"], dice.randrange(4))):
        fields = {"name": schedule, "payload": {"n": dice.randrange(3)}}
        job.setdefault("schedules", []).append(fields | dice.choice(TIMINGS) | dice.choice(OPTIONS))
    return job


class JobUnits(unittest.TestCase):
    maxDiff = None

    def test_the_export_is_the_file_of_the_version(self):
        dice = random.Random(SEED)
        cluster = self.enterContext(Cluster(3)).start()
        kills = dice.sample(range(STEPS), max(1, STEPS // 8))
        # The job "a" keeps its name, and a second job is renamed by every apply.
        versions, expected = [], []

        def ctl(*arguments, **options):
            return cluster.ctl("--timeout", "90s", "job", *arguments, **options)

        def apply(jobs, status):
            flags = "--owner", "git", "--prune", "--yes"
            ctl("apply", "-f", "-", *flags, stdin=json.dumps(jobs), statuses=[status])

        actions = ["apply", "apply"]
        while len(actions) < STEPS:
            actions += dice.sample(["apply", "mistake", "rollback"], 3)
        for step, action in enumerate(actions):
            if step in kills:
                leader = cluster.start().nodes[cluster.leader()]
                killer = threading.Timer(dice.uniform(0, 0.2), leader.kill)
                killer.start()
            jobs = [random_job("a", dice), random_job(f"b{step}", dice)]
            if action == "rollback":
                index = dice.randrange(max(0, len(versions) - 20), len(versions))
                ctl("rollback", "a", "--to", index + 1)
                expected[0] = versions[index]
            elif action == "mistake":
                jobs[1]["schedules"] = [{"cron": "@daily", "catchUpLimit": 999}]
                apply(jobs, 65)
            else:
                apply(jobs, 0)
                expected = jobs
            if step in kills:
                killer.join()
            if versions[-1:] != expected[:1]:
                versions.append(expected[0])
            self.assertEqual(json.loads(ctl("export"))["jobs"], expected, f"step {step}: {action}")
        self.assertEqual(int(json.loads(ctl("get", "a", "-o", "json"))["version"]), len(versions))

    def test_a_file_reuses_the_old_name_of_a_job_that_awaits_approval(self):
        cluster = self.enterContext(Cluster(1)).start()
        flags = "--env", "STAGE=production", "--param", "n:integer=1", "--approval", "admin"
        cluster.ctl("job", "create", "first", "--command", "true", *flags)
        cluster.ctl("run", "first")
        cluster.ctl("job", "rename", "first", "second")
        jobs = [{"name": "first", "command": "true"}]
        cluster.ctl("job", "apply", "-f", "-", stdin=json.dumps(jobs), statuses=[65])
        jobs += json.loads(cluster.ctl("job", "export"))["jobs"]
        cluster.ctl("job", "apply", "-f", "-", stdin=json.dumps(jobs))
        self.assertEqual(
            sorted(cluster.ctl("job", "list", "-o", "name").split()), ["first", "second"]
        )
        self.assertIn("STAGE=production", cluster.ctl("execution", "approvals"))
        invalid = "run", "second", "--payload", "{}", "--content-type", "text/plain"
        refused = cluster.run(cluster.programs / "clusterctl", *invalid, statuses=[65])
        self.assertIn("job 'second'", refused.stderr)
