"""Generates AssetFiles.swift of Console and Functions, which embeds their Assets folders."""

from pathlib import Path

SUFFIXES = {
    "4-Runtime/Console": (".css", ".js", ".svg"),
    "3-IO/Functions": (".cjs", ".mjs", ".py", ".ts"),
}


def assets() -> dict[str, str]:
    return {f"Sources/{target}/Generated/AssetFiles.swift": source(target) for target in SUFFIXES}


def source(target: str) -> str:
    lines = [
        f"// Made by tools/generate from Sources/{target}/Assets; do not edit.",
        "// swift-format-ignore-file",
        "",
        "/// As strings, which compile in a fraction of the time that arrays of bytes take.",
        "enum AssetFiles {",
        "  static let all: [(name: String, text: String)] = [",
    ]
    for path in sorted(Path(f"Sources/{target}/Assets").glob("*.*")):
        if path.suffix in SUFFIXES[target]:
            text = path.read_text(encoding="utf-8")
            lines += [f'("{path.name}", ###"""', *text.split("\n"), '"""###),']
    return "\n".join([*lines, "  ]", "}", ""])
