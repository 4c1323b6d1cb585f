"""Generates JobRow+Derived.swift: the key path and row type of each plain job field."""

import names
from model import BOOL, BYTES, ENUM, MESSAGE, STRING

UINT64, INT32, UINT32 = 4, 5, 13
# The functions of FormRow+Derived.swift, by the type of the field.
SINGLE = {STRING: "text", BOOL: "checkbox", UINT32: "number", UINT64: "number", ENUM: "choice"}
OPTIONAL = {BOOL: "optionalCheckbox", UINT32: "optionalNumber"}
LISTS = {STRING: "texts", INT32: "numbers", ENUM: "choices"}


def row_type(field, messages):
    """Returns None for a type that needs a hand-written row."""
    if field.type_name == "google.protobuf.Duration" and not field.is_repeated:
        return "duration"
    if field.type_name in messages and messages[field.type_name].is_map_entry:
        return "labels"
    if field.is_repeated:
        return LISTS.get(field.type)
    if field.oneof is not None:
        return OPTIONAL.get(field.type)
    if field.type == BYTES and field.is_json:
        return "json"
    return "size" if field.is_size else SINGLE.get(field.type)


def cases(message, messages, path="", key_path="\\"):
    for field in message.fields:
        if field.since is None or field.until or field.is_output_only or field.has_no_flag:
            continue
        member = f"{key_path}.{names.property_name(field.name)}"
        if kind := row_type(field, messages):
            yield f'    case "{path}{field.name}": {kind}(for: info, {member})'
        elif field.type == MESSAGE and not field.is_repeated and field.type_name in messages:
            inner = messages[field.type_name]
            yield from cases(inner, messages, f"{path}{field.name}.", f"{member}.orEmpty")


def job_rows(messages):
    lines = [
        "// Made by tools/generate from proto/; do not edit.",
        "// swift-format-ignore-file",
        "",
        "import MessageSchema",
        "import Messages",
        "import Units",
        "",
        "extension FormRow<Job> {",
        "  /// Returns the row that follows from the field's type, or nil if the type has none.",
        "  static func derived(_ info: FieldInfo) -> JobRow? {",
        "    switch info.path {",
        *cases(messages["carillon.v1.Job"], messages),
        "    default: nil",
        "    }",
        "  }",
        "}",
        "",
    ]
    return {"Sources/4-Runtime/Console/Generated/JobRow+Derived.swift": "\n".join(lines)}
