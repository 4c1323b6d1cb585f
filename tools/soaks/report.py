"""Rows are printed as they come, so that a run that is interrupted has shown them."""

import json
import sys

LATENCIES = ("p50", "p99", "max", "generator_p99", "cluster_p99", "cluster_max")


def life_figures(interval: dict) -> dict:
    return {
        "lives_per_s": round(interval["lives"] / interval["seconds"]),
        **{f"{name}_ms": round(interval[f"{name}_us"] / 1000, 1) for name in LATENCIES},
        "cpu_us_per_life": round(interval["cpu"] * 1e6 / max(1, interval["lives"]), 1),
        "rejected": interval["rejected"],
        "errors": interval["errors"],
    }


def as_text(value: object) -> str:
    if isinstance(value, dict):
        return ", ".join(f"{name} {as_text(part)}" for name, part in value.items())
    return "/".join(map(str, value)) if isinstance(value, list) else str(value)


class Report:
    def __init__(self, is_json: bool) -> None:
        self.is_json = is_json
        self.rows: list[dict] = []
        self.figures: dict[str, object] = {}
        self.problems: list[str] = []

    def say(self, line: str) -> None:
        print(line, file=sys.stderr if self.is_json else sys.stdout, flush=True)

    def row(self, **row: object) -> None:
        widths = [max(len(name), 17 if isinstance(row[name], list) else 8) for name in row]
        cells = [as_text(value) for value in row.values()]
        for line in [cells] if self.rows else [list(row), cells]:
            self.say(" ".join(map(str.rjust, line, widths)))
        self.rows.append(row)

    def figure(self, name: str, value: object) -> None:
        self.figures[name] = value
        self.say(f"{name}: {as_text(value)}")

    def expect(self, holds: bool, problem: str) -> None:
        if not holds:
            self.problems.append(problem)

    def expect_no_errors(self) -> None:
        errors = sum(row["errors"] for row in self.rows)
        self.expect(errors == 0, f"{errors} calls failed")

    def finish(self) -> None:
        self.say(
            "\n".join(f"FAIL: {problem}" for problem in self.problems) or "all within the limits"
        )
        if self.is_json:
            print(json.dumps({"rows": self.rows, **self.figures, "problems": self.problems}))
