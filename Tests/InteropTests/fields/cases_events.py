"""Events, their types, and hooks."""

from .api import encoded
from .cases import FAR, LABELS, STALE, Acts, Shown, Tested, method, pages, under
from .cases_workers import draft, published
from .world import in_days


def two_events(w):
    events = [{"name": f"{w.name}.{end}", "payload": encoded('{"n":1}')} for end in "ab"]
    events[1] |= {"source": "s", "key": "k"}
    return w.api("PublishEvents", events=events)["items"]


method(
    "PublishEvents",
    lambda w: {"events": [{"name": f"{w.name}.made"}]},
    draft("events") | {"validate_only": Acts(True)},
    then=published,
)
method("GetEvent", lambda w: {"event": two_events(w)[0]["id"]}, {"event": Acts()}, reads=True)
method(
    "ListEvents",
    lambda w: two_events(w) and {},
    pages("ListEvents", filtered="key = k")
    | {
        "name": Acts("a.b"),
        "omit_payloads": Acts(True),
        "source": Acts("s"),
        "delayed": Acts(True),
    },
    reads=True,
)


def history(w):
    offset = two_events(w)[0]["offset"]
    assert w.job
    return {"offset": offset, "history_only": True}


method(
    "Subscribe",
    history,
    {
        "offset": Acts(),
        "start_time": Acts(FAR),
        "filter.names": Acts(["*.b"]),
        "filter.source": Acts("s"),
        "filter.key": Acts("k"),
        "filter.predicate": Acts("payload.n > 1"),
        "filter.include_system": Acts(True),
        "progress_marks": Tested(
            "ServicesTests/SubscribeFilterTests.swift:progressMarksComeOnRequest"
        ),
        "history_only": Tested("InteropTests/test_sizes.py:test_events"),
    },
    reads=True,
)


def chain(w):
    first = w.enqueue()
    w.enqueue(causation=w.enqueue(causation=first), correlation=first)
    return {"id": first}


method("TraceEvent", chain, {"id": Acts(), "depth": Acts(1), "limit": Acts(1)}, reads=True)


def delayed(w):
    event = {"name": f"{w.name}.a", "not_before_time": in_days(9)}
    return {"event": w.api("PublishEvents", events=[event])["items"][0]["id"]}


method("CancelEvent", delayed, {"event": Acts()})


def hook(w):
    manifest = w.manifest(capabilities={"routes": [{"name": "r", "event": f"{w.name}.made"}]})
    w.api("ApplyModule", manifest=manifest, bundle=w.bundle, enable=True)
    return {"module": w.name, "route": "r"}


method(
    "CallHook",
    hook,
    {
        "module": Acts(),
        "route": Acts(),
        "headers": Acts({"X-GitHub-Event": "push"}),
        "payload": Acts(encoded("[2]")),
        "key": Acts("k"),
        "validate_only": Acts(True),
    },
    then=published,
)

# Types


def definition(w):
    return {"event_type": {"name": f"{w.name}.a"}}


def declared(w):
    return {"event_type": w.api("CreateEventType", **definition(w))["name"]}


def two_types(w):
    for end in "ab":
        w.api("CreateEventType", event_type={"name": f"{w.name}.{end}"})
    return {"filter": f"name:{w.name}"}


def drop_warnings(_, answer):
    """A type has one until the leader has counted its events."""
    for one in [answer, *answer.get("event_types", [])] if isinstance(answer, dict) else []:
        one.pop("warnings", None)


def stored(w, _):
    found = w.attempt("GetEventType", event_type=f"{w.name}.a")
    drop_warnings(w, found)
    return found


def with_a_consumer(w):
    """Whether each of three events of 60 KB is accepted, while nobody acknowledges them."""
    w.api("CreateConsumer", consumer={"name": w.name, "filter": {"names": [f"{w.name}.a"]}})
    event = {"name": f"{w.name}.a", "payload": encoded('"' + "x" * 60_000 + '"')}
    return [isinstance(w.attempt("PublishEvents", events=[event]), dict) for _ in range(3)]


def accepted(w, answer):
    answer.clear()
    return with_a_consumer(w)


def cut_year(w, answer):
    """When the consumer would lose its events."""
    accepted(w, answer)
    return w.api("GetConsumer", consumer=w.name).get("cut_time", "")[:4]


KEEPING = "StateMachineTests/TypeRetentionTests.swift:"
TYPE = {
    "name": Acts(),
    "description": Shown("what it means"),
    "owner": Shown("ada"),
    "labels": LABELS,
    "schema": Acts(encoded('{"type": "object"}'), then=accepted),
    "retention.age": Acts("70000000s", then=cut_year),
    "retention.count": Tested(KEEPING + "consumerIsToldWhatEitherRuleTook"),
    "retention.bytes": Tested(KEEPING + "sumsStayExactUnderRandomChanges"),
    "consumers_win": Acts(True, then=cut_year),
    "hard_cap_bytes": Acts(100_000, {"consumers_win": True}, accepted),
}
OWNED = {"event_type.owner": "ada"}
CHANGE = under("event_type", TYPE) | {"validate_only": Acts(True, OWNED)}
method("CreateEventType", definition, CHANGE, then=stored)
method(
    "UpdateEventType",
    lambda w: declared(w) and definition(w),
    CHANGE | {"update_mask": Acts("labels", OWNED), "expected_version": STALE},
    then=stored,
)
method("GetEventType", declared, {"event_type": Acts()}, then=drop_warnings, reads=True)
method(
    "ListEventTypes",
    two_types,
    pages("ListEventTypes", "owner = x", filter=lambda w: f"name:{w.name}"),
    then=drop_warnings,
    reads=True,
)
method(
    "DeleteEventType",
    declared,
    {"event_type": Acts(), "expected_version": STALE, "validate_only": Acts(True)},
    then=stored,
)
