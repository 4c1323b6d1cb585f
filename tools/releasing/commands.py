"""Runs the commands of a release, and reports their failures."""

import os
import shlex
import signal
import subprocess
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
PROGRAMS = ("clusterd", "clusterctl", "failover")
USAGE, UNAVAILABLE, NO_PERMISSION = 64, 69, 77


class ReleaseError(Exception):
    """Ends the release with a message and an exit status."""

    def __init__(self, message: str, status: int = 1) -> None:
        super().__init__(message)
        self.status = status


def run(*command: object, timeout: float | None = 1800, **options: Any) -> str:
    """Returns the standard output of a command that must succeed, without surrounding space."""
    words = [str(word) for word in command]
    pipe = subprocess.PIPE
    options = {"stdin": subprocess.DEVNULL, "stdout": pipe, "stderr": pipe, **options}
    try:
        process = subprocess.Popen(words, text=True, errors="replace", process_group=0, **options)
    except OSError as error:
        raise ReleaseError(f"cannot run {words[0]}: {error.strerror}", UNAVAILABLE) from None
    with process:
        try:
            printed, errors = process.communicate(timeout=timeout)
        except subprocess.TimeoutExpired:
            raise ReleaseError(f"{shlex.join(words)} did not end within {timeout} s") from None
        finally:
            # After a timeout or an interrupt, a script's children must end too.
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGTERM)
                process.wait()
    if process.returncode != 0:
        lines = f"{printed or ''}{errors or ''}".splitlines()[-40:]
        heading = f"{shlex.join(words)} exited with {process.returncode}"
        raise ReleaseError("\n  ".join([heading, *lines]))
    return str(printed or "").strip()


def conda_forge(pins: Path) -> Path:
    """Returns a directory that has each of the pinned packages as a subdirectory."""
    return Path(run(ROOT / "cluster/package/conda-forge", pins))
