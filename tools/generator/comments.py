"""Generates CommentText.swift, which embeds the API's comments for OpenAPI and help texts."""

from itertools import groupby


def documented(file):
    for service in file.services:
        yield service.full_name, service.docs
        for method in service.methods:
            yield f"{service.full_name}.{method.name}", method.docs
    for outer in file.messages:
        for message in outer.everything():
            yield message.full_name, message.docs
            for field in message.fields:
                of_group = message.oneof_docs[field.oneof] if field.oneof is not None else []
                yield f"{message.full_name}.{field.name}", field.docs or of_group


def one_line(docs):
    return "\t".join(" ".join(lines) for has_text, lines in groupby(docs, bool) if has_text)


def comments(files):
    lines = [
        "// Made by tools/generate from proto/; do not edit.",
        "// swift-format-ignore-file",
        "",
        "extension Comments {",
        "  /// Sorted lines, each with a full name, a space and the comment. Tabs separate paragraphs.",
        '  static let text = ##"""',
    ]
    lines += sorted(
        f"    {name} {one_line(docs)}"
        for file in files
        if file.package == "carillon.v1"
        for name, docs in documented(file)
        if docs
    )
    lines += ['    """##', "}", ""]
    return {"Sources/1-Values/MessageSchema/Generated/CommentText.swift": "\n".join(lines)}
