import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

from library_case import Case, LibraryCluster, run
from nodes import eventually

import carillon
from carillon import api
from carillon._work import signals
from carillon._work.streams import DirectStream, PublicStream

SLEEPER = """
import asyncio, carillon
worker = carillon.Worker(name="sleeper", capture_output=False)
worker.handler("sleep")(lambda c: print(end="started\\n", flush=True) or asyncio.sleep(c.payload))
worker.run()
"""
POOL = """
import time, carillon
from concurrent.futures import ThreadPoolExecutor
worker = carillon.Worker(drain_time=0, capture_output=False)
@worker.handler("pool")
def pool(context):
    print("started", flush=True)
    ThreadPoolExecutor().submit(time.sleep, context.payload).result()
worker.run()
print("cleanup", flush=True)
"""
SERVER = """
import asyncio, time, carillon
worker = carillon.Worker(drain_time=0, capture_output=False)
@worker.handler("pool")
async def pool(context):
    await asyncio.to_thread(lambda: print("started", flush=True) or time.sleep(context.payload))
async def main():
    await worker.serve()
    print("cleanup", flush=True)
asyncio.run(main())
"""
EXIT_HOOK = """
import atexit, time, carillon
atexit.register(lambda: time.sleep(2) or print("cleanup", flush=True))
worker = carillon.Worker(drain_time=0, capture_output=False)
worker.handler("pool")(lambda context: print("started", flush=True) or time.sleep(context.payload))
worker.run()
"""
FLUSHER = """
import threading, time, carillon
worker = carillon.Worker(drain_time=0, capture_output=False)
worker.handler("pool")(lambda context: print("started", flush=True) or time.sleep(context.payload))
worker.run()
threading.Thread(target=lambda: time.sleep(3) or print("cleanup", flush=True)).start()
"""
FORKER = """
import os, time
from carillon._work import signals
with signals.handled(print, 15):
    child = os.fork() or time.sleep(5) or os._exit(0)
    os.kill(child, 15)
    print(os.wait()[1])
"""


class FaultCase(Case):
    def freeze(self, *nodes):
        def send(number=signal.SIGCONT):
            for node in nodes:
                self.cluster.nodes[node].send_signal(number)

        self.addCleanup(send)
        send(signal.SIGSTOP)
        return send

    def outlast(self, job, fault):
        """Each execution is created and run once, and a running attempt keeps its lease."""
        seen, release = [], threading.Event()
        handlers = {
            job: lambda c: seen.append(c.payload) or c.log(c.payload),
            "long": lambda c: release.wait(60),
        }
        self.work(handlers, endpoints=self.cluster.leader_first())
        self.client.ensure_job(job)
        long, leader = self.begin("long"), self.cluster.leader()

        def one(n):
            if n == 60:
                fault(leader)
            return self.client.enqueue(job, n)

        with ThreadPoolExecutor(8) as pool:
            logs = [ended.logs for ended in pool.map(self.ended, list(pool.map(one, range(200))))]
        release.set()
        self.assertEqual(logs, [f"{n}\n" for n in range(200)])
        self.assertEqual(sorted(seen), list(range(200)))
        self.assertEqual(
            [one.outcome for one in self.ended(long).attempts], [api.Attempt.COMPLETED]
        )


class Silence(FaultCase):
    def test_the_leader_goes_silent(self):
        self.outlast("silent", self.freeze)


