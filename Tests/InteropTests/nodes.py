"""Starts real nodes, workers and clusters on loopback, for the Python tests and tools.

    with Cluster(3, console=True) as cluster:
        cluster.start()
        cluster.add_worker("w1", "--slots", "8")
        cluster.nodes[cluster.leader()].kill()
        cluster.start()  # Restarts that node, on the same ports.

The tools import this module without a virtual environment, so it uses only the standard library.
"""

import atexit
import base64
import json
import os
import random
import shutil
import signal
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Any, ClassVar, Self, TypeVar

ROOT = Path(__file__).resolve().parents[2]
BIN = Path(os.environ.get("CARILLON_BIN", ROOT / ".build/debug")).resolve()
LOCAL_CONFIG = ROOT / "cluster/local/clusterd.json"
HOST = "127.0.0.1"
# By default, a node serves its console and its metrics this far above its own port.
CONSOLE_OFFSET, METRICS_OFFSET = 80, 90
# Above the default ports of clusterd, and below those of the benchmarks and the Swift tests.
PORTS = range(10_000, 16_900)
# The machine version at which this build founds a cluster, and to which it raises an upgraded one.
MACHINE_VERSION = 13
# Founds clusters without certificates and access control. Earlier releases ignore this variable, but
# would reject the flag.
INSECURE = {"CARILLON_INSECURE": "true"}

T = TypeVar("T")
Argument = str | int | Path


class ClusterError(AssertionError):
    """A process did not start or answer as expected. unittest reports it as a failed test."""


def eventually(what: str, probe: Callable[[], T | None], seconds: float = 30) -> T:
    """Returns the first true result of `probe`."""
    deadline = time.monotonic() + seconds
    while not (result := probe()):
        if time.monotonic() > deadline:
            raise ClusterError(f"not within {seconds} s: {what}")
        time.sleep(0.05)
    return result


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, port)) == 0


def wait_for_port(port: int) -> None:
    eventually(f"a listener at port {port}", lambda: is_listening(port))


class Reservation:
    """Holds the ports `port + offset` for servers that listen on them later, or with gaps.

    Each port is held by a socket that is bound but does not listen. The bind is exclusive, so two
    processes never reserve the same port, and the kernel gives it to no outgoing connection. The
    socket sets SO_REUSEADDR only after the bind, which admits a server that sets it too. While no
    server listens, connections are refused. The kernel frees the ports when this process ends.

    The search begins at CARILLON_INTEROP_PORT if that is set, and otherwise at a random port.
    """

    def __init__(self, offsets: Iterable[int] = (0,)) -> None:
        self._sockets: list[socket.socket] = []
        offsets = list(offsets)
        # Not the shared generator, which a test may have seeded.
        first = int(os.environ.get("CARILLON_INTEROP_PORT") or random.SystemRandom().choice(PORTS))
        for port in [*range(first, first + CONSOLE_OFFSET), *PORTS]:
            if all(self._hold(port + offset) for offset in offsets):
                self.port: int = port
                return
            self.close()
        raise ClusterError(f"no free port from {PORTS.start} to {PORTS.stop} on {HOST}")

    def _hold(self, port: int) -> bool:
        holder = socket.socket()
        self._sockets.append(holder)
        try:
            holder.bind((HOST, port))
        except OSError:
            return False
        holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        return True

    def close(self) -> None:
        while self._sockets:
            self._sockets.pop().close()


def free_port(offsets: Iterable[int] = (0,)) -> int:
    """Reserves a port, and those at the offsets from it, until this process ends."""
    reservation = Reservation(offsets)
    atexit.register(reservation.close)
    return reservation.port


