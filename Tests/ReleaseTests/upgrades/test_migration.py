"""Jobs that release 0.6.0 stored without an edition run after the upgrade as they ran on that release."""

import json
import unittest
from typing import Any

from nodes import BIN, Process, eventually
from old_cluster import OldCluster

# Adds its arguments and its host to the trace. `meet` first waits until both items have started,
# which needs two hosts, because each has one slot. `flaky` fails the first time.
NOTE = """#!/bin/sh
cd "$(dirname "$0")"
case $2 in
  meet)
    echo >>"marks/$1"
    for try in $(seq 300); do [ "$(wc -l <"marks/$1")" -lt 2 ] || break; sleep 0.1; done ;;
  slow) sleep 2 ;;
esac
echo "$1 $2 $CARILLON_HOST" >>trace
case $2 in
  flaky) ! mkdir "marks/$1" 2>/dev/null ;;
  held) while [ -e gate ]; do sleep 0.1; done ;;
esac
"""
HOSTS = {"h1": ("web", 1), "h2": ("web", 1), "h3": ("other", 8)}
JOBS = r"""
x-other: &other {on: host = h3, retries: 0}
jobs:
  - {<<: *other, name: script, command: "false\nNOTE script continued"}
  - name: items
    on: role = web
    steps:
      - {name: find, command: 'echo "[1, 2]" >&3'}
      - {name: each, needs: [find], forEach: /results/find, command: NOTE items meet}
  - <<: *other
    name: cleanup
    steps:
      - {name: lock, command: NOTE cleanup lock}
      - {name: work, needs: [lock], command: exit 3}
      - {name: publish, needs: [work], command: NOTE cleanup publish}
      - {name: rollback, needs: [work], when: failure, command: NOTE cleanup rollback}
      - {name: unlock, needs: [publish], when: always, command: NOTE cleanup unlock}
  - <<: *other
    name: inner
    steps:
      - {name: charge, command: NOTE charge flaky}
      - {name: ship, needs: [charge], command: NOTE ship flaky}
  - <<: *other
    name: outer
    steps: [{name: order, job: inner, retries: 1, retryDelay: 100ms}]
  - <<: *other
    name: listener
    event: execution.completed
    filter: payload.job = fleet
    command: NOTE listener heard
  - name: long
    on: role = web
    steps:
      - {name: wait, on: host = h3, command: NOTE long held}
      - {name: find, needs: [wait], command: "false\necho '[1, 2]' >&3"}
      - {name: each, needs: [find], forEach: /results/find, command: NOTE long meet}
"""
OWNED = r"""
jobs:
  - {name: owned, on: host = h3, command: "false\nNOTE owned continued"}
  - {name: fleet, on: role = web, target: {mode: all}, command: NOTE fleet host}
"""
NEW_JOBS = r"""
x-other: &other {on: host = h3, retries: 0}
jobs:
  - {<<: *other, name: new-script, command: "false\nNOTE script continued"}
  - name: new-items
    on: role = web
    steps:
      - {name: find, command: 'echo "[1, 2]" >&3'}
      - {name: each, needs: [find], forEach: /results/find, command: NOTE items slow}
  - <<: *other
    name: new-inner
    steps:
      - {name: charge, command: NOTE charge flaky}
      - {name: ship, needs: [charge], command: NOTE ship flaky}
  - <<: *other
    name: new-outer
    steps: [{name: order, job: new-inner, retries: 1, retryDelay: 100ms}]
"""
# The state and the sorted trace of each job's run. The test first confirms them with 0.6.0 itself.
BEHAVIOUR = {
    "script": ("COMPLETED", ["script continued h3"]),
    "items": ("COMPLETED", ["items meet h1", "items meet h2"]),
    "cleanup": ("FAILED", ["cleanup lock h3", "cleanup rollback h3", "cleanup unlock h3"]),
    # Each command of the sub-flow has a retry of its own.
    "outer": ("COMPLETED", ["charge flaky h3"] * 2 + ["ship flaky h3"] * 2),
    "fleet": ("COMPLETED", ["fleet host h1", "fleet host h2", *["listener heard h3"] * 3]),
    "owned": ("COMPLETED", ["owned continued h3"]),
    "packaged": ("COMPLETED", ["packaged 2.0.0 h3"]),
    "long": ("COMPLETED", ["long held h3", "long meet h1", "long meet h2"]),
}


