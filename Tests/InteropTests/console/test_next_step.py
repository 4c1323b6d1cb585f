"""The mail, clusterctl and the console's main button show the same next step."""

import re
import shlex
from urllib.parse import parse_qs, urlsplit

from browser import ConsoleTest
from nodes import eventually
from playwright.sync_api import expect
from receivers import MailServer

FLOW = ["--step", "migrate -- true", "--step", "load:migrate -- false"]
YEARLY = ["--schedule", "0 3 1 1 *"]
# The state and the reason that each job reaches, and its flags.
JOBS = {
    "plain": ("FAILING", "LAST_RUN_FAILED", ["--command", "false"]),
    "flow": ("FAILING", "LAST_RUN_FAILED", FLOW),
    "fleet": ("FAILING", "LAST_RUN_FAILED", ["--command", "false", "--target", "all"]),
    "slow": ("FAILING", "LAST_RUN_FAILED", ["--command", "sleep 600", "--attempt-timeout", "1s"]),
    "hung": (
        "OVERDUE",
        "RUNNING_TOO_LONG",
        ["--command", "sleep 600", "--notify-longer-than", "1s"],
    ),
    "placed": (
        "STUCK",
        "NO_WORKER",
        ["--command", "true", "--on", "x", "--notify-start-within", "1s"],
    ),
    "idle": ("STALE", "NO_RECENT_SUCCESS", ["--command", "true", "--notify-success-within", "1s"]),
    "blocked": ("OVERDUE", "RUNS_SKIPPED", ["--command", "sleep 600", "--schedule", "* * * * * *"]),
}


def first_command(text, heading):
    return re.search(r"'(clusterctl [^']+)'", text[text.index(heading) :])[1]


