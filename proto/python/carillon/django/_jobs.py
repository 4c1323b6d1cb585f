"""Builds a task's job from the backend's defaults and the options of `@job`, and checks its keys."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from django.tasks import DEFAULT_TASK_QUEUE_NAME, Task
from django.tasks.exceptions import InvalidTask

from .. import api
from .._jobs import Declaration, definition
from .._messages import ALIASES
from .._values import decode, encode
from . import _keys, _tasks
from . import _results as results

#: The options whose members are independent, so that a task can override some of the defaults.
_GROUPS = "retry", "timeouts", "concurrency", "resources", "logs", "retention", "notify", "labels"


def options_of(task: Task[..., Any], backend: Mapping[str, Any]) -> dict[str, Any]:
    """Returns the options for `Jobs.job`, apart from the name. `backend` has the backend's options."""
    own = _tasks.job_options.get(task.module_path, {})
    defaults = {
        "edition": backend.get("EDITION"),
        **_without_other_spellings(backend["JOBS"], own),
    }
    options = {**defaults, **own}
    for group in _GROUPS:
        if isinstance(defaults.get(group), Mapping) and isinstance(own.get(group), Mapping):
            options[group] = {**defaults[group], **own[group]}
    options.pop("name", None)
    options["indexed_labels"] = [*(options.get("indexed_labels") or []), {"key": results.ID_LABEL}]
    if task.queue_name != DEFAULT_TASK_QUEUE_NAME:
        options["queue"] = task.queue_name
    if task.priority:
        options["priority"] = _tasks.cluster_priority(task.priority)
    return options


def add_pointers(job: api.Job, task: Task[..., Any]) -> None:
    """Turns the parameters that `@job` names into the job's pointers."""
    names, rule = _tasks.key_names.get(task.module_path, {}), job.deduplication
    if pointer := _keys.shared_pointer(rule, task):
        rule.key_pointer = pointer
    for option, value in names.items():
        try:
            pointer = _keys.Parameters(task).pointer(value)
        except ValueError as error:
            raise InvalidTask(f"invalid {option} of task {task.module_path}: {error}") from None
        if option == "concurrency_key":
            job.concurrency.key_pointer = pointer
            job.concurrency.limit_per_key = job.concurrency.limit_per_key or 1
        elif option == "deduplication_key":
            rule.key_pointer = pointer or _keys.NO_ARGUMENTS
            rule.conflict = rule.conflict or rule.KEEP
        else:
            job.fairness_pointer = pointer


def complete_schedules(declared: Declaration, task: Task[..., Any]) -> None:
    """Checks the arguments of each schedule, and gives it its keys."""
    for schedule in declared.schedules:
        payload = decode(schedule.payload, schedule.content_type) or {}
        try:
            run = results.new_result(task, "", payload, {})
            _tasks.check_arguments(task, run.args, run.kwargs)
        except TypeError as error:
            place = f"schedule {schedule.name!r} of task {task.module_path}"
            raise InvalidTask(f"{place}: {error}") from None
        call = _keys.Call(task, payload)
        for _, pointer in _keys.pointers(declared.job):
            call.expose(pointer)
        if call.payload != payload:
            schedule.payload = encode(call.payload, "the payload")


def key_problems(
    declarations: list[tuple[Declaration, Task[..., Any]]], defaults: Mapping[str, Any]
) -> Iterator[tuple[str, str]]:
    """Yields the ID and the text of a system check for each key that does not do what it seems to."""
    shared = {key: value for key, value in defaults.items() if key != "schedules"}
    # A pointer in JOBS is only meant for the tasks that have its parameter.
    inherited = {
        (name, pointer)
        for name, pointer in _keys.pointers(definition("task", shared))
        if any(_keys.Parameters(task).can_match(pointer) for _, task in declarations)
    }
    for declared, task in declarations:
        job, parameters, path = declared.job, _keys.Parameters(task), task.module_path
        for name, pointer in _keys.pointers(job):
            is_whole = name == "deduplication key" and pointer in ("/args", "/kwargs")
            if not (is_whole or parameters.can_match(pointer) or (name, pointer) in inherited):
                yield (
                    "W001" if parameters.are_hidden else "E003",
                    f"the pointer {pointer!r} never finds the {name} of task {path}{parameters}: "
                    "use /kwargs/NAME or /args/INDEX with one of its parameters",
                )
                continue
            if parameters.may_shift(pointer):
                yield (
                    "W004",
                    f"a decorator may supply arguments of task {path}{parameters}, so a call with "
                    f"positional arguments may not get its {name}: make the key's parameters "
                    "keyword-only, as in (client, *, account)",
                )
            for one in declared.schedules:
                call = _keys.Call(task, decode(one.payload, "") or {})
                if not call.shows(pointer):
                    yield (
                        "W003",
                        f"the runs of schedule {one.name!r} do not share the {name} of other calls of "
                        f"task {path}: give its payload a string or a number at {pointer!r}",
                    )


def _without_other_spellings(defaults: dict[str, Any], own: dict[str, Any]) -> dict[str, Any]:
    """Drops the defaults that `own` sets under another name, such as `retries` for `retry.retries`."""
    kept = dict(defaults)
    for alias, path in ALIASES["Job"].items():
        group, _, name = path.rpartition(".")
        members = own.get(group) if group else own
        if isinstance(members, dict) and members.get(name) is not None:
            kept.pop(alias, None)
        if own.get(alias) is not None:
            if not group:
                kept.pop(name, None)
            elif isinstance(kept.get(group), dict):
                kept[group] = {**kept[group], name: None}
    return kept
