"""Parses the short values that clusterctl and job files also accept, such as "10/m" for a rate."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from datetime import timedelta
from typing import Any, Optional

from ._values import microseconds

Fields = dict[str, Any]
#: Returns the fields that a value stands for, or None if the value is invalid.
Parser = Callable[[Any], Optional[Fields]]

_CALENDAR_UNITS = {"d": "day", "w": "week", "mo": "month", "y": "year"}


def _match(pattern: str, value: object) -> re.Match[str] | None:
    return re.fullmatch(pattern, value, re.DOTALL) if isinstance(value, str) else None


def _rate(value: object) -> Fields | None:
    found = _match(r"0*([1-9][0-9]*)/([^.].*)", value)
    period = found and microseconds(found[2] if found[2][0].isdigit() else "1" + found[2])
    if not found or not period:
        return None
    return {"permits": int(found[1]), "period": timedelta(microseconds=period)}


def _interval(value: object) -> Fields | None:
    """Days and longer units follow the calendar, so they cannot be combined with hours."""
    if found := _match(r"0*([1-9][0-9]*)(d|w|mo|y)", value):
        return {"every": int(found[1]), "unit": _CALENDAR_UNITS[found[2]]}
    if isinstance(value, timedelta):
        value = value.total_seconds()
    elif found := _match(r"[^dw]+", value):
        value = (microseconds(found[0]) or 0) / 1e6
    if isinstance(value, (int, float)) and value is not True and value >= 1 and value % 1 == 0:
        return {"every": int(value), "unit": "second"}
    return None


def _recipients(value: object) -> Fields | None:
    if isinstance(value, str):
        return {"to": [one.lstrip(" ") for one in value.split(",")]}
    return {"to": value} if isinstance(value, (list, tuple)) else None


def _target(value: object) -> Fields | None:
    if found := _match(r"(?i)all|one", value):
        return {"mode": found[0]}
    found = _match(r"0*[1-9][0-9]*", str(value))
    return {"mode": "count", "count": int(found[0])} if found else None


def _secret(value: object) -> Fields | None:
    found = _match(r"([^=]+)(?:=(?:fd:([0-9]+)|file:(.+)|env:(.+)|([^:]+)))?", value)
    if not found:
        return None
    name, descriptor, file, *variables = found.groups()
    fields = {"name": name, "file": file, "environment": variables[0] or variables[1]}
    return {**fields, "descriptor": descriptor and int(descriptor)}


def _pool(value: object) -> Fields | None:
    found = _match(r"([^=]+)(?:=0*([1-9][0-9]*))?", value)
    return {"pool": found[1], "units": int(found[2] or 0)} if found else None


def _indexed_label(value: object) -> Fields | None:
    found = _match(r"([^=]+)(?:=(/.*))?", value)
    return {"key": found[1], "pointer": found[2]} if found else None


#: For each message that a single value can stand for: the parser, and the advice for an invalid value.
MESSAGES: dict[str, tuple[Parser, str]] = {
    "IndexedLabel": (_indexed_label, 'a key such as "customer" or "customer=/order/customer"'),
    "Interval": (_interval, 'whole seconds, or an interval such as "90s", "1h30m", "1d" or "1mo"'),
    "NotifyPolicy": (_recipients, 'a recipient such as "ops@example.org", or a list of them'),
    "PoolClaim": (_pool, 'a pool such as "database" or "database=2"'),
    "RateLimit": (_rate, 'a count and a period, such as "10/s" or "100/5m"'),
    "SecretReference": (
        _secret,
        'a secret such as "smtp", "smtp=VARIABLE" or "smtp=file:VARIABLE"',
    ),
    "Target": (_target, '"all", "one", or a number of hosts such as 3'),
}


def _hosts(text: str) -> list[str] | None:
    names = [one.lstrip(" ") for one in text.split(",")]
    return names if all(re.fullmatch(r"[\w.-]+", one) for one in names) else None


def _selector(value: Any) -> str | None:
    """Requires all the given hosts, labels and selectors. Several values of one label are alternatives."""
    texts = value if isinstance(value, (list, tuple)) else [value]
    if not texts or not all(
        isinstance(one, str) and one.strip() and one[-1] != "=" for one in texts
    ):
        return None
    groups: dict[str | int, list[str]] = {}
    for text in texts:
        for term in [f"host={name}" for name in _hosts(text) or ()] or [text]:
            if label := _match(r"""([\w./-]+)=([^\s"'\\(),=]+)""", term):
                groups.setdefault(label[1], []).append(f'{label[1]} = "{label[2]}"')
            else:
                groups[len(groups)] = [term]
    parts = []
    for key, terms in groups.items():
        needs_brackets = len(groups) > 1 and (isinstance(key, int) or len(terms) > 1)
        parts.append(("({})" if needs_brackets else "{}").format(" OR ".join(terms)))
    return " AND ".join(parts)


def _on(value: object) -> Fields | None:
    selector = _selector(value)
    return {"on": selector} if selector else None


def _on_of_step(value: object) -> Fields:
    return {"on": _selector(value) if isinstance(value, str) and _hosts(value) else value}


def _needs(value: object) -> Fields:
    return {"needs_nothing": True} if value in ([], ()) else {"needs": value}


def _undoes(value: object) -> Fields:
    if value in ("all", "none"):
        return {"undoes_all" if value == "all" else "undoes_nothing": True}
    return {"undoes": value}


def _wave(value: object) -> Fields | None:
    found = _match(r"0*([1-9][0-9]?|100)%", value)
    if found:
        return {"wave_percent": int(found[1])}
    return None if isinstance(value, str) else {"wave": value}


def _edition(value: object) -> Fields | None:
    return {"edition": 2027} if value in (2027, "2027") else None


def _cpu_milliseconds(value: object) -> Fields:
    is_number = isinstance(value, (int, float)) or _match(r"[0-9]+", value)
    return {"cpu_milliseconds": f"{value}ms" if is_number else value}


_ON: tuple[Parser, str] = _on, 'a host such as "db1", or a label such as "rack=b4"'
#: The same for the keys that have a syntax of their own. Their parsers return fields of the same message.
KEYS: dict[str, dict[str, tuple[Parser, str]]] = {
    "EnqueueRequest": {"on": _ON},
    "FlowStep": {"needs": (_needs, ""), "on": (_on_of_step, ""), "undoes": (_undoes, "")},
    "Interval": {"every": MESSAGES["Interval"]},
    "Job": {"on": _ON, "edition": (_edition, "2027, or omit the option")},
    "ResourceLimits": {"cpu_milliseconds": (_cpu_milliseconds, "")},
    "Target": {"wave": (_wave, 'a number of hosts, or a percentage such as "25%"')},
}


def parsed(form: tuple[Parser, str], value: object, path: str) -> Fields:
    parse, advice = form
    try:
        fields = parse(value)
    except OverflowError:
        fields = None
    if fields is None:
        raise TypeError(f"invalid {path} {value!r:.80}: use {advice}")
    return fields


def with_keys_parsed(message: str, fields: Mapping[str, Any], prefix: str) -> Mapping[str, Any]:
    for key, form in KEYS.get(message, {}).items():
        value = fields.get(key)
        if value is None or (key == "every" and fields.get("unit") and isinstance(value, int)):
            continue
        fields = {name: one for name, one in fields.items() if name != key}
        for name, one in parsed(form, value, prefix + key).items():
            if fields.get(name) is not None:
                raise TypeError(f"{prefix}{key} {value!r:.80} cannot be combined with {name}")
            fields[name] = one
    return fields


def size(text: str, path: str) -> int:
    found = _match(r"(?i)([0-9]+)(?:b|([kmgt])(?:ib)?)?", text.replace(" ", ""))
    if not found:
        raise TypeError(f'invalid {path} {text!r:.80}: use bytes, or a size such as "512MiB"')
    return int(found[1]) << 10 * " kmgt".index((found[2] or " ").lower())
