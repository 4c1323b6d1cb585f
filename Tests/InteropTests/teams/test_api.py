"""The methods that manage teams, through their REST routes."""

import hashlib

from company import DENIED, Case
from fields.api import encoded
from rest_api import API


class Methods(Case):
    def setUp(self):
        super().setUp()
        self.api = API(self.company.port, headers={"Authorization": f"Bearer {self.admin.token}"})

    def status(self, *request):
        return self.api.ask(*request).status

    def test_a_team_is_created_changed_and_deleted(self):
        api, olga, vic = self.api, self.company.person("olga"), self.company.person("vic")
        team = {"name": "lab", "description": "Tests", "labels": {"site": "a"}}
        team |= {"operators": ["olga"], "viewers": ["vic"]}
        api.ok("POST", "/teams?validateOnly=true", team)
        self.assertEqual(self.status("GET", "/teams/lab"), 404)
        api.ok("POST", "/teams", team)
        self.assertLessEqual(team.items(), api.ok("GET", "/teams/lab").items())
        olga("queue pause lab")
        vic("queue get lab")
        vic("queue resume lab", status=DENIED)

        change = {"description": "Trials", "operators": ["vic"]}
        api.ok("PUT", "/teams/lab?validateOnly=true", change)
        self.assertEqual(self.status("PUT", "/teams/lab?expectedVersion=9", change), 409)
        api.ok("PUT", "/teams/lab?updateMask=operators&expectedVersion=1", change)
        self.assertEqual(api.ok("GET", "/teams/lab")["description"], "Tests")
        olga("queue resume lab", status=DENIED)
        vic("queue resume lab")
        self.assertNotIn("labels", api.ok("PUT", "/teams/lab", change))

        self.assertEqual(self.status("DELETE", "/teams/lab?expectedVersion=1"), 409)
        api.ok("DELETE", "/teams/lab?validateOnly=true")
        api.ok("DELETE", "/teams/lab?expectedVersion=3")
        vic("queue get lab", status=DENIED)

    def test_invalid_teams_are_rejected(self):
        for name in "", "Web", "a.b", "default", "execution", "x" * 33:
            self.assertEqual(self.status("POST", "/teams", {"name": name}), 400, name)
        self.assertEqual(self.status("POST", "/teams", {"name": "web"}), 409)
        self.assertIn("team", self.api.ask("POST", "/access:disable", {}).message)

    def test_teams_are_listed_in_pages(self):
        def listed(query):
            page = self.api.ok("GET", f"/teams?{query}")
            return [one["name"] for one in page["teams"]], page.get("nextPageToken")

        oldest = "orderBy=create_time+asc&pageSize=1"
        names, token = listed(oldest)
        self.assertEqual(names + listed(f"{oldest}&pageToken={token}")[0], ["billing", "web"])
        self.assertEqual(listed("")[0][-2:], ["web", "billing"])
        self.assertEqual(listed("filter=name%3Dweb"), (["web"], None))

    def test_hosts_are_given_shared_and_taken_away(self):
        def users():
            return {
                team
                for team in ("billing", "web")
                for found in [self.api.ok("GET", f"/teams/{team}")]
                if "spare" in found.get("hosts", []) + found["reach"].get("sharedHosts", [])
            }

        add = {"host": "spare", "connection": {"launcher": "none"}, "replace": True}
        assign, both = "/hosts/spare:assign", {"billing", "web"}
        self.addCleanup(self.admin, "host forget spare")
        for method, path, body, expected in [
            ("POST", "/hosts", add | {"owners": {"shared": True}}, both),
            ("POST", "/hosts", add | {"owners": {"teams": ["web"]}}, {"web"}),
            ("POST", "/hosts", add, {"web"}),
            ("POST", assign, {"owners": {"shared": True}, "validateOnly": True}, {"web"}),
            ("POST", assign, {"owners": {"shared": True}}, both),
            ("POST", assign, {"owners": {"teams": ["billing"]}}, {"billing"}),
            ("PUT", "/teams/web?updateMask=hosts", {"hosts": ["web1", "spare"]}, both),
            ("POST", assign, {}, set()),
        ]:
            self.api.ok(method, path, body)
            self.assertEqual(users(), expected, body)

    def test_a_binding_is_limited_to_a_team(self):
        binding = {"principal": "guest", "role": "VIEWER", "team": "web"}
        digest = encoded(hashlib.sha256(b"the-guests-secret").digest())
        request = {"token": {"principal": "guest"}, "secretHash": digest, "binding": binding}
        self.api.ok("POST", "/tokens", request)
        guest = API(self.company.port, headers={"Authorization": "Bearer the-guests-secret"})
        guest.ok("GET", "/queues/web")
        self.assertEqual(guest.ask("GET", "/queues/billing").status, 404)
        self.api.ok("POST", "/bindings", binding | {"name": "second", "team": "billing"})
        guest.ok("GET", "/queues/billing")
        self.assertEqual(self.status("POST", "/bindings", binding | {"role": "ADMIN"}), 400)
