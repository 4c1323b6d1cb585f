"""Converts between Python objects and JSON.

The functions of modules use this file too, as `carillon_json`. It must therefore run on Python 3.8,
import nothing from the library, and load quickly.
"""

from __future__ import annotations

import dataclasses
import enum
import inspect
import json
import re
import typing
from collections import abc
from datetime import date, time, timedelta
from typing import Any, TypeVar

T = TypeVar("T")

_registered: dict[type, tuple[abc.Callable[[Any], Any], abc.Callable[[Any], Any] | None]] = {}
# What pydantic writes instead of a secret.
_STARS = "*" * 10
_ENCODER = json.JSONEncoder(allow_nan=False, ensure_ascii=False, separators=(",", ":"))
_LENIENT_ENCODER = json.JSONEncoder(ensure_ascii=False, separators=(",", ":"))
#: The cluster rejects JSON whose arrays and objects are nested more deeply.
_MAX_DEPTH = 64


def register_type(
    cls: type[T], encode: abc.Callable[[T], Any], decode: abc.Callable[[Any], T] | None = None
) -> None:
    """Allows instances of `cls` in payloads and results.

    `encode` returns a JSON value for an instance. `decode` does the reverse where an annotation names `cls`.
    """
    _registered[cls] = encode, decode


def dumps(value: Any) -> bytes:
    return _text(value, _ENCODER).encode()


def dumps_result(value: Any) -> bytes:
    """Returns a handler's result, or raises an exception that names the part that cannot be stored."""
    if value is None:
        return b""
    text = _text(value, _LENIENT_ENCODER)
    is_suspect = "NaN" in text or "Infinity" in text
    if is_suspect or text.count("[") + text.count("{") > _MAX_DEPTH:
        if problem := _unstorable(json.loads(text), 1):
            raise ValueError(f"{problem[0] or 'it'} is {problem[1]}")
    try:
        return text.encode()
    except UnicodeEncodeError:  # A lone surrogate becomes U+FFFD.
        return text.encode("utf-16", "surrogatepass").decode("utf-16", "replace").encode()


def _unstorable(value: Any, depth: int) -> tuple[str, str] | None:
    """Returns the path and the kind of the first part of parsed JSON that the cluster would reject."""
    if isinstance(value, float) and value - value != 0:
        return "", json.dumps(value)
    if not isinstance(value, (list, dict)):
        return None
    if depth > _MAX_DEPTH:
        return "", f"nested more than {_MAX_DEPTH} levels deep"
    for key, item in value.items() if isinstance(value, dict) else enumerate(value):
        if problem := _unstorable(item, depth + 1):
            return f"/{key}{problem[0]}", problem[1]
    return None


def _text(value: Any, encoder: json.JSONEncoder) -> str:
    try:
        # The standard encoder would not ask about a registered subclass of a JSON type.
        if not _registered:
            return encoder.encode(value)
    except TypeError:
        pass
    return encoder.encode(_plain(value))


def _plain(value: Any) -> Any:
    for cls in type(value).__mro__:
        if cls in _registered:
            return _plain(_registered[cls][0](value))
    if isinstance(value, enum.Enum):
        return _plain(value.value)
    if value is None or isinstance(value, (str, int, float)):
        return value
    if isinstance(value, abc.Mapping):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_plain(item) for item in value]
    if isinstance(value, (date, time)):
        return value.isoformat()
    if isinstance(value, timedelta):
        return value.total_seconds()
    if _is_written_as_text(type(value)):
        return str(value)
    if hasattr(type(value), "model_dump"):
        return _plain_model(value)
    if dataclasses.is_dataclass(type(value)):
        return {one.name: _plain(getattr(value, one.name)) for one in dataclasses.fields(value)}
    raise TypeError(
        f"Object of type {type(value).__name__} is not supported: convert it, or call register_type"
    )


def _plain_model(model: Any) -> Any:
    plain = model.model_dump(mode="json", by_alias=True)
    if _STARS in str(plain):
        written = dict(_parts(plain))
        for path, part in _parts(model):
            if hasattr(part, "get_secret_value") and written.get(path) == _STARS:
                raise TypeError(
                    f"{type(model).__name__}{path} would arrive as {_STARS}: "
                    "use a secret of the job, or give the field a serializer"
                )
    return plain


