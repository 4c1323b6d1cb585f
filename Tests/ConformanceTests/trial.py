"""What a case can do and observe."""

from collections.abc import Callable
from itertools import count
from typing import Any

from nodes import ClusterError, eventually
from stage import Worker

Step = dict[str, Any]
_numbers = count(1)


class Violation(Exception):
    """The worker broke a rule."""


def require(condition: object, problem: str) -> None:
    if not condition:
        raise Violation(problem)


def expect(what: str, found: object, expected: object) -> None:
    require(found == expected, f"{what}: expected {expected!a:.200}, but found {found!a:.200}")


def expect_in(what: str, found: str, part: str) -> None:
    require(part in found, f"{what}: expected to contain {part!a}, but found {found!a:.300}")


class Trial:
    """One case with one worker."""

    def __init__(self, worker: Worker) -> None:
        self.worker, self.stage, self.call = worker, worker.stage, worker.stage.call
        self.name = f"trial-{next(_numbers)}"
        self.runs: list[Run] = []
        self._gate = self.stage.directory / f"{self.name}.gate"
        # This step blocks a handler until `release` is called.
        self.wait: Step = {"wait": str(self._gate)}
        self._stopped = self.stage.directory / f"{self.name}.stopped"
        # These steps block the first attempt until it is told to stop, and then return too late.
        self.until_stopped: list[Step] = [
            {"attempt": 1, "waitForCancel": True},
            {"attempt": 1, "mark": str(self._stopped)},
            {"attempt": 1, "return": "stale"},
        ]

    def release(self) -> None:
        self._gate.touch()

    def expect_stop(self, seconds: float = 30) -> None:
        self.until("the handler is told to stop", self._stopped.exists, seconds)

    def until(self, what: str, probe: Callable[[], Any], seconds: float = 30) -> Any:
        def check() -> Any:
            status, result = self.worker.popen.poll(), probe()
            require(result or status is None, f"the worker exited with {status} before {what}")
            return result

        return eventually(what, check, seconds)

    def job(self, **fields: Any) -> str:
        """Creates a job. It has two retries, so that a needless retry shows."""
        name = f"job-{next(_numbers)}"
        job = {"name": name, "handler": "script", "queue": self.worker.queue}
        self.call("POST", "/jobs", job | {"retry": {"retries": 2, "delay": "0.01s"}} | fields)
        return name

    def unserved_job(self) -> str:
        """Creates a job whose executions stay in the queue `self.name`."""
        return self.job(handler="unserved", queue=self.name)

    def limit_depth(self, queue: str, limit: int) -> None:
        self.call("PUT", f"/queues/{queue}", {"depthLimit": limit})

    def payloads(self, job: str) -> list[Any]:
        listed = self.call("GET", f"/jobs/{job}/executions?includePayloads=true")
        return [one.get("payload") for one in listed.get("executions", [])]

    def run(self, *steps: Step, **fields: Any) -> "Run":
        """Enqueues a script, for a new job with these fields."""
        self.runs.append(Run(self, self.job(**fields), steps))
        return self.runs[-1]


class Run:
    """An execution. Its handler counts its runs in a file, because the cluster may not see them all."""

    def __init__(self, trial: Trial, job: str, steps: tuple[Step, ...]) -> None:
        self.trial, self._marks = trial, trial.stage.directory / f"{job}.runs"
        self._marks.touch()
        request = {"job": job, "payload": {"steps": [{"mark": str(self._marks)}, *steps]}}
        self.path = "/executions/" + trial.call("POST", "/executions", request)["execution"]

    def marks(self) -> list[str]:
        """Returns "ATTEMPT IS_LAST" for each run of the handler."""
        return [line.partition(" ")[2] for line in self._marks.read_text().splitlines()]

    def get(self) -> Any:
        return {"error": "", "result": None} | self.trial.call("GET", self.path)

    def log(self) -> str:
        lines = self.trial.call("GET", f"{self.path}/logs").get("lines", [])
        return "\n".join(line.get("text", "") for line in lines)

    def started(self) -> "Run":
        self.trial.until("the handler starts", self.marks)
        return self

    def ends(self, state: str, runs: int = 1) -> Any:
        """Waits for the end, checks the state and the handler's runs, and returns the execution."""

        def outcome() -> Any:
            found = self.get()
            return found if "endTime" in found or len(self.marks()) > runs else None

        ended = self.trial.until("the execution ends", outcome)
        expect("runs of the handler", len(self.marks()), runs)
        expect("the execution's state", ended["state"], state)
        return ended

    def summary(self) -> str:
        try:
            found = self.get()
        except ClusterError as error:
            return str(error)
        attempts = ", ".join(one.get("outcome", "running") for one in found.get("attempts", []))
        return (
            f"execution {found['id']} is {found['state']}; handler runs: {len(self.marks())}; "
            f"attempts: {attempts or 'none'}; error: {found.get('reportError', found['error'])!a:.200}"
        )
