"""Callers that may only view a record get none of its passwords from the API."""

import json
import unittest

from company import INVALID, Company
from rest_api import API

PASSWORD = "made-up-Pa55word"
SCHEMA = {"properties": {"pin": {"type": "string", "format": "password"}}}
PAYLOAD = json.dumps({"pin": PASSWORD, "day": "monday"})


class Passwords(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.company = company = cls.enterClassContext(Company())
        cls.admin, cls.viewer = company.admin, company.grant("intern viewer")
        api = cls.api(cls.admin)
        cls.job = {
            "name": "dump",
            "command": f"true postgres://shop:{PASSWORD}@db/shop",
            "environment": {"PGPASSWORD": PASSWORD, "PGHOST": "db"},
            "payloadSchema": SCHEMA,
        }
        api.ok("POST", "/jobs", cls.job)
        cls.admin("job update dump --description changed")
        cls.admin("schedule create yearly --job dump --cron '0 2 1 1 *' --payload", PAYLOAD)
        [cls.execution] = cls.admin.names(f"run dump --payload '{PAYLOAD}'")
        cls.admin.ended(cls.execution)
        cls.admin("event publish shop.opened --payload", json.dumps({"password": PASSWORD}))
        cls.event = api.ok("GET", "/events/shop.opened")["events"][0]["id"]
        handler = {"name": "a", "command": "true", "environment": {"PGPASSWORD": PASSWORD}}
        cls.admin.deploy("shop", [handler])

    @classmethod
    def api(cls, person):
        return API(cls.company.port, headers={"Authorization": f"Bearer {person.token}"})

    def read(self, person, *request):
        answer = self.api(person).ask(*request)
        self.assertEqual(answer.status, 200, answer.body)
        return answer.body.decode()

    def test_a_viewer_gets_no_password_that_an_admin_gets(self):
        run = f"/executions/{self.execution}"
        paths = ["/jobs/dump", "/jobs", "/jobs/dump/versions/1", "/schedules/dump/yearly"]
        paths += ["/schedules", run, f"{run}:await", "/modules/shop"]
        paths += ["/events/shop.opened", f"/events/-/{self.event}"]
        requests = [("GET", path) for path in paths]
        requests.append(("POST", "/executions:preview", {"request": {"job": "dump"}}))
        dry_run = {"jobs": [{"name": "dump", "command": "true"}], "validateOnly": True}
        requests.append(("POST", "/jobs:apply", dry_run))
        for request in requests:
            with self.subTest(request[1]):
                self.assertIn(PASSWORD, self.read(self.admin, *request))
                self.assertNotIn(PASSWORD, self.read(self.viewer, *request))
        paths = ["/jobs:summarize", "/jobs/dump/versions", "/executions", "/modules", "/events"]
        for path in [*paths, f"{run}/flow", f"{run}:follow", f"{run}/changes"]:
            with self.subTest(path):
                self.assertNotIn(PASSWORD, self.read(self.viewer, "GET", path))
        shown = self.viewer.get("job get dump")["environment"]
        self.assertEqual(shown, {"PGPASSWORD": "***", "PGHOST": "db"})

    def test_an_operator_sees_only_the_passwords_of_its_own_jobs(self):
        own = self.company.grant("dana operator --name 'dump*'")
        self.admin("access grant dana viewer")
        self.assertIn(PASSWORD, own("job export dump"))
        self.assertNotIn(PASSWORD, self.read(own, "GET", "/modules/shop"))

    def test_a_hidden_password_is_never_stored(self):
        exported = self.viewer.run("job export dump").stdout
        self.assertNotIn(PASSWORD, exported)
        refused = self.admin("job apply -f -", stdin=exported, status=INVALID)
        self.assertIn("passwordsAreHidden", refused)
        without_key = json.dumps({"jobs": json.loads(exported)["jobs"]})
        refused = self.admin("job apply -f -", stdin=without_key, status=INVALID)
        self.assertIn("stands for a password", refused)
        self.assertEqual(self.admin.get("job get dump")["environment"], self.job["environment"])
        self.admin("job create banner --command", "echo '*** done ***'")
