"""One table of behaviours holds for a host with a worker and for an SSH host.

The table DIFFERENCES has the jobs for which that is not so, with the message that saving them prints.
"""

import itertools
import json
import os
import signal
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

import servers
from nodes import Cluster, Process, eventually, free_port, is_listening
from servers import PREFIX, SHARED, TOP, command_lines

BOOT_ID = "/proc/sys/kernel/random/boot_id"
AWKWARD = "it's \"$(echo no)\" `echo no` \\n -x é\n'; echo no #"
numbers = itertools.count(6000)


class Machine:
    """A worker or an SSH server with its own processes, /dev/shm and boot ID."""

    def __init__(self, name, is_up, *command):
        self.name, self.is_up, self.boots = name, is_up, 0
        self.files = TOP / f"machine-{name}"
        self.files.mkdir()
        script = f"""mount -t tmpfs tmpfs /dev/shm; cd {self.files}; mount --bind boot {BOOT_ID}
            [ ! -e uptime ] || mount --bind uptime /proc/uptime
            "$@"; exit"""
        inside = "unshare", "--pid", "--kill-child", "--mount-proc", "bash", "-ec", script, "bash"
        self.process = Process(cluster, name, *inside, *command)
        unittest.addModuleCleanup(self.power_off)

    @property
    def boot_id(self):
        return f"{self.name}-{self.boots}"

    def start(self):
        (self.files / "boot").write_text(self.boot_id + "\n")
        self.process.start().wait_until("the host is up", self.is_up, 60)

    def power_off(self):
        # The first process of a namespace ends after all others.
        own = self.process.pid
        for pid in Path(f"/proc/{own}/task/{own}/children").read_text().split():
            os.kill(int(pid), signal.SIGKILL)
        self.process.wait()

    def reboot(self):
        """The uptime stands still from now on, so no later command may leave a process behind."""
        self.power_off()
        self.boots += 1
        (self.files / "uptime").write_text("0.00 0.00\n")
        self.start()


def setUpModule():
    global cluster, machines
    servers.prepare_host()
    cluster = Cluster(1, "--workers", "0", key=True, programs=PREFIX / "bin").start()
    host_key, port = servers.new_key("host-key"), free_port()
    (TOP / "admitted").write_text(servers.new_key("client-key") + "\n")
    cluster.ctl("secret", "set", "key", "--no-jobs", stdin=(TOP / "client-key").read_text())
    cluster.ctl("secret", "set", "token", stdin="s3cret-t0ken")

    def worker(name, user):
        place = "--endpoint", cluster.endpoints, "--data", TOP / user / f"parity-{name}"
        flags = "--name", name, "--label", f"host={name}", "--worker-path", servers.PATH
        return *servers.as_user(user), PREFIX / "bin/clusterd", "worker", *flags, *place

    def add(name, port, *flags):
        options = "host=127.0.0.1", f"port={port}", "user=remote", f"host_key={host_key}"
        flags += "--secret=key", "--workers=host=gate", "--allow-user=app", "--label=role=web"
        flags += f"--label=rack={name}", *(f"--with={one}" for one in options)
        cluster.ctl("host", "add", name, *flags)

    def is_connected(name):
        return "launcher:ssh" in cluster.ctl("worker", "get", name, "-o", "json", statuses=None)

    gate = cluster.spawn("gate", *worker("gate", "worker"))
    unittest.addModuleCleanup(gate.stop)
    gate.wait_until("it connects", lambda: is_connected("gate"), 60)
    users = "--worker-users", "root,remote,app,worker"
    machines = [
        Machine("near", lambda: is_connected("near"), *worker("near", "root"), *users),
        Machine("far", lambda: is_listening(port), *servers.sshd_command(port), "-De"),
    ]
    # This host begins as an SSH host too, and its worker has no labels of its own.
    add("near", free_port(), "--no-wait")
    for machine in machines:
        machine.start()
    add("far", port)


def save(job, statuses=(0,)):
    """Returns the warnings or the error. The value None removes a key."""
    job = {"user": "remote"} | job
    text = json.dumps({key: value for key, value in job.items() if value is not None})
    command = PREFIX / "bin/clusterctl", "job", "apply", "-f", "-"
    return cluster.run(*command, stdin=text, statuses=statuses).stderr


