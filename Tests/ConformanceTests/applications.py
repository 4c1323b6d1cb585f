"""Runs the table of handlers in each way, and judges by marks that the handlers leave in files."""

import json
import re
import shutil
import sys
from datetime import datetime
from functools import partial
from pathlib import Path
from typing import Any

from handler_table import LARGE, ROWS, WAYS, Outcome, Row
from nodes import ROOT, Cluster, eventually
from rest_api import API

PYTHON = """
import asyncio, json, threading, time

async def fail(seconds=0):
    await asyncio.sleep(seconds)
    1 / 0

def begin(c, p):
    def mark(word):
        with open(p["marks"], "a") as file:
            print(c.attempt, word, time.time(), file=file)

    def work(seconds):
        for _ in range(round(seconds * 20)):
            time.sleep(0.05)
            mark("works")
        mark("finishes")

    mark("starts")
    return work
"""
JAVASCRIPT = """
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

function begin(c) {
  const mark = (word) => appendFileSync(c.payload.marks, `${c.attempt} ${word} ${Date.now() / 1000}\\n`);
  mark("starts");
  return async (seconds) => {
    for (let step = 0; step < seconds * 20; step++) mark(await sleep(50, "works"));
    mark("finishes");
  };
}
"""
SETTINGS = """
SECRET_KEY = "none"
INSTALLED_APPS = ["carillon.django", "shop"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db"}}
OPTIONS = {"NAME": "django", "TIMEOUT": 30}
TASKS = {"default": {"BACKEND": "carillon.django.backend.CarillonBackend", "OPTIONS": OPTIONS}}
"""


def rows_of(way: str) -> list[Row]:
    return [row for row in ROWS if row.body(way) is not None]


def function_name(row: Row) -> str:
    return row.name.replace("-", "_")


def keys_of(row: Row) -> dict[str, Any]:
    return {"retries": 1, "retry": {"delay": "10ms"}} | row.keys


def python_source(way: str, head: str, declare: str, parameter: str, prologue: str) -> str:
    source = PYTHON + head
    for row in rows_of(way):
        keys = {re.sub("([A-Z])", r"_\1", key).lower(): one for key, one in keys_of(row).items()}
        source += declare.format(name=row.name, keys=keys)
        kind = "async def" if "await" in str(row.python) else "def"
        source += f"\n{kind} {function_name(row)}({parameter}):\n    {prologue}\n"
        source += f"    work = begin(c, p)\n    {row.python}\n"
    return source


def javascript_source() -> str:
    return JAVASCRIPT + "".join(
        f"export {'async' if 'await' in str(row.javascript) else ''} "
        f"function {function_name(row)}({row.parameters}) {{\n"
        f"  const [p, work] = [c.payload, begin(c)];\n  {row.javascript}\n}}\n"
        for row in rows_of("node")
    )


