"""The cases of rates, pools, keys and holds in the requests of jobs, executions, queues and workers."""

import json

from .api import encoded
from .cases import Acts, Guards, Shown, under, values


def pool(w, suffix=""):
    w.attempt("CreatePool", pool={"name": w.name + suffix, "units": 2})
    return w.name + suffix


def enqueue(w, keys, in_request):
    for key in keys:
        own = {"fairness_key": key} if in_request else {}
        w.attempt("Enqueue", job=w.name, payload=encoded(json.dumps({"vm": key})), **own)


def starts(keys="aab", in_request=False):
    """Observes how many executions with these keys start at once."""

    def then(w, _):
        enqueue(w, keys, in_request)
        return len(w.take())

    return then


def shares(w, _):
    """The keys of what starts when a worker's room is short. The requests for `a` give it a weight."""
    own = {"job": w.name, "fairness_key": "a", "fairness_weight": 1}
    other = {"job": w.name, "fairness_key": "b"}
    w.api("EnqueueBatch", requests=[own] * 9 + [other] * 9)
    w.take()
    return (
        sum(one["state"] == "RUNNING" and one["fairness_key"] == "b" for one in w.executions()) > 6
    )


def keys(w, _):
    enqueue(w, "a", in_request=False)
    return [one.get("fairness_key") for one in w.executions()]


def used(w, _):
    w.take()
    return w.api("GetPool", pool=w.name).get("units_in_use")


def held(w, _):
    return w.api("ListHolds", filter=f"job = {w.name}")


STARTS, KEYED = starts(), starts(in_request=True)
SLOW = {"permits": 1, "period": "3600s"}
RATE = {
    "permits": Acts(1, {"permits": 10**6, "period": "3600s"}, STARTS),
    "period": Acts("2000000s", {"permits": 1000}, STARTS),
    "burst": Acts(2, SLOW, STARTS),
}
EVEN_RATE = under("rate", {"burst": Guards(2, SLOW), "key_pointer": Guards("/vm", SLOW)})
JOB_LIMITS = {
    **under("rate", RATE | {"key_pointer": Acts("/vm", SLOW, STARTS)}),
    "concurrency.limit_per_key": Acts(1, then=KEYED),
    "concurrency.key_pointer": Acts("/vm", {"concurrency.limit_per_key": 1}, STARTS),
    "pools.pool": Acts(pool, then=STARTS),
    "pools.units": Acts(2, {"pools.pool": pool}, STARTS),
    "fairness_pointer": Acts("/vm", then=keys),
    "fairness_weight": Acts(100, then=shares),
}
EXECUTION_LIMITS = {
    "concurrency_key": Shown("a"),
    "fairness_key": Shown("a"),
    "fairness_weight": Guards(1001),
    "pools.pool": Acts(pool, then=used),
    "pools.units": Acts(2, {"pools.pool": pool}, used),
}
QUEUE_LIMITS = {
    **under("rate", RATE | {"key_pointer": Guards("/vm", SLOW)}),
    "concurrency_per_key": Acts(1, then=KEYED),
    "depth_limit_per_key": Acts(1, then=KEYED),
    "weights.key": Acts("b", {"weights.weight": 100}, shares),
    "weights.weight": Acts(100, {"weights.key": "b", "weights.weight": 1}, shares),
}
HOUR = {"scope": "JOB", "span": "3600s"}
HOLD = under(
    "hold",
    {
        **values("scope", Acts(given={"span": "3600s"}, then=held), "JOB QUEUE"),
        # The execution of the scene has neither.
        **values("scope", Guards(given=HOUR), "KEY POOL"),
        "name": Guards("other", HOUR),
        "span": Guards("86401s", HOUR),
    },
)
