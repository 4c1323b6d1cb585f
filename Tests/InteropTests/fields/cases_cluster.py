"""Modules, settings, access control and the cluster."""

from .api import encoded
from .cases import STALE, Acts, Guards, Shown, Tested, method, pages, under, values
from .cases_jobs import RETENTION, jobs
from .world import bundle

# Modules


def module(w, _):
    return w.attempt("GetModule", module=w.name), jobs(w, _)


def three_versions(w):
    for version in ("1.0.0", "2.0.0", "3.0.0"):
        w.api("ApplyModule", manifest=w.manifest(version=version), bundle=w.bundle)
    return {"module": w.name}


def disabled(w):
    w.api("DisableModule", module=w.module)
    return {"module": w.name}


method(
    "UploadBundle",
    lambda w: bundle("upload"),
    {
        "hash": Acts(),
        "size": Acts(),
        "offset": Guards(5),
        "data": Acts(),
        "crc32c": Guards(1),
    },
)
method("GetBundle", lambda w: {"hash": w.bundle}, {"hash": Acts()}, reads=True)
method(
    "DownloadBundle",
    lambda w: {"hash": w.bundle},
    {"hash": Acts(), "offset": Guards(1 << 20)},
    reads=True,
)
UNNAMED = {"manifest": lambda w: w.manifest(name=None)}
method(
    "ApplyModule",
    lambda w: {"manifest": w.manifest(), "bundle": w.bundle},
    {
        "manifest": Acts(),
        "bundle": Shown(),
        "expected_version": STALE,
        "validate_only": Acts(True),
        "enable": Acts(True),
        "name": Acts(lambda w: w.name, given=UNNAMED),
        "functions.scripts": Tested(
            "StateMachineTests/RuntimeTests.swift:matchingApplyAndReasonsAgree"
        ),
    },
    then=module,
)
method(
    "ValidateManifest",
    lambda w: {"manifest": w.manifest()},
    {"manifest": Acts(), "name": Acts("m", given=UNNAMED)},
    reads=True,
)
method("GetModule", lambda w: {"module": w.module}, {"module": Acts()}, reads=True)
method("ListModules", lambda w: w.module and {}, pages("ListModules"), reads=True)
CHANGE = {"module": Acts(), "expected_version": STALE}
method("EnableModule", disabled, CHANGE)
method(
    "DisableModule",
    lambda w: {"module": w.module},
    CHANGE | {"note": Shown("why"), "permanent": Shown(True)},
)
method(
    "RollbackModule",
    three_versions,
    CHANGE | {"module_version": Acts("1.0.0"), "validate_only": Acts(True)},
    then=module,
)
method("DeleteModule", disabled, CHANGE | {"validate_only": Acts(True)}, then=module)

# Settings. Every world has the same, so each trial puts them back.

USUAL = {"session_ttl": "600s"}


def changing(observe):
    def then(w, _):
        try:
            return observe(w)
        finally:
            w.api("UpdateSettings", settings=USUAL)

    return then


def reporting(**complete):
    return changing(
        lambda w: w.attempt("CompleteExecution", session=w.session, complete=w.lease | complete)
    )


def trying(name, request):
    return changing(lambda w: isinstance(w.attempt(name, **request(w)), dict))


def scheduled(key):
    return changing(lambda w: [w.api("GetSchedule", schedule=w.schedule)[key]])


def follow_up(w):
    complete = w.lease | {"enqueues": [{"job": w.job}] * 2}
    return {"session": w.session, "complete": complete}


def new_schedule(w):
    return {"schedule": {"job": w.job, "cron": "0 0 29 2 *"}}


def second_consumer(w):
    w.attempt("CreateConsumer", consumer={"name": "first"})
    return {"consumer": {"name": w.name}, "validate_only": True}


