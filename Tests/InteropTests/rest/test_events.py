"""Event types, delayed events, consumers and replay over REST."""

import unittest
from datetime import UTC, datetime, timedelta

from nodes import Cluster, eventually
from rest_api import API


class Events(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = cls.enterClassContext(Cluster(1, console=True)).start()
        cls.api = API(cluster.nodes["n1"].console_port)

    def publish(self, name, **fields):
        return self.api.ok("POST", "/events", {"name": name} | fields)["items"][0]

    def consume(self, consumer):
        """Fetches and acknowledges the one event that is expected."""
        path = f"/consumers/{consumer}"
        (one,) = self.api.ok("POST", f"{path}:fetch", {"count": 9, "wait": "20s"})["deliveries"]
        mark = {"offset": one["event"]["offset"], "token": one["token"]}
        answer = self.api.ok("POST", f"{path}:acknowledge", {"marks": [mark]})
        self.assertFalse(answer.get("unknown"))
        return one["event"]

    def test_a_type_checks_payloads_while_it_exists(self):
        self.api.ok("POST", "/eventTypes", {"name": "bill.*", "schema": {"type": "number"}})
        read = self.api.ok("GET", "/eventTypes/bill.*")
        changed = self.api.ok("PUT", "/eventTypes/bill.*", read | {"owner": "finance"})
        self.assertEqual((changed["owner"], changed["schema"]), ("finance", {"type": "number"}))
        listed = self.api.ok("GET", "/eventTypes?filter=owner%3Dfinance")["eventTypes"]
        self.assertEqual([one["name"] for one in listed], ["bill.*"])
        wrong = {"name": "bill.sent", "payload": "ten"}
        self.assertEqual(self.api.ask("POST", "/events", wrong).status, 400)
        self.api.ok("DELETE", "/eventTypes/bill.*")
        self.api.ok("POST", "/events", wrong)

    def test_a_consumer_gets_its_events_and_a_replay(self):
        wanted = {"names": ["vm.*"], "predicate": "payload.size > 10"}
        read = self.api.ok("POST", "/consumers", {"name": "large", "filter": wanted})
        self.api.ok("PUT", "/consumers/large", read | {"description": "large ones"})
        small, large = (self.publish("vm.created", payload={"size": size}) for size in (9, 11))
        event = self.consume("large")
        self.assertEqual((event["id"], event.get("replayed", False)), (large["id"], False))
        self.api.ok("POST", "/events:replay", {"firstOffset": small["offset"], "consumer": "large"})
        event = self.consume("large")
        self.assertEqual((event["id"], event["replayed"]), (large["id"], True))

    def test_a_replay_into_a_listener_is_filtered_and_marked(self):
        listener = {"event": "disk.*", "handler": "grow.sh", "filter": "size > 10"}
        manifest = {"name": "disks", "capabilities": {"events": {"listeners": [listener]}}}
        apply = {"manifest": manifest, "enable": True}
        refusal = self.api.ask("POST", "/modules:apply", apply).message
        (problem,) = self.api.ok("POST", "/modules:validate", {"manifest": manifest})["problems"]
        self.assertRegex(refusal, "listeners/0/filter: .*'size'")
        self.assertIn(problem["message"], refusal)

        small, large = (self.publish("disk.full", payload={"size": size}) for size in (9, 11))
        listener["filter"] = "payload.size > 10"
        self.api.ok("POST", "/modules:apply", apply)
        self.api.ok("POST", "/events:replay", {"firstOffset": small["offset"], "job": "grow"})
        (run,) = eventually(
            "a run", lambda: self.api.ok("GET", "/jobs/grow/executions").get("executions")
        )
        payload = self.api.ok("GET", f"/executions/{run['id']}")["payload"]
        self.assertEqual((payload["id"], payload["replayed"]), (large["id"], True))

    def test_a_delayed_event_comes_at_its_time(self):
        self.api.ok("POST", "/consumers", {"name": "late", "filter": {"names": ["trial.ended"]}})
        due = datetime.now(UTC) + timedelta(seconds=1)
        soon, far = (
            self.publish("trial.ended", notBeforeTime=time.isoformat())["id"]
            for time in (due, due + timedelta(days=1))
        )
        event = self.consume("late")
        self.assertEqual(event["id"], soon)
        self.assertGreaterEqual(datetime.fromisoformat(event["time"]), due)
        self.assertEqual(self.api.ok("GET", f"/events/-/{soon}")["offset"], event["offset"])
        waiting = self.api.ok("GET", "/events?delayed=true")["events"]
        self.assertEqual([one["id"] for one in waiting], [far])
        self.api.ok("POST", f"/events/-/{far}:cancel", {})
        self.assertEqual(self.api.ask("GET", f"/events/-/{far}").status, 404)