def _parts(value: Any, path: str = "") -> abc.Iterator[tuple[str, Any]]:
    """Yields a value and everything in it, each with the path that it has in JSON."""
    yield path, value
    if type(value) in _registered:
        value = _plain(value)
    elif hasattr(type(value), "model_dump"):
        value = value.model_dump(by_alias=True)
    elif dataclasses.is_dataclass(type(value)):
        value = {one.name: getattr(value, one.name, None) for one in dataclasses.fields(value)}
    if isinstance(value, (list, tuple, set, frozenset)):
        value = dict(enumerate(value))
    if isinstance(value, abc.Mapping):
        for key, item in value.items():
            yield from _parts(item, f"{path}.{getattr(key, 'value', key)}")


def _is_written_as_text(cls: type) -> bool:
    """Compares names, because importing these classes would slow down the start of every function."""
    names = {f"{base.__module__}.{base.__name__}" for base in cls.__mro__}
    return bool(names & {"decimal.Decimal", "uuid.UUID"})


class _Mismatch(ValueError):
    """An error whose message already has the path of the value."""


def convert(value: Any, cls: type[T], name: str = "value") -> T:
    """Converts parsed JSON to `cls`. Raises a `ValueError` that begins with `name` if it does not fit."""
    try:
        return typing.cast(T, _typed(value, cls, name))
    except _Mismatch:
        raise
    except (TypeError, ValueError, ArithmeticError, LookupError) as error:
        kind = getattr(cls, "__name__", cls)
        raise _Mismatch(f"{name} is not a valid {kind}: {_problem(error)}") from None


def _problem(error: Any) -> str:
    """Shortens an error of pydantic, which has three lines for each member, to a single line."""
    if not hasattr(error, "error_count"):
        return str(error)
    problems = [(".".join(map(str, one["loc"])), one["msg"]) for one in error.errors()]
    return "; ".join(f"{path}: {message}" if path else message for path, message in problems)


def _typed(value: Any, hint: Any, path: str) -> Any:
    cls: Any = typing.get_origin(hint) or hint
    arguments = typing.get_args(hint)
    if hint in (Any, object) or isinstance(hint, TypeVar):
        return value
    if hasattr(hint, "__metadata__"):  # Annotated
        return convert(value, arguments[0], path)
    if cls is typing.Union or getattr(cls, "__name__", "") == "UnionType":
        return _alternative(value, arguments, path)
    if cls is typing.Literal:
        if value not in arguments:
            raise ValueError(f"use one of {', '.join(map(repr, arguments))}")
        return value
    if not isinstance(cls, type):  # A NewType, or an alias from a `type` statement
        meaning: Any = getattr(cls, "__supertype__", getattr(cls, "__value__", Any))
        return convert(value, meaning, path)
    return _instance(value, cls, arguments, path)


def _alternative(value: Any, hints: tuple[Any, ...], path: str) -> Any:
    if type(value) in hints:
        return value
    fits, problems = [], []
    for hint in hints:
        try:
            if hint is not type(None):
                fits.append(convert(value, hint, path))
        except _Mismatch as error:
            problems.append(str(error))
        except Exception:  # A class may reject a value in any way, such as with `assert`.
            if not fits:
                raise
    if fits:
        return fits[0] if len(fits) == 1 else _best_fit(value, fits, path)
    if path in ("payload", "config") and value == {} and type(None) in hints:
        return None  # A handler receives a missing payload or config as `{}`.
    raise _Mismatch("; ".join(problems))


def _best_fit(value: Any, fits: list[Any], path: str) -> Any:
    """Returns the conversion that drops the fewest members, and then adds the fewest.

    The order of the union decides a tie, unless its first fit would drop members that others keep.
    """
    if not isinstance(value, (dict, list)):
        return min(fits, key=lambda fit: _plain(fit) != value)
    sent, parts = dict(_parts(value)).keys(), [dict(_parts(fit)) for fit in fits]
    changes = [(len(sent - one.keys()), len(one.keys() - sent)) for one in parts]
    best, *others = (one for one, change in zip(parts, changes) if change == min(changes))
    if changes[0][0] == min(changes)[0]:
        return best[""]
    for other in others:
        for key, part in best.items():
            first, second = type(part), type(other.get(key))
            if first is not second and _is_record(first) and _is_record(second):
                raise _Mismatch(
                    f"{path}{key} fits both {first.__name__} and {second.__name__}: "
                    "add a member with a Literal type that tells them apart"
                )
    return best[""]


