"""Sources/Console/Generated/AssetFiles.swift: the console's styles, scripts and icon."""

from pathlib import Path


def assets() -> dict[str, str]:
    lines = [
        "// Made by tools/generate from Sources/Console/Assets; do not edit.",
        "// swift-format-ignore-file",
        "",
        "/// As strings, which compile in a fraction of the time that arrays of bytes take.",
        "enum AssetFiles {",
        "  static let all: [(name: String, text: String)] = [",
    ]
    for path in sorted(Path("Sources/Console/Assets").glob("*.*")):
        if path.suffix in (".css", ".js", ".svg"):
            text = path.read_text(encoding="utf-8")
            lines += [f'("{path.name}", ###"""', *text.split("\n"), '"""###),']
    lines += ["  ]", "}", ""]
    return {"Sources/Console/Generated/AssetFiles.swift": "\n".join(lines)}