class Run:
    """An execution of a behaviour's job on one machine."""

    def __init__(self, behaviour, machine):
        number = next(numbers)
        self.machine, self.job, self.sleep = machine, f"job{number}", f"/bin/sleep {number}"
        self.trace = SHARED / self.job
        self.trace.touch()
        self.trace.chmod(0o666)
        job = json.loads(self.fill(json.dumps({"name": self.job, "on": "@HOST"} | behaviour.job)))
        self.warnings = save(job)
        self.id = self.start(*behaviour.values)

    def fill(self, text):
        (other,) = (one.name for one in machines if one is not self.machine)
        words = {"HOST": self.machine.name, "OTHER": other, "BOOT": self.machine.boot_id}
        for word, value in (words | {"SLEEP": self.sleep, "TRACE": self.trace}).items():
            text = text.replace(f"@{word}", str(value))
        return text

    def start(self, *values):
        return cluster.ctl("job", "run", self.job, *values, "-o", "name").strip()

    def get(self, execution=None):
        return json.loads(cluster.ctl("execution", "get", execution or self.id, "-o", "json"))

    def end(self):
        # Following the log costs less than polling.
        cluster.ctl("logs", "--follow", self.id, statuses=None, seconds=60)
        return eventually("the end", lambda: "endTime" in (found := self.get()) and found)

    def log(self):
        done = cluster.run(PREFIX / "bin/clusterctl", "logs", self.id)
        return done.stdout + done.stderr

    def sleepers(self):
        return [pid for pid, line in command_lines().items() if line == self.sleep]

    def asleep(self, count=1):
        eventually("the command sleeps", lambda: len(self.sleepers()) == count, 60)

    def wake(self):
        for pid in self.sleepers():
            with suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)


def cancel(run):
    run.asleep(2)
    cluster.ctl("execution", "cancel", run.id)


def wake_after_the_note(run):
    eventually("the note", lambda: "waiting for" in run.log(), 60)
    run.asleep()
    run.wake()


def drain(run):
    """The first execution holds up the drain, and a second one waits until the host is resumed."""
    host = run.machine.name
    run.asleep()
    command = PREFIX / "bin/clusterctl", "host", "drain", host, "--wait", "--timeout"
    early = cluster.run(*command, "1s", statuses=None)
    assert early.returncode != 0 and run.id in early.stdout + early.stderr, early
    first, run.id = run.id, run.start()
    run.wake()
    cluster.run(*command, "60s")
    assert run.get(first)["state"] == "COMPLETED"
    assert "maintenance" in run.get()["waiting"]["detail"], run.get()
    with run.trace.open("a") as trace:
        trace.write("resumed\n")
    cluster.ctl("host", "resume", host)


def reboot_after_the_command(run):
    def is_waiting():
        return '"awaitingReboot"' in cluster.ctl("execution", "flow", run.id, "-o", "json")

    eventually("the wait for the reboot", is_waiting, 60)
    run.machine.reboot()


def reboot_during_the_command(run):
    run.asleep()
    run.machine.reboot()


@dataclass
class Behaviour:
    """A job, and how it ends on either kind of host.

    @HOST and @OTHER stand for the names of the hosts, @BOOT for the host's latest boot ID, @SLEEP for a
    process that is easy to find, and @TRACE for a file that must have the text `trace` in the end.
    """

    rule: str
    job: dict
    trace: str = ""
    state: str = "COMPLETED"
    values: tuple = ()
    # Fields of the execution or of its last attempt.
    fields: dict = field(default_factory=dict)
    # Patterns for the log, and for what saving the job prints.
    log: str = ""
    warning: str = "^$"
    kept: int = 0
    meanwhile: Callable[[Run], None] | None = None
    # Whether it affects the whole host. These behaviours run after all others, in the table's order.
    alone: bool = False


def shown(command, **settings):
    return {"command": f"{{ {command}\n}} >>@TRACE"} | settings


def steps(*all_steps, **settings):
    """Returns a flow in which each step needs the one before it."""
    needs = [{"name": f"s{n}", "needs": [f"s{n - 1}"] if n else []} for n in range(len(all_steps))]
    return {"steps": [one | step for one, step in zip(needs, all_steps, strict=True)]} | settings


WHERE, WHO = f"echo $CARILLON_HOST; cat {BOOT_ID}", "echo $(id -un) $USER $HOME $PWD"
HERE, REMOTE, APP = "@HOST\n@BOOT\n", *(f"{n} {n} {TOP / n} {TOP / n}\n" for n in ("remote", "app"))
LETTERS = "printf émile | wc -m; echo ${LC_ALL-unset}"
EXCLUSION = "rack != @OTHER AND host != gate"

