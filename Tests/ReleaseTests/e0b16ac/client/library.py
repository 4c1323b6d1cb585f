"""A program written for the Python library of 0.6.0.

usage: library.py LABEL FOLDER ENDPOINT

FOLDER has the package `carillon`: that of this kit, or the source tree's. LABEL begins the name of each check.
"""

import asyncio
import contextlib
import enum
import os
import sys
import threading
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from fractions import Fraction
from uuid import UUID

sys.path[:0] = [sys.argv[2], os.path.dirname(os.path.abspath(__file__))]
import carillon  # noqa: E402
from carillon import api, testing  # noqa: E402
from verdict import check, end, same, until  # noqa: E402

label, _, endpoint = sys.argv[1:]
client = carillon.Client(endpoint, timeout=60)
worker = carillon.Worker(endpoint, name="kit", queues=["library"], drain_time=1)


@worker.handler("double")
def double(context):
    context.log("doubling")
    context.emit("doubled", {"n": context.payload["n"]})
    return {"twice": context.payload["n"] * 2, "attempt": context.attempt}


@worker.handler("square")
async def square(context):
    return context.payload ** 2


@worker.handler("broken")
def broken(context):
    raise ValueError("no such rack")


class Size(enum.Enum):
    LARGE = "large"


@dataclass
class Order:
    id: UUID
    amount: Decimal
    time: datetime
    size: Size
    shares: list[Fraction]


carillon.register_type(Fraction, encode=str, decode=Fraction)
ORDER = Order(UUID(int=7), Decimal("9.90"), datetime(2030, 1, 2, tzinfo=timezone.utc), Size.LARGE, [Fraction(1, 3)])
surrounded, used_threads, exited_threads = [], [], []


@worker.handler("charge")
def charge(context: carillon.Context[Order]) -> Order:
    if context.payload.amount <= 0:
        context.no_retry()
        raise ValueError("nothing to charge")
    context.log("charging")
    context.progress(50, "half")
    context.emit("order.paid", context.payload, key=context.payload.id)
    context.enqueue("square", 5)
    return context.payload


@worker.around
@contextlib.contextmanager
def surround(context):
    surrounded.append(context.execution)
    yield


@worker.on_thread_exit
def note_exit():
    exited_threads.append(threading.current_thread())


@worker.handler("last")
def last(context):
    used_threads.append(threading.current_thread())
    if not context.is_last_attempt:
        raise ValueError("not yet")
    return context.attempt


def sales(context):
    return f"the last {context.payload['days']} days"


def declare(*schedules, extra=False):
    jobs = carillon.Jobs("reports")
    jobs.job("sales", queue="library", retries=5, timezone="Europe/Berlin", schedules={
        name: {"cron": "0 3 29 2 *", "payload": {"days": len(name)}} for name in schedules})(sales)
    if extra:
        jobs.job("extra", queue="library")(sales)
    return jobs


worker.include(declare())


def raised(kind, call, *arguments, **options):
    try:
        call(*arguments, **options)
    except kind as error:
        return error
    raise AssertionError(f"no {kind.__name__}")


threading.Thread(target=lambda: asyncio.run(worker.serve(concurrency=4)), daemon=True).start()


@check(f"{label}: a function runs, logs, emits and returns")
def _():
    client.ensure_job("double", queue="library")
    client.ensure_consumer("doubles", "doubled")
    one = client.enqueue("double", {"n": 21}, idempotency_key="once", labels={"a": "b"})
    same(client.enqueue("double", {"n": 21}, idempotency_key="once", labels={"a": "b"}), one)
    same(client.result(one, timeout=60), {"twice": 42, "attempt": 1})
    assert "doubling" in str(client.execution(one, logs=True))
    same([found.id for found in client.executions("job = double")], [one])
    for delivery in client.consume("doubles"):
        same(delivery.event.payload, {"n": 21})
        client.acknowledge(delivery)
        break


@check(f"{label}: coroutines and AsyncClient")
def _():
    async def squares():
        async with carillon.AsyncClient(endpoint) as other:
            await other.ensure_job("square", queue="library")
            return await asyncio.gather(*map(other.result, await other.enqueue_many("square", [1, 2, 3])))

    same(asyncio.run(squares()), [1, 4, 9])


@check(f"{label}: failures and refusals")
def _():
    client.ensure_job("broken", queue="library", retry={"retries": 0})
    for call, kind, text in ((lambda: client.result(client.enqueue("broken"), timeout=60),
                              carillon.ExecutionFailed, "no such rack"),
                             (lambda: client.enqueue("absent"), carillon.Error, "absent")):
        try:
            call()
        except kind as error:
            assert text in str(error), error
        else:
            raise AssertionError(f"no {kind.__name__}")


