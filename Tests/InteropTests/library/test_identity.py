"""Every client stays with its cluster, wherever the addresses that it learns may lead."""

import asyncio
import contextlib
import logging
import re
import socket
import sys
import threading
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from unittest import mock

import grpc
from nodes import HOST, LOCAL_CONFIG, ROOT, Cluster, eventually, free_port

import carillon
from carillon import api
from carillon._connection import channel_with_decoy
from carillon._members import IDENTIFY, Members
from carillon._work.keep_alive import KeepAlive

FLAGS = "--config", LOCAL_CONFIG, "--workers", 0
PYTHON = "import carillon; w = carillon.Worker(); w.handler('python')(lambda c: 1); w.run()"
NODE = f"new (require('{ROOT}/proto/node').Worker)({{ handlers: {{ node: () => 1 }} }}).run()"
GET_ENDPOINTS = api.ClusterService.GetEndpoints


class Rules(unittest.TestCase):
    def test_the_cases_that_all_languages_share(self):
        head, *cases = (Path(__file__).parent / "addresses.txt").read_text().split("\ncase ")
        ids = dict(re.findall(r"(?m)^id (\S+) (\S+)$", head))
        for name, *lines in (case.strip().splitlines() for case in cases):
            with self.subTest(name):
                self.run_case(lines, ids)

    def run_case(self, lines, ids):
        warnings = []
        members = Members(["given:1"], warnings.append)
        for line in lines:
            verb, *words = line.split()
            hosts = [f"{word}:1" for word in words]
            if verb in ("healthy", "unhealthy"):
                fields = {"cluster": ids[words[1]], "healthy": verb == "healthy"}
                members.answered(hosts[0], api.Endpoints(addresses=hosts[2:], **fields))
            elif verb in ("proves", "rejects"):
                self.assertEqual(members.identify(hosts[0], ids[words[1]]), verb == "proves", line)
            elif verb in ("fails", "refuses"):
                members.failed(hosts[0], grpc.StatusCode[words[1]], verb == "refuses")
            elif verb == "logs":
                matches = [" ".join(words) in one for one in warnings]
                self.assertEqual(matches, [True] if words else [], line)
                warnings.clear()
            else:
                actual = {"usable": members.usable(), "learned": list(members.states)[1:]}
                self.assertEqual(actual[verb], hosts, line)


class Forward:
    """A port that leads to another one, as through a tunnel or NAT."""

    def __init__(self, target=0):
        self.target, self._sockets = target, []
        self.on_accept = lambda: None
        self._listener = socket.create_server((HOST, free_port()))
        self.address = f"{HOST}:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def _accept(self):
        with contextlib.suppress(OSError):
            while near := self._listener.accept()[0]:
                self.on_accept()
                far = socket.socket()
                self._sockets += [near, far]
                far.connect_ex((HOST, self.target))
                for pair in (near, far), (far, near):
                    threading.Thread(target=self._copy, args=pair, daemon=True).start()

    def _copy(self, source, sink):
        with contextlib.suppress(OSError), sink:
            with contextlib.suppress(OSError):
                while data := source.recv(65536):
                    sink.sendall(data)
            sink.shutdown(socket.SHUT_RDWR)

    def lead_to(self, target):
        """Ends the open connections, and sends the next ones to `target`."""
        self.target, old, self._sockets = target, self._sockets, []
        for one in old:
            with contextlib.suppress(OSError):
                one.shutdown(socket.SHUT_RDWR)

    def close(self):
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()
        self.lead_to(0)


class Stranger(grpc.GenericRpcHandler):
    """A server that implements no method, and records each call's path and token."""

    def __init__(self):
        self.calls, self.port = [], free_port()
        self.server = grpc.server(ThreadPoolExecutor(2), handlers=[self])
        self.server.add_insecure_port(f"{HOST}:{self.port}")
        self.server.start()

    def service(self, call):
        self.calls.append((call.method, dict(call.invocation_metadata).get("authorization")))


