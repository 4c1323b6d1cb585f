"""Secrets and their keys."""

from .api import encoded
from .cases import LABELS, STALE, Acts, Guards, Shown, Tested, method, pages, under

LEASE = Tested("StateMachineTests/SecretTests.swift:onlyTheLiveLeaseGetsValuesAndEachUseIsAudited")
KEYS = Tested(
    "InteropTests/rest/test_secrets.py:test_bad_key_files_are_named_and_a_lost_key_is_replaced"
)
FIELDS = {
    "name": Acts(),
    "description": Shown("what it is for"),
    "labels": LABELS,
    "modules": Acts(["other"]),
    "no_jobs": Acts(True),
    "admin_only": Tested(
        "StateMachineTests/SyncingTests.swift:onlyAnAdminChangesTheModuleOfAnAdminOnlySecret"
    ),
}


def definition(w, end=""):
    return {"secret": {"name": w.name + end, "value": encoded("value")}}


def made(w, end=""):
    return w.api("CreateSecret", **definition(w, end))["name"]


def stored(w, _):
    """The secret, and whether a job would get it."""
    job = w.definition(secrets=[{"name": w.name}])
    said = w.api("CreateJob", job=job, validate_only=True).get("warnings", [])
    return w.attempt("GetSecret", secret=w.name), [one for one in said if "will fail" in one]


method(
    "CreateSecret",
    definition,
    under("secret", FIELDS | {"value": Acts()}) | {"validate_only": Acts(True)},
    then=stored,
)
method(
    "UpdateSecret",
    lambda w: {"secret": {"name": made(w), "description": "new"}},
    under("secret", FIELDS | {"value": KEYS})
    | {"update_mask": Acts("labels"), "expected_version": STALE, "validate_only": Acts(True)},
    then=stored,
)
method(
    "DeleteSecret",
    lambda w: {"secret": made(w)},
    {"secret": Acts(), "expected_version": STALE, "validate_only": Acts(True)},
    then=stored,
)
method("GetSecret", lambda w: {"secret": made(w)}, {"secret": Acts()}, reads=True)
method(
    "ListSecrets",
    lambda w: made(w) and made(w, "b") and {"filter": f"name:{w.name}"},
    pages("ListSecrets", "creator = x", filter=lambda w: f"name:{w.name}"),
    reads=True,
)
method("GetSecretKeys", lambda w: {}, {"local": KEYS}, reads=True)
method("RotateSecretKey", lambda w: {}, {"key": Guards("0" * 16), "force": KEYS})
method(
    "ResolveSecrets",
    lambda w: {"session": w.session} | w.lease,
    dict.fromkeys(("session", "execution", "token"), Acts()) | {"names": LEASE},
)
