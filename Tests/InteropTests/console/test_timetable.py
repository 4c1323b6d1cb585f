"""The cron builder, the list of schedules and the next 24 hours, on the estate."""

import re
from collections import Counter
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

from browser import violations
from estate_case import EstateTest
from playwright.sync_api import expect

JOB = "refund-sync"


def titles(paths):
    """Returns the names that lists show for these schedules."""
    return [path.removesuffix("/default") for path in paths]


class Builder(EstateTest):
    def writes(self, expression):
        expect(self.field("Cron expression")).to_have_value(expression)

    def test_weekdays_at_half_past_four_by_keyboard(self):
        self.open("/schedules/-/new")
        self.field("Daily").focus()
        for key in ["Tab"] * 6 + ["Space", "Tab", "Space", "Tab", *"0430"]:
            self.page.keyboard.press(key)
        self.writes("30 4 * * MON-FRI")
        expect(self.field("Weekly")).to_be_checked()
        self.sees("at 04:30 on Monday to Friday, Europe/Berlin")
        self.assertEqual(violations(self.page), [])

    def test_presets_write_the_expression(self):
        self.open("/schedules/-/new")
        self.field("Minutes").check()
        self.writes("*/5 * * * *")
        self.fill({"Minutes between runs": "7"})
        self.writes("@every 7m")
        expect(self.main.locator(".preview b")).to_have_text("every 7 minutes")
        self.field("Hourly").check()
        for minute in "20", "60":
            self.fill({"Minutes past the hour": minute})
            self.writes("20 * * * *")
        self.field("Weekly").check()
        self.field("Mon").uncheck()
        self.sees("Choose at least one day")
        self.field("Sun").check()
        self.writes("0 2 * * SUN")
        self.field("Monthly").check()
        self.field("Day of the month").select_option("Last")
        self.sees("at 02:00 on the last day of the month")

    def test_the_builder_follows_and_keeps_what_it_cannot_show(self):
        self.open("/schedules/-/new")
        chosen = self.main.locator(".cron-builder :checked:enabled + span")
        self.fill({"Cron expression": "5 23 * * tue,6-7"})
        expect(chosen).to_have_text(["Weekly", "Tue", "Sat", "Sun"])
        expect(self.field("Time")).to_have_value("23:05")
        for text in "*/7 * * * *", "0 2 1 * MON", "0 2 * * 5#2", "9 0 2 * * *", "@every 2d":
            self.fill({"Cron expression": text})
            expect(chosen).to_have_text(["Custom"])
            self.field("Custom").press("ArrowLeft")
            self.writes("5 23 1 * *")
            self.page.keyboard.press("ArrowRight")
            self.writes(text)

    def test_an_edit_reaches_the_whole_definition_and_keeps_the_rest(self):
        path = f"/schedules/{JOB}/later"
        interval = {"every": 90, "unit": "MINUTE", "anchorTime": "2040-01-01T00:00:00.500Z"}
        more = {"endTime": "2041-07-01T00:00:00Z", "jitter": "90s", "labels": {"a": "b"}}
        made = self.site.post("/schedules", job=JOB, name="later", interval=interval, **more)
        self.addCleanup(self.site.api.ok, "DELETE", path)
        self.open(path)
        self.sees("every 90 minutes", "1m30s", "Interval anchor")
        self.press("Edit…", "Save")
        self.is_told("No changes to save")

        self.press("Edit…")
        self.main.locator("details").evaluate_all("(all) => all.forEach((d) => (d.open = true))")
        self.fill({"Minutes between runs": "45", "End time": "2042-07-01T02:00", "Jitter": "soon"})
        self.fill({"Catch-up window": "2h"})
        self.field("Enabled").uncheck()
        self.tolerate(400, 409, 412)
        self.press("Save")
        expect(self.field("Jitter")).to_have_attribute("aria-invalid", "true")
        self.fill({"Jitter": "5m"})
        theirs = {"startTime": "2039-01-01T00:00:00Z"}
        self.site.api.ok("PATCH", path, theirs)
        self.press("Save", "Save")
        wanted = {"interval": made["interval"] | {"every": 45}, "endTime": "2042-07-01T00:00:00Z"}
        wanted |= {"jitter": "300s", "catchUpWindow": "7200s", "enabled": False}
        wanted |= {"zone": "UTC", "labels": {"a": "b"}} | theirs
        stored = self.site.get(path)
        self.assertEqual({key: stored.get(key) for key in wanted}, wanted)

        self.press("Edit…")
        self.field("Once").check()
        self.fill({"Run once at": "2040-02-01T09:00"})
        self.field("Daily").check()
        self.field("Once").check()
        self.press("Save")
        self.assertEqual(self.site.get(path)["atTime"], "2040-02-01T08:00:00Z")

    def test_an_operator_chooses_from_the_own_jobs(self):
        self.become("operator")
        self.open("/schedules/-/new")
        options = self.field("Job").locator("option")
        expect(options).to_have_text(["Choose a job"] + [re.compile(r"\(billing\)")] * 50)


