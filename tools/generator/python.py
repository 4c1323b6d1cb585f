"""Generates `carillon.api` of the Python library: the messages and methods, with their types.

The messages get their own protobuf package and no options. They can therefore share a process with
stubs that were generated from any version of proto/, and do not need googleapis-common-protos.
"""

import base64
import keyword
import pprint
import textwrap

import ranges
import short_forms
from model import BOOL, BYTES, ENUM, MESSAGE, STRING
from wire import LENGTH, encoded, every, parse

PACKAGE = "carillon.api"
SOURCES = ("carillon.v1", "google.rpc")
WELL_KNOWN = {
    "Any": "any",
    "Duration": "duration",
    "Empty": "empty",
    "FieldMask": "field_mask",
    "Timestamp": "timestamp",
}
SCALARS = {1: "float", 2: "float", BOOL: "bool", BYTES: "bytes", STRING: "str"}
HEAD = [
    "# Made by tools/generate; do not edit.",
    '"""The messages and unary methods of proto/carillon/v1."""',
    "",
    *(f"from google.protobuf import {file}_pb2 as _{file}" for file in WELL_KNOWN.values()),
    "from .._method import Method as _Method",
]
# For each kind of descriptor, the field numbers of its options and its nested descriptors.
OPTIONS = {"message": None, "field": 8, "enum": 3, "value": 3}
PARTS = {"message": {2: "field", 3: "message", 4: "enum"}, "enum": {2: "value"}}
TYPE_NAME = 6
# The messages that the library builds from keyword arguments, and the fields that it takes otherwise.
KEYWORDS = {
    "Job": {"name"},
    "Schedule": {"name", "job"},
    "Consumer": {"name"},
    "EnqueueRequest": {"job", "payload"},
    "EventDraft": {"name", "payload", "key"},
    "ListExecutionsRequest": {"filter"},
}
# The values that the library accepts in place of a duration and a time.
TIMES = {
    "Duration": "float | str | _datetime.timedelta | dict[str, int]",
    "Timestamp": "_datetime.datetime | str | dict[str, int]",
}


def moved(raw, kind):
    fields = []
    for number, wire_type, value in parse(raw):
        if number in PARTS.get(kind, {}):
            value = moved(value, PARTS[kind][number])
        elif kind == "field" and number == TYPE_NAME:
            for source in SOURCES:
                value = value.replace(source.encode(), PACKAGE.encode())
        if number != OPTIONS[kind]:
            fields.append((number, wire_type, value))
    return encoded(fields)


def descriptor(files):
    """Yields one part for each declaration, so that changing one keeps the diff small."""
    head = [(1, "carillon/api.proto"), (2, PACKAGE), (12, "proto3")]
    head += [(3, f"google/protobuf/{file}.proto") for file in WELL_KNOWN.values()]
    yield encoded([(number, LENGTH, text.encode()) for number, text in head])
    for file in files:
        for number, kind in (4, "message"), (5, "enum"):
            for raw in every(parse(file.raw), number):
                yield encoded([(number, LENGTH, moved(raw, kind))])


def class_name(full_name, prefix=""):
    name = full_name.split(".", 2)[2]
    return f"_{WELL_KNOWN[name]}.{name}" if "google.protobuf" in full_name else prefix + name


def services(files, line_of):
    for service in (service for file in files for service in file.services):
        yield from ["", f"class {service.name}:"]
        for method in service.methods:
            if not method.client_streaming and not method.server_streaming:
                types = f"{class_name(method.input)}, {class_name(method.output)}"
                yield f"    {method.name}{line_of(method, types)}"


def module(files):
    def value(method, types):
        is_read = any(route.verb == "GET" for route in method.routes)
        return f' = _Method("{method.path}", {types}, needs_key={not is_read})'

    yield from HEAD
    yield "from base64 import b64decode as _decode"
    yield "from google.protobuf import descriptor_pool as _pool"
    yield "from google.protobuf.internal import builder as _builder"
    yield from ["", '_PARTS = """']
    for part in descriptor(files):
        yield from textwrap.wrap(base64.b64encode(part).decode(), 100)
    yield '""".split()'
    yield 'DESCRIPTOR = _pool.Default().AddSerializedFile(b"".join(map(_decode, _PARTS)))'
    yield "_builder.BuildMessageAndEnumDescriptors(DESCRIPTOR, globals())"
    yield "_builder.BuildTopDescriptorsAndMessages(DESCRIPTOR, __name__, globals())"
    yield from services(files, value)


def types_of(field, entries):
    """Returns the type of a field's attribute, and the type of its constructor argument."""
    if field.type_name in entries:
        key, value = (types_of(part, {})[0] for part in entries[field.type_name].fields)
        return f"_t.MutableMapping[{key}, {value}]", f"_t.Mapping[{key}, {value}]"
    if field.type == MESSAGE:
        own = class_name(field.type_name, "_api.")
        taken, container = f"{own} | _b.dict[_b.str, _t.Any]", "Composite"
    else:
        own = "_b." + SCALARS.get(field.type, "int")
        taken, container = f"{own} | _b.str" if field.type == ENUM else own, "Scalar"
    if field.is_repeated:
        return f"_containers.Repeated{container}FieldContainer[{own}]", f"_t.Iterable[{taken}]"
    return own, taken


