"""The shipped launchers with real servers, on a worker that is not root."""

import email.utils
import itertools
import json
import os
import re
import signal
import socket
import subprocess
import time
import unittest
import urllib.parse
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import outcomes
import servers
from nodes import Cluster, eventually
from servers import IMAGE, PREFIX, SHARED, TOP, command_lines, containers

AWKWARD = "it's \"$(echo no)\" `echo no` \\n ${TOKEN} & %41 -x é\n'; echo no #"
SECRET = "s3cret-t0ken"
PODMAN = "--via", "podman", "--with", f"image={IMAGE}"
HTTP = "--via", "http"
numbers = itertools.count(7000)


def setUpModule():
    global cluster, sshd, web, worker
    servers.prepare_host()
    servers.import_image("worker")
    sshd, web = servers.SSHServer(), servers.WebServer()
    cluster = Cluster(1, "--workers", "0", key=True, programs=PREFIX / "bin", directory=SHARED)
    cluster.start()
    cluster.ctl("secret", "set", "ssh/key", stdin=(TOP / "client-key").read_text())
    cluster.ctl("secret", "set", "token", stdin=SECRET)
    worker = start_worker("worker", "default", "--worker-unconfined", "podman")
    unittest.addModuleCleanup(worker.stop)


def start_worker(user, queue, *flags):
    command = PREFIX / "bin/clusterd", "worker", "--name", queue, "--queue", queue, "--drain", "1"
    place = "--endpoint", cluster.endpoints, "--data", TOP / user / queue
    flags = "--worker-path", servers.PATH, *flags
    return cluster.spawn(queue, *servers.as_user(user), *command, *place, *flags)


def ssh(**changes):
    options = {"host": "127.0.0.1", "port": sshd.port, "user": "remote", "host_key": sshd.host_key}
    flags = [f"--with={name}={value}" for name, value in (options | changes).items()]
    return "--via", "ssh", "--secret", "ssh/key=file:KEY", *flags


class Run:
    """An execution of a new job. SLEEP in the command stands for a process that is easy to find."""

    def __init__(self, command, *flags, values=(), job=None):
        number = next(numbers)
        self.job, self.sleep = f"job{number}", f"/bin/sleep {number}"
        if command:
            flags = "--command", command.replace("SLEEP", self.sleep), *flags
        if job:
            text = json.dumps(job | {"name": self.job}).replace("SLEEP", self.sleep)
            cluster.ctl("job", "apply", "-f", "-", stdin=text)
        else:
            cluster.ctl("job", "create", self.job, *flags)
        self.id = cluster.ctl("job", "run", self.job, *values, "-o", "name").strip()

    def get(self):
        return json.loads(cluster.ctl("execution", "get", self.id, "-o", "json"))

    def until(self, what, holds):
        try:
            return worker.wait_until(what, lambda: holds(found := self.get()) and found, 60)
        except AssertionError as error:
            raise AssertionError(f"{error}\n{self.get()}") from None

    def end(self, state):
        found = self.until("the end", lambda found: "endTime" in found)
        assert found["state"] == state, f"{found}\n{self.log()}"
        return found

    def log(self):
        done = cluster.run(PREFIX / "bin/clusterctl", "logs", self.id)
        return done.stdout + done.stderr

    def sleepers(self):
        return {pid for pid, line in command_lines().items() if line == self.sleep}

    def asleep(self, count=1):
        self.until("the command sleeps", lambda _: len(self.sleepers()) == count)
        return self.sleepers()

    def cancel(self):
        cluster.ctl("execution", "cancel", self.id)
        return self.end("CANCELLED")

    def health(self):
        return json.loads(cluster.ctl("job", "get", self.job, "-o", "json"))["health"]


class Case(unittest.TestCase):
    def assert_no_secret_in_arguments(self):
        self.assertNotIn(SECRET, "\n".join(command_lines().values()))

    def tearDown(self):
        eventually("no record is left", lambda: not list(TOP.glob("*/*/launches/*")))


