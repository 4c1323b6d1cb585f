"""What the tests need of the box, in which Tests/EngineTests/run has started Docker and Kubernetes.

The tests run inside the box, so they can listen on ADDRESS and connect to Services directly.
"""

import json
import os
import shlex
import subprocess
import tempfile
import time
from collections.abc import Callable, Mapping
from pathlib import Path
from typing import Any, TypeVar

REPOSITORY = Path(__file__).resolve().parents[2]
BOX = Path(os.environ["CARILLON_BOX"])
BIN = Path(os.environ["CARILLON_TEST_BIN"])
# The box's own address, which containers and pods can reach.
ADDRESS = "10.200.0.1"
# Both engines have these images.
IMAGE = "localhost/carillon:local"
BUSYBOX = "localhost/busybox:1"

_HERE = Path(__file__).resolve().parent
_ENTER = [] if os.environ.get("CARILLON_IN_BOX") else [str(_HERE / "box"), str(BOX), "run"]

T = TypeVar("T")


def run(
    *command: object,
    check: bool = True,
    input: str = "",
    env: Mapping[str, str] | None = None,
    cwd: Path | None = None,
    timeout: float = 600,
) -> subprocess.CompletedProcess[str]:
    """Runs a command in the box. `env` adds to the box's environment."""
    words = [str(word) for word in command]
    variables = ["env", *(f"{name}={value}" for name, value in env.items())] if env else []
    done = subprocess.run(
        [*_ENTER, *variables, *words],
        input=input,
        cwd=cwd,
        timeout=timeout,
        capture_output=True,
        text=True,
    )
    if check and done.returncode != 0:
        raise AssertionError(
            f"{shlex.join(words)} exited with {done.returncode}:\n{done.stdout}{done.stderr}"
        )
    return done


def output(*command: object, **options: Any) -> str:
    """Runs a command like `run`, and returns its standard output without surrounding space."""
    return run(*command, **options).stdout.strip()


def until(what: str, condition: Callable[[], T | None], seconds: float = 120) -> T:
    """Returns the condition's first true value. An AssertionError counts as "not yet"."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            if result := condition():
                return result
            last = repr(result)
        except AssertionError as error:
            last = str(error)
        if time.monotonic() > deadline:
            raise AssertionError(f"not within {seconds} s: {what}; the last result was {last}")
        time.sleep(0.5)


def new_directory() -> Path:
    """Returns an empty directory that everybody can read. It is deleted together with the box."""
    (BOX / "work").mkdir(exist_ok=True)
    path = Path(tempfile.mkdtemp(dir=BOX / "work"))
    path.chmod(0o755)
    return path


def load_image(*names: str) -> None:
    """Copies images from Docker to Kubernetes. Their names must begin with `localhost/`."""
    socket = BOX / "kubernetes/containerd.sock"
    script = 'docker save "$@" | ctr --address "$0" --namespace k8s.io images import -'
    run("bash", "-o", "pipefail", "-c", script, socket, *names)


def add_volumes(count: int) -> None:
    """Offers more empty volumes of the default storage class. Each serves one claim, once.

    They have the type `local` and belong to root, because the kubelet applies fsGroup to those,
    as it does to a cloud's disks, but not to `hostPath` volumes.
    """
    anywhere = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}
    volumes = []
    for _ in range(count):
        path = new_directory()
        (path / "lost+found").mkdir(mode=0o700)
        spec = {
            "storageClassName": "local",
            "capacity": {"storage": "100Gi"},
            "accessModes": ["ReadWriteOnce"],
            "local": {"path": str(path)},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [anywhere]}},
        }
        metadata = {"generateName": "volume-"}
        volumes.append(
            {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": metadata, "spec": spec}
        )
    manifest = json.dumps({"apiVersion": "v1", "kind": "List", "items": volumes})
    run("kubectl", "create", "--filename", "-", input=manifest)


def add_host(address: str, *names: str) -> None:
    """Makes the names resolve to the address in the box. This replaces their earlier addresses."""
    hosts = BOX / "hosts"
    kept = [line for line in hosts.read_text().splitlines() if line.split()[-1] not in names]
    hosts.write_text("\n".join([*kept, *(f"{address} {name}" for name in names), ""]))
