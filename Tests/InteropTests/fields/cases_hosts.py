"""Hosts, and attempts that an operator abandons."""

from .cases import Acts, Guards, Shown, Tested, method, pages
from .world import in_days


def joined(w, suffix=""):
    """Opens a session on a host that stays listed, and returns the host's name and the session."""
    host = w.name + suffix
    hello = w.hello() | {"labels": {"host": host}, "capabilities": {"boot_id": "first"}}
    return host, w.api("OpenSession", hello=hello)["welcome"]["session"]


def away(w, suffix=""):
    host, session = joined(w, suffix)
    w.api("CloseSession", session=session)
    return host


def drained(w):
    request = {"host": away(w)}
    w.api("DrainHost", **request)
    return request


method(
    "DrainHost",
    lambda w: {"host": away(w)},
    {
        "host": Acts(),
        "note": Shown("why"),
        "permanent": Shown(True),
        "until_time": Shown(in_days(2)),
        "hold_steps": Tested(
            "StateMachineTests/HostMaintenanceTests.swift:heldStepsWaitForTheirWorkspace"
        ),
    },
)
method("ResumeHost", drained, {"host": Acts()})
method(
    "PreviewDrain",
    lambda w: {"host": away(w)},
    {"host": Acts(), "duration": Guards("-1s")},
    reads=True,
)
method("GetHost", lambda w: {"host": away(w)}, {"host": Acts()}, reads=True)
method(
    "ListHosts",
    lambda w: away(w) and away(w, "b") and {},
    pages("ListHosts", 'name = "none"', orders=False),
    reads=True,
)
method("ForgetHost", lambda w: {"host": away(w)}, {"host": Acts()})
method(
    "AbandonExecution",
    lambda w: {"execution": w.lease["execution"], "force": True},
    {
        "execution": Acts(),
        "reason": Acts("why"),
        "attempt": Guards(9),
        "cancel": Acts(True),
        "force": Acts(),
    },
    then=lambda w, _: w.execution(),
)


def allows_app(w, _):
    """Whether a one-off command may run on the host as the user `app`."""
    request = {"command": "true", "user": "app", "placement": {"required": f"host = {w.name}"}}
    return isinstance(w.attempt("RunCommand", **request, validate_only=True), dict)


SSH = {"connection.launcher": "ssh", "connection.worker_selector": "host = nowhere"}
ADDED = "StateMachineTests/AddedHostTests.swift:"
method(
    "AddHost",
    lambda w: {"host": w.name, "connection": {"launcher": "none"}},
    {
        "host": Acts(),
        "labels": Acts({"role": "web"}),
        "connection.launcher": Acts(),
        "connection.options": Acts({"user": "deploy"}),
        "connection.secret": Tested(ADDED + "leaseCarriesTheConnectionAndSurvivesARestart"),
        "connection.users": Acts(["app"], SSH, allows_app),
        "connection.worker_selector": Acts("zone = inner"),
        "replace": Tested(ADDED + "resultOfAReplacedTestIsIgnored"),
        "validate_only": Acts(True),
    },
    then=lambda w, _: w.api("ListHosts", filter=f'name = "{w.name}"').get("hosts"),
)
