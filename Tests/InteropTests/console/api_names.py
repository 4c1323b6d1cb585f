"""Finds the API's names in the text of a page, where only labels should appear."""

import re

from nodes import ROOT

PROTO = "".join(path.read_text() for path in sorted((ROOT / "proto/carillon/v1").glob("*.proto")))
ENUMS = re.findall(r"enum (?:State|Reason|Outcome) \{(.*?)\}", PROTO, re.S)
STATES = {value for body in ENUMS for value in re.findall(r"^\s*([A-Z]+) = ", body, re.M)}
METHODS = set(re.findall(r"rpc ([A-Z][a-z]+[A-Z]\w*)", PROTO))
FIELDS = set(re.findall(r"^\s*[\w.<>, ]+ ([a-z_]+) = \d+", PROTO, re.M))
# Other words with dots, such as execution.failed, are the names of events or files.
JOB_ROWS = (ROOT / "Sources/4-Runtime/Console/Generated/JobRow+Derived.swift").read_text()
JOB_PATHS = set(re.findall(r'case "(?:\w+\.)*(\w+\.\w+)"', JOB_ROWS))
# The text outside code blocks, logs and the values of fields, including collapsed sections.
TEXT = """() => {
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  const parts = [];
  while (walker.nextNode()) {
    const { data, parentElement } = walker.currentNode;
    if (!parentElement.closest("code, pre, textarea, datalist, .chip")) parts.push(data);
  }
  return [document.title, ...parts].join(" ");
}"""


def is_api_name(word):
    if word in STATES or word in METHODS:
        return True
    if re.fullmatch(r"[A-Z]+(_[A-Z]+)+", word):
        return not word.startswith("CARILLON_")
    names = word.split(".")
    return FIELDS.issuperset(names) and ("_" in word or ".".join(names[-2:]) in JOB_PATHS)


def api_names_on(page):
    """Returns the enum values, methods and field paths that the page shows, sorted."""
    words = {word.strip("(),:;.“”") for word in page.evaluate(TEXT).split()}
    return sorted(filter(is_api_name, words))