PAYLOAD = encoded("[1, 2]")
KEYS = "StateMachineTests/KeepingTests.swift:"
EVENTS = "StateMachineTests/EventRetentionTests.swift:"
ARCHIVE = "StateMachineTests/LogArchiveTests.swift:"
DIRECTORY = Tested(
    "InteropTests/backups/test_destinations.py:test_a_directory_gets_a_backup_daily_and_keeps_the_newest"
)
BUCKET = Tested(
    "InteropTests/backups/test_destinations.py:test_a_large_backup_reaches_a_bucket_in_parts"
)
BACKUPS = {"destination": DIRECTORY, "keep": DIRECTORY, "region": BUCKET, "secret": BUCKET}
SETTINGS = {
    "payload_bytes": Acts(4, then=trying("Enqueue", lambda w: {"job": w.job, "payload": PAYLOAD})),
    "result_bytes": Acts(4, then=reporting(result=PAYLOAD)),
    "event_bytes": Acts(4, then=reporting(events=[{"name": "a.b", "payload": PAYLOAD}])),
    "idempotency_keys": Tested(KEYS + "fullWindowRefusesNewKeysAndExpiresNoneEarly"),
    "idempotency_age": Tested(KEYS + "expiredKeysAreDeletedAsFastAsNewOnesArrive"),
    "queue_depth": Acts(1, then=trying("Enqueue", lambda w: w.waiting and {"job": w.job})),
    "log_bytes_per_attempt": Acts(2048, then=changing(lambda w: w.lease and w.take())),
    "flow_depth": Tested("StateMachineTests/FlowTests.swift:badFlowsAreRefusedWhole"),
    "flow_width": Tested("StateMachineTests/FlowTests.swift:badFlowsAreRefusedWhole"),
    "chain_depth": Tested("StateMachineTests/RareFieldTests.swift:chainEndsAtItsDepth"),
    "chain_budget": Acts(1, then=trying("CompleteExecution", follow_up)),
    "sessions": Acts(1, then=trying("OpenSession", lambda w: {"hello": w.hello()})),
    "schedules": Acts(1, then=trying("CreateSchedule", new_schedule)),
    "jobs": Acts(1, then=trying("CreateJob", lambda w: {"job": w.definition()})),
    "consumers": Acts(1, then=trying("CreateConsumer", second_consumer)),
    "events_must_be_declared": Acts(
        True, then=trying("PublishEvents", lambda w: {"events": [{"name": w.name}]})
    ),
    "redaction_rules": Acts(["pin [0-9]+"], then=changing(lambda w: w.lease and w.take())),
    "no_default_masking": Acts(True, then=changing(lambda w: w.lease and w.take())),
    "confine_roles": Tested("StateMachineTests/ConfinementTests.swift:manifestNeedsRights"),
    "session_ttl": Acts(
        "500s", then=changing(lambda w: w.api("KeepAlive", session=w.session)["ttl"])
    ),
    "kill_grace": Acts("7s", then=changing(lambda w: w.lease and [w.take()[0]["kill_grace"]])),
    "lateness": Acts("7s", then=scheduled("lateness")),
    "catch_up_window": Acts("7s", then=scheduled("catch_up_window")),
    **under("retention", RETENTION),
    "event_retention.age": Tested(EVENTS + "ageLeavesNoEventAuditEventOrMinute"),
    "event_retention.count": Tested(EVENTS + "countKeepsTheNewestAcrossAGap"),
    "event_retention.bytes": Tested(EVENTS + "bytesIncludeEventsFromBeforeTheBound"),
    "log_bucket.url": Tested(ARCHIVE + "formerBucketIsUsedUntilItIsEmpty"),
    "log_bucket.region": Tested(ARCHIVE + "settingNeedsItsSecretAndSurvivesAnEarlierClient"),
    "log_bucket.secret": Tested(ARCHIVE + "objectsOfARetiredBucketAreFoundInTheCurrentOne"),
    "log_bucket.move_after": Tested(ARCHIVE + "logsMoveWhenDueAndTinyOnesNever"),
    "log_bucket.delete_inherited": Tested(
        ARCHIVE + "restoredClusterDeletesInheritedObjectsOnlyWhenTold"
    ),
    **under("backups", BACKUPS),
    "backups.recovery_public_key": Tested(
        "InteropTests/backups/test_restore.py:test_each_backup_opens_with_the_recovery_key_of_its_time"
    ),
    "audit_age": Tested(
        "StateMachineTests/AccessTableTests.swift:auditEventsHaveTheirOwnRetention"
    ),
}
OTHER = {"settings.chain_depth": 7}
method(
    "UpdateSettings",
    lambda w: {"settings": dict(USUAL)},
    under("settings", SETTINGS)
    | {
        "update_mask": Acts("jobs", given=OTHER),
        "expected_version": STALE,
        "validate_only": Acts(True, given=OTHER),
    },
    then=changing(lambda w: w.api("GetSettings")["chain_depth"]),
)

