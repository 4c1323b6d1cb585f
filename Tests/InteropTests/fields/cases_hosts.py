"""Hosts, and attempts that an operator abandons."""

from .cases import Acts, Guards, method, pages


def joined(w, suffix=""):
    """Opens a session on a host that stays listed, and returns the host's name and the session."""
    host = w.name + suffix
    hello = w.hello() | {"labels": {"host": host}, "capabilities": {"boot_id": "first"}}
    return host, w.api("OpenSession", hello=hello)["welcome"]["session"]


def away(w, suffix=""):
    host, session = joined(w, suffix)
    w.api("CloseSession", session=session)
    return host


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
