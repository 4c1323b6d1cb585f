"""Actions on queues, workers, modules and members, and what the API says afterwards."""

import gzip
import re
import shlex

from browser import ConsoleTest
from datacenter import module
from nodes import BIN, eventually, free_port
from playwright.sync_api import expect
from rest_api import tar


class Cluster(ConsoleTest):
    def test_queue(self):
        self.site.job("copy", queue="backups")
        self.open("/queues")
        self.press("Pause…", within=self.row("backups"))
        self.fill({"Reason": "no tapes"})
        self.press("Pause")
        self.assertEqual(self.site.get("/queues/backups")["pause"]["note"], "no tapes")
        kept = self.site.enqueue("backup-database")
        purged = [self.site.enqueue("copy") for _ in range(2)]

        self.press("Edit…")
        self.fill({"Max concurrent runs": "2", "Max queue length": "500"})
        self.press("Save")
        queue = self.site.get("/queues/backups")
        self.assertEqual((queue["concurrency"], queue["depthLimit"]), (2, "500"))

        self.press("Change priority…")
        self.field("Priority").select_option("2")
        self.sees("3 executions")
        self.press("Change priority")
        self.sees("Succeeded")
        self.assertEqual(self.site.get(f"/executions/{kept}")["priority"], 2)

        self.open("/queues/backups")
        self.press("Purge…")
        self.fill({"Filter": 'job = "copy"'})
        self.sees("2 executions")
        self.press("Purge")
        for execution in purged:
            self.site.wait(execution, "CANCELLED")

        self.open("/queues")
        self.press("Resume…", "Resume", within=self.row("backups"))
        self.site.wait(kept, "COMPLETED")

    def test_a_backlog_hides_no_other_job_on_the_overview(self):
        for job in "flood", "straggler":
            self.site.job(job, queue=job)
        self.site.post("/executions:batch", requests=[{"job": "flood"}] * 500)
        self.site.enqueue("straggler")
        self.open("/")
        for job in "flood", "straggler":
            self.sees("waiting for a suitable worker", within=self.row(job, "#attention"))

    def test_drain_and_resume_a_worker(self):
        self.open("/workers")
        self.press("Drain…", "Drain")
        self.assertIn(self.site.get("/workers/rack-a1")["state"], ("DRAINING", "DRAINED"))
        self.sees("Drained", within=self.row("rack-a1"))
        self.press("Resume…", "Resume")
        self.assertEqual(self.site.get("/workers/rack-a1")["state"], "ACTIVE")
        self.site.enqueue("rotate-keys", "COMPLETED")

    def choose_archive(self, version, *jobs, folder=""):
        jobs = [{"name": name, "handler": "done.sh"} for name in jobs]
        archive = gzip.compress(module("cooling", version, jobs, folder=folder)[1])
        file = {"name": "cooling.tgz", "mimeType": "application/gzip", "buffer": archive}
        self.field("Archive").set_input_files(file)

    def test_life_of_a_module(self):
        path = "/modules/cooling"
        self.open("/modules")
        self.press("Upload…")
        self.choose_archive("1.0.0", "fans", "pumps")
        self.sees("Dry run of cooling 1.0.0", "job fans", "job pumps")
        self.assertFalse(self.site.has(path))
        self.press("Apply")
        self.site.enqueue("fans", "COMPLETED")

        self.press("Upload new version…")
        self.choose_archive("2.0.0", "fans")
        self.sees("Deleted", within=self.row("job pumps"))
        self.assertTrue(self.site.has("/jobs/pumps"))
        self.press("Apply")
        self.assertEqual(self.site.get(path)["moduleVersion"], "2.0.0")
        self.assertFalse(self.site.has("/jobs/pumps"))

        self.press("Roll back…", within=self.row("1.0.0"))
        self.sees("job pumps")
        self.press("Roll back")
        self.assertEqual(self.site.get(path)["moduleVersion"], "1.0.0")

        self.press("Disable…")
        self.fill({"Reason": "winter"})
        self.press("Disable")
        self.assertEqual(self.site.get(path)["disabled"]["note"], "winter")
        self.press("Enable…", "Enable")
        self.assertEqual(self.site.get(path)["state"], "ENABLED")
        self.press("Disable…", "Disable", "Delete…", "Delete")
        self.assertFalse(self.site.has(path))

    def test_an_archive_of_the_folder_is_refused(self):
        self.tolerate(400)
        self.open("/modules/-/apply")
        self.choose_archive("1.0.0", "fans", folder="cooling/")
        self.sees("cooling/module.json", "archive the directory's contents")
        self.press("Apply")
        self.is_refused("choose a file first")

    def test_a_yaml_manifest_is_uploaded_and_its_mistakes_have_lines(self):
        self.tolerate(400)
        self.open("/modules/-/apply")
        start = "\nname: vents\nversion: 1.10\ncapabilities:\n jobs:\n  handlers:\n  - name: vent\n"
        for line, shown in [
            ("schedule: */5 * * * *", "module.yaml, line 8"),
            ("retries: many", "line 8 of the manifest"),
            ("retries: 1", "Dry run of vents 1.10"),
        ]:
            archive = tar({"module.yaml": f"{start}    {line}\n    command: |\n     ls\n".encode()})
            file = {"name": "vents.tar", "mimeType": "application/x-tar", "buffer": archive}
            self.field("Archive").set_input_files(file)
            self.sees(shown)
        self.press("Apply")
        self.assertEqual(self.site.get("/jobs/vent")["command"], "ls\n")

    def test_forms_warn_that_an_apply_overwrites_an_owned_job(self):
        file = "name: filed\ncommand: date\nschedule: '@yearly'"
        self.site.ctl("job", "apply", "-f", "-", "--owner", "git", stdin=file)
        for path in "/jobs/filed/edit", "/schedules/filed/default/edit":
            self.open(path)
            self.sees("overwrites changes that you make here", "the owner git")

    def member_row(self, name):
        return self.main.locator(f"#members tr[data-key={name}]")

    def test_transfer_the_leadership(self):
        successor = self.site.roles()[2]
        self.open("/cluster")
        self.press("Make leader…", "Transfer", within=self.member_row(successor))
        self.sees("Leader", within=self.member_row(successor))
        self.assertEqual(self.site.roles()[0], successor)

    def test_add_promote_and_remove_a_member(self):
        def member():
            members = self.site.get("/cluster")["members"]
            return next((member for member in members if member["name"] == "n4"), None)

        self.open("/cluster")
        self.press("Add member…")
        self.fill({"Name": "n4", "Address": f"127.0.0.1:{free_port()}"})
        self.field("Add as a non-voting learner until it is promoted").check()
        self.press("Add")
        row = self.member_row("n4")
        shown = row.locator("code", has_text="clusterd").inner_text()
        self.site.spawn("n4", BIN / "clusterd", *shlex.split(shown.replace("DIR", "n4"))[1:])
        self.sees("Learner", within=row)
        eventually(
            "n4 catches up",
            lambda: int(member().get("applied", 0)) and not int(member().get("lag", 0)),
        )
        self.press("Promote…", "Promote", within=row)
        self.is_told("Promoted n4.")
        eventually("n4 votes", lambda: member().get("voter"))
        self.sees("4 of 4 up", within=self.page.get_by_role("banner"))
        self.press("Remove…", within=row)
        self.sees(re.compile("have 3 voters and tolerate 1 node failure"))
        self.press("Remove")
        expect(row).to_have_count(0)
        self.assertIsNone(member())
