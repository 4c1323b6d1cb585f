"""What the tests need of a container engine: an image, a network with names, and containers.

A container has its own processes, mounts, host name and network. It is in a chroot, where the
kernel refuses user namespaces as an engine's seccomp profile does, and it sees no control groups.
"""

import ctypes
import itertools
import json
import os
import shlex
import shutil
import signal
import subprocess
import tempfile
import time
import unittest
from dataclasses import dataclass, field
from pathlib import Path

REPOSITORY = Path(__file__).resolve().parents[3]
CLONE_NEWNET = 0x40000000

runs_all = False
image = None
work = None
_numbers = itertools.count(2)


def needs_image(test):
    return unittest.skipUnless(image, "needs --deb and --root")(test)


def slow(test):
    return unittest.skipUnless(runs_all, "needs --all")(test)


def run(*command, check=True, **options):
    words = [str(word) for word in command]
    done = subprocess.run(words, capture_output=True, text=True, timeout=900, **options)
    if check and done.returncode != 0:
        raise AssertionError(f"{shlex.join(words)}: {done.returncode}\n{done.stdout}{done.stderr}")
    return done


def until(what, condition, seconds=60):
    end = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > end:
            raise AssertionError(f"not within {seconds} s: {what}")
        time.sleep(0.1)
    return result


def new_directory():
    path = Path(tempfile.mkdtemp(dir=work))
    path.chmod(0o755)
    return path


def buildah(*arguments, check=True):
    storage = ["--root", work / "images", "--runroot", work / "run", "--storage-driver", "overlay"]
    environment = {**os.environ, "TMPDIR": str(work)}
    return run("buildah", *storage, *arguments, check=check, env=environment)


def build(packages, check=True):
    """Builds the recipe with these files in dist. The format is the one that keeps a HEALTHCHECK."""
    context = new_directory() / "container"
    source = REPOSITORY / "cluster/container"
    shutil.copytree(source, context, ignore=shutil.ignore_patterns("dist"))
    (context / "dist").mkdir()
    for package in packages:
        shutil.copy(package, context / "dist")
    options = "--isolation chroot --pull-never --format docker --build-arg BASE=localhost/bare"
    done = buildah("build", *options.split(), "--tag", "carillon", context, check=check)
    shutil.rmtree(context)
    return done


@dataclass
class Image:
    root: Path
    config: dict
    package: Path


