"""Calls an attempt's handler function on its own thread, and builds the report of its outcome."""

from __future__ import annotations

import inspect
import math
import os
import traceback
import warnings
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from .. import _traces, api
from .._calls import retried, run
from .._context import Context
from .._errors import Error
from .._json import dumps_result
from .._masking import Masker
from .._method import Method, Request, Response
from .._nodes import Nodes
from .._service import Service
from .._unawaited import Work, current, watch_coroutines
from .._values import seconds
from . import output
from .attempt import Attempt
from .coroutines import Coroutines

Handler = Callable[[Context], Any]

_LIBRARY = os.path.dirname(os.path.dirname(__file__)) + os.sep
_DEFAULT_RESULT_BYTES = 1 << 20
_MAX_REPORT_BYTES = (4 << 20) - 1024
_MAX_CHILDREN_BYTES = 64 << 20


class UnusableResult(ValueError):
    """Raised inside the hooks if a handler has returned a result that cannot be reported."""


@dataclass
class Runner:
    nodes: Nodes
    #: Maps a module and a handler name to the function, and to the types of its payload and config.
    handlers: dict[tuple[str, str], tuple[Handler, tuple[Any, ...]]]
    #: The worker, which has the hooks.
    service: Service[Context]
    coroutines: Coroutines
    captures_output: bool
    #: The worker's `host` label.
    host: str

    def perform(self, attempt: Attempt) -> api.WorkRequest:
        lease = attempt.lease
        try:
            # For a team's worker, the cluster puts handlers without a module into the team's library module.
            module = lease.module if (lease.module, lease.handler) in self.handlers else ""
            function, types = self.handlers.get((module, lease.handler), (None, ()))
            if function is None:
                raise LookupError(f"this worker has no handler {lease.handler!r}")
            secrets = self._secrets(attempt)
            attempt.masker = Masker(secrets.values(), lease.masking)
            context = Context(attempt, secrets, self._children(attempt), self.host)
        except Exception as error:
            why = f"cannot start the handler: {error}"
            return attempt.stop or attempt.failure("FAILED", why, "NOT_STARTED")
        # Set the flag before checking `stop`, so that a started attempt is never reported as not started.
        attempt.has_started = True
        if attempt.stop is not None:
            return attempt.stop
        if self.captures_output:
            output.current.set(attempt)
            if secrets:
                output.with_secrets[attempt] = frozenset(secrets.values())
        attempt.may_roll_back = self.service._may_roll_back
        _traces.adopt(context.traceparent)
        deadline = attempt.start + (seconds(lease.timeout) or math.inf)
        work = Work(lease.await_work, deadline, context.no_retry)
        if work.is_awaited:
            watch_coroutines(warnings)
        attempt.wait = partial(self._wait, attempt=attempt)
        recording = current.set(work)
        end = self._call(function, types, context, attempt, work)
        work.close()
        del attempt.wait  # It refers to the attempt, which must be freed with its payload.
        current.reset(recording)
        output.with_secrets.pop(attempt, None)
        is_snoozed = "snooze" in context._retry or "hold" in context._retry
        if is_snoozed and (context._events or context._enqueues):
            warning = "the attempt was snoozed, so its events and follow-ups are dropped"
            attempt.write(f"warning: {warning}\n", stream=api.LogLine.STDERR)
        if attempt.log:
            attempt.log.flush(is_cut=attempt.stop is not None)
        if is_snoozed:
            end = attempt.failure(
                "SNOOZED", "the handler asked to be run again later", "SNOOZED", **context._retry
            )
        return attempt.log_failure() or end

    def _call(
        self,
        function: Handler,
        types: tuple[Any, ...],
        context: Context,
        attempt: Attempt,
        work: Work,
    ) -> api.WorkRequest:
        end: api.WorkRequest | None = None

        def finish(value: Any) -> api.WorkRequest:
            nonlocal end
            work.check()
            # The execution may run again, so a hook must not commit the handler's work.
            stop = attempt.overriding_stop(has_completed=True)
            if stop is not None and stop.fail.outcome != api.Attempt.CANCELLED:
                end = stop
                cls = TimeoutError if end.fail.outcome == api.Attempt.TIMEOUT else InterruptedError
                raise cls(end.fail.error)
            # The hooks now commit, even if the timeout comes meanwhile.
            attempt.may_roll_back = False
            end = _completion(attempt, context, value, function)
            if end.HasField("fail"):
                raise UnusableResult(end.fail.error)
            return end

        try:
            try:
                if types:
                    context._convert(*types)
            except Exception as error:
                self.service._show_to_hooks(error, context)
                raise
            return self.service._call(function, context, attempt.wait, finish)
        except BaseException as error:
            # The outcome that `finish` has chosen stays, even if a hook has replaced the exception.
            if end is not None and end.HasField("fail"):
                return end
            return attempt.failure("FAILED", _describe(error, attempt), **context._retry)

    def _wait(self, awaitable: Awaitable[Any], attempt: Attempt) -> Any:
        def started(cancel: Callable[[], None]) -> None:
            attempt.cancel_task = cancel
            if attempt.signal.is_set():
                cancel()

        def missed() -> None:
            attempt.cancel_task = None

        return self.coroutines.wait(awaitable, started, missed)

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
                return run(retried(self.nodes, replace(method, needs_key=False), request, 7))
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
        # The handler has done its work, which a retry would repeat.
        return attempt.failure("FAILED", attempt.masker.text(place + problem), reason, final=True)

    try:
        result = dumps_result(value)
    except Exception as error:  # A registered encoder may raise anything.
        return wrong(f"the result cannot be encoded as JSON: {error}", "HANDLER_OUTPUT")
    try:
        attempt.masker.reject_secrets(result, "the result")
    except ValueError as error:
        return wrong(str(error), "HANDLER_OUTPUT")
    limit = min(attempt.lease.max_result_bytes or _DEFAULT_RESULT_BYTES, _MAX_REPORT_BYTES)
    if len(result) > limit:
        size = f"{limit} bytes" if limit % (1 << 20) else f"{limit >> 20} MiB"
        return wrong(
            f"the result is {len(result)} bytes, which exceeds the limit of {size}",
            "RESULT_TOO_LARGE",
        )
    end = api.WorkRequest()
    complete = end.complete
    complete.execution, complete.token, complete.result = context.execution, attempt.token, result
    if context._events or context._enqueues:
        complete.enqueues.extend(context._enqueues)
        complete.events.extend(context._events)
        if end.ByteSize() > _MAX_REPORT_BYTES:
            return wrong(
                "the result, the events and the follow-ups exceed the combined limit of 4 MiB",
                "RESULT_TOO_LARGE",
            )
    return end


def _describe(error: BaseException, attempt: Attempt) -> str:
    """Logs the stack, and returns the attempt's error."""
    trace = error.__traceback__
    while trace and trace.tb_frame.f_code.co_filename.startswith(_LIBRARY):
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
