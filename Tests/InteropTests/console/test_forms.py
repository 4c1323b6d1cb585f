"""The form of a job, its copy and export, a module's page, the settings, and time pickers."""

import json
import os
import subprocess
import tempfile

from browser import PHONE, overflow, violations
from estate_case import EstateTest
from nodes import BIN
from playwright.sync_api import expect

GENERAL, HANDLER = "Description, queue and retries", "A handler instead of a command"


class Forms(EstateTest):
    def forget(self, *paths):
        for path in paths:
            self.addCleanup(lambda p=path: self.site.has(p) and self.site.api.ok("DELETE", p))

    def is_wrong(self, label):
        expect(self.field(label)).to_have_attribute("aria-invalid", "true")
        expect(self.field(label)).to_be_visible()

    def foresees(self, *texts):
        self.sees(*texts, within=self.main.locator("#derived"))

    def apply(self, file):
        home = self.enterContext(tempfile.TemporaryDirectory())
        endpoint = f"127.0.0.1:{self.site.api.port - 80}"
        return subprocess.run(
            [BIN / "clusterctl", "job", "apply", "-f", "-", "--endpoint", endpoint],
            env=os.environ | {"HOME": home, "CARILLON_TOKEN": self.site.tokens["admin"]},
            input=file,
            capture_output=True,
            text=True,
            check=False,
        )

    def export(self, job):
        self.open(f"/jobs/{job}")
        with self.page.expect_download() as download:
            self.action("Export").click()
        return download.value.path().read_text()

    def test_from_nothing_to_a_scheduled_command(self):
        self.forget("/secrets/dump/key", "/jobs/dump")
        self.open("/jobs/-/new")
        expect(self.control("Create")).to_be_in_viewport()
        self.fill({"Name": "dump", "Command": "pg_dump shop"})
        self.field("Monthly").check()
        for offer in "app1", "on-call", "db-password":
            self.control(offer).click()
        self.unfold("Create a secret")
        self.fill({"Secret name": "dump/key", "Secret value": "s3cr3t7"})
        self.foresees("02:00", "creates the secret dump/key", "--secret dump/key=DUMP_KEY")
        expect(self.main).not_to_contain_text("will fail")
        self.assertEqual(violations(self.page), [])
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        self.assertEqual(self.press_twice("Create"), self.site.url + "/jobs/dump")
        job = self.site.get("/jobs/dump")
        self.assertEqual(
            (job["schedule"], job["zone"], job["placement"]["required"], job["notify"]["to"]),
            ("0 2 1 * *", "Europe/Berlin", 'host = "app1"', ["on-call"]),
        )
        self.assertEqual([s["environment"] for s in job["secrets"]], ["DB_PASSWORD", "DUMP_KEY"])
        self.assertEqual(self.site.get("/secrets/dump/key")["users"], ["job dump"])

    def test_a_wrong_entry_makes_nothing_and_never_echoes_the_secret(self):
        self.tolerate(400, 403, 409)
        self.forget("/secrets/half", "/jobs/half")
        right = {"Name": "half", "Command": "true", "Cron expression": "", "Hosts": ""}
        right |= {"Secret name": "half", "Secret value": "s3cr3t7"}
        self.open("/jobs/-/new")
        self.unfold("Create a secret")
        for label, text in [
            ("Name", "refund-sync"),
            ("Command", ""),
            ("Cron expression", "61 * * * *"),
            ("Hosts", "host ="),
            ("Secret name", "db-password"),
            ("Secret name", "no name"),
            ("Secret value", ""),
        ]:
            self.fill(right | {label: text})
            self.press("Create")
            self.is_wrong(label)
            expect(self.field(label)).to_have_value(text)
            self.assertNotIn("s3cr3t7", self.page.content())
            self.assertFalse(self.site.has("/jobs/half") or self.site.has("/secrets/half"), label)
        self.fill(right)
        self.page.context.clear_cookies()
        self.press("Create")
        self.sees("Your session has expired")
        self.assertNotIn("s3cr3t7", self.page.content())

    def test_a_secret_is_asked_for_again_if_its_form_is_gone(self):
        self.tolerate(404)
        self.site.post("/secrets", name="gone", value="eA==")
        self.open("/cluster/secrets/gone/set")
        self.site.api.ok("DELETE", "/secrets/gone")
        self.fill({"Value": "s3cr3t7"})
        self.press("Save")
        self.sees("Enter the secret's value again")
        self.assertNotIn("s3cr3t7", self.page.content())

    def test_a_missing_file_is_refused_and_a_new_queue_is_named(self):
        self.tolerate(400)
        self.forget("/jobs/typo")
        self.open("/jobs/-/new")
        self.unfold(HANDLER)
        self.control("billing").click()
        self.fill({"Name": "typo", "Handler": "jobs/nope.sh"})
        self.press("Create")
        self.is_wrong("Handler")
        self.assertFalse(self.site.has("/jobs/typo"))
        self.control("jobs/credit-note-sync.sh").click()
        self.unfold(GENERAL)
        self.fill({"Queue": "biling"})
        self.foresees("queue 'biling' does not exist yet")
        self.fill({"Queue": "billing", "Hosts": "host = nowhere"})
        self.press("Create")
        self.sees("no worker matching 'host = nowhere'", "Add host…")

    def test_a_narrowed_operator_without_scripts(self):
        self.forget("/jobs/own")
        self.page = self.profile(java_script_enabled=False).new_page()
        self.become("operator")
        self.page.goto(self.site.url + "/jobs/-/new")
        expect(self.field("Secret value")).to_have_count(0)
        self.fill({"Name": "own", "Command": "true", "Cron expression": "0 3 1 1 *"})
        self.control("Preview").click()
        self.foresees("03:00", "--module billing")
        self.control("Create").click()
        self.is_told("Created.")
        self.assertEqual(self.site.get("/jobs/own")["module"], "billing")

    def test_edit_copy_and_export_lose_nothing(self):
        self.forget("/jobs/rich", "/jobs/rich-copy")
        yearly = {"cron": "0 3 1 1 *", "overlap": "allow", "payload": {"age": "90s"}}
        once = {"name": "once", "atTime": "2040-01-01T00:00:00Z", "zone": "Asia/Tokyo"}
        rare = {"name": "rare", "interval": {"every": 90, "unit": "day"}, "enabled": False}
        job = {"name": "rich", "command": "true", "schedules": [yearly, once, rare]}
        job |= {"retry": {"retries": 2, "delay": "1500ms", "jitterPercent": 0}}
        job |= {"timeouts": {"startWithin": "10m"}, "resources": {"memoryBytes": "512MiB"}}
        made = self.apply(json.dumps(job))
        self.assertEqual(made.returncode, 0, made.stderr)
        self.assertIn("4 unchanged", self.apply(self.export("rich")).stdout)
        self.sees("1s500ms, doubling", "10m", "512MiB")
        self.press("Edit…", "Save")
        self.is_told("No changes to save.")

        job["environment"] = {"DB_PASSWORD": "s3cr3t7"}
        self.apply(json.dumps(job))
        hidden = self.export("rich")
        self.assertIn("passwordsAreHidden", self.apply(hidden).stderr)
        self.press("Copy…")
        self.assertNotIn("s3cr3t7", hidden + self.page.content())
        self.press("Create")
        self.assertIn("4 unchanged", self.apply(json.dumps(job | {"name": "rich-copy"})).stdout)

    def test_a_module_shows_what_is_in_force(self):
        self.forget("/jobs/extra")
        path, before = "/jobs/cart-purge", self.site.get("/jobs/cart-purge")
        change = {"schedule": "0 6 2 * *", "handler": "jobs/cart-sync.sh"}
        self.addCleanup(self.site.api.ok, "PATCH", path, {key: before[key] for key in change})
        self.site.api.ok("PATCH", path, change)
        self.site.post("/jobs", name="extra", module="shop", command="true")
        self.become("viewer")
        self.open("/modules/shop")
        expect(self.row("Modified", "#handlers")).to_have_count(1)
        row = self.row("cart-purge")
        self.sees("06:00", change["handler"], before["schedule"], before["handler"], within=row)
        self.sees("Added manually", within=self.row("extra"))

    def test_settings(self):
        self.tolerate(400)
        self.addCleanup(self.site.api.ok, "PUT", "/settings?updateMask=resultBytes", {})
        before = self.site.get("/settings")
        self.open("/cluster")
        self.press("Settings", "Edit limits…")
        for wrong in "0", "lots", "9TiB":
            self.fill({"Max result size": wrong})
            self.press("Save")
            self.is_wrong("Max result size")
        self.fill({"Max result size": "48KiB"})
        self.foresees("settings set result_bytes=48KiB")
        self.press("Save")
        self.sees("48KiB", within=self.row("result_bytes"))
        self.assertEqual(self.site.get("/settings")["retention"], before["retention"])

    def test_a_time_is_picked_in_the_zone_of_the_page(self):
        self.open("/freezes/-/new")
        self.fill({"Until": "2040-07-01T06:00"})
        self.foresees("2040-07-01T04:00:00Z")
        self.choose("Time zone", "America/New_York")
        expect(self.field("Until")).to_have_value("2040-07-01T00:00")
        # The clocks skip this time.
        self.fill({"Until": "2040-03-11T02:30"})
        self.foresees("2040-03-11T07:30:00Z")