BEHAVIOURS = [
    # Timeouts
    Behaviour(
        "a timeout ends all processes of another user, although they ignore SIGTERM",
        shown("trap '' TERM; @SLEEP | @SLEEP", user="app", timeout="4s", killGrace="200ms"),
        state="TIMEOUT",
    ),
    Behaviour(
        "a cancellation sends SIGTERM, and leaves nothing",
        shown("trap 'echo tidied; exit' TERM; setsid @SLEEP & @SLEEP & wait", user="app"),
        "tidied\n",
        "CANCELLED",
        meanwhile=cancel,
    ),
    # Selection
    Behaviour("a name selects the host", shown(WHERE), HERE),
    Behaviour("labels select the host", shown(WHERE, on="role = web AND rack = @HOST"), HERE),
    Behaviour("an exclusion selects the host", shown(WHERE, on=EXCLUSION), HERE),
    Behaviour(
        "a run on all hosts includes the host",
        shown(f"[ $CARILLON_HOST != @HOST ] || {{ {WHERE}; }}", on=None, user=None, target="all"),
        HERE,
    ),
    Behaviour("a step selects the host", steps(shown(WHERE, on="host = @HOST"), on="@OTHER"), HERE),
    # Users
    Behaviour("a job without a user has the host's account", shown(WHO, user=None), REMOTE),
    Behaviour("a job chooses its user", shown(WHO, user="app"), APP),
    Behaviour("a step chooses its user", steps(shown(WHO, user="app"), shown(WHO)), APP + REMOTE),
    # Variables
    Behaviour(
        "variables, parameters, secrets and the input arrive as data",
        shown(
            'printf "%s|" "$A" "$p" "$TOKEN" "$(cat "$FILE")" "$(cat)" "$PWD" "$CARILLON_ATTEMPT"',
            environment={"A": AWKWARD},
            payloadSchema={"type": "object", "properties": {"p": {"x-variable": True}}},
            secrets=[{"name": "token", "environment": "TOKEN"}, {"name": "token", "file": "FILE"}],
            input="text",
            directory="/dev",
        ),
        f"{AWKWARD}|{AWKWARD}|s3cret-t0ken|s3cret-t0ken|text|/dev|1|",
        values=(f"p={AWKWARD}",),
    ),
    Behaviour(
        "nothing of the connection is visible",
        shown("env | grep -E '^CARILLON_(OPTION|VAR|LOGIN|HOST_KEY|SECRET|WORK)' || echo none"),
        "none\n",
    ),
    Behaviour(
        "an output reaches the next step",
        steps({"command": 'echo "v=a b" >"$CARILLON_OUTPUT"'}, shown('echo "$v"')),
        "a b\n",
    ),
    # Locale
    Behaviour("text is UTF-8 by default", shown(LETTERS), "5\nunset\n"),
    Behaviour(
        "the job's locale applies, also to another user",
        shown(LETTERS, user="app", environment={"LANG": "C"}),
        "6\nunset\n",
    ),
    # Exit codes
    Behaviour(
        "the exit code 255 is the command's own failure",
        {"command": "echo broken >&2; exit 255"},
        state="FAILED",
        fields={"outcome": "FAILED", "exitCode": 255, "error": "broken"},
    ),
    Behaviour(
        "a success exit code completes the job with its result",
        {"command": "echo 42 >&3; exit 3", "successExitCodes": [3]},
        fields={"result": 42},
    ),
    Behaviour(
        "a failure is retried until a final exit code",
        shown(
            "echo $CARILLON_ATTEMPT; exit $CARILLON_ATTEMPT",
            retry={"retries": 5, "delay": "10ms", "finalExitCodes": [2]},
        ),
        "1\n2\n",
        "FAILED",
    ),
    # Background processes
    Behaviour(
        "a detached process is killed, and the log says how to keep it",
        {"command": "setsid @SLEEP &"},
        log="left running.*keepBackground",
    ),
    Behaviour(
        "only the step that asks for it keeps its background process",
        steps({"command": "@SLEEP &", "keepBackground": True}, {"command": "@SLEEP &"}),
        state="FAILED",
        kept=1,
    ),
    Behaviour(
        "a job waits for its background process",
        shown("(@SLEEP || echo late) &", waitForBackground=True),
        "late\n",
        meanwhile=wake_after_the_note,
    ),
    # Drains
    Behaviour(
        "a drain waits for running work, and holds new work",
        shown("[ -s @TRACE ] || @SLEEP || true; echo ran"),
        "ran\nresumed\nran\n",
        meanwhile=drain,
        alone=True,
    ),
    # Reboots
    Behaviour(
        "a reboot command that fails is a failure",
        steps({"command": "exit 1", "expectReboot": True}, shown(WHERE)),
        state="FAILED",
        alone=True,
    ),
    Behaviour(
        "a host that does not reboot causes a timeout",
        {"command": "true", "expectReboot": True, "timeout": "4s"},
        state="TIMEOUT",
        fields={"endReason": "NO_REBOOT"},
        alone=True,
    ),
    Behaviour(
        "the step after a reboot sees the new boot",
        steps({"command": "true", "expectReboot": True}, shown(WHERE)),
        HERE,
        meanwhile=reboot_after_the_command,
        alone=True,
    ),
    Behaviour(
        "a command that its reboot cuts off succeeds, and is not repeated",
        steps(shown("echo down; @SLEEP", expectReboot=True), shown(WHERE)),
        "down\n" + HERE,
        meanwhile=reboot_during_the_command,
        alone=True,
    ),
]

