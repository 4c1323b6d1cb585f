"""Children, steps and targets."""

from .api import encoded
from .cases import Acts, Guards, Tested, Warns, method, pages

FLOWS = "StateMachineTests/FlowTests.swift:"
TARGETS = "StateMachineTests/TargetTests.swift:"
AWAY = Tested(TARGETS + "manifestSetsHowLongHostsCount")
PARTS = "InteropTests/fields/test_flow_parts.py:test_"
WAVES = Tested(PARTS + "a_canary_runs_first_and_waves_are_a_percentage")
ETL = (
    "InteropTests/handlers/test_nightly_etl.py:"
    "test_steps_share_files_and_conditions_skip_empty_days_and_backfills"
)
EDITION = Tested("InteropTests/fields/test_fields.py:test_the_only_edition_changes_nothing")
STOP_ON_ERROR = Tested(
    "InteropTests/handlers/test_defaults.py:"
    "test_a_script_stops_at_its_first_failed_line_however_it_is_defined"
)
VALUES = "StateMachineTests/StepValueTests.swift:"
OWN_SETTINGS = PARTS + "a_step_has_its_own_process_settings"
REBOOT = PARTS + "a_job_a_step_and_a_one_off_command_wait_for_a_new_boot"
ONE = {"mode": "ONE"}
TARGET = {
    "mode=ONE": Tested(TARGETS + "requestChangesTheTargetOfItsJob"),
    "mode=ALL": Tested(TARGETS + "wavesStopAndARequeueGoesOnInsideAStep"),
    "mode=COUNT": Tested(TARGETS + "requestChoosesHosts"),
    "count": Warns(3, ONE),
    "wave": Warns(2, ONE),
    "wave_percent": WAVES,
    "canary": WAVES,
    "wave_pause": Warns("1s", ONE),
    "stop_after": Warns(1, ONE),
    "wait_for_host": AWAY,
    "seen_within": AWAY,
}
# A job with these fields gets a warning, but a request to run it is rejected.
RUN_TARGET = {
    path: Guards(case.value, case.given) if isinstance(case, Warns) else case
    for path, case in TARGET.items()
}
CHILD_POLICY = {
    "child_policy=FAIL_PARENT": Tested(FLOWS + "failureCancelsSiblingsBeforeTheParentEnds"),
    "child_policy=CONTINUE": Tested(FLOWS + "requeueKeepsWhatCompletedWithItsResults"),
    "child_policy=IGNORE": Tested(FLOWS + "ignoredFailureReachesTheNextStep"),
}
PLACE = "StateMachineTests/PlaceRuleTests.swift:"
VALUE = "StateMachineTests/ValueRuleTests.swift:"
REPEAT = "StateMachineTests/RepeatRuleTests.swift:"
FLOW_KEYS = {"may_move": Tested(PLACE + "aRunMovesOnlyIfItAndItsSubFlowMay")}
STEP_TESTS = {
    "spread": PLACE + "aPartLeavesTheRunsHostOnlyIfItSaysSo",
    "share_workspace": PLACE + "eachRunOfAFlowHasItsOwnWorkspace",
    "inputs": VALUE + "aStepGetsTheRunsValuesThenOutputsThenItsOwn",
    "repeat_on_change": REPEAT + "aStepCanDecideWhetherItRepeatsOnChange",
    "undoes_all": REPEAT + "aStepThatIsTreatedAsDoneRunsOnlyIfItWasUndone",
    "name job needs payload": FLOWS + "scheduledStepsOfAManifestGetPayloadAndCause",
    "command on timeout retries": PARTS + "a_step_has_its_own_command_limits_and_workers",
    "when=SUCCESS when=FAILURE when=ALWAYS allow_failure": PARTS
    + "conditions_decide_which_steps_run",
    "for_each parallel": PARTS + "a_step_fans_out_over_a_list",
    "condition": ETL,
    "user environment launcher launcher_options": OWN_SETTINGS,
    "keep_background": PARTS + "only_the_step_that_asks_keeps_its_background_processes",
    "needs_nothing": "StateMachineTests/ListedOrderTests.swift:"
    "onlyAFlowWithoutNeedsWaitsForItsFirstStep",
    "stop_on_error": "StateMachineTests/MigrationTests.swift:aStepCanOverrideItsJobsWayOfStopping",
    "expect_reboot": REBOOT,
    "secrets.name secrets.environment secrets.file secrets.descriptor": OWN_SETTINGS,
    "retry_delay": VALUES + "aRetryHasTheStepsDelayAndReplacesItsOutputs",
    "undoes undoes_nothing": "StateMachineTests/RequeuePlanTests.swift:"
    "requeueRunsWhatItsDryRunListed",
}
STEPS = {
    f"steps.{field}": Tested(test)
    for fields, test in STEP_TESTS.items()
    for field in fields.split()
}
FAMILY = {
    "parent": Acts(lambda w: w.waiting),
    "children": Acts(lambda w: [{"job": w.job, "payload": encoded("[3]")}]),
}


def flow(w):
    """A cancelled parent with a child and a grandchild."""
    if not hasattr(w, "flow"):
        w.flow = w.enqueue(children=[{"job": w.other_job, "children": [{"job": w.other_job}]}])
        w.api("CancelExecution", execution=w.flow)
    return w.flow


method(
    "GetFlow",
    lambda w: {"execution": flow(w)},
    {"execution": Acts(), "depth": Acts(1)} | pages("GetFlow", None, False, execution=flow),
    reads=True,
)
method(
    "ListChildResults",
    lambda w: {"session": w.session, **w.lease},
    {"session": Acts(), "execution": Acts(), "token": Acts()}
    | {"page_token": Tested(FLOWS + "largeResultsComeByPageToTheLeasesHolder")},
    reads=True,
)
WORKSPACES = "StateMachineTests/RunHostTests.swift:workspaceKeepsItsPartsOnOneWorkerThatSupportsIt"
method(
    "CheckWorkspaces",
    lambda w: {"session": w.session},
    {"session": Acts(), "runs": Tested(WORKSPACES)},
    reads=True,
)
