"""Pins the commands, fields and enum values that the previous machine version knows.

Without this check, a field that lacks `since` would count as supported by the previous release too,
and the two releases would apply the same log differently during an upgrade."""

import hashlib
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tools/generator"))

import model  # noqa: E402

# The number of declarations that machine version 12 knows, and their hash.
PINNED = (2062, "114d603ba6b885c8")
ADVICE = """
The previous machine version is frozen, but your change to proto/ alters what it knows. Give a new field,
value or method (since), (value_since) or (method_since), or else (not_stored) or (no_command).
Update PINNED only after a release, when you delete obsolete options, or if you renamed a message."""


def compiled():
    with tempfile.NamedTemporaryFile() as image:
        sources = sorted(ROOT.glob("proto/carillon/v1/*.proto"))
        flags = f"-I{ROOT}/proto", "-I/usr/include", f"--descriptor_set_out={image.name}"
        subprocess.run(["protoc", *flags, *sources], check=True)
        return model.files(image.read())


def declarations(files):
    """Describes every command without a version, and all that it contains without a version."""
    messages = model.public_messages(files)
    enums = {enum.full_name: enum for scope in [*files, *messages.values()] for enum in scope.enums}
    methods = [method for file in files for service in file.services for method in service.methods]
    commands = [method for method in methods if method.since == 0]
    found = [f"{method.path} {method.input} {method.output}" for method in commands]
    seen, left = set(), [name for method in commands for name in (method.input, method.output)]
    while left:
        name = left.pop()
        if name in seen:
            continue
        seen.add(name)
        if name in enums:
            found += [f"{name} {value}" for value, since in enums[name].since.items() if since == 0]
        for field in messages[name].fields if name in messages else []:
            if field.since == 0:
                kind = field.label, field.type, field.type_name
                found.append(
                    f"{name} {field.number} {kind} {field.is_wording} {field.is_output_only}"
                )
                left.append(field.type_name)
    return sorted(found)


class PreviousVersionTests(unittest.TestCase):
    def test_the_previous_version_knows_the_same_declarations_as_at_its_release(self):
        found = declarations(compiled())
        digest = hashlib.sha256("\n".join(found).encode()).hexdigest()[:16]
        self.assertEqual((len(found), digest), PINNED, ADVICE)
