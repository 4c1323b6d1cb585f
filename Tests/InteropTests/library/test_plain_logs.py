"""The plain logs that a worker can send without protobuf."""

from library_case import Case
from rest_api import API

import carillon
from carillon import api


class PlainLogs(Case):
    def test_plain_text_becomes_lines(self):
        rest, id = API(self.cluster.nodes["n1"].console_port), self.begin("plain")
        hello = {"name": "plain", "capacity": 1, "handlers": [{"name": "plain"}]}
        session = rest.ok("POST", "/sessions", hello)["welcome"]["session"]
        [lease] = rest.ok("POST", f"/sessions/{session}:lease", {})["leases"]

        def append(**fields):
            chunk = api.LogChunk(execution=id, token=int(lease["token"]), **fields)
            request = api.AppendLogsRequest(session=session, chunk=chunk)
            return self.client.call(api.WorkerService.AppendLogs, request).next_offset

        [offset] = {append(text="ä\r\n\nb\n") for _ in range(2)}
        offset = append(text="c", standard_error=True, offset=offset)
        lines = rest.ok("GET", f"/executions/{id}/logs")["lines"]
        self.assertEqual(
            [(line.get("text", ""), line["stream"]) for line in lines if line["time"]],
            [("ä", "STDOUT"), ("", "STDOUT"), ("b", "STDOUT"), ("c", "STDERR")],
        )
        for fields in {"text": "\n" * 10_001}, {"text": "x" * 65_537}, {"text": "x", "data": b"x"}:
            self.assertRaisesRegex(carillon.Error, "text", append, offset=offset, **fields)
        self.assertEqual(append(text=("x" * 5 + "\n") * 10_000, offset=offset), offset + 60_000)
        rest.ok("POST", f"/sessions/{session}:close", {})
