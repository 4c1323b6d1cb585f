"""The launcher `kubernetes` on a real Kubernetes, with the rights that docs/guides/pods.md lists."""

import functools
import itertools
import json
import os
import secrets
import shutil
import signal
import socket
import subprocess
import threading
import unittest
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import engines
from engines import BUSYBOX, output, until
from nodes import Cluster

SECRET = "s3cret-t0ken"
AWKWARD = "it's \"$(echo no)\" `echo no` $$ $(HOME) \\n -x é\n'; echo no #"
LAUNCHERS = engines.REPOSITORY / "cluster/launchers"
NAMESPACE = "pods-" + secrets.token_hex(3)
RIGHTS = {
    "pods": "create,get,delete",
    "pods/exec": "create,get",
    "configmaps": "create,get,list,delete",
    "events": "list",
}
numbers = itertools.count()


def kubectl(*arguments, **options):
    return output("kubectl", "--namespace", NAMESPACE, *arguments, **options)


def setUpModule():
    global cluster, home, worker
    home = engines.new_directory()
    kubectl("create", "namespace", NAMESPACE)
    unittest.addModuleCleanup(kubectl, "delete", "namespace", NAMESPACE, "--wait=false")
    kubectl("label", "namespace", NAMESPACE, "pod-security.kubernetes.io/enforce=restricted")
    kubectl("create", "serviceaccount", "launcher")
    for number, (resource, verbs) in enumerate(RIGHTS.items()):
        kubectl("create", "role", f"r{number}", f"--resource={resource}", f"--verb={verbs}")
        account = f"--serviceaccount={NAMESPACE}:launcher"
        kubectl("create", "rolebinding", f"r{number}", f"--role=r{number}", account)
    config = json.loads(kubectl("config", "view", "--flatten", "--output=json"))
    config["users"][0]["user"] = {"token": kubectl("create", "token", "launcher", "--duration=3h")}
    config["contexts"][0]["context"]["namespace"] = NAMESPACE
    (home / "kubeconfig").write_text(json.dumps(config))
    write_templates()
    cluster = Cluster(1, "--workers", "0", key=True, programs=engines.BIN).start()
    unittest.addModuleCleanup(cluster.close)
    cluster.ctl("secret", "set", "token", stdin=SECRET)
    worker = start_worker("default")


def write_templates():
    def change(name, edit):
        usual = "--local", "--filename", LAUNCHERS / "kubernetes-pod.yaml", "--output=json"
        text = kubectl("patch", *usual, "--patch", json.dumps({"spec": edit}))
        (home / f"etc/carillon/pod-templates/{name}.yaml").write_text(text)

    def with_volume(volume):
        mount = {"name": "job", "volumeMounts": [{"name": "v", "mountPath": "/v"}]}
        return {"volumes": [{"name": "v"} | volume], "containers": [mount]}

    (home / "etc/carillon/pod-templates").mkdir(parents=True)
    change("host", with_volume({"hostPath": {"path": "/"}}))
    change("unmountable", with_volume({"configMap": {"name": "missing"}}))
    change("small-disk", with_volume({"emptyDir": {"sizeLimit": "1Mi"}}))
    limited = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    setup = {"name": "setup", "image": BUSYBOX, "command": ["sh", "-c", "exit 3"]}
    change("bad-setup", {"initContainers": [setup | {"securityContext": limited}]})
    change("nowhere", {"nodeSelector": {"gpu": "none"}})
    change("marked", {"containers": [{"name": "job", "env": [{"name": "MARK", "value": "own"}]}]})


def start_worker(queue, name=None):
    """The worker sees the templates in its own /etc."""
    name = name or queue
    path = f"{Path(shutil.which('kubectl')).parent}:/usr/bin:/bin"
    overlay = f'mount -t overlay -o lowerdir={home}/etc:/etc overlay /etc && exec "$@"'
    command = "unshare", "--mount", "sh", "-c", overlay, "sh", engines.BIN / "clusterd", "worker"
    command += f"--name={name}", f"--label=host={name}", f"--queue={queue}", "--drain=1"
    command += f"--endpoint={cluster.endpoints}", f"--data={cluster.directory / name}"
    command += "--label=only-via=kubernetes", "--label=ephemeral=true", f"--worker-path={path}"
    command += f"--worker-launchers={LAUNCHERS}", "--worker-environment=KUBECONFIG"
    process = cluster.spawn(name, *command, environment={"KUBECONFIG": str(home / "kubeconfig")})
    show = "worker", "get", name, "-o", "json"
    process.wait_until(
        "it offers pods", lambda: "launcher:kubernetes" in cluster.ctl(*show, statuses=None), 90
    )
    return process


