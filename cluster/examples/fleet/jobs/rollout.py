"""The three steps of a rollout."""

import re
import subprocess


def plan(context):
    """Chooses the packages once for all hosts. Requeuing the flow keeps this result."""
    packages = context.payload.get("packages", ["linux-image-amd64"])
    if not isinstance(packages, list) or not all(map(is_package, packages)):
        context.no_retry()
        raise ValueError(f"packages must be a list of package names, not {packages!r}")
    return {"packages": packages}


def is_package(name):
    return isinstance(name, str) and re.fullmatch(r"[a-z0-9][\w.+:=~-]*\w", name)


def patch(context):
    """Runs on each host."""
    packages = context.results["plan"]["packages"]
    code = subprocess.call([*context.config["command"], *packages])
    if code != 0:
        raise RuntimeError(f"the installation ended with exit code {code}")
    return {"installed": packages}


def report(context):
    hosts = context.results["patch"]
    for host, result in sorted(hosts.items()):
        context.log(host, *result["installed"])
    return {"packages": context.results["plan"]["packages"], "hosts": sorted(hosts)}
