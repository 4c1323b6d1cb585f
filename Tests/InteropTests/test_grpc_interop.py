"""gRPC's standard interoperability cases: stock grpcio against the program grpc-interop."""

import importlib
import queue
import select
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from pathlib import Path

import grpc
from nodes import BIN

REQUEST_SIZES = [27182, 8, 1828, 45904]
RESPONSE_SIZES = [31415, 9, 2653, 58979]
GZIP = grpc.Compression.Gzip


def zeros(size):
    return {"body": bytes(size)}


class CountingRelay:
    """Passes one connection on. grpcio does not tell whether a response was compressed; its size does."""

    def __init__(self, port):
        self.received = 0
        listener = socket.create_server(("127.0.0.1", 0))
        self.port = listener.getsockname()[1]
        threading.Thread(target=self.relay, args=(listener, port), daemon=True).start()

    def relay(self, listener, port):
        with listener, listener.accept()[0] as client:
            with socket.create_connection(("127.0.0.1", port)) as server:
                while True:
                    source = select.select([client, server], [], [])[0][0]
                    if not (data := source.recv(65536)):
                        return
                    if source is server:
                        self.received += len(data)
                    (client if source is server else server).sendall(data)


class Interop(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.TemporaryDirectory() as out:
            subprocess.run(
                [sys.executable, "-m", "grpc_tools.protoc", "-I.", "testing.proto"]
                + [f"--python_out={out}", f"--grpc_python_out={out}"],
                cwd=Path(__file__).parent.parent / "3-IO/GRPCInterop",
                check=True,
            )
            sys.path.append(out)
            cls.pb = importlib.import_module("testing_pb2")
            cls.Stub = importlib.import_module("testing_pb2_grpc").TestServiceStub
            sys.path.remove(out)
        program = BIN / "grpc-interop"
        server = subprocess.Popen([program], stdout=subprocess.PIPE, text=True)
        cls.addClassCleanup(server.communicate)
        cls.addClassCleanup(server.kill)
        cls.port = int(server.stdout.readline().split(":")[1])

    def setUp(self):
        self.connect(self.port)
        self.requests = queue.Queue()
        self.addCleanup(self.requests.put, None)

    def connect(self, port):
        self.channel = grpc.insecure_channel(
            f"127.0.0.1:{port}", [("grpc.use_local_subchannel_pool", 1)]
        )
        self.addCleanup(self.channel.close)
        # Closing the channel ends a call that hangs.
        watchdog = threading.Timer(60, self.channel.close)
        watchdog.start()
        self.addCleanup(watchdog.cancel)
        self.stub = self.Stub(self.channel)

    def large(self, **fields):
        return self.pb.UnaryRequest(response_size=314159, payload=zeros(271828), **fields)

    def wanting(self, *sizes, **fields):
        return self.pb.StreamRequest(response_parameters=[{"size": n} for n in sizes], **fields)

    def assert_sizes(self, responses, sizes):
        self.assertTrue([r.payload.body for r in responses] == [bytes(n) for n in sizes])

    def assert_ends(self, call, code):
        self.assertEqual(call.code().name, code)
        self.test_empty_unary()

    def test_empty_unary(self):
        self.assertEqual(self.stub.EmptyCall(self.pb.Empty()).ByteSize(), 0)

    def test_large_unary(self):
        self.assert_sizes([self.stub.UnaryCall(self.large())], [314159])

    def test_concurrent_large_unary(self):
        calls = [self.stub.UnaryCall.future(self.large()) for _ in range(100)]
        self.assert_sizes([call.result() for call in calls], [314159] * 100)

    def test_client_compressed_unary(self):
        request = self.large(expect_compressed={"value": True})
        self.assert_ends(self.stub.UnaryCall.future(request), "INVALID_ARGUMENT")
        self.assert_sizes([self.stub.UnaryCall(request, compression=GZIP)], [314159])

    def test_server_compressed_unary(self):
        relay = CountingRelay(self.port)
        self.connect(relay.port)
        for compressed in (True, False):
            response = self.stub.UnaryCall(self.large(response_compressed={"value": compressed}))
            self.assert_sizes([response], [314159])
            self.assertEqual(relay.received < 314159, compressed)

    def test_client_streaming(self):
        uploads = (self.pb.Upload(payload=zeros(n)) for n in REQUEST_SIZES)
        self.assertEqual(self.stub.StreamingInputCall(uploads).aggregated_payload_size, 74922)

    def test_client_compressed_streaming(self):
        # grpcio compresses both, because it has no switch for one request.
        uploads = [
            self.pb.Upload(payload=zeros(27182), expect_compressed={"value": True}),
            self.pb.Upload(payload=zeros(45904)),
        ]
        self.assert_ends(self.stub.StreamingInputCall.future(iter(uploads)), "INVALID_ARGUMENT")
        total = self.stub.StreamingInputCall(iter(uploads), compression=GZIP)
        self.assertEqual(total.aggregated_payload_size, 73086)

    def test_server_streaming(self):
        self.assert_sizes(
            self.stub.StreamingOutputCall(self.wanting(*RESPONSE_SIZES)), RESPONSE_SIZES
        )

    def test_server_compressed_streaming(self):
        relay = CountingRelay(self.port)
        self.connect(relay.port)
        request = self.wanting(31415, 92653)
        request.response_parameters[0].compressed.value = True
        self.assert_sizes(self.stub.StreamingOutputCall(request), [31415, 92653])
        self.assertIn(relay.received, range(92653, 95000))

    def test_ping_pong(self):
        call = self.stub.FullDuplexCall(iter(self.requests.get, None))
        for sent, wanted in zip(REQUEST_SIZES, RESPONSE_SIZES):
            self.requests.put(self.wanting(wanted, payload=zeros(sent)))
            self.assert_sizes([next(call)], [wanted])
        self.requests.put(None)
        self.assertEqual(list(call), [])

    def test_half_duplex_with_an_interval_and_more_than_the_buffers_hold(self):
        requests = [self.wanting(1 << 20) for _ in range(20)]
        requests[1].response_parameters[0].interval_us = 300_000
        start = time.monotonic()
        self.assert_sizes(self.stub.HalfDuplexCall(iter(requests)), [1 << 20] * 20)
        self.assertGreater(time.monotonic() - start, 0.3)

    def test_empty_stream(self):
        self.assertEqual(list(self.stub.FullDuplexCall(iter([]))), [])

    def test_custom_metadata(self):
        initial = ("x-grpc-test-echo-initial", "test_initial_metadata_value")
        trailing = ("x-grpc-test-echo-trailing-bin", b"\xab\xab\xab")
        _, unary = self.stub.UnaryCall.with_call(self.large(), metadata=[initial, trailing])
        stream = self.stub.FullDuplexCall(
            iter([self.wanting(314159)]), metadata=[initial, trailing]
        )
        self.assert_sizes(stream, [314159])
        for call in (unary, stream):
            self.assertIn(initial, call.initial_metadata())
            self.assertIn(trailing, call.trailing_metadata())

    def test_status_code_and_message(self, message="test status message"):
        status = {"code": 2, "message": message}
        for call in (
            self.stub.UnaryCall.future(self.pb.UnaryRequest(response_status=status)),
            self.stub.FullDuplexCall(iter([self.wanting(response_status=status)])),
        ):
            self.assert_ends(call, "UNKNOWN")
            self.assertEqual(call.details(), message)

    def test_special_status_message(self):
        self.test_status_code_and_message(
            "\t\ntest with whitespace\r\nand Unicode BMP ☺ and non-BMP 😈\t\n"
        )

    def test_unimplemented_method(self):
        self.assert_ends(self.stub.UnimplementedCall.future(self.pb.Empty()), "UNIMPLEMENTED")

    def test_unimplemented_service(self):
        method = self.channel.unary_unary("/grpc.testing.UnimplementedService/UnimplementedCall")
        self.assert_ends(method.future(b""), "UNIMPLEMENTED")

    def test_cancel_after_begin(self):
        call = self.stub.StreamingInputCall.future(iter(self.requests.get, None))
        call.cancel()
        self.assert_ends(call, "CANCELLED")

    def test_cancel_after_first_response(self):
        call = self.stub.FullDuplexCall(iter(self.requests.get, None))
        self.requests.put(self.wanting(31415, payload=zeros(27182)))
        self.assert_sizes([next(call)], [31415])
        call.cancel()
        self.assert_ends(call, "CANCELLED")

    def test_timeout_on_sleeping_server(self):
        self.test_empty_unary()
        call = self.stub.FullDuplexCall(iter(self.requests.get, None), timeout=0.001)
        self.requests.put(self.wanting(payload=zeros(27182)))
        self.assert_ends(call, "DEADLINE_EXCEEDED")

    def test_impossible_sizes_are_refused(self):
        for size in (-1, 2**31 - 1):
            self.assert_ends(self.stub.StreamingOutputCall(self.wanting(size)), "INVALID_ARGUMENT")