class Run:
    """An execution of a new job. Further arguments are the launcher's options."""

    def __init__(self, command, *flags, values=(), **options):
        self.job = f"job{next(numbers)}"
        flags += tuple(f"--with={k}={v}" for k, v in ({"image": BUSYBOX} | options).items())
        flags += (f"--command={command}",) if command else ()
        cluster.ctl("job", "create", self.job, "--via=kubernetes", *flags)
        self.id = cluster.ctl("job", "run", self.job, *values, "-o", "name").strip()

    def get(self):
        return json.loads(cluster.ctl("execution", "get", self.id, "-o", "json"))

    def log(self):
        done = cluster.run(engines.BIN / "clusterctl", "logs", self.id, statuses=None)
        return done.stdout + done.stderr

    def end(self, state, error=""):
        found = until("the end", lambda: "endTime" in (one := self.get()) and one, 180)
        assert found["state"] == state and error in found.get("error", ""), f"{found}\n{self.log()}"
        until("no pod is left", lambda: not self.pods())
        return found

    def pods(self):
        selector = f"--selector=carillon/execution={self.id}"
        return json.loads(kubectl("get", "pods", selector, "--output=json"))["items"]

    def started(self):
        """Waits until the command has printed `up`, and returns its pod."""
        until("the command runs", lambda: "up" in self.log().split())
        (pod,) = self.pods()
        return pod

    def attempts(self):
        found = self.get()["attempts"]
        return [(one["outcome"], one.get("reason", "")) for one in found if "outcome" in one]


