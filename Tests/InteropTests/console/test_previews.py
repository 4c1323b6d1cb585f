"""Every way of starting work shows the node's preview, in the console and in clusterctl."""

import re

from browser import ConsoleTest
from nodes import BIN, eventually
from playwright.sync_api import expect

PAST = ["--from", "2025-01-01", "--until", "2025-01-02"]


class Previews(ConsoleTest):
    def create(self, job, command, *flags):
        """Creates a job whose schedule passes mode=dry, and returns the file of the modes it ran with."""
        marks = self.site.directory / f"{job}.marks"
        self.fixed = self.site.directory / f"{job}.fixed"
        command = f"test -e {self.fixed} && echo $mode >>{marks} && {command}"
        self.site.ctl(
            "job", "create", job, "--param", "mode=*live|dry", "--command", command, *flags
        )
        self.site.ctl(
            "schedule", "create", "nightly", "--job", job, "--cron", "0 3 1 1 *", "mode=dry"
        )
        self.addCleanup(self.site.ctl, "job", "delete", job, "--yes", "--live", "cancel")
        return marks

    def fire(self, job, state):
        run = self.site.ctl("schedule", "trigger", f"{job}/nightly", "-o", "name").strip()
        self.site.wait(run, state)
        return run

    def said_by(self, *words):
        done = self.site.run(BIN / "clusterctl", *words)
        return done.stdout + done.stderr

    def assert_both_say(self, path, words, value, *warnings):
        """Compares a form with the dry run of its command. Each warning ends with a link to a record."""
        self.open(path)
        preview, said = self.main.locator(".preview"), self.said_by(*words, "--dry-run")
        expect(preview.locator("dt:text-is('mode') + dd")).to_have_text(
            [" ".join(value)] if value else []
        )
        if value:
            self.assertIn("mode={} ({})".format(*value), said)
        printed = re.findall(r"(?m)^ *(?:warning:?)? +(.*) 'clusterctl .* (\S+)'$", said)
        shown = preview.locator(".callout:has(a)").all()
        self.assertEqual(len(printed), len(warnings), said)
        self.assertEqual(len(shown), len(warnings))
        for (text, record), callout, (about, subject) in zip(printed, shown, warnings, strict=True):
            self.assertIn(about, text)
            self.assertEqual(record, subject)
            # The page shows the time in its own zone.
            for words in re.split(r"\S+ \S+ UTC", text[1:]):
                self.assertIn(words, callout.inner_text())
            self.assertIn(subject, callout.locator("a").get_attribute("href"))

    def test_each_way_of_starting_shows_the_values_and_what_else_has_happened(self):
        self.create("purge", "true")
        old = self.fire("purge", "FAILED")
        failure, values = ("last run failed", old), ("other values for mode", "purge/nightly")
        run = ("/jobs/purge/run", ["run", "purge"], ("live", "the job's default"))
        trigger = ("/schedules/purge/nightly/trigger", ["schedule", "trigger", "purge/nightly"])
        backfill = (
            "/schedules/purge/nightly/backfill",
            ["schedule", "backfill", "purge/nightly", *PAST],
        )
        rerun = (f"/executions/{old}/requeue", ["execution", "requeue", old])
        self.assert_both_say(*run, failure, values)
        self.assert_both_say(*trigger, ("dry", "from the schedule"), failure)
        self.assert_both_say(*backfill, ("dry", "from the schedule"))
        self.assert_both_say(*rerun, ("dry", "from the earlier run"))
        self.site.ctl("event", "publish", "disk.full")
        self.assert_both_say(
            "/events/-/replay?job=purge&filter.names=disk.full",
            ["event", "replay", "--since", "1h", "--to", "purge", "--events", "disk.full"],
            None,
            failure,
            values,
        )
        self.fixed.touch()
        new = self.fire("purge", "COMPLETED")
        self.assert_both_say(*run, values)
        self.assert_both_say(
            *rerun, ("dry", "from the earlier run"), ("a later run succeeded", new)
        )
        self.assertEqual(len(self.site.executions("job = purge")), 2)
        self.open(f"/executions/{old}")
        expect(self.main.locator(".button.main")).to_have_text("Dismiss…")
        self.open("/")
        expect(self.row("purge").locator(".button")).to_have_text(["Run again…", "Dismiss…"])
        self.assertIn("warning: a later run succeeded", self.said_by(*rerun[1]))
        self.assertIn("warning: the schedule 'nightly' passes", self.said_by("run", "purge"))

    def test_a_rerun_says_that_the_schedules_values_have_changed(self):
        self.create("copy", "true")
        old = self.fire("copy", "FAILED")
        self.site.ctl("schedule", "update", "copy/nightly", "--payload", '{"mode": "live"}')
        rerun = (f"/executions/{old}/requeue", ["execution", "requeue", old])
        changed = "other values for mode", "copy/nightly"
        self.assert_both_say(*rerun, ("dry", "from the earlier run"), changed)

    def test_a_rerun_says_that_a_lost_attempt_may_have_done_its_work(self):
        worker = self.site.add_worker("payer", "--label", "role=payer")
        flags = "--on", "role=payer", "--without-contact", "1s", "--kill-grace", "1s"
        self.site.ctl("job", "create", "pay", "--command", "sleep 60", *flags)
        self.addCleanup(self.site.ctl, "job", "delete", "pay", "--yes", "--live", "cancel")
        run = self.site.enqueue("pay", "RUNNING")
        worker.kill()
        self.site.wait(run, "FAILED")
        self.assertIn("may have done its work", self.said_by("job", "get", "pay"))
        rerun = (f"/executions/{run}/requeue", ["execution", "requeue", run])
        self.assert_both_say(*rerun, None, ("may have done its work", run))

    def test_a_rerun_asks_for_a_value_that_has_become_required(self):
        self.create("fetch", "true")
        old = self.fire("fetch", "FAILED")
        self.site.ctl("schedule", "delete", "fetch/nightly", "--yes")
        self.site.ctl("job", "update", "fetch", "--param", "mode=*live|dry", "--param", "cur")
        self.open(f"/executions/{old}/requeue")
        self.main.locator("button.main").click()
        expect(self.main.locator("[name='payload/cur']")).to_be_focused()

    def test_a_bulk_rerun_names_the_flows_whose_parts_match_and_takes_ticked_parts(self):
        self.site.ctl(
            "job", "create", "relay", "--step", "send -- echo refused >&2; exit 1", "--retries", 0
        )
        self.addCleanup(self.site.ctl, "job", "delete", "relay", "--yes", "--live", "cancel")
        run = self.site.enqueue("relay", "FAILED")
        self.open(f"/executions/-/requeue?filter=parent={run}")
        self.sees("only a part matches", run)
        said = self.said_by("execution", "requeue", "--filter", f"parent = {run}", "--dry-run")
        self.assertIn(f"by ID: {run}", said)
        [part] = self.site.executions(f"parent = {run}")
        self.open(f"/executions/-/requeue/ticked?id.{part['id']}=on")
        self.press("Run executions again")
        eventually("the rerun", lambda: self.site.get(f"/executions/{run}").get("requeuedAs"))

    def test_a_script_finds_its_own_run_first_in_the_combined_output(self):
        self.create("merge", "true")
        for words in "schedule trigger merge/nightly", "run merge":
            failed = self.fire("merge", "FAILED")
            said = self.site.run("sh", "-c", f"{BIN}/clusterctl {words} 2>&1").stdout
            own, *others = re.findall(r"\b[0-9A-Z]{13}\b", said)
            self.assertGreater(own, failed)
            self.assertIn(failed, others)
            self.site.wait(own, "FAILED")

    def test_the_main_button_repeats_the_values_of_the_failed_run(self):
        marks = self.create("clean", "true")
        self.fire("clean", "FAILED")
        self.fixed.touch()
        self.open("/jobs/clean")
        self.press("Run again…", "Run again", within=self.main.locator(".heading").first)
        self.site.wait(self.last_name, "COMPLETED")
        self.assertEqual(marks.read_text(), "dry\n")

    def test_a_run_that_begins_while_the_form_is_open_is_not_overlapped_unasked(self):
        self.tolerate(400)
        self.create("sync", "sleep 600")
        self.fixed.touch()
        self.open("/jobs/sync/run")
        running = self.fire("sync", "RUNNING")
        self.press("Run")
        self.is_refused("nothing was started")
        self.sees("already in progress")
        self.assertEqual([one["id"] for one in self.site.executions("job = sync")], [running])
        self.assertIn("would run at the same time", self.said_by("run", "sync", "--dry-run"))
        self.open("/jobs/-/run?job.sync=on")
        self.sees("another run is in progress")
        self.open("/jobs/sync/run")
        self.field("Run even though another run is in progress").check()
        self.press("Run")
        self.site.wait(self.last_name, "RUNNING")

    def test_a_form_that_is_sent_twice_does_not_overlap_with_itself(self):
        self.create("once", "sleep 600")
        self.fixed.touch()
        self.open("/jobs/once/run")
        self.assertEqual(self.press_twice("Run"), self.page.url)
        self.assertEqual(len(self.site.executions("job = once")), 1)

    def test_passwords_stay_out_of_the_preview(self):
        self.site.ctl("job", "create", "login", "--param", "password", "--command", "false")
        failed = self.site.enqueue("login", "FAILED", payload={"password": "hunter2-hunter2"})
        self.open(f"/executions/{failed}/requeue")
        self.sees("from the earlier run")
        self.assertNotIn("hunter2", self.page.content())
        self.assertNotIn("hunter2", self.said_by("execution", "requeue", failed, "--dry-run"))

    def test_a_rerun_of_all_failures_leaves_out_the_dismissed_ones(self):
        def console(job, *boxes):
            self.open(f"/executions/-/requeue?filter=job+%3D+{job}")
            self.sees("1 dismissed (skipped)")
            expect(self.row(job, "#jobs")).to_be_visible()
            for box in boxes:
                self.field(box).check()
            self.press("Run executions again")

        def command(job, *flags):
            self.site.ctl("execution", "requeue", "--job", job, "--yes", *flags)

        for way, option in (
            (console, "Include dismissed failures"),
            (command, "--include-dismissed"),
        ):
            job = way.__name__
            self.create(job, "true")
            unwanted, wanted = (self.site.enqueue(job, "FAILED") for _ in range(2))
            self.site.ctl("execution", "discard", unwanted)
            self.fixed.touch()
            way(job)
            rerun = eventually("a rerun", lambda i=wanted: self.stored(i).get("requeuedAs"))
            self.site.wait(rerun, "COMPLETED")
            self.assertTrue(self.stored(unwanted)["dismissed"])
            self.site.wait(self.site.enqueue(job, "COMPLETED"), "COMPLETED")
            self.fixed.unlink()
            self.site.enqueue(job, "FAILED")
            way(job, option)
            eventually("its rerun", lambda i=unwanted: self.stored(i).get("requeuedAs"))

    def stored(self, execution):
        return self.site.get(f"/executions/{execution}")
