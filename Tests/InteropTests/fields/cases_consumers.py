"""Consumers, their dead letters, and replays."""

import datetime
import time

from nodes import eventually

from .api import Refused, encoded
from .cases import (
    LABELS,
    STALE,
    Acts,
    Guards,
    Repeats,
    Same,
    Shown,
    method,
    pages,
    under,
    values,
)
from .limits import EVEN_RATE

PAST = "2001-01-01T00:00:00Z"


def publish(w):
    """Three events, of which two have the same key. Returns their offsets."""
    events = [
        {"name": f"{w.name}.{end}", "key": key, "source": end, "payload": encoded(f'{{"n":{n}}}')}
        for n, (end, key) in enumerate(["ak", "bk", "cl"])
    ]
    return [item["offset"] for item in w.api("PublishEvents", events=events)["items"]]


def definition(w, **more):
    own = {"names": [f"{w.name}.*"]}
    return {"name": w.name, "filter": own, "backoff": {"delay": "3600s"}} | more


def created(w, **more):
    w.api("CreateConsumer", consumer=definition(w, **more))
    return {"consumer": w.name}


def behind(w, mode="FREE", **more):
    """A consumer with three pending events."""
    request = created(w, mode=mode, **more)
    w.offsets = publish(w)
    return request


def fetch(w, **more):
    return w.api("Fetch", consumer=w.name, **more).get("deliveries", [])


def marks(deliveries):
    return [{"offset": one["event"]["offset"], "token": one["token"]} for one in deliveries]


def in_flight(w, mode="FREE"):
    return behind(w, mode) | {"marks": marks(fetch(w))}


def settled(w):
    w.api("Acknowledge", **in_flight(w))
    return {"consumer": w.name}


def dead(w):
    w.api("Reject", **in_flight(w), final=True)
    return {"consumer": w.name}


def seeing(observe):
    """Only what the consumer does counts, and not what the answer says about it."""

    def then(w, answer):
        if "kind" in answer:
            w.finished(answer)
        answer.clear()
        try:
            return [observe(w)]
        except Refused as refusal:
            return refusal.args[0]
        finally:
            w.attempt("DeleteConsumer", consumer=w.name)

    return then


def state(w):
    """The next deliveries, the lag, and the dead letters."""
    names = [one["event"]["name"] for one in fetch(w)]
    letters = w.api("ListDeadLetters", consumer=w.name).get("dead_letters", [])
    lag = w.api("GetConsumer", consumer=w.name).get("lag")
    return names, lag, [one["reason"] for one in letters]


def of_new_events(observe):
    return seeing(lambda w: publish(w) and observe(w))


def after_a_rejection(w):
    w.api("Reject", consumer=w.name, marks=marks(fetch(w)))
    return state(w)


def hours_to_acknowledge(w):
    deadline = datetime.datetime.fromisoformat(fetch(w)[0]["deadline_time"])
    return round((deadline.timestamp() - time.time()) / 3600)


def returns_at_once(w):
    """Whether the 23rd pause is short. One of a millisecond that is doubled has reached an hour."""
    for _ in range(22):
        w.api("Reject", consumer=w.name, marks=marks(fetch(w)), delay="0s")
    w.api("Reject", consumer=w.name, marks=marks(fetch(w)))
    return bool(fetch(w, wait="0.5s"))


def returns_early(w):
    """Whether any of 500 events that are rejected together is back within a second."""
    w.api("PublishEvents", events=[{"name": f"{w.name}.a"}] * 500)
    w.api("Reject", consumer=w.name, marks=marks(fetch(w, count=500)))
    return bool(fetch(w, wait="1s"))


def runs_in_a_circle(w):
    """How often a job runs that publishes its own consumer's event."""
    events = [{"name": f"{w.name}.a"}]
    w.api("PublishEvents", events=events)

    def has_ended():
        for one in w.executions():
            if one["state"] != "COMPLETED":
                complete = w.start(one["id"]) | {"events": events}
                w.api("CompleteExecution", session=w.session, complete=complete)
        return "lag" not in w.api("GetConsumer", consumer=w.name)

    eventually("the end of the chain", has_ended)
    return len(w.executions())


def has_runtime_events(w):
    return w.job and any(one["event"].get("system") for one in fetch(w))


def started_jobs(w):
    def jobs():
        return [
            job
            for job in (w.job, w.other_job)
            if w.api("ListExecutions", job=job).get("executions")
        ]

    return eventually("an execution", jobs)


def shown(w, _):
    return w.api("GetConsumer", consumer=w.name)