class Commands(unittest.TestCase):
    def test_values_arrive_unchanged_and_kubernetes_stores_none_of_them(self):
        command = """printf %s "$text" | md5sum; echo "$TOKEN $(cat "$FILE")"; echo error >&2
            echo up; until [ -e /tmp/go ]; do sleep 0.2; done; echo '{"n": 7}' >&3"""
        flags = "--param=text", "--secret=token=TOKEN", "--secret=token=file:FILE"
        flags += ("--kill-grace=90s",)
        run = Run(command, *flags, values=[f"text={AWKWARD}"], memory="64m", cpus="100m")
        pod = run.started()
        name = pod["metadata"]["name"]
        self.assertNotIn(SECRET, json.dumps(pod))
        self.assertNotIn("md5sum", json.dumps(pod))
        self.assertEqual(kubectl("logs", name), "")
        self.assertEqual(pod["spec"]["terminationGracePeriodSeconds"], 90)
        (container,) = pod["spec"]["containers"]
        self.assertEqual(container["resources"]["limits"], {"cpu": "100m", "memory": "64Mi"})
        self.assertEqual([volume["name"] for volume in pod["spec"]["volumes"]], ["carillon"])
        kubectl("exec", name, "--", "touch", "/tmp/go")
        self.assertEqual(run.end("COMPLETED")["result"], {"n": 7})
        self.assertIn(output("md5sum", input=AWKWARD).split()[0], run.log())
        self.assertIn("error", run.log())
        self.assertNotIn(SECRET, run.log())
        self.assertNotIn("left running", run.log())

    def test_outcomes_are_those_of_a_local_command(self):
        runs = [
            (Run("echo why >&2; exit 7"), "FAILED", "why"),
            (Run("kill 0; sleep 60"), "FAILED", "143"),
            (Run("true", "--directory=/missing"), "FAILED", "cannot enter the directory"),
            (Run("mkdir ~/.cache"), "COMPLETED", ""),
            (Run('test "$MARK" = own', template="marked"), "COMPLETED", ""),
        ]
        for run, *expected in runs:
            run.end(*expected)
            self.assertEqual(len(run.attempts()), 1)
        self.assertEqual(runs[0][0].get()["attempts"][0]["exitCode"], 7)

    def test_large_output_is_complete_and_leftover_processes_end(self):
        run = Run("sleep 600 & seq 50000; seq 50001 60000 >&2")
        run.end("FAILED")
        self.assertRegex(run.get()["error"], r"sleep \(\d+\); use 'wait' to wait for them$")
        Run("setsid sleep 600 & yes | head -n 1").end("COMPLETED")
        self.assertEqual(len([word for word in run.log().split() if word.isdigit()]), 60000)
        self.assertRegex(run.log(), r"left running: sleep \(\d+\)\n")

    def test_exceeding_a_limit_is_the_jobs_own_failure(self):
        memory = Run("tail /dev/zero", memory="32Mi")
        disk = Run("head -c 4000000 /dev/zero >/v/file; sleep 600", template="small-disk")
        memory.end("FAILED", "raise the option memory=32Mi")
        disk.end("FAILED", "exceeds the limit")
        self.assertEqual({outcome for outcome, _ in memory.attempts()}, {"MEMORY"})
        self.assertEqual(disk.attempts(), [("FAILED", "")])

    def test_cancellation_signals_the_command_and_deletes_the_pod(self):
        run = Run("trap 'sleep 2; echo tidied; exit' TERM; echo up; sleep 600 & wait")
        run.started()
        cluster.ctl("execution", "cancel", run.id)
        run.end("CANCELLED")
        self.assertIn("tidied", run.log())

    def test_timeout_ends_a_command_that_ignores_it(self):
        run = Run("trap '' TERM; echo up; sleep 600", "--attempt-timeout=25s")
        self.assertEqual(run.started()["spec"]["activeDeadlineSeconds"] // 10, 62)
        run.end("TIMEOUT")

    def test_flow_continues_when_its_worker_is_replaced(self):
        cluster.ctl("queue", "create", "flows", statuses=None)
        old = start_worker("flows", "old")
        steps = 'a -- echo n=5 >"$CARILLON_OUTPUT"', "b:a -- echo up; sleep 9; echo got $n"
        run = Run("", "--queue=flows", "--may-move", *(f"--step={step}" for step in steps))
        until("the second step runs", lambda: "up" in run.log().split())
        old.stop()
        self.addCleanup(start_worker("flows", "new").stop)
        run.end("COMPLETED")
        self.assertIn("got 5", run.log())


class BadInput(unittest.TestCase):
    def assert_never_started(self, run, error):
        run.end("FAILED", error)
        self.assertEqual(run.attempts(), [("FAILED", "NOT_STARTED")])

    def start_empty_registry(self):
        files = functools.partial(SimpleHTTPRequestHandler, directory=engines.new_directory())
        server = self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), files))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        return server.server_port

    def test_reason_from_kubernetes_is_the_error(self):
        registry = self.start_empty_registry()
        pack = 'tar -C "$0" -c etc | docker import - localhost/no-shell:1'
        engines.run("bash", "-o", "pipefail", "-c", pack, home)
        engines.load_image("localhost/no-shell:1")
        cases = [
            ({"image": f"localhost:{registry}/missing:1"}, "ErrImagePull.*not found"),
            ({"image": "localhost:1/down:1", "start_timeout": "15s"}, "within 15s.*Pull"),
            ({"template": "bad-setup"}, "the init container setup exited with 3"),
            ({"template": "unknown"}, "use one of"),
            ({"image": "localhost/missing:1", "pull": "never"}, "ErrImageNeverPull"),
            ({"image": "localhost/no-shell:1"}, "/bin/sh"),
            ({"template": "host"}, "violates PodSecurity"),
            ({"namespace": "default"}, "cannot create resource"),
            ({"template": "nowhere", "start_timeout": "8s"}, "didn't match Pod's node"),
            ({"template": "unmountable", "start_timeout": "20s"}, 'configmap "missing" not found'),
        ]
        for run, error in [(Run("true", **options), error) for options, error in cases]:
            with self.subTest(error):
                self.assert_never_started(run, "")
                self.assertRegex(run.get()["error"], error)

    def test_full_quota_delays_the_start_until_its_timeout(self):
        kubectl("create", "quota", "none", "--hard=pods=0")
        self.addCleanup(kubectl, "delete", "quota", "none", "--ignore-not-found")
        until("the quota counts", lambda: kubectl("get", "quota", "-o=jsonpath={..used}"))
        patient = Run("true")
        self.assert_never_started(Run("true", start_timeout="8s"), "exceeded quota")
        self.assertIn("waiting for the pod", patient.log())
        kubectl("delete", "quota", "none")
        patient.end("COMPLETED")

    def test_options_cannot_add_to_the_pod(self):
        cases = [
            {"image": 'x", "securityContext": {"privileged": true}, "a": "'},
            {"image": "x\nserviceAccountName: admin"},
            {"image": "--kubeconfig=/x"},
            {"memory": "$(id)"},
            {"cpus": '1"'},
            {"namespace": "--all-namespaces"},
            {"template": "../../kubeconfig"},
            {"service_account": "launcher"},
            {"volumes": "/:/host"},
        ]
        for options in cases:
            with self.subTest(options):
                run = Run("true", "--retries=3", **options)
                self.assert_never_started(run, next(iter(options)))


