"""Spans of real nodes, a worker and handlers, decoded by the stock opentelemetry-proto."""

import collections
import http.server
import json
import re
import ssl
import threading
import time
import unittest
import urllib.error
import urllib.request
import uuid

from nodes import BIN, Cluster, eventually, free_port
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
from opentelemetry.proto.trace.v1.trace_pb2 import Span, Status

CLIENT_SPAN = "b7ad6b7169203331"
SECRET = "hunter2"
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

MANIFEST = {
    "name": "traced",
    "version": "1",
    "capabilities": {
        "jobs": {
            "handlers": [
                {"name": "emit", "handler": "emit.sh"},
                {"name": "break", "handler": "break.sh", "retries": 0},
            ]
        },
        "events": {
            "listeners": [
                {"event": "thing.made", "handler": "hear.sh"},
                {"event": "execution.failed", "handler": "mourn.sh"},
            ],
            "emitters": [{"event": "thing.made", "description": "A thing was made"}],
        },
    },
}
HANDLERS = {
    "emit.sh": 'echo "\\"$TRACEPARENT\\"" >&3; echo \'{"name":"thing.made"}\' >&4',
    "break.sh": f"echo {SECRET} >&2; exit 3",
    "hear.sh": "true",
    "mourn.sh": "true",
}

Seen = collections.namedtuple("Seen", "span resource attributes")


def attributes(pairs):
    return {pair.key: getattr(pair.value, pair.value.WhichOneof("value")) for pair in pairs}


def wait(what, find):
    return eventually(what, find, 60)


