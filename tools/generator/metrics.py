"""Generates the manual's list of metrics from their declarations.

MetricsTests compares the list with the metrics that a real node serves.
"""

import re
from pathlib import Path

PAGE = "docs/reference/metrics.md"
FAMILIES = Path("Sources/4-Runtime/Node/Metrics/Family.swift")
PROCESS = Path("Sources/3-IO/Telemetry/Metrics/ProcessMetrics.swift")

INTRODUCTION = """\
<!-- Generated; do not edit. To update: tools/generate -->
# Metrics

[Monitoring](../operate/monitoring.md) explains how to collect these metrics. The Source column says which node reports
each metric:

- **node**: Every node reports its own value.
- **leader**: Only the current leader reports the gauge. It is absent while the cluster has no leader.
- **author**: The node that was the leader when a change was written counts that change. Every former leader therefore
  holds a part of the count, so query these metrics with `sum(rate(…))`.
"""
HEADER = "| Metric | Type | Labels | Source | Description |\n| --- | --- | --- | --- | --- |\n"
DECLARATION = re.compile(
    r'MetricFamily\((?:  // (?P<source>leader|author))?\s*"(?P<name>\w+)",\s*(?P<kind>[^"]*?),\s*'
    r'(?:labels: \[(?P<labels>.*?)\],\s*)?(?P<quotes>"""|")(?P<help>.*?)(?P=quotes)\s*\)',
    re.S,
)


def row(family: re.Match[str]) -> str:
    kind = {".counter": "counter", ".gauge": "gauge"}.get(family["kind"], "histogram")
    labels = ",".join(f" `{name}`" for name in re.findall(r"\w+", family["labels"] or ""))
    text = " ".join(family["help"].replace("\\\n", "").replace('\\"', '"').split())
    return f"| `{family['name']}` | {kind} |{labels} | {family['source'] or 'node'} | {text} |\n"


def outputs() -> dict[str, str]:
    sections = FAMILIES.read_text().split("// MARK: ")[1:] + ["The process\n" + PROCESS.read_text()]
    page = INTRODUCTION
    for section in sections:
        rows = "".join(row(family) for family in DECLARATION.finditer(section))
        page += f"\n## {section.splitlines()[0]}\n\n{HEADER}{rows}"
    return {PAGE: page}
