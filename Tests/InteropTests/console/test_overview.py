"""The overview, the jobs list and a job's page: their counts, charts and ticked rows."""

import datetime
import re
from urllib.parse import quote

from browser import ConsoleTest, photograph
from estate_case import EstateTest
from playwright.sync_api import expect


class Overview(EstateTest):
    def keys(self, table="#jobs"):
        rows = self.main.locator(f"{table} tbody tr")
        return rows.evaluate_all("(rows) => rows.map((row) => row.dataset.key)")

    def summary(self, job):
        return self.site.get("/jobs:summarize", filter=f'name = "{job}"')["jobs"][0]

    def chart(self, title):
        return self.main.locator(f'section[data-key="{title}"]')

    def test_every_job_that_needs_a_person_is_counted_and_reached(self):
        site = self.site
        self.open("/")
        expect(self.heading).to_contain_text(
            f"{len(site.failing + site.stuck + site.recovered)} jobs"
        )
        groups = [key.split()[0] for key in self.keys("#attention")]
        self.assertEqual(groups, ["failing"] * 8 + ["stuck"] * 3 + ["recovered"] * 3)
        self.press("32 more failing")
        self.assertCountEqual(self.keys("#attention"), [f"failing {job}" for job in site.failing])
        failing = site.get("/jobs:summarize", only="FAILING")["jobs"]
        job = max(failing, key=lambda job: int(job["failuresInARow"]))
        since = self.row(job["name"], "#attention").locator("time").get_attribute("datetime")
        self.assertEqual(since[:19], job["failingSince"][:19])
        self.assertLess(since[:19], job["lastFailure"]["endTime"][:19])
        self.press(f"Recovered {len(site.recovered)}")
        self.assertEqual(self.keys("#attention"), [f"recovered {job}" for job in site.recovered])
        expect(self.row("Recovered", "#attention")).to_have_count(len(site.recovered))

    def test_a_module_and_a_narrowed_role_get_their_own_figures(self):
        def check():
            for title in "Jobs", "Failing":
                own = self.site.get("/jobs:summarize", module="billing", only=title.upper())
                self.sees(f"{title} {own['total']}", within=self.main.locator("#tiles"))
            day = self.site.get("/jobs:days", module="billing")["days"][-3]
            date = datetime.date.fromisoformat(day["startTime"][:10])
            bar = f"{date.day} {date:%b}: {int(day['completed']):,} completed"
            expect(self.chart("Finished per day")).to_contain_text(bar)

        self.become("operator")
        self.open("/?range=hour")
        check()
        self.become("admin")
        self.open("/")
        switch = self.page.locator("#module-switch")
        switch.locator("summary").click()
        self.press("billing", within=switch)
        check()

    def test_bars_agree_with_their_axis_and_legend(self):
        self.page = self.profile(java_script_enabled=False).new_page()
        self.page.goto(self.site.url + "/")
        expect(self.chart("Finished per half hour")).to_be_visible()
        self.control("30 days").click()
        chart = self.chart("Finished per day")
        top = int(chart.locator(".y-axis span").last.inner_text().replace(",", ""))
        plot, bar = chart.locator("svg").bounding_box(), chart.locator("svg a").nth(20)
        counts = re.findall(r"(\d+) [cf]", bar.text_content().replace(",", ""))
        height = plot["y"] + plot["height"] - bar.locator(".done").bounding_box()["y"]
        self.assertAlmostEqual(height, sum(map(int, counts)) / top * plot["height"], delta=4)
        for look in "done", "failed":
            colour = "(key) => getComputedStyle(key, '::before').backgroundColor"
            key = chart.locator(f".key.{look}").evaluate(colour)
            expect(chart.locator(f"rect.{look}").first).to_have_css("fill", key)

    def test_the_list_is_sorted_and_counted_over_all_pages(self):
        names = sorted(job["name"] for job in self.site.get("/jobs", pageSize=1000)["jobs"])
        self.open("/jobs")
        self.assertEqual(self.keys(), names[:50])
        self.press("Next page")
        self.assertEqual(self.keys(), names[50:100])
        self.sees(f"51 to 100 of {len(names)} jobs")
        self.press("Job")
        self.assertEqual(self.keys(), names[::-1][:50])
        for kind in "failing", "stuck", "disabled":
            jobs = getattr(self.site, kind)
            self.press(f"{kind.title()} {len(jobs)}")
            self.assertEqual(self.keys(), jobs[::-1])
        self.open("/jobs?page=999")
        self.sees("No matching jobs on this page")

    def test_the_list_takes_words_or_a_filter(self):
        for text in "EXPORT Ledger", "last_state = failed AND name:ledger":
            self.open("/jobs?filter=" + quote(text))
            self.assertIn("ledger-export", self.keys())
            self.assertLess(len(self.keys()), 5)
        bars = self.row("ledger-export").get_by_role("img", name="latest failed")
        failed = [r for r in self.summary("ledger-export")["runs"] if r["state"] == "FAILED"]
        self.assertEqual(bars.locator(".mark.failed").get_attribute("d").count("M"), len(failed))
        self.open("/jobs?filter=" + quote("rsync db9:/srv > log"))
        self.sees("No jobs match.")
        self.open("/jobs?filter=" + quote("colour = red"))
        expect(self.field("Filter")).to_have_value("colour = red")
        self.sees("colour", within=self.main.locator("#filter-problem"))

    def test_a_jobs_page_says_what_starts_it_and_how_it_went(self):
        jobs = self.site.get("/jobs:summarize", pageSize=1000)["jobs"]
        listener = next(job for job in jobs if job.get("events"))
        self.open(f"/jobs/{listener['name']}")
        self.sees(f"Runs on {listener['events'][0]}")
        expect(self.main).not_to_contain_text("only on demand")
        self.open("/jobs/ledger-export")
        self.sees("Failing since")
        self.assertGreater(self.chart("Duration per day").locator("circle").count(), 14)
        self.chart("Recent runs").locator("svg a").last.click()
        newest = self.summary("ledger-export")["runs"][-1]["execution"]
        expect(self.page).to_have_url(f"{self.site.url}/executions/{newest}")

    def test_a_viewer_has_nothing_to_tick(self):
        self.become("viewer")
        self.open("/jobs")
        self.assertEqual((len(self.keys()), self.main.get_by_role("checkbox").count()), (50, 0))


