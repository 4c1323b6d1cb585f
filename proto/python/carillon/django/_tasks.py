"""The tasks that this process has imported. Nothing that comes from the cluster is ever imported."""

from __future__ import annotations

import contextlib
import inspect
import math
import traceback
from collections.abc import Callable, Iterator, Mapping, Sequence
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
#: The parameters that form a task's keys, by the task's dotted path and the argument of `job`.
key_names: dict[str, dict[str, str | Sequence[str]]] = {}
running: ContextVar[Context | None] = ContextVar("carillon_task", default=None)


class Deduplicated(Exception):
    """The error in the result of a call that did not run, because a call with other arguments did."""


def job(
    *,
    name: str | None = None,
    schedules: Mapping[str, ScheduleOptions] | None = None,
    concurrency_key: str | Sequence[str] | None = None,
    deduplication_key: str | Sequence[str] | None = None,
    fairness_key: str | Sequence[str] | None = None,
    **options: Unpack[JobOptions],
) -> Callable[[T], T]:
    """Returns a decorator that sets the options and schedules of a task's job. Put it above `@task`.

    `name` replaces the task's dotted path in the job's name, so that the function can be moved.
    Each key is the name of a parameter, a list of such names, or "*" for all arguments.
    """
    if options.keys() & {"queue", "priority"}:
        raise TypeError("@job takes no queue or priority: pass queue_name or priority to @task")
    # Reports a mistake at its own line, whichever backend is configured.
    jobs = Jobs("check")
    jobs.job(name or "task", schedules=schedules, **options)(print)
    [built] = (one.job for one in jobs)
    keys = {}
    for option, names, pointer in (
        ("concurrency_key", concurrency_key, built.concurrency.key_pointer),
        ("deduplication_key", deduplication_key, built.deduplication.key_pointer),
        ("fairness_key", fairness_key, built.fairness_pointer),
    ):
        if names is None:
            continue
        if not isinstance(names, Sequence) or not all(isinstance(one, str) for one in names):
            raise TypeError(
                f'invalid {option} {names!r}: name parameters, as in ["account", "day"]'
            )
        if pointer:
            raise TypeError(
                f"{option} and the pointer {pointer!r} are the same option: pass only one"
            )
        keys[option] = names

    def declare(task: T) -> T:
        if not hasattr(task, "module_path"):
            raise TypeError("@job needs a task: put it above @task")
        job_options[task.module_path] = {"name": name, "schedules": schedules, **options}
        key_names[task.module_path] = keys
        return task

    return declare


def current_context() -> Context | None:
    """Returns the context of the running task, or None unless `carillon_worker` is running a task."""
    return running.get()


@contextlib.contextmanager
def importing() -> Iterator[None]:
    """Keeps a module that exits from ending a worker or a deploy as if that had succeeded."""
    try:
        yield
    except SystemExit as error:
        raise ImportError(
            f"a module called exit({error.code!r}) while the tasks were being imported: "
            'move that call under if __name__ == "__main__"'
        ) from error


def stand_in(path: str, backend: str) -> Task[..., Any]:
    """Returns a task that describes a result whose function has left the code. It cannot be enqueued."""
    from django.tasks import Task

    def missing(*_: Any, **__: Any) -> None:
        raise LookupError(f"task {path} no longer exists in this program")

    missing.__module__, _, missing.__qualname__ = path.rpartition(".")
    missing.__name__ = missing.__qualname__
    # The constructor would register the task, and the next apply would create its job again.
    task = object.__new__(Task)
    values = {"priority": 0, "queue_name": "default", "run_after": None, "takes_context": False}
    for name, value in {**values, "func": missing, "backend": backend}.items():
        object.__setattr__(task, name, value)
    return task


def is_stand_in(task: Task[..., Any]) -> bool:
    return getattr(task.func, "__globals__", None) is globals()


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
