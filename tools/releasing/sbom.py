"""Writes the list of components as CycloneDX 1.6."""

import json
from pathlib import Path
from typing import Any

from commands import run
from components import Component
from licenses import APACHE
from output import sha256

VALIDATE = """
import sys
from cyclonedx.schema import SchemaVersion
from cyclonedx.spdx import is_expression
from cyclonedx.validation.json import JsonStrictValidator

if error := JsonStrictValidator(SchemaVersion.V1_6).validate_str(open(sys.argv[1]).read()):
    sys.exit(str(error)[:1000])
for expression in sys.argv[2:]:
    if not is_expression(expression):
        sys.exit(f"'{expression}' is not a known SPDX license expression")
"""


def _entry(component: Component) -> dict[str, Any]:
    terms: list[Any] = [{"license": {"name": name}} for name in component.debian_licenses]
    entry = {"type": "library", "name": component.name, "version": component.version}
    entry["purl"] = component.purl
    known = {key: value for key, value in entry.items() if value}
    return {**known, "licenses": terms or [{"expression": component.expression}]}


def document(
    version: str, contents: dict[Path, list[Component]], properties: dict[str, str]
) -> dict[str, Any]:
    """Lists each artifact as a component, with the components that it bundles below it."""
    own = {"version": version, "licenses": [{"expression": APACHE}]}
    artifacts = [
        {
            "type": "file",
            "name": file.name,
            **own,
            "hashes": [{"alg": "SHA-256", "content": sha256(file)}],
            "components": [_entry(component) for component in components],
        }
        for file, components in contents.items()
    ]
    metadata = {
        "component": {"type": "application", "name": "carillon", **own},
        "properties": [{"name": f"carillon:{k}", "value": v} for k, v in properties.items()],
    }
    header = {"bomFormat": "CycloneDX", "specVersion": "1.6", "version": 1}
    return {**header, "metadata": metadata, "components": artifacts}


def write(file: Path, bom: dict[str, Any], python: Path) -> None:
    """Writes the document, and checks it with CycloneDX's own library, which `python` must have."""
    file.write_text(json.dumps(bom, indent=2) + "\n")
    bundled = [one for artifact in bom["components"] for one in artifact["components"]]
    expressions = {one["licenses"][0].get("expression", APACHE) for one in bundled}
    run(python, "-I", "-c", VALIDATE, file, *sorted(expressions))
