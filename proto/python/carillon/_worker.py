from __future__ import annotations

import contextlib
import functools
import os
import socket
from collections.abc import Callable, Mapping, Sequence
from typing import TYPE_CHECKING, TypeVar

from . import api
from ._context import Context
from ._jobs import Jobs
from ._json import declared_types
from ._nodes import Credentials, Nodes, has_endpoints
from ._service import Service
from ._values import Seconds
from ._version import __version__
from ._work import output, records
from ._work.coroutines import Coroutines
from ._work.loop import Loop
from ._work.runner import Handler, Runner
from ._work.session import MAX_ABANDONED
from ._work.threads import Threads, skip_threads_at_exit

if TYPE_CHECKING:
    from typing_extensions import Unpack

H = TypeVar("H", bound=Handler)


class Worker(Service[Context]):
    """Runs functions in this program as handlers for a cluster's jobs."""

    def __init__(
        self,
        endpoints: str | Sequence[str] | None = None,
        *,
        name: str = "",
        queues: Sequence[str] = (),
        labels: Mapping[str, str] | None = None,
        drain_time: Seconds = 30,
        capture_output: bool = True,
        share_loop: bool = True,
        cancel_tasks: bool = False,
        keep_threads: bool = False,
        max_abandoned: int = MAX_ABANDONED,
        **credentials: Unpack[Credentials],
    ) -> None:
        """Creates a worker for the given `queues`, or by default for all queues.

        When the worker is stopped, running attempts get `drain_time` seconds to finish. With
        `capture_output`, anything that a handler prints or logs also goes to its attempt's log.
        Without `share_loop`, `run` gives each attempt of an `async` handler its own event loop.
        With `cancel_tasks`, `run` cancels the asyncio tasks that a failed handler has started.
        With `keep_threads`, a thread and its thread-local state outlive even a failed attempt.
        Up to `max_abandoned` handlers may keep running after their attempts without occupying a slot.
        """
        super().__init__(drain_time, keep_threads, cancel_tasks, share_loop)
        if max_abandoned < 0:
            raise ValueError(f"max_abandoned must be 0 or more, not {max_abandoned!r}")
        self._max_abandoned = max_abandoned
        # Unit tests import the file that registers the handlers, so only running needs endpoints.
        self._credentials = credentials
        self._nodes = Nodes(endpoints, credentials) if has_endpoints(endpoints) else None
        self._captures_output = capture_output
        host = socket.gethostname()
        self._hello = api.Hello(
            name=name,
            version=__version__,
            host=host,
            labels={"host": host, **(labels or {})},
            queues=[queues] if isinstance(queues, str) else queues,
        )
        self._handlers: dict[tuple[str, str], Handler] = {}

    def include(self, jobs: Jobs) -> None:
        """Registers the functions of all jobs that have been declared so far."""
        for one in jobs:
            self.handler(one.job.handler, module=one.job.module)(one.function)

    def handler(self, name: str, *, module: str = "") -> Callable[[H], H]:
        """Returns a decorator that registers a regular or `async` function as the named handler."""
        if not isinstance(name, str) or not name:
            raise TypeError('missing handler name: use @worker.handler("NAME")')

        def register(function: H) -> H:
            self._check_handler(name, function, (module, name) in self._handlers, "context")
            self._handlers[module, name] = function
            return function

        return register

    def run(
        self, concurrency: int = 4, *, burst: bool = False, max_attempts: int | None = None
    ) -> None:
        """Runs handlers until `stop` is called or, in the main thread, until SIGTERM or SIGINT.

        With `burst`, it also returns once the worker is idle and no execution is ready for it. With
        `max_attempts`, it starts at most that many attempts, and returns when they have ended.

        Waits for the cluster if it is unreachable. Raises `Error` if the cluster rejects the first session.
        """
        work = functools.partial(self._work, concurrency, burst=burst, max_attempts=max_attempts)
        self._run_here(work)

    async def serve(
        self, concurrency: int = 4, *, burst: bool = False, max_attempts: int | None = None
    ) -> None:
        """Like `run`, but runs `async` handlers on the caller's event loop.

        The worker drains when this task is cancelled. It also drains on SIGTERM, unless the
        program has its own handler for that signal.
        """
        work = functools.partial(self._work, concurrency, burst=burst, max_attempts=max_attempts)
        await self._serve(work)

    def _work(
        self,
        concurrency: int,
        coroutines: Coroutines,
        burst: bool = False,
        max_attempts: int | None = None,
    ) -> None:
        if max_attempts is not None and not (isinstance(max_attempts, int) and max_attempts >= 1):
            raise ValueError(f"max_attempts must be 1 or more, or None, not {max_attempts!r}")
        if not self._handlers:
            raise ValueError('the worker has no handlers: add one with @worker.handler("NAME")')
        if not 1 <= concurrency <= 10_000:
            raise ValueError(f"concurrency must be from 1 to 10000, not {concurrency!r}")
        self._nodes = self._nodes or Nodes(None, self._credentials)
        hello = api.Hello(
            name=f"{self._hello.host}-{os.getpid()}",
            process=os.getpid(),
            capacity=concurrency,
            handlers=[api.HandlerName(module=module, name=name) for module, name in self._handlers],
        )
        hello.MergeFrom(self._hello)
        host = hello.labels["host"] or hello.host
        handlers = {key: (one, declared_types(one, Context)) for key, one in self._handlers.items()}
        runner = Runner(self._nodes, handlers, self, coroutines, self._captures_output, host)
        if self._captures_output:
            records.install()
        capture = output.captured() if self._captures_output else contextlib.nullcontext()
        with capture, contextlib.closing(Threads(self._keeps_threads, self._exit_hooks)) as threads:
            limits = self._max_abandoned, burst, max_attempts
            loop = Loop(self._nodes, hello, runner.perform, self._stops, threads, *limits)
            loop.run()
        if self._was_signalled and loop.has_abandoned_handlers:
            skip_threads_at_exit(coroutines.program_loop)
