"""Text that tries to be more than text, and requests that have to be refused."""

import base64
from urllib.parse import quote

from browser import FOREIGN_HOST, PHONE, ConsoleTest, overflow
from elsewhere import other_site
from playwright.sync_api import expect

# It ends a field, an attribute with a quote that has a combining accent, and turns the direction.
NASTY = "</textarea><i class=planted>&lt;\"\u0301 data-planted=1 '\u202eabc\u200f"
SHOWN = NASTY.replace("\u202e", "⟨U+202E⟩").replace("\u200f", "⟨U+200F⟩")


def raw(payload):
    """The fields of a request for a payload that is no JSON."""
    return {
        "payload": base64.b64encode(payload).decode(),
        "contentType": "application/octet-stream",
    }


class BadInput(ConsoleTest):
    def assert_is_text(self, times=1):
        self.assertEqual(self.page.locator(".planted, [data-planted]").count(), 0)
        text = self.page.locator("body").evaluate(
            """(body) => {
              const copy = body.cloneNode(true);
              copy.querySelectorAll("textarea").forEach((field) => field.remove());
              return copy.textContent;
            }"""
        )
        self.assertGreaterEqual(text.count(SHOWN), times)
        self.assertNotRegex(text, "[\u202e\u200f]")

    def test_stored_text_is_shown_as_text(self):
        site, labels = self.site, {"owner": NASTY}
        schema = {"properties": {NASTY: {"type": "string", "title": NASTY, "description": NASTY}}}
        site.job("nasty", "complain.sh", description=NASTY, labels=labels)
        site.job("titled", payloadSchema=schema)
        failed = site.enqueue("nasty", "FAILED", labels=labels, **raw(NASTY.encode()))
        site.schedule("nasty", "yearly", "0 2 1 7 *", description=NASTY)
        site.post("/schedules/nasty/yearly:pause", note=NASTY)
        site.post("/queues/backups:pause", note=NASTY)
        event = site.post("/events", name="nasty", key=NASTY, source=NASTY, payload=NASTY)["id"]
        site.post("/eventTypes", name="nasty", description=NASTY, owner=NASTY)
        site.post(
            "/consumers", name="nasty", description=NASTY, filter={"key": NASTY}, startOffset=1
        )
        site.give_up("nasty", NASTY)
        site.post("/consumers/nasty:pause", note=NASTY)
        for path, times in [
            ("/", 1),
            ("/jobs", 1),
            ("/jobs/nasty", 4),
            ("/jobs/titled/run", 2),
            ("/executions", 2),
            (f"/executions/{failed}", 4),
            ("/schedules", 2),
            ("/schedules/nasty/yearly", 2),
            ("/queues", 1),
            ("/queues/backups", 1),
            ("/events", 0),
            (f"/events/{event}", 2),
            ("/event-types", 1),
            ("/event-types/nasty", 1),
            ("/consumers", 1),
            ("/consumers/nasty", 3),
            ("/search?q=" + quote(NASTY), 0),
            ("/executions?filter=" + quote(NASTY), 0),
        ]:
            with self.subTest(path):
                self.open(path)
                self.assert_is_text(times)

        self.open("/jobs/titled/run")
        self.fill({SHOWN: NASTY})
        self.press("Run")
        self.assertEqual(site.get(f"/executions/{self.last_name}")["payload"], {NASTY: NASTY})

    def test_typed_text_comes_back_as_it_was(self):
        self.tolerate(400)
        self.site.job("typed")
        self.open("/jobs/typed/edit")
        self.fill({"Description": NASTY, "Retries": NASTY})
        self.sees(SHOWN[:30], within=self.main.locator(".command"))
        self.press("Save")
        self.is_refused(SHOWN[:30])
        self.assert_is_text(0)
        for label in "Description", "Retries":
            expect(self.field(label)).to_have_value(NASTY)
        self.fill({"Retries": "2"})
        self.press("Save")
        self.assertEqual(self.site.get("/jobs/typed")["description"], NASTY)

    def test_text_that_arrives_live_is_shown_as_text(self):
        self.site.job("live", "complain.sh")
        self.site.api.ok("PUT", "/jobs/live/disable", {})
        text = f"\x1b[31mred\x1b[0m \x1b[1mbold\x1b[0m \x1b[2Jplain\nid: 7\n{NASTY}\n"
        execution = self.site.enqueue("live", **raw(text.encode()))
        self.open(f"/executions/{execution}")
        self.sees("Following")
        self.site.api.ok("PUT", "/jobs/live/enable", {})
        log = self.page.locator("#lines")
        self.sees("red bold plain", "id: 7", SHOWN, within=log)
        self.sees(SHOWN, within=self.main.locator(".verdict"))
        self.assert_is_text(2)
        expect(log.locator("b")).to_have_text("bold")
        colour = "(element) => getComputedStyle(element).color"
        self.assertNotEqual(
            log.get_by_text("red", exact=True).evaluate(colour), log.evaluate(colour)
        )

    def test_payloads_that_are_no_json(self):
        self.site.job("raw")
        self.page.set_viewport_size(PHONE)
        for payload, says, is_editable in [
            (b'{"half": ', '{"half":', True),
            (b"\xff\xfe\x00caf\xe9", "binary data", False),
            (b"x" * 300_000, "truncated", False),
        ]:
            with self.subTest(says):
                execution = self.site.enqueue("raw", "COMPLETED", **raw(payload))
                self.open(f"/executions/{execution}")
                self.unfold("Payload")
                fold = self.main.locator("details[open]")
                self.sees(says, within=fold)
                self.assertEqual(overflow(self.page), 0)
                self.assertEqual(self.download(fold), payload)
                self.press("Run again…")
                expect(self.field("Payload")).to_have_count(int(is_editable))
                self.press("Run again")
                self.unfold("Payload")
                self.assertEqual(self.download(fold), payload)

    def test_a_filter_of_thousands_of_terms(self):
        terms = "+AND+".join(f"a={number}" for number in range(3_000))
        answer = self.open(f"/executions?filter={terms}")
        expect(self.field("Filter")).to_have_attribute("aria-invalid", "true")
        # A link for each term, with all the others in it, would make 100 MB.
        self.assertLess(len(answer.body()), 20 * len(terms))

    def test_no_sign_in_where_access_is_off(self):
        self.open("/sign-in?next=/queues")
        expect(self.heading).to_have_text("Queues")
        expect(self.page.get_by_role("button", name="Sign out")).to_have_count(0)

    def test_a_form_of_another_site(self):
        self.tolerate(403)
        form = f"""<main><form method="post" action="{self.site.url}/jobs/report/disable">
          <button>Win a prize</button></form></main>"""
        for foreign in False, True:
            with self.subTest(foreign=foreign), other_site(form, foreign) as url:
                self.page.goto(url)
                self.press("Win a prize")
                self.sees("Nothing was changed. Open the console at its configured URL")
                self.assertTrue(self.site.get("/jobs/report")["enabled"])

    def test_a_foreign_host(self):
        self.tolerate(403)
        answer = self.page.goto(f"http://{FOREIGN_HOST}:{self.site.api.port}/jobs")
        self.assertEqual(answer.status, 403)
        self.sees(FOREIGN_HOST, "Open the console at its configured URL")
        self.assertNotIn("patch-kernel", self.page.content())

    def test_a_record_that_somebody_else_has_changed(self):
        self.tolerate(409)
        self.site.job("shared", description="first")
        self.open("/jobs/shared/edit")
        self.fill({"Description": "mine"})
        theirs = {"description": "theirs", "priority": 2}
        self.site.api.ok("PUT", "/jobs/shared?updateMask=description,priority", theirs)
        self.press("Save")
        self.is_refused("Another user changed this", "submit it again")
        self.sees("Another user has changed this field to:", "theirs")
        expect(self.field("Description")).to_have_value("mine")
        self.assertEqual(self.site.get("/jobs/shared")["description"], "theirs")
        self.press("Save")
        job = self.site.get("/jobs/shared")
        self.assertEqual((job["description"], job["priority"]), ("mine", 2))

    def test_a_record_that_somebody_else_has_deleted(self):
        self.tolerate(404)
        self.site.job("gone")
        self.open("/jobs/gone/edit")
        self.fill({"Description": "an hour of work"})
        self.site.api.ok("DELETE", "/jobs/gone")
        self.press("Save")
        self.sees("Not found", "Your input", "an hour of work")