# Access control, which stays off: CheckAccess says what it would permit.

ACCESS = "ServicesTests/AccessTests.swift:"
TABLE = "StateMachineTests/AccessTableTests.swift:"


def permitted(w, _):
    methods = ("GetJob", "ExecuteJob", "PublishEvents", "Work", "DeleteJob")
    asked = [w.api("CheckAccess", method=one, resource=w.job, principal=w.name) for one in methods]
    return [answer.get("binding") for answer in asked]


def binding(w):
    return {"principal": w.name, "role": "OPERATOR"}


def bound(w):
    w.api("CreateBinding", binding=binding(w) | {"names": [w.name]})
    return f"{w.name}-operator"


def token(w):
    return {"token": {"principal": w.name}, "secret_hash": w.secret_hash(), "binding": binding(w)}


def lasts(w, answer):
    return answer["token"]["expire_time"][:4]


BINDING = {
    "name": Acts(lambda w: w.name),
    "principal": Acts(),
    **values("role", Acts(given={"role": None}), "VIEWER OPERATOR PUBLISHER WORKER ADMIN"),
    **values("role", Acts(given={"role": None}), "RUNNER BACKUP APPROVER REPORTER"),
    **dict.fromkeys(
        ("role=SYNCER", "owner"),
        Tested("StateMachineTests/SyncingTests.swift:syncerReachesNothingOutsideItsSet"),
    ),
    "modules": Acts(lambda w: [w.module]),
    "names": Acts(["other"]),
    "queues": Acts(lambda w: [w.other_job]),
    **{
        f"quota.{limit}": Tested(ACCESS + "quotas")
        for limit in ("calls_per_second", "streams", "bytes_per_second")
    },
}
DECADE = Acts("300000000s", then=lasts)
method(
    "CreateBinding", lambda w: {"binding": binding(w)}, under("binding", BINDING), then=permitted
)
method(
    "CreateToken",
    token,
    under("binding", BINDING)
    | {
        "token.principal": Acts(),
        "token.fixed_expiry": Tested(
            "StateMachineTests/TokenRenewalTests.swift:fixedExpirySurvivesARestartAndARotation"
        ),
        "token.subject": Acts(lambda w: f"CN={w.name}", given={"secret_hash": None}),
        "lifetime": DECADE,
        "secret_hash": Acts(),
    },
    then=permitted,
)
method(
    "RotateToken",
    lambda w: {"token": w.token, "secret_hash": w.secret_hash("new")},
    {
        "token": Acts(),
        "overlap": Tested(TABLE + "repeatsChangeNothingAndTheOldSecretServesForTheOverlap"),
        "lifetime": DECADE,
        "secret_hash": Acts(),
    },
)
method(
    "RevokeToken",
    lambda w: {"token": w.token},
    {"token": Acts(), "principal": Acts(lambda w: w.name, given={"token": None})},
)
method(
    "DeleteBinding", lambda w: {"binding": bound(w)}, {"binding": Acts(), "expected_version": STALE}
)
method("ListTokens", lambda w: w.token and {}, pages("ListTokens", "principal = x"), reads=True)
method(
    "ListBindings", lambda w: bound(w) and {}, pages("ListBindings", "principal = x"), reads=True
)
method(
    "ListAuditEvents",
    lambda w: w.token and {},
    pages("ListAuditEvents", "principal = x"),
    reads=True,
)
method(
    "CheckAccess",
    lambda w: bound(w) and {"method": "ExecuteJob", "principal": w.name},
    {"method": Acts(), "resource": Acts("other"), "principal": Acts()},
    reads=True,
)
SIGN_IN = Tested("StateMachineTests/SignInTests.swift:ticketMakesOneSignIn")
LOGIN = Tested(
    "InteropTests/console/test_single_sign_on.py:test_runner_uses_console_and_clusterctl"
)
method(
    "SignIn",
    lambda w: {},
    {"secret_hash": SIGN_IN, "ticket": SIGN_IN, "login": LOGIN, "login_code": LOGIN},
)
ADMIN = Tested("StateMachineTests/RareFieldTests.swift:enablingMakesTheAdminThatItNames")
method("EnableAccess", lambda w: {}, dict.fromkeys(("principal", "secret_hash", "lifetime"), ADMIN))

