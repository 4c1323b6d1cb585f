"""What a team's jobs can use: hosts, queues, pools, secrets, events and other jobs."""

import json

from company import DENIED, FAILED, INVALID, MISSING, Case
from nodes import eventually


def reporting(**line):
    """Returns a command that sends one line to its worker."""
    return f"echo '{json.dumps(line)}' >&4"


class Hosts(Case):
    def test_two_commands_give_a_team_its_module_queue_and_host(self):
        team = self.ann.get("team get billing")
        self.assertEqual(team["operators"], ["group:company/billing-devs"])
        self.assertEqual(team["approvers"], ["group:company/billing-leads"])
        self.assertEqual(team["hosts"], ["db1"])
        self.assertRegex(self.ann("team get billing"), r"hosts +db1")
        self.assertEqual(self.ann.names("team list"), ["billing"])
        self.ann("team get web", status=MISSING)
        self.ann("team update billing --host web1", status=DENIED)
        self.ann("job create first --command true")
        job = self.ann.get("job get first")
        self.assertEqual((job["module"], job["queue"]), ("billing", "billing"))

    def test_a_team_runs_only_on_its_own_hosts(self):
        for person, job, own, other in [
            (self.ann, "where-billing", "db1", "web1"),
            (self.wes, "where-web", "web1", "db1"),
        ]:
            with self.subTest(job):
                person(f"job create {job} --command 'echo on $CARILLON_HOST' --target all")
                said = person(f"run {job} --wait")
                hosts = [one.get("workerHost") for one in person.records("execution list")]
                self.assertEqual(set(hosts) - {None}, {own}, said)
                self.assertIn(other, person(f"job update {job} --on {other}", status=DENIED))
                person(f"job create {job}-2 --command true --on {other}", status=DENIED)
                person(f"run {job} --on {other}", status=DENIED)
                person(f"run --on {own} -- true", status=DENIED)
                self.assertNotIn(other, person("host list") + person("worker list"))

    def test_a_team_waits_for_a_host_and_doctor_names_shared_hosts(self):
        admin = self.admin
        [host] = set(admin.names("host list")) - {"db1", "web1"}
        admin("team create homeless --operators hal")
        hal = self.company.person("hal")
        hal("job create wander --command true")
        run = hal.start("wander")
        self.assertIn("--team homeless", hal(f"execution get {run}"))
        self.assertIn("the team has no host", hal("team get homeless"))
        admin.deploy("legacy")
        admin("access grant old-hand operator --module legacy")
        self.assertIn("homeless", self.findings())
        self.assertIn("legacy", self.findings())
        self.assertNotRegex(self.findings(), rf"\b{host}\b")

        admin(f"host update {host} --shared")
        self.addCleanup(admin, f"host update {host} --no-team")
        self.assertEqual(hal.ended(run)["workerHost"], host)
        self.assertEqual(hal.get("team get homeless")["reach"]["sharedHosts"], [host])
        self.assertRegex(self.findings(), rf"\b{host}\b")
        self.assertNotIn("homeless", self.findings())

        admin("team delete homeless --yes", status=INVALID)
        hal("job delete wander --yes")
        admin("team delete homeless --yes")
        hal("job list", status=DENIED)

    def findings(self):
        self.admin("notification setup --no-operators")
        found = self.admin.records("doctor")
        return "\n".join(one["finding"] for one in found if one["check"] == "teams")


class Grants(Case):
    def test_a_team_uses_only_what_it_was_given(self):
        self.admin("pool create licences --units 1")
        self.admin("job create notify-all --command true")
        for kind, name, flags in [
            ("queue", "bulk", "--command true --queue bulk"),
            ("pool", "licences", "--command true --pool licences"),
            ("job", "notify-all", "--step notify-all"),
        ]:
            with self.subTest(kind):
                create = f"job create uses-{kind} {flags}"
                refusal = self.wes(create, status=DENIED)
                self.assertIn(name, refusal)
                self.admin(f"team update web --{kind} {name}")
                self.wes(create)
                self.wes(f"run uses-{kind} --wait")
        self.assertIn(
            "uses-queue", self.admin("team update web --remove-queue bulk", status=INVALID)
        )
        self.assertIn("uses-job", self.admin("team update web --remove-job notify-all"))

    def test_a_team_gets_a_secret_of_the_cluster_only_after_a_grant(self):
        self.admin("secret set smtp", stdin="open-sesame")
        self.admin("job create mail --module web --secret smtp=S --command 'echo ${#S} bytes'")
        self.assertNotIn("11 bytes", self.wes("run mail --wait", status=FAILED))
        self.admin("team update web --secret smtp")
        self.assertIn("11 bytes", self.wes("run mail --wait"))

    def test_a_manifests_schedule_cannot_enter_another_teams_queue(self):
        def deploy(queue, status):
            schedules = [{"cron": "0 0 29 2 *", "queue": queue}]
            job = {"name": "tick", "command": "true", "schedules": schedules}
            return self.wes.deploy("web.clock", [job], status=status)

        self.assertIn("queue 'billing'", deploy("billing", DENIED))
        deploy("web.slow", 0)
        self.assertEqual(self.wes.get("job get tick")["queue"], "web")

    def test_a_hold_on_a_shared_queue_stops_only_its_own_job(self):
        for team in "web", "billing":
            self.admin(f"team update {team} --queue common")
        self.ann("job create invoices --queue common --command true")
        command = reporting(hold={"seconds": 3600, "scope": "queue", "snooze": True})
        for job, queue, scope in ("fetch", "common", "JOB"), ("crawl", "web.crawl", "QUEUE"):
            with self.subTest(queue):
                self.wes(f"job create {job} --queue {queue} --command", command)
                run = self.wes.start(job)
                [hold] = eventually("the hold", lambda: self.wes.records("hold list"), 60)
                self.assertEqual(hold["scope"], scope)
                self.ann("run invoices --wait --timeout 60s")
                self.wes(f"execution cancel {run}")
                self.wes(f"hold release {hold['id']}")
        self.assertIn("hold queue=web.crawl", self.admin("audit --method FailExecution -o wide"))