class Witness:
    """Counts the commands that run at once. Each holds a connection, which only its end closes."""

    def __init__(self, case):
        self.server = case.enterContext(socket.create_server((engines.ADDRESS, 0)))
        self.connections, self.overlaps = [], 0
        port = self.server.getsockname()[1]
        self.command = f"trap '' TERM HUP PIPE; echo up; sleep 900 | nc {engines.ADDRESS} {port}"
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            try:
                connection, _ = self.server.accept()
            except OSError:
                return
            self.overlaps += self.running()
            self.connections.append(connection)

    def running(self):
        def is_open(connection):
            try:
                return connection.recv(1, socket.MSG_DONTWAIT) != b""
            except OSError as error:
                return isinstance(error, BlockingIOError)

        return sum(map(is_open, self.connections))

    def await_start(self, number):
        until(f"start {number}", lambda: len(self.connections) == number, 180)


def family(pid):
    children = [
        int(child)
        for task in Path(f"/proc/{pid}/task").glob("*/children")
        for child in task.read_text().split()
    ]
    return [pid, *itertools.chain.from_iterable(map(family, children))]


def signal_all(pids, number):
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            pass


class Interruptions(unittest.TestCase):
    def finish(self, run, witness):
        cluster.ctl("execution", "cancel", run.id)
        until("the end", lambda: "endTime" in run.get())
        self.assertEqual((witness.running(), witness.overlaps), (0, 0))
        run.end("CANCELLED")

    def test_eviction_and_deletion_use_no_retry(self):
        run = Run("echo up; sleep 600", "--retries=0")
        name = run.started()["metadata"]["name"]
        eviction = {"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}}
        path = f"/api/v1/namespaces/{NAMESPACE}/pods/{name}/eviction"
        kubectl("create", "--raw", path, "--filename=-", input=json.dumps(eviction))
        until("the second attempt", lambda: run.get().get("attempt") == 2)
        kubectl("delete", "pod", run.started()["metadata"]["name"], "--wait=false")
        until("the third attempt", lambda: run.get().get("attempt") == 3)
        self.assertEqual(run.attempts(), [("LOST", "INTERRUPTED")] * 2)
        self.assertIn("was evicted", run.get()["attempts"][0]["error"])
        cluster.ctl("execution", "cancel", run.id)
        run.end("CANCELLED")

    def test_work_never_runs_twice_when_its_worker_dies_or_freezes(self):
        for name, number in ("killed", signal.SIGKILL), ("frozen", signal.SIGSTOP):
            with self.subTest(name):
                cluster.ctl("queue", "create", name, statuses=None)
                first, witness = start_worker(name), Witness(self)
                run = Run(witness.command, f"--queue={name}")
                witness.await_start(1)
                self.addCleanup(start_worker(name, f"{name}-successor").stop)
                processes = family(first.pid)
                self.addCleanup(first.stop)
                signal_all(processes, signal.SIGSTOP)
                signal_all(processes, number)
                try:
                    witness.await_start(2)
                finally:
                    if number == signal.SIGSTOP:
                        signal_all(processes, signal.SIGCONT)
                self.assertEqual(run.attempts(), [("LOST", "STOP_CONFIRMED")])
                self.finish(run, witness)

    def test_run_that_is_later_than_its_stop_starts_nothing(self):
        witness, work, launch = Witness(self), engines.new_directory(), secrets.token_hex(16)
        variables = dict.fromkeys(("DIRECTORY", "DESCRIPTORS", "FILES", "CLEAN"), "")
        variables |= {"WORK": work, "CLEAN_FILE": work / "clean", "SHELL": "/bin/sh"}
        variables |= {"LAUNCH_ID": launch, "COMMAND": witness.command, "OPTION_image": BUSYBOX}
        variables |= {"VAR_CARILLON_EXECUTION": "1", "VAR_CARILLON_JOB": "late"}
        environment = os.environ | {f"CARILLON_{k}": str(v) for k, v in variables.items()}
        environment["KUBECONFIG"] = str(home / "kubeconfig")
        kubectl("create", "configmap", "old-mark")
        kubectl("label", "configmap", "old-mark", "carillon/stopped-on-day=1")

        def call(verb):
            command = [LAUNCHERS / "kubernetes", verb]
            options = {"capture_output": True, "text": True, "timeout": 120}
            return subprocess.run(command, env=environment, input="", **options)

        self.assertEqual([call("stop").returncode for _ in range(2)], [0, 0])
        self.assertIn("the attempt has already been stopped", call("run").stderr)
        self.assertEqual(witness.connections, [])
        self.assertNotIn("old-mark", kubectl("get", "configmaps"))
