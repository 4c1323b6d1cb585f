"""The cases. Each docstring is the rule that the verdict shows.

A case runs for all workers together: each `yield` lets the others catch up, so that their waits
overlap. A yielded function affects the whole cluster, and is called once for all of them.
"""

import json
import signal
import time
from collections.abc import Callable, Iterator

from stage import MAX_RESULT_BYTES, SECRET_NAME, SECRET_VALUE, SESSION_TTL
from trial import Run, Trial, expect, expect_in, require

Phases = Iterator[Callable[[], None] | None]
Case = Callable[[Trial], Phases]
CASES: dict[str, Case] = {}


def case(function: Case) -> Case:
    CASES[function.__name__.replace("_", "-")] = function
    return function


@case
def values(trial: Trial) -> Phases:
    """Results, follow-ups and events arrive exactly as they were sent."""
    texts = ["", "🎉 e\u0301 \u00e9 \u2028\ufeff\uffff", '\0\r\n\x1b"\\ud83c']
    value = {"texts": texts, "__proto__": [2**53 - 1, -0.1, False, None, {}, []], "": 0}
    job = trial.unserved_job()
    sends = {"enqueue": job, "payload": value}, {"emit": trial.name, "payload": value}
    run = trial.run(*sends, {"return": value})
    empty = [(trial.run({"return": one}), one) for one in (0, False, "")]
    yield None
    expect("the result", run.ends("COMPLETED")["result"], value)
    expect("the follow-ups", trial.payloads(job), [value])
    events = trial.call("GET", f"/events/{trial.name}").get("events", [])
    expect("the events", [event.get("payload") for event in events], [value])
    for run, one in empty:
        expect("the result", json.dumps(run.ends("COMPLETED")["result"]), json.dumps(one))


@case
def odd_texts(trial: Trial) -> Phases:
    """NUL and half an emoji lose neither a log line nor an error."""
    text = [*b"one", 0xD83C, *b"two", 0, *b"three", 0xD83C, 0xDF89]
    logs = trial.run({"log": text}, {"log": "the next line"})
    throws = trial.run({"throw": text}, retry={"retries": 0})
    yield None
    error = throws.ends("FAILED")["error"]
    mark = "?" if "one?" in error else "\ufffd"
    expect_in("the error", error, f"one{mark}two\ufffdthree🎉")
    logs.ends("COMPLETED")
    for part in f"one{mark}two", "three🎉\nthe next line":
        expect_in("the log", logs.log(), part)


@case
def long_texts(trial: Trial) -> Phases:
    """A long error or log line is cut between characters, and an empty error is still a failure."""
    text = "start" + "🎉" * 20_000
    logs = trial.run({"log": text}, {"log": "the next line"})
    throws, empty = (trial.run({"throw": one, "final": True}) for one in (text[:3000], ""))
    yield None
    logs.ends("COMPLETED")
    log = logs.log()
    expect_in("the log", log, "the next line")
    for what, found in ("the error", throws.ends("FAILED")["error"]), ("the log", log):
        expect_in(what, found, "start🎉")
        require("\ufffd" not in found, f"{what} was cut inside a character")
    empty.ends("FAILED")


@case
def large_result(trial: Trial) -> Phases:
    """A result may be as large as the lease allows."""
    yield None
    result = trial.run({"returnBytes": MAX_RESULT_BYTES}).ends("COMPLETED")["result"]
    expect("the result's size", len(json.dumps(result)), MAX_RESULT_BYTES)


@case
def oversized_result(trial: Trial) -> Phases:
    """A result above the limit fails without a retry, even if no request could carry it."""
    for size in MAX_RESULT_BYTES + 1, 5 << 20:
        run = trial.run({"returnBytes": size})
        yield None
        ended = run.ends("FAILED")
        reasons = f"{ended['endReason']} {ended['attempts'][-1].get('reason', '')}"
        expect_in("the reason", reasons, "RESULT_TOO_LARGE")


@case
def missing_job(trial: Trial) -> Phases:
    """A follow-up for a missing job fails its execution without a retry, and disturbs no other."""
    other, job = trial.run(trial.wait).started(), trial.unserved_job()
    run = trial.run({"enqueue": job}, {"enqueue": "no-such-job"})
    yield None
    expect_in("the error", run.ends("FAILED")["error"], "no-such-job")
    expect("the follow-ups", trial.payloads(job), [])
    trial.release()
    other.ends("COMPLETED")


def waiting_completion(trial: Trial, timeout: int = 300) -> tuple[Run, str]:
    """Returns a run whose follow-up has met a full queue, and the job of that follow-up."""
    job = trial.unserved_job()
    trial.limit_depth(trial.name, 1)
    trial.call("POST", "/executions", {"job": job})
    run = trial.run({"enqueue": job}, timeouts={"attempt": f"{timeout}s"})
    trial.until("the report is rejected", lambda: run.get().keys() & {"reportError", "endTime"})
    expect_in("the reason for the wait", run.get().get("reportError", ""), trial.name)
    return run, job


@case
def full_queue(trial: Trial) -> Phases:
    """A completion waits for its follow-up's full queue, even beyond the attempt's timeout."""
    run, job = waiting_completion(trial, timeout=3)
    after_timeout = time.monotonic() + 3.5
    trial.run().ends("COMPLETED")
    yield None
    trial.until("the timeout has passed", lambda: time.monotonic() > after_timeout)
    trial.limit_depth(trial.name, 0)
    yield None
    run.ends("COMPLETED")
    expect("executions in the queue", len(trial.payloads(job)), 2)


