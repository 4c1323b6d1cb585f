"""Actions on schedules, events and freezes, by their buttons, and what the API says afterwards."""

import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from browser import ConsoleTest
from playwright.sync_api import expect


class Schedules(ConsoleTest):
    def open_new(self, job, handler="done.sh", **schedule):
        """Opens a new schedule of a new job, and returns its path."""
        self.site.job(job, handler)
        # Far from now, so that no due time passes during a test.
        hour = (datetime.now(ZoneInfo("Europe/Berlin")).hour + 6) % 24
        self.site.schedule(job, "daily", **{"cron": f"30 {hour} * * *"} | schedule)
        self.open(path := f"/schedules/{job}/daily")
        return path

    def test_cron_builder(self):
        self.open("/schedules/-/new")
        self.field("Custom").check()
        self.fill({"Minute": "15", "Hour": "4", "Weekday": "MON"})
        expect(self.field("Cron expression")).to_have_value("15 4 * * MON")
        self.sees("04:15", "Monday", within=self.main.locator(".preview"))
        expect(self.main.locator(".times li")).to_have_count(10)
        self.fill({"Cron expression": "*/5 9-17 1 JAN *"})
        boxes = {"Minute": "*/5", "Hour": "9-17", "Day": "1", "Month": "JAN", "Weekday": "*"}
        for label, value in boxes.items():
            expect(self.field(label)).to_have_value(value)
        self.fill({"Cron expression": "0 25 * * *"})
        expect(self.main.locator("mark")).to_have_text("25")

    def test_life_of_a_schedule(self):
        path = "/schedules/report/nightly"
        self.open("/jobs/report")
        self.press("Add schedule…")
        self.field("Custom").check()
        self.fill({"Name": "nightly", "Minute": "30", "Month": "7"})
        self.press("Create")
        made = self.site.get(path)
        self.assertEqual((made["cron"], made["zone"]), ("30 2 * 7 *", "Europe/Berlin"))
        self.sees("02:30", within=self.main.locator("#coming"))

        self.press("Edit…")
        self.fill({"Hour": "4"})
        self.field("If the previous run is still active").select_option(label="Run both")
        self.press("Save")
        edited = self.site.get(path)
        self.assertEqual((edited["cron"], edited["overlap"]), ("30 4 * 7 *", "ALLOW"))

        self.press("Pause…")
        self.fill({"Reason": "the export is full"})
        self.press("Pause")
        self.sees("Paused", "the export is full")
        self.assertEqual(self.site.get(path)["pause"]["note"], "the export is full")
        self.press("Resume")
        self.assertNotIn("pause", self.site.get(path))

        self.press("Delete…", "Delete")
        self.assertFalse(self.site.has(path))

    def test_the_list_has_no_next_run_for_a_disabled_job(self):
        for job in "valve-on", "valve-off":
            self.site.job(job, schedule="0 2 1 7 *")
        self.site.api.ok("PUT", "/jobs/valve-off/disable", {})
        self.open("/schedules?filter=valve")
        expect(self.row("valve-on").locator("time")).to_have_count(1)
        expect(self.row("valve-off").locator("time")).to_have_count(0)
        expect(self.main.locator("tbody td:nth-child(2)")).to_have_text(["valve-off", "valve-on"])

    def test_run_now(self):
        self.open_new("trim", payload={"keep": 7})
        self.press("Run now…", "Run now")
        self.assertEqual(self.site.wait(self.last_name, "COMPLETED")["payload"], {"keep": 7})

    def test_skip_and_unskip(self):
        path = self.open_new("scrub")
        second = self.main.locator("#coming tbody tr").nth(1)
        due = datetime.fromisoformat(second.locator("time").get_attribute("datetime"))
        self.press("Skip…", "Skip", within=second)
        self.sees("Skipped", within=second)
        skipped = self.site.get(path)["skippedTimes"]
        self.assertEqual([datetime.fromisoformat(time) for time in skipped], [due])
        self.press("Undo skip", within=second)
        self.assertFalse(self.site.get(path).get("skippedTimes"))

        self.open("/schedules")
        self.press("Next 24 hours")
        self.press("Skip…", "Skip", within=self.row("scrub/daily"))
        self.sees("Skipped", within=self.row("scrub/daily"))
        self.assertEqual(len(self.site.get(path)["skippedTimes"]), 1)

    def test_skip_keeps_the_place_in_a_long_list(self):
        self.open_new("sweep", cron="*/10 * * * *")
        self.open("/schedules/-/coming?filter=sweep")
        key = self.main.locator("#forecast tbody tr").nth(45).get_attribute("data-key")
        row = self.main.locator(f'tr[data-key="{key}"]')
        self.press("Skip…", "Skip", within=row)
        self.sees("Skipped", within=row)
        expect(row).to_be_in_viewport()
        self.site.api.ok("DELETE", "/schedules/sweep/daily")

    def test_a_day_with_too_many_due_times_says_where_it_ends(self):
        start = f"{datetime.now() + timedelta(days=3):%F}T00:00:00Z"
        path = self.open_new("poll", cron="* * * * * *", startTime=start)
        self.addCleanup(self.site.api.ok, "DELETE", path)
        self.open(f"/schedules/-/coming?from={start}")
        expect(self.main).not_to_contain_text("too many")
        self.press("View runs", within=self.row("poll/daily", "#frequent"))
        self.sees("too many scheduled runs", "5,000 scheduled runs")
        expect(self.control("Continue from there")).to_have_attribute(
            "href", re.compile("T01%3A23")
        )

    def test_backfill_in_the_viewers_zone(self):
        self.open_new("tally", cron="30 2 * 3 *")
        self.press("Backfill…")
        self.fill({"From": "2025-03-01T02:00", "Until (exclusive)": "2025-03-03T02:15"})
        expect(self.main.locator(".count")).to_have_text("2 scheduled runs")
        self.press("Run")
        self.sees("Succeeded")
        dues = sorted(one["due"]["dueTime"] for one in self.site.executions('job = "tally"'))
        self.assertEqual(dues, ["2025-03-01T01:30:00Z", "2025-03-02T01:30:00Z"])
        self.open("/schedules/tally/daily")
        expect(self.row("started by backfill", "#past")).to_have_count(2)

    def test_the_calendar_runs_and_dismisses_the_selected_days(self):
        command = 'case "$CARILLON_DUE" in 2025-03-0[23]T00:30*) exit 1;; esac'
        self.site.post("/jobs", name="dated", command=command, retry={"retries": 0})
        self.site.schedule("dated", "daily", "30 0 * 3 *", catchUp="EACH")
        month = "/schedules/dated/daily?month=2025-03"

        def act(action, days, count):
            self.open(month)
            for day in days:
                self.main.locator(f".time-calendar label[title^='2025-03-0{day}']").click()
            self.press(action + "…", within=self.main.locator(".time-calendar"))
            expect(self.main.locator(".count")).to_have_text(count)
            self.press(action)

        def days():
            listed = self.site.get("/scheduled-times", schedule="dated/daily", month="2025-03")[
                "days"
            ]
            return [day.get("state") for day in listed[:5]]

        act("Run", [1, 2, 3], "3 scheduled runs")
        self.sees("2 of 3 scheduled runs did not complete")
        self.assertEqual(days(), ["DONE", "FAILED", "FAILED", None, None])
        self.open(month)
        expect(self.main.locator(".time-calendar .owed")).to_have_count(2)
        act("Dismiss", [1, 2], "1 scheduled time")
        self.is_told("Dismissed 1 scheduled time.")
        self.site.api.ok("PATCH", "/jobs/dated", {"command": "true"})
        act("Run", [1, 2, 3, 4], "2 scheduled runs")
        self.sees("Succeeded")
        self.assertEqual(days(), ["DONE", "DISMISSED", "DONE", "DONE", None])

    def test_a_stopped_backfill_lists_its_failed_run_and_resumes(self):
        self.site.post("/jobs", name="loader", command="false", retry={"retries": 0})
        self.site.schedule("loader", "daily", "0 3 * 3 *")
        self.open("/schedules/loader/daily/backfill")
        self.fill({"From": "2025-03-01T02:00", "Until (exclusive)": "2025-03-04T02:00"})
        self.field("Stop at the first failed run").check()
        expect(self.main.locator(".count")).to_have_text("3 scheduled runs")
        self.press("Run")
        self.sees("1 of 3 scheduled runs did not complete")
        expect(self.main.locator("#failed-runs tbody tr")).to_have_count(1)
        self.press("Resume…")
        expect(self.main.locator(".count")).to_have_text("2 scheduled runs")
        expect(self.field("Stop at the first failed run")).to_be_checked()

    def test_a_skipped_due_time_says_why(self):
        path = self.open_new("slow", "patch.sh", cron="* * * * * *", overlap="SKIP")
        self.addCleanup(self.site.api.ok, "DELETE", path)
        skipped = self.row("Skipped", "#past").first
        self.sees("because", "was still active", within=skipped)
        (live,) = self.site.executions('job = "slow"')
        expect(skipped.locator(f"a[href$='{live['id']}']")).to_be_visible()

    def test_freeze_until_six_in_the_viewers_zone(self):
        # Half an hour off UTC, and with no change of clocks.
        zone = ZoneInfo("Asia/Kolkata")
        self.page = self.profile(timezone_id=zone.key).new_page()
        self.open("/")
        before = datetime.now(zone)
        self.press("Freeze…")
        self.fill({"Reason": "the switch is replaced"})
        self.press("Freeze")
        (freeze,) = self.site.get("/freezes")["freezes"]
        self.addCleanup(self.site.api.ask, "POST", f"/freezes/{freeze['id']}:unfreeze", {})
        until = datetime.fromisoformat(freeze["pause"]["untilTime"]).astimezone(zone)
        self.assertEqual(f"{until:%T}", "06:00:00")
        self.assertTrue(before < until <= datetime.now(zone) + timedelta(days=1), until)

        self.site.job("thaw")
        waiting = self.site.enqueue("thaw")
        banner = self.page.get_by_role("banner")
        for path in "/jobs", "/events", "/jobs/-/new", f"/executions/{waiting}":
            self.open(path)
            words = re.compile(r"Everything is frozen until (\w+ )?06:00")
            self.sees(words, "the switch is replaced", within=banner)
        self.sees("Frozen")
        self.press("Unfreeze…", "Unfreeze", within=banner)
        expect(banner).not_to_contain_text("frozen")
        self.site.wait(waiting, "COMPLETED")

    def test_publish_an_event_and_trace_it(self):
        self.open("/events")
        self.press("Publish…")
        self.fill({"Name": "vm.created", "Key": "db9", "Payload": '{"address": "10.4.0.19"}'})
        self.sees("This event triggers 1 job", "register-dns")
        self.press("Publish")
        event = self.site.get(f"/events/-/{self.last_name}")
        self.assertEqual((event["key"], event["payload"]), ("db9", {"address": "10.4.0.19"}))
        tree = self.main.locator(".tree")
        self.sees("event vm.created", "Completed register-dns", within=tree)
        self.press("register-dns", within=tree)
        self.assertEqual(self.site.get(f"/executions/{self.last_name}")["causation"], event["id"])
        self.unfold("Causes and effects")
        self.sees("vm.created", "db9", within=tree)

    def test_events_arrive_live_through_the_filter(self):
        def publish(name, key, source="ups-2"):
            self.site.post("/events", name=name, key=key, source=source)

        def lists(*keys):
            expect(self.main.locator("tbody tr")).to_have_text([re.compile(key) for key in keys])

        publish("power.lost", "first")
        self.open("/events")
        self.fill({"Name": "power.*", "Source": "ups-2"})
        self.press("Filter")
        self.sees("Live")
        publish("door.opened", "other-name")
        publish("power.lost", "other-source", source="ups-1")
        publish("power.restored", "second")
        lists("second", "first")
        self.control("Pause").click()
        publish("power.lost", "third")
        self.sees("1 new")
        lists("second", "first")
        self.control("Resume").click()
        lists("third", "second", "first")
        self.fill({"Key": "second"})
        self.press("Filter")
        lists("second")
