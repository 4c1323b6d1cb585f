"""Finding executions and events in the estate, acting on many, and the graph of events."""

import itertools
import re
import uuid
from datetime import UTC, datetime, timedelta
from urllib.parse import quote, urlencode
from zoneinfo import ZoneInfo

from browser import PHONE, ConsoleTest, overflow, photograph, violations
from estate_case import EstateTest
from playwright.sync_api import expect

BERLIN = ZoneInfo("Europe/Berlin")


def midnight(days_ago):
    day = datetime.now(BERLIN) - timedelta(days=days_ago)
    return day.replace(hour=0, minute=0, second=0, microsecond=0)


class ListTest(EstateTest):
    def settle(self):
        super().settle()
        if self.main.locator(".search-bar").count():
            expect(self.main.locator(".between > span").first).to_have_text("Europe/Berlin")

    def listed(self):
        return self.main.locator("tbody tr").evaluate_all("rows => rows.map(r => r.dataset.key)")

    def lists(self, condition):
        wanted = [one["id"] for one in self.site.executions(condition)]
        self.assertTrue(wanted)
        self.assertEqual(self.listed(), wanted)

    def search(self, text):
        self.fill({"Filter": text})
        self.press("Filter")

    def between(self, start, end):
        self.field("Time").select_option("Custom range…")
        self.fill({"From": f"{start:%Y-%m-%dT%H:%M}", "Until": f"{end:%Y-%m-%dT%H:%M}"})
        self.press("Filter")


class Executions(ListTest):
    def test_every_error_can_be_pasted(self):
        walk = self.site.walk("admin")
        self.addCleanup(walk.connection.close)
        failed = self.site.executions("state = FAILED")
        kinds = {one["error"][:7]: one for one in reversed(failed)}
        self.assertGreater(len(kinds), 4)
        for one in kinds.values():
            query = urlencode({"filter": one["error"].upper(), "state": "failed"})
            page = walk.fetch(f"/executions?{query}").text
            found = [each for each in kinds.values() if f'data-key="{each["id"]}"' in page]
            self.assertEqual(found, [one])

    def test_words_states_and_dates(self):
        self.open("/executions")
        self.search("Payment EXPORT")
        self.press("Completed")
        expect(self.field("Filter")).to_have_value("Payment EXPORT")
        self.lists('job = "payment-export" AND state = COMPLETED')
        expect(self.main.get_by_role("columnheader", name="Details")).to_have_count(0)
        self.open("/executions")
        start, end = midnight(3), midnight(2)
        self.search(f"state = completed and module = billing and create_time = {start:%F}")
        day = f'create_time >= "{start.isoformat()}" AND create_time < "{end.isoformat()}"'
        self.lists(f"state = COMPLETED AND module = billing AND {day}")
        self.sees(f"{start.astimezone(UTC):%FT%TZ}")

    def test_job_time_and_order(self):
        self.open("/executions")
        self.fill({"Job": "Dbt"})
        expect(self.main.locator("#job-names option")).to_have_count(1)
        self.fill({"Job": "dbt-run"})
        # It runs at 02:00 UTC, which is after 02:30 in Berlin.
        start, end = midnight(9) + timedelta(minutes=150), midnight(4)
        self.between(end, start)
        expect(self.field("Until")).to_have_attribute("aria-invalid", "true")
        self.between(start, end)
        newest_first = self.listed()
        self.assertEqual(len(newest_first), 5)
        self.press("Created")
        self.assertEqual(self.listed(), newest_first[::-1])

    def test_later_pages_keep_the_start_of_a_preset(self):
        self.open("/executions?time=7d&order=create_time")
        first = self.listed()
        self.press("Next page")
        second = self.listed()
        self.assertGreater(second[0], first[-1])
        # As if a day had passed.
        self.page.goto(self.page.url.replace("time=7d", "time=6d"))
        self.assertEqual(self.listed(), second)

    def test_completed_ones_are_requeued_only_if_asked(self):
        job = f"bulk-{uuid.uuid4().hex[:8]}"
        self.site.post("/jobs", name=job, command="true", queue="billing")
        self.addCleanup(self.site.api.ok, "DELETE", f"/jobs/{job}?liveExecutions=CANCEL")
        done = self.site.enqueue(job, "COMPLETED")
        first, second, spared = (self.site.enqueue(job, delay="3600s") for _ in range(3))

        def act(verb, *ids):
            for execution in ids:
                self.field(f"Select {execution}").check()
            self.press(f"{verb}…")

        def counts(total, *parts):
            expect(self.main.locator(".count")).to_have_text(total)
            expect(self.main.locator(".by-state li")).to_have_text(list(parts))

        def requeued():
            ids = done, first, second
            return [one for one in ids if "requeuedAs" in self.site.get(f"/executions/{one}")]

        self.open(f"/executions?job={job}")
        expect(self.control("Dismiss all…")).to_have_count(0)
        act("Cancel", done, first, second)
        counts("2 executions", "2 Delayed", "1 Completed (skipped)")
        self.press("Cancel executions")
        self.is_told("Cancelled 2 of 3")
        act("Run again", done, first, spared)
        counts("1 execution", "1 Delayed (skipped)", "1 Cancelled", "1 Completed (skipped)")
        self.press_twice("Run executions again")
        self.assertEqual(requeued(), [first])
        everything = self.site.executions(f'job = "{job}"')
        self.assertEqual(len(everything), 5)
        self.site.wait(everything[0]["id"], "COMPLETED")
        self.press("Run all again…")
        counts("1 execution", "1 Cancelled", "2 Completed (skipped)")
        self.field("Include completed executions").check()
        counts("3 executions", "1 Cancelled", "2 Completed")
        self.field("Include completed executions").uncheck()
        self.press("Run executions again")
        self.sees("Queued", "1 of 1")
        self.press("See how they end")
        expect(self.main.locator("tbody tr")).to_have_count(1)
        self.assertEqual(requeued(), [first, second])

    def test_an_empty_filter_requeues_nothing(self):
        self.open("/executions/-/requeue?filter=+")
        expect(self.main.locator(".problem")).to_be_visible()
        expect(self.main.locator(".count")).to_have_count(0)