class LearnedAddress(unittest.TestCase):
    """The clients are configured with the address `given`, and learn the address `learned`."""

    def setUp(self):
        self.own = self.enterContext(Cluster(1, *FLAGS))
        self.node = self.own.nodes["n1"]
        self.given, self.learned = Forward(self.node.port), Forward(self.node.port)
        self.addCleanup(self.given.close)
        self.addCleanup(self.learned.close)
        self.node.arguments += ["--advertise", self.learned.address]
        self.own.start()
        self.token = self.own.ctl("access", "grant", "boss", "admin", "-o", "name").strip()
        self.client = self.enterContext(carillon.Client(self.node.address, token=self.token))
        for job, fields in ("swift", {"command": "true"}), ("python", {}), ("node", {}):
            self.client.ensure_job(job, **fields)


class RealClusters(LearnedAddress):
    def start_workers(self):
        """Returns once all workers have proved the learned address, and work through it."""
        variables = {"CARILLON_ENDPOINTS": self.given.address, "CARILLON_TOKEN": self.token}
        commands = {
            "swift": (self.own.programs / "clusterd", "worker", "--name", "w", "--data", "w"),
            "python": (sys.executable, "-c", PYTHON),
            "node": ("node", "-e", NODE),
        }
        self.workers = [
            self.own.spawn(name, *command, environment=variables)
            for name, command in commands.items()
        ]
        self.all_work()
        self.given.lead_to(0)
        self.all_work()

    def all_work(self):
        for id in [self.client.enqueue(worker.name) for worker in self.workers]:
            self.client.result(id, 60)

    def all_log(self, text):
        for worker in self.workers:
            worker.wait_for(f"the address {self.learned.address} {text}", 60)

    def ctl(self, *arguments, **options):
        endpoint = "--endpoint", self.node.address
        return self.own.ctl(*arguments, *endpoint, token=self.token, **options)

    def test_no_call_reaches_another_cluster_and_a_recovered_one_is_followed(self):
        other = self.enterContext(Cluster(1, *FLAGS)).start()
        self.start_workers()
        self.learned.lead_to(other.nodes["n1"].port)
        self.all_log("is ignored, because it belongs to cluster")
        (self.own.directory / "job.yaml").write_text("name: purge\ncommand: 'true'\n")
        self.ctl("job", "apply", "-f", "job.yaml")
        self.ctl("job", "get", "purge")
        for kind in "job", "worker":
            self.assertEqual(other.ctl(kind, "list", "-o", "name"), "")

        self.node.kill()
        self.own.ctl("recover", "--data", self.node.data, "--yes")
        self.own.start().ctl("release", "--yes")
        self.learned.lead_to(self.node.port)
        self.all_log("now leads to cluster")
        self.all_work()

    def test_the_proof_needs_no_token_and_a_stranger_gets_none(self):
        self.ctl("access", "enable")
        with grpc.insecure_channel(self.node.address) as channel:
            call = channel.unary_unary(GET_ENDPOINTS.path, None, api.Endpoints.FromString)
            cluster = self.client.call(GET_ENDPOINTS, GET_ENDPOINTS.request()).cluster
            self.assertEqual(call(b"", 30, IDENTIFY), api.Endpoints(cluster=cluster))
        stranger = Stranger()
        self.addCleanup(stranger.server.stop, 0)
        self.start_workers()
        caller = self.enterContext(carillon.Client(self.given.address, token=self.token))
        self.given.lead_to(self.node.port)
        caller.enqueue("swift")
        members = caller._nodes.members
        eventually("the proof", lambda: members.states.get(self.learned.address) == "healthy")
        self.given.lead_to(0)
        caller.enqueue("swift")
        keep_alive = KeepAlive(caller._nodes)
        self.addCleanup(keep_alive.close)

        def renew():
            """Sends a renewal on a connection of its own, and returns the last call that it made."""
            keep_alive.send(self.learned.address, api.KeepAliveRequest())
            while call := keep_alive._call:
                last = call.exception(30) or call
                keep_alive.take_response()
            return last

        self.assertIn("session", renew().details())

        self.learned.lead_to(stranger.port)
        with self.assertLogs("carillon") as logs:
            self.assertRaises(carillon.Unavailable, caller.enqueue, "swift", call_timeout=1)
            eventually("the warning", lambda: "cannot prove" in str(logs.output))
        self.all_log("is ignored, because it cannot prove")
        for _ in range(2):
            renew()
        self.assertEqual(set(stranger.calls), {(GET_ENDPOINTS.path, None)})


