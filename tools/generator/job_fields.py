"""Checks that each field of a job declares its properties, and generates the code that applies them."""

from collections.abc import Iterator
from dataclasses import dataclass

import names
from model import BOOL, BYTES, STRING, Field, Message

CODE_RULES = ("no", "yes", "with_code", "with_step_code", "when_enabled", "custom")
# For each syntax that can hold passwords, the function that hides them.
HIDERS = {
    "text": "Passwords.hiding(inText:{})",
    "json": "Passwords().hiding(in:{})",
    "map": "Passwords.hiding(inVariables:{})",
}


class DeclarationError(Exception):
    """Has one line for each mistake in the options of a job's fields."""


@dataclass
class JobField:
    """A field that clients can set, at one position in a job."""

    field: Field
    path: str
    # A key of HIDERS, or None if the field's type has no such syntax.
    syntax: str | None
    children: list["JobField"]

    @property
    def name(self) -> str:
        return names.property_name(self.field.name)

    @property
    def member(self) -> str:
        """The Swift expression that reaches the field from the job."""
        return ".orEmpty.".join(names.property_name(part) for part in self.path.split("."))

    @property
    def code_rules(self) -> set[str]:
        return {leaf.field.changes_code for leaf in walk([self]) if not leaf.children}

    @property
    def has_passwords(self) -> bool:
        return any(inner.field.passwords for inner in walk([self]))


def read(message: Message, messages: dict[str, Message], prefix: str = "") -> list[JobField]:
    found = []
    for field in message.fields:
        if field.is_output_only:
            continue
        node = JobField(field, prefix + field.name, None, [])
        inner = messages.get(field.type_name)
        if inner and inner.is_map_entry:
            # The differences between versions name the keys only for the maps of jobs and steps.
            node.syntax = "map" if prefix in ("", "steps.") else None
        elif inner:
            node.children = read(inner, messages, node.path + ".")
        elif not field.is_repeated and field.oneof is None:
            node.syntax = {STRING: "text", BYTES: "json"}.get(field.type)
        found.append(node)
    return found


def walk(nodes: list[JobField], into_lists: bool = True) -> Iterator[JobField]:
    for node in nodes:
        yield node
        if into_lists or not node.field.is_repeated:
            yield from walk(node.children, into_lists)


def mistakes(node: JobField) -> Iterator[str]:
    field = node.field
    if node.children:
        if field.changes_code or field.passwords is not None:
            yield "put (changes_code) and (passwords) on the fields of its message instead"
        rules = node.code_rules & set(CODE_RULES)
        if node.path == "steps":
            if rules - {"yes", "with_step_code"}:
                yield 'the (changes_code) of a step\'s field must be "yes" or "with_step_code"'
        elif field.is_repeated and (len(rules) > 1 or "when_enabled" in rules):
            yield "a list is compared as a whole, so its fields need the same (changes_code)"
        return
    if field.changes_code not in CODE_RULES:
        yield f"say whether it changes what runs: set (changes_code) to one of {', '.join(CODE_RULES)}"
    if field.changes_code == "when_enabled" and field.type != BOOL:
        yield '(changes_code) = "when_enabled" requires a bool'
    if field.passwords is None:
        yield "say whether it may hold a password: set (passwords) to true or false"
    if field.passwords and not node.syntax:
        yield "passwords can be hidden only in a plain string, in bytes, or in a map of a job or a step"