class Process:
    """A program that runs in its cluster's directory and appends its output to NAME.log there.

    As a context, it is killed on exit.
    """

    def __init__(self, cluster: "Cluster", name: str, *arguments: Argument) -> None:
        self.cluster, self.name, self.arguments = cluster, name, list(arguments)
        self.log = cluster.directory / f"{name}.log"
        # These variables are added to the cluster's.
        self.environment: dict[str, str] = {}
        # In its own process group, a process does not receive the terminal's Ctrl-C.
        self.has_own_group = False
        self._popen: subprocess.Popen[bytes] | None = None
        self._log_start = 0
        cluster.processes.append(self)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()

    def command(self) -> list[Argument]:
        return self.arguments

    def start(self, *arguments: Argument) -> Self:
        """Starts the program without waiting for it. The arguments apply to this start only."""
        with self.cluster.lock:
            if self.cluster.is_closed:
                raise ClusterError(f"cannot start {self.name}: its cluster is closed")
            if self.is_running():
                raise ClusterError(f"cannot start {self.name}: it is already running")
            with open(self.log, "ab") as log:
                self._log_start = log.tell()
                self._popen = subprocess.Popen(
                    [str(word) for word in (*self.command(), *arguments)],
                    cwd=self.cluster.directory,
                    env=INSECURE | self.cluster.environment | self.environment,
                    stdin=subprocess.DEVNULL,
                    stdout=log,
                    stderr=log,
                    process_group=0 if self.has_own_group else None,
                )
        return self

    @property
    def popen(self) -> subprocess.Popen[bytes]:
        if not self._popen:
            raise ClusterError(f"{self.name} has not been started")
        return self._popen

    @property
    def pid(self) -> int:
        return self.popen.pid

    def is_running(self) -> bool:
        return self._popen is not None and self._popen.poll() is None

    def output(self) -> str:
        """Returns the log since the latest start."""
        if not self._popen:
            return ""
        with open(self.log, "rb") as log:
            log.seek(self._log_start)
            return log.read().decode(errors="replace")

    def report(self) -> str:
        """Returns the state of the process and the end of its log, for an error message."""
        status = self._popen.poll() if self._popen else "not started"
        heading = f"== {self.name} ({'running' if status is None else f'status: {status}'})"
        lines = self.output().splitlines()
        # A crash is shown with the stacks of all threads, because it may be a race that does not recur.
        crash = next((i for i, line in enumerate(lines) if "*** Program crashed" in line), None)
        return "\n".join([heading, *(lines[-15:] if crash is None else lines[crash:])])

    def wait_until(self, what: str, probe: Callable[[], T | None], seconds: float = 30) -> T:
        """Like `eventually`, but fails at once if the process exits, and shows its log."""

        def check() -> T | None:
            # Read first, because the process may do what is expected and then exit.
            was_running = self.is_running()
            result = probe()
            if not result and not was_running:
                raise ClusterError(f"{self.name} exited during the wait for: {what}")
            return result

        try:
            return eventually(what, check, seconds)
        except ClusterError as error:
            raise ClusterError(f"{error}\n{self.report()}") from None

    def wait_for(self, text: str, seconds: float = 30) -> Self:
        self.wait_until(f"'{text}' in the log", lambda: text in self.output(), seconds)
        return self

    def wait(self, seconds: float = 30) -> tuple[int, str]:
        """Waits for the exit, and returns the exit status and the output."""
        return self.popen.wait(seconds), self.output()

    def send_signal(self, number: int) -> None:
        self.popen.send_signal(number)

    def kill(self) -> None:
        """Sends SIGKILL, and waits until the process has released its ports and files."""
        if self._popen:
            self._popen.kill()
            self._popen.wait()

    def stop(self, seconds: float = 30) -> None:
        """Sends SIGTERM and waits for the exit. Kills a process that takes longer than `seconds`."""
        if self._popen:
            self._popen.terminate()
            try:
                self._popen.wait(seconds)
            except subprocess.TimeoutExpired:
                self.kill()


class Node(Process):
    """A clusterd that keeps its ports across restarts. Changed attributes apply to the next start."""

    default_environment: ClassVar[Mapping[str, str]] = {}

    def __init__(self, cluster: "Cluster", name: str, port: int, *flags: Argument) -> None:
        super().__init__(cluster, name, *flags)
        self.environment.update(self.default_environment)
        self.port, self.address = port, f"{HOST}:{port}"
        self.console_port, self.metrics_port = port + CONSOLE_OFFSET, port + METRICS_OFFSET
        self.data = cluster.directory / name
        self.program = cluster.programs / "clusterd"
        # A command that runs the program, such as valgrind.
        self.prefix: list[Argument] = []

    def command(self) -> list[Argument]:
        identity: list[Argument] = ["--name", self.name, "--listen", self.address]
        return [*self.prefix, self.program, *identity, "--data", self.data, *self.arguments]

    def wait_for_ports(self, seconds: float = 30) -> None:
        """A node opens the ports of its console and metrics last, possibly after it has joined."""
        self.wait_for(" listening ", seconds)
        for flag, port in ("--console", self.console_port), ("--metrics", self.metrics_port):
            if flag in self.arguments:
                self.wait_until(f"the port of {flag}", partial(is_listening, port), seconds)


