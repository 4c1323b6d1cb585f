"""Sources/Gateway/Generated/Comments.swift: the comments of the API, for its OpenAPI document."""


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


def comments(files):
    lines = [
        "// Made by tools/generate from proto/; do not edit.",
        "// swift-format-ignore-file",
        "",
        "/// The comments of `proto/`, which the embedded descriptors lack.",
        "enum Comments {",
        "  /// One a line: a full name, a space, and the comment.",
        '  static let text = ##"""',
    ]
    for file in files:
        if file.package == "carillon.v1":
            lines += [f"    {name} {' '.join(docs)}" for name, docs in documented(file) if docs]
    lines += ['    """##', "}", ""]
    return {"Sources/Gateway/Generated/Comments.swift": "\n".join(lines)}