def code_change(job: list[JobField]) -> Iterator[str]:
    def having(rule: str) -> list[JobField]:
        return [
            node
            for node in walk(job, into_lists=False)
            if (node.field.is_repeated or not node.children) and node.code_rules == {rule}
        ]

    def copies(rule: str, indent: str = "    ") -> Iterator[str]:
        for node in having(rule):
            copy = f"code.{node.member} = {node.member}"
            if rule == "yes" and "." in node.path:
                # Copying a default would create the containing message, which would count as code.
                copy = f"if code.{node.member} != {node.member} {{ {copy} }}"
            yield indent + copy

    (steps,) = (node for node in job if node.path == "steps")
    step_code = [node.name for node in steps.children if "yes" in node.code_rules]
    is_set = " || ".join(f"$0.{name} != FlowStep().{name}" for name in step_code)
    yield from [
        "import Definitions",
        "import Messages",
        "import Units",
        "",
        "extension CodeChange {",
    ]
    yield "  /// Whether any field's `changes_code` option applies to the change."
    yield "  var needsModuleRights: Bool {"
    for node in having("when_enabled"):
        yield f"    if new.{node.member}, !old.{node.member} {{ return true }}"
    for node in having("custom"):
        yield f"    if affects{names.upper_camel(node.path.replace('.', '_'))} {{ return true }}"
    yield from ["    return old.code != new.code", "  }", "}", "", "extension Job {"]
    yield "  /// The fields are encoded because Swift can consider strings with different bytes equal."
    yield from ["  fileprivate var code: Bytes {", "    var code = Job()"]
    yield from copies("yes")
    yield from [f"    if steps.contains(where: {{ {is_set} }}) {{", "      code.steps = steps"]
    yield from copies("with_step_code", "      ")
    yield from ["    }", "    guard code != Job() else { return [] }"]
    yield from copies("with_code")
    yield from ["    return code.encoded()", "  }", "}"]


def passwords(job: list[JobField]) -> Iterator[str]:
    types = {"Job": job} | {
        names.swift_type(node.field.type_name, "carillon.v1"): node.children
        for node in walk(job)
        if node.children and node.has_passwords
    }
    yield from ["package import Messages", "import Units"]
    for name, nodes in types.items():
        yield from ["", f"extension {name} {{", f"  package var withoutPasswords: {name} {{"]
        yield "    var shown = self"
        for node in nodes:
            if node.syntax and node.has_passwords:
                yield f"    shown.{node.name} = {HIDERS[node.syntax].format(' ' + node.name)}"
            elif node.has_passwords:
                yield f"    shown.{node.name} = {node.name}.map(\\.withoutPasswords)"
        yield from ["    return shown", "  }", "}"]


def password_fields(job: list[JobField]) -> Iterator[str]:
    yield from ["import Masking", ""]
    yield from ["extension JobEditor {", "  static func hidingPasswords(_ field: Field) -> Field {"]
    yield "    switch field.name {"
    for node in walk(job, into_lists=False):
        if node.syntax and node.has_passwords:
            yield f'    case "{node.path}": field.hiding({HIDERS[node.syntax].format("")})'
    yield from ["    default: field", "    }", "  }", "}"]


def members(job: list[JobField], launch: Message) -> Iterator[str]:
    maps = [node for node in job if node.syntax == "map" and node.has_passwords]
    yield "extension Job {"
    yield "  /// The maps in which a key can mark its value as a password."
    yield "  package static var passwordMaps: [(path: String, member: WritableKeyPath<Job, [Label]>)] {"
    yield "    [" + ", ".join(f'("{node.path}", \\.{node.name})' for node in maps) + "]"
    yield from ["  }", "}", "", "extension Launch {"]
    yield "  /// Copies the fields that have the same name in the job."
    yield from ["  init(copying job: Job) {", "    self.init()"]
    sent = {field.name for field in launch.fields}
    yield from (f"    {node.name} = job.{node.name}" for node in job if node.path in sent)
    yield from ["  }", "}"]


def outputs(messages: dict[str, Message]) -> dict[str, str]:
    job = read(messages["carillon.v1.Job"], messages)
    found = [f"job field '{node.path}': {text}" for node in walk(job) for text in mistakes(node)]
    if found:
        raise DeclarationError("\n".join(found))
    launch = messages["carillon.v1.Launch"]
    files = {
        "1-Values/Messages/Generated/Job+Fields": members(job, launch),
        "2-Core/StateMachine/Oversight/Access/Generated/CodeChange+Fields": code_change(job),
        "2-Core/Masking/Generated/Job+Passwords": passwords(job),
        "4-Runtime/Console/Generated/JobEditor+Passwords": password_fields(job),
    }
    head = "// Made by tools/generate from proto/; do not edit.\n// swift-format-ignore-file\n"
    return {f"Sources/{path}.swift": "\n".join([head, *lines, ""]) for path, lines in files.items()}
