"""Pools and holds."""

from .cases import LABELS, STALE, Acts, Shown, method, pages, under
from .limits import HOUR, held, pool


def stored(w, _):
    return w.attempt("GetPool", pool=w.name)


def holds(w):
    """Holds the job and the queue."""
    leases = {scope: w.start(w.enqueue()) for scope in ("JOB", "QUEUE")}
    for scope, lease in leases.items():
        w.api("FailExecution", session=w.session, fail=lease | {"hold": HOUR | {"scope": scope}})
    return held(w, None)["holds"]


POOL = under(
    "pool", {"name": Acts(), "units": Acts(), "description": Shown("text"), "labels": LABELS}
)
DRY = {"validate_only": Acts(True)}
method("CreatePool", lambda w: {"pool": {"name": w.name, "units": 3}}, POOL | DRY, then=stored)
method(
    "UpdatePool",
    lambda w: {"pool": {"name": pool(w), "units": 3}},
    POOL | DRY | {"update_mask": Acts("labels"), "expected_version": STALE},
    then=stored,
)
method(
    "DeletePool",
    lambda w: {"pool": pool(w)},
    {"pool": Acts(), "expected_version": STALE} | DRY,
    then=stored,
)
method("GetPool", lambda w: {"pool": pool(w)}, {"pool": Acts()}, reads=True)
method(
    "ListPools",
    lambda w: pool(w) and pool(w, "b") and {},
    pages("ListPools", "name = other"),
    reads=True,
)
method(
    "ListHolds",
    lambda w: holds(w) and {},
    pages("ListHolds", "job = other", orders=False),
    reads=True,
)
method("ReleaseHold", lambda w: {"hold": holds(w)[0]["id"]}, {"hold": Acts()})
