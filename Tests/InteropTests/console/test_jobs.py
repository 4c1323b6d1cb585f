"""Actions on jobs and executions, by their buttons, and what the API says afterwards."""

import re
from urllib.parse import quote

from api_names import api_names_on
from browser import ConsoleTest
from nodes import eventually
from playwright.sync_api import expect


class Jobs(ConsoleTest):
    def open_list(self, job):
        self.open("/executions?filter=" + quote(f'job = "{job}"'))

    def test_life_of_a_job(self):
        self.open("/jobs")
        self.press("New job…")
        self.unfold("A handler instead of a command")
        self.unfold("Description, queue and retries")
        self.fill({"Name": "sweep", "Handler": "done.sh", "Module": "datacenter", "Retries": "1"})
        self.unfold("Labels, configuration and schema")
        self.fill({"Labels": "team=ops", "Configuration": '{"depth": 2}'})
        self.sees("clusterctl job create sweep --module datacenter --handler done.sh")
        self.press("Create")
        self.is_told("Created.")
        job = self.site.get("/jobs/sweep")
        made = job["retries"], job["labels"], job["config"]
        self.assertEqual(made, (1, {"team": "ops"}, {"depth": 2}))

        self.sees("cluster default")

        self.press("Edit…")
        self.fill({"Attempt timeout": "90s", "Max concurrent runs": "3"})
        self.press("Save")
        job = self.site.get("/jobs/sweep")
        self.assertEqual((job["timeout"], job["concurrency"]["limit"]), (90_000, 3))
        self.assertEqual((job["retries"], job["labels"], job["config"]), made)

        self.press("Disable…")
        self.fill({"Reason": "the broom is broken"})
        self.press("Disable")
        self.sees("Disabled", "the broom is broken")
        self.assertEqual(self.site.get("/jobs/sweep")["disabled"]["note"], "the broom is broken")
        self.press("Enable…", "Enable")
        self.assertTrue(self.site.get("/jobs/sweep")["enabled"])

        self.press("Delete…", "Delete")
        self.is_told("Deleted sweep.")
        self.assertFalse(self.site.has("/jobs/sweep"))

    def test_watched_jobs_are_marked_and_can_be_listed(self):
        self.site.ctl(
            "job", "create", "in-cron", "--command", "true", "--watched", "--on", "host=db1"
        )
        self.addCleanup(self.site.ctl, "job", "delete", "in-cron", "--yes")
        self.open("/jobs")
        self.press("Watched jobs")
        expect(self.row("")).to_have_text([re.compile("in-cron Watched")])

    def test_a_script_is_stored_and_shown_as_it_was_typed(self):
        script = "#!/bin/sh\necho '<b>swept</b>'\n"
        self.open("/jobs")
        self.press("New job…")
        self.fill({"Name": "script", "Command": script})
        self.press("Create")
        self.sees("echo '<b>swept</b>'")
        job = self.site.get("/jobs/script")
        self.assertEqual((job["command"], job["retries"], job.get("timeout")), (script, 0, None))
        self.press("Delete…", "Delete")

    def test_run_from_the_form_of_the_schema(self):
        self.tolerate(400)
        self.open("/jobs")
        self.press("Run…", within=self.row("create-vm"))
        self.fill({"Host name": "db7", "Cores": "99", "Disks": "[20, 500]"})
        self.field("Backup").select_option("true")
        self.press("Run")
        expect(self.field("Cores")).to_have_attribute("aria-invalid", "true")
        expect(self.field("Cores")).to_be_focused()
        self.fill({"Cores": "8"})
        self.press("Run")
        self.sees("cloning the template", "Completed")
        self.assertEqual(
            self.site.get(f"/executions/{self.last_name}")["payload"],
            {"name": "db7", "cores": 8, "image": "debian-13", "backup": True, "disks": [20, 500]},
        )

    def test_passwords_are_hidden_and_survive_an_edit(self):
        schema = {"properties": {"pin": {"type": "string", "format": "password"}}}
        config = {"db_password": "s3cr3t7", "n": 1}
        self.site.job("vault", "done.sh", payloadSchema=schema, config=config)
        done = self.site.enqueue("vault", "COMPLETED", payload={"pin": "s3cr3t7", "n": 1})
        for path in ("/jobs/vault", f"/executions/{done}", f"/executions/{done}/requeue"):
            self.open(path)
            self.assertNotIn("s3cr3t7", self.page.content())
        self.unfold("Change the values")
        self.fill({"Payload": '{"pin": "***", "n": 2}'})
        self.press("Run again")
        requeued = self.site.get(f"/executions/{self.last_name}")
        self.assertEqual(requeued["payload"], {"pin": "s3cr3t7", "n": 2})

        self.open("/jobs/vault/edit")
        self.assertNotIn("s3cr3t7", self.page.content())
        self.unfold("Labels, configuration and schema")
        self.fill({"Configuration": '{"db_password": "***", "n": 2}'})
        self.press("Save")
        self.assertEqual(self.site.get("/jobs/vault")["config"], config | {"n": 2})

    def test_a_renamed_job_keeps_its_executions(self):
        self.site.post("/jobs", name="old-name", command="true")
        run = self.site.enqueue("old-name", "COMPLETED")
        self.open("/jobs/old-name")
        self.press("Rename…")
        self.fill({"New name": "new-name"})
        self.assertEqual(self.press_twice("Rename"), self.site.url + "/jobs/new-name")
        self.sees(run[-7:])
        self.tolerate(404)
        self.open("/jobs/old-name")
        self.press("Open new-name")
        self.sees(run[-7:])

    def test_run_with_json(self):
        self.open("/jobs/create-vm")
        self.press("Run…", "Edit the payload as JSON")
        self.fill({"Payload": '{"name": "web1", "cores": 4}'})
        self.unfold("Priority, labels and hosts")
        self.field("Priority").select_option("1")
        self.press("Run")
        execution = self.site.wait(self.last_name, "COMPLETED")
        self.assertEqual(execution["payload"], {"name": "web1", "cores": 4})
        self.assertEqual(execution["priority"], 1)

    def test_run_accepts_a_bare_host_name(self):
        self.site.job("placed")
        self.open("/jobs/placed/run")
        self.unfold("Priority, labels and hosts")
        self.fill({"Hosts": "db1,db2"})
        self.press("Run")
        execution = self.site.get(f"/executions/{self.last_name}")
        self.assertEqual(execution["placement"]["required"], 'host = "db1" OR host = "db2"')

    def test_an_error_names_the_field_by_its_label(self):
        self.tolerate(400)
        self.open("/jobs/-/new")
        self.fill({"Name": "misplaced", "Command": "true", "Hosts": "host ="})
        self.press("Create")
        self.is_refused("Hosts: ")
        self.assertEqual(api_names_on(self.page), [])

    def test_a_progress_bar_shows_only_its_last_state(self):
        gate = self.site.directory / "progress-gate"
        script = f"printf '10%%\\r50%%\\r'; until [ -e {gate} ]; do sleep 0.1; done; echo 100%"
        self.site.post("/jobs", name="progress", command=script)
        self.open(f"/executions/{self.site.enqueue('progress')}")
        lines = self.page.locator("#lines pre > span:not(.system)")
        expect(lines).to_have_text([re.compile(r"\.\d{3}50%\s*$")])
        gate.touch()
        expect(lines).to_have_text([re.compile(r"\.\d{3}100%\s*$")])
        self.page.reload()
        expect(lines).to_have_text([re.compile(r"\.\d{3}100%\s*$")])

    def test_the_command_and_the_executions_come_before_the_charts(self):
        self.site.post("/jobs", name="ordered", command="echo ordered")
        self.site.enqueue("ordered", "COMPLETED")
        self.open("/jobs/ordered")
        titles = ["Command", "Recent executions", "Schedules", "Recent runs", "Duration per day"]
        expect(self.main.locator("h2")).to_have_text([*titles, "Definition"])

    def test_requeue_with_an_edited_payload(self):
        self.site.job("export", "complain.sh")
        failed = self.site.enqueue("export", "FAILED", payload={"rows": 412, "to": "/export"})
        self.open(f"/executions/{failed}")
        self.press("Run again…")
        self.unfold("Change the values")
        self.fill({"Payload": self.field("Payload").input_value().replace("/export", "/spare")})
        expect(self.main.locator("del")).to_have_text([re.compile('"to": "/export"')])
        expect(self.main.locator("ins")).to_have_text([re.compile('"to": "/spare"')])
        self.press("Run again")
        again = self.site.get(f"/executions/{self.last_name}")
        self.assertEqual(again["requeuedFrom"], failed)
        self.assertEqual(again["payload"], {"rows": 412, "to": "/spare"})

    def test_cancel_and_delete(self):
        running = self.site.enqueue("patch-kernel", "RUNNING")
        self.open(f"/executions/{running}")
        self.press("Cancel…", "Cancel execution")
        self.site.wait(running, "CANCELLED")
        expect(self.page).to_have_title(re.compile("Cancelled"))
        self.press("Delete…", "Delete")
        self.assertFalse(self.site.has(f"/executions/{running}"))

    def test_actions_take_the_filter_and_count_first(self):
        def dead_letters():
            return [one["id"] for one in self.site.executions("dead_letter = true")]

        self.site.job("bystander", "complain.sh")
        bystander = self.site.enqueue("bystander", "FAILED")
        buttons = {
            "Requeue": ("Run all again…", "Run executions again"),
            "Discard": ("Dismiss all…", "Dismiss failures"),
            "Cancel": ("Cancel all…", "Cancel executions"),
        }
        for verb, handler, state, effect in [
            ("Requeue", "complain.sh", "FAILED", lambda one: "requeuedAs" in one),
            ("Discard", "complain.sh", "FAILED", lambda one: one["id"] not in dead_letters()),
            ("Cancel", "patch.sh", "RUNNING", lambda one: one["state"] == "CANCELLED"),
        ]:
            with self.subTest(verb):
                job = self.site.job(f"to-{verb.lower()}", handler)["name"]
                paths = [f"/executions/{self.site.enqueue(job, state)}" for _ in range(3)]
                self.open_list(job)
                self.press(buttons[verb][0])
                expect(self.main.locator(".count")).to_have_text("3 executions")
                self.assertFalse(any(effect(self.site.get(path)) for path in paths))
                self.press(buttons[verb][1])
                self.sees("Queued" if verb == "Requeue" else "Succeeded", "3 of 3")
                for path in paths:
                    eventually(verb, lambda path=path, effect=effect: effect(self.site.get(path)))
        self.assertIn(bystander, dead_letters())
        self.assertNotIn("requeuedAs", self.site.get(f"/executions/{bystander}"))

    def test_stop_an_operation(self):
        # Its first execution never starts, and the others wait for that one.
        self.site.job("unserved", queue="nowhere")
        self.site.schedule("unserved", "nightly")
        week = {"startTime": "2025-03-01T00:00:00Z", "endTime": "2025-03-08T00:00:00Z"}
        operation = self.site.post("/schedules/unserved/nightly:backfill", range=week)["id"]
        self.open("/")
        self.press(f"…{operation[-7:]}", "Stop")
        self.sees("Cancelled")
        self.assertEqual(self.site.get(f"/operations/{operation}")["state"], "CANCELLED")

    def test_a_form_sent_twice_acts_once(self):
        self.site.job("once")
        self.open("/jobs/once/run")
        self.assertEqual(self.press_twice("Run"), self.page.url)
        self.assertEqual(len(self.site.executions('job = "once"')), 1)
        self.press("once", "Run…", "Run")
        self.assertEqual(len(self.site.executions('job = "once"')), 2)

    def test_rows_stay_put_and_focus_survives(self):
        self.site.job("busy", "patch.sh")
        first = self.site.enqueue("busy", "RUNNING")
        self.open_list("busy")
        link, rows = self.control(f"…{first[-7:]}"), self.main.locator("tbody tr")
        link.focus()
        top = link.bounding_box()["y"]
        for _ in range(2):
            self.site.enqueue("busy", delay="3600s")
        self.site.post(f"/executions/{first}:cancel")
        expect(self.control("2 new")).to_be_visible()
        expect(rows).to_have_text([re.compile("Cancelled")])
        expect(link).to_be_focused()
        self.assertEqual(link.bounding_box()["y"], top)
        self.control("2 new").click()
        expect(rows).to_have_text([re.compile(s) for s in ("Delayed", "Delayed", "Cancelled")])

    def test_typing_survives_a_refresh(self):
        self.site.job("typed")
        execution = self.site.enqueue("typed", delay="3600s")
        self.open_list("typed")
        self.fill({"Filter": "half a tho"})
        self.site.post(f"/executions/{execution}:cancel")
        self.sees("Cancelled", within=self.row("typed"))
        self.page.keyboard.type("ught")
        expect(self.field("Filter")).to_have_value("half a thought")

    def enter(self, name):
        """Tabs to a button or link, which must show that it has the focus, and presses Enter."""
        focused = self.page.locator(":focus")
        for _ in range(60):
            if self.control(name).and_(focused).count():
                outline = focused.evaluate("(element) => getComputedStyle(element).outlineStyle")
                self.assertNotEqual(outline, "none", name)
                with self.page.expect_navigation():
                    self.page.keyboard.press("Enter")
                return self.settle()
            self.page.keyboard.press("Tab")
        self.fail(f"Tab does not reach {name}")

    def test_find_a_failure_and_run_it_again_by_keyboard(self):
        self.site.job("tapes", "complain.sh")
        failed = self.site.enqueue("tapes", "FAILED", payload="drive jammed")
        keyboard = self.page.keyboard
        self.open("/")
        keyboard.press("?")
        expect(self.page.get_by_role("heading", name="Keyboard shortcuts")).to_be_visible()
        keyboard.press("Escape")
        expect(self.page.get_by_role("heading", name="Keyboard shortcuts")).to_be_hidden()
        keyboard.press("/")
        with self.page.expect_navigation():
            keyboard.type("jammed\n")
        self.enter("View all matching executions")
        keyboard.press("j")
        expect(self.control(f"…{failed[-7:]}")).to_be_focused()
        for name in f"…{failed[-7:]}", "Run again…", "Run again":
            self.enter(name)
        self.assertEqual(self.site.get(f"/executions/{failed}")["requeuedAs"], self.last_name)
        keyboard.type("gq")
        expect(self.heading).to_have_text("Queues")
