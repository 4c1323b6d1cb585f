"""SSH hosts, inventories and host maintenance, with a real sshd on loopback."""

import base64
import hashlib
import json
import os
import shlex
import shutil
import subprocess
from pathlib import Path
from typing import Any

import outside
from api import plain
from kit import KIT, api, cluster, ctl, ended, execution, executions, expected, result, start_worker
from nodes import ROOT, is_listening
from records import Tables, listed
from scenario import OTHER_PORTS, SERVER_PORT, begin, check_copies, in_seconds, run
from verdict import check, covers, same, until

hosts = api.HostService
# Stands in for sudo on the SSH host, so that the check needs no second account. It passes the account's name on.
SUDO = """#!/bin/sh
while getopts :u: option; do [ "$option" != u ] || export ACCOUNT="$OPTARG"; done
shift $((OPTIND - 1))
exec "$@"
"""


def write_host_key() -> str:
    """Returns the public key. The archive pins it, so the key is derived from a name, like the kit's tokens."""
    number = int.from_bytes(hashlib.sha256(b"release kit host key").digest(), "big") % outside.N
    public = b"\x04" + b"".join(one.to_bytes(32, "big") for one in outside.point(number))
    # An ECPrivateKey (RFC 5915) on the curve P-256.
    encoded = (
        bytes.fromhex("30770201010420")
        + number.to_bytes(32, "big")
        + bytes.fromhex("a00a06082a8648ce3d030107a144034200")
        + public
    )
    label = "EC PRIVATE KEY"
    Path("host-key").touch(0o600)
    text = base64.encodebytes(encoded).decode()
    Path("host-key").write_text(f"-----BEGIN {label}-----\n{text}-----END {label}-----\n")
    return subprocess.check_output(["ssh-keygen", "-y", "-f", "host-key"], text=True).strip()


def start_sshd() -> None:
    """The server admits only a key that is new in each run."""
    subprocess.run(
        ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "kit", "-f", "client-key"], check=True
    )
    os.mkdir("remote")
    Path("remote/sudo").write_text(SUDO)
    Path("remote/sudo").chmod(0o755)
    settings = (
        f"ListenAddress=127.0.0.1:{SERVER_PORT}",
        "AuthorizedKeysFile=" + os.path.abspath("client-key.pub"),
        "AuthenticationMethods=publickey",
        "StrictModes=no",
        "PidFile=none",
        "PermitUserRC=no",
        "KexAlgorithms=curve25519-sha256",
        f"SetEnv=PATH={os.path.abspath('remote')}:/usr/bin:/bin",
    )
    command = ["/usr/sbin/sshd", "-D", "-e", "-f", "/dev/null", "-h", os.path.abspath("host-key")]
    if os.getuid() == 0 and not os.path.isdir("/run/sshd"):
        # As root, sshd needs this directory. A private mount provides it without changing the machine.
        command = [
            "unshare",
            "--mount",
            "sh",
            "-c",
            'mount -t tmpfs tmpfs /run && mkdir /run/sshd && exec "$@"',
            "sh",
            *command,
        ]
    server = cluster.spawn("sshd", *command, *("-o" + one for one in settings))
    server.wait_until("sshd listens", lambda: is_listening(SERVER_PORT))


def host(name: str) -> Any:
    return plain(hosts.GetHost(host=name))


def sessions(name: str) -> Any:
    return {
        one.id for one in api.pages(api.WorkerService.ListWorkers, "workers") if one.name == name
    }


def start_gateway(*flags: str) -> None:
    start_worker(
        "gateway", "--label", "zone=dmz", "--worker-launchers", ROOT / "cluster/launchers", *flags
    )


def import_hosts(copy: str, letters: str, flags: str = "") -> None:
    """Imports an inventory with a host for each letter. No worker may connect to these hosts."""
    names = {f"shop-{letter}-{copy}": ord(letter) for letter in letters}
    network = 1 if copy == "state" else 2
    variables = {
        name: {"ansible_host": f"127.0.{network}.{number}", "ansible_port": OTHER_PORTS[0]}
        for name, number in names.items()
    }
    ctl(
        f"host import - --no-wait --yes {flags}",
        json.dumps(
            {
                "_meta": {"hostvars": variables},
                "all": {"children": ["shop"]},
                "shop": {"hosts": list(names)},
            }
        ),
    )


def prepare() -> None:
    # The archive must contain no private key. So the secret is a placeholder, which the check replaces, and
    # until then this wrapper passes the key to ssh.
    ctl("secret set ssh/key", "replaced by the check")
    os.mkdir("wrapper")
    Path("wrapper/ssh").write_text(
        f'#!/bin/sh\nexec {shutil.which("ssh")} -i {os.path.abspath("client-key")} "$@"\n'
    )
    Path("wrapper/ssh").chmod(0o755)
    start_gateway("--worker-path", os.path.abspath("wrapper") + ":/usr/bin:/bin")


