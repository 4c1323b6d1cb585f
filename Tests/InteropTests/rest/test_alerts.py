"""One node with an alert of each kind: the API, status, doctor, the overview and the metrics agree."""

import html
import json
import re
import unittest
import urllib.request

from nodes import Cluster, eventually
from rest_api import API

DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
STATES = {"broken": "FAILING", "hangs": "OVERDUE", "placed": "STUCK", "team-late": "STALE"}
OTHERS = {
    "db1": "ABSENT_HOST",
    "nowhere": "UNREACHABLE_RECIPIENT",
    "cmdb": "LAGGING_CONSUMER",
    "ci": "EXPIRING_TOKEN",
}


class Surfaces:
    """Reads each place at which an operator looks."""

    @classmethod
    def start(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, "--workers", 2, console=True, metrics=True))
        cls.cluster.start()
        cls.node, cls.ctl = cls.cluster.nodes["n1"], cls.cluster.ctl

    @classmethod
    def alerts(cls, token=""):
        status = json.loads(cls.ctl("status", "-o", "json", token=token))
        return {alert["subject"]: alert for alert in status.get("alerts", [])}

    def findings(self):
        lines = self.ctl("doctor", "-o", "json", statuses=[0, 1]).splitlines()
        return {one["check"]: one for one in map(json.loads, lines)}

    def fetch(self, port, path, token=""):
        headers = {"Cookie": f"__Host-carillon={token}"} if token else {}
        request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", headers=headers)
        with DIRECT.open(request, timeout=60) as answer:
            return answer.read().decode()

    def page(self, path, token=""):
        return re.search("<main.*</main>", self.fetch(self.node.console_port, path, token), re.S)[0]

    def rows(self, page):
        """The markup of the overview's rows, by their subjects."""
        rows = re.findall(r'<tr data-key="\w+ ([^" ]+)[^"]*">(.*?)</tr>', page, re.S)
        return {subject: html.unescape(row) for subject, row in rows}


