"""Notices. Nothing is delivered, because nothing listens on the port of the webhook and the mail server."""

import base64

from nodes import eventually, free_port

from .cases import CASES, STALE, Acts, Guards, Shown, Tested, method, pages, under, values

ADDRESS = f"127.0.0.1:{free_port()}"
URL = f"http://{ADDRESS}/hook"
TRANSPORTS = {
    "allowed_hosts": [ADDRESS],
    "smtp_url": f"smtp://{ADDRESS}",
    "sender": "c@example.org",
}
KINDS = "FAILED RECOVERED RAN_TOO_LONG DID_NOT_START NO_SUCCESS APPROVAL_WANTED OUTPUT WORKER_LOST"
LOGIN = {"smtp_user": "u", "smtp_password_secret": "s"}


def secret(w):
    """Returns the name of a secret that has the URL."""
    value = base64.b64encode(URL.encode()).decode()
    w.attempt("CreateSecret", secret={"name": w.name + "-url", "value": value})
    return w.name + "-url"


def channel(w):
    w.api("UpdateNoticeSettings", settings=TRANSPORTS)
    return {"name": w.name, "url": URL}


def created(w, suffix=""):
    return w.api("CreateNoticeChannel", channel=channel(w) | {"name": w.name + suffix})["name"]


def stored(w, answer):
    """Deletes it too, so that it hears of no other world's jobs."""
    found = w.attempt("GetNoticeChannel", channel=w.name)
    w.attempt("DeleteNoticeChannel", channel=w.name)
    return found


def waiting(w):
    """A notice for each of two channels that do not exist."""
    job = {"name": w.job, "notify": {"to": [w.name, w.name + "b"]}}
    w.api("UpdateNoticeSettings", settings=TRANSPORTS | {"mail_domain": "example.org"})
    w.api("UpdateJob", job=job, update_mask="notify")
    w.api("UpdateNoticeSettings", settings={})
    assert w.failed
    eventually(
        "the leader's decision", lambda: w.api("ListNotices", recipient=w.name + "b").get("notices")
    )
    return {"recipient": w.name}


def listed(w):
    w.api("DiscardNotices", **waiting(w))
    return {}


def reset(w, answer):
    found = w.api("GetNoticeSettings")
    w.api("UpdateNoticeSettings", settings={})
    return found


SETTINGS = {
    "smtp_url": Guards("http://127.0.0.1", given={"sender": "a@example.org"}),
    "sender": Shown("a@example.org"),
    "smtp_user": Shown("v", given=LOGIN),
    "smtp_password_secret": Shown("t", given=LOGIN),
    "allowed_hosts": Guards(["a/b"]),
    "console_url": Shown(URL),
    "digest_window": Shown("5s"),
    "allow_plaintext": Guards(True, given=LOGIN),
    "trusted_certificates": Guards("no PEM"),
    "proxy": Guards("no URL"),
    "timeout": Shown("5s"),
    "mail_domain": Guards("@example.org"),
    "heartbeat_url": Guards("no URL"),
    "heartbeat_url_secret": Shown("s"),
    "heartbeat_interval": Shown("5s"),
    "operators": Guards(["not a recipient"]),
    "weekly_summary": Shown(True),
    "no_operators": Shown(True),
}
CHANNEL = (
    {
        "name": Acts(),
        "description": Shown("d"),
        "addresses": Acts(["a@example.org"], given={"url": ""}),
        "url": Acts(),
        "url_secret": Acts(secret, given={"url": ""}),
        "signing_secret": Shown(secret),
        "headers": Shown({"A": "b"}),
        "header_secrets": Shown(lambda w: {"A": secret(w)}),
        "body_template": Guards("no JSON"),
        "separate": Shown(True),
        "all_jobs": Shown(True),
        "modules": Shown(["m"]),
    }
    | values("format", Shown(), "JSON SLACK")
    | values("on", Shown(given={"modules": ["m"]}), KINDS + " CLUSTER")
    | {"on=SUMMARY": Guards()}
)
TROUBLES = "StateMachineTests/TroubleTests.swift:"
NOTIFY = {
    "after_failures": Shown(3),
    "on=CLUSTER": Guards(),
    "on=SUMMARY": Guards(),
    "once": Shown(True),
    "to": Guards(["no-channel"]),
    "longer_than": Tested(TROUBLES + "restartDoesNotRepeatAnOverrun"),
    "remind_every": Shown("3600s"),
    "start_within": Tested("InteropTests/notices/test_delivery.py:test_the_other_kinds"),
    "success_within": Tested(TROUBLES + "editsDoNotPutOffNoSuccess"),
    "stopped_for": Tested("StateMachineTests/WatchdogTests.swift:jobCanShortenTheLimitOfAStop"),
    "ignore_disabled": Tested(
        "StateMachineTests/WatchdogTests.swift:definitionCanAllowADisabledSchedule"
    ),
} | values("on", Shown(given={"longer_than": "3600s", "success_within": "3600s"}), KINDS)

for name, field in [("CreateJob", "job"), ("UpdateJob", "job"), ("ApplyJobs", "jobs")]:
    CASES.setdefault(name, {}).update(under(f"{field}.notify", NOTIFY))

method(
    "UpdateNoticeSettings",
    lambda w: {"settings": {"digest_window": "9s"}},
    under("settings", SETTINGS)
    | {"update_mask": Acts("sender"), "expected_version": STALE, "validate_only": Acts(True)},
    then=reset,
)
method(
    "CreateNoticeChannel",
    lambda w: {"channel": channel(w)},
    under("channel", CHANNEL) | {"validate_only": Acts(True)},
    then=stored,
)
method(
    "UpdateNoticeChannel",
    lambda w: {"channel": {"name": created(w), "url": URL + "2"}},
    under("channel", CHANNEL)
    | {"update_mask": Acts("description"), "expected_version": STALE, "validate_only": Acts(True)},
    then=stored,
)
method(
    "DeleteNoticeChannel",
    lambda w: {"channel": created(w)},
    {"channel": Acts(), "expected_version": STALE, "validate_only": Acts(True)},
    then=stored,
)
method("GetNoticeChannel", lambda w: {"channel": created(w)}, {"channel": Acts()}, reads=True)
method(
    "ListNoticeChannels",
    lambda w: created(w) and created(w, "b") and {},
    pages("ListNoticeChannels", filtered=None, orders=False),
    reads=True,
)
method(
    "ListNotices",
    listed,
    pages("ListNotices", filtered=None, orders=False)
    | {"job": Acts("none"), "recipient": Acts(lambda w: w.name), "undelivered": Acts(True)},
    reads=True,
)
method("DiscardNotices", waiting, {"recipient": Acts(), "rejected_only": Acts(True)})
method(
    "TestNotice",
    lambda w: {},
    {"recipient": Tested("InteropTests/notices/test_sending.py:test_a_slow_test_is_sent_once")},
)
