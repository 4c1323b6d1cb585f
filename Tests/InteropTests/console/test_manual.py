"""The manual's site, as the console serves it and as files without a server."""

import contextlib
import functools
import http.client
import re
import subprocess
from urllib.parse import urlsplit

from browser import PHONE, ConsoleTest, overflow, photograph, violations
from nodes import BIN, ROOT
from playwright.sync_api import expect

#: What a reader types into the search, and the page of the first result.
QUESTIONS = {
    "DAG": "guides/flows",
    "dependencies between jobs": "guides/flows",
    "prevent overlapping runs": "guides/schedules",
    "skip a failed step": "guides/running-again",
    "workflow": "guides/flows",
    "XCom": "guides/pipelines",
    "pass data between tasks": "guides/pipelines",
    "backfill": "guides/schedules",
    "catchup": "guides/schedules",
    "daylight saving time": "guides/schedules",
    "last day of the month": "guides/schedules",
    "import my crontab": "start/from-cron",
    "email when a job fails": "guides/notifications",
    "slack alert": "guides/channels",
    "exponential backoff": "guides/retries",
    "how do I set a timeout?": "guides/retries",
    "rate limit": "guides/concurrency",
    "dead letter queue": "guides/executions",
    "celery beat": "guides/celery-and-bullmq",
    "key storage": "guides/secrets",
    "job options": "guides/parameters",
    "node filter": "guides/hosts",
    "saga compensation": "guides/cleanup",
    "human in the loop": "guides/approvals",
    "RBAC": "operate/roles",
    "SSO": "operate/single-sign-on",
    "run a job in docker": "guides/launchers",
    "holidays": "guides/calendars",
    "delete old logs": "operate/retention",
    "renew certficates": "operate/certificates",
    "run tasks in parallel and wait for all": "guides/flows",
    "change the timezone of a cron job": "guides/schedules",
    "max retries": "guides/retries",
    "store an API key for a job": "guides/secrets",
    "trigger a job from GitHub": "guides/webhooks",
    "manual approval before deploy": "guides/approvals",
    "limit memory of a task": "guides/resource-limits",
    "avoid duplicate jobs": "guides/concurrency",
    "restore from backup": "operate/restoring",
    "multi-tenancy namespaces": "operate/teams",
}


@functools.cache
def build_manual():
    subprocess.run([ROOT / "tools/manual", BIN / "manual"], check=True)


class Manual(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        build_manual()
        super().setUpClass()

    def get(self, path):
        """Sends the path as it is, which a browser would not."""
        with contextlib.closing(http.client.HTTPConnection(urlsplit(self.site.url).netloc)) as node:
            node.request("GET", path)
            response = node.getresponse()
            return response.status, response.read().decode(errors="replace")

    def test_the_search_works_in_the_console_and_from_files(self):
        # Chromium mentions this if the first result is a section, and so has a fragment.
        self.tolerated = [*self.tolerated, "Autofocus processing was blocked"]
        for start in f"{self.site.url}/docs", (BIN / "manual/guides/jobs.html").as_uri():
            with self.subTest(start):
                self.page.goto(start)
                expect(self.page.locator("[role=combobox]")).to_be_attached()
                self.page.get_by_role("button", name="Search").first.click()
                self.page.get_by_role("combobox").press_sequentially("renew certificates")
                self.page.locator("a[href*='certificates.html?h=']").first.click()
                expect(self.heading).to_contain_text(re.compile("certificates", re.I))

    def open_search(self):
        self.page.goto(f"{self.site.url}/docs")
        expect(self.page.locator("[role=combobox]")).to_be_attached()
        self.page.get_by_role("button", name="Search").first.click()

    def search(self, query):
        """Returns the results. The query is emptied first, so that no earlier result remains."""
        box, results = self.page.get_by_role("combobox"), self.page.get_by_role("option")
        box.fill("")
        expect(results).to_have_count(0)
        box.fill(query)
        expect(results.first).to_be_visible()
        return results

    def test_the_first_result_answers_the_question(self):
        self.open_search()
        links = {query: self.search(query).first.get_attribute("href") for query in QUESTIONS}
        pages = {query: re.search(r"/docs/(.+)\.html", link)[1] for query, link in links.items()}
        self.assertEqual(pages, QUESTIONS)

    def test_only_an_unknown_word_matches_longer_or_similar_words(self):
        self.open_search()
        for query, pattern in [
            ("lag", "lag(s|ging)?"),
            ("cron", "cron"),
            ("backf", r"backfill\w*"),
            ("bakcfill", "backfill(s|ed)?"),
            ("backfill xylophone", "backfill(s|ed)?"),
        ]:
            marked = self.search(query).locator("mark u").all_text_contents()
            self.assertTrue(marked, query)
            for word in marked:
                self.assertRegex(word.lower(), f"^{pattern}$", query)

    def test_results_continue_when_scrolled_and_short_words_are_not_marked_in_the_page(self):
        self.tolerated = [*self.tolerated, "Autofocus processing was blocked"]
        self.open_search()
        results = self.search("set a timeout")
        results.first.hover()
        self.page.mouse.wheel(0, 5000)
        expect(results.nth(10)).to_be_attached()
        results.first.click()
        marks = self.page.locator("mark[data-md-highlight]")
        expect(marks.first).to_be_attached()
        self.assertEqual({word.lower() for word in marks.all_text_contents()}, {"timeout"})

    def test_a_page_links_to_its_guide(self):
        for path, guide in [
            ("/", "guides/console"),
            ("/jobs", "guides/jobs"),
            ("/jobs/-/new-flow", "guides/flows"),
            ("/cluster/secrets", "guides/secrets"),
        ]:
            self.assertIn(f'href="/docs/{guide}.html"', self.get(path)[1])
            self.assertEqual(self.get(f"/docs/{guide}.html")[0], 200)

    def test_each_alarm_links_to_its_section(self):
        rules = (ROOT / "cluster/monitoring/alarms.yml").read_text()
        links = re.findall(r"runbook_url: .*}}(\S+)#(\w+)", rules)
        self.assertEqual(len(links), rules.count("- alert:"))
        for path, anchor in links:
            self.assertIn(f'id="{anchor}"', self.get(path)[1])

    def test_no_path_leaves_the_site(self):
        # Each path names a file that exists, if the node follows it.
        for path in "../manual/index.html", "%2E%2E/manual/index.html", "guides%2F..%2Findex.html":
            self.assertIn(self.get(f"/docs/{path}")[0], (400, 404), path)

    def test_a_guide_is_accessible_and_fits_a_phone(self):
        for scheme in "light", "dark":
            page = self.profile(color_scheme=scheme).new_page()
            page.goto(f"{self.site.url}/docs/guides/flows.html")
            expect(page.locator("[role=combobox]")).to_be_attached()
            self.assertEqual(violations(page), [])
            photograph(page, f"manual-{scheme}")
            page.set_viewport_size(PHONE)
            # The theme reserves space for a scrollbar, which makes the page narrower.
            self.assertLessEqual(overflow(page), 0)
