"""Run plans and one-off commands."""

from .api import METHODS, leaves
from .cases import Acts, Tested, method, under
from .cases_flows import EDITION, REBOOT, TARGET

PLANS = "StateMachineTests/RunPlanTests.swift:"
PREVIEWS = {
    "request": Tested(PLANS + "previewEqualsThePlanOfTheSameRequest"),
    "command": Tested(PLANS + "previewOfAOneOffCommandListsHostsAndWarnsIfThereAreNone"),
    **dict.fromkeys(
        ["schedule", "requeue"],
        Tested(
            "InteropTests/console/test_previews.py:"
            "test_each_way_of_starting_shows_the_values_and_what_else_has_happened"
        ),
    ),
}
LAUNCHED = Tested(
    "StateMachineTests/OneOffCommandTests.swift:commandRunsWithItsSettingsAndIsAudited"
)
FLEET = Tested("InteropTests/handlers/test_plans.py:test_a_one_off_command_runs_on_every_host")

method("GetRunPlan", lambda w: {"execution": w.waiting}, {"execution": Acts()}, reads=True)
# A preview takes the request of another method whole, and reads it with that method's code.
method(
    "PreviewRun",
    lambda w: {"request": {"job": w.job}},
    {
        path: PREVIEWS[path.partition(".")[0]]
        for path, _, kind in leaves(METHODS["PreviewRun"])
        if not kind
    },
    reads=True,
)
method(
    "RunCommand",
    lambda w: {"command": "true", "queue": w.name},
    {
        **dict.fromkeys(["command", "user", "directory", "environment", "queue"], LAUNCHED),
        **dict.fromkeys(["priority", "placement.required"], LAUNCHED),
        **dict.fromkeys(["timeout", "labels", "validate_only", "placement.preferred"], FLEET),
        **dict.fromkeys(under("target", TARGET), FLEET),
        "edition": EDITION,
        "expect_reboot": Tested(REBOOT),
    },
)
