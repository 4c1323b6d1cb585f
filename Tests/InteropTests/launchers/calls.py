"""Calls a shipped launcher as a worker does, for the tests that need no cluster."""

import itertools
import json
import os
import secrets
import shutil
import signal
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path

from nodes import eventually
from servers import PREFIX, SHARED, as_user, command_lines

numbers = itertools.count(8000)


class Call:
    """One call of a launcher. Its attributes are complete after `wait`."""

    def __init__(self, attempt, verb, variables):
        self.folder = folder = Path(tempfile.mkdtemp(dir=SHARED))
        (folder / "work").mkdir()
        (folder / "input").write_bytes(attempt.input)
        (folder / "outputs").touch()
        places = {"WORK": "work", "CLEAN_FILE": "clean", "OUTPUT": "outputs"}
        if attempt.key:
            (folder / "key").write_text(attempt.key)
            (folder / "key").chmod(0o600)
            places["VAR_KEY"] = "key"
        for path in folder, *folder.iterdir():
            shutil.chown(path, attempt.caller)
        variables = attempt.variables | variables | {k: folder / v for k, v in places.items()}
        command = [*as_user(attempt.caller), *(f"CARILLON_{k}={v}" for k, v in variables.items())]
        command += attempt.environment
        keeps_locally = attempt.launcher != "ssh" and variables.get("BACKGROUND_MODE") == "keep"
        result = "" if keeps_locally else "3>result"
        command += "sh", "-c", f'exec "$@" <input >out 2>err {result} 4>lines', "sh"
        command += PREFIX / "share/carillon/launchers" / attempt.launcher, verb
        self.process = subprocess.Popen(command, cwd=folder, start_new_session=True)

    def read(self, name):
        path = self.folder / name
        return path.read_bytes().decode(errors="replace") if path.exists() else ""

    def signal(self, number):
        os.killpg(self.process.pid, number)
        return self

    def wait(self):
        self.status = self.process.wait(60)
        self.log, self.result = self.read("out"), self.read("result")
        self.error = "".join(self.read("err").splitlines()[-1:])
        lines = map(json.loads, filter(None, self.read("lines").splitlines()))
        self.report = {name: value for line in lines for name, value in line.items()}
        self.outcome, self.is_clean = self.report.get("outcome"), (self.folder / "clean").exists()
        return self

    def expect(self, status=0, outcome=None, error=""):
        self.wait()
        found = f"status {self.status}, outcome {self.outcome}: {self.read('err')}"
        assert (self.status, self.outcome) == (status, outcome) and error in self.error, found
        return self


class Attempt:
    """Settings in lower case are options, and the others are variables without `CARILLON_`.

    SLEEP in the command stands for a process that is easy to find.
    """

    def __init__(self, launcher, command, key="", input=b"", caller="worker", **settings):
        self.launcher, self.key, self.input, self.caller = launcher, key, input, caller
        self.id, self.sleep = secrets.token_hex(16), f"/bin/sleep {next(numbers)}"
        self.environment = []
        self.variables = dict.fromkeys(("DIRECTORY", "DESCRIPTORS", "CLEAN"), "")
        self.variables |= dict.fromkeys(
            ("LAUNCH_ID", "IDEMPOTENCY_KEY", "VAR_CARILLON_EXECUTION"), self.id
        )
        self.variables |= {"SHELL": "/bin/sh", "FILES": "KEY" if key else ""}
        self.variables["COMMAND"] = command.replace("SLEEP", self.sleep)
        for name, value in settings.items():
            if value is not None:
                self.variables[f"OPTION_{name}" if name.islower() else name] = value

    def run(self):
        return Call(self, "run", {})

    def stop(self, **variables):
        return Call(self, "stop", variables)

    def sleepers(self):
        return {pid for pid, line in command_lines().items() if line == self.sleep}

    def asleep(self, count=1):
        eventually("the command sleeps", lambda: len(self.sleepers()) == count)

    def wake(self):
        for pid in self.sleepers():
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