@check(f"{label}: apply_job creates and changes a job, with typed arguments")
def _():
    options = dict(queue="library", timeout=timedelta(minutes=2), concurrency=2, schedule="0 3 29 2 *",
                   timezone="Europe/Berlin", retry={"backoff": "exponential", "delay": 10},
                   payload_schema={"properties": {"amount": {"type": "string"}}})
    first = client.apply_job("charge", retries=1, **options)
    job = client.apply_job("charge", retries=5, **options)
    same((job.id, job.retry.retries, job.retry.delay.seconds, job.timeouts.attempt.seconds, job.concurrency.limit),
         (first.id, 5, 10, 120, 2))
    same((job.schedule, job.zone), ("0 3 29 2 *", "Europe/Berlin"))


@check(f"{label}: typed payloads and results, around, submit and follow-ups")
def _():
    one = client.enqueue("charge", ORDER, idempotency_key=ORDER.id)
    same(client.enqueue("charge", ORDER, idempotency_key=ORDER.id), one)
    same(client.result_as(one, Order, timeout=60), ORDER)
    stored = client.result(one)
    same(carillon.convert(stored, Order), ORDER)
    same(datetime.fromisoformat(stored.pop("time").replace("Z", "+00:00")), ORDER.time)
    same(stored, {"id": str(ORDER.id), "amount": "9.90", "size": "large", "shares": ["1/3"]})
    assert one in surrounded, "around did not run"
    assert 25 in [client.result(found.id, timeout=60) for found in client.executions("job = square")]
    later = dict(dedup_key="march", delay=timedelta(hours=1))
    first, second = (client.submit("square", 1, **later) for _ in range(2))
    same((first.created, second.created, second.execution), (True, False, first.execution))


@check(f"{label}: the classes of exceptions")
def _():
    raised(carillon.NotFound, client.enqueue, "absent")
    raised(carillon.NotFound, client.execution, "not an ID")
    same(raised(carillon.InvalidArgument, client.enqueue, "charge", {"amount": 1}).reason, "SCHEMA_MISMATCH")
    raised(carillon.AlreadyExists, client.call, api.JobService.CreateJob,
           api.CreateJobRequest(job=api.Job(name="charge", handler="charge")))
    raised(TimeoutError, client.result, client.enqueue("square", 1, delay=3600), timeout=0.2)
    free = Order(**vars(ORDER) | {"amount": Decimal(0)})
    failure = raised(carillon.ExecutionFailed, client.result, client.enqueue("charge", free), timeout=60)
    same((failure.execution.state, failure.execution.attempt), (api.Execution.FAILED, 1))
    for name in ("Aborted AlreadyExists FailedPrecondition InvalidArgument NotFound PermissionDenied "
                 "ResourceExhausted Unauthenticated Unavailable Unimplemented").split():
        assert issubclass(getattr(carillon, name), carillon.Error), name


@check(f"{label}: ConsumerRunner acknowledges, rejects and makes dead letters")
def _():
    client.apply_consumer("ledger", "order.booked", mode="strict", acknowledge_timeout=timedelta(minutes=1))
    runner, seen = carillon.ConsumerRunner(endpoint, drain_time=1), []

    @runner.handler("ledger")
    def book(delivery: carillon.Delivery[Order]):
        seen.append((delivery.event.key, delivery.count, delivery.event.payload))
        if delivery.event.key == "never":
            raise carillon.Reject("no account", final=True)
        if delivery.event.key == "later" and delivery.count == 1:
            raise carillon.Reject("busy", delay=0.1)

    for key in ("never", "later", "now"):
        client.publish("order.booked", ORDER, key=key)
    threading.Thread(target=lambda: asyncio.run(runner.serve(concurrency=1)), daemon=True).start()

    def ledger():
        return client.call(api.ConsumerService.GetConsumer, api.GetConsumerRequest(consumer="ledger"))

    until(lambda: ledger().acknowledged == 2, "two events are acknowledged")
    runner.stop()
    same(seen, [("never", 1, ORDER), ("later", 1, ORDER), ("later", 2, ORDER), ("now", 1, ORDER)])
    same(ledger().dead_letters, 1)


@check(f"{label}: a delivery is extended and handed back")
def _():
    client.apply_consumer("audit", "order.audited")
    event = client.publish("order.audited", 1)
    for settle in (client.release, client.acknowledge):
        for delivery in client.consume("audit", idle_timeout=60):
            same((delivery.event.id, client.extend(delivery, duration=60), settle(delivery)), (event, True, True))
            break
        else:
            raise AssertionError("no delivery")


