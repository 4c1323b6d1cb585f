"""The cases of an enqueue, which batches and follow-ups share."""

from .api import encoded
from .attempts import EXECUTION_ATTEMPTS
from .cases import FAR, LABELS, Acts, under
from .cases_flows import CHILD_POLICY, FAMILY, RUN_TARGET
from .cases_jobs import PLACEMENT
from .cases_requests import DEDUPLICATION
from .limits import EXECUTION_LIMITS

NEW = {
    "job": Acts(),
    "payload": Acts(encoded("[2]")),
    "content_type": Acts("text/plain"),
    "queue": Acts(lambda w: w.name + "b"),
    "priority": Acts(1),
    "labels": LABELS,
    **under("placement", PLACEMENT),
    **under("target", RUN_TARGET),
}
ENQUEUE = NEW | {
    **EXECUTION_LIMITS,
    **EXECUTION_ATTEMPTS,
    **DEDUPLICATION,
    "not_before_time": Acts(FAR),
    "delay": Acts("3600s"),
    "start_by_time": Acts(FAR),
    "causation": Acts("0000000000001"),
    "correlation": Acts("0000000000001", then=lambda w, _: "correlation" in w.executions()[0]),
    **CHILD_POLICY,
    **FAMILY,
}