def prepare(directory, package, bare_root):
    """Builds the image, and then leaves the machine's network for a bridge of its own."""
    global image, work
    work = directory
    run("mount", "-t", "tmpfs", "-o", "mode=0755", "none", work)
    began = time.monotonic()
    base = buildah("from", "scratch").stdout.strip()
    run("cp", "-a", f"{bare_root}/.", buildah("mount", base).stdout.strip())
    buildah("config", "--env", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin", base)
    buildah("commit", "--rm", base, "bare")
    build([package])
    root = buildah("mount", buildah("from", "--pull-never", "carillon").stdout.strip()).stdout
    config = json.loads(buildah("inspect", "--type", "image", "carillon").stdout)["Docker"]
    image = Image(Path(root.strip()), config["config"], package)
    print(f"built the image in {time.monotonic() - began:.0f} s", flush=True)

    if ctypes.CDLL(None, use_errno=True).unshare(CLONE_NEWNET) != 0:
        raise OSError(ctypes.get_errno(), "no network namespace")
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", "bridge0", "up", "type", "bridge")
    run("ip", "address", "add", "10.76.0.1/16", "dev", "bridge0")


@dataclass
class Definition:
    """How a container is started. What is None comes from the image."""

    name: str
    # The names by which others find it.
    hosts: list = field(default_factory=list)
    entrypoint: list | None = None
    command: list | None = None
    environment: dict = field(default_factory=dict)
    user: str | None = None
    capabilities: list = field(default_factory=list)
    # For each path in the container: the directory, and whether it is read-only.
    mounts: dict = field(default_factory=dict)
    read_only: bool = True
    has_network: bool = True


class Network:
    """Containers that find each other by name while they run. Each start gets a new address."""

    def __init__(self):
        self.directory = new_directory()
        self.running = []
        self.started = []
        self.further_hosts = {}
        self.publish()
        # Nothing listens there, so an unknown name fails at once.
        self.set_resolver("127.0.0.1")

    def set_resolver(self, address):
        (self.directory / "resolv.conf").write_text(f"nameserver {address}\n")

    def publish(self):
        lines = [f"{each.address} {' '.join(each.definition.hosts)}" for each in self.running]
        lines += [f"{address} {name}" for name, address in self.further_hosts.items()]
        # In place and at one length, since the file is mounted and may be read at any time.
        text = "\n".join(["127.0.0.1 localhost", *lines, ""]).ljust(4000, "\n")
        with open(os.open(self.directory / "hosts", os.O_WRONLY | os.O_CREAT, 0o644), "w") as file:
            file.write(text)

    def logs(self):
        return "".join(f"\n--- {each.definition.name}\n{each.log[-3000:]}" for each in self.started)

    def close(self):
        for container in list(self.running):
            container.kill()


class Container:
    def __init__(self, network, definition):
        self.network, self.definition = network, definition
        number = next(_numbers)
        self.address = f"10.76.{number // 250}.{number % 250 + 2}"
        self._link = f"veth{number}"
        self._log = network.directory / f"{number}.log"
        network.running.append(self)
        network.started.append(self)
        network.publish()

        command = definition.command or []
        if definition.entrypoint is None:
            command = image.config["Entrypoint"] + (command or image.config.get("Cmd") or [])
        else:
            command = definition.entrypoint + command
        script = [
            *self._mounts(),
            f"echo {definition.name} >/proc/sys/kernel/hostname",
            "ip link set lo up",
            "echo; read -r _",
        ]
        if definition.has_network:
            script += [f"ip address add {self.address}/16 dev eth0", "ip link set eth0 up"]
        start = shlex.join(["chroot", str(image.root), *self._as_user(command)])
        script.append(f"exec {start} </dev/null >&2")
        apart = "unshare --mount --pid --uts --net --fork --kill-child sh -ec".split()
        with open(self._log, "a") as log:
            # An engine gives the log to the container's user.
            os.fchown(log.fileno(), *self._ids)
            self._process = subprocess.Popen(
                [*apart, "\n".join(script)],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=log,
            )
        with self._process.stdin as go, self._process.stdout as prepared:
            assert prepared.readline(), self.log
            outer = self._process.pid
            self.pid = int(Path(f"/proc/{outer}/task/{outer}/children").read_text())
            if definition.has_network:
                pair = f"up master bridge0 type veth peer name eth0 netns {self.pid}"
                run("ip", "link", "add", self._link, *pair.split())
            go.write(b"\n")
        until("the container starts", self._has_started)

    def _has_started(self):
        try:
            status = Path(f"/proc/{self.pid}/status").read_text()
        except (FileNotFoundError, ProcessLookupError):
            return True
        return "NoNewPrivs:\t1" in status

    def _mounts(self):
        root = image.root
        yield f"mount --bind {root} {root}"
        yield f"mount -t proc proc {root}/proc"
        yield f"mount -t tmpfs -o mode=0755 none {root}/dev"
        yield f"cp -a /dev/null /dev/zero /dev/random /dev/urandom {root}/dev/"
        yield f"ln -s /proc/self/fd {root}/dev/fd"
        for name in ("hosts", "resolv.conf"):
            (root / "etc" / name).touch()
            yield f"mount --bind {self.network.directory / name} {root}/etc/{name}"
        for path, (source, read_only) in self.definition.mounts.items():
            yield f"mkdir -p {root}{path}"
            yield f"mount --bind {'-r' if read_only else ''} {source} {root}{path}"
        if self.definition.read_only:
            yield f"mount -o remount,bind,ro {root}"

    @property
    def _ids(self):
        return [int(part) for part in (self.definition.user or image.config["User"]).split(":")]

    def _as_user(self, command):
        user, group = self._ids
        bounds = ",".join(["-all", *(f"+{name.lower()}" for name in self.definition.capabilities)])
        environment = dict(entry.split("=", 1) for entry in image.config["Env"])
        environment["HOME"] = "/nonexistent" if user else "/root"
        environment.update(self.definition.environment)
        return [
            *f"setpriv --reuid {user} --regid {group} --groups {group} --no-new-privs".split(),
            *f"--bounding-set {bounds} --inh-caps -all env -i".split(),
            *(f"{name}={value}" for name, value in environment.items()),
            *command,
        ]

    @property
    def log(self):
        return self._log.read_text()

    @property
    def is_running(self):
        return self._process.poll() is None

    def exec(self, *command, check=True):
        enter = f"nsenter --target {self.pid} --mount --pid --uts --net --root --wd".split()
        return run(*enter, *self._as_user(command), check=check)

    def wait(self, seconds=60):
        status = self._process.wait(seconds)
        if self in self.network.running:
            self.network.running.remove(self)
            self.network.publish()
            run("ip", "link", "delete", self._link, check=False)
        return status

    def stop(self, seconds):
        """Sends SIGTERM to process 1, and returns its status. Fails where an engine would kill."""
        os.kill(self.pid, signal.SIGTERM)
        return self.wait(seconds)

    def kill(self):
        if self.is_running:
            os.kill(self.pid, signal.SIGKILL)
        self.wait()