class Commands:
    """The rules that hold both in a container and on a remote host."""

    def test_outputs_of_a_failed_step_reach_its_cleanup_as_data(self):
        write = """a -- echo 'vm=$(echo no) "x' >"$CARILLON_OUTPUT"; printf unfinished; exit 3"""
        run = Run(
            "", "--step", write, "--step", 'b when=always undoes=all -- echo "[$vm]"', *self.via()
        )
        run.end("FAILED")
        self.assertRegex(run.log(), r'(?s)unfinished\n.*\[\$\(echo no\) "x\]')

    def test_outputs_of_several_lines_survive_and_a_lone_job_can_write_them(self):
        write = r"""printf 'v<<E\n a\\n\n\nend 0 clean\nE\n' >>"$CARILLON_OUTPUT" """
        read = r"""b:a -- [ "$v" = "$(printf ' a\\n\n\nend 0 clean')" ]"""
        Run("", "--step", f"a -- {write}", "--step", read, *self.via()).end("COMPLETED")
        Run(write, *self.via()).end("COMPLETED")

    def test_parameters_secrets_input_logs_and_the_exit_code_pass_through(self):
        script = f"""#!/bin/sh -e
            printf %s "$host" >{SHARED}/$CARILLON_JOB
            [ "$TOKEN" = "$(cat "$FILE")" ] && [ "$TOKEN" = "$(cat <&5)" ]
            echo "$(cat "$CARILLON_SECRETS/token") ${{#TOKEN}} $PWD $(cat) ${{KEY:-no key}} $BASH_ENV"
            echo broken >&2; exit 7"""
        secrets = [f"--secret=token={way}" for way in ("TOKEN", "file:FILE", "fd:5")]
        flags = "--param", "host", "--input", "text", "--directory", "/dev"
        # The launcher's own shell would evaluate this variable if it received it.
        flags += "--env", f"BASH_ENV=$(: >{SHARED}/evaluated)"
        run = Run(script, *self.via(), *secrets, *flags, values=[f"host={AWKWARD}"])
        found = run.end("FAILED")
        self.assertEqual((found["error"], found["attempts"][0]["exitCode"]), ("broken", 7))
        self.assertEqual((SHARED / run.job).read_text(), AWKWARD)
        self.assertIn(f" {len(SECRET)} /dev text no key $(", run.log())
        self.assertNotIn(SECRET, run.log())
        self.assertFalse((SHARED / "evaluated").exists())
        self.assert_gone(run)

    def test_cancellation_sends_sigterm_and_leaves_nothing(self):
        command = "trap 'sleep 0.5; echo tidied; exit 1' TERM; setsid SLEEP & SLEEP & wait"
        run = Run(command, *self.via(), "--secret", "token=TOKEN")
        run.asleep(2)
        self.assert_no_secret_in_arguments()
        run.cancel()
        self.assert_gone(run)
        self.assertIn("tidied", run.log())

    def test_timeout_ends_a_command_that_ignores_sigterm(self):
        # On a busy machine, the command may need longer to start.
        for limit in "2s", "8s", "30s":
            limits = "--attempt-timeout", limit, "--kill-grace", "200ms"
            run = Run("trap '' TERM; echo deaf; SLEEP", *self.via(), *limits)
            run.end("TIMEOUT")
            self.assert_gone(run)
            if "deaf" in run.log():
                return
        self.fail("the command never started")

    def test_successor_of_a_killed_worker_cleans_up_before_the_retry(self):
        run = Run("[ $CARILLON_ATTEMPT = 2 ] || SLEEP", *self.via(), "--on-lost", "repeat")
        run.asleep()
        worker.kill()
        try:
            eventually("the command ends without a worker", lambda: not run.sleepers())
        finally:
            worker.start()
        outcomes = [attempt["outcome"] for attempt in run.end("COMPLETED")["attempts"]]
        self.assertEqual(outcomes, ["LOST", "COMPLETED"])
        self.assert_gone(run)

    def test_kept_process_outlives_the_attempt(self):
        run = Run("SLEEP &", *self.via(), "--keep-background")
        run.end("COMPLETED")
        os.kill(run.asleep().pop(), signal.SIGKILL)
        eventually("nothing is left", lambda: not containers())

    def test_parallel_steps_use_the_launcher_of_their_job(self):
        steps = [f'--step=s{n} -- [ -n "$CARILLON_LAUNCHED" ]' for n in range(4)]
        run = Run("", *self.via(), *steps)
        run.end("COMPLETED")
        self.assert_gone(run)


