"""An attempt is over when the function's work is over, and what is not work does not delay it."""

import threading
import time
from concurrent.futures import ThreadPoolExecutor
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from json import dumps

from modules import Case, NodeCase, manifest, write

NODE = """
import { exec, spawn } from "node:child_process";
import { pbkdf2 } from "node:crypto";
import http from "node:http";
import net from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
const mark = () => console.log("MARK"), boom = () => { throw new Error("boom"); };
const later = async (action) => { await sleep(200); action(); };
const ask = (socket, done) => socket.once("data", done).write("GET / HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n");
const forever = async () => { for (;;) await sleep(50); };
%s
export default async function (c) { const { url, port } = c.payload; %s; return 1; }
"""
PYTHON = """
import asyncio, subprocess, threading, time
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor, wait
def mark(): print("MARK", flush=True)
def boom(): raise ValueError("boom")
def later(action): time.sleep(0.2); action()
async def soon(action): await asyncio.sleep(0.2); action()
def start(*args, **options):
    thread = threading.Thread(target=args[0], args=args[1:], **options)
    thread.start()
    return thread
pool = ThreadPoolExecutor(2)
%s
%s f(c):
    %s
    return 1
"""
DONE, FAILS, IGNORED, CUT = "is finished", "fails the attempt", "is ignored", "is cut off"
KILLED = "is killed"
NEVER = "coroutine 'soon' was never awaited, so it has not run: await it"
# The language, the outcome, the function's body, and optionally the top level of its file.
CASES = [
    ("js", DONE, "[1].forEach(async () => later(mark))"),
    ("js", DONE, "fetch(url).then((r) => r.text()).then(mark)"),
    ("js", DONE, "http.get(url, (r) => r.resume().on('end', mark))"),
    ("js", DONE, "exec('sleep 0.2', () => exec('true', mark))"),
    ("js", DONE, "setTimeout(mark, 200)"),
    ("js", DONE, "promisify(pbkdf2)('a', 'b', 3e5, 32, 'sha256').then(mark)", "setInterval(() => {}, 1e6)"),
    ("js", DONE, "Promise.race([1, sleep(6e4)]); later(() => later(mark))"),
    ("js", DONE, "ask(net.connect(port, '127.0.0.1'), mark)"),
    ("js", FAILS, "const s = net.connect(port, '127.0.0.1'); await sleep(1100); new Promise((_, no) => ask(s, () => no(Error('boom'))))"),
    ("js", IGNORED, "await Promise.race([sleep(1), (async () => { await sleep(3000); mark(); })()])"),
    ("js", FAILS, "later(boom)"),
    ("js", FAILS, "setImmediate(() => setImmediate(() => setImmediate(boom)))"),
    ("js", FAILS, "Promise.resolve().then(() => setTimeout(boom, 100))"),
    ("js", FAILS, "setTimeout(boom, 200)"),
    ("js", IGNORED, "later(boom).catch(() => {})"),
    ("js", IGNORED, "net.connect(port, '127.0.0.1'); setInterval(() => {}, 100)"),
    ("js", IGNORED, "await (await fetch(url)).text(); await fetch(url)"),
    ("js", IGNORED, "await Promise.race([1, sleep(8e3).then(boom), new Promise((r) => setTimeout(r, 1500)).then(mark)])"),
    ("js", IGNORED, "setTimeout(boom, 5000); setTimeout(mark, 500).unref()"),
    ("js", IGNORED, "const poll = () => setTimeout(poll, 50); poll()"),
    ("js", IGNORED, "new Promise(() => {}).then(mark)"),
    ("js", IGNORED, "spawn('sleep', ['30'], { stdio: 'ignore', detached: true }).unref()"),
    ("js", KILLED, "spawn('sleep', ['30'], { stdio: 'ignore' }).unref()"),
    ("def", KILLED, "subprocess.run('sleep 30 &', shell=True)"),
    ("def", IGNORED, "subprocess.Popen(['sleep', '30'], start_new_session=True)"),
    ("def", IGNORED, "idle.submit(int).result()", "idle = ProcessPoolExecutor(1)"),
    ("js", IGNORED, "await sleep(120)", "forever()"),
    ("js", IGNORED, "later(mark)", "export const maxUnawaitedSeconds = 0"),
    ("js", CUT, "forever()", "export const maxUnawaitedSeconds = 0.3"),
    ("js", CUT, "sleep(6e4).then(mark)"),
    ("def", DONE, "pool.submit(later, mark)"),
    ("def", DONE, "pool.submit(later, lambda: start(later, mark))"),
    ("def", DONE, "ProcessPoolExecutor(1).submit(later, mark)"),
    ("def", DONE, "start(later, mark)"),
    ("def", DONE, "subprocess.Popen('sleep 0.2; echo MARK', shell=True)"),
    ("async def", DONE, "asyncio.create_task(soon(mark))"),
    ("async def", DONE, "pool.submit(later, mark)"),
    ("def", FAILS, "pool.submit(later, boom)"),
    ("def", FAILS, "pool.submit(boom); time.sleep(0.1)"),
    ("def", FAILS, "start(boom); time.sleep(0.1)"),
    ("async def", FAILS, "asyncio.create_task(soon(boom))"),
    ("async def", FAILS, "asyncio.create_task(soon(boom)); await asyncio.sleep(0.4)"),
    ("async def", FAILS, "asyncio.gather(soon(boom))"),
    ("async def", FAILS, "asyncio.get_running_loop().run_in_executor(None, boom)"),
    ("async def", NEVER, "soon(mark)"),
    ("def", NEVER, "soon(mark)"),
    ("async def", IGNORED, "await next(iter(asyncio.as_completed([asyncio.sleep(0), soon(boom)])))"),
    ("def", IGNORED, "pool.submit(int).result()"),
    ("def", IGNORED, "pool.submit(boom).exception(); wait([pool.submit(boom)]); start(boom).join()"),
    ("def", IGNORED, "with pool: pool.submit(later, boom)"),
    ("def", IGNORED, "pool.submit(later, boom).add_done_callback(print)"),
    ("def", IGNORED, "wait([pool.submit(time.sleep, 30)], 0.1); start(time.sleep, 30, daemon=True)"),
    ("def", IGNORED, "threading.Timer(5, boom).start()"),
    ("def", IGNORED, "pass", "start(time.sleep, 30)"),
    ("def", IGNORED, "start(later, mark)", "MAX_UNAWAITED_SECONDS = 0"),
    ("async def", IGNORED, "await asyncio.gather(soon(boom), return_exceptions=True)"),
    ("async def", IGNORED, "await asyncio.wait([asyncio.create_task(one) for one in (soon(boom), asyncio.sleep(30))], timeout=0.4)"),
    ("def", CUT, "start(time.sleep, 30)", "MAX_UNAWAITED_SECONDS = 0.3"),
    ("async def", CUT, "asyncio.create_task(asyncio.sleep(30))", "MAX_UNAWAITED_SECONDS = 0.3"),
]  # fmt: skip


