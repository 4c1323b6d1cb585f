"""A run's page, with its steps beside the selected step's log, and the list of runs."""

import re

from api_names import api_names_on
from browser import PHONE, WIDE, ConsoleTest, expect, overflow, photograph, violations
from nodes import eventually


class Runs(ConsoleTest):
    def flow(self, name, **commands):
        """Creates a flow whose steps follow each other. Each step notes in a file that it ran."""
        self.trace, steps = self.site.directory / f"{name}.trace", []
        for step, command in commands.items():
            noted = f"echo {step} >> {self.trace}; echo output of {step}; {command}"
            needs = [earlier["name"] for earlier in steps[-1:]]
            steps.append({"name": step, "command": noted, "needs": needs})
        self.site.post("/jobs", name=name, steps=steps, retry={"retries": 0})

    def ran(self):
        return self.trace.read_text().split()

    def lane(self, name):
        return self.main.locator(".lane").filter(has=self.page.get_by_text(name, exact=True))

    def select(self, name):
        with self.page.expect_navigation():
            self.lane(name).click()

    @property
    def selected(self):
        return self.main.locator(".lane[aria-current] bdi")

    @property
    def log(self):
        return self.page.locator("#log")

    def fits(self, name):
        """Checks that the list and the log need no scrolling, and photographs the page."""
        for part in self.page.locator("#lanes, #log").all():
            expect(part).to_be_in_viewport(ratio=0.99)
        self.assertEqual(violations(self.page) + api_names_on(self.page), [])
        photograph(self.page, name)
        self.page.emulate_media(color_scheme="dark")
        self.assertEqual(violations(self.page), [])
        photograph(self.page, name + "-dark")
        self.page.emulate_media(color_scheme="light")
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        photograph(self.page, name + "-phone")
        self.page.set_viewport_size(WIDE)

    def test_a_failed_step_is_selected_and_can_be_treated_as_done(self):
        self.flow("news", fetch="sleep 0.3", check="seq 300; false", publish="true", tell="true")
        run = self.site.enqueue("news", "FAILED")
        self.open(f"/executions/{run}")
        expect(self.selected).to_have_text("check")
        expect(self.log).to_contain_text("output of check")
        expect(self.log).not_to_contain_text("output of fetch")
        expect(self.main.locator(".main")).to_have_text("Run failed parts again…")
        self.assertEqual(self.main.inner_text().count("exit code 1"), 1)
        self.fits("run-failed")
        form = self.main.get_by_role("search")
        fields = form.evaluate("form => [form.action, ...new FormData(form)]")
        self.assertEqual(fields, [self.site.url + "/logs", ["execution", run], ["q", ""]])

        self.press("Details")
        expect(self.main.locator(".main")).to_have_attribute("href", f"/executions/{run}/requeue")
        self.fits("run-part")
        self.press(re.compile("^the run of news"), "Treat as done…")
        self.fill({"Note": "a false alarm"})
        self.press("Run again")
        again = self.last_name
        self.site.wait(again, "COMPLETED")
        self.assertEqual(self.ran(), ["fetch", "check", "publish", "tell"])
        self.open(f"/executions/{again}")
        expect(self.main.locator(".main")).to_have_count(0)

        self.open(f"/executions/{run}")
        self.sees("was repeated", "Completed", within=self.main.locator(".callout"))
        expect(self.main.locator(".main")).to_have_attribute("href", f"/executions/{again}")
        expect(self.control("Treat as done…")).to_have_count(0)
        self.fits("run-repeated")

    def test_a_run_is_repeated_from_a_step_without_javascript(self):
        self.flow("etl", extract="true", transform="true", load="true", old="true")
        run = self.site.enqueue("etl", "COMPLETED")
        self.site.ctl("job", "update", "etl", "--unset-step", "old")
        self.page = self.profile(java_script_enabled=False).new_page()
        self.page.goto(f"{self.site.url}/executions/{run}")
        expect(self.selected).to_have_text("All steps")
        self.sees("output of extract", "output of load", within=self.log)
        self.select("old")
        expect(self.control("Run from here…")).to_have_count(0)
        self.select("transform")
        expect(self.control("Treat as done…")).to_have_count(0)
        for name in "Run from here…", "Run again":
            with self.page.expect_navigation():
                self.control(name).click()
        self.site.wait(self.last_name, "COMPLETED")
        self.assertEqual(self.ran()[4:], ["transform", "load"])

    def test_updates_keep_the_selection_and_the_position_in_the_log(self):
        go = self.site.directory / "live.go"
        self.flow("live", first=f"seq 500; until [ -e {go} ]; do sleep 0.05; done", second="false")
        run = self.site.enqueue("live")
        logs = f"/executions/{run}/logs?parts=true&tail=true"
        eventually("lines", lambda: "500" in str(self.site.get(logs)))
        later = self.page.context.new_page()
        later.goto(f"{self.site.url}/executions/{run}?part=second")
        expect(later.locator("#output")).to_contain_text("has not run")
        self.open(f"/executions/{run}")
        expect(self.selected).to_have_text("first")
        expect(self.control("Run from here…")).to_have_count(0)
        expect(self.page.locator("#earlier")).to_have_count(0)
        line = self.log.locator("pre > span").nth(250)
        line.scroll_into_view_if_needed()
        go.touch()
        self.sees("at second: exit code 1")
        expect(self.selected).to_have_text("first")
        expect(line).to_be_in_viewport()
        expect(self.control("Run from here…")).to_be_visible()
        expect(later.locator("#log")).to_contain_text("output of second")

    def test_a_link_shows_a_line_far_from_the_end_of_an_earlier_attempt(self):
        command = 'seq -f "try $CARILLON_ATTEMPT line %g" 30000; [ $CARILLON_ATTEMPT = 2 ]'
        steps = [{"name": "talk", "command": command}, {"name": "quiet", "command": "true"}]
        self.site.post("/jobs", name="long", steps=steps, retry={"retries": 1, "delay": "0.1s"})
        run = self.site.enqueue("long", "COMPLETED")
        [part] = (e["id"] for e in self.site.executions(f'parent = "{run}"') if e["step"] == "talk")
        lines = self.site.get(f"/executions/{part}/logs", attempt=1, pageSize=1000)["lines"]
        wanted = [lines[0], lines[len(lines) // 2], lines[-1]]
        for has_scripts, line in zip((True, False, True), wanted, strict=True):
            self.page = self.profile(java_script_enabled=has_scripts).new_page()
            place = f"part={part}&attempt=1&line={line.get('offset', 0)}"
            self.page.goto(f"{self.site.url}/executions/{run}?{place}")
            expect(self.selected).to_have_text("talk")
            target = self.log.locator("[aria-current]")
            expect(target).to_contain_text(line["text"].strip())
            expect(target).to_be_in_viewport()
        expect(self.page.locator("#earlier")).to_have_count(0)
        expect(target).to_be_in_viewport()
        self.press("Later lines")
        expect(self.page.locator("#earlier")).to_have_count(0)
        numbers = [int(number) for number in re.findall(r"line (\d+)", self.log.text_content())]
        self.assertEqual(numbers, list(range(1, len(lines) + 202)))
        self.press("End of the log")
        self.sees("try 1 line 30000", within=self.log)

    def test_a_plain_run_shows_its_log_on_the_first_screen(self):
        retry = {"retries": 1, "delay": "0.1s"}
        self.site.post("/jobs", name="plain", command="seq 300; false", retry=retry)
        run = self.site.enqueue("plain", "FAILED")
        self.open(f"/executions/{run}")
        self.fits("run-plain")
        other = self.site.enqueue("plain", "FAILED")
        for part in other, "nothing":
            self.open(f"/executions/{run}?part={part}")
            self.sees("This log is not available")
        self.open(f"/executions/{run}?part={run}&attempt=1&line=0")
        expect(self.log.locator("[aria-current]")).to_be_in_viewport()
        self.press("Dismiss…", "Dismiss failures")
        self.open(f"/executions/{run}")
        expect(self.main.locator(".main")).to_have_count(0)

    def test_the_reason_for_a_wait_names_an_absent_host_once(self):
        hello = {"name": "w7", "labels": {"host": "db7"}, "capabilities": {"bootId": "first"}}
        opened = self.site.post("/sessions", **hello, capacity=1, handlers=[{"name": "x"}])
        session = opened["welcome"]["session"]
        self.site.post(f"/sessions/{session}:close")
        self.site.ctl("job", "create", "stuck", "--command", "true", "--on", "host = db7")
        self.open("/executions/" + self.site.enqueue("stuck"))
        self.sees("host 'db7' is away")
        self.assertEqual(self.main.locator(".callout").inner_text().count("db7"), 1)

    def test_a_thousand_items_are_paged(self):
        steps = [{"name": "each", "job": "idle", "forEach": "/payload/items", "parallel": 3}]
        self.site.post("/jobs", name="idle", handler="nobody")
        self.site.post("/jobs", name="many", steps=steps)
        run = self.site.enqueue("many", payload={"items": [f"i{n}" for n in range(1000)]})
        self.addCleanup(self.site.post, f"/executions/{run}:cancel")
        eventually(
            "the first items", lambda: self.site.executions("job = idle AND state = PENDING")
        )
        self.open(f"/executions/{run}")
        expect(self.selected).to_have_text("each")
        expect(self.main.locator(".lane")).to_have_count(102)
        self.fits("run-items")
        self.select("i0")
        expect(self.control("View workers")).to_be_visible()
        self.press("Next")
        self.select("i150")
        expect(self.lane("i150")).to_be_in_viewport()
        self.sees("101–200 of 1,000")


class Lists(ConsoleTest):
    def test_a_run_takes_one_row_and_counts_once(self):
        def tab(name):
            return self.main.get_by_label("States").get_by_role("link", name=name, exact=True)

        rows = self.main.locator("tbody tr")
        self.site.post("/jobs", name="inner", command="false", retry={"retries": 0})
        self.site.post("/jobs", name="nap", command="sleep 600")
        steps = [{"name": "a", "command": "true"}, {"name": "b", "job": "inner", "needs": ["a"]}]
        self.site.post("/jobs", name="outer", steps=steps)
        failed = self.site.enqueue("outer", "FAILED")
        parent = self.site.enqueue("inner", children=[{"job": "nap"}])
        self.addCleanup(self.site.post, f"/executions/{parent}:cancel")
        eventually("the child", lambda: self.site.executions("job = nap AND state = RUNNING"))
        self.open("/executions")
        expect(rows).to_have_count(2)
        for name in "Running 1", "Waiting 0", "Unresolved failures 1", "Failed 1":
            expect(tab(name)).to_be_visible()
        self.press("Running 1")
        expect(rows).to_have_attribute("data-key", parent)
        self.press("Failed 1")
        expect(rows).to_have_attribute("data-key", failed)
        self.press("Show steps and hosts", "Waiting 0", "Failed 2")
        self.sees("step b of a run", within=rows.first)
        photograph(self.page, "runs-with-parts")

        # A job that runs only as a step still has a history.
        self.open("/executions?job=nap")
        expect(rows).to_have_count(1)
        self.site.post("/executions:requeue", selection={"ids": [failed]})
        self.open("/executions")
        self.sees("run again as", within=self.main.locator(f"tr[data-key='{failed}']"))
        self.assertEqual(violations(self.page), [])
        photograph(self.page, "runs")
        self.page.set_viewport_size(PHONE)
        photograph(self.page, "runs-phone")