class Podman(Commands, Case):
    def via(self):
        return *PODMAN, "--with", f"volumes={SHARED}:{SHARED}"

    def assert_gone(self, run, user="worker"):
        self.assertEqual((run.sleepers(), containers(user)), (set(), []))
        self.assertEqual([*Path("/run").glob("runc/*"), *Path("/tmp").glob("*/runc/*")], [])

    def test_root_worker_runs_containers_with_its_default_isolation(self):
        self.addCleanup(servers.remove_podman_groups, servers.podman_groups())
        servers.import_image("root")
        self.addCleanup(start_worker("root", "root").stop)
        flags = *PODMAN, "--queue", "root", "--with", "user=1000", "--kill-grace", "100ms"
        run = Run("trap '' TERM; SLEEP", *flags)
        run.asleep()
        self.assertEqual(Run("echo 42 >&3", *flags).end("COMPLETED")["result"], 42)
        run.cancel()
        self.assert_gone(run, "root")

    def test_root_worker_runs_rootless_containers_side_by_side(self):
        servers.import_image("worker")
        self.addCleanup(start_worker("root", "users", "--worker-users", "root,worker").stop)
        flags = *PODMAN, "--queue", "users", "--user", "worker"
        first = Run("SLEEP", *flags)
        first.asleep()
        second = Run("trap '' TERM; SLEEP", *flags, "--kill-grace", "100ms")
        second.asleep()
        (helper,) = Path("/tmp").glob(f"*-{servers.USERS['worker']}/libpod/tmp/pause.pid")
        helper_pid = int(helper.read_text())
        first.cancel()
        self.assertTrue(second.sleepers())
        second.cancel()
        self.assert_gone(second)
        last = Run("true", *flags)
        last.end("COMPLETED")
        self.assertNotIn("left running", last.log())
        self.assertTrue(servers.command_lines().get(helper_pid))

    def test_confined_worker_names_the_setting_that_podman_needs(self):
        self.addCleanup(start_worker("worker", "confined").stop)
        run = Run("true", *PODMAN, "--queue", "confined")
        found = run.until("the reason", lambda found: "it offers http" in str(found.get("waiting")))
        self.assertIn("--worker-unconfined", found["waiting"]["detail"])