FAILS = "will fail on host 'far'.* "
# The job's settings beyond a command on both hosts, and what saving the job prints.
DIFFERENCES = [
    ({"user": "worker"}, FAILS + "user 'worker'.*--allow-user"),
    ({"user": "worker", "target": None, "on": "far"}, "host 'far' .*user 'worker'.*--allow-user"),
    ({"command": None, "handler": "report", "user": None}, FAILS + "runs only commands"),
    ({"launcher": "http", "command": "GET http://127.0.0.1/"}, FAILS + "launcher 'http'"),
    ({"isolation": "sandbox"}, FAILS + "'sandbox'"),
    (steps({"command": "true"}, command=None, workspace=True), FAILS + "'workspace'"),
    ({"resources": {"memoryBytes": "1GiB"}}, FAILS + "cannot enforce resource limits"),
    ({"resources": {"memoryBytes": "1GiB", "strict": True}}, FAILS + "'memory'"),
    ({"on": None, "isolation": "sandbox"}, "'far'.* left out: unable to run the job"),
]


class Parity(unittest.TestCase):
    def check(self, behaviour, machine):
        run = Run(behaviour, machine)
        try:
            if behaviour.meanwhile:
                behaviour.meanwhile(run)
            found = run.end()
            found = found.get("attempts", [{}])[-1] | found
            expected = {"state": behaviour.state} | behaviour.fields
            self.assertEqual({key: found.get(key) for key in expected}, expected, found)
            self.assertEqual(run.trace.read_text(), run.fill(behaviour.trace))
            self.assertEqual(len(run.sleepers()), behaviour.kept)
            if behaviour.log:
                self.assertRegex(run.log(), behaviour.log)
            self.assertRegex(run.warnings, behaviour.warning)
        finally:
            run.wake()

    def check_all(self, behaviours, threads):
        with ThreadPoolExecutor(threads) as pool:
            cases = itertools.product(behaviours, machines)
            checks = [(case, pool.submit(self.check, *case)) for case in cases]
        for (behaviour, machine), check in checks:
            with self.subTest(behaviour.rule, host=machine.name):
                check.result()

    def test_both_kinds_of_host_behave_alike(self):
        self.check_all([one for one in BEHAVIOURS if not one.alone], 6)
        for behaviour in BEHAVIOURS:
            if behaviour.alone:
                self.check_all([behaviour], len(machines))

    def test_saving_a_job_names_each_difference(self):
        usual = {"command": "true", "on": "role = web", "target": "all"}
        self.assertEqual(save(usual | {"name": "alike"}), "")
        for number, (settings, message) in enumerate(DIFFERENCES):
            with self.subTest(settings):
                self.assertRegex(save(usual | settings | {"name": f"differs{number}"}), message)

    def test_a_run_on_all_hosts_includes_ssh_hosts_unless_its_job_excludes_them(self):
        for keys, is_included in ({}, True), ({"sshHosts": False}, False):
            save({"name": "everywhere", "command": "true", "target": "all"} | keys)
            answer = cluster.ctl("run", "everywhere", "--dry-run", "-o", "json")
            (part,) = json.loads(answer)["plan"]["parts"]
            self.assertEqual("far" in [host["name"] for host in part["hosts"]], is_included)

    def test_reboot_behind_a_launcher_is_refused(self):
        job = {"name": "hidden", "command": "true", "expectReboot": True, "launcher": "ssh"}
        self.assertIn("cannot see a reboot through the launcher 'ssh'", save(job, [65]))