def declarations(scope):
    for enum in scope.enums:
        if values := enum.current_names():
            yield f"{enum.name}: _Enum"
            yield from (f"{name}: _b.int" for name in values)
    for message in scope.messages:
        if message.is_map_entry:
            continue
        entries = {one.full_name: one for one in message.messages if one.is_map_entry}
        fields = [
            (field.name, *types_of(field, entries))
            for field in message.fields
            if not field.until and not keyword.iskeyword(field.name)
        ]
        yield f"class {message.name}(_Message):"
        yield from (f"    {line}" for line in declarations(message))
        yield from (f"    {name}: {own}" for name, own, _ in fields)
        yield "    def __init__(_self" + (", *," if fields else "")
        yield from (f"        {name}: {taken} | None = ...," for name, _, taken in fields)
        yield "    ) -> None: ..."


def stubs(files):
    yield from HEAD
    yield from ["import builtins as _b", "import typing as _t", "import carillon.api as _api"]
    yield "from google.protobuf.internal import containers as _containers"
    yield "from google.protobuf.message import Message as _Message"
    yield from ["", "class _Enum:"]
    yield "    def Name(self, number: int) -> str: ..."
    yield "    def Value(self, name: str) -> int: ..."
    yield "    def __getattr__(self, name: str) -> int: ..."
    for file in files:
        yield from ["", f"# {file.name}", *declarations(file)]
    yield from services(files, lambda _, types: f": _Method[{types}]")


def dictionary_name(full_name):
    return class_name(full_name, "").replace(".", "") + "Fields"


def short_type(name):
    return short_forms.TYPES.get(name, [None])[0]


def field_at(message, path, messages):
    name, _, rest = path.partition(".")
    field = next(one for one in message.fields if one.name == name)
    return field_at(messages[field.type_name], rest, messages) if rest else field


def keyword_type(field, messages, needed):
    """Returns the type of a keyword argument, and appends the messages that it uses to `needed`."""
    inner = messages.get(field.type_name)
    if inner and inner.is_map_entry:
        return f"_t.Mapping[str, {keyword_type(inner.fields[1], messages, needed)}]"
    if field.type == MESSAGE:
        name = field.type_name.split(".")[-1]
        forms = [class_name(field.type_name, "_api."), TIMES.get(name), short_type(name)]
        if name in short_forms.MAIN_FIELDS:
            main = field_at(inner, short_forms.MAIN_FIELDS[name], messages)
            forms.append(keyword_type(main, messages, needed))
        if inner:
            forms.append(dictionary_name(inner.full_name))
            if inner not in needed:
                needed.append(inner)
        taken = " | ".join(filter(None, forms))
    elif field.is_size:
        taken = "int | str"
    else:
        taken = {**SCALARS, BYTES: "_t.Any", ENUM: "int | str"}.get(field.type, "int")
    return f"_t.Iterable[{taken}]" if field.is_repeated else taken


def keywords(files):
    """Declares the `TypedDict`s with which a type checker finds a misspelled option at any depth."""
    messages = {
        one.full_name: one for file in files for top in file.messages for one in top.everything()
    }
    needed = []

    def declaration(name, message, omitted=()):
        yield f'{name} = _t.TypedDict("{name}", {{'
        fields = {field.name: field for field in message.fields}
        for key, path in short_forms.ALIASES.get(message.name, {}).items():
            fields[key] = field_at(message, path, messages)
        for key, field in fields.items():
            if not (field.until or field.is_output_only or key in omitted):
                forms = keyword_type(field, messages, needed), short_type(f"{message.name}.{key}")
                yield f'    "{key}": "{" | ".join(filter(None, forms))} | None",'
        yield "}, total=False)"

    yield from HEAD
    yield from [
        "import datetime as _datetime",
        "import typing as _t",
        "import carillon.api as _api",
    ]
    for name, omitted in KEYWORDS.items():
        yield from declaration(f"{name}Keywords", messages[f"carillon.v1.{name}"], omitted)
    for message in needed:  # The list grows during the loop.
        yield from declaration(dictionary_name(message.full_name), message)


def tables(files):
    yield HEAD[0]
    yield '"""The short forms of options, the ranges that the fake client enforces, and deleted keys."""'
    messages = [one for file in files for top in file.messages for one in top.everything()]
    for name, table in {
        "ALIASES": short_forms.ALIASES,
        "MAIN_FIELDS": short_forms.MAIN_FIELDS,
        "RANGES": ranges.RANGES,
        "DELETED": {one.name: found for one in messages if (found := one.replacements())},
    }.items():
        yield f"{name} = (\n{pprint.pformat(table, width=100, sort_dicts=False)}\n)"


def outputs(files):
    files = [file for file in files if file.package in SOURCES]
    return {
        "proto/python/carillon/api/__init__.py": "\n".join(module(files)) + "\n",
        "proto/python/carillon/api/__init__.pyi": "\n".join(stubs(files)) + "\n",
        "proto/python/carillon/api/fields.pyi": "\n".join(keywords(files)) + "\n",
        "proto/python/carillon/api/tables.py": "\n".join(tables(files)) + "\n",
    }