class SSH(Commands, Case):
    def via(self):
        return ssh()

    def assert_gone(self, run):
        self.assertEqual((run.sleepers(), list(Path("/dev/shm").glob("*/start"))), (set(), []))

    def test_worker_can_be_its_own_remote_host(self):
        Run("true", *ssh(user="worker")).end("COMPLETED")

    def test_forced_command_is_not_mistaken_for_the_job(self):
        self.addCleanup(sshd.admit, True)
        (TOP / "admitted").write_text(f'command="true" {sshd.client_key}\n')
        self.assertIn("did not start a POSIX shell", Run("true", *ssh()).end("FAILED")["error"])

    def strand(self):
        """Starts a command that only `stop` can end, and makes the server refuse new logins."""
        run = Run("[ $CARILLON_ATTEMPT = 2 ] || SLEEP", *ssh(), "--retries", "1")
        run.asleep()
        sshd.admit(False)
        self.addCleanup(sshd.admit, True)
        shells = [pid for pid, line in command_lines().items() if line == "sh -s"]
        for number in signal.SIGSTOP, signal.SIGKILL:
            for pid in shells:
                os.kill(pid, number)
        for pid, line in command_lines().items():
            if line.startswith("sshd: remote@"):
                os.kill(pid, signal.SIGKILL)
        found = run.until("stop fails", lambda found: "stopError" in found)
        self.assertIn("Permission denied", found["stopError"])
        self.assertEqual(run.health()["reason"], "STOP_FAILED")
        return run

    def test_retry_waits_for_stop_across_restarts_of_the_worker(self):
        run = self.strand()
        for end in worker.stop, worker.kill:
            end()
            worker.start().wait_for("the launcher cannot stop")
            self.assertEqual((run.get()["attempt"], len(run.sleepers())), (1, 1))
        sshd.admit(True)
        # The first worker's outcome has survived.
        first = run.end("COMPLETED")["attempts"][0]
        self.assertIn("the connection to 127.0.0.1 was lost", first["error"])
        self.assertEqual((first["outcome"], first["reason"]), ("LOST", "DISCONNECTED"))
        self.assert_gone(run)
        self.assertEqual(run.health()["state"], "HEALTHY")

    def test_operator_abandons_an_attempt_that_cannot_be_stopped(self):
        run = self.strand()
        cluster.ctl("execution", "abandon", run.id, "--cancel", "--yes")
        run.end("CANCELLED")
        worker.wait_for(f"giving up on stopping attempt 1 of execution {run.id}")
        os.kill(run.sleepers().pop(), signal.SIGKILL)
        next(Path("/dev/shm").glob("*/start")).unlink()


class Outcomes(Case):
    def check(self, row, place):
        places = {"ssh": ssh(), "container": PODMAN, "sandbox": ("--isolation", "sandbox")}
        flags = *places.get(place, ()), *row.flags, "--secret", "token=TOKEN"
        if place == "step":
            step = {"name": "a", "command": row.command} | (
                {"stopOnError": False} if row.flags else {}
            )
            run = Run(
                "", job={"steps": [step], "secrets": [{"name": "token", "environment": "TOKEN"}]}
            )
        else:
            run = Run(row.command, *flags)
        found = run.end("COMPLETED" if row.failure is None else "FAILED")
        if place == "step":
            listed = cluster.ctl(
                "execution", "list", "--filter", f"parent = {run.id}", "-o", "name"
            )
            run.id = listed.strip()
            found = run.get()
        log = run.log()
        self.assertEqual(" ".join(re.findall(r"  \[(.*)\]$", log, re.M)), row.prints, log)
        self.assertNotIn(SECRET, f"{found} {log}")
        self.assertFalse(run.sleepers())
        if isinstance(row.failure, int):
            self.assertEqual(found["attempts"][0].get("exitCode"), row.failure, found)
        elif row.failure:
            self.assertRegex(found["error"], row.failure)

    def test_a_command_has_the_same_outcome_everywhere(self):
        cases = itertools.product(outcomes.ROWS, ["worker", "sandbox", "ssh", "container", "step"])
        with ThreadPoolExecutor(4) as pool:
            checks = [(case, pool.submit(self.check, *case)) for case in cases]
        for (row, place), check in checks:
            with self.subTest(row.command, place=place):
                check.result()

    def test_a_pipeline_does_not_change_what_the_shell_prints(self):
        command = r"echo 'a\tb' {c,d} -n; echo -n e f; echo -e 'g\c'; echo; sh -c 'kill $$'"
        for shell in "/bin/sh", "/bin/dash", "/bin/bash":
            seen = []
            for first in "true", "true | true":
                run = Run(f"{first}; {command}", "--shell", shell)
                attempt = run.end("FAILED")["attempts"][0]
                output = re.findall(r"^ +[\d:.]+  (.*)", run.log(), re.M)
                self.assertEqual(len(output), 2, run.log())
                seen.append((output, attempt.get("exitCode")))
            self.assertEqual(seen[0], seen[1], shell)

    def test_a_pipeline_does_not_start_without_a_shell_that_has_pipefail(self):
        if not subprocess.run(
            ["dash", "-o", "pipefail", "-c", ":"], capture_output=True
        ).returncode:
            self.skipTest("this dash has pipefail")
        volumes = [
            f"{path}:{path}:ro" for path in ("/bin/dash", "/lib", "/lib64") if Path(path).exists()
        ]
        flags = *PODMAN, "--with", f"volumes={','.join(volumes)}", "--shell", "/bin/dash"
        run = Run("echo began; true | cat", *flags)
        self.assertRegex(run.end("FAILED")["error"], "install bash.*stopOnError: false")
        self.assertNotIn("began", run.log())
        Run("true | cat", *flags, "--no-stop-on-error").end("COMPLETED")


