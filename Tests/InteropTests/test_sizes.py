"""Large events and payloads, and metadata with blanks, by stock grpcio with its limit of 4 MiB."""

import unittest
import uuid

from google.protobuf import duration_pb2
from test_life import CLUSTER, ENDPOINTS, Node, key, name

from carillon.v1 import events_pb2, executions_pb2, jobs_pb2, types_pb2, workers_pb2

setUpModule = CLUSTER.start


class Sizes(unittest.TestCase):
    def setUp(self):
        self.node = Node(ENDPOINTS[0])
        self.addCleanup(self.node.close)

    def test_events(self):
        event = name("large").replace("-", ".")
        offsets = []
        for _ in range(30):
            draft = types_pb2.EventDraft(name=event, payload=b'"' + b"x" * 200_000 + b'"')
            answer = self.node.events.PublishEvents(
                events_pb2.PublishEventsRequest(events=[draft]), metadata=key(), timeout=20
            )
            offsets.append(answer.items[0].offset)
        stream = self.node.events.Subscribe(
            events_pb2.SubscribeRequest(
                offset=offsets[0],
                history_only=True,
                filter=events_pb2.EventFilter(names=[event]),
            ),
            timeout=20,
        )
        subscribed = [one.event.offset for one in stream if one.HasField("event")]
        self.assertEqual(subscribed, offsets)
        for order in ("create_time", "create_time desc"):
            listed, token = [], ""
            while True:
                page = self.node.events.ListEvents(
                    events_pb2.ListEventsRequest(
                        name=event, page_size=1000, page_token=token, order_by=order
                    ),
                    timeout=10,
                )
                listed += [one.offset for one in page.events]
                token = page.next_page_token
                if not token:
                    break
            self.assertEqual(listed, sorted(offsets, reverse=order.endswith("desc")))

    def test_leases(self):
        queue = name("queue")
        job = self.node.jobs.CreateJob(
            jobs_pb2.CreateJobRequest(
                job=jobs_pb2.Job(name=name("job"), handler="test/none", queue=queue)
            ),
            timeout=10,
        )
        wanted = {
            self.node.executions.Enqueue(
                executions_pb2.EnqueueRequest(job=job.name, payload=b'"' + b"y" * 700_000 + b'"'),
                metadata=key(),
                timeout=10,
            ).execution
            for _ in range(8)
        }
        hello = workers_pb2.Hello(name=name("w"), queues=[queue], any_handler=True, capacity=8)
        session = self.node.workers.OpenSession(
            workers_pb2.OpenSessionRequest(hello=hello), timeout=10
        ).welcome.session
        # A count of 0 means 1.
        request = workers_pb2.LeaseExecutionsRequest(session=session)
        leases = list(self.node.workers.LeaseExecutions(request, timeout=10).leases)
        self.assertEqual(len(leases), 1)
        for _ in range(8):
            if len(leases) == 8:
                break
            request = workers_pb2.LeaseExecutionsRequest(
                session=session,
                count=8,
                last_grant=max(one.grant for one in leases),
                held=[
                    workers_pb2.HeldLease(execution=one.execution, token=one.token)
                    for one in leases
                ],
                wait=duration_pb2.Duration(seconds=3),
            )
            leases += self.node.workers.LeaseExecutions(request, timeout=10).leases
        self.assertEqual({one.execution for one in leases}, wanted)
        self.assertEqual([one.attempt for one in leases], [1] * 8)
        self.node.workers.CloseSession(workers_pb2.CloseSessionRequest(session=session), timeout=10)

    def test_keys_with_blanks(self):
        job = self.node.jobs.CreateJob(
            jobs_pb2.CreateJobRequest(job=jobs_pb2.Job(name=name("job"), handler="test/none")),
            timeout=10,
        )
        request = executions_pb2.EnqueueRequest(job=job.name)
        text = uuid.uuid4().hex
        made = {
            self.node.executions.Enqueue(
                request, metadata=(("idempotency-key", one),), timeout=10
            ).execution
            for one in (text, text + " ", " " + text, text)
        }
        self.assertEqual(len(made), 3)


if __name__ == "__main__":
    unittest.main()
