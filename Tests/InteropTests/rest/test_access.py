"""With TLS and access control, a caller has its own rights and never the node's."""

import base64
import hashlib
import re
import unittest

from nodes import eventually
from rest_api import API, RestCluster


class Access(unittest.TestCase):
    tls = True

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(RestCluster(tls=cls.tls)).start()
        cls.port = cls.cluster.nodes["n2"].console_port
        cls.viewer = cls.ctl("access", "grant", "alice", "viewer")
        cls.limited = cls.ctl("access", "grant", "bob", "viewer", "--calls", "1")
        cls.revoked = cls.ctl("access", "grant", "carol", "viewer")
        cls.admin = cls.ctl("access", "enable")

    @classmethod
    def ctl(cls, *arguments):
        """The token that a command prints."""
        return re.search(r"cl_\w+", cls.cluster.ctl(*arguments))[0]

    def with_token(self, token):
        return API(self.port, headers={"Authorization": f"Bearer {token}"})

    def test_without_a_token_every_node_refuses(self):
        claims = {
            "Carillon-Forwarded": "1",
            "Carillon-Caller-Node": "n1",
            "Carillon-Caller-Subject-Bin": base64.b64encode(b"CN=n1").decode(),
        }
        requests = [
            ("GET", "/access:whoAmI", None),
            ("GET", "/jobs", None),
            ("GET", "/events:subscribe", None),
            ("POST", "/jobs", {"name": "a", "handler": "h"}),
            ("POST", "/sessions", {"name": "w", "capacity": 1}),
            ("PUT", f"/bundles/{hashlib.sha256(b'x').hexdigest()}", b"x"),
            ("GET", f"/bundles/{'0' * 64}:download", None),
        ]
        for name, api in self.cluster.apis.items():
            eventually("access control", lambda api=api: api.ask("GET", "/jobs").status == 401)
            for headers in {}, claims, {"Authorization": "Bearer cl_none"}:
                for request in requests:
                    answer = api.ask(*request, headers)
                    self.assertEqual(answer.status, 401, f"{name} {request} {answer.body!r}")
                    self.assertEqual(answer.headers["WWW-Authenticate"], "Bearer")

    def test_callers_on_one_connection_keep_their_own_rights(self):
        viewer, admin = self.with_token(self.viewer), self.with_token(self.admin)
        job = {"name": "mine", "handler": "h"}
        self.assertEqual(viewer.ok("GET", "/access:whoAmI")["principal"], "alice")
        self.assertEqual(admin.ok("POST", "/jobs", job)["creator"], "admin")
        self.assertEqual(viewer.ask("DELETE", "/jobs/mine").status, 403)
        self.assertEqual(API(self.port).ask("GET", "/jobs/mine").status, 401)

    def test_quota_is_a_429_with_its_time(self):
        answers = [self.with_token(self.limited).ask("GET", "/jobs") for _ in range(20)]
        refused = [answer for answer in answers if answer.status == 429]
        self.assertEqual({answer.headers["Retry-After"] for answer in refused}, {"1"})

    def test_revocation_ends_a_stream(self):
        events = self.with_token(self.revoked).events("/events:subscribe")
        next(events)
        self.with_token(self.admin).ok("POST", "/tokens:revoke", {"principal": "carol"})
        self.assertEqual(list(events)[-1]["data"]["error"]["code"], 401)


class AccessInPlainText(Access):
    """On loopback, a connection with checksums would pass for the node's own worker."""

    tls = False