class Events(ListTest):
    def test_started_jobs_are_named_also_in_new_rows(self):
        self.open("/events?name=billing.day.closed")
        self.sees("send-invoices", "update-revenue", within=self.row("billing.day.closed").first)
        key = uuid.uuid4().hex
        self.open(f"/events?filter={key.upper()}")
        self.site.post("/events", name="shop.feed.built", key=key)
        self.press("ping-marketplaces", within=self.row(key))

    def test_a_name_finds_the_events_of_the_runtime(self):
        self.open("/events?name=execution.*&job=payment-sync")
        expect(self.row("payment-sync").first).to_be_visible()
        expect(self.row("").filter(has_not_text="payment-sync")).to_have_count(0)

    def test_module_and_time(self):
        self.open("/events")
        self.field("Module").select_option("analytics")
        self.between(midnight(20), midnight(18))
        names = [re.compile("analytics.marts.built"), re.compile("analytics.day.loaded")]
        expect(self.row("")).to_have_text(names * 2)
        expect(self.control("Continue searching")).to_have_count(0)
        self.press("Time")
        expect(self.row("")).to_have_text(names[::-1] * 2)

    def test_publish_is_offered_only_where_it_works(self):
        for role, count in ("admin", 1), ("operator", 0):
            self.become(role)
            self.open("/events")
            expect(self.control("Publish…")).to_have_count(count)

    def test_the_graph_has_chains_cycles_and_patterns(self):
        selection = {"names": ["billing.invoices.*"], "predicate": "payload.again = true"}
        self.site.post("/consumers", name="resend", job="payment-export", filter=selection)
        self.addCleanup(self.site.api.ok, "DELETE", "/consumers/resend")
        self.open("/events/-/graph")
        expect(self.main.locator(".flow .back")).to_have_count(1)
        boxes = self.main.locator(".flow rect").evaluate_all(
            "all => all.map(box => box.getBoundingClientRect().toJSON())"
        )
        for a, b in itertools.combinations(boxes, 2):
            self.assertTrue(abs(a["x"] - b["x"]) > a["width"] or abs(a["y"] - b["y"]) > a["height"])
        self.page.locator("#module-switch summary").click()
        self.press("billing", within=self.page.locator("#module-switch"))
        expect(self.main.locator(".flow")).to_have_count(1)
        self.unfold("View as table")
        self.sees("payment-export", "send-invoices", within=self.row("billing.day.closed"))
        self.sees("via resend", "if payload.again = true", "closes a cycle")
        self.assertEqual(violations(self.page), [])
        photograph(self.page, "estate-graph-cycle")
        self.page.set_viewport_size(PHONE)
        self.assertEqual(overflow(self.page), 0)
        self.press("enrich-leads job in crm")
        expect(self.heading).to_contain_text("enrich-leads")


class Everywhere(EstateTest):
    def test_what_pages_show_is_found(self):
        run = self.site.executions('job = "dbt-run"')[0]["id"]
        admin, operator = self.site.walk("admin"), self.site.walk("operator")
        for walk in admin, operator:
            self.addCleanup(walk.connection.close)
        for text, link in [
            ("…" + run[-7:], f"/executions/{run}"),
            ("Marts.Built", "/event-types/analytics.marts.built"),
            ("ETL1", "/workers?filter=" + quote('name = "etl1"')),
            ("dead rows wiki", "/jobs/wiki-db-vacuum"),
            ("maintenance postgresql", "/modules/databases"),
        ]:
            self.assertIn(link, admin.fetch(f"/search?q={quote(text)}").links)
        self.assertIn("No results", operator.fetch(f"/search?q={run[-7:]}").text)


class LongSearch(ConsoleTest):
    def test_a_search_that_stopped_early_goes_on(self):
        wanted = self.site.enqueue("rotate-keys", delay="3600s")
        self.site.post("/executions:batch", requests=[{"job": "report", "delay": "3600s"}] * 2500)
        self.open("/executions?filter=job:rotate+OR+error:rotate&time=1h")
        self.sees("The search stopped after", "and found 0")
        expect(self.main.locator(".empty")).to_have_count(0)
        self.press("Continue searching")
        self.sees(wanted[-7:])