def is_lagging(w):
    return w.api("GetConsumer", consumer=w.name).get("lagging")


STATE, DELIVERED = seeing(state), of_new_events(state)
REJECTED, RETURNS = of_new_events(after_a_rejection), of_new_events(returns_at_once)
GROWING = {"backoff": {"delay": "0.001s"}, "max_deliveries": 99, "mode": "STRICT"}
NARROWING = {
    "filter.names": Acts(["*.b"]),
    "filter.source": Acts("b"),
    "filter.key": Acts("l"),
    "filter.predicate": Acts("payload.n > 1"),
}
CONSUMER = NARROWING | {
    "name": Acts(),
    **values("mode", Acts(), "STRICT FREE"),
    "mode=KEYED": Same(),
    "filter.include_system": Acts(True, {"filter.names": None}, seeing(has_runtime_events)),
    "max_in_flight": Acts(1),
    "max_deliveries": Acts(1, then=REJECTED),
    "acknowledge_timeout": Acts("3600s", then=of_new_events(hours_to_acknowledge)),
    "backoff.retries": Guards(1),
    "backoff.lost_limit": Guards(1),
    "backoff.final_exit_codes": Guards([1]),
    "backoff.multiplier_permille": Acts(1000, GROWING, RETURNS),
    "backoff.backoff=FIXED": Acts(given=GROWING, then=RETURNS),
    "backoff.backoff=EXPONENTIAL": Same(given=GROWING, then=RETURNS),
    "backoff.delay": Acts("0s", then=REJECTED),
    "backoff.max_delay": Acts("0.001s", GROWING, RETURNS),
    "backoff.jitter_percent": Acts(100, {"backoff.delay": "10s"}, seeing(returns_early)),
    **values("backoff.on_lost", Guards(), "REPEAT FAIL"),
    "description": Shown("what for", then=shown),
    "labels": Shown(LABELS.value, then=shown),
    "lagging_after": Acts("0.000001s", then=of_new_events(is_lagging)),
    "coalesce": Acts(True),
    "reenter": Acts(1, {"job": lambda w: w.job}, seeing(runs_in_a_circle)),
}
OTHER_JOB = Acts(lambda w: w.other_job, {"job": lambda w: w.job}, of_new_events(started_jobs))
STARTS = {"start_offset": Acts(1), "start_time": Acts(PAST)}
method(
    "CreateConsumer",
    lambda w: publish(w) and {"consumer": definition(w)},
    under("consumer", CONSUMER | STARTS | {"job": OTHER_JOB}) | {"validate_only": Acts(True)},
    then=DELIVERED,
)


def update(w, request):
    """A consumer cannot get a job later, so it is made to fit the request."""
    created(w, **{"job": w.job} if "job" in request["consumer"] else {})
    return w.api.send("UpdateConsumer", request)


FIXED_STARTS = {"start_offset": Guards(1), "start_time": Guards(PAST)}
method(
    "UpdateConsumer",
    lambda w: {"consumer": definition(w)},
    under("consumer", CONSUMER | FIXED_STARTS | {"job": OTHER_JOB})
    | {
        "update_mask": Acts("labels", {"consumer.mode": "FREE"}),
        "expected_version": STALE,
        "validate_only": Acts(True, {"consumer.mode": "FREE"}),
    },
    then=DELIVERED,
    send=update,
)
NAMED = {"consumer": Acts()}
method("GetConsumer", created, NAMED, reads=True)


def two_consumers(w):
    for end in "ab":
        created(w, name=w.name + end)
    return {"filter": f"name:{w.name}"}


method(
    "ListConsumers",
    two_consumers,
    pages("ListConsumers", filter=lambda w: f"name:{w.name}"),
    reads=True,
)
method(
    "DeleteConsumer",
    created,
    NAMED | {"expected_version": STALE, "validate_only": Acts(True)},
    then=STATE,
)


def in_a_second(_):
    return datetime.datetime.fromtimestamp(time.time() + 1, datetime.UTC).isoformat()


method(
    "PauseConsumer",
    behind,
    NAMED
    | {
        "note": Shown("why", then=lambda w, answer: [answer.pop("pause"), answer.clear()]),
        "until_time": Acts(in_a_second, then=seeing(lambda w: len(fetch(w, wait="2s")))),
    },
    then=STATE,
)


def paused(w):
    return {"consumer": w.api("PauseConsumer", **behind(w))["name"]}


method("ResumeConsumer", paused, NAMED, then=STATE)
method(
    "SeekConsumer",
    lambda w: settled(w) | {"offset": w.offsets[2]},
    NAMED | {"offset": Acts(lambda w: w.offsets[1]), "time": Acts(PAST), "expected_version": STALE},
    then=STATE,
)