class Requests(Case):
    def test_values_stay_data_in_the_url_and_the_body(self):
        command = f"POST {web.url}/201?q=${{text}}\nAuthorization: Bearer ${{TOKEN}}\n\n"
        command += '{"text": "\\"${text}", "n": ${CARILLON_ATTEMPT}, "raw": "$${text}"}'
        flags = "--param", "text", "--secret", "token=TOKEN"
        run = Run(command, *HTTP, *flags, values=[f"text={AWKWARD}"])
        run.end("COMPLETED")
        request = web.requests[-1]
        self.assertEqual(request.path, "/201?q=" + urllib.parse.quote(AWKWARD, safe=""))
        self.assertEqual(request.headers["Authorization"], f"Bearer {SECRET}")
        self.assertEqual(
            json.loads(request.body), {"text": '"' + AWKWARD, "n": 1, "raw": "${text}"}
        )
        self.assertIn("the response", run.log())

    def test_retry_after_replaces_the_backoff_and_the_key_stays_the_same(self):
        for when in "1", email.utils.formatdate(time.time(), usegmt=True):
            flags = *HTTP, "--retries", "1", "--retry-delay", "5m"
            # Blank lines are not a body, so the payload is sent.
            run = Run(
                f"POST {web.url}/503\nX-Retry: {when}\n\n\n", *flags, values=["--payload", "[1]"]
            )
            self.assertIn("status 503", run.end("FAILED")["error"])
            sent = [(one.headers["Idempotency-Key"], one.body) for one in web.requests[-2:]]
            self.assertRegex(sent[0][0], rf"^{run.id}-\d{{16}}$")
            self.assertEqual(sent, [(sent[0][0], b"[1]")] * 2)

    def test_dropped_connection_is_repeated_as_often_as_the_job_allows(self):
        retry, lost = ("--retries=1", "--retry-delay=10ms"), ("LOST", "INTERRUPTED")
        cases = [
            (("--on-lost=fail",), "FAILED", [lost]),
            ((), "FAILED", [lost]),
            (("--on-lost=repeat", "--lost-limit=2"), "FAILED", [lost] * 2),
            ((*retry, "--on-lost=fail"), "FAILED", [lost]),
            # A job can list the exit code of curl.
            ((*retry, "--final-exit-code=52"), "FAILED", [lost]),
            (("--success-exit-code=52",), "FAILED", [lost]),
        ]
        for flags, state, expected in cases:
            with self.subTest(flags):
                web.requests.clear()
                attempts = Run(f"POST {web.url}/drop", *HTTP, *flags).end(state)["attempts"]
                found = [(one["outcome"], one.get("reason")) for one in attempts]
                self.assertEqual((found, len(web.requests)), (expected, len(expected)))

    def test_final_exit_code_keeps_a_request_that_timed_out_from_being_repeated(self):
        flags = "--with=timeout=1s", "--retries=1", "--final-exit-code=28"
        self.assertEqual(Run(f"POST {web.url}/hang", *HTTP, *flags).end("FAILED")["attempt"], 1)

    def test_dropped_request_is_repeated_without_a_retry(self):
        run = Run(f"POST {web.url}/drop", *HTTP, "--on-lost=repeat")
        run.until("the second attempt", lambda found: found.get("attempt", 0) > 1)
        cluster.ctl("execution", "cancel", run.id, statuses=None)
        run.until("the end", lambda found: "endTime" in found)

    def test_cancellation_ends_the_request(self):
        web.requests.clear()
        run = Run(f"GET {web.url}/hang\nX-Token: ${{TOKEN}}", *HTTP, "--secret", "token=TOKEN")
        eventually("the request", lambda: web.requests)
        self.assert_no_secret_in_arguments()
        run.cancel()
        eventually("the connection closes", lambda: web.requests[0].rfile.closed)


