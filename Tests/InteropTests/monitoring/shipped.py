"""The files under test: the rules, the dashboard and the page."""

import json
import re

import yaml
from nodes import ROOT

FOLDER = ROOT / "cluster/monitoring"
RULES_TEXT = (FOLDER / "alarms.yml").read_text()
RULES = {
    rule["alert"]: rule for group in yaml.safe_load(RULES_TEXT)["groups"] for rule in group["rules"]
}
DASHBOARD = json.loads((FOLDER / "dashboard.json").read_text())
PANELS = [panel for panel in DASHBOARD["panels"] if panel["type"] != "row"]
PAGE = (ROOT / "docs/operate/alarms.md").read_text()
SECTIONS = dict(re.findall(r"^## (Carillon\w+)\n(.*?)(?=^## |\Z)", PAGE, re.M | re.S))


def commands(alarm):
    """Returns the `sh` blocks of an alarm's section: one to confirm it, and optionally a fix."""
    return re.findall(r"^```sh\n(.*?)^```", SECTIONS[alarm], re.M | re.S)


def shortened_rules():
    """The rules with two seconds for each minute, and 30 s at most. Nothing else changes."""

    def seconds(count, unit="m"):
        return min(30, 2 * int(count) * {"m": 1, "h": 60}[unit])

    text = re.sub(r"\b(\d+)([mh])\b", lambda span: f"{seconds(*span.groups())}s", RULES_TEXT)
    return re.sub(r"\b(\d+) \* 60\b", lambda age: str(seconds(age[1])), text)