def source(kind, body, top=""):
    if kind == "js":
        return "a.mjs", {"a.mjs": NODE % (top, body)}
    return "a.py#f", {"a.py": PYTHON % (top, kind, body)}


def outcome(end):
    if end["state"] == "COMPLETED":
        return DONE if "MARK" in end["log"] else IGNORED
    if "has not ended in time" in end["error"]:
        return CUT
    if "killed the background processes" in end["error"]:
        return KILLED
    return FAILS if end["error"] == "boom" else end["error"]


class SlowPage(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        time.sleep(0.2)
        self.wfile.write(b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\no")
        time.sleep(0.1)
        self.wfile.write(b"k")


class Functions(Case):
    def test_work_is_waited_for_and_leftovers_are_not(self):
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), SlowPage))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        payload = {"url": f"http://127.0.0.1:{server.server_port}/", "port": server.server_port}

        def attempt(case):
            return self.attempt(*source(case[0], *case[2:]), "--payload", dumps(payload))

        with ThreadPoolExecutor(3) as pool:
            for case, end in zip(CASES, pool.map(attempt, CASES)):
                with self.subTest(case):
                    self.assertEqual(outcome(end), case[1], end["log"])

    def test_the_wait_never_causes_a_timeout(self):
        for case in ("js", "forever()"), ("def", "start(time.sleep, 30)"):
            self.assertEqual(outcome(self.attempt(*source(*case), timeout="4s")), CUT, case)

    def test_the_job_can_turn_the_wait_off(self):
        for case in (
            ("js", "later(boom)"),
            ("def", "start(later, boom); subprocess.Popen(['sleep', '30'])"),
        ):
            self.assertEqual(outcome(self.attempt(*source(*case), awaitWork=False)), IGNORED, case)

    def test_an_invalid_limit_is_an_error(self):
        for case in (
            ("js", "", "export const maxUnawaitedSeconds = '1m'"),
            ("def", "pass", "MAX_UNAWAITED_SECONDS = -1"),
        ):
            self.assertIn("must be 0 or more", self.attempt(*source(*case))["error"])


class Reuse(NodeCase):
    def test_each_attempt_waits_only_for_its_own_work(self):
        work = "if (c.payload.loop) forever(); else later(c.payload.fail ? boom : mark)"
        files = source("js", work, "export const maxUnawaitedSeconds = 1")[1]
        files |= source("def", "pool.submit(later, boom if c.payload.get('fail') else mark)")[1]
        files["module.json"] = manifest({"js": "a.mjs", "py": "a.py#f"}, reuse=True)
        self.worker("w")
        self.ctl("module", "apply", write(self.folder / "reused", files))
        for job, payload, expected in [
            ("js", {"loop": 1}, CUT), ("js", {}, DONE), ("js", {}, DONE), ("js", {"fail": 1}, FAILS),
            ("py", {}, DONE), ("py", {}, DONE), ("py", {"fail": 1}, FAILS),
        ]:  # fmt: skip
            end = self.ended(self.execute(job, payload))
            log = self.ctl("logs", end["id"])
            self.assertEqual(
                outcome(end | {"log": log.stdout + log.stderr}), expected, (job, payload)
            )
