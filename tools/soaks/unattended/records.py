"""The evidence of a run: one file of JSON lines for each type. Times are seconds since 1970."""

import json
from pathlib import Path
from typing import NamedTuple, TypeVar


class Plan(NamedTuple):
    job: str
    times: list[int]
    parts: list[str]  # The steps or hosts that each write to the ledger.
    machines: list[str]  # Only their faults can explain an irregular run.
    policy: str


class Entry(NamedTuple):
    """A line of the ledger, which only the jobs write."""

    job: str
    part: str
    due: int
    mark: str  # start, end or fail
    time: float
    host: str
    execution: str
    attempt: int


class Fault(NamedTuple):
    kind: str
    target: str
    start: float
    end: float


class Mail(NamedTuple):
    time: float
    to: str
    id: str
    text: str


class Sample(NamedTuple):
    time: float
    machine: str
    unit: str
    pid: int
    memory_mib: float
    descriptors: int


Record = TypeVar("Record", Plan, Entry, Fault, Mail, Sample)


def append(folder: Path, record: Record) -> None:
    with open(folder / f"{type(record).__name__.lower()}.jsonl", "a") as file:
        file.write(json.dumps(record) + "\n")


def read(folder: Path, kind: type[Record]) -> list[Record]:
    files = folder.glob(f"{kind.__name__.lower()}*.jsonl")
    return [kind(*json.loads(line)) for file in files for line in file.read_text().splitlines()]
