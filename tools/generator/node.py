"""Generates proto/node/api: the schema that the Node.js package encodes by, and its TypeScript types."""

import json
import re
from collections.abc import Iterator

import ranges
import short_forms
from model import Enum, Field, File, Message

SOURCES = ("carillon.v1", "google.rpc", "google.protobuf")
SCALARS = {
    3: "int64",
    4: "uint64",
    5: "int32",
    6: "fixed64",
    7: "fixed32",
    8: "bool",
    9: "string",
    12: "bytes",
    13: "uint32",
}
# The TypeScript types in a response and in a request. All other scalars are numbers.
TYPES = {
    "bool": ("boolean", "boolean"),
    "string": ("string", "string"),
    "fixed64": ("string", "string"),
    "bytes": ("Uint8Array", "Uint8Array"),
    "json": ("any", "unknown"),
    "map": ("Record<string, string>", "Record<string, string>"),
    "Duration": ("number", "Duration"),
    "Timestamp": ("Date", "Date | string"),
}


def camel_case(name: str) -> str:
    return re.sub("_(.)", lambda found: found[1].upper(), name)


ALIASES = {
    message: {camel_case(key): camel_case(path) for key, path in keys.items()}
    for message, keys in short_forms.ALIASES.items()
}
MAIN_FIELDS = short_forms.MAIN_FIELDS
SHORT_TYPES = {camel_case(name): types[1] for name, types in short_forms.TYPES.items()}
# The options that users write most often, whose comments an editor should show.
DOCUMENTED = {*ALIASES, "Consumer", "RetryPolicy", "Timeouts", "Concurrency", "Deduplication"}
# The enums that only the package itself sends.
INTERNAL_ENUMS = {"Attempt_Outcome"}
SHORT_VALUES = [
    'type DurationPart = `${number}${"us" | "ms" | "s" | "m" | "min" | "h" | "d" | "w"}`;',
    '/** A number of seconds, or a text such as "500ms", "10m" or "1h30m". */',
    "export type Duration = number | DurationPart | `${DurationPart}${DurationPart}${string}`;",
    '/** A number of bytes, or a text such as "512MiB". */',
    'export type Size = number | `${number}${"B" | `${"K" | "M" | "G" | "T"}${"" | "iB"}`}`;',
    "type Dashed<T> = T extends `${infer First}_${infer Rest}` ? `${First}-${Dashed<Rest>}` : T;",
    '/** A value of an enum, such as "BUFFER_ONE", "buffer_one" or "buffer-one". */',
    "export type Choice<T extends string> = T | Lowercase<T> | Dashed<Lowercase<T>>;",
]


def short(full_name: str) -> str:
    return full_name.split(".", 2)[2].replace(".", "_")