class Alerts(Surfaces, unittest.TestCase):
    maxDiff = None

    @classmethod
    def setUpClass(cls):
        cls.start()
        cls.cluster.add_worker("w1", "--label", "host=db1").stop()
        for name, command, *flags in [
            ("fine", "true"),
            ("broken", "echo '<b>no disk' >&2; exit 1", "--notify", "nowhere"),
            ("hangs", "sleep 600", "--notify-longer-than", "1s"),
            ("placed", "true", "--on", "host=db1"),
            ("team-late", "true", "--notify-success-within", "1s"),
        ]:
            with cls.cluster.accepting_recipients():
                cls.ctl("job", "create", name, "--command", command, *flags)
        for name in "broken", "hangs", "placed":
            cls.ctl("execution", "run", name)
        for name, limit in ("cmdb", "1ms"), ("nightly", "26h"), ("paused", "1ms"):
            cls.ctl("consumer", "create", name, "--events", "vm.*", "--lagging-after", limit)
        cls.ctl("consumer", "pause", "paused")
        cls.ctl("event", "publish", "vm.created")
        cls.admin = cls.ctl("access", "enable", "-o", "name").strip()
        cls.ctl("access", "grant", "ci", "publisher", "--days", 2)
        cls.ctl("access", "grant", "guest", "viewer", "--days", 1)
        cls.viewer = cls.ctl("access", "grant", "ann", "viewer", "-o", "name").strip()
        narrowed = "bob", "operator", "--name", "team-*"
        cls.narrowed = cls.ctl("access", "grant", *narrowed, "-o", "name").strip()

        def states():
            return {job: one.get("health", {}).get("state") for job, one in cls.alerts().items()}

        expected = STATES | dict.fromkeys(OTHERS)
        eventually("all alerts", lambda: expected.items() <= states().items(), 90)

    def test_status_has_each_alert_and_no_other(self):
        alerts, text = self.alerts(), self.ctl("status")
        kinds = {subject: alert["kind"] for subject, alert in alerts.items()}
        self.assertEqual(kinds, dict.fromkeys(STATES, "UNHEALTHY_JOB") | OTHERS)
        self.assertIn(
            "4 unhealthy jobs (1 failing, 1 overdue, 1 stuck, 1 stale), 1 absent host", text
        )
        for subject, alert in alerts.items():
            self.assertRegex(text, rf"{subject}: .*\n +{re.escape(alert['nextStep'])}")

    def test_the_api_gives_alerts_on_request(self):
        api = API(self.node.console_port, headers={"Authorization": f"Bearer {self.admin}"})
        for query, expected in [
            ("", {}),
            ("?alerts=true", STATES | OTHERS),
            ("?alerts=true&omitJobs=true", OTHERS),
        ]:
            alerts = api.ok("GET", "/cluster" + query).get("alerts", [])
            self.assertCountEqual([alert["subject"] for alert in alerts], expected)

    def test_doctor_warns_of_each_alert(self):
        findings = self.findings()
        for check, subjects in [
            ("jobs", STATES),
            ("hosts", ["db1"]),
            ("notices", ["nowhere"]),
            ("consumers", ["cmdb"]),
            ("tokens", ["ci"]),
        ]:
            self.assertEqual(findings[check]["verdict"], "WARNING", check)
            self.assertIn("clusterctl", findings[check]["remedy"])
            for subject in subjects:
                self.assertIn(subject, findings[check]["finding"])

    def assert_advice(self, subject, markup):
        """The console shows links where the API names commands."""
        advice = re.search('next-step">(.+?)</p>', markup)[1]
        self.assertNotIn("clusterctl", advice)
        known = {"broken": "/requeue", "placed": "another host", "hangs": "/cancel"}
        if subject in known:
            self.assertIn(known[subject], advice)

    def test_the_overview_has_a_row_for_each_alert(self):
        page, alerts = self.page("/", self.admin), self.alerts()
        self.assertIn(
            "4 jobs, 1 host, 1 unreachable recipient, 1 consumer and 1 token need attention", page
        )
        rows = self.rows(page)
        self.assertCountEqual(rows, alerts)
        for subject, alert in alerts.items():
            if STATES.get(subject, "").lower() == "failing":
                # The row links to the failed run instead of suggesting commands.
                self.assertIn(f"/executions/{alert['health']['execution']}", rows[subject])
            else:
                self.assert_advice(subject, rows[subject])
            self.assertIn(STATES.get(subject, "").title(), rows[subject])
        self.assertIn(f"/executions/{alerts['hangs']['health']['execution']}/cancel", rows["hangs"])
        self.assertIn("/consumers/cmdb/skip", rows["cmdb"])
        self.assertNotIn("<b>no disk", page)

    def test_lists_and_pages_of_jobs_show_the_health(self):
        listed = self.ctl("job", "list")
        for job, state in (STATES | {"fine": "HEALTHY"}).items():
            self.assertRegex(listed, rf"(?m)^{job} .* {state.lower()} ")
            self.assertRegex(self.ctl("job", "get", job), rf"health +{state.lower()}")
            page = html.unescape(self.page(f"/jobs/{job}", self.admin))
            self.assertIn(state.title(), page)
            if job in STATES:
                self.assert_advice(job, page)
                tab = self.page(f"/jobs?only={state.lower()}", self.admin)
                self.assertEqual(re.findall('<tr data-key="(.*?)"', tab), [job])

    def test_metrics_have_each_alert(self):
        text = self.fetch(self.node.metrics_port, "/metrics")
        unhealthy = re.findall(
            r'carillon_job_unhealthy\{job_name="(.*?)",state="(.*?)".* 1\n', text
        )
        self.assertEqual({job: state.upper() for job, state in unhealthy}, STATES)
        for series in [
            'jobs_by_health{state="healthy"} 1\n',
            'jobs_by_health{state="overdue"} 1\n',
            "absent_hosts 1\n",
            'host_away_seconds{host="db1"} ',
            'consumer_lagging{consumer="cmdb"} 1\n',
            'consumer_lagging{consumer="nightly"} 0\n',
            'consumer_lagging{consumer="paused"} 0\n',
            "expiring_tokens 1\n",
        ]:
            self.assertIn("carillon_" + series, text)

    def test_callers_see_only_the_alerts_that_their_roles_cover(self):
        for token, expected in [
            (self.viewer, (STATES | OTHERS).keys() - {"ci"}),
            (self.narrowed, {"team-late", "db1"}),
        ]:
            self.assertCountEqual(self.alerts(token), expected)
            self.assertCountEqual(self.rows(self.page("/", token)), expected)
        self.assertIn(
            "ALERTS  1 unhealthy job (1 stale), 1 absent host\n",
            self.ctl("status", token=self.narrowed),
        )
        self.assertNotIn("/cancel", self.rows(self.page("/", self.viewer))["hangs"])


class NoAlerts(Surfaces, unittest.TestCase):
    def test_a_pause_is_only_mentioned_and_an_alert_ends_with_its_cause(self):
        self.start()
        self.assertIn("Nothing needs attention", self.page("/"))
        self.assertIn("ALERTS  none", self.ctl("status"))

        self.ctl("consumer", "create", "cmdb", "--events", "vm.*", "--lagging-after", "1ms")
        self.ctl("event", "publish", "vm.created")
        eventually("the consumer lags", lambda: "cmdb" in self.alerts())
        self.assertIn("1 consumer needs attention", self.page("/"))
        self.assertNotIn("delivered ", self.ctl("consumer", "get", "cmdb"))
        self.ctl("consumer", "follow", "cmdb", "-n", 1)
        self.assertIn("Nothing needs attention", self.page("/"))
        self.assertIn("lastDeliveryTime", self.ctl("consumer", "get", "cmdb", "-o", "json"))

        self.ctl("job", "create", "report", "--command", "true")
        self.ctl("queue", "pause", "default")
        self.ctl("execution", "run", "report")
        findings = self.findings()
        self.assertEqual(findings["jobs"]["verdict"], "GOOD")
        self.assertIn("report", findings["jobs"]["finding"])
        self.assertEqual(
            findings.keys() & {"hosts", "notices", "consumers", "tokens", "trial"}, set()
        )
