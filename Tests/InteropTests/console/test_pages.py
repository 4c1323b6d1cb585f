"""Every address of the console: in light and dark, on a phone, with axe, and without scripts."""

import re
import unittest
from collections import defaultdict

from api_names import api_names_on
from browser import PHONE, WIDE, ConsoleTest, clutter, overflow, photograph, violations
from nodes import ROOT, eventually
from playwright.sync_api import expect
from test_manual import build_manual
from test_team_pages import TEAM_PAGES

# The name of its screenshots, the address with the ids from `Datacenter.fill`, and what it says.
PAGES = [
    ("overview", "/", "disk quota exceeded on /export"),
    ("event-graph", "/events/-/graph", "datacenter/alerts"),
    ("search", "/search?q=report", "Writes the capacity report"),
    ("executions", "/executions", "16 of 25 hosts"),
    ("execution-failed", "/executions/{failed}", "writing 412 rows"),
    ("execution-running", "/executions/{running}", "db16: kernel 6.12.9"),
    ("execution-waiting", "/executions/{paused}", "until the tape library is repaired"),
    ("logs", "/logs?job=report&q=quota", "disk quota exceeded"),
    ("operations", "/operations", "Running"),
    ("operation", "/operations/{operation}", "Running"),
    ("jobs", "/jobs", "waits for the new HSM"),
    ("self-service", "/self-service", "Writes the capacity report"),
    ("job", "/jobs/report", "Europe/Berlin"),
    ("job-versions", "/jobs/report/versions", "First retry delay"),
    ("schedules", "/schedules", "no tapes"),
    ("schedules-coming", "/schedules/-/coming", "report/nightly"),
    ("schedule", "/schedules/report/nightly", "For the morning meeting"),
    ("events", "/events", "power.restored"),
    ("event", "/events/{event}", "register-dns"),
    ("events-delayed", "/events?delayed=true", "lease.ended"),
    ("event-delayed", "/events/{delayed}", "Delayed"),
    ("event-types", "/event-types", "A machine is up"),
    ("event-type", "/event-types/vm.created", "register-dns"),
    ("consumers", "/consumers", "until the month is closed"),
    ("consumer", "/consumers/cmdb", "belongs to another host"),
    ("incidents", "/incidents", "ops (subscribed to all jobs)"),
    ("silences", "/silences", "the HSM is on its way"),
    ("notices", "/notices", "Not delivered to ops@example.org"),
    ("notice-channels", "/notices/channels", "ops@example.org"),
    ("notice-channel", "/notices/channels/ops", "ops@example.org"),
    ("queues", "/queues", "until the tape library is repaired"),
    ("queue", "/queues/backups", "Queue paused"),
    ("calendars", "/calendars", "holidays"),
    ("calendar", "/calendars/holidays", "Good Friday"),
    ("pools", "/pools", "0 of 20"),
    ("pool", "/pools/database", "Connections to db1"),
    ("holds", "/holds", "No holds"),
    ("freezes", "/freezes", "a power test"),
    ("workers", "/workers", "rack=a1"),
    ("hosts", "/hosts", "Online"),
    ("host", "/hosts/{host}", "Recent executions"),
    ("modules", "/modules", "2.4.0"),
    ("module", "/modules/datacenter", "2.3.0"),
    ("cluster", "/cluster", "serving this page"),
    ("settings", "/cluster/settings", "Max payload size"),
    ("access", "/cluster/access", "night-shift"),
    ("people", "/cluster/access/people", "Nobody has used single sign-on"),
    ("issuers", "/cluster/access/issuers", "https://id.invalid"),
    ("issuer", "/cluster/access/issuers/company", "/sign-in/callback/company"),
    ("secrets", "/cluster/secrets", "db/password"),
    ("secret", "/cluster/secrets/db%2Fpassword", "jobs of datacenter"),
    ("audit", "/cluster/audit", "Audit"),
]
FORMS = [
    ("ticked-requeue", "/executions/-/requeue/ticked?id.{failed}=on", "1 execution"),
    ("ticked-cancel", "/executions/-/cancel/ticked?id.{running}=on", "1 execution"),
    ("ticked-discard", "/executions/-/discard/ticked?id.{failed}=on", "1 execution"),
    ("executions-requeue", "/executions/-/requeue?filter=dead_letter=true", "1 execution"),
    ("executions-cancel", "/executions/-/cancel?filter=state=RUNNING", "2 executions"),
    ("executions-discard", "/executions/-/discard?filter=dead_letter=true", "1 execution"),
    ("one-off", "/executions/-/command", "clusterctl run"),
    ("execution-requeue", "/executions/{failed}/requeue", "clusterctl execution requeue"),
    ("execution-approve", "/executions/{running}/approve", "clusterctl execution approve"),
    ("execution-refuse", "/executions/{running}/refuse", "clusterctl execution reject"),
    ("execution-cancel", "/executions/{running}/cancel", "clusterctl execution cancel"),
    ("execution-delete", "/executions/{failed}/delete", "clusterctl execution delete"),
    ("operation-stop", "/operations/{operation}/stop", "clusterctl operation cancel"),
    ("job-new", "/jobs/-/new", "clusterctl job create"),
    ("flow-new", "/jobs/-/new-flow", "Step name"),
    ("job-edit", "/jobs/create-vm/edit", "clusterctl job update create-vm"),
    ("job-yaml", "/jobs/create-vm/yaml", "clusterctl job apply"),
    ("job-new-yaml", "/jobs/-/new/yaml", "clusterctl job apply"),
    ("flow-new-yaml", "/jobs/-/new-flow/yaml", "second"),
    ("job-rename", "/jobs/report/rename", "clusterctl job rename"),
    ("job-copy", "/jobs/report/copy", "named schedule"),
    ("job-rollback", "/jobs/report/rollback", "clusterctl job rollback report --to"),
    ("job-run", "/jobs/create-vm/run", "Host name"),
    ("job-enable", "/jobs/rotate-keys/enable", "clusterctl job enable rotate-keys"),
    ("job-disable", "/jobs/report/disable", "clusterctl job disable report"),
    ("jobs-run", "/jobs/-/run?job.report=on&job.rotate-keys=on", "Run 1 of 2 jobs"),
    ("jobs-enable", "/jobs/-/enable?job.rotate-keys=on", "will be enabled"),
    ("jobs-disable", "/jobs/-/disable?job.report=on", "will be disabled"),
    ("job-delete", "/jobs/patch-kernel/delete", "It has 2 running"),
    ("schedule-new", "/schedules/-/new?job=report", "02:00"),
    ("schedules-pause", "/schedules/-/pause?schedule.report/nightly=on", "report/nightly"),
    ("schedules-resume", "/schedules/-/resume?schedule.report/nightly=on", "report/nightly"),
    ("schedule-edit", "/schedules/report/nightly/edit", "02:30"),
    ("schedule-pause", "/schedules/report/nightly/pause", "clusterctl schedule pause"),
    ("schedule-resume", "/schedules/backup-database/evening/resume", "clusterctl schedule resume"),
    ("schedule-trigger", "/schedules/report/nightly/trigger", "clusterctl schedule trigger"),
    ("schedule-skip", "/schedules/report/nightly/skip?due=2040-01-01T01:30:00Z", "2040"),
    ("schedule-backfill", "/schedules/report/nightly/backfill", "scheduled run"),
    ("schedule-run-days", "/schedules/report/nightly/run-days", "--owed"),
    ("schedule-dismiss", "/schedules/report/nightly/dismiss", "clusterctl schedule dismiss"),
    ("schedule-delete", "/schedules/report/nightly/delete", "clusterctl schedule delete"),
    ("event-publish", "/events/-/publish", "clusterctl event publish"),
    ("event-cancel", "/events/{delayed}/cancel", "clusterctl event cancel"),
    ("event-replay", "/events/-/replay?job=register-dns", "3 events"),
    ("event-type-new", "/event-types/-/new", "clusterctl event type create"),
    ("event-type-edit", "/event-types/vm.created/edit", "clusterctl event type update"),
    ("event-type-delete", "/event-types/vm.created/delete", "clusterctl event type delete"),
    ("consumer-new", "/consumers/-/new", "clusterctl consumer create"),
    ("consumer-edit", "/consumers/cmdb/edit", "clusterctl consumer update cmdb"),
    ("consumer-delete", "/consumers/cmdb/delete", "its 1 dead letter"),
    ("consumer-pause", "/consumers/cmdb/pause", "clusterctl consumer pause cmdb"),
    ("consumer-resume", "/consumers/billing/resume", "clusterctl consumer resume billing"),
    ("consumer-seek", "/consumers/cmdb/seek", "2 events behind"),
    ("consumer-skip", "/consumers/cmdb/skip", "clusterctl consumer seek cmdb --to-end"),
    ("consumer-requeue", "/consumers/cmdb/requeue", "1 dead letter"),
    ("consumer-discard", "/consumers/cmdb/discard", "1 dead letter"),
    ("acknowledge", "/incidents/-/acknowledge?incident=job/report", "acknowledge job/report"),
    ("silence-new", "/silences/-/new?job=report", "clusterctl silence create --job report"),
    ("silence-end", "/silences/{silence}/end", "clusterctl silence end"),
    ("notice-settings", "/notices/-/settings", "clusterctl notification setup"),
    ("notice-test", "/notices/-/test?recipient=ops", "clusterctl notification test ops"),
    ("notice-discard", "/notices/-/discard?recipient=ops", "clusterctl notification discard ops"),
    ("notice-retry", "/notices/-/retry", "clusterctl notification retry"),
    ("notice-channel-new", "/notices/channels/-/new", "clusterctl notification channel create"),
    ("notice-channel-edit", "/notices/channels/ops/edit", "clusterctl notification channel update"),
    (
        "notice-channel-delete",
        "/notices/channels/ops/delete",
        "clusterctl notification channel delete",
    ),
    ("queue-edit", "/queues/backups/edit", "Max queue length"),
    ("queue-pause", "/queues/default/pause", "clusterctl queue pause default"),
    ("queue-resume", "/queues/backups/resume", "clusterctl queue resume backups"),
    ("queue-purge", "/queues/backups/purge", "1 execution"),
    ("queue-reprioritize", "/queues/backups/reprioritize", "1 execution"),
    ("calendar-new", "/calendars/-/new", "clusterctl calendar create"),
    ("calendar-edit", "/calendars/holidays/edit", "clusterctl calendar update"),
    ("calendar-delete", "/calendars/holidays/delete", "clusterctl calendar delete"),
    ("pool-new", "/pools/-/new", "clusterctl pool create"),
    ("pool-edit", "/pools/database/edit", "clusterctl pool update"),
    ("pool-delete", "/pools/database/delete", "clusterctl pool delete"),
    ("hold-release", "/holds/{failed}/release", "clusterctl hold release"),
    ("freeze", "/freezes/-/new", "clusterctl freeze"),
    ("unfreeze", "/freezes/{freeze}/unfreeze", "clusterctl unfreeze"),
    ("host-join", "/hosts/-/join", "starts a worker on the host"),
    ("host-add", "/hosts/-/add", "clusterctl host add"),
    ("worker-drain", "/workers/{worker}/drain", "clusterctl worker drain rack-a1"),
    ("host-drain", "/hosts/{host}/drain", "clusterctl host drain"),
    ("host-resume", "/hosts/{host}/resume", "clusterctl host resume"),
    ("worker-resume", "/workers/{worker}/resume", "--undo"),
    ("host-forget", "/hosts/{host}/forget", "clusterctl host forget"),
    ("execution-abandon", "/executions/{running}/abandon", "may still be running"),
    ("module-apply", "/modules/-/apply", "clusterctl module apply"),
    ("module-enable", "/modules/datacenter/enable", "clusterctl module enable"),
    ("module-disable", "/modules/datacenter/disable", "clusterctl module disable"),
    ("module-rollback", "/modules/datacenter/rollback", "rollback datacenter 2.3.0"),
    ("module-delete", "/modules/datacenter/delete", "clusterctl module delete"),
    ("confirm-time", "/cluster/confirm-time", "clusterctl cluster confirm-time"),
    ("member-add", "/cluster/members/-/add", "clusterctl member add"),
    ("member-lead", "/cluster/members/n3/lead", "clusterctl leader transfer n3"),
    ("member-promote", "/cluster/members/n3/promote", "clusterctl member promote n3"),
    ("member-remove", "/cluster/members/n3/remove", "have 2 voters"),
    ("settings-edit", "/cluster/settings/edit?group=Timeouts", "SIGTERM"),
    ("secret-new", "/cluster/secrets/-/new", "clusterctl secret set"),
    ("secret-rotate", "/cluster/secrets/-/rotate", "clusterctl secret key rotate"),
    ("secret-set", "/cluster/secrets/db%2Fpassword/set", "clusterctl secret set"),
    ("secret-edit", "/cluster/secrets/db%2Fpassword/edit", "clusterctl secret update"),
    ("secret-delete", "/cluster/secrets/db%2Fpassword/delete", "clusterctl secret delete"),
    ("access-grant", "/cluster/access/grant", "clusterctl access grant"),
    ("person-lock", "/cluster/access/people/lock?principal=ann", "clusterctl access lock ann"),
    ("person-unlock", "/cluster/access/people/unlock?principal=ann", "same roles as before"),
    ("person-token", "/cluster/access/people/token?principal=ann", "acts as the person"),
    ("login", "/login/a.1", "Never enter a code"),
    ("issuer-new", "/cluster/access/issuers/-/new", "clusterctl access issuer create"),
    ("issuer-edit", "/cluster/access/issuers/company/edit", "must sign in again"),
    ("issuer-test", "/cluster/access/issuers/company/test", "https://id.invalid"),
    ("issuer-delete", "/cluster/access/issuers/company/delete", "are signed out"),
    ("access-revoke", "/cluster/access/tokens/{token}/revoke", "night-shift"),
    ("access-rotate", "/cluster/access/tokens/{token}/rotate", "clusterctl access rotate"),
    ("access-remove", "/cluster/access/bindings/{binding}/remove", "night-shift"),
]
# What is no page: the method, the address, and the status and a part of the answer.
DATA = [
    ("GET", "/search/jobs?q=Kern", 200, "patch-kernel"),
    ("GET", "/executions/{failed}/payload", 200, "fra1"),
    ("GET", "/executions/{completed}/result", 200, "10.4.0.17"),
    ("GET", "/executions/{failed}/log?attempt=2", 200, "attempt 2 of 4"),
    ("GET", "/executions/{failed}/log/earlier?attempt=3", 200, "attempt 3 of 4"),
    ("GET", "/executions/{failed}/log/follow", 200, "event: end"),
    ("GET", "/jobs/report/export", 200, "nightly"),
    ("GET", "/events/-/follow?position=0&brief=1", 200, "event: pause"),
    ("GET", "/events/{event}/payload", 200, "10.4.0.17"),
    ("POST", "/modules/-/upload", 400, '"error"'),
]
VARIANTS = [("light", "light", WIDE), ("dark", "dark", WIDE), ("phone", "light", PHONE)]


