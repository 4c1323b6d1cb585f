"""Hooks, names and deliveries as other systems use them, with access control on."""

import base64
import hmac
import json
import re
import subprocess
import time
import unittest
from datetime import UTC, datetime
from urllib.parse import quote, urlencode

import stripe
import svix.webhooks
from nodes import BIN, Cluster, eventually
from rest_api import API
from slack_sdk.signature import SignatureVerifier

KEY = b"a key that only the sender knows"
SECRET = "whsec_" + base64.b64encode(KEY).decode()
NEXT, WRONG = ("whsec_" + base64.b64encode(KEY + more).decode() for more in (b"1", b"2"))
FORM = {"Content-Type": "application/x-www-form-urlencoded"}
BODY = b'{"ref": "main"}'
ROUTES = {
    "github": {"headers": ["X-GitHub-Delivery"]},
    "gitlab": {"signatureScheme": "gitlab-token"},
    "pagerduty": {"signatureHeader": "X-PagerDuty-Signature", "event": "paged"},
    "lossy": {},
    "standard": {"signatureScheme": "standard-webhooks"},
    "grafana": {"signatureHeader": "X-Signature", "timestampHeader": "X-Time"},
    **{
        name: {"signatureScheme": name, "event": "got", "secret": "two", "dedup": {"window": "1h"}}
        for name in ("stripe", "slack", "svix")
    },
}
FILTERS = {
    "onAny": "",
    "onPing": "headers.X-GitHub-Event = ping",
    "onOther": "headers.x-github-event != push",
}


def code(prefix="", key=None):
    return hmac.digest(key or SECRET.encode(), prefix.encode() + BODY, "sha256")


def standard(when):
    wrong, right = (base64.b64encode(code(f"m1.{when}.", key)).decode() for key in (b"old", KEY))
    return {
        "webhook-id": "m1",
        "webhook-timestamp": str(when),
        "webhook-signature": f"v1,{wrong} v1,{right}",
    }


def grafana(when):
    return {"X-Time": str(when), "X-Signature": code(f"{when}:").hex()}


def signed(sender, body, secret=SECRET, age=0, message="m"):
    """The headers that the sender's own library makes."""
    when = int(time.time()) - age
    if sender == "stripe":
        return {
            "Stripe-Signature": stripe.WebhookSignature.generate_signature_header(
                body, secret, when
            )
        }
    if sender == "slack":
        value = SignatureVerifier(secret).generate_signature(timestamp=str(when), body=body)
        return {"X-Slack-Request-Timestamp": str(when), "X-Slack-Signature": value}
    value = svix.webhooks.Webhook(secret).sign(message, datetime.fromtimestamp(when, UTC), body)
    return {"svix-id": message, "svix-timestamp": str(when), "svix-signature": value}


def manifest(routes):
    shared = {"event": "git:pushed", "secret": "hook"}
    listeners = [
        {"name": name, "event": "git:*", "command": "true", "filter": text}
        for name, text in FILTERS.items()
    ]
    routes = [shared | {"name": name} | more for name, more in routes.items()]
    return {"name": "m", "capabilities": {"routes": routes, "events": {"listeners": listeners}}}