class TickedJobs(ConsoleTest):
    def tick_all(self, words, action):
        self.open(f"/jobs?filter={words}")
        self.field("Select all rows").check()
        self.press(action, within=self.main.locator(".ticks"))

    def test_disable_and_enable(self):
        self.tolerate(400)
        for job in "pump-a", "pump-b":
            self.site.job(job)
        self.tick_all("pump", "Disable…")
        self.fill({"Reason": "x" * 5000})
        self.press("Disable 2 jobs")
        expect(self.field("Reason")).to_have_attribute("aria-invalid", "true")
        self.fill({"Reason": "a leak"})
        self.press("Disable 2 jobs")
        expect(self.page).to_have_url(self.site.url + "/jobs?filter=pump")
        expect(self.row("a leak")).to_have_count(2)
        self.tick_all("pump", "Enable…")
        self.site.ctl("job", "delete", "pump-a", "--yes")
        self.press("Enable 2 jobs")
        self.sees("1 of 2 jobs enabled", "pump-a")
        self.assertTrue(self.site.get("/jobs/pump-b")["enabled"])
        self.open("/jobs/-/run")
        self.sees("Select between 1 and")

    def test_only_what_was_promised_runs_and_only_once(self):
        self.site.job("fan-a")
        self.site.job("fan-b", enabled=False)
        self.site.job("fan-c", payloadSchema={"type": "object", "required": ["speed"]})
        self.tick_all("fan-", "Run…")
        expect(self.row("Skipped")).to_have_count(2)
        self.site.ctl("job", "enable", "fan-b")
        self.press_twice("Run 1 job")
        self.assertEqual([len(self.site.executions(f'job = "fan-{x}"')) for x in "abc"], [1, 0, 0])

    def test_clusterctl_lists_the_failing_jobs(self):
        for job in "belt-a", "belt-b":
            self.site.job(job, "complain.sh")
        self.site.enqueue("belt-b", "FAILED", payload="torn")
        for more in [], ["--filter", "name = belt-a OR name = belt-b"]:
            listed = self.site.ctl("job", "list", "--failing", "-o", "name", *more)
            self.assertEqual(listed.split(), ["belt-b"])

    def test_a_failed_flow_is_one_incident(self):
        self.site.job("valve", "complain.sh")
        steps = [{"name": "drain", "job": "rotate-keys"}, {"name": "valve", "needs": ["drain"]}]
        self.site.post("/jobs", name="flush", steps=steps)
        for job in "valve", "flush":
            self.addCleanup(self.site.ctl, "job", "delete", job, "--yes")
        self.site.enqueue("flush", "FAILED", payload="jammed")
        self.open("/")
        row = self.row("valve", "#attention")
        expect(row).to_have_attribute("data-key", "failing flush")
        self.sees("Failed at valve", "jammed", within=row)
        rows = self.main.locator("#attention tbody tr").count()
        self.sees(f"Failing {rows}", within=self.main.locator("#tiles"))
        photograph(self.page, "overview-flow")
        status = self.site.ctl("status")
        self.assertIn("flush: The last run failed in step 'valve'", status)
        self.assertIn(f"{rows} unhealthy job", status)
        self.press("Run failed parts again…", within=row)
        self.sees("it did not complete", within=self.row("valve"))
        self.unfold("Change the values")
        self.fill({"Payload": '"freed"'})
        self.sees("the payload has changed", within=self.row("drain"))
        self.fill({"Payload": '"\\u006aammed"\n'})
        self.sees("its result is reused", within=self.row("drain"))
