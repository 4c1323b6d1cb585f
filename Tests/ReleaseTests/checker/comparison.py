"""Finds the differences between the records that two releases return."""

from collections.abc import Iterator
from typing import Any

# Fields that 0.4.0 sometimes leaves empty although there is a value.
MAY_COME = {"worker_host", "host"}


def collect_fields(value: Any, path: str, known: dict[str, set[str]]) -> None:
    """Collects the fields that any record sets at each path."""
    if isinstance(value, dict):
        known.setdefault(path, set()).update(value)
        for key, item in value.items():
            collect_fields(item, f"{path}.{key}", known)
    elif isinstance(value, list):
        for item in value:
            collect_fields(item, path, known)


def differences(
    wanted: Any, found: Any, path: str, known: dict[str, set[str]], place: str
) -> Iterator[str]:
    """Yields where `found` differs. A field that no record of the table had may be new."""
    if isinstance(wanted, dict) and isinstance(found, dict):
        for key in sorted(known[path]):
            if key in wanted or key not in MAY_COME:
                below = f"{path}.{key}", known, f"{place}.{key}"
                yield from differences(wanted.get(key), found.get(key), *below)
    elif isinstance(wanted, list) and isinstance(found, list):
        if len(wanted) != len(found):
            yield f"{place}: {len(wanted)} items became {len(found)}"
        for number, (left, right) in enumerate(zip(wanted, found)):
            name = identity(left) if isinstance(left, dict) else None
            yield from differences(left, right, path, known, f"{place}[{name or number}]")
    elif wanted != found:
        yield f"{place}: {wanted!r:.120} became {found!r:.120}"


def identity(one: dict[str, Any]) -> Any:
    keys = "id", "of", "execution", "name", "version"
    return next((one[key] for key in keys if one.get(key)), None)