class Events(Case):
    def test_a_team_neither_starts_nor_hears_the_events_of_another(self):
        refund = {"name": "refund", "event": "billing.refund", "command": "true"}
        watch = {"name": "watch", "event": "billing.paid", "command": "true"}
        self.ann.deploy("billing.refunds", listeners=[refund])
        self.wes("event publish billing.refund", status=DENIED)
        self.assertIn("billing.paid", self.wes.deploy("web.spy", listeners=[watch], status=DENIED))
        self.wes("job create forge --command", reporting(name="billing.refund"))
        self.assertIn("billing.refund", self.wes("run forge --wait", status=FAILED))
        self.assertEqual(self.ann.names("execution list --job refund"), [])

        self.admin("team update web --emit billing.refund --listen billing.paid")
        self.wes("run forge --wait")
        self.assertEqual(len(self.ann.names("execution list --job refund")), 1)
        self.wes.deploy("web.spy", listeners=[watch])
        self.ann("event publish billing.paid")
        self.admin("team update web --remove-emit billing.refund --remove-listen billing.paid")
        self.ann("event publish billing.paid")
        self.assertEqual(len(self.wes.names("execution list --job watch")), 1)

    def test_a_team_hears_the_system_events_of_its_own_jobs_only(self):
        listener = {"name": "on-failure", "event": "execution.failed", "command": "cat"}
        self.wes.deploy("web.alerts", listeners=[listener])
        self.addCleanup(self.wes, "module disable web.alerts")
        for person, job in (self.ann, "billing-fails"), (self.wes, "web-fails"):
            person(f"job create {job} --command false")
            person(f"run {job} --wait", status=FAILED)
        [run] = eventually("a run", lambda: self.wes.names("execution list --job on-failure"))
        self.wes.ended(run)
        self.assertIn("web-fails", self.wes(f"logs {run}"))

    def test_only_matching_listeners_count_and_each_dropped_one_alerts(self):
        def listener(name, job):
            fields = {"event": "execution.completed", "filter": f"payload.job = {job}"}
            return {"name": name, "command": "true"} | fields

        def runs(job):
            return self.wes.names(f"execution list --job {job}")

        crowd = [f"crowd-{n}" for n in range(10, 28)]
        chain = [listener(f"after-{n}", f"link-{n}") for n in range(10, 28)]
        self.wes.deploy("web.chain", listeners=chain + [listener(n, "popular") for n in crowd])
        self.addCleanup(self.wes, "module disable web.chain")
        for job in "link-27", "popular":
            self.wes(f"job create {job} --command true")
            self.wes(f"run {job} --wait")
        eventually("the last listener of the chain runs", lambda: runs("after-27"))
        started = {one["job"] for one in self.wes.records("execution list")}
        dropped = set(crowd) - started
        self.assertEqual(len(dropped), 2, dropped)
        for job in dropped:
            self.wait_for_alert(job)

    def test_a_publisher_sets_no_parameter_that_the_listener_does_not_declare(self):
        admin = self.admin
        admin("job create ship --param 'target=*staging|production' --command 'echo to $target'")
        listener = {"name": "refresh", "event": "ci.built", "steps": [{"name": "ship"}]}
        admin.deploy("ci", listeners=[listener])
        pipeline = self.company.grant("pipeline publisher --name 'ci.*'")

        def publish(person):
            person("event publish ci.built --payload", '{"target": "production"}')
            run = admin.ended(admin.names("execution list --job refresh")[0])
            return run["state"], "to production" in admin(f"logs {run['id']}")

        self.assertEqual(publish(pipeline), ("FAILED", False))
        self.wait_for_alert("refresh")
        self.assertEqual(publish(admin), ("COMPLETED", True))
