"""Generates the manual's table of configuration keys from clusterd, and checks that it is current."""

import json
import os
import subprocess
import unittest

from nodes import BIN, ROOT

COMMAND = "CARILLON_WRITE_PAGES=1 Tests/InteropTests/run smoke test_keys_page"
PAGE = ROOT / "docs/reference/clusterd.md"
INTRODUCTION = f"""\
<!-- Generated; do not edit. To update: {COMMAND} -->
# Keys and flags of clusterd

[Configuring a node](configuration.md) explains the configuration file, and lists the tuning keys, which have no flags.
"""


def clusterd(*arguments):
    return subprocess.check_output([BIN / "clusterd", *arguments], text=True)


def flags_of(command):
    """Maps the name of each visible flag to its description."""
    commands = json.loads(clusterd("--experimental-dump-help"))["command"]["subcommands"]
    (arguments,) = [one["arguments"] for one in commands if one["commandName"] == command]
    shown = {a["preferredName"]["name"]: a["abstract"] for a in arguments if a["shouldDisplay"]}
    return {name: text for name, text in shown.items() if name not in ("help", "version")}


def keys():
    """Maps the flag that each key would have to the key and its variable."""
    return {
        variable.removeprefix("CARILLON_").lower().replace("_", "-"): (key, variable)
        for key, variable in map(str.split, clusterd("check", "--keys").splitlines())
    }


def page():
    names, node = keys(), flags_of("serve")
    lines = [INTRODUCTION, "## A node\n", "| Flag, key and variable | Description |\n| --- | --- |"]
    for flag, text in node.items():
        cell = "<br>".join(f"`{name}`" for name in (f"--{flag}", *names.get(flag, ())))
        lines.append(f"| {cell} | {text} |")
    worker = flags_of("worker")
    shared = ", ".join(f"`--{flag}`" for flag, text in worker.items() if node.get(flag) == text)
    lines += [
        "\n## A standalone worker\n",
        "| Flag of `clusterd worker` | Description |\n| --- | --- |",
    ]
    lines += [f"| `--{flag}` | {text} |" for flag, text in worker.items() if node.get(flag) != text]
    return "\n".join([*lines, f"\nA worker also accepts these flags of a node: {shared}.\n"])


class KeysPage(unittest.TestCase):
    def test_the_page_is_current(self):
        if os.environ.get("CARILLON_WRITE_PAGES"):
            PAGE.write_text(page())
        self.assertEqual(PAGE.read_text(), page(), f"the page is stale; run: {COMMAND}")

    def test_the_manual_has_every_key(self):
        text = page() + PAGE.with_name("configuration.md").read_text()
        self.assertEqual([key for key, _ in keys().values() if f"`{key}`" not in text], [])
