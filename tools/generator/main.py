"""Writes or checks all generated files. tools/generate runs this script."""

import os
import subprocess
import sys
import tempfile

import assets
import carriers
import comments
import forms
import job_fields
import manifests
import methods
import metrics
import model
import node
import python
import rules
import swift

ROOTS = ("carillon", "google", "grpc")
OWNED = (
    "Sources/1-Values/MessageSchema/Generated",
    "Sources/0-System/CWireMessages/generated",
    "Sources/0-System/CWireMessages/include",
    "Sources/4-Runtime/Console/Generated",
    "Sources/2-Core/Masking/Generated",
    "Sources/3-IO/Functions/Generated",
    "Sources/1-Values/Messages/Generated",
    "Sources/2-Core/StateMachine/Oversight/Access/Generated",
    "proto/python/carillon/api",
    "proto/node/api",
)
BY_HAND = {
    "Sources/0-System/CWireMessages/include/arena.h",
    "Sources/0-System/CWireMessages/include/descriptors.h",
    "Sources/0-System/CWireMessages/include/module.modulemap",
    "Sources/0-System/CWireMessages/include/rules.h",
}


def sources():
    found = []
    for root in ROOTS:
        for folder, _, files in os.walk(f"proto/{root}"):
            found += [
                os.path.relpath(os.path.join(folder, name), "proto")
                for name in files
                if name.endswith(".proto")
            ]
    return sorted(found)


def make():
    with tempfile.TemporaryDirectory() as folder:
        image = os.path.join(folder, "all.pb")
        subprocess.run(
            ["protoc", "-Iproto", "-I/usr/include", "--include_imports", "--include_source_info",
             f"--descriptor_set_out={image}"] + sources(),
            check=True,
        )  # fmt: skip
        with open(image, "rb") as source:
            files = model.files(source.read())
        messages = model.public_messages(files)
        outputs = job_fields.outputs(messages)
        outputs.update(carriers.make_carriers(files, folder))
    outputs.update(carriers.make_descriptors(files))
    members = carriers.members_of(outputs)
    descriptors = carriers.descriptor_of(outputs)
    table = rules.Rules(files)
    outputs.update(table.source())
    outputs.update(swift.Generator(files, members, descriptors, table).outputs())
    outputs.update(methods.methods(files, table))
    outputs.update(comments.comments(files))
    outputs.update(forms.job_rows(messages))
    outputs.update(assets.assets())
    outputs.update(python.outputs(files))
    outputs.update(node.outputs(files))
    outputs.update(metrics.outputs())
    return outputs


def present():
    """Maps the path of each existing generated file to its contents."""
    found = {}
    if os.path.exists(metrics.PAGE):
        with open(metrics.PAGE) as page:
            found[metrics.PAGE] = page.read()
    for owned in OWNED:
        for folder, _, files in os.walk(owned):
            for name in files:
                path = os.path.join(folder, name)
                if path not in BY_HAND and "__pycache__" not in path:
                    with open(path) as source:
                        found[path] = source.read()
    return found


def main(arguments):
    if arguments not in ([], ["--check"]):
        print("usage: tools/generate [--check]", file=sys.stderr)
        return 64
    try:
        outputs, here = make(), present()
    except job_fields.DeclarationError as error:
        print(f"{error}\nsee 'To add a field to a job' in proto/README.md", file=sys.stderr)
        return 65
    try:
        outputs.update(manifests.outputs())
        here.update(manifests.present())
    except manifests.HelmMissing as error:
        # Tests/ChartTests fails without Helm, so stale manifests cannot pass CI.
        print(f"skipped {manifests.FOLDER}, which needs Helm: {error}", file=sys.stderr)
    stale = sorted(
        path for path in outputs.keys() | here.keys() if outputs.get(path) != here.get(path)
    )
    if arguments == ["--check"]:
        for path in stale:
            print(f"stale: {path}", file=sys.stderr)
        if stale:
            print("fix it with: tools/generate", file=sys.stderr)
        return 1 if stale else 0
    for path in stale:
        if path in outputs:
            os.makedirs(os.path.dirname(path), exist_ok=True)
            with open(path, "w") as out:
                out.write(outputs[path])
        else:
            os.remove(path)
    print(f"{len(outputs)} files, {len(stale)} written")
    return 0


sys.exit(main(sys.argv[1:]))
