"""Signing in, and what each role sees, on a cluster with access control."""

import re
import time
from urllib.parse import quote

from browser import ConsoleTest, photograph, violations
from elsewhere import other_site
from nodes import eventually
from playwright.sync_api import expect
from rest_api import API


def token_in(text):
    return re.search(r"cl_\w+", text)[0]


class Access(ConsoleTest):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.operator = token_in(cls.site.ctl("access", "grant", "night-shift", "operator"))
        cls.viewer = token_in(cls.site.ctl("access", "grant", "auditor", "viewer"))
        cls.site.job("export", "complain.sh")
        cls.failed = cls.site.enqueue("export", "FAILED")
        cls.site.schedule("report", "yearly", "0 2 1 7 *")
        cls.site.consumer("racks", "rack.*")
        cls.site.publish("rack.moved", 1)
        cls.site.give_up("racks", "no such room")
        cls.admin = token_in(cls.site.ctl("access", "enable"))
        for api in cls.site.apis.values():
            eventually("access control", lambda api=api: api.ask("GET", "/jobs").status == 401)
            api.headers = {"Authorization": f"Bearer {cls.admin}"}

    def sign_in(self, token, path=None):
        if path:
            self.open(path)
        self.fill({"Token": token})
        self.press("Sign in")

    def cookie(self):
        return next(
            (c for c in self.page.context.cookies() if c["name"] == "__Host-carillon"), None
        )

    def ask_as(self, token, path="/jobs"):
        return API(self.site.api.port, headers={"Authorization": f"Bearer {token}"}).ask(
            "GET", path
        )

    def test_sign_in_and_out(self):
        self.tolerate(403)
        self.open("/jobs?filter=report")
        expect(self.heading).to_have_text("Sign in")
        self.assertEqual(violations(self.page), [])
        photograph(self.page, "sign-in")
        other = self.operator[:-1] + ("a" if self.operator[-1] != "a" else "b")
        for wrong in "s3cr3t7", other:
            self.sign_in(wrong)
            self.is_refused("token")
            self.assertNotIn(wrong, self.page.content())
            self.assertIsNone(self.cookie())
        self.sign_in(self.operator)
        expect(self.page).to_have_url(self.site.url + "/jobs?filter=report")
        banner = self.page.get_by_role("banner")
        self.sees("night-shift", within=banner)

        cookie = self.cookie()
        attributes = [cookie[name] for name in ("secure", "httpOnly", "sameSite", "path")]
        self.assertEqual(attributes, [True, True, "Lax", "/"])
        self.assertAlmostEqual(cookie["expires"] - time.time(), 12 * 3600, delta=300)
        self.assertNotIn(self.operator, cookie["value"])
        self.assertEqual(self.ask_as(cookie["value"]).status, 200)

        self.press("Sign out", within=banner)
        self.assertIsNone(self.cookie())
        self.assertEqual(self.ask_as(cookie["value"]).status, 401)
        self.assertEqual(self.ask_as(self.operator).status, 200)
        self.open("/")
        expect(self.heading).to_have_text("Sign in")

    def test_next_never_leads_to_another_site(self):
        self.tolerate(404)
        with other_site("") as url:
            host = url.removeprefix("http://")
            for target in url, f"//{host}/", f"/\\{host}/", f"/\t/{host}/", f"/.//{host}/":
                with self.subTest(target):
                    self.sign_in(self.viewer, "/sign-in?next=" + quote(target, safe=""))
                    self.assertTrue(self.page.url.startswith(self.site.url + "/"), self.page.url)

    def test_a_link_from_another_site_opens_signed_in(self):
        self.sign_in(self.viewer, "/")
        with other_site(
            f'<main><a href="{self.site.url}/jobs">Alert</a></main>', foreign=True
        ) as url:
            self.page.goto(url)
            self.press("Alert")
        expect(self.heading).to_have_text("Jobs")

    def test_a_viewer_sees_no_buttons(self):
        self.tolerate(403)
        self.sign_in(self.viewer, "/")
        actions = self.main.locator("form[method=post], a.button:has-text('…')")
        paths = "/ /jobs /jobs/export /executions?filter=export /schedules /schedules/report/yearly"
        paths += " /events /queues /queues/default /workers /modules /modules/datacenter /cluster"
        paths += " /consumers /consumers/racks /event-types /event-types/alert.changed"
        for path in [*paths.split(), f"/executions/{self.failed}"]:
            with self.subTest(path):
                self.assertEqual(self.open(path).status, 200)
                self.assertEqual(actions.all_inner_texts(), [])
        self.assertEqual(self.open("/cluster/access").status, 403)
        self.assertNotIn("ListBindings", self.main.inner_text())

    def test_a_run_says_that_the_logs_of_other_jobs_are_hidden(self):
        self.site.post("/jobs", name="payroll", command="echo salaries")
        steps = [{"name": "own", "command": "echo totals"}, {"name": "pay", "job": "payroll"}]
        self.site.post("/jobs", name="month-end", steps=steps)
        run = self.site.enqueue("month-end", "COMPLETED")
        grant = ["access", "grant", "clerk", "viewer", "--name", "month-end"]
        self.sign_in(token_in(self.site.ctl(*grant, token=self.admin)), f"/executions/{run}")
        self.sees("totals", "The logs of some steps or children are hidden")
        self.assertNotIn("salaries", self.page.content())
        self.press(re.compile(" pay "))
        self.sees("Ask for the viewer role")
        self.press(re.compile(" own "))
        expect(self.control("Run from here…")).to_have_count(0)

    def test_a_viewer_gets_no_form(self):
        self.tolerate(403)
        self.sign_in(self.viewer, "/")
        for path, role in [
            ("/jobs/-/new", "operator"),
            ("/jobs/export/run", "runner"),
            ("/events/-/publish", "publisher"),
            ("/cluster/members/-/add", "admin"),
            ("/cluster/confirm-time", "admin"),
        ]:
            with self.subTest(path):
                self.assertEqual(self.open(path).status, 403)
                self.sees(f"requires the {role} role")
                expect(self.main.locator("form")).to_have_count(0)

    def test_the_node_rejects_a_form_that_a_viewer_submits(self):
        self.tolerate(403)
        self.sign_in(self.operator, "/jobs/export/disable")
        self.page.context.add_cookies([self.cookie() | {"value": self.viewer}])
        self.press("Disable")
        self.is_refused("operator")
        self.assertNotIn("DisableJob", self.main.inner_text())
        self.assertTrue(self.site.get("/jobs/export")["enabled"])

    def test_a_narrowed_role_is_not_offered_the_whole_cluster(self):
        grant = ("access", "grant", "storage", "operator", "--module", "datacenter")
        self.sign_in(token_in(self.site.ctl(*grant, token=self.admin)), "/jobs/export")
        expect(self.control("Run…")).to_be_visible()
        for path, button in ("/", "Freeze…"), ("/workers", "Drain…"):
            self.assertEqual(self.open(path).status, 200)
            expect(self.control(button)).to_have_count(0)

    def test_clusterctl_signs_in_once(self):
        self.tolerate(403)
        address = self.site.ctl("console", "/queues", "--print", token=self.operator).strip()
        self.assertNotIn(self.operator, address)
        self.page.goto(address, wait_until="commit")
        expect(self.heading).to_have_text("Queues")
        self.assertNotIn("ticket", self.page.url)
        self.page = self.profile().new_page()
        self.page.goto(address, wait_until="commit")
        expect(self.main.get_by_role("alert")).to_be_visible()
        expect(self.heading).to_have_text("Sign in")
        self.assertIsNone(self.cookie())

    def test_grant_revoke_and_remove(self):
        self.sign_in(self.admin, "/cluster/access")
        self.press("Grant a role…")
        self.fill({"Principal": "dana"})
        self.field("Role").select_option("OPERATOR")
        self.press("Grant")
        token = self.page.locator("#secret").inner_text()
        identity = self.ask_as(token, "/access:whoAmI").json
        self.assertEqual((identity["principal"], identity["role"]), ("dana", "OPERATOR"))
        self.press("Back to Access")
        self.assertNotIn(token, self.page.content())
        self.press("Remove…", "Remove", within=self.row("dana", "#bindings"))
        self.assertEqual(self.ask_as(token).status, 403)
        self.press("Revoke…", "Revoke", within=self.row("dana", "#tokens"))
        self.assertEqual(self.ask_as(token).status, 401)

    def test_rotate_a_token(self):
        old = token_in(self.site.ctl("access", "grant", "fred", "viewer", token=self.admin))
        self.sign_in(self.admin, "/cluster/access")
        self.press("Rotate…", within=self.row("fred", "#tokens"))
        self.field("Old token expires").select_option("0s")
        self.press_twice("Rotate")
        self.assertEqual(self.ask_as(self.page.locator("#secret").inner_text()).status, 200)
        self.assertEqual(self.ask_as(old).status, 401)

    def test_without_a_majority_a_stranger_is_told_what_to_do(self):
        self.tolerate(503)
        self.addCleanup(self.site.roles)
        for name in "n2", "n3":
            node = self.site.nodes[name]
            node.kill()
            self.addCleanup(node.wait_for_ports)
            self.addCleanup(node.start)
        address = self.site.url_of("n1") + "/cluster"
        eventually("n1 misses the others", lambda: self.page.goto(address).status == 503)
        self.sees("cannot reach a quorum", "required for signing in", "clusterctl status")
        status = self.site.ctl(
            "status", "--timeout", "5s", token=self.viewer, statuses=range(1, 128)
        )
        self.assertRegex(status, "(?i)n2.*down")

    def test_a_grant_sent_twice_makes_one_token(self):
        self.tolerate(400, 409)
        self.sign_in(self.admin, "/cluster/access/grant")
        self.fill({"Principal": "erin"})
        self.press_twice("Grant")
        self.assertEqual(len(self.site.get("/tokens", filter='principal = "erin"')["tokens"]), 1)
        self.assertEqual(self.ask_as(self.page.locator("#secret").inner_text()).status, 200)

    def test_a_pause_names_its_author_and_is_audited(self):
        self.sign_in(self.operator, "/queues/backups/pause")
        self.fill({"Reason": "no tapes"})
        self.press("Pause")
        waiting = self.site.enqueue("backup-database")
        self.open(f"/executions/{waiting}")
        reason = self.main.locator(".callout", has_text="Queue paused")
        self.sees("by night-shift", "no tapes", within=reason)
        self.press("Resume queue…", "Resume", within=reason)
        self.assertEqual(self.last_name, waiting)
        self.sees("Completed")

        self.sign_in(self.admin, "/sign-in?next=/cluster")
        self.press("Audit")
        self.sees("night-shift", "backups", within=self.row("Pause queue"))
        photograph(self.page, "audit-with-events")
        self.assertEqual(violations(self.page), [])
        self.press("night-shift", within=self.row("Pause queue"))
        expect(self.main.locator("tbody tr").filter(has_not_text="night-shift")).to_have_count(0)
        self.sees("Resume queue")

    def test_a_session_that_ends_under_a_form(self):
        self.tolerate(401, 403)
        self.sign_in(self.operator, "/jobs/rotate-keys/disable")
        self.fill({"Reason": "a long explanation"})
        session = {"Authorization": f"Bearer {self.cookie()['value']}"}
        self.site.api.ok("POST", "/access:signOut", {}, session)
        self.press("Disable")
        self.sees("Your session has expired, so nothing was changed")
        self.sign_in(self.operator)
        expect(self.field("Reason")).to_have_value("a long explanation")
        self.assertTrue(self.site.get("/jobs/rotate-keys")["enabled"])
        self.press("Disable")
        disabled = self.site.get("/jobs/rotate-keys")["disabled"]
        self.assertEqual(
            (disabled["author"], disabled["note"]), ("night-shift", "a long explanation")
        )
