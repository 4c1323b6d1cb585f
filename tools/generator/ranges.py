"""The ranges that a node enforces, for the fake clients. test_fake_cases.py compares each with a real node."""

DAY, MILLION = 86_400, 1_000_000
ATTEMPT = {
    "priority": (1, 9),
    "labels": (0, 64),
    "retry.retries": (0, 1000),
    "retry.delay": (0, 30 * DAY),
    "retry.max_delay": (0, 30 * DAY),
    "retry.jitter_percent": (0, 100),
    "retry.multiplier_permille": (1000, 100_000),
    "retry.lost_limit": (1, 100),
    "timeouts.attempt": (0, 30 * DAY),
    "timeouts.total": (0, 366 * DAY),
    "timeouts.progress": (0, 30 * DAY),
    "timeouts.start_within": (0, 366 * DAY),
    "timeouts.finish_within": (0, 366 * DAY),
    "timeouts.kill_grace": (0, 3600),
    "timeouts.without_contact": (0, 30 * DAY),
    "timeouts.max_overrun": (0, 30 * DAY),
    "deduplication.window": (0, 31 * DAY),
    "deduplication.key_pointer": (0, 256),
    "deduplication.key": (0, 256),
    "fairness_weight": (1, 1000),
}
# For each message, the paths of fields with their minimum and maximum. These count the seconds of a
# duration, the bytes of a text and the entries of a map. Zero is always valid, and selects the default.
RANGES = {
    "Job": {
        **ATTEMPT,
        "description": (0, 4096),
        "concurrency.limit_per_key": (0, MILLION),
        "rate.permits": (1, MILLION),
        "rate.burst": (0, MILLION),
        "rate.period": (0, 31 * DAY),
        "notify.after_failures": (1, 10_000),
        "notify.longer_than": (0, 400 * DAY),
        "notify.start_within": (0, 400 * DAY),
        "notify.success_within": (0, 400 * DAY),
        "logs.limit_bytes": (1024, 1 << 30),
    },
    "EnqueueRequest": {
        **ATTEMPT,
        "delay": (0, 3660 * DAY),
        "dedup_key": (0, 256),
        "concurrency_key": (0, 256),
        "fairness_key": (0, 256),
    },
    "Schedule": {
        "priority": (1, 9),
        "labels": (0, 64),
        "jitter": (0, DAY),
        "spread": (0, DAY),
        "lateness": (0, DAY),
        "catch_up_window": (0, 366 * DAY),
    },
    "Consumer": {
        "labels": (0, 64),
        "max_in_flight": (0, 10_000),
        "max_deliveries": (0, MILLION),
        "acknowledge_timeout": (0, DAY),
        "lagging_after": (0, 366 * DAY),
        "backoff.delay": (0, DAY),
        "backoff.max_delay": (0, DAY),
        "backoff.jitter_percent": (0, 100),
    },
    "EventDraft": {"key": (0, 256)},
}