# Deliveries


def fetched(w, request):
    began = time.monotonic()
    count = len(w.api.send("Fetch", request).get("deliveries", []))
    return {"deliveries": count, "has_waited": not count and time.monotonic() - began >= 1}


method("Fetch", behind, NAMED | {"count": Acts(1)}, send=fetched)
method("Fetch:wait", created, {"wait": Acts("1s")}, send=fetched)
MARKS = {"marks.offset": Acts(), "marks.token": Acts()}
REJECTION = {
    **dict.fromkeys(MARKS, Acts(given={"final": True})),
    "delay": Acts("0s"),
    "reason": Acts("why", {"final": True}),
    "final": Acts(True),
}
method("Acknowledge", in_flight, NAMED | MARKS, then=STATE)
method(
    "Acknowledge:up_to_offset",
    lambda w: in_flight(w, "STRICT") | {"marks": [], "up_to_offset": w.offsets[0]},
    {"up_to_offset": Acts()},
    then=STATE,
)
method("Reject", in_flight, NAMED | REJECTION, then=STATE)
method("ReleaseDeliveries", in_flight, NAMED | MARKS, then=STATE)


def extended(w, request):
    answer = w.api.send("ExtendDeliveries", request)
    deadline = datetime.datetime.fromisoformat(answer["deadline_time"])
    return {"hours": round((deadline.timestamp() - time.time()) / 3600)}


method("ExtendDeliveries", in_flight, NAMED | MARKS | {"duration": Acts("7200s")}, send=extended)


def over_stream(w, request):
    """Sends the request on an open stream, awaits what it asks for, and returns all answers."""
    send, answers = w.api.converse("Consume")
    if "open" not in request:
        send({"open": {"consumer": w.name}})
    send(request)
    first = [next(answers) for _ in range(request.get("credit", {}).get("count", 0))]
    send(None)
    return {"answers": [list(one) for one in first + list(answers)]}


method(
    "Consume",
    lambda w: {"open": behind(w)},
    {"open.consumer": Acts(), "sequence": Acts(7)},
    send=over_stream,
)
for member, request, cases in [
    ("credit", lambda w: behind(w) and {"count": 1}, {"count": Acts(2)}),
    ("acknowledge", lambda w: {"marks": in_flight(w)["marks"]}, MARKS),
    ("reject", lambda w: {"marks": in_flight(w)["marks"]}, REJECTION),
]:
    method(
        f"Consume:{member}",
        lambda w, member=member, request=request: {member: request(w)},
        under(member, cases),
        then=STATE,
        send=over_stream,
    )

# Dead letters and replays

method(
    "ListDeadLetters",
    dead,
    NAMED | pages("ListDeadLetters", "key = k", consumer=lambda w: w.name),
    reads=True,
)
for name in ("RequeueDeadLetters", "DiscardDeadLetters"):
    method(
        name,
        lambda w: dead(w) | {"selection": {"ids": w.offsets}},
        NAMED
        | {
            "selection.ids": Acts(lambda w: w.offsets[:1]),
            "selection.filter": Acts("key = k", {"selection": {"filter": "name:*"}}),
            "validate_only": Acts(True),
        },
        then=STATE,
    )


def is_slow(w, answer):
    """Whether the replay outlasts a second."""
    operation = answer["id"]
    answer.clear()
    for _ in range(20):
        if w.api("GetOperation", operation=operation).get("done") == "3":
            return False
        time.sleep(0.05)
    return True


BY_TIME = {"first_offset": None, "range.start_time": PAST}
method(
    "ReplayEvents",
    lambda w: settled(w) | {"first_offset": w.offsets[0], "rate": {"permits": 1000}},
    NAMED
    | NARROWING
    | {
        "first_offset": Acts(lambda w: w.offsets[1]),
        "last_offset": Acts(lambda w: w.offsets[1]),
        "range.start_time": Acts(in_a_second, BY_TIME),
        "range.end_time": Acts("2002-01-01T00:00:00Z", BY_TIME),
        "filter.include_system": Repeats(True),
        "job": Acts(
            lambda w: w.job, {"filter.names": ["*.b"]}, seeing(lambda w: len(w.executions()))
        ),
        "rate.permits": Acts(1, {"rate": {"permits": 10**8, "period": "3600s"}}, is_slow),
        "rate.period": Acts("86400s", then=is_slow),
        **EVEN_RATE,
        "validate_only": Acts(True),
    },
    then=STATE,
)
