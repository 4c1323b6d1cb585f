"""Sets up a host with podman, an SSH server and an HTTP server.

Tests/InteropTests/run starts this suite in its own mount, PID and network namespaces. The accounts,
images and processes that it creates therefore disappear with it, and it can reach only itself.
"""

import os
import shutil
import subprocess
import threading
import urllib.parse
from contextlib import suppress
from functools import cache
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from nodes import BIN, ROOT, free_port, wait_for_port

TOP = Path("/run/suite")
PREFIX, SHARED = TOP / "prefix", TOP / "shared"
USERS = {"worker": 47001, "remote": 47002, "app": 47003}
PATH = "/usr/sbin:/usr/bin:/sbin:/bin"
IMAGE = "localhost/box:1"
# These settings work on any test machine, whatever its control groups, limits and file system.
CONTAINERS = """
[containers]
netns = "none"
default_ulimits = ["nofile=1024:1024", "nproc=1024:1024"]
[engine]
runtime = "runc"
cgroup_manager = "cgroupfs"
events_logger = "none"
"""
SSHD_CONFIG = "/usr/share/openssh/sshd_config"
# The locale that a login gets through PAM, as it does from /etc/default/locale.
HOST_LOCALE = "C.UTF-8"
PAM = f"""
auth required pam_permit.so
account required pam_permit.so
session required pam_loginuid.so
session required pam_env.so envfile={TOP}/locale
"""
STORAGE = """
[storage]
driver = "vfs"
runroot = "/run/containers/storage"
graphroot = "/var/lib/containers/storage"
"""


def call(*command):
    done = subprocess.run(command, cwd="/", capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, f"{command}: {done.stderr}"
    return done.stdout


def as_user(name):
    """Returns the prefix of a command that runs as a user, with a fresh environment."""
    identity = f"--reuid={name}", f"--regid={name}", "--clear-groups"
    return ["setpriv", *identity, "env", "-i", f"PATH={PATH}", f"HOME={TOP / name}"]


def replace(path, text):
    copy = TOP / path[1:].replace("/", "-")
    copy.write_text(text)
    call("mount", "--bind", copy, path)


@cache
def prepare_host():
    assert os.getppid() == 1, "start this suite with Tests/InteropTests/run"
    os.umask(0o022)
    call("ip", "link", "set", "lo", "up")
    call("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", "/run")
    # The package has this layout, in which a worker finds the launchers by itself.
    shutil.copytree(ROOT / "cluster/launchers", PREFIX / "share/carillon/launchers")
    call("chmod", "-R", "a+rX", PREFIX)
    (PREFIX / "bin").mkdir()
    for program in "clusterd", "clusterctl":
        (PREFIX / "bin" / program).touch()
        call("mount", "--bind", BIN / program, PREFIX / "bin" / program)
    accounts = {"root": 0, "sshd": 47000, **USERS}.items()
    replace("/etc/passwd", "".join(f"{n}:*:{i}:{i}::{TOP / n}:/bin/sh\n" for n, i in accounts))
    replace("/etc/group", "".join(f"{name}:*:{number}:\n" for name, number in accounts))
    for path in "/etc/subuid", "/etc/subgid":
        replace(path, "worker:500000:65536\n")
    replace(
        "/etc/sudoers", "Defaults !fqdn, !syslog, use_pty\nremote ALL=(app,root) NOPASSWD: ALL\n"
    )
    replace("/etc/pam.d/sshd", PAM)
    (TOP / "locale").write_text(f"LANG={HOST_LOCALE}\n")
    for name, number in accounts:
        (TOP / name).mkdir()
        os.chown(TOP / name, number, number)
    SHARED.mkdir()
    SHARED.chmod(0o777)
    Path("/run/sshd").mkdir()
    # podman writes to all of these. They are covered last, because the checkout may be in one of them.
    for path in "/dev/shm", "/etc/containers", "/tmp", "/var/tmp", "/var/lib":
        call("mount", "-t", "tmpfs", "tmpfs", path)
    settings = Path("/etc/containers")
    (settings / "containers.conf").write_text(CONTAINERS)
    (settings / "storage.conf").write_text(STORAGE)
    (settings / "policy.json").write_text('{"default": [{"type": "insecureAcceptAnything"}]}')


@cache
def store_image(user):
    archive, programs = TOP / "image.tar", TOP / "image/bin"
    if not archive.exists():
        programs.mkdir(parents=True)
        shutil.copy("/bin/busybox", programs)
        for name in "sh cat mkdir chmod sleep setsid od".split():
            (programs / name).symlink_to("busybox")
        call("tar", "-cf", archive, "-C", programs.parent, ".")
    call(*as_user(user), "podman", "import", archive, IMAGE)


def import_image(user):
    store_image(user)
    # This ends podman's pause process, so that the first job finds the host as it is after a boot.
    call(*as_user(user), "podman", "system", "migrate")


def containers(user="worker"):
    """Reads podman's storage, because calling podman would start its pause process."""
    storage = Path("/var/lib") if user == "root" else TOP / user / ".local/share"
    return [
        path.name
        for path in (storage / "containers/storage/vfs-containers").iterdir()
        if path.is_dir()
    ]


def podman_groups():
    """Returns the control groups that podman creates as root, which no namespace confines."""
    patterns = "libpod_parent/**", "*/libpod_parent/**"
    return {path for one in patterns for path in Path("/sys/fs/cgroup").glob(one) if path.is_dir()}


def remove_podman_groups(earlier):
    for group in sorted(podman_groups() - earlier, reverse=True):
        with suppress(OSError):
            group.rmdir()


def command_lines():
    lines = {}
    for process in Path("/proc").glob("[0-9]*"):
        try:
            lines[int(process.name)] = (process / "cmdline").read_text(errors="replace")
        except OSError:
            pass
    return {pid: line.replace("\0", " ").strip() for pid, line in lines.items()}


@cache
def new_key(name):
    call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "test", "-f", TOP / name)
    return (TOP / f"{name}.pub").read_text().strip()


