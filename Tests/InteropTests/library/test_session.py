"""The worker's protocol in virtual time."""

import unittest

from grpc import StatusCode

from carillon import Error, api
from carillon._masking import Masker
from carillon._work.session import MAX_ABANDONED, Session


class Protocol(unittest.TestCase):
    def setUp(self):
        self.now, self.grants, self.started = 0, 0, []
        hello = api.Hello(capacity=2)
        self.session = Session(hello, self.started.append, lambda _: None)
        self.connect()
        self.sent("credit")

    def connect(self, session="s1"):
        hello = self.session.hello(self.now).hello
        self.receive(
            welcome={"session": session, "ttl": {"seconds": 9}, "still_held": list(hello.held)}
        )
        return hello

    def close(self, code=StatusCode.UNAVAILABLE, reason=""):
        return self.session.closed(Error(code, "why", reason), self.now)

    def receive(self, **message):
        self.session.receive(api.WorkResponse(**message), self.now, self.now)

    def sent(self, kind):
        return [one for one in self.session.messages(self.now) if one.HasField(kind)]

    def answer(self, request, **error):
        self.receive(results={"results": [{"sequence": request.sequence, "error": error or None}]})

    def grant(self, **fields):
        self.grants += 1
        self.receive(lease={"token": self.grants, "grant": self.grants, **fields})
        attempt = self.session.attempts[self.grants]
        attempt.masker, attempt.has_started = Masker([], attempt.lease.masking), True
        return attempt

    def complete(self, attempt):
        self.session.finished(attempt, api.WorkRequest(complete={"token": attempt.token}), self.now)

    def at(self, now):
        self.now = now
        self.session.tick(now)

    def test_the_wait_for_a_welcome_suits_a_slow_cluster(self):
        for reason, waits in ("", [2, 4, 8, 8]), ("", [2]), ("SESSION_EXPIRED", [8, 16]):
            self.close(reason=reason)
            for wait in waits:
                self.session.hello(self.now)
                self.now += wait
                self.assertFalse(self.session.is_silent(self.now - 0.1))
                self.assertTrue(self.session.is_silent(self.now))
                self.close()
            self.connect()

    def test_the_session_is_left_to_expire_if_every_stream_gets_stuck(self):
        waits = []
        for is_confirmed in False, False, True, False, False:
            if is_confirmed:
                self.receive(beat={"confirmed_sequence": 0})
            self.now += 4
            waits.append(self.close())
            self.connect()
        self.assertEqual(waits, [0, 0, 0, 0, 54])

    def run_silently(self, seconds, is_confirmed=True, cancels=()):
        """Runs with a silent stream. Returns after how many seconds the worker abandons it, if it does."""
        start = self.now
        while self.now < start + seconds:
            self.session.messages(self.now)
            self.at(self.now + 0.25)
            request = self.session.keep_alive(self.now)
            if request and is_confirmed:
                self.assertEqual([one.token for one in request.held], list(self.session.attempts))
                self.session.kept_alive(api.KeepAliveResponse(cancels=cancels), self.now)
            if self.session.is_silent(self.now):
                return int(self.now - start)
        return None

    def test_a_stream_that_may_carry_a_large_payload_gets_more_time_after_each_try(self):
        attempt, waits = self.grant(), []
        for _ in range(3):
            waits.append((self.run_silently(1000), self.close()))
            self.connect()
        self.assertEqual(waits, [(27, 0), (54, 0), (108, 54)])
        self.assertFalse(attempt.signal.is_set())

    def test_a_large_result_gets_time_for_its_size(self):
        other, attempt = self.grant(), self.grant()
        end = api.WorkRequest(complete={"token": attempt.token, "result": bytes(800_000)})
        self.session.finished(attempt, end, self.now)
        self.assertEqual(self.run_silently(1000), 127)
        self.assertFalse(other.signal.is_set())

    def test_only_a_confirmed_keep_alive_extends_a_lease_and_its_cancellations_apply(self):
        kept, lost = self.grant(), self.grant()
        self.run_silently(1, cancels=[{"token": lost.token, "void": True}])
        self.assertEqual([kept.signal.is_set(), lost.signal.is_set()], [False, True])
        self.assertEqual(self.run_silently(100, is_confirmed=False), 5)
        for now, is_stopped in (9.4, False), (9.5, True):
            self.at(now)
            self.assertEqual(kept.signal.is_set(), is_stopped)

    def test_a_lease_counts_from_the_sending_of_its_beat(self):
        short, long = self.grant(), self.grant(without_contact={"seconds": 60})
        self.at(3)
        [beat] = self.sent("beat")
        self.at(5)
        self.receive(beat={"confirmed_sequence": beat.sequence})
        for now, stopped in (11.9, 0), (12, 1), (71.9, 1), (72, 2):
            self.at(now)
            self.assertEqual(short.signal.is_set() + long.signal.is_set(), stopped)
        self.assertEqual([one.fail.reason for one in self.sent("fail")], ["LEASE_LOST"] * 2)

    def test_an_end_is_repeated_until_it_is_answered(self):
        self.complete(self.grant())
        [end] = self.sent("complete")
        self.close()
        self.assertTrue(self.connect().held[0].ended)
        self.assertEqual(self.sent("complete"), [end])
        self.answer(end, code=8, retry_after={"seconds": 1})
        self.at(0.9)
        self.assertEqual(self.sent("complete"), [])
        self.at(1)
        self.assertEqual(self.sent("complete"), [end])
        self.answer(end)
        self.assertFalse(self.session.attempts)

    def test_nothing_of_a_lost_session_is_reported(self):
        attempt = self.grant()
        self.close()
        self.connect("s2")
        self.assertTrue(attempt.signal.is_set())
        self.assertEqual(
            [(one.credit.count, one.last_grant) for one in self.sent("credit")], [(1, 0)]
        )
        self.complete(attempt)
        self.assertEqual(self.sent("fail"), [])

    def test_a_repeated_or_late_grant_does_not_start(self):
        lease = self.grant().lease
        self.receive(lease=lease)
        self.session.stop(30, self.now)
        self.grant()
        self.assertEqual(len(self.started), 1)
        self.assertEqual([one.fail.reason for one in self.sent("fail")], ["NOT_STARTED"])

    def test_the_report_that_ends_streams_fails_alone(self):
        self.complete(self.grant())
        self.complete(self.grant())
        for count in 2, 1:
            self.assertEqual(len(self.sent("complete")), count)
            self.close(StatusCode.RESOURCE_EXHAUSTED)
            self.connect()
        self.assertEqual([one.fail.token for one in self.sent("fail")], [1])
        self.assertTrue(self.started[1].change.HasField("complete"))

    def test_a_refused_hold_becomes_a_snooze(self):
        attempt = self.grant()
        self.session.finished(
            attempt, attempt.failure("SNOOZED", "", hold={"span": {"seconds": 7}}), 0
        )
        self.answer(self.sent("fail")[0], code=3)
        self.assertEqual(self.sent("fail")[0].fail.snooze.seconds, 7)

    def test_a_waiting_completion_ends_before_its_handler_could_run_again(self):
        for happen, expected in [
            (lambda: None, []),
            (lambda: self.session.stop(3.5, 0), [("QUEUE_FULL", True)]),
            (
                lambda: self.receive(cancel={"token": 1, "reason": "timeout"}),
                [("QUEUE_FULL", True)],
            ),
            (lambda: self.receive(cancel={"token": 1}), [("CANCELLED", False)]),
        ]:
            self.setUp()
            self.complete(self.grant(timeout={"seconds": 4}))
            for now in 0, 3:
                self.at(now)
                self.answer(self.sent("complete")[0], code=8, reason="QUEUE_FULL")
            happen()
            self.at(3.5)
            self.assertEqual(
                [(one.fail.reason, one.fail.final) for one in self.sent("fail")], expected
            )

    def test_a_rejected_log_does_not_hold_up_a_completion_beyond_the_timeout(self):
        attempt = self.grant(timeout={"seconds": 4})
        attempt.write("line\n", 1)
        self.complete(attempt)
        self.answer(self.sent("log")[0], code=8)
        self.at(4)
        self.assertEqual(self.sent("complete")[0].complete.report.log_dropped_bytes, 5)

    def test_a_rejected_failure_keeps_its_request_for_the_retry(self):
        for name, value in (
            ("final", True),
            ("retry_after", {"seconds": 7}),
            ("snooze", {"seconds": 7}),
        ):
            attempt = self.grant()
            self.session.finished(attempt, attempt.failure("FAILED", "", **{name: value}), 0)
            self.answer(self.sent("fail")[0], code=5, reason="NOT_FOUND")
            self.assertEqual(self.sent("fail")[0].fail.WhichOneof("next"), name)

    def test_an_abandoned_handler_can_keep_its_slot(self):
        self.session = Session(api.Hello(capacity=2), self.started.append, lambda _: None, 0)
        self.connect()
        self.receive(cancel={"token": self.grant().token})
        self.at(0)
        self.assertEqual(self.sent("credit")[-1].credit.count, 1)

    def test_a_refused_chunk_leaves_no_gap(self):
        attempt = self.grant()
        attempt.write("first\n", 1)
        self.at(1)
        attempt.write("second\n", 1)
        self.complete(attempt)
        self.answer(self.sent("log")[0], code=8, reason="DISK_FULL")
        [chunk] = self.sent("log")
        self.assertEqual((chunk.log.offset, chunk.log.dropped_bytes), (0, 6))

    def test_abandoned_handlers_are_bounded(self):
        for _ in range(MAX_ABANDONED + 1):
            self.receive(cancel={"token": self.grant().token})
            self.at(0)
        self.assertEqual(self.sent("credit")[-1].credit.count, 1)
        self.complete(self.started[0])
        self.assertEqual(self.sent("credit")[-1].credit.count, 2)

    def test_progress_and_the_deadline_of_a_drain(self):
        quiet, busy = (self.grant(progress_timeout={"seconds": 2}) for _ in range(2))
        self.receive(drain={"deadline_time": {"seconds": 3}})
        busy.activity += 1
        self.at(2)
        self.assertEqual((quiet.stop.fail.reason, busy.stop), ("NO_PROGRESS", None))
        self.at(3)
        self.assertEqual(busy.stop.fail.reason, "DRAIN")

    def test_capabilities_follow_an_upgrade(self):
        self.receive(beat={"confirmed_sequence": 1})
        self.assertFalse(self.sent("capabilities"))
        self.receive(beat={"capabilities": {}})
        self.assertTrue(self.sent("capabilities"))
