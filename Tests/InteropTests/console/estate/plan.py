"""The jobs of the estate: when each is due, how long it takes, and when it fails."""

import functools
import math
from dataclasses import dataclass
from datetime import datetime
from random import Random
from typing import Any
from zoneinfo import ZoneInfo

from .catalog import ERRORS, MODULES, VERBS, Module

MINUTE, HOUR, DAY = 60, 3600, 86400
DAYS = 30
# Of a job that runs hourly or more often, the history has only so many runs.
FREQUENT_RUNS = 12
ABSENT_HOSTS = {"write-tape": "tape1", "scrub-pool": "nas2", "count-stock": "osaka1"}
# The steps of a flow with their seconds. Each stage needs the one before it.
FLOW = "rebuild-warehouse"
STAGES = [{"load-orders": 48, "load-clicks": 75}, {"transform": 110}, {"test": 21}, {"publish": 9}]


@dataclass(frozen=True)
class Every:
    minutes: int

    @property
    def cron(self) -> str:
        return {1: "*", 60: "0"}.get(self.minutes, f"*/{self.minutes}") + " * * * *"

    def matches(self, local: datetime) -> bool:
        return local.minute % self.minutes == 0


@dataclass(frozen=True)
class At:
    hour: int
    minute: int
    weekdays: range = range(1, 8)
    day: int | None = None

    @property
    def cron(self) -> str:
        first, last = self.weekdays[0], self.weekdays[-1]
        weekdays = {7: "*", 1: str(first % 7)}.get(len(self.weekdays), f"{first}-{last}")
        return f"{self.minute} {self.hour} {self.day or '*'} * {weekdays}"

    def matches(self, local: datetime) -> bool:
        is_day = local.isoweekday() in self.weekdays and self.day in (None, local.day)
        return is_day and (local.hour, local.minute) == (self.hour, self.minute)


@functools.cache
def due_times(timing: Every | At, zone: str, end: int) -> list[int]:
    step, span = 30 * MINUTE, DAYS * DAY
    if isinstance(timing, Every):
        step, span = MINUTE, FREQUENT_RUNS * timing.minutes * MINUTE
    times = reversed(range(end - end % step, end - span, -step))
    return [t for t in times if timing.matches(datetime.fromtimestamp(t, ZoneInfo(zone)))]


@dataclass
class Job:
    name: str
    module: Module
    description: str
    seconds: float
    timing: Every | At | None = None
    command: str = ""
    listens: str = ""
    publishes: str = ""
    # Runs that start in this span fail.
    broken: tuple[float, float] = (0, 0)
    error: str = ""

    def definition(self, scheduled: bool) -> dict[str, Any]:
        entry: dict[str, Any] = {"name": self.name, "description": self.description}
        entry |= {"queue": self.module.name, "timeout": "4h", "retries": 0}
        if self.command:
            host = ABSENT_HOSTS.get(self.name, self.module.host)
            entry |= {"command": self.command, "placement": {"required": f"host = {host}"}}
        else:
            entry["handler"] = f"jobs/{self.name}.sh"
        if self.name == FLOW:
            del entry["command"]
            entry["description"] = "Rebuilds the warehouse from the orders and the clicks"
            entry["steps"] = [
                {"name": step, "command": f"warehouse {step}", "needs": list(before)}
                for before, stage in zip([{}, *STAGES], STAGES, strict=False)
                for step in stage
            ]
        if self.listens:
            entry["event"] = self.listens
        if self.timing and scheduled:
            entry |= {"schedule": self.timing.cron, "timezone": self.module.zone}
        return entry


