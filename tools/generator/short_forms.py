"""The short keys and values that both libraries accept in options, as job files and clusterctl do.

`_forms.py` of the Python library and `lib/protobuf/forms.js` of the Node.js package parse the values.
"""

ATTEMPT_KEYS = {
    "retries": "retry.retries",
    "timeout": "timeouts.attempt",
    "total_timeout": "timeouts.total",
    "progress_timeout": "timeouts.progress",
    "start_within": "timeouts.start_within",
    "finish_within": "timeouts.finish_within",
    "kill_grace": "timeouts.kill_grace",
    "without_contact": "timeouts.without_contact",
    "max_overrun": "timeouts.max_overrun",
    "on": "placement.required",
}
# For each message, its short keys and the paths of the fields that they stand for.
ALIASES = {
    "Job": {
        **ATTEMPT_KEYS,
        "timezone": "zone",
        "concurrency_per_key": "concurrency.limit_per_key",
        "concurrency_pointer": "concurrency.key_pointer",
    },
    "EnqueueRequest": {**ATTEMPT_KEYS, "not_before": "not_before_time"},
    "EventDraft": {"not_before": "not_before_time"},
    "Schedule": {
        "timezone": "zone",
        "every": "interval",
        "anchor_time": "interval.anchor_time",
        "at": "at_time",
    },
    "ExclusionWindow": {"timezone": "zone"},
    "ResourceLimits": {"cpu_milliseconds": "cpu_time"},
}
# The field that is meant if a single value stands in place of a message.
MAIN_FIELDS = {
    "Approval": "by",
    "Concurrency": "limit",
    "Deduplication": "conflict",
    "EventFilter": "predicate",
}
TEXT = ("str", "string")
TEXTS = ("_t.Sequence[str]", "string | ReadonlyArray<string>")
INTERVAL = ("float | str | _datetime.timedelta", 'Duration | `${number}${"mo" | "y"}`')
# The Python and TypeScript types that a message, or a key of a message, accepts in addition to its own.
TYPES = {
    "IndexedLabel": TEXT,
    "Interval": INTERVAL,
    "NotifyPolicy": TEXTS,
    "PoolClaim": TEXT,
    "RateLimit": ("str", "`${number}/${string}`"),
    "SecretReference": TEXT,
    "Target": ("int | str", 'number | "all" | "one"'),
    "EnqueueRequest.on": TEXTS,
    "FlowStep.undoes": ("str", '"all" | "none"'),
    "Interval.every": INTERVAL,
    "Job.edition": ("str", '"2027"'),
    "Job.on": TEXTS,
    "Target.wave": ("str", "`${number}%`"),
}
