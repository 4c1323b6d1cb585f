"""The tasks that this process has imported. Nothing that comes from the cluster is ever imported."""

from __future__ import annotations

import inspect
import math
import traceback
from collections.abc import Callable, Mapping, Sequence
from contextvars import ContextVar
from typing import TYPE_CHECKING, Any, TypeVar

from .._context import Context
from .._jobs import Jobs

if TYPE_CHECKING:
    from django.tasks import Task
    from typing_extensions import Unpack

    from .._options import JobOptions, ScheduleOptions

T = TypeVar("T", bound="Task[..., Any]")

#: For each backend's alias, its tasks by their dotted paths, without the changes of `using`.
defined: dict[str, dict[str, Task[..., Any]]] = {}
#: The aliases and dotted paths that several functions share.
ambiguous: set[tuple[str, str]] = set()
#: The arguments of `job`, by the task's dotted path.
job_options: dict[str, dict[str, Any]] = {}
running: ContextVar[Context | None] = ContextVar("carillon_task", default=None)


def job(
    *,
    name: str | None = None,
    schedules: Mapping[str, ScheduleOptions] | None = None,
    **options: Unpack[JobOptions],
) -> Callable[[T], T]:
    """Returns a decorator that sets the options and schedules of a task's job. Put it above `@task`.

    `name` replaces the task's dotted path in the job's name, so that the function can be moved.
    """
    if options.keys() & {"queue", "priority"}:
        raise TypeError("@job takes no queue or priority: pass queue_name or priority to @task")
    # Reports a mistake at its own line, whichever backend is configured.
    Jobs("check").job(name or "task", schedules=schedules, **options)

    def declare(task: T) -> T:
        if not hasattr(task, "module_path"):
            raise TypeError("@job needs a task: put it above @task")
        job_options[task.module_path] = {"name": name, "schedules": schedules, **options}
        return task

    return declare


def current_context() -> Context | None:
    """Returns the context of the running task, or None unless `carillon_worker` is running a task."""
    return running.get()


def cluster_priority(priority: int) -> int:
    """Maps Django's priorities, from 100 down to -100, to the cluster's, from 1 to 9."""
    return 5 - int(math.copysign(math.ceil(abs(priority) / 25), priority))


def check_arguments(task: Task[..., Any], args: Sequence[Any], kwargs: Mapping[str, Any]) -> None:
    context = [None] if task.takes_context else []
    try:
        # A decorator may supply some arguments of the function that it wraps.
        inspect.signature(task.func, follow_wrapped=False).bind(*context, *args, **kwargs)
    except TypeError as error:
        raise TypeError(f"invalid arguments for task {task.module_path}: {error}") from None


def fits_inner_function(
    task: Task[..., Any], args: Sequence[Any], kwargs: Mapping[str, Any]
) -> bool:
    """False means that the arguments are wrong, or that a decorator changes them."""
    try:
        inspect.signature(task.func).bind(*[None] * task.takes_context, *args, **kwargs)
    except TypeError:
        return False
    return True


def is_argument_error(task: Task[..., Any], error: BaseException) -> bool:
    """Returns whether the function inside the task's decorators could not be called."""
    inner = inspect.unwrap(task.func)
    entered = [frame.f_code for frame, _ in traceback.walk_tb(error.__traceback__)]
    return (
        isinstance(error, TypeError)
        and inspect.isfunction(inner)
        and inner.__code__ not in entered
        and str(error).startswith(f"{inner.__qualname__}() ")
    )
