"""Issuers. No provider is contacted."""

from .cases import LABELS, STALE, Acts, Shown, Tested, method, pages, under


def tested(test, fields):
    case = Tested(f"InteropTests/console/test_single_sign_on.py:test_{test}")
    return dict.fromkeys(fields.split(), case)


def definition(name):
    return {"name": name, "url": "https://id.invalid", "client_id": "carillon"}


def issuer(w, suffix=""):
    return w.api("CreateIssuer", issuer=definition(w.name + suffix))["name"]


def two_people(w):
    for name in w.name, w.name + "b":
        w.api("CreateBinding", binding={"principal": name, "role": "VIEWER"})
        w.api("SetLockOut", principal=name, locked=True)
    return {}


def stored(w, _):
    """Also deletes the issuer, because a cluster can have only a few."""
    found = w.attempt("GetIssuer", issuer=w.name)
    w.attempt("DeleteIssuer", issuer=w.name)
    return found


CODE, JWT = "code_flow_uses_pkce_state_and_nonce", "pipeline_logs_in_with_bound_claims"
ISSUER = under(
    "issuer",
    {"name": Acts(), "url": Acts(), "description": Shown("text"), "labels": LABELS}
    | tested(CODE, "client_id client_secret_name scopes")
    | tested(JWT, "audience bound_claims groups_claim sign_in_lifetime")
    | tested("private_authority_and_proxy", "trusted_certificates proxy"),
)
DRY = {"validate_only": Acts(True)}
method("CreateIssuer", lambda w: {"issuer": definition(w.name)}, ISSUER | DRY, then=stored)
method(
    "UpdateIssuer",
    lambda w: {"issuer": definition(issuer(w)) | {"client_id": "other"}},
    ISSUER | DRY | {"update_mask": Acts("labels"), "expected_version": STALE},
    then=stored,
)
method(
    "DeleteIssuer",
    lambda w: {"issuer": issuer(w)},
    {"issuer": Acts(), "expected_version": STALE} | DRY,
    then=stored,
)
method("GetIssuer", lambda w: {"issuer": issuer(w)}, {"issuer": Acts()}, reads=True)
method(
    "ListIssuers",
    lambda w: issuer(w) and issuer(w, "b") and {},
    pages("ListIssuers", "name = other"),
    reads=True,
)
method(
    "GetSignInOptions",
    lambda w: {},
    tested(CODE, "issuer") | tested("runner_uses_console_and_clusterctl", "browser_login"),
    reads=True,
)
PERSON = "person_is_found_by_address_and_locked_out"
method("SetLockOut", lambda w: {}, tested(PERSON, "principal locked"))
method("GetDisplayNames", lambda w: {}, tested(PERSON, "principals"), reads=True)
method("ListPeople", two_people, pages("ListPeople", "principal = other"), reads=True)
method(
    "ExchangeToken",
    lambda w: {},
    tested(CODE, "code code_verifier redirect_uri nonce") | tested(JWT, "secret_hash issuer jwt"),
)