class Migration(unittest.TestCase):
    """The tests share one upgraded cluster, and each changes only jobs that the later ones do not read."""

    maxDiff = None
    cluster: OldCluster
    before: dict[str, tuple[str, list[str]]]
    after: dict[str, tuple[str, list[str]]]
    under_way: tuple[str, list[str]]
    old_jobs: dict[str, Any]
    new_jobs: dict[str, Any]
    histories: dict[str, list[Any]]

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cluster = cls.enterClassContext(OldCluster("--workers", 0))
        cluster.start()
        (cluster.directory / "note").write_text(NOTE)
        (cluster.directory / "note").chmod(0o755)
        workers = cls.start_workers()
        with cluster.step("before the upgrade"):
            cls.apply(JOBS)
            cls.apply(OWNED, "--owner", "git")
            for version in "1.0.0", "2.0.0":
                cls.deploy(version)
            cls.before = {job: cls.behaviour(job) for job in BEHAVIOUR}
            cls.old_jobs = {job["name"]: job for job in cluster.objects("job", "list")}
        with cluster.step("in the upgrade"):
            (cluster.directory / "gate").touch()
            run = cls.begin("long")
            eventually("the run is under way", cls.trace)
            cluster.upgrade()
            (cluster.directory / "gate").unlink()
            cls.under_way = cls.outcome(run)
        with cluster.step("after the upgrade"):
            for worker in workers:
                worker.stop()
            cls.start_workers()
            cls.new_jobs = {job["name"]: job for job in cluster.objects("job", "list")}
            cls.histories = {job: cluster.objects("job", "history", job) for job in cls.new_jobs}
            cls.after = {job: cls.behaviour(job) for job in BEHAVIOUR}
            cluster.check_agreement()

    @classmethod
    def start_workers(cls) -> list[Process]:
        return [
            cls.cluster.add_worker(
                host, f"--label=host={host}", f"--label=role={role}", "--slots", slots
            )
            for host, (role, slots) in HOSTS.items()
        ]

    @classmethod
    def filled(cls, text: str) -> str:
        return text.replace("NOTE", str(cls.cluster.directory / "note"))

    @classmethod
    def apply(cls, text: str, *flags: str) -> None:
        cls.cluster.ctl("job", "apply", "-f", "-", *flags, stdin=cls.filled(text))

    @classmethod
    def deploy(cls, version: str) -> None:
        job = {"name": "packaged", "on": "host = h3", "command": f"false\nNOTE packaged {version}"}
        manifest = {
            "name": "shop",
            "version": version,
            "capabilities": {"jobs": {"handlers": [job]}},
        }
        folder = cls.cluster.directory / "shop"
        folder.mkdir(exist_ok=True)
        (folder / "module.json").write_text(cls.filled(json.dumps(manifest)))
        cls.cluster.ctl("module", "apply", folder)

    @classmethod
    def trace(cls) -> list[str]:
        return sorted((cls.cluster.directory / "trace").read_text().splitlines())

    @classmethod
    def begin(cls, job: str) -> str:
        cls.cluster.run("sh", "-c", "rm -rf marks; mkdir marks; : >trace")
        return str(cls.cluster.objects("execution", "run", job)[0]["id"])

    @classmethod
    def outcome(cls, run: str) -> tuple[str, list[str]]:
        state = cls.cluster.ended(run)["state"]
        # A listener's run is created with its event, so it exists by now.
        for one in cls.cluster.objects("execution", "list", "--job", "listener"):
            if "endTime" not in one:
                cls.cluster.ended(one["id"])
        return state, cls.trace()

    @classmethod
    def behaviour(cls, job: str) -> tuple[str, list[str]]:
        return cls.outcome(cls.begin(job))

    def rejection(self, text: str, *flags: str) -> str:
        command = str(BIN / "clusterctl"), "job", "apply", "-f", "-", *flags
        done = self.cluster.run(*command, stdin=self.filled(text), statuses=None)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        return done.stdout + done.stderr

    def test_the_same_commands_run_on_the_same_hosts(self) -> None:
        self.assertEqual(self.before, BEHAVIOUR)
        self.assertEqual(self.after, self.before)

    def test_a_run_under_way_finishes_as_it_would_have(self) -> None:
        self.assertEqual(self.under_way, self.before["long"])

    def test_each_job_has_one_new_version_and_its_old_one_in_the_history(self) -> None:
        self.assertEqual(self.new_jobs.keys(), self.old_jobs.keys())
        for name, old in self.old_jobs.items():
            with self.subTest(name):
                version, new = int(old["version"]), self.new_jobs[name]
                newest, previous = self.histories[name][:2]
                self.assertEqual(int(new["version"]), version + 1)
                self.assertEqual(
                    (int(newest["version"]), newest["cause"]), (version + 1, "UPGRADED")
                )
                self.assertEqual(int(previous["version"]), version)
                for key in "id", "owner", "module", "command", "createTime":
                    self.assertEqual(new.get(key), old.get(key), key)

    def test_a_rollback_to_an_old_version_keeps_its_behaviour(self) -> None:
        for job in "script", "items", "cleanup", "outer":
            with self.subTest(job):
                self.apply(f"name: {job}\ncommand: 'true'")
                self.cluster.ctl("job", "rollback", job, "--to", 1)
                self.assertEqual(self.behaviour(job), self.before[job])

    def test_a_rollback_to_an_old_module_keeps_its_behaviour(self) -> None:
        self.cluster.ctl("module", "rollback", "shop")
        self.assertEqual(self.behaviour("packaged"), ("COMPLETED", ["packaged 1.0.0 h3"]))

    def test_a_new_job_has_the_new_defaults(self) -> None:
        self.apply(NEW_JOBS)
        self.assertEqual(self.behaviour("new-script"), ("FAILED", []))
        self.assertIn(
            self.behaviour("new-items")[1], [[f"items slow {host}"] * 2 for host in ("h1", "h2")]
        )
        # The whole sub-flow has one retry, which its first command uses up.
        trace = ["charge flaky h3", "charge flaky h3", "ship flaky h3"]
        self.assertEqual(self.behaviour("new-outer"), ("FAILED", trace))
        steps = "[{name: a, command: 'true'}, {name: b, needs: [a], when: always, command: 'true'}]"
        self.assertIn("undoes", self.rejection(f"name: new-cleanup\nsteps: {steps}"))

    def test_an_old_file_is_rejected_until_it_states_the_kept_keys(self) -> None:
        self.assertIn("add stopOnError: false", self.rejection(OWNED, "--owner", "git"))
        text = OWNED.replace("name: owned,", "name: owned, stopOnError: false,")
        self.assertIn("add sshHosts: false", self.rejection(text, "--owner", "git"))
        for name in "fleet", "owned":
            [job] = self.cluster.objects("job", "get", name)
            self.assertEqual(job["version"], self.new_jobs[name]["version"], name)
        self.apply(text.replace("target:", "sshHosts: false, target:"), "--owner", "git")
        for name in "fleet", "owned":
            self.assertEqual(self.behaviour(name), self.before[name])
