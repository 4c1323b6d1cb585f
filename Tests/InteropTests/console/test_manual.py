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
