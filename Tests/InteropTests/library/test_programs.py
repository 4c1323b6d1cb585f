"""Workers in processes of their own, which configure logging, share connections and crash."""

import subprocess
import sys

from library_case import Case

LOGGER = """
import contextvars, logging, logging.config, logging.handlers, queue, sys, carillon
logging.basicConfig(level=logging.INFO)
worker, log = carillon.Worker(), logging.getLogger("shop")

class Unformatted(logging.Handler):
    def emit(self, record): print(record.getMessage(), vars(record) | {"msg": 0}, file=sys.__stderr__)

earlier = []
worker.handler("earlier")(lambda _: earlier.append(contextvars.copy_context()))

@worker.handler("logger")
async def run(context):
    exec(context.payload)
    secret = context.secret("logged")
    log.debug("hidden")
    earlier[0].run(log.error, secret)
    log.error("using %s", secret, exc_info=OSError(secret), extra={"more": secret, "deep": {"a": [secret]}})

worker.run()
"""
CONFIGURATIONS = [
    "from threading import Thread; t = Thread(None, log.error, args=[context.secret('logged')]); t.start(); t.join()",
    "logging.basicConfig(force=True, format='%(message)s %(more)s')",
    "logging.root.handlers.clear()",
    "log.handlers = [Unformatted()]",
    "log.handlers = [logging.handlers.QueueHandler(queue.Queue()), logging.StreamHandler()]",
    """logging.config.dictConfig({"version": 1,
        "handlers": {"file": {"class": "logging.FileHandler", "filename": "own.log", "level": "INFO"}},
        "loggers": {"shop": {"handlers": ["file"], "level": "DEBUG", "propagate": False}}})""",
]
SHARER = """
import asyncio, contextlib, contextvars, sys, carillon
worker, loops, span = carillon.Worker(share_loop=sys.argv[1] == "True", cancel_tasks=True), set(), contextvars.ContextVar("")

@worker.around
@contextlib.contextmanager
def trace(context):
    span.set(context.execution)
    try: yield
    except OSError as error: print("the hook saw", error)

@worker.handler("sharer")
async def run(context: carillon.Context[str]):
    loops.add(loop := asyncio.get_running_loop())
    exec(context.payload)
    await asyncio.sleep(0.01)
    assert len(asyncio.all_tasks()) == 1
    return [len(loops), span.get() == context.execution]

worker.run()
"""


class Programs(Case):
    def test_a_record_reaches_the_log_once_and_is_masked_everywhere(self):
        self.cluster.ctl("secret", "set", "logged", stdin="hunter-two")
        worker = self.spawn(sys.executable, "-c", LOGGER, stderr=subprocess.PIPE)
        self.ended(self.begin("earlier"))
        for code in CONFIGURATIONS:
            with self.subTest(code):
                logs = self.ended(self.begin("logger", code, secrets=["logged"])).logs
                self.assertRegex(logs, r"^(ERROR:shop:)?using[ *]+\nOSError: \*\*\*\n$")
        worker.terminate()
        own = worker.stderr.read() + (self.folder / "own.log").read_text()
        self.assertEqual(own.count("using ***"), len(CONFIGURATIONS), own)
        self.assertNotIn("hunter", own)

    def test_coroutines_run_inside_the_hooks_and_share_a_loop(self):
        for shares, code, loops in (True, "loop.call_soon(sys.exit)", 1), (False, "pass", 2):
            worker = self.spawn(sys.executable, "-c", SHARER, str(shares))
            self.assertIn("payload is not a valid str", self.ended(self.begin("sharer", 1)).error)
            leaving = "loop.create_task(asyncio.sleep(600)); raise OSError(7)"
            failed = self.ended(self.begin("sharer", leaving))
            self.assertEqual(failed.error, "7")
            self.assertIn("hook saw 7", failed.logs)
            self.assertEqual(self.client.result(self.begin("sharer", code), 30), [loops, True])
            worker.terminate()
            self.assertEqual(worker.wait(30), 0)

    def test_clusterctl_explains_a_poisoned_execution(self):
        self.cluster.ctl("settings", "set", "session_ttl=2s")
        self.addCleanup(self.cluster.ctl, "settings", "reset", "session_ttl")
        code = "import os; os._exit(1)"
        id = self.begin("poison", code, handler="sharer", retry={"lost_limit": 1})
        self.spawn(sys.executable, "-c", SHARER, "True")
        self.ended(id)
        for words in ["get", id], ["list", "--job", "poison"]:
            self.assertIn("too many attempts", self.cluster.ctl("execution", *words))
