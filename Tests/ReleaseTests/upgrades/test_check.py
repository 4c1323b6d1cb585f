"""`clusterctl upgrade check` predicts what the real upgrade does, from a cluster and from its backup."""

import copy
import json
import lzma
import unittest
from typing import Any

from nodes import BIN, HOST, ROOT, Argument, Cluster
from old_cluster import OldCluster

Definition = dict[str, Any]

SCRIPT = "false\ntrue"


def step(name: str, *needs: str, **keys: Any) -> Definition:
    command = {} if "job" in keys else {"command": "true"}
    return {"name": name, **({"needs": list(needs)} if needs else {}), **command, **keys}


PLACED = {"on": "role = web"}
FILES: dict[str, Definition] = {
    "quiet": {**PLACED, "command": "true"},
    "current": {"edition": 2027, "command": SCRIPT},
    "script": {**PLACED, "command": SCRIPT},
    "anywhere": {"command": "true"},
    "fleet": {**PLACED, "command": "true", "target": {"mode": "all"}},
    "modeless": {**PLACED, "command": "true", "target": {"count": 2}},
    "listener": {**PLACED, "command": "true", "event": "execution.failed"},
    "handled": {"handler": "mail.send"},
    "items": {**PLACED, "steps": [step("find"), step("each", "find", forEach="/results/find")]},
    "cleanup": {
        **PLACED,
        "steps": [
            step("work"),
            step("undo", "work", when="failure"),
            step("report", "undo"),
        ],
    },
    "fallback": {
        **PLACED,
        "steps": [
            step("try", allowFailure=True),
            step("other", "try", when="failure", undoes="none"),
            step("finish", "other"),
        ],
    },
    "inner": {**PLACED, "steps": [step("charge"), step("ship", "charge", retries=5)]},
    "outer": {**PLACED, "steps": [step("order", job="inner", retries=2, retryDelay="100ms")]},
    "nightly": {**PLACED, "steps": [step("work")], "schedule": "0 2 1 1 *"},
    "caller": {**PLACED, "steps": [step("call", job="nightly", retries=2)]},
    "build": {"on": "role = ci", "workspace": True, "steps": [step("make")]},
    "release": {**PLACED, "workspace": True, "steps": [step("build", job="build")]},
    "deleted": {
        "edition": 2027,
        "repeatOnChange": False,
        "strictOutputs": False,
        "steps": [step("call", job="nightly", retries=1, retryScope="flow")],
    },
}
MODULES = {"shop": "packaged", "parked": "hidden"}


def edited(definition: Definition, findings: list[Any]) -> Definition:
    """Follows the advice as an operator would. Every line must change something."""
    result = copy.deepcopy(definition)
    for finding in findings:
        if finding["kind"] not in ("SET", "REMOVE"):
            continue
        steps = (one for one in result.get("steps", []) if one["name"] == finding["step"])
        place = next(steps) if finding["step"] else result
        *parents, key = finding["key"].split(".")
        for parent in parents:
            place = place[parent]
        if finding["kind"] == "REMOVE":
            assert place.pop(key) == finding["value"], finding
        else:
            assert place.get(key) != finding["value"], finding
            place[key] = finding["value"]
    return result


