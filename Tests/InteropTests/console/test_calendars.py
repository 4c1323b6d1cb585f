"""Calendars, the windows of queues, and freezes by filter."""

from browser import ConsoleTest


class Calendars(ConsoleTest):
    def test_excluded_times_are_made_up(self):
        self.open("/calendars/-/new")
        self.fill({"Name": "always", "Days": "Name;Date\n<b>Rest</b>;01-01..12-31"})
        self.press("Create")
        self.sees("<b>Rest</b>", "01-01 to 12-31")
        self.site.job("resting")
        self.site.schedule("resting", "often", "* * * * * *", calendars=["always"])
        self.open("/schedules/resting/often")
        self.sees("because of a calendar", "Excluded")
        self.site.post("/schedules/resting/often:pause")
        skip = self.site.get("/skips", schedule="resting/often")["skips"][0]
        self.press("Run missed…")
        self.sees(f"{skip['count']} scheduled run")
        self.press("Run")
        made_up = self.site.get("/skips", schedule="resting/often")["skips"][0]["madeUpBy"]
        self.assertEqual(self.site.get(f"/operations/{made_up}")["total"], skip["count"])

    def test_a_window_and_a_freeze_say_why_an_execution_waits(self):
        self.site.job("closed", queue="backups")
        self.open("/queues/backups/edit")
        self.fill({"Blackout windows": "0 * * * * for 2h"})
        self.press("Save")
        self.open(path := "/executions/" + self.site.enqueue("closed"))
        self.sees("Blackout window")
        self.open("/freezes/-/new")
        self.fill({"Filter": "name = closed"})
        self.press("Freeze")
        self.sees("Jobs with name = closed are frozen", within=self.page.locator("#strip"))
        self.site.ctl("queue", "update", "backups", "--no-windows")
        self.open(path)
        self.sees("Frozen")
        self.site.ctl("unfreeze")
        self.sees("Completed")
