"""The pages of teams, which exist only with access control."""

import re

from browser import PHONE, WIDE, ConsoleTest, clutter, photograph, violations
from nodes import eventually
from playwright.sync_api import expect

# The name of a page, its address, and what it says.
TEAM_PAGES = [
    ("teams", "/teams", "billing"),
    ("team", "/teams/billing", "Hosts and workers"),
    ("team-new", "/teams/-/new", "clusterctl team create"),
    ("team-edit", "/teams/billing/edit", "clusterctl team update"),
    ("team-delete", "/teams/billing/delete", "clusterctl team delete"),
    ("host-assign", "/hosts/{host}/assign", "Shared by all teams"),
]


class Teams(ConsoleTest):
    def sign_in(self, token):
        self.page = self.profile().new_page()
        self.open("/teams")
        self.fill({"Token": token})
        self.press("Sign in")

    def test_an_admin_sets_up_a_team_whose_operator_reads_its_page(self):
        site = self.site
        host = site.get("/hosts")["hosts"][0]["name"]
        ann = re.search(r"cl_\w+", site.ctl("access", "create-token", "ann"))[0]
        admin = re.search(r"cl_\w+", site.ctl("access", "enable"))[0]
        eventually("access control", lambda: site.api.ask("GET", "/jobs").status == 401)
        site.api.headers = {"Authorization": f"Bearer {admin}"}
        site.post("/teams", name="web")

        self.sign_in(admin)
        self.press("New team…")
        self.fill({"Name": "billing", "Operators": "ann\nbob"})
        self.press("Create", "Edit…")
        self.unfold("Access outside the team")
        self.fill({"Queues": "backups"})
        self.press("Save")
        self.open(f"/hosts/{host}")
        self.press("Assign to teams…")
        self.fill({"Teams": "billing"})
        self.press("Save")
        team = site.get("/teams/billing")
        found = [team[key] for key in ("operators", "queues", "hosts")]
        self.assertEqual(found, [["ann", "bob"], ["backups"], [host]])
        site.post("/jobs", name="invoices", module="billing", command="true")
        self.open("/jobs")
        self.sees("billing", within=self.row("invoices"))
        for size in PHONE, WIDE:
            self.page.set_viewport_size(size)
            photograph(self.page, f"jobs-of-teams-{size['width']}")
        self.press("Team billing")
        expect(self.row("")).to_have_text([re.compile("invoices")])
        self.open("/teams/billing")
        expect(self.row("", "#jobs")).to_have_text([re.compile("invoices")])
        photograph(self.page, "team")
        for name, address, text in TEAM_PAGES:
            with self.subTest(name):
                self.assertEqual(self.open(address.format(host=host)).status, 200)
                self.sees(text)
                self.assertEqual(violations(self.page) + clutter(self.page), [])
        self.open("/teams/web")
        self.press("Delete…", "Delete")
        self.assertFalse(site.has("/teams/web"))

        site.post("/teams/billing:recordSync", sync={"error": "pay.yaml, line 3: unknown key"})
        self.sign_in(ann)
        self.open("/")
        self.press("View team")
        self.sees("pay.yaml, line 3", "backups", host)
        expect(self.control("Edit…")).to_have_count(0)
