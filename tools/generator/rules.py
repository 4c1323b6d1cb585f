"""Generates rules.c, the tables of the fields and values that each machine version supports."""

import json

from model import BYTES, ENUM, MESSAGE, STRING

PACKAGE = "carillon.v1"
NONE, UNKNOWN = 0xFFFF, 0xFFFE
PRESENT, NUMBER, TEXT, ENUMERATION, NESTED = range(5)
REPEATED, EXPLICIT, WORDING, OUTPUT_ONLY, MAP = 1, 2, 4, 8, 16
# An update's mask holds a bit for each field of its resource.
MAX_MASKED = 128


def since_of(field):
    return NONE if field.since is None else field.since


class Rules:
    def __init__(self, files):
        own = [file for file in files if file.package == PACKAGE]
        messages = [
            message for file in own for top in file.messages for message in top.everything()
        ]
        enums = [enum for file in own for enum in file.enums] + [
            enum for message in messages for enum in message.enums
        ]
        self.messages = [message for message in messages if not message.is_map_entry]
        self.enums = enums
        self.map_entries = {message.full_name for message in messages if message.is_map_entry}
        # Index 0 is for messages of other packages, which have no rules.
        self.places = {message.full_name: place for place, message in enumerate(self.messages, 1)}
        self.enum_places = {enum.full_name: place for place, enum in enumerate(enums)}
        self.by_name = {message.full_name: message for message in self.messages}

    def place(self, name):
        return self.places.get(name, 0)

    def newest(self, message):
        """Returns the highest `since` in the message, or NONE if a field is never stored."""
        newest, seen, left = 0, set(), [message.full_name]
        while left:
            name = left.pop()
            if name in seen or name not in self.by_name:
                continue
            seen.add(name)
            for field in self.by_name[name].fields:
                newest = max(newest, NONE if field.is_wording else since_of(field))
                left.append(field.type_name)
        return newest

    def field(self, field):
        kind, place = NUMBER, 0
        if field.type == MESSAGE:
            place = self.place(field.type_name)
            kind = NESTED if place else PRESENT
        elif field.type == ENUM:
            kind, place = ENUMERATION, self.enum_places[field.type_name]
        elif field.type in (STRING, BYTES):
            kind = PRESENT if field.is_repeated or field.oneof is not None else TEXT
        flags = (
            REPEATED * field.is_repeated
            | EXPLICIT * (field.oneof is not None)
            | WORDING * field.is_wording
            | OUTPUT_ONLY * field.is_output_only
            | MAP * (field.type_name in self.map_entries)
        )
        oneof = 0 if field.oneof is None else field.oneof + 1
        return f"{{{since_of(field)}, {place}, {kind}, {flags}, {oneof}, {field.until or 0}}}"

    def mask(self, message):
        """Returns the field numbers of an update request's mask and of its resource."""
        for field in message.fields:
            if field.type_name == "google.protobuf.FieldMask":
                resource = next(
                    other for other in message.fields if other.type_name in self.by_name
                )
                last = max(self.by_name[resource.type_name].fields, key=lambda other: other.number)
                if last.number >= MAX_MASKED:
                    raise SystemExit(
                        f"{resource.type_name}.{last.name} has the number {last.number}, which an "
                        f"update mask cannot select: use a number below {MAX_MASKED}"
                    )
                return field.number, resource.number
        return 0, 0

    def source(self):
        fields, field_names, field_notes = [], [], []
        messages = ["{0, 0, 0, 0, 0},"]
        for message in self.messages:
            known = {field.number: field for field in message.fields}
            count = max(known, default=-1) + 1
            mask, resource = self.mask(message)
            messages.append(
                f"{{{len(fields)}, {count}, {self.newest(message)}, {mask}, {resource}}}, "
                f"/* {message.full_name} */"
            )
            for number in range(count):
                field = known.get(number)
                if field and field.until:
                    advice = json.dumps(message.replacements()[field.name], ensure_ascii=False)
                    field_notes.append(f"[{len(fields)}] = {advice},")
                fields.append(
                    f"{self.field(field)}," if field else f"{{{UNKNOWN}, 0, 0, 0, 0, 0}},"
                )
                field_names.append(f'"{field.name}",' if field else "NULL,")
        values, value_names, enums = [], [], []
        for enum in self.enums:
            known = {number: name for name, number, _ in enum.values}
            assert min(known) == 0 and max(known) < 256, enum.full_name
            enums.append(f"{{{len(values)}, {max(known) + 1}}}, /* {enum.full_name} */")
            for number in range(max(known) + 1):
                since = enum.since.get(number, NONE)
                values.append(f"{since if number in known else UNKNOWN},")
                value_names.append(f'"{known[number]}",' if number in known else "NULL,")
        assert len(fields) < NONE and len(values) < NONE
        lines = ["/* Made by tools/generate; do not edit. */", '#include "rules.h"']
        for declaration, rows in (
            ("carillon_field_rule carillon_field_rules", fields),
            ("char *const carillon_field_names", field_names),
            ("carillon_message_rule carillon_message_rules", messages),
            ("uint16_t carillon_value_rules", values),
            ("char *const carillon_value_names", value_names),
            ("carillon_enum_rule carillon_enum_rules", enums),
            ("char *const carillon_field_replacements", field_notes + [f"[{len(fields)}] = NULL,"]),
        ):
            lines += ["", f"const {declaration}[] = {{"] + [f"  {row}" for row in rows] + ["};"]
        return {"Sources/0-System/CWireMessages/generated/rules.c": "\n".join(lines + [""])}
