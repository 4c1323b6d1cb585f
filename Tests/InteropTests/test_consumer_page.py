"""The programs in docs/reference/consumer-api.md, run as a reader would."""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from nodes import ROOT, eventually
from test_life import CLUSTER, ENDPOINTS, Node, key, name

from carillon.v1 import cluster_pb2, consumers_pb2, consumers_pb2_grpc, events_pb2

PAGE = (ROOT / "docs/reference/consumer-api.md").read_text()
COMMON, FETCH, STREAM = re.findall(r"^```python\n(.*?)^```$", PAGE, re.M | re.S)
KEYS = [f"vm-{number}" for number in range(5)]
setUpModule = CLUSTER.start


class ConsumerPage(unittest.TestCase):
    def setUp(self):
        self.node = Node(*ENDPOINTS)
        self.addCleanup(self.node.close)
        self.consumers = consumers_pb2_grpc.ConsumerServiceStub(self.node.channel)
        self.name = name("cmdb")
        self.output = Path(self.enterContext(tempfile.TemporaryDirectory())) / "output"
        status = self.node.cluster.GetStatus(cluster_pb2.GetStatusRequest(), timeout=10)
        self.leader = status.leader
        self.followers = [one.address for one in status.members if one.name != self.leader]
        consumer = {
            "name": self.name,
            "filter": {"names": [self.name]},
            "acknowledge_timeout": {"seconds": 2},
            "backoff": {"delay": {"nanos": 1000}},
        }
        request = consumers_pb2.CreateConsumerRequest(consumer=consumer)
        self.consumers.CreateConsumer(request, metadata=key(), timeout=10)

    def start(self, source, *addresses):
        command = [sys.executable, "-c", COMMON + source, self.name, ",".join(addresses)]
        # Buffered, so that each line is one write to the shared file.
        environment = os.environ | {"PYTHONUNBUFFERED": ""}
        with self.output.open("a") as output:
            program = subprocess.Popen(command, stdout=output, env=environment)
        self.addCleanup(program.wait)
        self.addCleanup(program.kill)
        return program

    def publish(self, payloads):
        events = [
            {"name": self.name, "key": one, "payload": json.dumps(payload).encode()}
            for payload in payloads
            for one in KEYS
        ]
        request = events_pb2.PublishEventsRequest(events=events)
        self.node.events.PublishEvents(request, metadata=key(), timeout=10)

    def consumer(self):
        request = consumers_pb2.GetConsumerRequest(consumer=self.name)
        return self.consumers.GetConsumer(request, timeout=10)

    def assert_handled_in_order(self, count):
        eventually(
            "all acknowledgements", lambda: self.consumer().acknowledged == count * len(KEYS), 60
        )
        self.assertEqual(self.consumer().lag, 0)
        firsts = [line.split() for line in dict.fromkeys(self.output.read_text().splitlines())]
        for one in KEYS:
            self.assertEqual([int(n) for found, n in firsts if found == one], list(range(count)))

    def check_failures(self, source):
        self.publish([{"cores": 0}, {}, {"cores": 1}])
        self.start(source, self.followers[0])
        self.assert_handled_in_order(2)
        request = consumers_pb2.ListDeadLettersRequest(consumer=self.name)
        letters = self.consumers.ListDeadLetters(request, timeout=10).dead_letters
        self.assertEqual(
            [(one.deliveries, one.reason) for one in letters],
            [(10, "KeyError('cores')")] * len(KEYS),
        )

    def test_fetch_through_a_follower(self):
        self.check_failures(FETCH)

    def test_stream_through_a_follower(self):
        self.check_failures(STREAM)

    def test_streams_outlast_the_leader(self):
        leader_first = sorted(ENDPOINTS, key=self.followers.__contains__)
        programs = [self.start(STREAM, self.followers[0]), self.start(STREAM, *leader_first)]
        self.publish({"cores": n} for n in range(150))
        eventually("a delivery", self.output.read_text)
        CLUSTER.nodes[self.leader].kill()
        self.addCleanup(CLUSTER.start)
        self.publish({"cores": n} for n in range(150, 160))
        self.assert_handled_in_order(160)
        self.assertEqual([program.poll() for program in programs], [None, None])

        # The stream through the follower has to be alive too.
        programs[1].kill()
        self.publish([{"cores": 160}])
        self.assert_handled_in_order(161)
