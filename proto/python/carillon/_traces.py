"""Carries a trace from a caller to its handler, if the program has imported OpenTelemetry."""

from __future__ import annotations

import functools
import importlib
import re
import sys
from typing import Any


def metadata(traceparent: str | None) -> tuple[tuple[str, str], ...]:
    """Returns the header for `traceparent`, or for the current span if it is None."""
    if traceparent is None and "opentelemetry.trace" in sys.modules:
        headers: dict[str, str] = {}
        _propagator().inject(headers)
        traceparent = headers.get("traceparent")
    # The value often comes from a web request, and W3C Trace Context says to ignore an invalid one.
    if traceparent and re.fullmatch(r"[ -~]{55,512}", traceparent):
        return (("traceparent", traceparent),)
    return ()


def adopt(traceparent: str) -> None:
    """Sets the parent of new spans. It ends with the handler's `contextvars.Context`."""
    if traceparent and "opentelemetry.trace" in sys.modules:
        parent = _propagator().extract({"traceparent": traceparent})
        sys.modules["opentelemetry.context"].attach(parent)


@functools.cache
def _propagator() -> Any:
    module = importlib.import_module("opentelemetry.trace.propagation.tracecontext")
    return module.TraceContextTextMapPropagator()