def _is_record(cls: type) -> bool:
    return dataclasses.is_dataclass(cls) or hasattr(cls, "model_dump")


def _instance(value: Any, cls: Any, arguments: tuple[Any, ...], path: str) -> Any:
    if cls in _registered and (decode := _registered[cls][1]):
        return decode(value)
    if hasattr(cls, "model_validate_json"):
        # A strict model accepts a time or a UUID as a string only if it reads the JSON itself.
        return cls.model_validate_json(dumps(value))
    if issubclass(cls, enum.Enum):
        return cls(value)
    if issubclass(cls, (date, time)):
        # Before Python 3.11, a fraction must have three or six digits. Swift and Go send up to nine.
        text = re.sub(r"\.\d+", lambda found: found[0].ljust(7, "0")[:7], _expect(value, str))
        return cls.fromisoformat(re.sub("Z$", "+00:00", text))
    if cls is timedelta:
        return timedelta(seconds=_expect(value, int, float))
    if cls is float:
        return float(_expect(value, int, float))
    if _is_written_as_text(cls):
        return cls(str(_expect(value, str, int, float)))
    if cls is type(None) and value == {}:  # A missing payload
        return None
    if cls in (str, int, bool, bytes, type(None)):
        return _expect(value, cls)
    return _container(value, cls, arguments, path)


def _container(value: Any, cls: Any, arguments: tuple[Any, ...], path: str) -> Any:
    if hasattr(cls, "__dataclass_fields__"):
        # Unknown members are ignored, so that a sender can be upgraded before its receivers.
        hints, members = typing.get_type_hints(cls), _expect(value, dict)
        names = [one.name for one in dataclasses.fields(cls) if one.init and one.name in members]
        return cls(**{key: convert(members[key], hints[key], f"{path}.{key}") for key in names})
    if issubclass(cls, abc.Mapping):
        keys, items = arguments or (Any, Any)
        hints = typing.get_type_hints(cls)  # Only a TypedDict has any.
        return {
            _key(key, keys, path): convert(item, hints.get(key, items), f"{path}.{key}")
            for key, item in _expect(value, dict).items()
        }
    if cls in (list, abc.Sequence, abc.Iterable) or issubclass(cls, tuple):
        types = arguments or tuple(typing.get_type_hints(cls).values()) or (Any, ...)
        count = len(_expect(value, list))
        if not issubclass(cls, tuple) or types[-1] is ...:
            types = types[:1] * count
        if len(types) != count:
            raise ValueError(f"expected {len(types)} items, but found {count}")
        found = [convert(value[n], types[n], f"{path}[{n}]") for n in range(count)]
        return getattr(cls, "_make", cls)(found) if issubclass(cls, tuple) else found
    raise TypeError("the type is not supported: pass a decoder to register_type")


def _key(key: str, hint: Any, path: str) -> Any:
    is_number = isinstance(hint, type) and issubclass(hint, (int, float))
    return convert(json.loads(key) if is_number else key, hint, f"a key of {path}")


def _expect(value: Any, *types: type) -> Any:
    if type(value) not in types:
        raise TypeError(f"found a value of type {type(value).__name__}")
    return value


def declared_types(function: Any, generic: type) -> tuple[Any, ...]:
    """Returns `(A, B)` if the function's first parameter is annotated as `generic[A, B]`, or else `()`."""
    try:
        hint = next(iter(inspect.signature(function).parameters.values())).annotation
    except (ValueError, StopIteration):  # The function has no signature.
        return ()

    def holder() -> None:
        """Has only this annotation, since the others may use names that only type checkers know."""

    holder.__annotations__ = {"hint": hint}
    source = inspect.unwrap(getattr(function, "func", function))
    names = getattr(source if inspect.isroutine(source) else source.__call__, "__globals__", {})
    try:
        hint = typing.get_type_hints(holder, names)["hint"]
    except Exception as error:
        if f"{generic.__name__}[" in str(hint):
            raise TypeError(
                f"cannot resolve the annotation {hint}: {error}; import its types at the top of the file"
            ) from None
    return typing.get_args(hint) if typing.get_origin(hint) is generic else ()
