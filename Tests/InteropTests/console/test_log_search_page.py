"""The page that searches logs."""

from browser import ConsoleTest, overflow, photograph, violations
from playwright.sync_api import expect


class LogSearchPage(ConsoleTest):
    def run_job(self, name):
        return self.site.post(f"/jobs/{name}/execute", wait=True)["id"]

    def test_a_search_leads_from_a_job_through_its_runs_to_a_line(self):
        fetch = r"echo start; printf 'mirror 2: \033[31mTime\033[0mout after 30 s <b>\n' >&2"
        load = {"name": "load", "needs": ["fetch"], "command": "seq -f 'row %g: timeout' 19"}
        self.site.post("/jobs", name="import", steps=[{"name": "fetch", "command": fetch}, load])
        runs = [self.run_job("import") for _ in range(3)]
        self.open("/search?q=import")
        self.press("Search its logs")
        self.field("Job").focus()
        expect(self.main.locator("option[value=import]")).to_be_attached()
        self.fill({"Text": "timeout"})
        self.press("Search")
        expect(self.main).to_have_attribute("data-refresh", "0")
        expect(self.main.locator("section")).to_have_count(3)
        self.sees("Completed", "50 matching lines", f"stopped at run …{runs[0][-7:]}")
        first = self.main.locator("li a").first
        self.sees("fetch", "mirror 2: Timeout after 30 s <b>", within=first)
        expect(first.locator("mark")).to_have_text("Timeout")
        self.assertRegex(first.get_attribute("href"), rf"/{runs[2]}\?part=\w+&attempt=1&line=\d+$")
        self.press("Search further")
        self.sees("10 more matching lines", "The search is complete, back to")
        expect(self.control("Search further")).to_have_count(0)

        self.open(f"/logs?execution={runs[1]}&q=Timeout&case=1")
        self.sees("1 matching line. The search is complete.")
        self.press("Search all runs of this job")
        self.sees("3 matching lines")
        for scheme, width in ("light", 1280), ("dark", 1280), ("light", 375):
            self.page.emulate_media(color_scheme=scheme)
            self.page.set_viewport_size({"width": width, "height": 700})
            photograph(self.page, f"log-search-{scheme}-{width}")
            self.assertEqual((violations(self.page), overflow(self.page)), ([], 0))

    def test_a_long_line_is_cut_around_its_match(self):
        quotes = "$(printf '%0300d' 0 | tr 0 '\"')"
        self.site.post("/jobs", name="wide", command=f'yes "ß{quotes}Größe{quotes}" | head -n 60')
        self.run_job("wide")
        self.assertLess(len(self.open("/logs?job=wide&q=GRÖSSE").body()), 100 << 10)
        expect(self.main.locator("mark")).to_have_text(["Größe"] * 50)
        excerpt = "…" + '"' * 50 + "Größe" + '"' * 105 + "…"
        expect(self.main.locator("li code").first).to_have_text(excerpt)

    def test_a_rejected_search_keeps_its_input(self):
        self.tolerate(404)
        self.assertEqual(self.open("/logs?job=nothing&q=disk").status, 404)
        self.sees("'nothing'")
        expect(self.field("Text")).to_have_value("disk")