class Applications(Cluster):
    """One node, and one application for each way."""

    def __init__(self, programs: Path, directory: Path | None) -> None:
        super().__init__(1, console=True, programs=programs, directory=directory)

    def write(self, name: str, text: str) -> None:
        (self.directory / name).parent.mkdir(exist_ok=True)
        (self.directory / name).write_text(text)

    def payload(self, way: str, row: Row) -> dict[str, Any]:
        marks = self.directory / f"{way}.{row.name}.marks"
        marks.touch()
        return {"marks": str(marks), "event": f"{way}.{row.name}", "large": LARGE}

    def start_module(self) -> None:
        self.write("m/a.py", python_source("module.py", "", "", "c", "p = c.payload"))
        self.write("m/a.mjs", javascript_source())
        jobs = [
            {"name": f"{way}.{row.name}", "handler": f"{file}#{function_name(row)}", "queue": "m"}
            | keys_of(row)
            for way, file in [("module.py", "a.py"), ("module.js", "a.mjs")]
            for row in rows_of(way)
        ]
        self.write("m/module.json", json.dumps({"capabilities": {"jobs": {"handlers": jobs}}}))
        self.ctl("module", "apply", self.directory / "m", "--no-check")
        path = f"{Path(sys.executable).parent}:{Path(str(shutil.which('node'))).parent}:/usr/bin"
        self.add_worker("w", "--queue", "m", "--slots", 3, "--worker-path", path)

    def start_libraries(self) -> None:
        library = self.client_environment()
        library["PYTHONPATH"] = f"{ROOT}/proto/python:{self.directory}"
        head = "import carillon\njobs = carillon.Jobs('python')\n"
        source = python_source(
            "python", head, "@jobs.job('python.{name}', **{keys})", "c", "p = c.payload"
        )
        source += "carillon.Client().apply_jobs(jobs)\nworker = carillon.Worker()\n"
        self.write("app.py", source + "worker.include(jobs)\nworker.run(concurrency=8)\n")
        self.spawn("python", ROOT / ".venv/bin/python", "-B", "app.py", environment=library)

        source = javascript_source() + f"import * as carillon from '{ROOT}/proto/node/index.js';\n"
        source += "const [client, handlers] = [new carillon.Client(), {}];\n"
        for row in rows_of("node"):
            source += f"await client.applyJob('node.{row.name}', {json.dumps(keys_of(row))});\n"
            source += f"handlers['node.{row.name}'] = {function_name(row)};\n"
        self.write(
            "app.mjs", source + "await new carillon.Worker({ handlers, concurrency: 8 }).run();"
        )
        self.spawn("node", "node", "app.mjs", environment=library)

        head = "from django.tasks import task\nfrom carillon.django import current_context, job\n"
        declare = "@job(name={name!r}, **{keys})\n@task"
        self.write(
            "shop/tasks.py", python_source("django", head, declare, "p", "c = current_context()")
        )
        self.write("settings.py", SETTINGS)
        script = "import django, shop\nfrom django.core.management import call_command\n"
        script += "django.setup()\ncall_command('migrate')\ncall_command('carillon_apply')\n"
        script += "from shop import tasks\n"
        for row in rows_of("django"):
            script += f"tasks.{function_name(row)}.enqueue({self.payload('django', row)})\n"
        self.write("shop/__init__.py", "")
        self.write("site_main.py", script + "call_command('carillon_worker', concurrency=8)\n")
        python = ROOT / ".venv-django/bin/python"
        library["DJANGO_SETTINGS_MODULE"] = "settings"
        self.spawn("django", python, "-B", "site_main.py", environment=library)

    def observe(self, api: API, way: str, row: Row) -> tuple[Outcome, str]:
        """Returns the outcome, and a description of what else is wrong."""
        job = f"{way}.{row.name}"

        def ended() -> Any:
            listed = api.ask("GET", f"/jobs/{job}/executions").json.get("executions", [])
            return listed and "endTime" in listed[0] and listed[0]["id"]

        found = api.ok("GET", f"/executions/{eventually(f'the end of {job}', ended, 90)}")
        end = datetime.fromisoformat(found["endTime"]).timestamp()
        text = (self.directory / f"{job}.marks").read_text()
        marks = [line.split() for line in text.splitlines()]
        outcome = Outcome(
            found["state"],
            found.get("result"),
            calls=sum(word == "starts" for _, word, _ in marks),
            finished=sum(word == "finishes" and float(at) <= end for _, word, at in marks),
            events=len(api.ok("GET", f"/events/{job}").get("events", [])),
        )
        attempts = [int(mark[0]) for mark in marks]
        return outcome, "" if attempts == sorted(attempts) else "two attempts ran at the same time"


def run_handlers(programs: Path, directory: Path | None) -> tuple[int, int]:
    """Prints a verdict for each row, and returns the numbers of passed and failed rows."""
    failed = 0
    with Applications(programs, directory) as cluster:
        cluster.start()
        api = API(cluster.nodes["n1"].console_port)
        cluster.start_module()
        cluster.start_libraries()
        for way in WAYS:
            for row in rows_of(way):
                path = f"/jobs/{way}.{row.name}"
                eventually(f"the job {way}.{row.name}", partial(is_defined, api, path), 60)
                if way != "django":
                    api.ok("POST", f"{path}/execute", {"payload": cluster.payload(way, row)})
        for row in ROWS:
            problems = []
            for way in (way for way in WAYS if row.body(way) is not None):
                outcome, problem = cluster.observe(api, way, row)
                if problem or outcome != row.expected(way):
                    problems.append(f"{way}: {problem or outcome}, instead of {row.expected(way)}")
            note = (
                f", except in {', '.join(row.differs[0])}: {row.differs[2]}" if row.differs else ""
            )
            print(
                f"{'BROKEN' if problems else 'ok':8}handler {row.name}: {row.outcome.state}{note}"
            )
            print("".join(f"{'':10}{problem}\n" for problem in problems), end="")
            failed += bool(problems)
    return len(ROWS) - failed, failed


def is_defined(api: API, path: str) -> bool:
    return bool(api.ask("GET", path).status == 200)