class Lists(EstateTest):
    def schedules(self, **query):
        return self.site.get("/schedules", pageSize=1000, **query).get("schedules", [])

    def test_counts_order_and_search_cover_all_pages(self):
        everything = self.schedules()
        paths = sorted((f"{one['job']}/{one['name']}" for one in everything), reverse=True)
        self.open("/schedules")
        self.press("Schedule", "Next page")
        self.sees(f"51 to 100 of {len(paths)} schedules")
        expect(self.main.locator("tbody td:nth-child(2)")).to_have_text(titles(paths[50:100]))
        self.press("Failing 40")
        expect(self.main.locator("tbody .badge.failed")).to_have_text(["Failing"] * 40)
        self.open("/schedules?filter=02:00+Every+day")
        nightly = sum(one.get("cron") == "0 2 * * *" for one in everything)
        expect(self.row("at 02:00 every day")).to_have_count(nightly)
        self.sees(f"of {nightly} schedules")

    def test_ticked_schedules_are_paused_and_resumed(self):
        monthly = self.schedules(filter='expression : " 15 * *" AND paused = false')[:3]
        paths = [f"{one['job']}/{one['name']}" for one in monthly]
        for path in paths:
            self.addCleanup(self.site.api.ask, "POST", f"/schedules/{path}:resume", {})
        self.site.post(f"/schedules/{paths[0]}:pause", note="earlier")

        def act(button):
            for path in paths:
                self.field(f"Select {path}").check()
            self.press(button, within=self.main.locator(".ticks"))

        def notes():
            return [self.site.get(f"/schedules/{p}").get("pause", {}).get("note") for p in paths]

        self.open("/schedules?filter=15+month")
        act("Pause…")
        self.sees("Pause 2 schedules", "is already paused", *paths)
        self.fill({"Reason": "audit"})
        self.press("Pause")
        self.assertEqual(notes(), ["earlier", "audit", "audit"])
        act("Resume…")
        self.press("Resume")
        self.assertEqual(notes(), [None] * 3)

    def test_the_timeline_counts_each_hour_of_a_chosen_day(self):
        day = datetime.now(UTC) + timedelta(days=2)
        start = datetime(day.year, day.month, day.day, 12, tzinfo=UTC)
        query = {"filter": 'NOT expression : " * * * *"', "range.startTime": f"{start:%FT%TZ}"}
        items = self.site.get("/schedules:forecast", pageSize=1000, **query)["items"]
        hours = Counter(datetime.fromisoformat(item["dueTime"]).hour for item in items)
        self.open("/schedules/-/coming")
        expect(self.main.locator(".picker")).not_to_contain_text("UTC")
        self.fill({"Start time": f"{start.astimezone(ZoneInfo('Europe/Berlin')):%FT%R}"})
        self.press("Show")
        self.sees(f"{len(items)} scheduled runs from", "50 frequent schedules")
        counts = [re.compile(f":00 {hours[hour % 24]} scheduled") for hour in range(12, 36)]
        expect(self.main.locator("#timeline nav a")).to_have_text(counts)

        listed = self.main.locator("#forecast td.wide a")
        paths = listed.all_inner_texts()
        while self.control("Next page").count():
            self.press("Next page")
            paths += listed.all_inner_texts()
        self.assertCountEqual(paths, titles(item["schedule"] for item in items))

    def test_two_at_night_is_one_click_away_and_skip_names_it(self):
        self.page = self.profile(timezone_id="UTC").new_page()
        self.open(f"/schedules/-/coming?from={datetime.now(UTC) + timedelta(days=1):%F}T12:00Z")
        self.press(re.compile("^02:00"))
        first = self.main.locator("#forecast tbody tr").first
        path, due = first.get_attribute("data-key").split()
        self.addCleanup(self.site.post, f"/schedules/{path}:skip", undo=True)
        self.press("Skip…", within=first)
        self.sees(f"The run of {path.partition('/')[0]}", re.compile(r"scheduled for \w+ 02:00"))
        self.assertFalse(self.site.get(f"/schedules/{path}").get("skippedTimes"))
        self.press("Skip")
        self.sees("Skipped", within=first)
        self.assertEqual(self.site.get(f"/schedules/{path}")["skippedTimes"], [due])