def is_ready(channel):
    with contextlib.suppress(ValueError):  # The channel is closed.
        state = channel._channel.check_connectivity_state(False)
        return state == grpc.ChannelConnectivity.READY.value[0]


class Takeover(LearnedAddress):
    """A stranger takes over the learned address after the check of a connection, and before its call."""

    def setUp(self):
        super().setUp()
        self.stranger = Stranger()
        self.addCleanup(self.stranger.server.stop, 0)
        # On a busy machine, the takeover may take longer than a guard normally lives.
        self.enterContext(mock.patch("carillon._connection._GUARD_SECONDS", 30))
        self.enterContext(mock.patch.object(logging.getLogger("carillon"), "disabled", True))
        self.has_happened = threading.Event()

    def use_learned_address(self, nodes):
        nodes.channel(self.given.address)
        eventually("the proof", lambda: nodes.members.states.get(self.learned.address) == "healthy")
        self.given.lead_to(0)
        eventually("the move", lambda: nodes.preferred == self.learned.address)

    def take_over(self, nodes, thread=None, on_close=None):
        """Arranges the takeover for when `thread` reads the token, which it does just after the check."""
        connect, metadata, channels = nodes.connect, nodes.metadata, []
        thread = thread or threading.current_thread().name

        def recording_connect(address):
            channel = connect(address)
            if address == self.learned.address and threading.current_thread().name == thread:
                channels.append(channel)
                if on_close:
                    close = channel.close
                    channel.close = lambda: on_close(close)
            return channel

        def late_metadata(channel):
            if threading.current_thread().name == thread and any(map(is_ready, channels)):
                nodes.metadata = metadata
                self.learned.lead_to(self.stranger.port)
                eventually("the end of the connection", lambda: not any(map(is_ready, channels)))
                if not on_close:
                    # Waits for the guard, so that it does not race with the call.
                    for guard in threading.enumerate():
                        if guard.name == "carillon_guard" and guard._channel in channels:
                            guard.join(30)
                self.has_happened.set()
            return metadata(channel)

        nodes.connect, nodes.metadata = recording_connect, late_metadata

    def caller(self, kind=carillon.Client, **options):
        client = kind(self.given.address, token=self.token)
        self.addCleanup(client._nodes.close)
        self.use_learned_address(client._nodes)
        self.take_over(client._nodes, **options)
        return client

    def assert_only_proofs_arrive(self):
        self.assertTrue(self.has_happened.wait(30))
        eventually("a call at the stranger", lambda: self.stranger.calls)
        self.assertEqual(set(self.stranger.calls), {(GET_ENDPOINTS.path, None)})

    def test_a_call_is_not_sent(self):
        self.assertRaises(carillon.Unavailable, self.caller().enqueue, "swift", call_timeout=1)
        self.assert_only_proofs_arrive()

    def test_an_asynchronous_call_is_not_sent(self):
        call = self.caller(carillon.AsyncClient).enqueue("swift", call_timeout=1)
        self.assertRaises(carillon.Unavailable, asyncio.run, call)
        self.assert_only_proofs_arrive()

    def test_a_call_is_not_sent_if_the_guard_is_slower_than_a_handshake(self):
        client = self.caller(on_close=lambda close: (time.sleep(0.3), close()))
        self.assertRaises(carillon.Unavailable, client.enqueue, "swift", call_timeout=1)
        self.assert_only_proofs_arrive()

    def test_a_channel_with_a_decoy_reaches_an_address_or_localhost(self):
        for host in HOST, "localhost":
            with channel_with_decoy(f"{host}:{self.node.port}", []) as channel:
                self.assertTrue(channel.unary_unary(GET_ENDPOINTS.path)(b"", 30, IDENTIFY))

    def remove_decoy(self):
        """Leaves only the guard, as on a channel with TLS."""
        self.enterContext(mock.patch("carillon._nodes.channel_with_decoy", grpc.insecure_channel))

    def test_a_call_that_waits_for_the_new_connection_is_cancelled(self):
        self.remove_decoy()
        is_connecting, is_closed = threading.Event(), threading.Event()

        def close_during_handshake(close):
            is_connecting.wait(30)
            close()
            is_closed.set()

        def hold_handshake():
            if self.has_happened.is_set():
                is_connecting.set()
                is_closed.wait(1.5)

        client = self.caller(on_close=close_during_handshake)
        client._nodes._watch.stop()  # Only the call may connect.
        self.learned.on_accept = hold_handshake
        self.assertRaises(carillon.Unavailable, client.enqueue, "swift", call_timeout=3)
        self.assert_only_proofs_arrive()

    def test_the_response_is_ignored_if_the_channel_closes_too_late(self):
        self.remove_decoy()
        has_returned = threading.Event()
        self.addCleanup(has_returned.set)
        client = self.caller(on_close=lambda close: (has_returned.wait(30), close()))
        self.assertRaises(carillon.Unavailable, client.enqueue, "swift", call_timeout=2)
        self.assertEqual(len([path for path, token in self.stranger.calls if token]), 1)

    def test_a_renewal_is_not_sent(self):
        keep_alive = KeepAlive(self.caller()._nodes)
        self.addCleanup(keep_alive.close)
        keep_alive.send(self.learned.address, api.KeepAliveRequest())
        while call := keep_alive._call:
            call.exception(30)
            keep_alive.take_response()
        self.assert_only_proofs_arrive()

    def test_a_stream_is_not_opened_and_the_worker_continues(self):
        worker = carillon.Worker(self.given.address, token=self.token)
        worker.handler("python")(lambda context: 1)
        self.use_learned_address(worker._nodes)
        self.take_over(worker._nodes, "carillon_connect")
        thread = threading.Thread(target=worker.run)
        thread.start()
        self.addCleanup(thread.join)
        self.addCleanup(worker.stop)
        self.assert_only_proofs_arrive()
        self.given.lead_to(self.node.port)
        self.assertEqual(self.client.result(self.client.enqueue("python"), 60), 1)

    def test_a_fetch_is_not_sent_and_the_consumer_continues(self):
        self.client.apply_consumer("reader", ["greeting"])
        client = self.caller(thread="carillon_reader")
        deliveries = client.consume("reader", idle_timeout=60)
        with contextlib.closing(deliveries), ThreadPoolExecutor(1) as pool:
            delivery = pool.submit(next, deliveries)
            self.assert_only_proofs_arrive()
            self.given.lead_to(self.node.port)
            self.client.publish("greeting", "hello")
            self.assertEqual(delivery.result(60).event.payload, "hello")

    def test_the_members_are_not_requested(self):
        client = self.enterContext(carillon.Client(self.given.address, token=self.token))
        self.take_over(client._nodes, "carillon_members")
        client._nodes.channel(self.given.address)
        self.assert_only_proofs_arrive()


class OldMajority(unittest.TestCase):
    def test_it_stops_when_it_meets_its_successor_at_any_members_address(self):
        cluster = self.enterContext(Cluster(3, "--workers", 0)).start()
        *old, kept = cluster.nodes.values()
        for node in cluster.nodes.values():
            node.kill()
        cluster.ctl("recover", "--data", kept.data, "--yes")
        kept.arguments = ["--workers", 0]
        kept.start().wait_for_ports()
        cluster.ctl("member", "list", "--wait-voters", 1, "--endpoint", kept.address)
        for node in old:
            node.start()
        for node in old:
            status, output = node.wait()
            self.assertEqual(status, 65)
            self.assertIn("its successor", output)