def jobs_of(module: Module) -> list[Job]:
    random = Random(module.name)
    # No hour that a change of clocks skips or repeats.
    night = (2, 0) if module.zone == "UTC" else (random.choice([0, 3, 4]), random.choice([0, 30]))
    morning, evening = (random.choice([6, 7, 9]), 0), (random.choice([18, 20, 22]), 30)
    fastest = 1 if MODULES.index(module) < 6 else 3
    timings: list[Every | At] = [Every(minutes) for minutes in (fastest, 5, 15, 60, 60)]
    timings += [At(*morning, range(1, 6))] * 4 + [At(*night)] * 3 + [At(*evening)] * 2
    timings += [At(*evening, range(n % 7 + 1, n % 7 + 2)) for n in range(18)]
    timings += [At(*night, day=random.choice([1, 1, 5, 10, 15, 20, 28])) for _ in range(13)]
    pairs = [(verb, each) for verb in module.verbs.split() for each in module.subjects.split()]
    jobs = []
    for (verb, subject), timing in zip(pairs, timings, strict=True):
        longest = min(timing.minutes * 12, 150) if isinstance(timing, Every) else 1500
        seconds = longest / 12 ** random.random()
        jobs.append(Job(f"{subject}-{verb}", module, VERBS[verb].format(subject), seconds, timing))
    first, second = module.events
    next(job for job in jobs if job.timing == At(*night)).publishes = first
    for place, name in enumerate(module.listeners.split()):
        event = second if place == 2 else first
        # Some chains go on in another module.
        event = "billing.invoices.sent" if name in ("score-customers", "enrich-leads") else event
        words = f"{name.replace('-', ' ').capitalize()} after {event}"
        jobs.append(Job(name, module, words, random.uniform(4, 90), listens=event))
    jobs[-3].publishes = second
    for (name, command), when in zip(module.commands.items(), [At(*night), None], strict=True):
        words = f"Runs the {command.split()[0]} command {'every night' if when else 'on demand'}"
        jobs.append(Job(name, module, words, random.uniform(20, 400), when, command))
    return jobs


class Plan:
    """The same `end`, which is when the history ends, gives the same plan."""

    def __init__(self, end: int) -> None:
        self.end = end
        self.jobs = {job.name: job for module in MODULES for job in jobs_of(module)}
        random = Random(0)
        plain = [job for job in self.jobs.values() if not job.publishes]
        random.shuffle(plain)
        frequent = [job for job in plain if job.timing in (Every(5), Every(60))]
        days = [(j, len(t.weekdays)) for j in plain if isinstance(t := j.timing, At) and not t.day]
        daily, weekly = [j for j, n in days if n > 1], [j for j, n in days if n == 1]
        self.failing = frequent[:5] + daily[:23] + weekly[:12]
        self.recovered = frequent[5:7] + daily[23:27]
        # These failed once, and somebody has discarded the dead letter.
        self.forgiven = daily[27:]
        self.disabled = weekly[12:19]
        self.stuck = [self.jobs[name] for name in ABSENT_HOSTS]
        for place, job in enumerate(self.failing + self.recovered + self.forgiven):
            job.error = ERRORS[place % len(ERRORS)].format(job.name)
            ended = [due for due in self.due_times(job) if due + 3 * job.seconds < end]
            if place < len(self.failing):
                job.broken = (ended[-1 - place % 3], math.inf)
            else:
                due = ended[-2] if job in self.recovered else random.choice(ended[:-3])
                job.broken = (due, due + MINUTE)

    def due_times(self, job: Job) -> list[int]:
        return due_times(job.timing, job.module.zone, self.end) if job.timing else []

    def thin_due_times(self, job: Job) -> list[int]:
        """Omits the old successes of healthy jobs, which are most of the history."""
        times = self.due_times(job)
        if job in self.failing + self.recovered:
            return times
        return [t for t in times if t > self.end - 4 * DAY or t in (times[-1], job.broken[0])]

    def flow_times(self) -> list[int]:
        return [self.end - days * DAY - 3 * HOUR + 7 for days in range(10)]

    def outcome(self, job: Job, start: float, step: str = "") -> tuple[float, str]:
        """The seconds that a run takes, and its error. Some jobs get slower over the month."""
        random = Random(f"{job.name} {start}")
        if seconds := next((stage[step] for stage in STAGES if step in stage), 0):
            # One step has been slow for four days, and another one failed five days ago.
            days = (self.end - start) // DAY
            factor = 4 if step == "transform" and days < 4 else 1
            error = "12 orders have no customer" if (step, days) == ("test", 5) else ""
            return seconds * factor * random.uniform(0.88, 1.12), error
        if job.broken[0] <= start < job.broken[1]:
            return job.seconds * random.uniform(0.2, 0.7), job.error
        growth = 0.6 if job.publishes else Random(job.name).choice([0, 0, 0.2, 0.5, -0.4])
        age = max(0, self.end - start) / (DAYS * DAY)
        noise = random.uniform(0.88, 1.12) * (1.6 if random.random() < 0.04 else 1)
        return job.seconds * (1 - growth * age) * noise, ""