class Collector(http.server.ThreadingHTTPServer):
    """Keeps the spans that it is sent. With `keys`, a directory of a node's, it speaks TLS."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_POST(self):
            body = self.rfile.read(int(self.headers["Content-Length"]))
            self.server.requests.append((self.path, self.headers, body))
            for group in ExportTraceServiceRequest.FromString(body).resource_spans:
                resource = attributes(group.resource.attributes)
                for span in (span for scope in group.scope_spans for span in scope.spans):
                    self.server.seen.append(Seen(span, resource, attributes(span.attributes)))
            self.send_response(200)
            self.end_headers()

        def log_message(self, *_):
            pass

    def __init__(self, seen, keys=None):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.seen, self.requests = seen, []
        self.url = f"{'https' if keys else 'http'}://127.0.0.1:{self.server_port}"
        if keys:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(keys / "certificate.pem", keys / "key.pem")
            self.socket = context.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, args=(0.02,), daemon=True).start()

    def close(self):
        self.shutdown()
        self.server_close()


class Traces(unittest.TestCase):
    """Two nodes that export in plain text, and a worker that exports over TLS."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(0, console=True))
        cls.dir, cls.processes = cls.cluster.directory, {}
        cls.cluster.ctl("cert", "init", cls.dir / "pki", "--node", "otel=127.0.0.1")
        cls.seen = []
        cls.plain, cls.secure = Collector(cls.seen), Collector(cls.seen, cls.dir / "pki/otel")
        cls.addClassCleanup(cls.plain.close)
        cls.addClassCleanup(cls.secure.close)

        config = cls.dir / "config.json"
        traces = {"endpoint": cls.plain.url, "sample": 1}
        config.write_text(json.dumps({"traces": traces, "log": {"level": "debug"}}))
        cls.node(cls.cluster, "n1", "--config", config)
        cls.api = cls.node(cls.cluster, "n2", "--config", config)
        leader = cls.cluster.addresses[0]
        (cls.dir / "headers").write_text(f"Authorization: Bearer {SECRET}\n")
        cls.processes["w1"] = cls.cluster.spawn(
            "w1",
            *(BIN / "clusterd", "worker", "--name", "w1", "--data", "w1", "--log-level", "debug"),
            *("--endpoint", leader),
            *("--traces-authority", cls.dir / "pki/authority.pem"),
            *("--traces-headers", cls.dir / "headers"),
            environment={"CARILLON_TRACES_ENDPOINT": cls.secure.url},
        )

        module = cls.dir / "module"
        module.mkdir()
        (module / "module.json").write_text(json.dumps(MANIFEST))
        for name, text in HANDLERS.items():
            (module / name).write_text(f"#!/bin/sh\n{text}\n")
            (module / name).chmod(0o755)
        cls.cluster.ctl("module", "apply", module, "--enable", "--endpoint", leader)
        wait("n2 has joined", lambda: cls.call("/jobs/emit")[0] == 200)

    @classmethod
    def node(cls, cluster, name, *flags):
        """Starts one more node, and returns the address of its REST API once that answers."""
        node = cls.processes[name] = cluster.add_node(name, *flags).start()
        node.wait_for_ports(60)
        api = f"127.0.0.1:{node.console_port}"
        node.wait_until(f"{name} answers", lambda: cls.call("/jobs", api=api)[0] == 200, 60)
        return api

    def other_cluster(self):
        return self.enterContext(Cluster(0, console=True))

    @classmethod
    def log(cls, name):
        return cls.processes[name].output()

    @classmethod
    def call(cls, path, body=None, trace=None, api=None):
        """The status, the request id and the answer. It asks the follower, unless told otherwise."""
        headers = {"Content-Type": "application/json"}
        if trace:
            headers["traceparent"] = f"00-{trace}-{CLIENT_SPAN}-01"
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{api or cls.api}/api/v1{path}", data, headers)
        try:
            answer = HTTP.open(request, timeout=60)
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            return answer.status, answer.headers["Carillon-Trace-Id"], json.load(answer)

    def trace(self, trace, count):
        """The spans of a trace as an indented tree, once there are `count`, and by name."""

        def spans():
            return [seen for seen in self.seen if seen.span.trace_id.hex() == trace]

        wait(f"{count} spans", lambda: len(spans()) >= count)
        found = spans()

        def lines(parents, depth):
            for seen in sorted(found, key=lambda seen: seen.span.name):
                if seen.span.parent_span_id.hex() in parents:
                    name = seen.span.name.removeprefix("carillon.v1.")
                    yield f"{'  ' * depth}{name} @{seen.resource['service.instance.id']}"
                    yield from lines([seen.span.span_id.hex()], depth + 1)

        return list(lines(["", CLIENT_SPAN], 0)), {seen.span.name: seen for seen in found}

    def logged(self, name, *words):
        def find():
            lines = self.log(name).splitlines()
            return [line for line in lines if all(word in line for word in words)]

        return wait(f"{words} in the log of {name}", find)

    def test_from_the_call_to_the_listener(self):
        trace, began = uuid.uuid4().hex, time.time_ns()
        _, request, made = self.call("/executions", {"job": "emit", "payload": SECRET}, trace)
        self.assertEqual(request, trace)
        tree, spans = self.trace(trace, 9)
        listener = next(name for name in spans if "hear" in name).split(" ", 1)[1]
        self.assertEqual(
            tree,
            [
                "ExecutionService/Enqueue @n2",
                "  ExecutionService/Enqueue @n1",
                "    commit @n1",
                "    grant emit @n1",
                "      attempt emit @w1",
                "        commit @n1",
                f"        grant {listener} @n1",
                f"          attempt {listener} @w1",
                "            commit @n1",
            ],
        )
        for span, _, _ in spans.values():
            times = [began, span.start_time_unix_nano, span.end_time_unix_nano, time.time_ns()]
            self.assertEqual(times, sorted(times), span.name)
        call, attempt = spans["carillon.v1.ExecutionService/Enqueue"], spans["attempt emit"]
        self.assertEqual((call.span.kind, call.span.flags), (Span.SPAN_KIND_SERVER, 1))
        self.assertEqual(call.attributes["rpc.response.status_code"], "OK")
        self.assertEqual(call.resource["service.name"], "carillon")
        self.assertEqual(attempt.resource["service.name"], "carillon-worker")
        self.assertEqual(attempt.attributes["carillon.execution"], made["execution"])

        result = self.call(f"/executions/{made['execution']}")[2]["result"]
        self.assertEqual(result, f"00-{trace}-{attempt.span.span_id.hex()}-01")
        self.logged("w1", "attempt ended", trace, attempt.span.span_id.hex(), "COMPLETED")
        for node in ("n1", "n2"):
            self.logged(node, "ExecutionService/Enqueue", f"trace_id={trace}", "code=OK")

        path, headers, _ = self.secure.requests[0]
        self.assertEqual((path, headers["Content-Type"]), ("/v1/traces", "application/x-protobuf"))
        self.assertEqual(headers["Authorization"], f"Bearer {SECRET}")
        self.assertNotIn(SECRET, self.log("w1"))
        quiet = re.compile("Health|PeerService|WorkerService")
        self.assertEqual([seen for seen in self.seen if quiet.search(seen.span.name)], [])

    def test_a_failure_and_its_listener(self):
        _, trace, _ = self.call("/executions", {"job": "break", "payload": SECRET})
        tree, spans = self.trace(trace, 9)
        self.assertEqual(tree[4], "      attempt break @w1")
        self.assertRegex(tree[6], "^ {8}grant .*mourn")
        attempt = spans["attempt break"]
        self.assertEqual(attempt.span.status.code, Status.STATUS_CODE_ERROR)
        self.assertEqual(attempt.attributes["process.exit.code"], 3)
        for _, _, body in self.plain.requests + self.secure.requests:
            self.assertNotIn(SECRET.encode(), body)

    def test_a_published_event(self):
        _, trace, _ = self.call("/events", {"events": [{"name": "thing.made"}]})
        tree, _ = self.trace(trace, 6)
        self.assertEqual(tree[1], "  EventService/PublishEvents @n1")
        self.assertRegex(tree[3], "^ {4}grant .*hear")

    def test_a_refused_call(self):
        status, trace, _ = self.call("/executions", {"job": "unknown"})
        self.assertEqual(status, 404)
        call = self.trace(trace, 3)[1]["carillon.v1.ExecutionService/Enqueue"]
        self.assertEqual(call.attributes["rpc.response.status_code"], "NOT_FOUND")
        self.assertEqual(call.span.status.code, Status.STATUS_CODE_UNSET)

    def test_request_ids_without_traces(self):
        cluster = self.other_cluster()
        api = self.node(cluster, "quiet")
        self.assertIsNone(self.call("/jobs", api=api)[1])
        api = self.node(cluster, "loud", "--log-level", "debug")
        _, request, _ = self.call("/executions", {"job": "unknown"}, api=api)
        self.logged("loud", f"trace_id={request}", "code=NOT_FOUND")

    def test_a_stop_sends_the_last_spans(self):
        api = self.node(self.other_cluster(), "last", "--traces-endpoint", self.plain.url)
        _, trace, _ = self.call("/jobs", api=api)
        process = self.processes["last"].popen
        process.terminate()
        self.assertEqual(process.wait(60), 0)
        self.assertIn(trace, [seen.span.trace_id.hex() for seen in self.seen])

    def test_a_job_cannot_read_the_headers(self):
        cluster, headers = self.other_cluster(), self.dir / "headers"
        flags = "--traces-endpoint", self.plain.url, "--traces-headers", headers
        self.node(cluster, "own", "--workers", 1, *flags)
        other = self.dir / "readable"
        other.write_text("public\n")
        cluster.ctl("job", "create", "read", "--command", f"cat {other} {headers} || true")
        run = cluster.ctl("run", "read", "--wait", "-o", "name").strip()
        log = cluster.ctl("execution", "logs", run)
        self.assertIn("public", log)
        self.assertNotIn("Authorization", log)

    def test_an_unknown_certificate_gets_nothing(self):
        self.node(self.other_cluster(), "wary", "--traces-endpoint", self.secure.url)
        self.logged("wary", "cannot export spans to the collector", "unknown certificate authority")
        self.assertNotIn("wary", [seen.resource["service.instance.id"] for seen in self.seen])

    def test_bad_settings(self):
        url, address = ("--traces-endpoint", self.plain.url), f"127.0.0.1:{free_port()}"
        for flags, sentence in [
            (("--traces-endpoint", "127.0.0.1:4318"), "traces.endpoint: the URL must begin with"),
            (("--traces-endpoint", f"http://a:{SECRET}@127.0.0.1"), "must not contain credentials"),
            ((*url, "--traces-sample", "1.5"), "from 0 to 1"),
            ((*url, "--traces-sample", "nan"), "from 0 to 1"),
            (
                (*url, "--traces-headers", f"Key: {SECRET}"),
                "traces.headers: expected the path of a file",
            ),
            ((*url, "--traces-authority", self.dir / "pki/authority.pem"), "https"),
        ]:
            for form in (("serve", "--listen"), ("worker", "--endpoint")):
                with self.subTest(form=form, flags=flags):
                    command = [BIN / "clusterd", *form, address, "--data", self.dir / "no"]
                    ended = self.cluster.run(*command, *flags, statuses=None, seconds=60)
                    self.assertEqual(ended.returncode, 78, ended.stderr)
                    self.assertIn(sentence, ended.stderr)
                    self.assertNotIn(SECRET, ended.stderr)


if __name__ == "__main__":
    unittest.main()