@check(f"{label}: testing.Context records what a handler does")
def _():
    context = testing.Context(ORDER, secrets={"db/password": "correct horse"}, attempt=2)
    same(charge(context), ORDER)
    same([(one.name, one.key, one.payload["amount"]) for one in context.emitted],
         [("order.paid", str(ORDER.id), "9.90")])
    same([(job, payload) for job, payload in context.enqueued], [("square", 5)])
    same((context.logs, context.last_progress, context.retry_request), (["charging"], (50, "half"), None))
    same((context.secret("db/password"), context.attempt), ("correct horse", 2))
    context = testing.Context(Order(**vars(ORDER) | {"amount": Decimal(0)}))
    raised(ValueError, charge, context)
    same(context.retry_request, ("no_retry", 0))
    delivery = testing.delivery(testing.event("order.paid", ORDER, key="k"), count=3)
    same((delivery.event.payload, delivery.event.key, delivery.count), (ORDER, "k", 3))


def describe(job, text):
    client.call(api.JobService.UpdateJob, api.UpdateJobRequest(
        job=api.Job(name=job, description=text), update_mask={"paths": ["description"]}))


@check(f"{label}: apply_jobs creates, previews and prunes declared jobs and their schedules")
def _():
    def stored():
        jobs = client.call(api.JobService.ListJobs, api.ListJobsRequest()).jobs
        schedules = client.call(api.ScheduleService.ListSchedules, api.ListSchedulesRequest(job="sales")).schedules
        return sorted(one.name for one in jobs if one.owner == "reports"), sorted(one.name for one in schedules)

    client.apply_jobs(declare("daily", "weekly", extra=True))
    client.apply_jobs(declare("daily"), dry_run=True)
    same(stored(), (["extra", "sales"], ["daily", "weekly"]))
    describe("sales", "added by an operator")
    client.apply_jobs(declare("daily"))
    same(stored(), (["sales"], ["daily"]))
    job = client.call(api.JobService.GetJob, api.GetJobRequest(job="sales"))
    same((job.description, job.retry.retries), ("added by an operator", 5))
    same(client.result(client.enqueue("sales", {"days": 30}), timeout=60), "the last 30 days")


@check(f"{label}: apply_job keeps an operator's options, unless it is told to replace them")
def _():
    client.apply_job("kept", queue="library", concurrency=2)
    describe("kept", "added by an operator")
    job = client.apply_job("kept", queue="library")
    same((job.description, job.concurrency.limit), ("added by an operator", 0))
    same(client.apply_job("kept", queue="library", replace=True).description, "")


@check(f"{label}: a handler knows its last attempt, and the thread of a failed one is replaced")
def _():
    client.apply_job("last", queue="library", retry={"retries": 1, "delay": 0.01})
    same(client.result(client.enqueue("last", idempotency_key="last", idempotency_ttl=600), timeout=60), 2)
    assert used_threads[0] is not used_threads[1], "the retry ran in the thread that had failed"
    until(lambda: used_threads[0] in exited_threads, "on_thread_exit runs in that thread")


@check(f"{label}: testing.Client records calls and runs declared jobs")
def _():
    fake = testing.Client(declare())
    one = fake.enqueue("sales", {"days": 30}, delay=60)
    same((fake.enqueued, fake.enqueued[0].options), ([("sales", {"days": 30})], {"delay": timedelta(minutes=1)}))
    fake.run_pending()
    same(fake.result(one), "the last 30 days")
    fake.publish("order.paid", 1)
    same([(event.name, event.payload) for event in fake.published], [("order.paid", 1)])
    fake.fail_next(OSError("unreachable"))
    raised(OSError, fake.enqueue, "sales", {"days": 1})


@check(f"{label}: declared jobs have an edition and short forms, and a prune needs `orphan` while work waits")
def _():
    jobs = carillon.Jobs("modern", edition=2027)
    jobs.job("digest", queue="unserved", timeout="2m", rate="10/m", schedules={"often": {"every": "6h"}})(sales)
    client.apply_jobs(jobs)
    job = client.call(api.JobService.GetJob, api.GetJobRequest(job="digest"))
    same((job.edition, job.timeouts.attempt.seconds, job.rate.permits, job.rate.period.seconds), (2027, 120, 10, 60))
    client.enqueue("digest", {"days": 1}, delay="1h")
    rest = carillon.Jobs("modern", edition=2027)
    rest.job("rest", queue="unserved")(sales)
    raised(carillon.FailedPrecondition, client.apply_jobs, rest)
    client.apply_jobs(rest, orphan=True)
    raised(carillon.NotFound, client.enqueue, "digest")


@check(f"{label}: a worker stops after `max_attempts`, and in a burst when nothing is ready")
def _():
    client.apply_job("batch", queue="batch")
    waiting = client.enqueue_many("batch", [1, 2, 3])
    for options, count in (({"max_attempts": 1}, 1), ({"burst": True}, 3)):
        other = carillon.Worker(endpoint, name="batch", queues=["batch"], drain_time=1)
        other.handler("batch")(lambda context: context.payload)
        asyncio.run(asyncio.wait_for(other.serve(**options), 120))
        same([client.execution(one).state for one in waiting].count(api.Execution.COMPLETED), count)


worker.stop()
end()
