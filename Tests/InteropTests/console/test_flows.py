"""The step editor, and the runs of the flows that it creates."""

import re

from api_names import api_names_on
from browser import PHONE, WIDE, ConsoleTest, expect, overflow, photograph, violations
from estate_case import EstateTest


class Flows(ConsoleTest):
    def join(self, host, role="fleet"):
        """A worker that is only a session."""
        hello = {
            "name": host,
            "labels": {"host": host, "role": role},
            "queues": [role],
            "capacity": 1,
        }
        return self.site.post("/sessions", **hello, handlers=[{"name": "patch"}])["welcome"][
            "session"
        ]

    def end(self, session, how, **more):
        [lease] = self.site.post(f"/sessions/{session}:lease", count=1, wait="10s")["leases"]
        report = {"execution": lease["execution"], "token": lease["token"], **more}
        self.site.post(f"/sessions/{session}:{how}", lastGrant=lease["grant"], **{how: report})

    def look(self, name):
        self.assertEqual(violations(self.page) + api_names_on(self.page), [])
        photograph(self.page, name)
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        photograph(self.page, name + "-phone")
        self.page.set_viewport_size(WIDE)

    def card(self, number):
        return self.main.get_by_role("group", name=f"Step {number}", exact=True)

    def fill_step(self, number, **values):
        for part, value in values.items():
            control = self.card(number).locator(f"[name$='].{part}']")
            folded = control.locator("xpath=ancestor::details[not(@open)]/summary")
            while folded.count():
                folded.first.click()
            if part in ("runs", "when"):
                control.select_option(label=value)
            elif isinstance(value, bool):
                control.set_checked(value)
            else:
                control.fill(value)

    def add_step(self, **values):
        count = self.main.locator(".step-card").count()
        self.control("Add step").click()
        expect(self.main.locator(".step-card")).to_have_count(count + 1)
        self.fill_step(count + 1, **values)

    def lane(self, name):
        return self.main.locator(".lane").filter(has=self.page.get_by_text(name, exact=True))

    def select(self, name):
        with self.page.expect_navigation():
            self.lane(name).click()
        self.page.mouse.move(0, 0)

    def section(self, title):
        return self.main.locator(f'section[data-key="{title}"]')

    def test_every_field_of_a_step_is_edited_and_kept(self):
        self.open("/jobs")
        self.press("New flow…")
        self.fill({"Name": "thumbnails"})
        self.fill_step(
            1, name="list", command="""echo '["a.png", "b.png"]' >&3 # a://u:s3cr3t8@h"""
        )
        self.add_step(name="resize", command='test "$CARILLON_ITEM" = a.png', allow_failure=True)
        self.fill_step(2, for_each="/results/list", parallel="1", on="rack = a1", retries="0")
        self.add_step(name="undo", runs="Another job", job="rotate-keys", timeout="soon")
        self.fill_step(3, when="Only after a failure", payload='{"why": "<b>"}')
        self.fill_step(1, environment="DB_PASSWORD=s3cr3t8", retry_delay="5s")
        self.fill_step(1, expect_reboot=True)
        self.fill_step(2, keep_background=True, needs="list")
        self.fill_step(3, undoes="list")
        graph = self.main.locator("#step-graph")
        expect(graph.locator(".step.failed")).to_contain_text("undo")
        expect(graph.locator(".arrow")).to_have_count(2)
        self.sees("is not a valid duration", within=self.card(3))
        self.fill_step(3, timeout="90s", needs="nothing")
        self.sees("unknown step 'nothing'", within=self.card(3))
        self.look("step-editor")
        self.fill_step(3, needs="")
        expect(self.main.locator("[aria-invalid]")).to_have_count(0)
        with self.page.expect_navigation():
            self.field("Name").press("Enter")
        self.sees("for each item of /results/list", "allowed to fail", within=self.row("test "))
        self.sees("on failure", "timeout 1m30s", within=self.row("rotate-keys"))
        self.assertNotIn("s3cr3t8", self.page.content())
        self.look("job-step-commands")
        stored = self.site.get("/jobs/thumbnails")["steps"]
        resize = {"forEach": "/results/list", "parallel": 1, "on": "rack = a1", "retries": 0}
        self.assertEqual(stored[1], stored[1] | resize | {"allowFailure": True})
        self.assertEqual([step.get("keepBackground") for step in stored], [None, True, None])
        undo = {"job": "rotate-keys", "when": "FAILURE", "payload": {"why": "<b>"}}
        self.assertEqual(stored[2], undo | {"name": "undo", "timeout": "90s", "undoes": ["list"]})
        own = {
            "environment": {"DB_PASSWORD": "s3cr3t8"},
            "retryDelay": "5s",
            "expectReboot": True,
        }
        self.assertEqual(stored[0], stored[0] | own)

        self.press("Edit…")
        self.assertNotIn("s3cr3t8", self.page.content())
        self.unfold("Description, queue and retries")
        self.fill({"Description": "Makes thumbnails"})
        self.press("Save", "Edit…")
        self.assertEqual(self.site.get("/jobs/thumbnails")["steps"], stored)
        self.fill_step(1, name="find", expect_reboot=False)
        del stored[0]["expectReboot"]
        self.control("Move down", self.card(1)).click()
        expect(self.card(2).get_by_label("Step name")).to_have_value("find")
        self.press("Save")
        moved = [
            stored[1] | {"forEach": "/results/find", "needs": ["find"]},
            stored[0] | {"name": "find"},
        ]
        moved.append(stored[2] | {"undoes": ["find"]})
        self.assertEqual(self.site.get("/jobs/thumbnails")["steps"], moved)

        self.press("Run…", "Run")
        self.page.mouse.move(0, 0)
        expect(self.control("Run again…")).to_be_visible()
        expect(self.lane("a.png")).to_have_class("lane done")
        expect(self.lane("b.png")).to_have_class("lane failed")
        self.select("undo")
        self.sees("Skipped", "Runs only after a failure", within=self.main.locator("#output"))
        self.select("resize")
        self.sees("Failed (allowed)", "b.png", "may fail", within=self.main.locator("#output"))
        self.look("flow-items")
        tree = self.site.ctl("execution", "flow", self.last_name)
        self.assertRegex(tree, r"resize +FAILED_ALLOWED .* after find, may fail +b.png: ")
        self.assertRegex(tree, r"\n +a.png +COMPLETED")

    def test_a_failed_step_is_treated_as_done_from_its_page(self):
        steps = ["--step", "check -- false", "--step", "publish:check -- true"]
        self.site.ctl("job", "create", "alarm", *steps)
        self.open("/jobs/alarm")
        self.press("Run…", "Run")
        self.page.mouse.move(0, 0)
        expect(self.control("Run failed parts again…")).to_be_visible()
        self.press("check", within=self.main.locator(".verdict"))
        self.press("Details")
        self.press("Treat as done…")
        self.sees("treat as done", within=self.row("continue without it"))
        self.look("treat-as-done")
        self.tolerate(400)
        self.press("Run again")
        self.sees("a note is required")
        self.fill({"Note": "false <b>alarm"})
        self.press("Run again")
        expect(self.main.locator(".verdict")).to_contain_text("Completed")
        self.select("check")
        self.sees("Treated as done", "false <b>alarm", within=self.main.locator("#output"))

    def test_steps_follow_each_other_and_a_draft_survives(self):
        self.open("/jobs/-/new-flow")
        self.fill({"Name": "bounce"})
        self.add_step(name="start", command="echo start")
        self.fill_step(1, name="stop", command="echo stop", environment="DB_PASSWORD=s3cr3t9")
        self.add_step(name="warm", command="mysql -ps3cr3t9 café")
        order = self.main.locator(".step-order p")
        expect(order).to_have_text(["After stop", "After start"])
        self.fill_step(2, needs="stop")
        self.fill_step(3, needs="stop")
        expect(order).to_have_text(["After stop", "In parallel with start"])
        stop, start, warm = (b.bounding_box() for b in self.main.locator("#step-graph rect").all())
        self.assertTrue(stop["x"] < start["x"] == warm["x"] and start["y"] < warm["y"])
        self.open("/workers")
        self.assertNotIn("s3cr3t9", self.page.evaluate("() => JSON.stringify(sessionStorage)"))
        self.page.go_back()
        self.settle()
        self.sees("draft was restored", "“Step variables” in Step 1")
        self.look("step-draft")
        self.press("Create")
        steps = self.site.get("/jobs/bounce")["steps"]
        self.assertEqual([step.get("needs") for step in steps], [None, ["stop"], ["stop"]])
        self.assertEqual(steps[2]["command"], "mysql -ps3cr3t9 café")
        self.assertEqual(self.page.evaluate("() => sessionStorage.length"), 0)

        self.press("Edit…")
        self.fill_step(1, command="echo mine")
        self.press("Back")
        self.site.ctl("job", "update", "bounce", "--unset-step", "warm")
        self.press("Edit…")
        expect(self.main.locator(".step-card")).to_have_count(2)
        expect(self.card(1).get_by_label("Step command")).to_have_value("echo mine")
        self.press("Discard draft")
        expect(self.card(1).get_by_label("Step command")).to_have_value("echo stop")

        self.fill_step(1, command="echo mine")
        self.press("Back")
        self.page.context.clear_cookies(name="carillon-draft")
        self.press("Edit…")
        expect(self.card(1).get_by_label("Step command")).to_have_value("echo stop")

    def test_a_hundred_steps_are_edited_without_javascript(self):
        steps = [{"name": f"s{n}", "command": "true", "needs": [f"s{n - 1}"]} for n in range(100)]
        del steps[0]["needs"]
        self.site.post("/jobs", name="long", steps=steps)
        self.page = self.profile(java_script_enabled=False).new_page()
        self.page.goto(self.site.url + "/jobs/long/edit")
        expect(self.control("Add step")).to_have_count(0)
        for index in 0, 2:
            self.main.locator(f"#step-{index}-title").click()
        self.main.locator("#step-0-name").fill("first")
        self.main.locator("[value='remove 2']").click()
        expect(self.main.locator("#step-1-needs")).to_have_value("first")
        self.main.locator("[value='add 99']").click()
        self.main.locator("#step-99-name").fill("last")
        self.main.locator("#step-99-command").fill("date")
        self.main.locator("button.main").click()
        self.is_told("Saved.")
        saved = self.site.get("/jobs/long")["steps"]
        self.assertEqual(saved[2:], [steps[3] | {"needs": ["s1"]}, *steps[4:], saved[-1]])
        self.assertEqual(
            (saved[0]["name"], saved[-1]),
            ("first", {"name": "last", "command": "date", "needs": ["s99"]}),
        )

    def test_a_flow_that_runs_host_by_host(self):
        self.site.ctl("settings", "set", "session_ttl=5m")
        sessions = [self.join(f"web{number}", "web") for number in range(1, 4)]
        retry = {"retries": 0}
        self.site.post("/jobs", name="restart", handler="patch", queue="web", retry=retry)
        self.open("/jobs/-/new-flow")
        self.unfold("Multiple hosts")
        self.fill({"Name": "roll", "How many hosts": "all", "Canary hosts": "1"})
        self.fill({"Percent of hosts in a wave": "100"})
        self.field("Hosts").fill("role = web")
        self.fill_step(1, name="restart", runs="Another job")
        self.add_step(name="restore", runs="Another job", job="restart", when="Always")
        self.fill_step(2, undoes="all")
        self.press("Create")
        self.sees("1 canary host first", "in waves of 100%")
        self.press("Run…", "Run")
        run, verdict = self.last_name, self.main.locator(".verdict")
        self.page.mouse.move(0, 0)
        self.sees("Running", within=verdict)
        self.sees("canary", within=self.lane("web1"))
        self.site.ctl("job", "disable", "roll")
        self.end(sessions[0], "complete")
        self.sees("Paused", within=verdict)
        self.press("Enable job…", "Enable")
        self.page.mouse.move(0, 0)
        self.end(sessions[0], "complete")
        self.end(sessions[1], "fail", error="port 80 is in use")
        self.end(sessions[2], "complete")
        for session in sessions[1:]:
            self.end(session, "complete")
        self.sees("at web2/restart: port 80 is in use", within=verdict)
        steps = self.lane("web2").locator("+ div .lane")
        expect(steps).to_have_class(["lane failed", "lane done"])
        expect(self.main.locator(".lane")).to_have_count(10)
        self.look("flow-by-host")
        self.assertRegex(self.site.ctl("execution", "flow", run), r"web1 +COMPLETED .* canary")
        failed = re.escape("failed   web2/restart: port 80 is in use")
        self.assertRegex(self.site.ctl("execution", "get", run), failed)
        self.press("web2/restart", "Details", within=verdict)
        self.sees("for host web2")
        self.open("/jobs/roll")
        self.sees("Failed", within=self.section("Steps by run").locator("[data-key=restart]"))

    def test_a_flow_from_its_form_to_the_hosts_where_it_failed(self):
        self.site.ctl("settings", "set", "session_ttl=5m")
        sessions = [self.join(f"hv{number}") for number in range(1, 5)]
        self.site.post(f"/sessions/{sessions[3]}:close")
        flags = "--handler patch --queue fleet --retries 0 --target 2 --wave 2 --wait-for-host 1s"
        self.site.ctl("job", "create", "patch", *flags.split(), "--stop-after", "10")
        self.open("/jobs/patch/edit")
        self.field("How many hosts").evaluate("(field) => field.closest('details').open = true")
        self.fill({"How many hosts": "all"})
        self.press("Save")
        self.sees("all matching hosts", "in waves of 2")

        self.open("/jobs/-/new")
        self.unfold("Steps and children")
        self.fill({"Name": "rollout"})
        job = {"runs": "Another job"}
        self.add_step(name="keys", **job, job="rotate-keys", needs="check")
        self.fill_step(1, payload='{"password": "s3cr3t7"}')
        self.add_step(name="backup-database", **job, needs="")
        self.add_step(name="patch", **job, needs="keys, backup-database")
        self.add_step(name="check", **job, job="rotate-keys", needs="keys")
        self.control("patch", self.card(4)).click()
        self.tolerate(400, 422)
        self.press("Create")
        self.is_refused("dependency cycle")
        self.sees("part of a dependency cycle", within=self.card(3))
        self.control("check", self.card(1)).click()
        self.press("Create")
        self.assertNotIn("s3cr3t7", self.page.content())
        self.look("job-steps")

        self.press("Run…", "Run")
        self.page.mouse.move(0, 0)
        self.end(sessions[0], "complete")
        self.end(sessions[1], "fail", error="no space on <b>/boot")
        expect(self.lane("hv4")).to_have_class("lane warning")
        self.select("hv2")
        self.sees("no space on <b>/boot", within=self.main.locator("#output"))
        expect(self.main.locator(".step.running")).to_contain_text("patch")
        self.look("flow")
        self.end(sessions[2], "complete")
        expect(self.main.locator(".step.failed")).to_contain_text("patch")
        self.page.set_viewport_size(PHONE)
        self.page.reload()
        self.unfold("Graph")
        failed = self.main.locator(".step.failed")
        self.main.locator(".flow").evaluate("(graph) => graph.scrollIntoView()")
        expect(failed).to_be_in_viewport(ratio=1)
        self.page.set_viewport_size(WIDE)

        self.select("patch")
        self.press("Details")
        self.sees("step patch of the run of rollout")
        self.unfold("Grid of hosts")
        self.sees("hv4", within=self.row("No worker on this host"))
        self.look("hosts")
        self.press("hv2", "Details", within=self.main.locator(".hosts"))
        self.sees("host hv2 of the run of rollout")
        self.press("Run failed parts again…")
        self.sees("its result is reused", within=self.row("patch/hv1"))
        self.sees("it did not complete", within=self.row("patch/hv2"))
        self.look("requeue-plan")
        self.press("Run again")
        for host in "hv1", "hv3":
            self.sees("Reused", within=self.lane(host))


class History(EstateTest):
    def test_a_slow_flow_leads_to_its_slow_step(self):
        self.open("/jobs?filter=rebuild-warehouse")
        self.sees("Slower", "up from 3 min", within=self.row("rebuild-warehouse"))
        self.press("rebuild-warehouse")
        self.sees("has become much slower")
        slow, failed = (self.main.locator(f".by-run [data-key={s}]") for s in ("transform", "test"))
        expect(slow.locator("td")).to_have_count(10)
        expect(slow.locator("td", has_text=re.compile("[6-8] min"))).to_have_count(4)
        self.assertEqual(violations(self.page), [])
        photograph(self.page, "step-grid")
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        failed.get_by_role("link", name="Failed").click()
        self.sees("12 orders have no customer")