class BadInput(Case):
    def test_error_names_the_mistake_and_nothing_waits_for_stop(self):
        silent = self.enterContext(socket.create_server(("127.0.0.1", 0)))
        hanging = ssh(port=silent.getsockname()[1], connect_timeout="1s")
        podman, text = ("--via", "podman"), (*HTTP, "--env", f"text={AWKWARD}")
        cases = [
            ("true", (*PODMAN, "--with=colour=red"), "unknown option 'colour'"),
            ("true", podman, "the option 'image' is required"),
            ("true", (*podman, "--with=image=--help"), "invalid value '--help'"),
            ("true", (*podman, "--with=image=absent"), "cannot get the image 'absent'"),
            ("true", ssh(host="-V"), "invalid value '-V'"),
            ("true", ssh(host_key=servers.new_key("other")), "is unknown or has changed"),
            ("true", ssh()[:-1], "is unknown or has changed"),
            ("true", [word.replace("file:", "") for word in ssh()], "--secret NAME=file:KEY"),
            ("true", hanging, "timed out"),
            (f"GET {web.url}/hang", (*HTTP, "--with=timeout=1s"), "no complete response within 1s"),
            (f"GET {web.url}/302", HTTP, "status 302"),
            (f"GET file://{TOP}/admitted", HTTP, "must begin with http://"),
            (f"GET {web.url}/200/${{absent}}", HTTP, "no such parameter"),
            (f"GET {web.url}/200\nX-Text: ${{text}}", text, "control characters"),
            (f"POST {web.url}/200\n\n[${{text}}]", text, "put the placeholder in double quotes"),
        ]
        for run, error in [(Run(command, *flags), error) for command, flags, error in cases]:
            with self.subTest(error):
                self.assertIn(error, run.end("FAILED")["error"])

    def test_job_waits_until_its_launcher_is_installed(self):
        run = Run("hello", "--via", "own", "--with", "to=world")
        run.until("the reason", lambda found: "launcher 'own'" in str(found.get("waiting")))
        launcher = PREFIX / "share/carillon/launchers/own"
        launcher.write_text(f'#!/bin/sh\necho "$* $CARILLON_OPTION_to" >>{SHARED}/calls\n')
        launcher.chmod(0o755)
        run.end("COMPLETED")
        calls = (SHARED / "calls").read_text().splitlines()
        self.assertEqual(calls, [f"{verb} {run.id} 1 world" for verb in ("run", "stop")])

    def test_finished_command_is_not_repeated_if_the_worker_is_killed_during_stop(self):
        launcher, mark = PREFIX / "share/carillon/launchers/slow", SHARED / "stopping"
        launcher.write_text(f"#!/bin/sh\n[ $1 = run ] || ! mkdir {mark} || sleep 50\n")
        launcher.chmod(0o755)
        run = Run("true", "--via", "slow", "--retries", "1")
        run.until("the first stop", lambda _: mark.exists())
        worker.kill()
        worker.start()
        self.assertEqual(run.end("COMPLETED")["attempt"], 1)
