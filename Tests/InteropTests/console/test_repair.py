"""Repairing a failure repeats no finished work, and stops no other work."""

import re
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlencode
from urllib.request import Request, urlopen

from browser import ConsoleTest
from nodes import eventually
from playwright.sync_api import expect


class Repair(ConsoleTest):
    def create(self, name, **definition):
        self.site.post("/jobs", name=name, retry={"retries": 0}, **definition)

    def first(self, condition):
        return eventually(condition, lambda: self.site.executions(condition))[0]["id"]

    def requeue(self, execution):
        answer = self.site.post("/executions:requeue", selection={"ids": [execution]})
        return answer["items"][0]["requeuedAs"]

    def tick_all(self, job):
        self.open(f"/executions?job={job}&parts=true")
        for box in self.main.locator("tbody input[type=checkbox]").all():
            box.check()

    def test_the_overview_offers_the_failure_that_is_still_open(self):
        self.create("invoice", command="false")
        older, newer = (self.site.enqueue("invoice", "FAILED") for _ in range(2))
        self.site.ctl("job", "update", "invoice", "--command", "true")
        self.site.wait(self.requeue(newer), "COMPLETED")
        self.open("/")
        self.press("Run again…", within=self.row("invoice"))
        self.assertIn(older, self.page.url)

    def test_an_open_form_does_not_repeat_the_rerun_of_a_colleague(self):
        self.create("pay", command="false")
        forms = {"{}/requeue": "Run again", "-/requeue/ticked?id.{}=on": "Run executions again"}
        for path, button in forms.items():
            failed = self.site.enqueue("pay", "FAILED")
            self.open("/executions/" + path.format(failed))
            theirs = self.requeue(failed)
            self.press(button)
            self.assertEqual(self.first("job = pay"), theirs)
            self.is_told("Nothing more was started")
            self.open("/executions/" + path.format(failed))
            self.press(button)
            self.assertNotEqual(self.first("job = pay"), theirs)

    def test_simultaneous_submissions_on_all_nodes_start_one_rerun(self):
        self.create("refund", command="false")
        failed = self.site.enqueue("refund", "FAILED")
        self.open(f"/executions/{failed}/requeue")
        form = self.main.locator("form[data-form]")
        fields = form.evaluate("form => Object.fromEntries(new FormData(form))")
        consoles = [self.site.url_of(name) for name in self.site.nodes]

        def submit(url):
            # The contents differ, so that no idempotency key can merge the submissions.
            body = urlencode(fields | {"payload": f'"{url}"'}).encode()
            request = Request(f"{url}/executions/{failed}/requeue", body, {"Origin": url})
            with urlopen(request, timeout=60) as page:
                return page.url

        with ThreadPoolExecutor() as pool:
            pages = list(pool.map(submit, consoles))
        rerun, *others = (one["id"] for one in self.site.executions("job = refund"))
        self.assertEqual(others, [failed])
        self.assertEqual(pages, [f"{url}/executions/{rerun}" for url in consoles])
        self.open("/executions?job=refund")
        self.sees("run again as")

    def test_the_advised_command_repeats_the_values_of_the_failed_run(self):
        self.create("bill", command="false")
        self.site.enqueue("bill", "FAILED", payload={"site": "b"})
        advice = self.site.get("/jobs/bill")["health"]["nextCommand"]
        again = self.site.ctl(*advice.split()[1:], "-o", "name").strip()
        self.assertEqual(self.site.wait(again, "FAILED").get("payload"), {"site": "b"})

    def test_the_plan_says_when_hosts_are_selected(self):
        self.create("patch", command="false", target={"mode": "ALL"})
        run = self.site.enqueue("patch", "FAILED")
        plan = self.site.ctl("execution", "requeue", run, "--payload", "[1]", "--dry-run")
        self.assertIn("(hosts selected at the start)", plan)

    def test_a_rerun_keeps_the_queue_and_the_time_of_its_schedule(self):
        self.create("dump", command="false")
        self.site.schedule("dump", "yearly", "0 3 1 3 *", queue="backups")
        past = {"startTime": "2025-03-01T00:00:00Z", "endTime": "2025-03-02T00:00:00Z"}
        self.site.post("/schedules/dump/yearly:backfill", range=past)
        again = self.site.wait(self.requeue(self.first("job = dump AND state = FAILED")), "FAILED")
        self.assertEqual(again["queue"], "backups")
        self.open(f"/executions/{again['id']}")
        self.assertIn("2025-03-01", self.main.locator(".about time").get_attribute("datetime"))
        expect(self.main.locator(".about").last).not_to_contain_text(
            re.compile("later|waited \\d+ d")
        )
        self.sees(f"on {again['workerHost']} (worker rack-a1)")

    def test_cancelling_the_waiting_executions_spares_a_running_flow(self):
        self.create("migrate", steps=[{"name": "work", "command": "sleep 600"}])
        run = self.site.enqueue("migrate")
        self.first("job = migrate AND state = RUNNING")
        self.assertRegex(self.site.ctl("execution", "list", "--job", "migrate"), "– +running ")
        later = self.site.enqueue("migrate", delay="3600s")
        for page in "/", "/executions":
            self.open(page)
            expect(self.main.get_by_role("link", name="Waiting 1", exact=True)).to_be_visible()
        self.open("/executions?state=waiting&job=migrate")
        self.sees("This page omits 1 running flow")
        self.assertEqual(self.main.locator("tbody tr").count(), 1)
        self.press("Cancel all…", "Cancel executions")
        self.site.wait(later, "CANCELLED")
        found = self.site.get(f"/executions/{run}")
        self.assertEqual((found["state"], found.get("cancelling", False)), ("BLOCKED", False))

    def test_cancelling_a_run_with_all_its_rows_spares_the_cleanup(self):
        steps = [
            {"name": "lock", "command": "true"},
            {"name": "unlock", "command": "sleep 600", "when": "ALWAYS", "undoes": ["lock"]},
        ]
        self.create("roll", steps=steps, target={"mode": "ALL"})
        run = self.site.enqueue("roll")
        self.first("job = roll AND state = COMPLETED")
        cleanup = self.first("job = roll AND state = RUNNING")
        self.tick_all("roll")
        self.press("Cancel…", "Cancel executions")
        found = self.site.get(f"/executions/{cleanup}")
        self.assertEqual((found["state"], found.get("cancelling", False)), ("RUNNING", False))
        self.open(f"/executions/{run}/cancel")
        self.sees("1 part in progress")
        self.open("/executions?job=roll")
        self.sees("Cancelling")

    def test_a_flow_is_counted_once_and_rerun_once(self):
        def completed():
            return sum(
                int(m.get("completed", 0)) for m in self.site.get("/outcomes").get("minutes", [])
            )

        before = completed()
        steps = [
            {"name": "a", "command": "true"},
            {"name": "b", "command": "false", "needs": ["a"]},
        ]
        self.create("etl", steps=steps)
        run = self.site.enqueue("etl", "FAILED")
        self.assertEqual(completed(), before)
        self.tick_all("etl")
        self.press("Run again…", "Run executions again")
        self.site.wait(self.site.get(f"/executions/{run}")["requeuedAs"], "FAILED")

    def test_an_emptied_target_does_not_run_on_all_hosts(self):
        self.tolerate(400)
        self.create("reboot", command="true", target={"mode": "ALL"})
        self.open("/jobs/reboot/run")
        self.unfold("Multiple hosts")
        self.fill({"How many hosts": ""})
        self.press("Run")
        self.assertEqual(self.site.executions("job = reboot"), [])
        self.is_refused("enter one, all or a number")
