"""Streams go on without gap or repeat while leaders die and nodes stop."""

import json
import unittest
from itertools import islice

from nodes import eventually
from rest_api import RestCluster


class Streams(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(RestCluster(workers=1))
        # This also limits a transfer of leadership, which on a busy machine can outlast the default.
        cls.cluster.environment["CARILLON_ELECTION_TIMEOUT"] = "2s"
        cls.cluster.start()

    def publish(self, api, name, numbers):
        for number in numbers:
            request = ("POST", "/events", {"name": name, "payload": number})
            key = {"Idempotency-Key": f"{name}-{number}"}
            eventually("a leader", lambda r=request, k=key: api.ask(*r, k).status == 200)

    def payloads(self, events, count):
        """The next events' payloads, and the id of the last one."""
        found = list(islice((event for event in events if "event" in event["data"]), count))
        return [event["data"]["event"]["payload"] for event in found], found[-1]["id"]

    def test_events_outlast_the_leader_and_continue_at_another_node(self):
        leader, first, second = self.cluster.roles()
        path, nodes = "/events:subscribe?filter.names=tick", self.cluster.apis
        events = nodes[first].events(path)
        self.assertTrue(next(events)["data"]["mark"]["live"])
        self.publish(nodes[second], "tick", range(10))
        self.cluster.nodes[leader].kill()
        self.publish(nodes[second], "tick", range(10, 20))
        seen, position = self.payloads(events, 20)
        self.assertEqual(seen, list(range(20)))

        self.cluster.start()
        self.cluster.nodes[first].stop()
        self.cluster.nodes[first].start()
        (last,) = events
        self.assertEqual((last["event"], last["data"]["error"]["code"]), ("failure", 503))
        self.publish(nodes[second], "tick", range(20, 25))
        events = nodes[second].events(path + "&position=0", {"Last-Event-ID": position})
        self.assertEqual(self.payloads(events, 5)[0], list(range(20, 25)))
        events.close()
        lines = nodes[second].ask("GET", f"{path}&historyOnly=true&position={position}")
        self.assertEqual(lines.headers["Content-Type"], "application/x-ndjson")
        found = [json.loads(line) for line in lines.body.splitlines()]
        self.assertEqual([line["event"]["payload"] for line in found], list(range(20, 25)))
        self.cluster.start()

    def test_log_outlasts_a_change_of_leader_and_continues_at_another_node(self):
        leader, first, second = (self.cluster.apis[name] for name in self.cluster.roles())
        first.add_module("m")
        execution = first.ok("POST", "/jobs/m-talk/execute", {"payload": 150})["id"]
        path = f"/executions/{execution}:follow"
        events = leader.events(path)
        seen = list(islice(events, 10))
        second.ok("POST", "/cluster:transferLeadership")
        seen += islice(events, 90)
        events.close()
        seen += second.events(path, {"Last-Event-ID": seen[-1]["id"]})
        texts = [event["data"]["line"]["text"].strip() for event in seen if "line" in event["data"]]
        self.assertEqual(texts, [f"line {number + 1}" for number in range(150)])
        self.assertEqual(seen[-2]["data"]["state"]["status"], "COMPLETED")
        self.assertEqual(seen[-1]["event"], "end")
        self.assertEqual(
            first.ask("GET", path, headers={"Last-Event-ID": seen[-1]["id"]}).status, 204
        )

    def test_refusal_at_the_start_has_its_status(self):
        api = self.cluster.apis["n1"]
        self.assertEqual(api.ask("GET", "/executions/0000000000001:follow").status, 404)
        self.assertEqual(api.ask("GET", "/events:subscribe?position=x").status, 400)