class API:
    def __init__(self, files: list[File]) -> None:
        files = [one for one in files if one.package in SOURCES and "descriptor" not in one.name]
        messages = [one for file in files for top in file.messages for one in top.everything()]
        self.maps = {one.full_name for one in messages if one.is_map_entry}
        self.messages = {short(one.full_name): one for one in messages if not one.is_map_entry}
        scopes: list[File | Message] = [*files, *messages]
        self.enums: dict[str, Enum] = {
            short(one.full_name): one for scope in scopes for one in scope.enums
        }
        self.methods = [one for file in files for each in file.services for one in each.methods]

    def fields(self, message: str) -> dict[str, Field]:
        ordered = sorted(self.messages[message].fields, key=lambda field: field.number)
        return {field.json_name: field for field in ordered if not field.until}

    def kind(self, field: Field) -> str:
        if field.type_name:
            return "map" if field.type_name in self.maps else short(field.type_name)
        return "json" if field.is_json else SCALARS[field.type]

    def label(self, field: Field) -> str:
        if field.is_repeated:
            return "" if self.kind(field) == "map" else "repeated"
        has_presence = field.oneof is not None or field.is_json or self.kind(field) in self.messages
        return "optional" if has_presence else ""

    def schema(self) -> Iterator[str]:
        tables: dict[str, dict] = {"aliases": ALIASES, "mainFields": MAIN_FIELDS}
        tables["ranges"] = {
            message: {camel_case(path): limits for path, limits in fields.items()}
            for message, fields in ranges.RANGES.items()
        }
        tables["deleted"] = {
            name: {camel_case(key): advice for key, advice in found.items()}
            for name, message in self.messages.items()
            if (found := message.replacements())
        }
        tables["messages"] = {
            name: [
                [key, field.number, self.kind(field), self.label(field)]
                for key, field in self.fields(name).items()
            ]
            for name in self.messages
        }
        tables["enums"] = {
            name: {value: number for value, number, _ in enum.values}
            for name, enum in self.enums.items()
        }
        tables["methods"] = {
            one.name: {
                "path": one.path,
                "request": short(one.input),
                "response": short(one.output),
                "isRead": any(route.verb == "GET" for route in one.routes),
                "isStream": one.client_streaming or one.server_streaming,
            }
            for one in self.methods
        }
        yield '/** @type {import("../lib/types").Schema} */'
        yield "const schema = {"
        for title, table in tables.items():
            yield f"  {title}: {{"
            for key, value in table.items():
                yield f"    {key}: {json.dumps(value, separators=(',', ':'))},"
            yield "  },"
        yield from ["};", "module.exports = schema;"]

    def type_of(self, field: Field, is_input: bool) -> str:
        kind = self.kind(field)
        if kind in TYPES:
            name = TYPES[kind][is_input]
        elif kind in self.messages and is_input:
            name = f"{kind}Input"
            if kind in MAIN_FIELDS:
                name += " | " + self.type_of(self.fields(kind)[MAIN_FIELDS[kind]], True)
            if kind in SHORT_TYPES:
                name += " | " + SHORT_TYPES[kind]
        elif kind in self.enums and is_input and kind not in INTERNAL_ENUMS:
            name = f"Choice<{kind}>"
        elif field.is_size and is_input:
            name = "Size"
        else:
            name = kind if field.type_name else "number"
        if self.label(field) == "repeated":
            return f"ReadonlyArray<{name}>" if is_input else f"{name}[]"
        return name

    def input_members(self, message: str) -> Iterator[str]:
        fields = self.fields(message)
        for alias, path in ALIASES.get(message, {}).items():
            outer, _, inner = path.rpartition(".")
            fields[alias] = self.fields(self.kind(fields[outer]) if outer else message)[inner]
        for key, field in fields.items():
            if message in DOCUMENTED:
                if field.is_output_only:
                    continue
                yield "\n  /** " + " ".join(field.docs).replace("*/", "*\\/") + " */"
            forms = self.type_of(field, True), SHORT_TYPES.get(f"{message}.{key}")
            yield f"{key}?: {' | '.join(filter(None, forms))};"

    def types(self) -> Iterator[str]:
        yield from SHORT_VALUES
        for name, enum in self.enums.items():
            if values := enum.current_names():
                yield f"export type {name} = {' | '.join(map(json.dumps, values))};"
        for name in (one for one in self.messages if one not in TYPES):
            members = (
                f"{key}{'?' * (self.label(field) == 'optional')}: {self.type_of(field, False)};"
                for key, field in self.fields(name).items()
            )
            yield f"export interface {name} {{ {' '.join(members)} }}"
            inputs = " ".join(self.input_members(name))
            yield f"export interface {name}Input {{ {inputs} }}".replace(" \n", "\n")
        yield "/** The request and the response of each unary method. */"
        yield "export interface Methods {"
        for one in self.methods:
            if not (one.client_streaming or one.server_streaming):
                yield f"  {one.name}: [{short(one.input)}Input, {short(one.output)}];"
        yield "}"


def outputs(files: list[File]) -> dict[str, str]:
    api, head = API(files), "// Made by tools/generate; do not edit."
    return {
        "proto/node/api/schema.js": "\n".join([head, *api.schema(), ""]),
        "proto/node/api/index.d.ts": "\n".join([head, *api.types(), ""]),
    }
