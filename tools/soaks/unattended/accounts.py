"""Judges a run by its evidence alone, without asking the cluster. The rules are the manual's."""

import re
import time
from collections import Counter
from datetime import datetime
from pathlib import Path
from typing import NamedTuple

from report import Report

from .records import Entry, Fault, Mail, Plan, Sample, read

LATE = 20  # A run that starts later needs a fault to explain it.
VERY_LATE = 105  # A run that starts later also needs an alert. The jobs ask for one after 45 s.
AFTERMATH = 30  # A fault explains what happens for this long after its end.
MAIL_DELAY = 120


class Notification(NamedTuple):
    kind: str  # failed, recovered, output or other
    time: float
    headline: str
    mail: Mail


def notifications(mail: Mail) -> list[Notification]:
    """A digest lists its notifications with their times, and any other email contains one."""
    stamp = r"(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d) UTC"
    rows = re.findall(rf"(?m)^{stamp}  (.*)", mail.text)
    rows = rows or [(re.findall(f"Time: +{stamp}", mail.text)[0], mail.text.splitlines()[0])]
    kinds = {
        "recovered": r"Resolved|\S+ recovered",
        "failed": r"\S+ failed",
        "output": r"\S+ wrote",
    }
    found = []
    for at, line in rows:
        kind = next((kind for kind, words in kinds.items() if re.match(words, line)), "other")
        found.append(Notification(kind, datetime.fromisoformat(f"{at}Z").timestamp(), line, mail))
    return found


