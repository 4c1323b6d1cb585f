"""Handlers that must have the same outcome in a module, in each library and in Django.

A body gets the context as `c` and the payload as `p`. `work(seconds)` blocks, and leaves marks meanwhile.
"""

from dataclasses import dataclass, field, replace
from typing import Any

MODULES, LIBRARIES = ("module.py", "module.js"), ("python", "node", "django")
WAYS = (*MODULES, *LIBRARIES)
LARGE = 2**60 + 1


@dataclass(frozen=True)
class Outcome:
    state: str = "COMPLETED"
    result: Any = None
    #: How often the handler was called, and how often `work` reached its end before the execution ended.
    calls: int = 1
    finished: int = 0
    events: int = 0


@dataclass
class Row:
    name: str
    python: str | None
    javascript: str | None
    outcome: Outcome
    #: Job keys, in addition to one retry.
    keys: dict[str, Any] = field(default_factory=dict)
    #: The ways that have another outcome, that outcome, and the reason.
    differs: tuple[tuple[str, ...], Outcome, str] | None = None
    parameters: str = "c"

    def body(self, way: str) -> str | None:
        return self.javascript if way in ("module.js", "node") else self.python

    def expected(self, way: str) -> Outcome:
        return self.differs[1] if self.differs and way in self.differs[0] else self.outcome


FAILED, RETRIED = Outcome("FAILED"), Outcome("FAILED", calls=2)
TIMED_OUT = Outcome("TIMEOUT", calls=2)
SHORT = {"timeout": "2s", "killGrace": "100ms"}
KILLED = MODULES, TIMED_OUT, "a module's function has its own process, which is killed"
SHARED = "the application's process outlives the attempt, so the thread goes on"

ROWS = [
    Row("value", "return {'a': [1, None, 'é']}", "return { a: [1, null, 'é'] }", Outcome(result={"a": [1, None, "é"]})),
    Row("nothing", "pass", "", Outcome()),
    Row("exception", "c.emit(p['event']); 1 / 0", "c.emit(p.event); null.a", RETRIED),
    Row("final", "c.no_retry(); 1 / 0", "c.noRetry(); null.a", FAILED),
    Row("snooze", "return c.attempt > 1 or c.snooze(0)", "return c.attempt > 1 || c.snooze(0)", Outcome(result=True, calls=2), {"retries": 0}),
    Row("snooze-as-text", "return c.attempt > 1 or c.snooze('1s5ms')", "return c.attempt > 1 || c.snooze('1s5ms')", Outcome(result=True, calls=2), {"retries": 0}),
    Row("unawaited-exception", "asyncio.create_task(fail()); await asyncio.sleep(0.2)", "sleep(1).then(() => null.a); await sleep(200)", RETRIED),
    Row("ignored-exception", "await asyncio.wait([asyncio.create_task(fail())])", "await Promise.allSettled([sleep(1).then(() => null.a)])", Outcome()),
    Row("large-integer", "return p['large']", "return p.large", Outcome(result=LARGE)),
    Row("empty-members", "return None, None", "return Promise.all([1, 2].map(async () => {}))", Outcome(result=[None, None])),
    Row("converted-members", "return {1: (2,)}", "return { 1: [Object(2)], f() {}, u: undefined }", Outcome(result={"1": [2]})),
    Row("half-an-emoji", r"return 'a\ud83c'", r"return 'a\ud83c'", Outcome(result="a\ufffd")),
    Row("nan", "c.emit(p['event']); return [float('nan')]", "c.emit(p.event); return [NaN]", FAILED),
    Row("deep", "return json.loads('[' * 65 + ']' * 65)", "return JSON.parse('['.repeat(65) + ']'.repeat(65))", FAILED),
    Row("map", None, "return new Map([[1, 2]])", FAILED),
    Row("returned-function", "return len", "return () => 1", FAILED),
    Row("empty-instance", None, "return [new (class {})()]", Outcome(result=[{}])),
    Row("all-settled", None, "return Promise.allSettled([Promise.reject(new Error('a'))])", FAILED),
    Row("promises-inside", None, "return [1].map(() => work(0.2))", replace(FAILED, finished=1)),
    Row("cycle", "a = []; a.append(a); return a", "const a = []; a.push(a); return a", FAILED),
    Row("generator", "return (work(0) for _ in 'a')", "return (function* () { yield work(0); })()", FAILED),
    Row("callback", None, "work(0.2).then(() => done(null, 1))", Outcome(result=1, finished=1), parameters="c, done"),
    Row("callback-error", None, "setTimeout(() => done(new Error('a')), 50)", RETRIED, parameters="c, done"),
    Row("unused-callback", None, "return 1", Outcome(result=1), parameters="c, callback"),
    Row(
        "forgotten-callback", None, "if (!p) done()", TIMED_OUT, SHORT | {"maxOverrun": "0s"}, parameters="c, done",
        differs=(MODULES, RETRIED, "only a process of its own shows that nothing is left to call it"),
    ),
    Row("second-parameter", None, "setTimeout(() => finish(), 50)", RETRIED, parameters="c, finish"),
    Row(
        "unawaited-thread", "threading.Thread(target=work, args=[2]).start()", None, Outcome(finished=1),
        differs=(LIBRARIES, Outcome(), SHARED),
    ),
    Row("unawaited", "asyncio.create_task(asyncio.to_thread(work, 0.3)); await asyncio.sleep(0)", "work(0.3)", Outcome(finished=1)),
    Row("unawaited-late-exception", "asyncio.gather(fail(0.2)); await asyncio.sleep(0)", "[1].forEach(async () => (await sleep(200)).a)", RETRIED),
    Row(
        "failed-branch", "await asyncio.gather(asyncio.to_thread(work, 1.5), fail())", "await Promise.all([work(1.5), Promise.reject(new Error('a'))])",
        replace(RETRIED, finished=2), differs=(("module.js",), RETRIED, KILLED[2]),
    ),
    Row("cut-off", "asyncio.create_task(asyncio.sleep(60)); await asyncio.sleep(0)", "sleep(6e4).then(() => 1)", FAILED, {"timeout": "4s"}),
    Row("never-awaited", "fail()", None, RETRIED),
    Row(
        "unawaited-and-allowed", "asyncio.create_task(fail(0.2)); await asyncio.sleep(0)", "sleep(200).then(() => null.a)",
        Outcome(), {"awaitWork": False},
    ),
    Row(
        "outlasts-in-a-thread", "await asyncio.to_thread(work, 3)", None, replace(TIMED_OUT, finished=2), SHORT, KILLED,
    ),
    Row(
        "outlasts-its-timeout", "work(3.5); return 1", "await work(3.5); return 1", Outcome(result=1, finished=1),
        SHORT, KILLED,
    ),
    Row(
        "fails-after-its-timeout", "work(3.5); c.no_retry(); 1 / 0", "await work(3.5); c.noRetry(); null.a",
        Outcome("FAILED", finished=1), SHORT, KILLED,
    ),
    Row(
        "notices-its-timeout", "c.signal.wait(); return 1", "while (!c.signal.aborted) await sleep(10); return 1",
        TIMED_OUT, SHORT,
    ),
    Row(
        "stops-slowly", "c.signal.wait(); work(1)", "while (!c.signal.aborted) await sleep(10); await work(1)",
        replace(TIMED_OUT, finished=2), SHORT, KILLED,
    ),
    Row("hangs", "work(60)", "await work(60)", Outcome("TIMEOUT"), SHORT | {"maxOverrun": "500ms", "retries": 0}),
]  # fmt: skip