def create(copy: str) -> Any:
    address = (
        f"--via ssh --with host=127.0.0.1 --with host_key={shlex.quote(host_key)} --secret ssh/key"
    )
    ctl(
        f"host add remote-{copy} {address} --with port={SERVER_PORT} --label role=remote-{copy} --workers 'zone = dmz' "
        "--allow-user postgres --no-wait"
    )
    test = until(
        lambda: (
            (found := hosts.GetHost(host="remote-" + copy).connection_test).HasField("end_time")
            and found
        ),
        "the connection test",
    )
    same(test.error, "", "the connection test's error")
    ctl(
        f"job create remote-{copy} --on role=remote-{copy} --directory / --env GREETING=hello "
        """--command 'echo "[\\"$CARILLON_HOST\\", \\"$GREETING\\", ${SSH_CONNECTION##* }]" >&3'"""
    )
    ended(run("remote-" + copy))
    ctl(
        f"job create vacuum-{copy} --on role=remote-{copy} --directory / --user postgres "
        """--command 'echo "\\"$ACCOUNT\\"" >&3'"""
    )
    # No worker matches this host's selector, so nothing connects to it.
    ctl(
        f"host add vault-{copy} {address} --with port={OTHER_PORTS[0]} --with user=deploy --with become=postgres "
        "--with connect_timeout=45s --label rack=b4 --workers 'zone = vault' --no-wait"
    )
    import_hosts(
        copy,
        "abc",
        f"--source stock-{copy} --secret ssh/key --with user=deploy --workers 'zone = vault'",
    )

    made: dict[str, Any] = {
        "held": add_drained_host(
            "db-" + copy, note="kernel update", hold_steps=True, permanent=True
        )
    }
    made["sessions"] = sorted(sessions("db-" + copy))
    if copy == "log":
        # This maintenance ends while the node is down, because the check's clock starts ten seconds after the kill.
        made["expiring"] = add_drained_host("expiring", until_time=in_seconds(8))
    return made


def add_drained_host(name: str, **maintenance: Any) -> str:
    """Returns an execution that waits for the host."""
    start_worker(name)
    ctl(
        f"""job create on-{name} --on {name} --directory / --command 'echo "\\"$CARILLON_HOST\\"" >&3'"""
    )
    ended(run("on-" + name))
    hosts.DrainHost(host=name, **maintenance)
    return run("on-" + name)


def tables() -> Tables:
    fields = ("name", "labels", "create_time", "connection", "maintenance")
    found = [
        {name: one[name] for name in fields if name in one}
        for one in listed(hosts.ListHosts, "hosts")
    ]
    return {
        "SSH hosts": [one for one in found if "connection" in one],
        "drained hosts": [one for one in found if one["name"].startswith("db-")],
    }


host_key = write_host_key()
start_sshd()
begin(prepare, create, tables)
ctl("secret set ssh/key", Path("client-key").read_text())
start_gateway()
for name in ("db-state", "db-log", "expiring"):
    start_worker(name)


@check_copies("an SSH host runs a job's command with its stored address, host key and labels")
def _(copy: str, _made: Any) -> None:
    same(result(run("remote-" + copy)), ["remote-" + copy, "hello", SERVER_PORT])


@check_copies(
    "a job runs as the account that it has chosen on an SSH host", not KIT.is_before("0.6.0")
)
def _(copy: str, _made: Any) -> None:
    same(result(run("vacuum-" + copy)), "postgres")


@check_copies(
    "an import recognizes the stored source, gives a new host its settings, and prunes only that source",
    not KIT.is_before("0.6.0"),
)
def _(copy: str, _made: Any) -> None:
    left, new = "shop-c-" + copy, "shop-d-" + copy
    import_hosts(copy, "abd")
    same(host(new)["labels"]["import.source"], "stock-" + copy)
    covers(
        host(new)["connection"],
        {
            "secret": "ssh/key",
            "options": {"user": "deploy"},
            "worker_selector": host(left)["connection"]["worker_selector"],
        },
    )
    same(
        [host(name)["labels"].get("group.shop") for name in (left, new)],
        [None, "true"],
        "the label of the group",
    )
    before = {one["name"] for one in tables()["SSH hosts"]}
    import_hosts(copy, "abd", f"--source stock-{copy} --prune")
    same(before - {one["name"] for one in tables()["SSH hosts"]}, {left}, "the removed hosts")


@check_copies(
    "a drain holds work although the host is back, and the work runs when the host resumes"
)
def _(copy: str, made: Any) -> None:
    name = "db-" + copy
    until(lambda: sessions(name) - set(made["sessions"]), "the host's worker has a new session")
    later = run("on-" + name)
    # This run shows that the node has placed work since then.
    ended(run("remote-" + copy))
    covers(host(name), {"state": "ONLINE", "drained": True})
    same(
        [execution(one).get("attempts") for one in (made["held"], later)], [None, None], "attempts"
    )
    ctl("host resume " + name)
    same([result(made["held"]), result(later)], [name, name])
    assert "maintenance" not in host(name), "the maintenance has not ended"


@check("a maintenance that expired while the node was down has ended, and its work runs")
def _() -> None:
    waiting = expected["made"]["log"]["expiring"]
    same(result(waiting), "expiring")
    assert executions.GetExecution(execution=waiting).end_time.seconds > expected["killed"], (
        "it ran before the kill"
    )
    assert "maintenance" not in host("expiring"), "the maintenance has not ended"


@check("an SSH host can be exported, applied again and removed")
def _() -> None:
    before = tables()["SSH hosts"]
    ctl("host apply -f - --no-wait", ctl("host export"))
    same(
        [one["connection"] for one in tables()["SSH hosts"]], [one["connection"] for one in before]
    )
    ctl("host remove vault-state")
    same(
        {one["name"] for one in before} - {one["name"] for one in tables()["SSH hosts"]},
        {"vault-state"},
    )