class Check(unittest.TestCase):
    maxDiff = None
    cluster: OldCluster
    live: Any
    backup: Any
    before: dict[str, Definition]
    after: dict[str, Definition]
    statuses: list[int]

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cluster = cls.enterClassContext(OldCluster("--workers", 0))
        cluster.start()
        with cluster.step("before the upgrade"):
            cls.statuses = [cls.check()[0]]
            cls.fill()
            cls.before = cls.export()
            cluster.ctl("module", "disable", "parked")
            cluster.ctl("snapshot", "save", "backup")
            (live, cls.live), (backup, cls.backup) = cls.check(), cls.check("--backup", "backup")
            cls.statuses += live, backup
        with cluster.step("in the upgrade"):
            cluster.upgrade()
            cluster.ctl("module", "enable", "parked")
            cls.after = cls.export()

    @classmethod
    def fill(cls) -> None:
        ctl = cls.cluster.ctl
        ctl("settings", "set", "idempotency_keys=8000000")
        ctl("host", "add", "far", "--with", f"host={HOST}", "--workers", "nobody", "--no-wait")
        jobs = [{"name": name, **job} for name, job in FILES.items()]
        ctl("job", "apply", "-f", "-", "--owner", "git", stdin=json.dumps({"jobs": jobs}))
        ctl("job", "create", "manual", "--command", SCRIPT)
        for module, job in MODULES.items():
            handlers = [{"name": job, "command": SCRIPT}]
            manifest = {"name": module, "version": "1.0.0"}
            (cls.cluster.directory / module).mkdir()
            (cls.cluster.directory / module / "module.json").write_text(
                json.dumps({**manifest, "capabilities": {"jobs": {"handlers": handlers}}})
            )
            ctl("module", "apply", module)

    @classmethod
    def check(cls, *flags: Argument) -> tuple[int, Any]:
        command = BIN / "clusterctl", "upgrade", "check", "-o", "json", *flags
        done = cls.cluster.run(*command, statuses=(0, 1))
        return done.returncode, json.loads(done.stdout)

    @classmethod
    def export(cls) -> dict[str, Definition]:
        text = cls.cluster.ctl("job", "export", *FILES, "manual", *MODULES.values())
        jobs = {job["name"]: job for job in json.loads(text)["jobs"]}
        for job in jobs.values():
            job.pop("edition", None)
            # An export has the API's spelling of `undoes: none`.
            for one in job.get("steps", []):
                if one.pop("undoesNothing", False):
                    one["undoes"] = "none"
        return jobs

    def findings(self, name: str) -> list[Any]:
        return next((job["findings"] for job in self.backup["jobs"] if job["name"] == name), [])

    def apply(self, name: str, definition: Definition, flag: str) -> Any:
        command = BIN / "clusterctl", "job", "apply", "-f", "-", "--owner", "git", flag
        text = json.dumps({"name": name, **definition})
        return self.cluster.run(*command, stdin=text, statuses=None)

    def test_the_listed_keys_are_exactly_the_differences_between_the_exports(self) -> None:
        self.assertEqual(self.after.keys(), self.before.keys())
        for name, old in self.before.items():
            with self.subTest(name):
                self.assertEqual(edited(old, self.findings(name)), self.after[name])
        listed = {job["name"] for job in self.backup["jobs"]}
        self.assertEqual(self.before.keys() - listed, {"quiet", "current", "anywhere"})

    def test_a_cluster_has_the_findings_of_its_backup_apart_from_disabled_modules(self) -> None:
        shown = [job for job in self.backup["jobs"] if job["name"] != "hidden"]
        self.assertEqual(self.live["jobs"], shown)
        unread, *others = self.live["cluster"]
        self.assertEqual((unread["code"], unread["subjects"]), ("UNREAD_MODULES", ["parked"]))
        self.assertEqual(others, self.backup["cluster"])

    def test_each_job_names_its_source(self) -> None:
        sources = {job["name"]: (job["source"], job["sourceName"]) for job in self.backup["jobs"]}
        self.assertEqual(
            [sources[name] for name in ("script", "manual", "packaged", "hidden")],
            [("FILES", "git"), ("UNKNOWN", ""), ("MANIFEST", "shop"), ("MANIFEST", "parked")],
        )

    def test_exactly_the_announced_files_are_rejected(self) -> None:
        announced = {job["name"] for job in self.backup["jobs"] if job["applyRejected"]}
        rejected = {
            name for name, job in FILES.items() if self.apply(name, job, "--dry-run").returncode
        }
        self.assertEqual(FILES.keys() - rejected, {"quiet", "current", "anywhere", "handled"})
        manual = json.dumps({"name": "manual", "command": SCRIPT})
        # Deploying the same manifest again changes nothing, so only a new release is rejected.
        for module in MODULES:
            manifest = self.cluster.directory / module / "module.json"
            manifest.write_text(manifest.read_text().replace("1.0.0", "1.0.1"))
        others = {job: ("module", "apply", module) for module, job in MODULES.items()}
        for name, words in (others | {"manual": ("job", "apply", "-f", "-")}).items():
            command = BIN / "clusterctl", *words, "--dry-run"
            if "stopOnError" in self.cluster.run(*command, stdin=manual, statuses=[65]).stderr:
                rejected.add(name)
        self.assertEqual(rejected, announced)

    def test_a_file_that_follows_the_advice_matches_the_migrated_job(self) -> None:
        for name, job in FILES.items():
            with self.subTest(name):
                done = self.apply(name, edited(job, self.findings(name)), "--check")
                self.assertEqual(done.returncode, 0, done.stdout + done.stderr)

    def test_the_settings_change_as_announced(self) -> None:
        codes = [finding["code"] for finding in self.backup["cluster"]]
        defaults = ["STARTS_ONCE", "BACKGROUND_PROCESSES", "DROPPED_RESULTS", "OVERLAP"]
        defaults += ["FOLDED_COMMANDS", "OPERATORS"]
        self.assertEqual(codes, ["SSH_HOSTS", "IDEMPOTENCY_KEYS", *defaults])
        [settings] = self.cluster.objects("settings")
        self.assertEqual(int(settings["idempotencyKeys"]), 64_000_000)
        self.assertNotIn("scheduledDeadLetters", settings)

    def test_the_jobs_that_warn_afterwards_are_those_with_announced_changes(self) -> None:
        announced = [
            name
            for name in sorted(self.before)
            if any(finding["kind"] == "CHANGES" for finding in self.findings(name))
        ]
        status, report = self.check()
        self.assertEqual((status, report["upgraded"], report["jobs"]), (0, True, []))
        self.assertEqual(report["changedByUpgrade"], announced)
        self.assertLessEqual({"cleanup", "inner", "caller"}, set(announced))

    def test_the_exit_status_says_whether_action_is_needed(self) -> None:
        self.assertEqual(self.statuses, [0, 1, 1])

    def test_a_damaged_backup_is_rejected(self) -> None:
        data = bytearray((self.cluster.directory / "backup").read_bytes())
        data[len(data) // 2] ^= 1
        (self.cluster.directory / "damaged").write_bytes(data)
        command = BIN / "clusterctl", "upgrade", "check", "--backup", "damaged"
        self.assertEqual(self.cluster.run(*command, statuses=[65]).stdout, "")


class Backups(unittest.TestCase):
    def test_a_restored_backup_of_each_release_has_the_announced_keys(self) -> None:
        backups = sorted(ROOT.glob("Tests/ReleaseTests/*/data/backup.carillon.xz"))
        self.assertGreaterEqual(len(backups), 6)
        for packed in backups:
            with self.subTest(packed.parts[-3]), Cluster(1, "--workers", 0) as cluster:
                (cluster.directory / "backup").write_bytes(lzma.decompress(packed.read_bytes()))
                check = "upgrade", "check", "--backup", "backup", "-o", "json"
                report = json.loads(cluster.ctl(*check, statuses=(0, 1)))
                self.assertGreater(report["checkedJobs"], 0)
                [node] = cluster.nodes.values()
                place = "--data", node.data, "--name", node.name, "--address", node.address
                cluster.ctl("snapshot", "restore", "backup", *place)
                cluster.start()
                announced = {job["name"]: job["findings"] for job in report["jobs"]}
                for line in cluster.ctl("job", "list", "-o", "json").splitlines():
                    job = json.loads(line)
                    found = announced.get(job["name"], [])
                    listed = {one["key"]: one["value"] for one in found if one["kind"] == "SET"}
                    # The jobs in these backups set none of the keys themselves.
                    for key in "stopOnError", "mayMove", "sshHosts", "awaitWork":
                        self.assertEqual(job.get(key), listed.get(key), (job["name"], key))
