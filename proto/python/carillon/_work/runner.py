"""Calls an attempt's handler function on its own thread, and builds the report of its outcome."""

from __future__ import annotations

import asyncio
import contextlib
import inspect
import os
import traceback
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from typing import Any

from .. import api
from .._calls import retried, run
from .._context import Context
from .._errors import Error
from .._masking import Masker
from .._method import Method, Request, Response
from .._nodes import Nodes
from .._values import encode
from . import output
from .attempt import Attempt

Handler = Callable[[Context], Any]

_MAX_RESULT_BYTES = 1 << 20
_MAX_REPORT_BYTES = (4 << 20) - 1024
_MAX_CHILDREN_BYTES = 64 << 20


@dataclass
class Runner:
    nodes: Nodes
    #: Maps a module and a handler name to the function.
    handlers: dict[tuple[str, str], Handler]
    #: The event loop for `async` handlers. If it is None, each attempt gets its own loop.
    loop: asyncio.AbstractEventLoop | None
    captures_output: bool
    #: The worker's `host` label.
    host: str

    def perform(self, attempt: Attempt) -> api.WorkRequest:
        lease = attempt.lease
        try:
            function = self.handlers.get((lease.module, lease.handler))
            if function is None:
                raise LookupError(f"this worker has no handler {lease.handler!r}")
            secrets = self._secrets(attempt)
            attempt.masker = Masker(secrets.values(), lease.masking)
            context = Context(attempt, secrets, self._children(attempt), self.host)
        except Exception as error:
            return attempt.failure("FAILED", f"cannot start the handler: {error}", "NOT_STARTED")
        # Set the flag before checking `stop`, so that a started attempt is never reported as not started.
        attempt.has_started = True
        if attempt.stop is not None:
            return attempt.stop
        if self.captures_output:
            output.current.set(attempt)
        try:
            value = function(context)
            if value is not None and inspect.isawaitable(value):
                value = self._wait(value, attempt)
            end = _completion(attempt, context, value, function)
        except BaseException as error:
            end = attempt.failure("FAILED", _describe(error, attempt), **context._retry)
        if attempt.log:
            attempt.log.flush(is_cut=attempt.stop is not None)
        if "snooze" in context._retry or "hold" in context._retry:
            end = attempt.failure(
                "SNOOZED", "the handler asked to be run again later", "SNOOZED", **context._retry
            )
        return attempt.log_failure() or end

    def _wait(self, awaitable: Awaitable[Any], attempt: Attempt) -> Any:
        async def guarded() -> tuple[Any, BaseException | None]:
            loop, task = asyncio.get_running_loop(), asyncio.current_task()
            assert task

            def cancel() -> None:
                with contextlib.suppress(RuntimeError):  # The loop is closed.
                    loop.call_soon_threadsafe(task.cancel)

            attempt.cancel_task = cancel
            if attempt.signal.is_set():
                cancel()
            try:
                return await awaitable, None
            except (Exception, SystemExit, asyncio.CancelledError) as error:
                # A SystemExit that left the task would end the program's loop.
                return None, error

        if self.loop:
            value, error = asyncio.run_coroutine_threadsafe(guarded(), self.loop).result()
        else:
            value, error = asyncio.run(guarded())
        if error is not None:
            raise error
        return value

    def _secrets(self, attempt: Attempt) -> dict[str, bytes]:
        if not attempt.lease.secrets:
            return {}
        request = api.ResolveSecretsRequest(
            session=attempt.session,
            execution=attempt.lease.execution,
            token=attempt.token,
            names=sorted({secret.name for secret in attempt.lease.secrets}),
        )
        answer = self._ask(attempt, api.SecretService.ResolveSecrets, request)
        return {one.name: one.value for one in answer.values}

    def _children(self, attempt: Attempt) -> list[api.ChildResult]:
        children, token, size = attempt.lease.children[:], attempt.lease.children_page_token, 0
        while token:
            request = api.ListChildResultsRequest(
                session=attempt.session,
                execution=attempt.lease.execution,
                token=attempt.token,
                page_token=token,
            )
            page = self._ask(attempt, api.WorkerService.ListChildResults, request)
            children += page.children
            token, size = page.next_page_token, size + page.ByteSize()
            if size > _MAX_CHILDREN_BYTES:
                raise ValueError(
                    "the results of the steps or children exceed 64 MiB: return references to large data instead"
                )
        return children

    def _ask(
        self, attempt: Attempt, method: Method[Request, Response], request: Request
    ) -> Response:
        """Retries a call until the attempt is stopped, so that a leader change does not fail it."""
        while True:
            try:
                return run(retried(self.nodes, replace(method, needs_key=False), request, 5))
            except Error as error:
                if not (error.is_outage or error.retry_after) or attempt.signal.wait(
                    error.retry_after or 0.1
                ):
                    raise


def _completion(
    attempt: Attempt, context: Context, value: Any, function: Handler
) -> api.WorkRequest:
    def wrong(problem: str, reason: str) -> api.WorkRequest:
        code = getattr(inspect.unwrap(function), "__code__", None)
        place = f"{os.path.basename(code.co_filename)}:{code.co_firstlineno}: " if code else ""
        return attempt.failure(
            "FAILED", attempt.masker.text(place + problem), reason, **context._retry
        )

    try:
        result = attempt.masker.json(encode(value, "the result"))
    except TypeError as error:
        return wrong(str(error), "HANDLER_OUTPUT")
    if len(result) > _MAX_RESULT_BYTES:
        return wrong(
            f"the result is {len(result)} bytes, which exceeds the limit of 1 MiB",
            "RESULT_TOO_LARGE",
        )
    end = api.WorkRequest()
    complete = end.complete
    complete.execution, complete.token, complete.result = context.execution, attempt.token, result
    if context._events:
        complete.events.extend(context._events)
        if end.ByteSize() > _MAX_REPORT_BYTES:
            return wrong(
                "the result and the emitted events exceed the combined limit of 4 MiB",
                "RESULT_TOO_LARGE",
            )
    return end


def _describe(error: BaseException, attempt: Attempt) -> str:
    """Logs the stack, and returns the attempt's error."""
    trace = error.__traceback__
    while trace and trace.tb_frame.f_code.co_filename == __file__:
        trace = trace.tb_next
    try:
        attempt.write(
            "".join(traceback.format_exception(type(error), error, trace)), api.LogLine.STDERR
        )
        text = str(error)
    except BaseException:  # The exception's own methods are the handler's code too.
        text = ""
    if isinstance(error, SystemExit) and not isinstance(error.code, str):
        text = f"the handler exited with code {text or 0} instead of returning"
    elif isinstance(error, KeyError):
        text = f"KeyError: {text}"
    return attempt.masker.text(text or type(error).__name__)