class Routes(unittest.TestCase):
    def test_every_address_is_visited(self):
        source = (ROOT / "Sources/4-Runtime/Console/Server/Routes.swift").read_text()
        routes = re.findall(r'\(\s*"([^"]*)",\s*\.\w+\(', source)
        self.assertIn("executions/*", routes)
        paths = [entry[1].partition("?")[0][1:] for entry in PAGES + FORMS + DATA + TEAM_PAGES]
        patterns = {route: route.replace("*", "(?!-(/|$))[^/]+") for route in routes}
        visited = {next(r for r in routes if re.fullmatch(patterns[r], path)) for path in paths}
        self.assertEqual([route for route in routes if route not in visited], [])


class Pages(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.ids = cls.site.fill()

    def look_at(self, name, checked):
        """Photographs each variant, and runs axe in those that are `checked`."""
        faults = defaultdict(list)
        for api_name in api_names_on(self.page):
            faults[f"shows the API name {api_name}"].append("all")
        for fault in clutter(self.page):
            faults[fault].append("all")
        for variant, scheme, viewport in VARIANTS:
            self.page.emulate_media(color_scheme=scheme)
            self.page.set_viewport_size(viewport)
            photograph(self.page, f"{name}-{variant}")
            if pixels := overflow(self.page):
                faults[f"scrolls {pixels} px sideways"].append(variant)
            for violation in violations(self.page) if variant in checked else []:
                faults[violation].append(variant)
        self.assertFalse(faults, "".join(f"\n{where}: {what}" for what, where in faults.items()))
        self.assert_silence()

    def test_pages(self):
        for name, address, text in PAGES:
            with self.subTest(name):
                self.assertEqual(self.open(address.format(**self.ids)).status, 200)
                self.sees(text)
                self.look_at(name, ["light", "dark", "phone"])

    def test_forms(self):
        # Forms are made of the same few parts, so they take turns with the variants.
        for place, (name, address, text) in enumerate(FORMS):
            with self.subTest(name):
                self.assertEqual(self.open(address.format(**self.ids)).status, 200)
                self.sees(text)
                self.look_at(name, [VARIANTS[place % 3][0]])

    def test_refusals(self):
        self.tolerate(400, 404)
        self.assertEqual(self.open("/jobs/nothing").status, 404)
        self.look_at("not-found", ["light"])
        self.open("/executions?filter=state+%3D%3D%3D+FAILED")
        expect(self.field("Filter")).to_have_attribute("aria-invalid", "true")
        self.look_at("wrong-filter", ["dark"])
        self.open("/schedules/-/new?job=report&name=hourly&cron=61+*+*+*+*")
        self.press("Create")
        self.look_at("refused-form", ["light", "dark"])

    def test_without_scripts(self):
        self.page = self.profile(java_script_enabled=False).new_page()
        for name, address, text in PAGES + FORMS:
            with self.subTest(name):
                self.page.goto(self.site.url + address.format(**self.ids))
                self.assertIn(text, self.main.inner_text())
        self.page.goto(self.site.url + "/executions/-/cancel?filter=state=RUNNING")
        self.field("Filter").fill('job = "backup-database"')
        self.control("Preview").click()
        self.sees("1 execution")

    def test_no_link_is_broken(self):
        build_manual()
        self.tolerate(400, 404)
        self.open("/search")
        crawl = """async (pages) => {
          const links = new Map();
          for (const page of pages) {
            const markup = await (await fetch(page)).text();
            for (const [, link] of markup.matchAll(/(?:href|action)="(\\/[^"]*)"/g)) {
              // One of those that differ only in their query stands for all.
              links.set(link.split("?")[0], [page, link.replaceAll("&amp;", "&")]);
            }
          }
          const answers = [];
          for (const [page, link] of links.values()) {
            answers.push([(await fetch(link)).status, page, link]);
          }
          return answers;
        }"""
        answers = self.page.evaluate(crawl, [entry[1].format(**self.ids) for entry in PAGES])
        self.assertGreater(len(answers), len(PAGES))
        self.assertEqual([answer for answer in answers if answer[0] != 200], [])

    def test_the_checks_notice_faults(self):
        self.open("/search")
        self.main.evaluate(
            "(main) => main.append(Object.assign(new Image(), { width: 2000, height: 9 }))"
        )
        self.assertGreater(overflow(self.page), 0)
        self.assertIn("image-alt", " ".join(violations(self.page)))
        names = ["CHILD_FAILED", "ListSecrets", "RUNNING", "keep_definition", "placement.required"]
        self.main.evaluate("(main, names) => main.append(names.join(': '))", names)
        self.assertEqual(api_names_on(self.page), names)
        add_buttons = """(bar, looks) => looks.forEach((className) =>
          bar.append(Object.assign(document.createElement("button"), { className })))"""
        looks = ["main", "main", "", "", "destructive"]
        self.main.locator(".heading .actions").first.evaluate(add_buttons, looks)
        self.assertEqual(len(clutter(self.page)), 3)
        self.page.evaluate("() => document.body.setAttribute('style', 'color: red')")
        eventually("a complaint", lambda: self.page.evaluate("() => true") and self.said)
        self.assertRaises(AssertionError, self.assert_silence)

    def test_files_and_streams(self):
        self.tolerate(400)
        self.open("/search")
        fetch = """async ([method, address]) => {
          const answer = await fetch(address, { method, body: method === "POST" ? "no tar" : null });
          return [answer.status, await answer.text()];
        }"""
        for method, address, status, text in DATA:
            with self.subTest(address):
                answer = self.page.evaluate(fetch, [method, address.format(**self.ids)])
                self.assertEqual(answer[0], status, answer[1])
                self.assertIn(text, answer[1])

    def test_overview_leads_to_the_reason_of_a_failure(self):
        self.open("/")
        expect(self.heading).to_have_text(
            "3 jobs, 1 unreachable recipient and 1 consumer need attention"
        )
        self.press(f"…{self.ids['failed'][-7:]}", within=self.row("disk quota", "#attention"))
        self.sees("after 4 attempts", "disk quota", within=self.main.locator(".verdict"))
        log = self.main.get_by_role("region", name="Log lines")
        self.sees("attempt 4 of 4", within=log)
        self.press(re.compile("^2 "), within=self.main.get_by_label("Attempts"))
        self.sees("attempt 2 of 4", within=log)
        self.press("Only stderr")
        self.sees("Log of attempt 2", "99 % full")
        expect(log).not_to_contain_text("writing 412 rows")

    def test_a_name_opens_the_job_and_an_id_opens_the_execution(self):
        for path, table, job, execution in [
            ("/", "#attention", "report", "failed"),
            ("/", "#longest", "patch-kernel", "running"),
            ("/executions", "#executions", "report", "failed"),
            ("/workers", "#workers", "patch-kernel", "running"),
        ]:
            with self.subTest(table):
                self.open(path)
                short = f"…{self.ids[execution][-7:]}"
                row = self.row(short, table)
                expect(self.control(job, row).first).to_have_attribute("href", f"/jobs/{job}")
                target = f"/executions/{self.ids[execution]}"
                expect(self.control(short, row)).to_have_attribute("href", target)

    def test_features_are_listed_only_on_the_page_of_a_host(self):
        self.open("/workers")
        expect(self.main).not_to_contain_text("Features:")
        self.open(f"/hosts/{self.ids['host']}")
        self.sees("Features:")

    def test_job_limit_links_the_runs_in_front(self):
        self.open(f"/executions/{self.ids['limited']}")
        reason = self.main.locator(".callout", has_text="Job concurrency limit")
        for name in "running", "also_running":
            expect(reason.locator(f"a[href$='{self.ids[name]}']")).to_be_visible()
        self.press("Change limit…", within=reason)
        expect(self.field("Max concurrent runs")).to_have_value("2")

    def test_no_worker_shows_the_nearest(self):
        self.open(f"/executions/{self.ids['unserved']}")
        reason = self.main.locator(".callout", has_text="No matching worker")
        self.sees("rack-b4", "The closest match is rack-a1", "rack=a1", within=reason)
        self.press("View workers", within=reason)
        expect(self.heading).to_have_text("Workers")

    def test_the_address_is_the_query(self):
        self.open("/executions")
        self.press("vm=web2")
        expect(self.field("Filter")).to_have_value('labels.vm = "web2"')
        expect(self.main.locator("tbody tr")).to_have_count(1)
        self.fill({"Filter": "quota"})
        self.press("Filter")
        self.page.reload()
        expect(self.main.locator("tbody tr")).to_have_text([re.compile("Failed.*report")])
