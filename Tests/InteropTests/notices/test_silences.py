"""Silences and acknowledgements, from the command line to the receiver."""

from notice_case import NoticeCase


class Silences(NoticeCase):
    def test_a_failure_is_reported_after_its_silence_and_acknowledged(self):
        server = self.hook("hushed")
        self.ctl("job create hushed --command false --retries 0 --notify hushed")
        self.ctl("silence create --job hushed", "needs an end time", status=64)
        self.ctl("silence create --job hushed --host db1 --for 1h", "exactly one", status=64)
        self.ctl("silence create --host typo --for 1h", "not found", status=66)
        self.ctl("silence create --job hushed --for 1d --note 'new disk'", "silenced job hushed")
        self.ctl("silence list -o wide", "new disk")
        self.api.ok("GET", f"/executions/{self.execute('hushed')}:await")
        self.ctl("incident list --job hushed -o wide", "silenced until")
        self.assertEqual(self.notices("job=hushed"), [])

        self.ctl("silence end --job hushed", "has ended")
        self.ctl("silence end --job hushed", "is not silenced", status=66)
        self.delivered("recipient=hushed")
        self.assertEqual(server.requests[0].notices[0]["kind"], "failed")
        self.ctl("incident acknowledge job/hushed --note ordered", "is acknowledged")
        (incident,) = self.api.ok("GET", "/incidents?job=hushed")["incidents"]
        self.assertEqual(incident["note"], "ordered")
        self.ctl("job delete hushed --yes")