class Cluster:
    """The nodes n1, n2, … and the processes around them. Nothing runs before `start`.

    Every node gets `flags`. With `key` the nodes share a key for secrets, and with `tls` they have
    certificates in DIRECTORY/pki. The ports are free ones, unless `port` names the first.

    The cluster is founded without access control, unless it is `secure`. A secure cluster has the
    defaults of clusterd, and saves its login with DIRECTORY as HOME.

    `close`, the end of a `with` block and the exit of Python kill all processes. They also delete
    the directory, unless the caller has supplied it.
    """

    def __init__(
        self,
        size: int,
        *flags: Argument,
        console: bool = False,
        metrics: bool = False,
        key: bool = False,
        tls: bool = False,
        secure: bool = False,
        directory: Path | None = None,
        programs: Path = BIN,
        port: int | None = None,
    ) -> None:
        self.programs, self.first_port = programs, port
        self._owns_directory = directory is None
        self.directory = Path(directory or tempfile.mkdtemp(prefix="carillon.")).resolve()
        self.nodes: dict[str, Node] = {}
        self.processes: list[Process] = []
        self.lock, self.is_closed = threading.RLock(), False
        self._reservations: list[Reservation] = []
        self._is_founded = False
        # The machine version that `start` waits for. An earlier release has a lower one.
        self.machine_version = MACHINE_VERSION
        open_clusters.append(self)
        # The caller's endpoints, certificates, token and settings are meant for another cluster.
        self.environment = {k: v for k, v in os.environ.items() if not k.startswith("CARILLON_")}
        self.environment |= INSECURE
        if secure:
            self.environment |= {"CARILLON_INSECURE": "false", "HOME": str(self.directory)}
        self.flags = [*["--console"] * console, *["--metrics"] * metrics, *flags]
        self.authority: Path | None = None
        if key:
            self.flags += ["--key-file", self._key_file()]
        for index in range(size):
            self.add_node(f"n{index + 1}")
        if tls:
            self.use_tls()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _key_file(self) -> Path:
        file = self.directory / "keys/secret.key"
        if not file.exists():
            file.parent.mkdir(mode=0o700, exist_ok=True)
            file.touch(0o600)
            file.write_bytes(base64.b64encode(os.urandom(32)) + b"\n")
        return file

    def use_tls(self, prefix: Iterable[Argument] = ()) -> None:
        """Issues the nodes' certificates. `prefix` is a command that runs clusterctl."""
        pki = self.directory / "pki"
        names = [f"--node={name}={HOST}" for name in self.nodes]
        self.run(*prefix, self.programs / "clusterctl", "cert", "init", pki, *names)
        self.authority = pki / "authority.pem"
        for node in self.nodes.values():
            node.arguments += ["--tls-directory", pki / node.name]

    def add_node(self, name: str, *flags: Argument) -> Node:
        """Adds a node without starting it. The first node founds the cluster, and others join it."""
        if self.first_port:
            port = self.first_port + len(self.nodes)
            if is_listening(port):
                raise ClusterError(f"port {port} is in use: choose another one with --port")
        else:
            self._reservations.append(Reservation((0, CONSOLE_OFFSET, METRICS_OFFSET)))
            port = self._reservations[-1].port
        # A node ignores both flags once it has data.
        entry = ["--join", self.addresses[0]] if self.nodes else ["--found"]
        self.nodes[name] = Node(self, name, port, *entry, *self.flags, *flags)
        return self.nodes[name]

    @property
    def addresses(self) -> list[str]:
        return [node.address for node in self.nodes.values()]

    @property
    def endpoints(self) -> str:
        return ",".join(self.addresses)

    def start(self, seconds: float = 90) -> Self:
        """Starts the nodes that are down, and waits until all are voters and serve their ports."""
        for node in self.nodes.values():
            if not node.is_running():
                node.start()
        for node in self.nodes.values():
            node.wait_for_ports(seconds)
        voters = "member", "list", "--wait-voters", len(self.nodes), "--timeout", "2s"
        self._wait("all nodes vote", lambda: self._ask(*voters).returncode == 0, seconds)
        if not self._is_founded:
            self._wait(
                f"machine version {self.machine_version}", self._has_machine_version, seconds
            )
            self._is_founded = True
        return self

    def _has_machine_version(self) -> bool:
        return int(self._status().get("machineVersion", 0)) >= self.machine_version

    def _wait(self, what: str, probe: Callable[[], bool], seconds: float) -> None:
        def check() -> bool:
            if exited := [name for name, node in self.nodes.items() if not node.is_running()]:
                raise ClusterError(f"{exited[0]} exited during the wait for: {what}")
            return probe()

        try:
            eventually(what, check, seconds)
        except ClusterError as error:
            raise ClusterError(f"{error}\n{self.report()}") from None

    def spawn(
        self, name: str, *command: Argument, environment: Mapping[str, str] | None = None
    ) -> Process:
        """Starts any other program that must end with the cluster."""
        process = Process(self, name, *command)
        process.environment.update(environment or {})
        return process.start()

    def add_worker(
        self,
        name: str,
        *flags: Argument,
        program: Path | None = None,
        environment: Mapping[str, str] | None = None,
    ) -> Process:
        """Starts a worker, and waits until the cluster lists it."""
        command: list[Argument] = [program or self.programs / "clusterd", "worker", "--name", name]
        command += ["--endpoint", self.endpoints, "--data", self.directory / name]
        if self.authority:
            command += ["--tls-authority", self.authority]
        worker = self.spawn(name, *command, *flags, environment=environment)
        worker.wait_until(
            f"the worker {name} connects",
            lambda: name in self._ask("worker", "list", "-o", "name").stdout.split(),
        )
        return worker

    def client_environment(self) -> dict[str, str]:
        """Returns the variables that point a client at this cluster, and not at the user's logins."""
        own = {"HOME": str(self.directory), "XDG_CONFIG_HOME": str(self.directory)}
        own["CARILLON_ENDPOINTS"] = self.endpoints
        if self.authority:
            own["CARILLON_TLS_AUTHORITY"] = str(self.authority)
        return INSECURE | self.environment | own

    def run(
        self,
        *command: Argument,
        statuses: Iterable[int] | None = (0,),
        stdin: str = "",
        token: str = "",
        seconds: float = 120,
    ) -> subprocess.CompletedProcess[str]:
        """Runs a client, which must exit with one of `statuses` unless that is None."""
        done = subprocess.run(
            [str(word) for word in command],
            cwd=self.directory,
            env=self.client_environment() | ({"CARILLON_TOKEN": token} if token else {}),
            input=stdin,
            capture_output=True,
            text=True,
            timeout=seconds,
        )
        if statuses is not None and done.returncode not in statuses:
            raise ClusterError(
                f"{' '.join(done.args)}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
            )
        return done

    def ctl(self, *arguments: Argument, **options: Any) -> str:
        """Runs clusterctl with the options of `run`, and returns its standard output."""
        return self.run(self.programs / "clusterctl", *arguments, **options).stdout

    def accept_recipients(self, *flags: Argument) -> None:
        """Names a mail server that is down, so that the cluster accepts email addresses."""
        server = f"smtp://{HOST}:{free_port()}"
        self.ctl("notification", "setup", "--smtp", server, "--from", "c@example.org", *flags)

    @contextmanager
    def accepting_recipients(self) -> Iterator[None]:
        """Accepts any recipient for a while. Afterwards, their notifications wait for a mail server."""
        self.accept_recipients("--mail-domain", "example.org")
        yield
        self.ctl("notification", "setup", "--smtp", "", "--from", "", "--mail-domain", "")

    def _ask(self, *arguments: Argument) -> subprocess.CompletedProcess[str]:
        return self.run(self.programs / "clusterctl", *arguments, statuses=None)

    def leader(self) -> str:
        """Waits for a leader, and returns its name."""
        return str(eventually("a leader", lambda: self._status().get("leader")))

    def _status(self) -> dict[str, Any]:
        return dict(json.loads(self._ask("status", "-o", "json").stdout or "{}"))

    def roles(self) -> list[str]:
        """Returns the names of the nodes, with the leader's first."""
        leader = self.leader()
        return sorted(self.nodes, key=lambda name: name != leader)

    def report(self) -> str:
        return "\n".join(process.report() for process in self.processes)

    def stop(self, seconds: float = 30) -> None:
        """Stops all nodes at the same time with SIGTERM. `start` restarts them."""
        running = [node for node in self.nodes.values() if node.is_running()]
        for node in running:
            node.send_signal(signal.SIGTERM)
        for node in running:
            with suppress(subprocess.TimeoutExpired):
                node.popen.wait(seconds)
            node.kill()

    def close(self) -> None:
        with self.lock:
            self.is_closed = True
            for process in reversed(self.processes):
                process.kill()
            for reservation in self._reservations:
                reservation.close()
            if self._owns_directory and self.directory.exists():
                # Workers make their bundles read-only.
                subprocess.run(["chmod", "-R", "u+w", self.directory], stderr=subprocess.DEVNULL)
                shutil.rmtree(self.directory, ignore_errors=True)
            if self in open_clusters:
                open_clusters.remove(self)


open_clusters: list[Cluster] = []


@atexit.register
def close_all() -> None:
    for cluster in open_clusters[::-1]:
        cluster.close()


class Terminated(KeyboardInterrupt):
    """unittest would record any other exception as an error, and go on with the next test."""

    def __init__(self, number: int) -> None:
        self.status = 128 + number


def interrupt_on_signals() -> None:
    """Makes Ctrl-C, SIGTERM and SIGHUP raise `Terminated`, so that clusters get closed."""

    def interrupt(number: int, _: object) -> None:
        # A second signal must not cut the cleanup short.
        for ending in endings:
            signal.signal(ending, lambda *_: None)
        raise Terminated(number)

    endings = [
        ending
        for ending in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
        if signal.getsignal(ending) != signal.SIG_IGN
    ]
    for ending in endings:
        signal.signal(ending, interrupt)