def sshd_command(port, *settings):
    """Returns the command of a server with Debian's stock configuration, which `settings` override."""
    settings += f"ListenAddress=127.0.0.1:{port}", f"AuthorizedKeysFile={TOP}/admitted"
    # The default key exchange takes ten times as long.
    flags = [f"-o{one}" for one in (*settings, "KexAlgorithms=curve25519-sha256")]
    return "/usr/sbin/sshd", "-f", SSHD_CONFIG, "-h", TOP / "host-key", *flags


class SSHServer:
    """All servers have the same keys. `wrap` is the prefix of the command that starts sshd."""

    def __init__(self, *settings, wrap=()):
        self.port, self.host_key = free_port(), new_key("host-key")
        self.client_key = new_key("client-key")
        self.admit(True)
        call(*wrap, *sshd_command(self.port, *settings))
        wait_for_port(self.port)

    def admit(self, is_open):
        (TOP / "admitted").write_text(self.client_key + "\n" if is_open else "")


class WebServer(ThreadingHTTPServer):
    """Responds to /STATUS with that status, and to /hang not at all. It echoes X-Retry as Retry-After.

    It closes the connection after a request for /drop.
    The response to /STATUS/echo is the request's body, with its content type and encoding.
    """

    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), Responder)
        self.url, self.requests = f"http://127.0.0.1:{self.server_port}", []
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
            self.url = self.url.replace("http", "https")
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Responder(BaseHTTPRequestHandler):
    def do_POST(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.requests.append(self)
        if self.path == "/hang":
            self.rfile.read()
        if self.path in ("/hang", "/drop"):
            return
        self.send_response(int(urllib.parse.urlsplit(self.path).path[1:4]))
        self.send_header("Retry-After", self.headers.get("X-Retry", "soon"))
        self.send_header("Content-Type", self.headers.get("Content-Type", "text/plain"))
        if encoding := self.headers["Content-Encoding"]:
            self.send_header("Content-Encoding", encoding)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(self.body if self.path.endswith("/echo") else b"the response\n")

    do_GET = do_HEAD = do_POST

    def log_message(self, *_):
        pass