class Accounts:
    def __init__(self, folder: Path, report: Report) -> None:
        self.report, self.plans = report, {plan.job: plan for plan in read(folder, Plan)}
        self.entries = sorted(read(folder, Entry), key=lambda entry: entry.time)
        self.faults, self.samples = read(folder, Fault), read(folder, Sample)
        self.inbox: dict[str, list[Notification]] = {to: [] for to in [*self.plans, "operators"]}
        for mail in read(folder, Mail):
            inbox = self.inbox.setdefault(mail.to, [])
            if first := next((each.mail for each in inbox if each.mail.id == mail.id), None):
                causes = self.causes(["n1", "n2", "n3"], first.time, mail.time)
                self.expect(causes, mail.to, mail.time, "an email was repeated without a fault")
            else:
                inbox += sorted(notifications(mail), key=lambda each: each.time)

    def expect(self, holds: object, subject: str, at: float, problem: str) -> None:
        clock = time.strftime("%T", time.localtime(at))
        self.report.expect(bool(holds), f"{subject} at {clock} ({at:.0f}): {problem}")

    def causes(self, targets: list[str], start: float, end: float) -> list[Fault]:
        faults = (fault for fault in self.faults if fault.target in [*targets, "cluster"])
        return [fault for fault in faults if fault.start <= end and start <= fault.end + AFTERMATH]

    def deadline(self, at: float) -> float:
        """When the email about something that happened at this time must have arrived."""
        delays = self.causes(["mail"], at, at + MAIL_DELAY)
        return max([at, *(fault.end for fault in delays)]) + MAIL_DELAY

    def is_told(self, to: str, at: float, kinds: tuple[str, ...] = ("failed", "other")) -> bool:
        """Whether an alert arrived in time that no recovery had withdrawn before `at`."""
        inbox = [each for each in self.inbox[to] if each.mail.time <= self.deadline(at)]
        ends = [
            n for n, each in enumerate(inbox) if each.kind == "recovered" and each.time < at - 1
        ]
        return any(each.kind in kinds for each in inbox[max(ends, default=0) :])

    def check(self) -> None:
        self.report.expect(bool(self.plans and self.samples), "there is no evidence")
        self.report.figure("faults", Counter(fault.kind for fault in self.faults))
        for job, plan in self.plans.items():
            entries = [entry for entry in self.entries if entry.job == job]
            for due in {entry.due for entry in entries} - set(plan.times):
                self.expect(False, job, due, "ran without being scheduled")
            self.report.figure(job, Counter(self.run(plan, due, entries) for due in plan.times))
        for to in self.inbox:
            self.mails(to, [entry for entry in self.entries if entry.job == to])
        self.report.figure(
            "notifications", Counter(n.kind for ns in self.inbox.values() for n in ns)
        )
        for machine, unit in sorted({(each.machine, each.unit) for each in self.samples}):
            self.usage([s for s in self.samples if (s.machine, s.unit) == (machine, unit)])

    def run(self, plan: Plan, due: int, ledger: list[Entry]) -> str:
        """Checks one scheduled run, and returns what became of it."""
        job, entries = plan.job, [entry for entry in ledger if entry.due == due]
        starts = [entry for entry in entries if entry.mark == "start"]
        latest = {entry.part: entry for entry in starts}
        results = {entry.part: entry for entry in entries if entry.mark != "start"}
        ready, last = float(due), entries[-1].time if entries else due
        if job == "listener":
            ticks = [e.time for e in self.entries if e[:4] == ("emitter", "run", due, "end")]
            ready = max(ticks, default=due)
        self.expect(not starts or starts[0].time >= due, job, due, "started early")
        self.expect(
            len({e.execution for e in starts}) == len(latest), job, due, "was created twice"
        )
        attempts = {(entry.execution, entry.attempt) for entry in starts}
        self.expect(len(attempts) == len(starts), job, due, "one attempt started twice")
        if job == "flow" and entries:
            is_clean = (entries[-1].part, entries[-1].mark) == ("unlock", "end")
            self.expect(is_clean, job, due, "did not end with its cleanup step")
        for entry in results.values():
            if entry.mark == "fail":
                self.expect(self.is_told(job, entry.time, ("failed",)), job, due, "failed silently")
            elif job == "report":
                count = sum(
                    n.kind == "output" and f"due-{due}" in n.mail.text for n in self.inbox[job]
                )
                self.expect(count == 1, job, due, f"its output was emailed {count} times")

        delay = starts[0].time - ready if starts else 0
        causes = self.causes(plan.machines, due, last + LATE)
        # A cluster that is down cannot send an alert, and the run starts as soon as it is back.
        needs_alert = delay > VERY_LATE and all(fault.kind != "outage" for fault in causes)
        if set(results) != set(plan.parts):
            outcome, needs_alert = "unfinished" if starts else "missed", True
            if not starts and plan.policy == "default":
                # By default, only three skipped runs in a row cause an alert.
                index = plan.times.index(due)
                needs_alert = not any(
                    e.due in plan.times[max(0, index - 2) : index] for e in ledger
                )
                causes = self.causes(plan.machines, due - LATE, due + LATE)
            elif not starts and plan.policy == "each":
                self.expect(self.is_told(job, due, ("failed",)), job, due, "was never caught up")
        elif lost := [entry for entry in starts if entry != latest[entry.part]]:
            outcome = "repeated"
            self.expect(plan.policy != "at-most-once", job, due, "must not run twice")
            hosts = plan.machines if lost[0].host == "s1" else [lost[0].host]
            causes = self.causes(hosts, lost[0].time, latest[lost[0].part].time)
        elif delay > LATE:
            outcome = "late"
            causes = self.causes(plan.machines, starts[0].time - LATE, starts[0].time)
        else:
            return "once"
        self.expect(causes, job, due, f"{outcome} without a fault")
        is_told = self.is_told(job, due) or self.is_told(job, last)
        self.expect(is_told or not needs_alert, job, due, f"{outcome} without an alert")
        return f"{outcome} ({'alert' if is_told else 'no alert'})"

    def mails(self, to: str, ledger: list[Entry]) -> None:
        """Checks that each notification has a cause, and that recoveries and findings were sent."""
        inbox, alert = self.inbox[to], None
        disks = [fault for fault in self.faults if fault.kind == "full-disk" and to == "operators"]
        for each in inbox:
            past = [entry for entry in ledger if entry.time <= each.time + 1]
            cause: object
            if each.kind == "output":
                cause = any(f"due-{entry.due}" in each.mail.text for entry in past)
            elif to not in self.plans:
                since = 0 if each.kind == "recovered" else each.time
                nodes = re.findall(r"disk problem on (\w+)", each.headline)
                cause = set(disks) & set(self.causes(nodes, since, each.time + 1))
            elif each.kind == "recovered":
                cause = alert and any(e.mark == "end" and e.time > alert.time - LATE for e in past)
            elif "exit code 3" in each.mail.text and each.kind == "failed":
                cause = any(e.mark == "fail" and e.time > each.time - 300 for e in past)
            else:
                cause = self.causes(self.plans[to].machines, each.time - LATE, each.time + 1)
            self.expect(cause, to, each.time, f"an email has no cause: {each.headline}")
            twins = sum(other[:3] == each[:3] and each.kind != "output" for other in inbox)
            self.expect(twins <= 1, to, each.time, f"was notified twice: {each.headline}")
            alert = each if each.kind in ("failed", "other") else alert
        # Only the first recovery is certain, because a flapping job's next one waits for a day.
        if alert and any(e.mark == "end" and e.due > alert.time + AFTERMATH for e in ledger):
            has_recovered = any(each.kind == "recovered" for each in inbox)
            self.expect(has_recovered, to, alert.time, "no recovery followed the alert")
        for fault in disks:
            own = [n for n in inbox if fault.target in n.headline]
            own = [n for n in own if n.mail.time <= self.deadline(fault.end)]
            is_told = own and (own[-1].kind != "recovered" or own[-1].time > fault.end)
            self.expect(is_told, fault.target, fault.start, "the full disk was not reported")

    def usage(self, samples: list[Sample]) -> None:
        """Compares the last third of a service's last process with the middle third."""
        name = f"{samples[0].machine} {samples[0].unit}"
        for before, after in zip(samples, samples[1:]):
            if before.pid != after.pid:
                kinds = {f.kind for f in self.causes([after.machine], before.time, after.time)}
                kinds &= {"stop", "kill", "power", "outage", "upgrade"}
                self.expect(kinds, name, after.time, "restarted without being stopped")
        last = samples[-1]
        self.expect(last.time > self.samples[-1].time - 60, name, last.time, "stopped running")
        end = max(plan.times[-1] for plan in self.plans.values())
        samples = [each for each in samples if each.pid == last.pid and each.time < end] or [last]
        third = (len(samples) + 2) // 3
        parts = samples[-2 * third :][:third], samples[-third:]
        # The minimum leaves out running attempts, and the margins cover a change of leader.
        for field, factor, margin in ("memory_mib", 1.15, 10), ("descriptors", 1, 16):
            old, new = (round(min(getattr(each, field) for each in part)) for part in parts)
            self.report.figure(f"{name} {field}", f"{old}, then {new}")
            self.expect(new <= old * factor + margin, name, last.time, f"{field} grew to {new}")
