"""Incidents and silences."""

from .cases import Acts, Shown, method, pages
from .cases_hosts import away
from .cases_notices import waiting
from .world import World, in_days

FILTERS = {"job": Acts("none"), "host": Acts("none")}


def incident(w):
    waiting(w)
    return {"incident": f"job/{w.job}"}


def silence(job):
    return {"silence": {"job": job, "until_time": in_days(3)}}


def created(w, job):
    return w.api("CreateSilence", **silence(job))["id"]


def stored(w, _):
    return w.api("ListSilences", job=w.job).get("silences", [])


method(
    "ListIncidents",
    lambda w: incident(w) and incident(World(w.api)) and {},
    pages("ListIncidents", filtered=None, orders=False) | FILTERS,
    reads=True,
)
method(
    "AcknowledgeIncident", incident, {"incident": Acts(), "note": Shown("why"), "undo": Acts(True)}
)
method(
    "CreateSilence",
    lambda w: silence(w.job),
    {
        "silence.job": Acts(),
        "silence.host": Acts(away, given={"silence.job": ""}),
        "silence.until_time": Acts(),
        "silence.note": Shown("why"),
        "validate_only": Acts(True),
    },
    then=stored,
)
method(
    "ListSilences",
    lambda w: created(w, w.job) and created(w, w.other_job) and {},
    pages("ListSilences", filtered=None, orders=False) | FILTERS,
    reads=True,
)
method("DeleteSilence", lambda w: {"silence": created(w, w.job)}, {"silence": Acts()}, then=stored)