class NextStep(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.mail = MailServer()
        cls.addClassCleanup(cls.mail.stop)
        settings = {"smtpUrl": f"smtp://127.0.0.1:{cls.mail.port}", "sender": "c@example.org"}
        cls.site.api.ok("PUT", "/noticeSettings", settings | {"digestWindow": "1s"})

    def create(self, name, *flags):
        self.site.ctl(
            "job", "create", name, "--retries", "0", "--notify", f"{name}@example.org", *flags
        )

    def health(self, job):
        return self.site.get(f"/jobs/{job}")["health"]

    def mailed_command(self, job, after=0):
        def probe():
            mails = [
                one for one in self.mail.mails[after:] if f"{job}@example.org" in one.recipients
            ]
            return mails and mails[-1]

        text = eventually(f"a mail about {job}", probe, 90).text
        return first_command(text, "Next step:")

    def command_of_page(self):
        """What the page does or shows, in the words of clusterctl."""
        if self.main.locator("form[data-form]").count():
            return [self.main.locator("pre.command").inner_text()]
        address = urlsplit(self.page.url)
        if address.path == "/executions":
            job = shlex.split(parse_qs(address.query)["filter"][0])[-1]
            return [f"clusterctl execution list --job {job}"]
        if address.path == "/workers":
            return ["clusterctl worker list"]
        self.assertRegex(address.path, r"^/executions/\w+$")
        return [f"clusterctl {verb} {self.last_name}" for verb in ("logs", "execution get")]

    def assert_everywhere(self, job, command):
        self.assertEqual(first_command(self.site.ctl("job", "get", job), "next step"), command)
        self.assertEqual(self.health(job)["nextCommand"], command)
        self.open(f"/jobs/{job}")
        button = self.main.locator(".button.main")
        expect(button).to_have_count(1)
        label, target = button.inner_text(), urlsplit(button.get_attribute("href")).path
        self.press(label, within=self.main.locator(".heading").first)
        self.assertIn(command, self.command_of_page())
        for page in "/", "/jobs":
            self.open(page)
            row = self.main.locator("tbody tr").filter(
                has=self.page.locator(f'a[href="/jobs/{job}"]')
            )
            first = row.locator(".button").first
            self.assertEqual(
                (first.inner_text(), urlsplit(first.get_attribute("href")).path), (label, target)
            )

    def test_the_main_button_is_the_first_command_of_the_mail_in_every_state(self):
        for job, (_, _, flags) in JOBS.items():
            self.create(job, *flags)
            self.addCleanup(self.site.ctl, "job", "delete", job, "--yes", "--live", "cancel")
            if job not in ("idle", "blocked"):
                self.site.enqueue(job)
        states = self.site.get("/openapi.json")["components"]["schemas"]["JobHealth.State"]["enum"]
        covered = {state for state, _, _ in JOBS.values()}
        self.assertEqual(covered, set(states) - {"HEALTHY", "STATE_UNSPECIFIED"})
        for job, (state, reason, _) in JOBS.items():
            with self.subTest(job):
                command = self.mailed_command(job)
                health = self.health(job)
                self.assertEqual((health["state"], health["reason"]), (state, reason))
                self.assert_everywhere(job, command)

    def test_the_step_follows_a_rerun_and_a_dismissal(self):
        gate = self.site.directory / "gate"
        wait = f"load:migrate -- test -e {gate} && sleep 600"
        self.create(
            "etl", "--step", "migrate -- true", "--step", wait, "--notify-remind-every", "1s"
        )
        self.addCleanup(self.site.ctl, "job", "delete", "etl", "--yes", "--live", "cancel")
        failed = self.site.enqueue("etl", "FAILED")
        gate.touch()
        rerun = self.site.ctl("execution", "requeue", failed, "-o", "name").strip()
        follow = f"clusterctl execution get {rerun}"
        eventually("the reminder names the rerun", lambda: self.mailed_command("etl") == follow)
        self.assert_everywhere("etl", follow)
        self.site.ctl("execution", "cancel", rerun, "--grace", "0s")
        self.site.wait(rerun, "CANCELLED")
        gate.unlink()
        failed = self.site.enqueue("etl", "FAILED")
        self.open("/")
        self.press("Dismiss…", within=self.row("etl"))
        self.sees("stays failing")
        self.press("Dismiss failures")
        runs = "clusterctl execution list --job etl"
        eventually("the reminder offers no rerun", lambda: self.mailed_command("etl") == runs)
        self.assert_everywhere("etl", runs)

    def test_a_job_that_failed_as_a_step_is_repaired_through_its_flow(self):
        self.create("charge", "--command", "false")
        self.create("order", "--step", "reserve -- true", "--step", "charge:reserve")
        run = self.site.enqueue("order", "FAILED")
        self.open("/jobs/charge")
        self.press("Run failed parts again…", within=self.main.locator(".heading").first)
        self.assertEqual(self.command_of_page(), [f"clusterctl execution requeue {run}"])

    def assert_undone(self, job, run):
        """The job is healthy, but every place offers to repeat the run."""
        command = f"clusterctl execution requeue {run}"
        self.assertEqual(self.health(job)["state"], "HEALTHY")
        self.assertEqual(first_command(self.site.ctl("job", "get", job), "next step"), command)
        for page in f"/jobs/{job}", f"/executions/{run}":
            self.open(page)
            self.press(self.main.locator(".button.main").inner_text())
            self.assertEqual(self.command_of_page(), [command])

    def trigger(self, schedule, state):
        run = self.site.ctl("schedule", "trigger", schedule, "-o", "name").strip()
        self.site.wait(run, state)
        return run

    def test_the_success_of_another_schedule_leaves_the_repair_as_the_next_step(self):
        fixed = self.site.directory / "eu-is-up"
        self.create("export", "--param", "to=us", "--command", f"test $to = us -o -e {fixed}")
        for to in "eu", "us":
            self.site.ctl(
                "schedule", "create", to, "--job", "export", "--cron", YEARLY[1], f"to={to}"
            )
        failed = self.trigger("export/eu", "FAILED")
        command, sent = self.mailed_command("export"), len(self.mail.mails)
        for _ in range(21):
            self.trigger("export/us", "COMPLETED")
        self.assertEqual(self.mailed_command("export", after=sent), command)
        self.assertIn("recovered", self.mail.mails[-1].text)
        self.assert_undone("export", failed)
        self.open("/")
        self.sees("Unresolved", within=self.row("export"))
        expect(self.row("export").locator(".button")).to_have_text(["Run again…", "Dismiss…"])
        fixed.touch()
        self.trigger("export/eu", "COMPLETED")
        self.assertEqual(self.health("export")["nextCommand"], command)
        self.site.wait(self.site.ctl(*command.split()[1:], "-o", "name").strip(), "COMPLETED")
        self.assertFalse(self.health("export").get("nextCommand"))

    def test_a_failure_without_a_time_stays_owed_but_names_its_later_success(self):
        fixed = self.site.directory / "a-is-up"
        self.create("send", "--param", "to=b", "--command", f"test $to = b -o -e {fixed}")
        failed = self.site.enqueue("send", "FAILED", payload={"to": "a"})
        fixed.touch()
        again = self.site.enqueue("send", "COMPLETED", payload={"to": "a"})
        for _ in range(21):
            self.site.enqueue("send", "COMPLETED")
        self.assertEqual(
            self.health("send")["nextCommand"], f"clusterctl execution requeue {failed}"
        )
        self.open(f"/executions/{failed}")
        expect(self.main.locator(".button.main")).to_have_text("Dismiss…")
        self.open(f"/executions/{failed}/requeue")
        expect(self.main.locator(f".preview .callout a[href$='{again}']")).to_be_visible()

    def test_a_cancelled_scheduled_run_is_continued_instead_of_started_anew(self):
        self.create("hang", "--step", "fetch -- true", "--step", "load:fetch -- sleep 600", *YEARLY)
        year = "--from", "2025-01-01", "--until", "2026-01-01"
        self.site.ctl("schedule", "backfill", "hang", *year, "--yes", "--no-wait")

        def cancel_live_run():
            found = eventually(
                "a run", lambda: self.site.executions("job = hang AND state = RUNNING")
            )
            run = found[0].get("parent") or found[0]["id"]
            self.site.ctl("execution", "cancel", run, "--grace", "0s")
            return self.site.wait(run, "CANCELLED")

        first = cancel_live_run()
        health = self.health("hang")
        self.assertEqual(health["reason"], "TIMES_OWED")
        self.assertEqual(health["nextCommand"], "clusterctl schedule backfill hang/default --owed")
        self.site.ctl(*health["nextCommand"].split()[1:], "--yes", "--no-wait")
        self.assertEqual(cancel_live_run()["requeuedFrom"], first["id"])

    def test_an_allowed_failure_leads_to_its_step(self):
        self.create("optional", "--command", "false")
        steps = [{"name": "try", "job": "optional", "allowFailure": True}]
        self.site.api.ok("POST", "/jobs", {"name": "lenient", "steps": steps})
        run = self.site.enqueue("lenient", "COMPLETED")
        health = self.health("optional")
        self.assertIn(f"requeue {run} --from STEP", health["nextStep"])
        self.open("/jobs/optional")
        expect(self.main.locator("a[href$='/requeue']")).to_have_count(0)
        self.press("View execution", within=self.main.locator(".heading").first)
        self.press("Run from here…")
        self.assertEqual(self.command_of_page(), [f"clusterctl execution requeue {run} --from try"])

    def test_a_paused_queue_is_resumed_from_the_jobs_page(self):
        self.create("tape", "--command", "true", "--queue", "backups")
        self.site.post("/queues/backups:pause")
        run = self.site.enqueue("tape")
        self.assert_everywhere("tape", "clusterctl queue resume backups")
        self.open("/jobs/tape")
        self.press("Resume queue…", "Resume", within=self.main.locator(".heading").first)
        self.site.wait(run, "COMPLETED")