class Faults(FaultCase):
    @mock.patch.object(PublicStream, "read", None)
    def test_the_leader_dies(self):
        self.addCleanup(self.cluster.start)
        self.outlast("killed", lambda node: self.cluster.nodes[node].kill())

    def test_the_leader_dies_under_public_streams(self):
        self.addCleanup(self.cluster.start)
        with mock.patch.object(DirectStream, "_open", side_effect=AttributeError) as opening:
            self.outlast("public", lambda node: self.cluster.nodes[node].kill())
        opening.assert_called_once()

    def test_leases_end_without_contact(self):
        self.cluster.ctl("settings", "set", "session_ttl=2s")
        self.addCleanup(self.cluster.ctl, "settings", "reset", "session_ttl")
        contexts = []
        self.work({"cut": lambda c: contexts.append(c) or len(contexts) > 1 or c.signal.wait(60)})
        id = self.begin("cut")
        eventually("its start", lambda: contexts)
        thaw = self.freeze("n1", "n2", "n3")
        self.assertTrue(contexts[0].signal.wait(6))
        thaw()
        ended = self.ended(id)
        self.assertIn(ended.attempts[0].outcome, [api.Attempt.INTERRUPTED, api.Attempt.LOST])
        self.assertEqual(ended.result, b"true")

    def test_signals_drain(self):
        short, long = self.begin("sleep", 1), self.begin("sleep", 600)
        worker = self.spawn(sys.executable, "-c", SLEEPER, stdout=subprocess.PIPE)
        self.assertEqual(worker.stdout.read(16), "started\n" * 2)
        worker.terminate()
        self.client.result(short, 20)
        late = self.begin("sleep", 0)
        worker.send_signal(signal.SIGINT)
        self.assertEqual(worker.wait(20), 0)
        self.assertEqual(self.client.execution(long).attempts[0].reason, "DRAIN")
        self.assertFalse(self.client.execution(late).attempts)
        self.assertNotIn("sleeper", self.cluster.ctl("worker", "list"))

    def test_the_threads_of_an_abandoned_handler_do_not_outlive_a_signal(self):
        for program in POOL, SERVER, EXIT_HOOK, FLUSHER:
            with self.subTest(program):
                id = self.begin("pool", 600)
                worker = self.spawn(sys.executable, "-c", program, stdout=subprocess.PIPE)
                self.assertEqual(worker.stdout.readline(), "started\n")
                worker.terminate()
                self.assertEqual(worker.wait(30), 0)
                self.assertEqual(worker.stdout.read(), "cleanup\n")
                self.client.cancel(id)

    def test_a_forwarded_signal_is_not_a_second_signal(self):
        repeats = []
        with signals.handled(repeats.append, 15), mock.patch.object(signals, "time") as clock:
            for now in 5, 5.1, 6:
                clock.monotonic.return_value = now
                signal.raise_signal(15)
        self.assertEqual(repeats, [False, False, True])

    def test_work_that_could_not_notice_an_interruption_is_not_repeated(self):
        worker, meeting = carillon.Worker(self.cluster.addresses), threading.Barrier(2, timeout=60)

        @worker.handler("overrun")
        def overrun(context):
            meeting.wait()
            if context.payload == "aware":
                worker.stop(0)
                context.signal.wait(60)
            meeting.wait()

        ids = [self.begin("overrun", kind, kill_grace=60) for kind in ("unaware", "aware")]
        worker.run()
        outcomes = [self.client.execution(id).attempts[0].outcome for id in ids]
        self.assertEqual(outcomes, [api.Attempt.COMPLETED, api.Attempt.INTERRUPTED])

    def test_sigterm_ends_a_forked_process(self):
        self.assertEqual(run(sys.executable, "-c", FORKER), "15\n")

    def test_an_absent_cluster_with_tls_and_tokens(self):
        cluster = self.cluster = self.enterContext(LibraryCluster(tls=True))
        pki, file = cluster.directory / "pki", self.folder / "token"
        tls = {"authority": cluster.authority}
        cluster.ctl(
            "cert", "init", pki, *(f"--node=n{n}=127.0.0.1" for n in "123"), "--client", "ci"
        )
        file.touch()
        with self.assertLogs("carillon", "WARNING") as logs:
            self.work({"safe": lambda c: c.secret("s")[0]}, token_file=file, **tls)
            eventually("a warning", lambda: "waiting for the cluster" in str(logs.output))
            cluster.start()
            eventually("contact", lambda: "is connected" in str(logs.output))
        cluster.ctl("secret", "set", "s", stdin="value")
        file.write_text(cluster.ctl("access", "grant", "w", "worker", "-o", "name"))
        cluster.ctl("access", "grant", "ci", "admin", "--certificate", pki / "ci")
        cluster.ctl("access", "enable")
        own = {"certificate": pki / "ci/certificate.pem", "key": pki / "ci/key.pem"}
        with carillon.Client(cluster.addresses, **tls, **own) as self.client:
            self.assertEqual(
                self.client.result(self.begin("safe", secrets=[{"name": "s"}]), 40), "v"
            )
        stranger = carillon.Worker(cluster.addresses, token="cl_wrong", **tls)
        stranger.handler("safe")(print)
        with self.assertRaises(carillon.Error) as caught:
            stranger.run()
        self.assertEqual(caught.exception.code.name, "UNAUTHENTICATED")
