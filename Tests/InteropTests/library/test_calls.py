"""The idempotency keys and trace contexts that calls carry."""

import unittest
from datetime import timedelta
from unittest import mock

from grpc import StatusCode
from library_case import Case
from nodes import eventually
from opentelemetry import trace

import carillon
from carillon import _calls, _operations

FULL = carillon.Error(StatusCode.RESOURCE_EXHAUSTED, "", "IDEMPOTENCY_WINDOW_FULL", retry_after=1)
OUTAGE = carillon.Unavailable(StatusCode.UNAVAILABLE, "")


class Keys(unittest.TestCase):
    def lifetimes(self, errors, default=None, **options):
        """Returns the lifetime that each request asks for, if its predecessors fail with `errors`."""
        client = carillon.Client("127.0.0.1:1", idempotency_ttl=default)
        client._nodes = mock.Mock(
            metadata=lambda _: (), addresses=["a:1"], preferred="a:1", leader_check_time=0
        )
        client._nodes.needs_login.return_value = False
        steps = _operations.enqueue(client, "job", **options)
        sent = [next(steps)]
        with mock.patch.object(_calls, "error_of_call", lambda call: call.error):
            for error in errors:
                step = steps.send(mock.Mock(error=error))
                sent.append(step if isinstance(step, _calls.Send) else next(steps))
        headers = [dict(one.metadata) for one in sent]
        return [one.get("idempotency-ttl") if one else "no key" for one in headers]

    def test_the_lifetime_applies_only_to_the_callers_keys(self):
        self.assertEqual(self.lifetimes([], 300), ["90s"])
        self.assertEqual(self.lifetimes([], 300, idempotency_key=1), ["300s"])
        hour = timedelta(hours=1)
        self.assertEqual(
            self.lifetimes([], 300, idempotency_key=1, idempotency_ttl=hour), ["3600s"]
        )

    def test_a_full_table_stops_only_the_writes_that_need_their_key(self):
        self.assertEqual(self.lifetimes([FULL]), ["90s", "no key"])
        self.assertEqual(self.lifetimes([OUTAGE, FULL]), ["90s"] * 3)
        self.assertEqual(self.lifetimes([FULL], idempotency_key=1), [None] * 2)
        self.assertRaises(carillon.Unavailable, self.lifetimes, [FULL, OUTAGE])


class Leader(Case):
    def test_a_client_keeps_looking_for_the_leader(self):
        leader, follower, _ = self.cluster.leader_first()
        self.begin("followed")
        members = self.client._nodes.members
        members.preferred = follower
        eventually(
            "a move", lambda: self.client.enqueue("followed") and members.preferred == leader
        )


class Traces(Case):
    def test_a_handler_continues_the_trace_of_its_caller(self):
        self.work({"traced": lambda _: trace.get_current_span().get_span_context().trace_id}, 1)
        with trace.use_span(trace.NonRecordingSpan(trace.SpanContext(7, 1, False))):
            ids = [self.begin("traced")]
            for parent in f"00-{8:032}-{1:016}-01", "", "not\nvalid":
                ids.append(self.client.enqueue("traced", traceparent=parent))
        self.assertEqual([self.client.result(id, 60) for id in ids], [7, 8, 0, 0])
