"""What the OpenAPI document and the manual say about a node, compared with one."""

import re
import unittest
from concurrent.futures import ThreadPoolExecutor

from nodes import Cluster
from rest_api import API

MERGE = {"Content-Type": "application/merge-patch+json"}
# With an empty request these would stream without end, or change the node under the other tests.
NOT_CALLED = {"Subscribe", "SaveSnapshot", "EnableAccess", "Freeze"}


class Document(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cluster = cls.enterClassContext(Cluster(1, console=True)).start()
        cls.api = API(cluster.nodes["n1"].console_port)
        cls.document = cls.api.ok("GET", "/openapi.json")

    def ask_empty(self, method, path, has_body):
        return self.api.ask(method, re.sub(r"\{.*?\}", "none", path), {} if has_body else None)

    def test_routes_that_are_left_out_are_not_served(self):
        for route in self.document["x-not-served"]:
            method, path = route.split()
            answer = self.ask_empty(method, path, method in ("POST", "PUT"))
            self.assertEqual(answer.status, 501, route)

    def test_operations_are_served_and_mark_what_they_require(self):
        for path, operations in self.document["paths"].items():
            for method, operation in operations.items():
                if operation["operationId"] in NOT_CALLED:
                    continue
                with self.subTest(operation["operationId"]):
                    answer = self.ask_empty(method.upper(), path, "requestBody" in operation)
                    self.assertNotEqual(answer.status, 501)
                    marked = self.required(operation)
                    if marked:
                        self.assertIn(answer.status, (400, 404))
                    # An update needs a field only if it has no mask, and a preview needs one of two.
                    elif answer.status == 400 and not operation["operationId"].startswith(
                        ("Update", "PreviewRun")
                    ):
                        self.assertNotRegex(answer.message, r": (a value|a name) is required$")

    def required(self, operation):
        content = operation.get("requestBody", {}).get("content", {})
        body = content.get("application/json", {}).get("schema", {})
        named = self.document["components"]["schemas"].get(body.get("$ref", "").split("/")[-1], {})
        names = [
            p["name"] for p in operation["parameters"] if p.get("required") and p["in"] == "query"
        ]
        for schema in body, body.get("then", {}), named:
            names += schema.get("required", [])
        return names

    def test_null_is_a_payload(self):
        for kind, status in ("object", 400), ("null", 200):
            job = {"name": kind, "handler": "h", "payloadSchema": {"type": kind}}
            self.api.ok("POST", "/jobs", job)
            answer = self.api.ask("POST", "/executions", {"job": kind, "payload": None})
            self.assertEqual(answer.status, status)
        self.assertIsNone(self.api.ok("GET", "/executions/" + answer.json["execution"])["payload"])

    def test_merge_patches_lose_no_change_of_each_other(self):
        job = {"name": "m", "handler": "h", "labels": {"a": "1", "b": "2"}, "config": {"k": {}}}
        self.api.ok("POST", "/jobs", job)

        def patch(body, headers=None):
            return self.api.ask("PATCH", "/jobs/m", body, MERGE | (headers or {}))

        with ThreadPoolExecutor(6) as pool:
            answers = pool.map(lambda key: patch({"config": {"k": {key: 1}}}), "uvwxyz")
            self.assertEqual([answer.status for answer in answers], [200] * 6)
        answer = patch({"labels": {"a": None, "c": "3"}})
        self.assertEqual(answer.json["labels"], {"b": "2", "c": "3"})
        self.assertEqual(answer.json["config"], {"k": dict.fromkeys("uvwxyz", 1)})

        change, key = {"labels": {"d": "4"}}, {"Idempotency-Key": "k"}
        self.assertIn("If-Match", patch(change, key).message)
        known = {"If-Match": answer.headers["ETag"]}
        self.assertEqual([patch(change, key | known).status for _ in range(2)], [200, 200])
        self.assertEqual(patch(change, known).status, 412)
        self.assertEqual(self.api.ask("PUT", "/jobs/m", job, MERGE).status, 415)
        self.assertEqual(self.api.ask("PATCH", "/jobs/none", change, MERGE).status, 404)
