"""A restored cluster does not repeat what the lost one may have run, unless somebody has allowed it."""

import json
from datetime import UTC, datetime, timedelta

from backup_case import BackupCase
from nodes import eventually

DOUBTED, RAN = ("FAILED", "MAY_HAVE_RUN"), ("COMPLETED", "")
REPEATABLE = {"retry": {"onLost": "repeat"}}


class Repeats(BackupCase):
    """The backup is taken at 0 h, and restored at 3 h."""

    def setUp(self):
        self.node = self.prepare(1, "--workers", 1, secure=False, fakes_time=True).nodes["n1"]
        self.cluster.start()
        self.ledger, self.start = self.folder / "ledger", datetime.now(UTC)
        self.ledger.touch()

        def entry(name, **keys):
            return {"name": name, "command": f"echo {name} >>{self.ledger}", **keys}

        at = self.start + timedelta(hours=1)
        daily = {
            "schedules": [{"name": "daily", "cron": f"{at.minute} {at.hour} * * *", "zone": "UTC"}]
        }
        # The first step is repeatable, and the flow is in it at the backup.
        first = {"name": "first", "command": f"until [ -e {self.folder}/go ]; do sleep 0.1; done"}
        steps = [first | {"retries": 1}, entry("later", needs=["first"])]
        jobs = [entry("once"), entry("again", **REPEATABLE), entry("retried", retries=2)]
        jobs += [entry("nightly", **daily), entry("sync", **REPEATABLE, **daily)]
        jobs += [{"name": "flow", "steps": steps}]
        self.ctl("job", "apply", "-f", "-", stdin=json.dumps({"jobs": jobs}))
        self.runs = {
            "waiting": self.begin("once", "--delay", "1h"),
            "due after the loss": self.begin("once", "--delay", "150m"),
            "due after the release": self.begin("once", "--delay", "4h"),
            "repeatable": self.begin("again", "--delay", "1h"),
            "with retries": self.begin("retried", "--delay", "1h"),
            "flow": self.begin("flow"),
        }
        eventually(
            "the first step", lambda: self.parts().get("first", {}).get("state") == "RUNNING"
        )
        self.ctl("backup", "save", "backup")
        self.node.kill()
        (self.folder / "go").touch()
        self.set_clock("+3h")
        self.restore("backup")
        self.runs["new"] = self.begin("once")

    def begin(self, *arguments):
        return self.ctl("run", *arguments, "-o", "name").strip()

    def parts(self):
        found = self.objects("execution", "list", "--filter", f'parent = "{self.runs["flow"]}"')
        return {one["step"]: one for one in found}

    def outcome(self, run):
        execution = self.ended(run)
        reason = execution.get("endReason", "") if execution["state"] != "COMPLETED" else ""
        return execution["state"], reason

    def release(self, *flags):
        """Returns how each run ends, and checks that exactly the completed ones have left a trace."""
        self.ctl("release", "--yes", *flags)
        runs = dict(self.runs)
        self.ended(runs.pop("flow"))
        runs["later step"] = self.parts()["later"]["id"]
        self.set_clock("+5h")
        self.ended(runs["due after the release"])
        for job in "nightly", "sync":
            for run in self.ctl("execution", "list", "--job", job, "-o", "name").split():
                runs[job] = run
        outcomes = {name: self.outcome(run) for name, run in runs.items()}
        self.assertEqual(len(self.ledger.read_text().split()), [*outcomes.values()].count(RAN))
        return outcomes

    def expected(self, *doubted, without=()):
        names = {*self.runs, "later step", "nightly", "sync"} - {"flow", *without}
        return {name: DOUBTED if name in doubted else RAN for name in names}


class ByDefault(Repeats):
    def test_runs_that_may_have_happened_become_dead_letters_that_can_be_requeued(self):
        report = self.ctl("release", "--dry-run")
        self.assertRegex(report, f"(?s)nightly.*{self.runs['waiting']}")
        doubted = "waiting", "due after the loss", "later step", "nightly"
        self.assertEqual(self.release(), self.expected(*doubted))
        letters = self.objects("execution", "list", "--dead-letters")
        self.assertEqual(sorted(one["job"] for one in letters), ["flow", "nightly", "once", "once"])
        self.ledger.write_text("")
        self.ctl("execution", "requeue", *(one["id"] for one in letters), "--yes")
        entries = ["later", "nightly", "once", "once"]
        eventually("the requeued runs", lambda: sorted(self.ledger.read_text().split()) == entries)


class Options(Repeats):
    def test_runs_that_were_due_after_the_loss_start(self):
        loss = (self.start + timedelta(hours=2)).strftime("%Y-%m-%dT%H:%M:%SZ")
        expected = self.expected("waiting", "later step", without=("nightly", "sync"))
        self.assertEqual(self.release("--lost-at", loss), expected)

    def test_a_catch_up_policy_starts_only_the_scheduled_runs(self):
        expected = self.expected("waiting", "due after the loss", "later step")
        self.assertEqual(self.release("--run-missed", "latest"), expected)

    def test_the_operator_can_ask_for_repeats(self):
        self.assertEqual(self.release("--repeat-runs"), self.expected())