@case
def own_full_queue(trial: Trial) -> Phases:
    """A completion does not wait for the queue that its own worker serves."""
    job = trial.job(handler="unserved")
    run = trial.run(trial.wait, {"enqueue": job}).started()
    trial.call("POST", "/executions", {"job": job})
    trial.limit_depth(trial.worker.queue, 1)
    trial.release()
    yield None
    run.ends("COMPLETED")
    expect("executions in the queue", len(trial.payloads(job)), 2)
    trial.limit_depth(trial.worker.queue, 0)


@case
def secret(trial: Trial) -> Phases:
    """An event or a follow-up that contains a secret fails, instead of being stored or masked."""
    job, secrets = trial.unserved_job(), [{"name": SECRET_NAME}]
    reads = trial.run({"log": "read", "secret": SECRET_NAME}, secrets=secrets)
    emits = trial.run({"emit": trial.name, "secret": SECRET_NAME}, secrets=secrets)
    run = trial.run({"enqueue": job, "secret": SECRET_NAME}, secrets=secrets, retry={"retries": 0})
    yield None
    reads.ends("COMPLETED")
    expect_in("the error", emits.ends("FAILED")["error"].lower(), "secret")
    trial.until("the execution ends", lambda: "endTime" in run.get())
    expect("the follow-ups", trial.payloads(job), [])
    expect_in("the error", run.ends("FAILED")["error"].lower(), "secret")
    stored = str(
        [run.get(), run.log(), emits.get(), emits.log(), trial.call("GET", f"/events/{trial.name}")]
    )
    require(SECRET_VALUE not in stored, "the secret is visible in an error, a log or an event")


@case
def last_attempt(trial: Trial) -> Phases:
    """A handler knows its last attempt, even after a snooze. A failure creates no follow-up."""
    job = trial.unserved_job()
    run = trial.run({"attempt": 1, "snooze": 1}, {"enqueue": job}, {"throw": "again"})
    yield None
    run.ends("FAILED", runs=4)
    expect("the attempts", run.marks(), ["1 false", "2 false", "3 false", "4 true"])
    expect("the follow-ups", trial.payloads(job), [])


@case
def cancellation(trial: Trial) -> Phases:
    """A cancellation reaches the handler, which does not run again."""
    run = trial.run(*trial.until_stopped[:-1], {"throw": "stopped"}).started()
    trial.call("POST", f"{run.path}:cancel", {})
    yield None
    trial.expect_stop()
    run.ends("CANCELLED")


@case
def lost_lease(trial: Trial) -> Phases:
    """A handler whose lease is revoked is told to stop, and its late result is not used."""
    other = trial.run(trial.wait).started()
    run = trial.run(*trial.until_stopped, {"return": "fresh"}).started()
    trial.call("POST", f"{run.path}:abandon", {"force": True, "reason": "conformance"})
    yield None
    trial.expect_stop()
    trial.release()
    expect("the result", run.ends("COMPLETED", runs=2)["result"], "fresh")
    other.ends("COMPLETED")


@case
def lost_session(trial: Trial) -> Phases:
    """A worker whose session has ended stops its handlers, and opens a new session."""
    run = trial.run(*trial.until_stopped, {"return": "fresh"}).started()
    for session in trial.worker.sessions():
        # With a lower grant number, the lease would count as undelivered.
        trial.call("POST", f"/sessions/{session}:close", {"lastGrant": 1 << 30})
    yield None
    trial.expect_stop()
    expect("the result", run.ends("COMPLETED", runs=2)["result"], "fresh")


@case
def killed_leader(trial: Trial) -> Phases:
    """A killed leader repeats no handler, log line or follow-up, and loses no waiting completion."""
    waiting, job = waiting_completion(trial)
    run = trial.run({"log": "before"}, trial.wait, {"log": "after"}, {"return": 7}).started()
    yield trial.stage.kill_leader
    trial.release()
    yield None
    expect("the result", run.ends("COMPLETED")["result"], 7)
    expect("the log", run.log(), "before\nafter")
    trial.limit_depth(trial.name, 0)
    yield None
    waiting.ends("COMPLETED")
    expect("executions in the queue", len(trial.payloads(job)), 2)
    trial.run().ends("COMPLETED")


@case
def sigterm(trial: Trial) -> Phases:
    """At SIGTERM, a worker finishes its attempts, starts no others, closes its session and exits."""
    run = trial.run(trial.wait, {"return": 7}).started()
    trial.worker.send_signal(signal.SIGTERM)
    # A worker need not announce its drain, so it gets time to end a request for work.
    noticed = time.monotonic() + 2
    yield None
    trial.until("its attempt has ended", lambda: time.monotonic() > noticed)
    late = trial.run()
    yield None
    trial.release()
    expect("the result", run.ends("COMPLETED")["result"], 7)
    trial.until("the worker exits", lambda: not trial.worker.is_running())
    expect("the exit status", trial.worker.popen.returncode, 0)
    expect("handlers started after SIGTERM", len(late.marks()), 0)
    expect("open sessions", trial.worker.sessions(), [])


@case
def silent_cluster(trial: Trial) -> Phases:
    """A worker that cannot renew its session stops its handlers in time, and resumes work later."""
    run = trial.run(*trial.until_stopped[:-1], {"attempt": 1, "throw": "stopped"}).started()
    yield trial.stage.suspend
    # After this time, a cluster would give the execution to another worker.
    deadline = time.monotonic() + SESSION_TTL + 5
    yield None
    trial.expect_stop(round(deadline - time.monotonic(), 1))
    yield trial.stage.restore
    run.ends("COMPLETED", runs=2)