# The cluster. Newcomers are announced, and never come.

MEMBERS = "ServicesTests/MemberTests.swift:"
CLUSTER = "ServicesTests/ClusterFieldTests.swift:statusZonesAndReplacement"


def newcomer(w):
    return {"name": w.name, "address": f"127.0.0.1:{w.name[1:-1]}"}


def announced(w):
    w.api("AddMember", **newcomer(w))
    return {"member": w.name}


def members(w, answer):
    answer.clear()
    listed = [one for one in w.api("ListMembers")["members"] if one.get("role") == "ANNOUNCED"]
    for member in listed:
        w.api("RemoveMember", member=member["name"])
    return [(one["name"], one.get("promotes")) for one in listed if one["name"] == w.name]


MEMBER = {"validate_only": Acts(True), "expected_configuration_index": STALE}
NEWCOMER = MEMBER | {"address": Acts(), "name": Acts()}
method("AddMember", newcomer, NEWCOMER | {"learner": Acts(True)}, then=members)
method("RemoveMember", announced, MEMBER | {"member": Acts()}, then=members)
for name, fields, test in [
    ("PromoteMember", "member validate_only expected_configuration_index", MEMBERS + "learner"),
    (
        "MoveMember",
        "member address validate_only",
        "ProcessTests/AddressTests.swift:followerMovesByCommand",
    ),
    ("TransferLeadership", "member", MEMBERS + "wipedIsNotUp"),
    ("ReplaceMember", "member address name validate_only expected_configuration_index", CLUSTER),
    ("Compact", "node", "ServicesTests/ServicesTests.swift:compact"),
    (
        "ListSettingsHistory",
        "page_size page_token",
        "StateMachineTests/SettingsHistoryTests.swift:pagesHaveTheNewestVersions",
    ),
    ("GetStatus", "local", CLUSTER),
    (
        "GetEndpoints",
        "known_tag include_urls",
        "InteropTests/library/test_members.py:test_everyone_follows_when_all_nodes_are_replaced",
    ),
    (
        "GetStatus",
        "alerts omit_jobs",
        "InteropTests/rest/test_alerts.py:test_the_api_gives_alerts_on_request",
    ),
    ("ConfirmTime", "validate_only", "InteropTests/rest/test_clocks.py:test_the_way_back"),
    ("UpdateZones", "force", CLUSTER),
    (
        "SaveSnapshot",
        "rate token offset",
        "RecoveryTests/RestoreTests.swift:brokenBackupStreamResumesAndASlowOneKeepsItsRate",
    ),
    (
        "SetLogLevel",
        "level label expires_after",
        "ProcessTests/DoctorTests.swift:logLevelChangesForATime",
    ),
]:
    method(name, lambda w: {}, dict.fromkeys(fields.split(), Tested(test)))
method(
    "UpdateZones", lambda w: {}, {"bundle": Guards(encoded("x")), "validate_only": Tested(CLUSTER)}
)
method("CheckConsistency", lambda w: {}, {"full": Acts(True)})
OTHER_KEY = Tested(
    "InteropTests/backups/test_restore.py:test_a_request_cannot_have_the_keys_sealed_for_another_key"
)
method(
    "CreateBackup", lambda w: {}, under("settings", BACKUPS | {"recovery_public_key": OTHER_KEY})
)
RELEASE = Tested("SchedulerTests/MakeUpTests.swift:aReleaseChoosesWhatIsMadeUp")
method(
    "Release",
    lambda w: {"rerun_running": True},
    {
        "rerun_running": Acts(),
        "validate_only": RELEASE,
        "loss_time": Tested("SchedulerTests/MakeUpTests.swift:runsUpToTheLossAreNotRepeated"),
        "repeat_runs": Tested(
            "InteropTests/backups/test_repeats.py:test_the_operator_can_ask_for_repeats"
        ),
        **values("make_up", RELEASE, "NOTHING LATEST EACH"),
    },
)
method(
    "Diagnose",
    lambda w: {},
    {
        "node": Guards("n9"),
        "local": Tested("InteropTests/notices/test_operators.py:test_a_full_disk_is_reported"),
    },
)