class Senders(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        flags = "--workers", 1, "--key-file", "keys/key", "--log-level", "trace"
        cls.cluster = cls.enterClassContext(Cluster(2, *flags, console=True))
        cls.cluster.environment["CARILLON_DISK_SEGMENT"] = str(9 << 20)
        cls.cluster.environment["CARILLON_DISK_RESERVE"] = "0"
        cls.folder = cls.cluster.directory
        cls.ctl("secret key new keys/key")
        cls.cluster.start()
        (cls.folder / "keys/hook").write_text(SECRET)
        cls.ctl("secret set hook --module m --no-jobs < keys/hook")
        cls.ctl(f"secret set two --module m --no-jobs <<END\n{SECRET}\n{NEXT}\nEND")
        (cls.folder / "m").mkdir()
        (cls.folder / "m/module.json").write_text(json.dumps(manifest(ROUTES)))
        cls.ctl("module apply m")
        token = re.search(r"cl_\w+", cls.ctl("access enable"))[0]
        cls.cluster.environment["CARILLON_TOKEN"] = token
        # The second node forwards its calls to the leader.
        port = cls.cluster.nodes["n2"].console_port
        cls.sender, cls.admin = API(port), API(port, headers={"Authorization": f"Bearer {token}"})

    @classmethod
    def ctl(cls, line):
        return cls.cluster.run("sh", "-ec", f"'{BIN}/clusterctl' {line}").stdout

    def call(self, route, headers, body=None):
        data = body.encode() if body else BODY
        return self.sender.ask("POST", f"/modules/m/hooks/{route}", data, headers)

    def test_senders_sign_with_either_secret_and_a_recent_time(self):
        body = '{"text": "ü"}'
        for sender in "stripe", "slack", "svix":
            for headers, status in [
                (signed(sender, body), 200),
                (signed(sender, body, NEXT, age=100), 200),
                (signed(sender, body, WRONG), 401),
                (signed(sender, body + " "), 401),
                *((signed(sender, body, age=age), 401) for age in (400, -400)),
            ]:
                self.assertEqual(self.call(sender, headers, body).status, status, headers)
            self.ctl(f"module hook m {sender} --signature-scheme {sender} --sign-with keys/hook")
        (new,), (old,) = (signed("stripe", body, age=age).values() for age in (0, 400))
        for value, status in [
            (new.replace(",", f",v1={'0' * 64},") + ",v0=x", 200),
            (new.replace("v1", "v0"), 401),
            (f"{new.split(',')[0]},{old}", 401),
        ]:
            self.assertEqual(self.call("stripe", {"Stripe-Signature": value}, body).status, status)

    def test_the_signed_message_id_identifies_a_retry(self):
        for sender, key in ("stripe", "id"), ("slack", "event_id"), ("svix", None):
            for message, number, duplicate in ("a", 1, None), ("a", 2, True), ("b", 1, None):
                body = json.dumps({"try": number} | ({key: message} if key else {}))
                answer = self.call(sender, signed(sender, body, message=message), body)
                self.assertEqual(answer.json["items"][0].get("duplicate"), duplicate, sender)

    def test_slack_gets_its_challenge_and_its_forms_become_json(self):
        body = '{"type": "url_verification", "challenge": "abc"}'
        self.assertEqual(self.call("slack", signed("slack", body), body).json["challenge"], "abc")
        self.assertEqual(self.call("slack", signed("slack", body, WRONG), body).status, 401)
        command, action = {"command": "/go", "text": 'a+b & "ü"', "none": ""}, {"actions": [1]}
        check = {"token": "x", "ssl_check": "1"}
        for form in map(urlencode, (command, check, {"payload": json.dumps(action)})):
            answer = self.call("slack", signed("slack", form) | FORM, form)
            self.assertEqual((answer.status, answer.body), (200, b""))
        payloads = [one.get("payload") for one in self.admin.ok("GET", "/events/got")["events"]]
        self.assertEqual(
            [payloads.count(one) for one in (command, action, json.loads(body), check)],
            [1, 1, 0, 0],
        )
        for form in "a=%ff", "payload=%7B", "a=1&" * 300:
            self.assertEqual(self.call("slack", signed("slack", form) | FORM, form).status, 400)
        headers = signed("stripe", "a=1") | FORM
        self.assertEqual(self.call("stripe", headers, "a=1").status, 415)
        self.assertEqual(self.call("stripe", headers | signed("slack", "a=1"), "a=1").status, 400)

    def test_slack_checks_the_certificate_without_a_signature(self):
        answer = self.call("slack", FORM, "ssl_check=1&token=x")
        self.assertEqual((answer.status, answer.body), (200, b""))
        self.assertEqual(self.call("slack", FORM, "command=go").status, 415)

    def test_pagerduty_may_send_several_signatures_a_bom_and_half_a_character(self):
        body = '\ufeff{"text": "a\\ud83d"}'
        right = hmac.digest(SECRET.encode(), body.encode(), "sha256").hex()
        for value, status in (f"v1={'0' * 64},v1={right}", 200), (f"v1={'0' * 64}", 401):
            answer = self.call("pagerduty", {"X-PagerDuty-Signature": value}, body)
            self.assertEqual(answer.status, status, answer.body)
        (event,) = self.admin.ok("GET", "/events/paged")["events"]
        self.assertEqual(event["payload"], {"text": "a\ufffd"})

    def test_only_correctly_signed_rejections_open_an_incident(self):
        def send(secret):
            for route, body, more, status in [
                ("lossy", json.dumps("x" * 300_000), {}, 413),
                ("lossy", "{", {}, 400),
                ("lossy", "payload=1", FORM, 415),
                ("lossy?validateOnly=true", "{", {}, 400),
            ]:
                value = hmac.digest(secret.encode(), body.encode(), "sha256").hex()
                answer = self.call(route, {"X-Hub-Signature-256": value} | more, body)
                self.assertIn(answer.status, [status] if secret == SECRET else [status, 401])

        def counted():
            found = re.findall(r"m/lossy: Node \w+ has rejected (\d+)", self.ctl("doctor || true"))
            return sum(map(int, found))

        send(WRONG)
        self.assertEqual(counted(), 0)
        send(SECRET)
        self.assertEqual(counted(), 3)
        self.cluster.accept_recipients("--operators", "ops@example.org")
        eventually("the incident", lambda: "hooks/m/lossy" in self.ctl("incident list"))

    def test_a_dead_letter_is_an_alert_until_it_is_discarded(self):
        self.ctl("consumer create failing --events 'bad:*'")
        self.ctl("event publish bad:one")
        self.ctl(f"consumer reject failing --final {self.ctl('consumer fetch failing -o name')}")
        advice = "clusterctl consumer dead-letters discard failing --all"
        for command in "status", "doctor || true":
            self.assertIn(advice, self.ctl(command))
        self.ctl(advice.removeprefix("clusterctl ") + " --yes")
        self.assertNotIn(advice, self.ctl("status"))

    def test_each_scheme_accepts_only_its_own_proof(self):
        now, github = int(time.time()), {"X-Hub-Signature-256": "sha256=" + code().hex()}
        for route, headers, status in [
            ("github?from=x", github | {"Content-Type": "application/cloudevents+json"}, 200),
            ("github?validateonly=true", github, 400),
            ("github?valdiateOnly=true", github, 400),
            ("github?dryRun=true", github, 400),
            ("github?dry_run=true", github, 400),
            ("github", github | {"X-Long": "x" * 20_000}, 200),
            ("github", {"X-Gitlab-Token": SECRET}, 401),
            ("gitlab", {"X-Gitlab-Token": SECRET}, 200),
            ("gitlab", {"X-Gitlab-Token": SECRET[:-1]}, 401),
            ("gitlab", github, 401),
            ("standard", standard(now), 200),
            ("standard", standard(now) | {"webhook-id": "m2"}, 401),
            *(("standard", standard(when), 401) for when in (now - 900, now + 900, -(2**63), "x")),
            ("grafana", grafana(now), 200),
            ("grafana", grafana(now - 900), 401),
            ("grafana", {"X-Signature": code().hex()}, 401),
        ]:
            answer = self.call(route, headers)
            self.assertEqual(answer.status, status, (route, headers, answer.body))
        for flags in [
            "github",
            "gitlab --signature-scheme gitlab-token",
            "standard --signature-scheme standard-webhooks",
            "grafana --signature-header X-Signature --timestamp-header X-Time",
        ]:
            self.ctl(f"module hook m {flags} --sign-with keys/hook --header X-Other={SECRET}")
        # Files disappear during the search, so its exit status says nothing.
        found = self.cluster.run("sh", "-c", f"grep -rlsF '{SECRET}' . || true").stdout
        self.assertEqual(found.split(), ["./keys/hook"])

    def test_headers_reach_filters_and_a_ping_starts_only_those_who_ask(self):
        for kind, jobs in {
            "ping": ["onPing"],
            "push": ["onAny"],
            "fork": ["onAny", "onOther"],
        }.items():
            headers = {"X-GitHub-Event": kind, "X-GitHub-Delivery": "d" * 300, "X-Other": "1"}
            headers |= {"X-Hub-Signature-256": code().hex(), "Idempotency-Key": kind}
            (item,) = self.call("github", headers).json["items"]
            again = self.call("github", headers | {"X-GitHub-Delivery": "another"})
            self.assertEqual(again.json["items"], [item])
            runs = [self.admin.ok("GET", f"/executions/{one}") for one in item["executions"]]
            self.assertEqual(sorted(run["job"] for run in runs), jobs)
            kept = {"x-github-event": kind, "x-github-delivery": "d" * 256}
            self.assertEqual(runs[0]["payload"]["headers"], kept)
            found = self.admin.ok("GET", f"/events/git:pushed?filter=headers.X-GitHub-Event={kind}")
            self.assertEqual([one["headers"] for one in found["events"]], [kept])

    def test_signed_retry_gets_its_response_although_the_schema_has_changed(self):
        headers = {"X-Gitlab-Token": SECRET, "Idempotency-Key": "before"}
        first = self.call("gitlab", headers).json["items"]
        path = "/eventTypes/git:pushed?updateMask=schema"
        self.admin.ok("PUT", path, {"schema": {"type": "array"}})
        self.addCleanup(self.admin.ok, "PUT", path, {})
        self.assertEqual(self.call("gitlab", headers).json["items"], first)
        self.assertEqual(self.call("gitlab", headers | {"Idempotency-Key": "after"}).status, 400)

    def test_mistakes_in_a_route_are_named(self):
        for route, words in [
            ({"headers": ["X-Gitlab-Token"]}, "contains credentials"),
            ({"headers": ["x-hub-signature-256"]}, "contains credentials"),
            ({"dedup": {"by": ["headers.X-Gitlab-Token"]}}, "contains credentials"),
            ({"dedup": {"by": ["X-Id"]}}, "headers.NAME"),
            ({"headers": ["a b"]}, "invalid header name"),
            ({"signatureScheme": "gitlab"}, "gitlab-token"),
            ({"signatureScheme": "gitlab-token", "timestampHeader": "T"}, "signatureScheme"),
        ]:
            answer = self.admin.ok(
                "POST", "/modules:validate", {"manifest": manifest({"r": route})}
            )
            self.assertIn(words, json.dumps(answer["problems"]))

    def test_filters_explain_habits_from_other_languages(self):
        for text, hint in [
            ("payload.a == 1", "use = instead of =="),
            ("key = a and key = b", "write AND in capitals"),
            ("not key = a", "write NOT in capitals"),
            ("(key = a || key = b)", "use OR"),
            ("name = vm:created", "in quotes"),
        ]:
            self.assertIn(hint, self.admin.ask("GET", f"/events?filter={quote(text)}").message)

    def test_a_job_with_capitals_and_unnamed_schedules(self):
        ok, name = self.admin.ok, "syncInventory"
        job = ok("POST", "/jobs", {"name": name, "command": "true"})
        run = ok("POST", f"/jobs/{name}/execute", {})["id"]
        self.assertEqual(ok("GET", f"/executions/{run}:await")["state"], "COMPLETED")
        self.assertEqual(self.ctl(f"execution get {name} -o name").strip(), run)
        for month, expected in (1, "default"), (2, "schedule-2"):
            request = {"jobId": job["id"], "schedule": f"0 0 9 {month} *"}
            made = ok("POST", "/schedules", request)
            self.assertEqual((made["name"], made["nextRun"][5:10]), (expected, f"0{month}-09"))
            self.assertEqual(self.admin.ask("POST", "/schedules", request).status, 409)
        ok("POST", f"/schedules/{name}/schedule-2:pause", {})
        for path in f"/jobs/{job['id']}", f"/schedules/{made['id']}":
            self.assertNotIn("renamed", str(ok("PUT", path, ok("GET", path))))
            changed = ok("PUT", path, ok("GET", path) | {"name": "other"})
            self.assertIn("cannot be renamed", str(changed["warnings"]))
        ok("PUT", f"/jobs/{name}/disable")
        for query, names in [
            ("enabled=false", [name]),
            ("enabled=true", sorted(FILTERS)),
            ("filter=name:inventory", [name]),
        ]:
            self.assertEqual(
                sorted(one["name"] for one in ok("GET", f"/jobs?{query}")["jobs"]), names
            )

    def test_an_event_name_that_ends_like_a_verb_works_in_paths(self):
        ok = self.admin.ok
        ok("POST", "/eventTypes", {"name": "order:cancel"})
        ok("POST", "/events", {"name": "order:cancel"})
        for name in "order:cancel", "order%3Acancel", "order:*":
            self.assertEqual(len(ok("GET", f"/events/{name}")["events"]), 1)
        ok("PUT", "/eventTypes/order:cancel", {"description": "d"})
        self.assertEqual(ok("GET", "/eventTypes/order:cancel")["description"], "d")
        ok("DELETE", "/eventTypes/order:cancel")

    def test_follow_hands_back_what_it_cannot_print(self):
        ok = self.admin.ok
        self.ctl("consumer create c --events 'big:*' --max-deliveries 1 --ack-timeout 1h")
        ok("POST", "/events", {"name": "big:one", "payload": "x" * 200_000})
        command = [BIN / "clusterctl", "consumer", "follow", "c", "-o", "json"]
        with subprocess.Popen(
            command, env=self.cluster.client_environment(), stdout=subprocess.PIPE
        ) as follow:
            eventually("the delivery", lambda: ok("GET", "/consumers/c").get("inFlight"))
        self.assertEqual(follow.returncode, 141)
        (delivery,) = ok("POST", "/consumers/c:fetch", {})["deliveries"]
        self.assertEqual(delivery["count"], 1)
