"""The ssh and podman launchers, called directly, with real sshd, sudo, su, BusyBox and podman."""

import json
import os
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
from functools import cache
from pathlib import Path

import servers
from calls import Attempt, Call
from nodes import eventually, free_port
from servers import IMAGE, SHARED, TOP, SSHServer, command_lines, containers

# A server that somebody has started by hand shares its audit session with all its connections.
BY_HAND = "sh", "-c", 'printf 0 >/proc/self/loginuid; exec "$@"', "sh"
HIDEPID = "unshare", "-m", "sh", "-c", 'mount -t proc -o hidepid=2 proc /proc && exec "$@"', "sh"
NO_PAM = "UsePAM=no"
DETACHED = "</dev/null >/dev/null 2>&1 9>&-"


@cache
def setUpModule():
    global plain, pam, by_hand, busybox, hidden
    servers.prepare_host()
    servers.import_image("worker")
    (TOP / "busybox").mkdir()
    servers.call("/bin/busybox", "--install", "-s", TOP / "busybox")
    plain, pam = SSHServer(NO_PAM), SSHServer()
    by_hand, hidden = SSHServer(NO_PAM, wrap=BY_HAND), SSHServer(NO_PAM, wrap=HIDEPID)
    busybox = SSHServer(NO_PAM, f"SetEnv=PATH={TOP}/busybox", wrap=BY_HAND)


def ssh(command, server=None, **settings):
    usual = {"host": "127.0.0.1", "port": (server or plain).port, "user": "remote"}
    usual |= {"host_key": plain.host_key, "key": (TOP / "client-key").read_text()}
    return Attempt("ssh", command, **usual | settings)


def path_with(program, script):
    """Returns a PATH setting in which a script has the name of a program."""
    folder = Path(tempfile.mkdtemp(dir=SHARED))
    (folder / program).write_text(f"#!/bin/sh\n{script}\n")
    servers.call("chmod", "-R", "a+rx", folder)
    return f"PATH={folder}:{servers.PATH}"


class Commands:
    """The rules that hold both in a container and on a remote host."""

    def test_results_outputs_and_both_streams_arrive_unchanged(self):
        command = r"""printf '[1,\n"a\\n"]' >&3; echo '{"final": true}' >&4; printf 'a\0b'
            eval 'echo a=b >$CARILLON_''OUTPUT'; printf broken >&2; exit 255"""
        call = self.attempt(command).run().expect(255)
        self.assertEqual((json.loads(call.result), call.report), ([1, "a\n"], {"final": True}))
        self.assertEqual((call.log, call.error, call.read("outputs")), ("a\0b", "broken", "a=b\n"))

    def test_incomplete_lines_are_logged_at_once(self):
        attempt = self.attempt(r"printf out; printf '1%%\r\0\\c\036error' >&2; exec SLEEP")
        call, expected = attempt.run(), ("out", "1%\r\0\\c\x1eerror")
        eventually("the output", lambda: (call.read("out"), call.read("err")) == expected)
        call.signal(signal.SIGTERM).expect(143)

    def test_progress_and_outputs_arrive_while_the_command_runs(self):
        text = "é\\n %s" * 60
        progress = {"message": text, "progress": 5}
        command = r"""printf a >&2; printf '%s\n' "$LINE" >&4; printf b >&2
            printf 'a=%s\nincomplete=' "$TEXT" >$CARILLON_OUTPUT; exec SLEEP"""
        call = self.attempt(command, VAR_TEXT=text, VAR_LINE=json.dumps(progress)).run()
        expected = json.dumps(progress) + "\n", f"a={text}\n", "ab"
        names = "lines", "outputs", "err"
        eventually("the reports", lambda: tuple(map(call.read, names)) == expected)
        call.signal(signal.SIGTERM).expect(143)
        self.assertEqual(call.read("outputs"), f"a={text}\nincomplete=\n")

    def test_missing_directory_or_interpreter_is_not_an_exit_code(self):
        self.attempt("true", DIRECTORY="/absent").run().expect(
            2, "not_started", "directory '/absent'"
        )
        self.attempt("#!/bin/absent\n").run().expect(127, "not_started", "program '/bin/absent'")

    def test_sigint_is_not_ignored(self):
        self.attempt("kill -INT $$; true").run().expect(130)

    def test_remaining_processes_get_time_to_finish_and_their_end_is_logged(self):
        attempt = self.attempt("setsid SLEEP & (sleep 0.1; echo late) & echo broken >&2; exit 3")
        call = attempt.run().expect(3, error="broken")
        self.assertRegex(call.log, r"late\nkilling .* left running: sleep \(\d+\) .*keepBackground")
        self.assertFalse(attempt.sleepers())

    def test_kept_processes_survive_stop_and_can_still_write(self):
        command = f"(SLEEP; echo a; echo b >&2; : >{SHARED}/$CARILLON_EXECUTION) & echo up"
        attempt = self.attempt(command, BACKGROUND_MODE="keep")
        log = attempt.run().expect().log
        self.assertIn("up\n", log)
        self.assertIn("keep running", log)
        attempt.stop().expect()
        attempt.asleep()
        attempt.wake()
        eventually("the service goes on", (SHARED / attempt.id).exists)
        eventually("no container is left", lambda: not containers())

    def test_run_after_stop_starts_nothing(self):
        attempt = self.attempt("echo ran")
        attempt.stop().expect()
        self.assertEqual(attempt.run().expect(69, "not_started", "already been stopped").log, "")


class Podman(Commands, unittest.TestCase):
    def attempt(self, command, **settings):
        usual = {"image": IMAGE, "volumes": f"{SHARED}:{SHARED}"}
        attempt = Attempt("podman", command, **usual | settings)
        self.addCleanup(lambda: attempt.stop().expect())
        return attempt

    def test_sigterm_of_podman_stop_reaches_the_command(self):
        attempt = self.attempt("trap 'echo tidied; exit' TERM; SLEEP & wait")
        call = attempt.run()
        attempt.asleep()
        servers.call(*servers.as_user("worker"), "podman", "stop", "-t60", f"carillon-{attempt.id}")
        self.assertEqual(call.expect(143, "interrupted", "from outside").log, "tidied\n")

    def test_signal_of_the_command_to_its_own_group_is_not_an_interruption(self):
        self.attempt("kill 0").run().expect(143)

    def test_shared_memory_has_a_size_and_holds_no_files_of_the_launcher(self):
        call = self.attempt("cat /proc/mounts", shm_size="5m").run().expect()
        self.assertRegex(call.log, "/dev/shm .*size=5120k")
        shared = SHARED / "shm"
        shared.mkdir()
        shared.chmod(0o777)
        self.attempt("true", volumes=f"{shared}:/dev/shm").run().expect()
        self.assertEqual(list(shared.iterdir()), [])

    def test_background_work_finishes_although_the_engine_would_add_an_init(self):
        init = SHARED / "init"
        init.write_text('#!/bin/sh\nshift; "$@"; exit\n')
        init.chmod(0o755)
        default = f'[ $1 != run ] || {{ shift; set -- run --init --init-path={init} "$@"; }}'
        attempt = self.attempt("(SLEEP; echo 7 >&3) &", BACKGROUND_MODE="wait")
        attempt.environment = [path_with("podman", f'{default}; exec /usr/bin/podman "$@"')]
        call = attempt.run()
        eventually("the note", lambda: "waiting for these" in call.read("out"))
        attempt.asleep()
        attempt.wake()
        self.assertEqual(call.expect().result, "7\n")

    def test_log_names_the_stage_at_which_the_engine_hung(self):
        for verb, stage in ("image", "getting the image"), ("run", "starting the container"):
            attempt = self.attempt("true")
            script = f'[ $1 != {verb} ] || exec {attempt.sleep}; exec /usr/bin/podman "$@"'
            attempt.environment = [path_with("podman", script)]
            call = attempt.run()
            attempt.asleep()
            self.assertIn(f"was still {stage}", call.signal(signal.SIGTERM).wait().read("err"))

    def test_stop_works_after_the_helper_and_the_monitor_were_killed(self):
        attempt = self.attempt("SLEEP")
        call = attempt.run()
        attempt.asleep()
        call.signal(signal.SIGSTOP)
        (helper,) = Path("/tmp").glob(f"*-{servers.USERS['worker']}/libpod/tmp/pause.pid")
        lines = command_lines().items()
        monitors = [pid for pid, line in lines if "conmon" in line and attempt.id in line]
        for pid in int(helper.read_text()), *monitors:
            os.kill(pid, signal.SIGKILL)
        call.signal(signal.SIGKILL).wait()
        attempt.stop().expect()
        self.assertEqual((attempt.sleepers(), containers()), (set(), []))

    def test_check_fails_for_a_user_who_cannot_use_the_engine(self):
        Call(Attempt("podman", ""), "check", {}).expect()
        (TOP / "app/.local").touch()
        Call(Attempt("podman", "", caller="app"), "check", {}).expect(
            69, error="podman does not work"
        )


class RemotePodman(unittest.TestCase):
    """Like Docker, a Podman service cannot pass descriptors. The image has no mkfifo."""

    @classmethod
    def setUpClass(cls):
        cls.socket = TOP / "worker/podman.sock"
        cls.url = f"unix://{cls.socket}"
        cls.start_service()
        cls.addClassCleanup(cls.stop_service, signal.SIGTERM)

    @classmethod
    def start_service(cls):
        cls.socket.unlink(missing_ok=True)
        command = *servers.as_user("worker"), "podman", "--events-backend=file"
        # Docker's client learns from an event that its container has ended.
        command += "system", "service", "-t0", cls.url
        cls.service = subprocess.Popen(command, cwd="/", start_new_session=True)
        eventually("the service listens", cls.socket.exists)

    @classmethod
    def stop_service(cls, number):
        os.killpg(cls.service.pid, number)
        cls.service.wait()

    def docker(self, command, **settings):
        """Uses Docker's client if it is installed, and otherwise Podman's, which has the same flags."""
        attempt = Podman.attempt(self, command, network="none", **settings)
        client = shutil.which("docker") or "podman --remote"
        attempt.launcher = "docker"
        attempt.environment = [f"{name}_HOST={self.url}" for name in ("DOCKER", "CONTAINER")]
        script = f'echo "$*" >>{SHARED}/{attempt.id}; exec {client} "$@"'
        attempt.environment.append(path_with("docker", script))
        return attempt

    def attempt(self, command, **settings):
        attempt = Podman.attempt(self, command, **settings)
        attempt.environment = [f"CONTAINER_HOST={self.url}"]
        return attempt

    def test_reopening_a_descriptor_keeps_the_earlier_reports(self):
        command = """printf '[1,' >/dev/fd/3; printf '2]' >/dev/fd/3
            echo '{"unfinished": "half"}' >/dev/fd/4; echo '{"final": true}' >/dev/fd/4"""
        call = self.attempt(command, user="1000").run().expect()
        report = {"unfinished": "half", "final": True}
        self.assertEqual((call.result, call.report, call.log), ("[1,2]\n", report, ""))

    def test_docker_launcher_checks_docker_although_podman_works(self):
        attempt = self.docker("true")
        Call(attempt, "check", {}).expect()
        broken = Attempt("docker", "")
        broken.environment = [one.replace(".sock", ".absent") for one in attempt.environment]
        Call(broken, "check", {}).expect(69, error="docker does not work")

    def test_docker_gets_each_source_as_a_mount_which_must_exist(self):
        volumes = f"{SHARED}:/a,{SHARED}:/b:ro,z,{SHARED}:/c:ro"
        command = "true >/a/x && [ -e /b/x ] && true >/c/x"
        attempt = self.docker(command, volumes=volumes)
        attempt.run().expect(1, error="/c/x: Read-only")
        # Podman's service creates a missing source in any case, so only the flags show the difference.
        self.assertEqual((SHARED / attempt.id).read_text().count(f'"source={SHARED}"'), 3)

    def test_killed_client_or_engine_is_an_interruption(self):
        attempt = self.docker("SLEEP")
        call = attempt.run()
        eventually("the start", lambda: list(call.folder.glob("work/started-*")))
        for pid, line in command_lines().items():
            if f"run --name carillon-{attempt.id}" in line:
                os.kill(pid, signal.SIGKILL)
        self.assertNotIn("Killed", call.expect(137, "interrupted", "was killed").read("err"))
        call = self.docker("SLEEP").run()
        eventually("the start", lambda: list(call.folder.glob("work/started-*")))
        self.stop_service(signal.SIGKILL)
        self.start_service()
        self.assertEqual(call.wait().outcome, "interrupted", call.error)

    def test_progress_arrives_at_once_and_a_stopping_command_can_report(self):
        command = """stop() { echo '{"error": "stopped"}' >&4; exit; }; trap stop TERM
            SLEEP & echo '{"progress": 5}' >&4; wait"""
        call = self.attempt(command).run()
        eventually("the progress", lambda: call.read("lines"))
        call.signal(signal.SIGTERM).expect(143)
        self.assertEqual(call.report, {"progress": 5, "error": "stopped"})


class SSH(Commands, unittest.TestCase):
    def attempt(self, command, **settings):
        return ssh(command, become="app", **settings)

    def test_command_becomes_the_user_in_its_home(self):
        call = ssh('echo "$(id -un) $PWD" >/dev/stdout', become="app").run().expect()
        self.assertEqual(call.log, f"app {TOP}/app\n")

    def test_ordinary_command_ends_cleanly_on_every_kind_of_host(self):
        for server in plain, pam, by_hand, busybox, hidden:
            call = ssh("echo 1 >&3", server).run().expect()
            self.assertEqual((call.result, call.log, call.is_clean), ("1\n", "", True))

    def test_reports_survive_reopened_descriptors_and_a_cleared_directory(self):
        command = """printf '[1,' >/dev/fd/3; printf '2]' >/dev/fd/3; echo a=b >$CARILLON_OUTPUT
            echo '{"name": "a", "payload": {"progress": 1}}' >/dev/fd/4
            for n in $(seq 100); do printf '{"progress": %s}\\n' $n >/dev/fd/4; done
            until rm -rf /dev/shm/carillon-$CARILLON_LAUNCHED; do :; done"""
        report = {"name": "a", "payload": {"progress": 1}, "progress": 100}
        for server in plain, busybox:
            call = ssh(command, server).run().expect()
            found = call.result, call.report, call.read("outputs")
            self.assertEqual(found, ("[1,2]\n", report, "a=b\n"))

    def test_login_can_merge_standard_error_into_standard_output(self):
        server = SSHServer('ForceCommand=sh -c "$SSH_ORIGINAL_COMMAND" 2>&1')
        attempt = ssh("printf broken >&2; echo 1 >&3; exit 3", server)
        call = attempt.run().expect(3)
        self.assertEqual((call.log, call.result, call.is_clean), ("broken", "1\n", True))
        attempt.stop().expect()
        ssh("true", server, become="absent").run().expect(69, "not_started", "unknown user")

    def test_stop_ends_what_has_left_the_session_and_nothing_else(self):
        daemon = f"su - app -c 'setsid SLEEP {DETACHED} &'; SLEEP"
        cases = [
            (plain, daemon, {"user": "root"}),
            (pam, daemon, {"user": "root"}),
            (pam, daemon, {"become": "root"}),
            (pam, f"(env -i setsid SLEEP {DETACHED} &); SLEEP", {}),
            (by_hand, "su - app -c '(SLEEP &); SLEEP | cat'", {"user": "root"}),
            (busybox, f"(setsid SLEEP {DETACHED} &); SLEEP", {}),
            (hidden, "SLEEP | SLEEP", {"become": "app"}),
        ]
        for server, command, options in cases:
            with self.subTest(command, **options):
                attempt, other = ssh(command, server, **options), ssh("SLEEP", server)
                call = attempt.run()
                attempt.asleep(2)
                other_call = other.run()
                other.asleep()
                attempt.stop().expect()
                self.assertEqual((len(attempt.sleepers()), len(other.sleepers())), (0, 1))
                call.expect(255, "unknown")
                other_call.signal(signal.SIGTERM).expect(143)

    def test_stop_does_not_confirm_what_it_cannot_kill_or_see(self):
        attempts = [
            ssh("sudo -u app sh -c 'SLEEP &'"),
            ssh(f"sudo sh -c 'SLEEP {DETACHED} &'", hidden),
            ssh("sudo sh -c 'setsid SLEEP &'", hidden),
        ]
        calls = [attempt.run() for attempt in attempts]
        for attempt in attempts:
            attempt.asleep()
        self.assertFalse(calls[0].expect().is_clean)
        for stop in [attempt.stop() for attempt in attempts]:
            stop.expect(69, error="on 127.0.0.1 has ended: remote cannot kill these processes")
        for attempt, call in zip(attempts, calls, strict=True):
            attempt.wake()
            call.wait()
            attempt.stop().expect()

    def test_another_worker_needs_a_host_key_or_a_trace_of_the_attempt(self):
        (TOP / "app/.ssh").mkdir()
        (TOP / "app/.ssh/known_hosts").write_text(f"* {plain.host_key}\n")
        ssh("true").stop(ELSEWHERE=1).expect()
        attempt = ssh("SLEEP", host_key=None, caller="app")
        attempt.stop(ELSEWHERE=1).expect(69, error="another machine")
        call = attempt.run()
        attempt.asleep()
        for _ in range(2):
            attempt.stop(ELSEWHERE=1).expect()
        call.expect(255, "unknown")

    def test_lost_connection_is_reported_and_ends_the_command(self):
        attempt = ssh("SLEEP", user="app")
        call = attempt.run()
        eventually("the start", lambda: list(call.folder.glob("work/started-*")))
        attempt.asleep()
        for pid, line in command_lines().items():
            if line.startswith("sshd: app@"):
                os.kill(pid, signal.SIGKILL)
        self.assertFalse(call.expect(255, "disconnected", "127.0.0.1").is_clean)
        eventually("the cleanup", lambda: not Path(f"/dev/shm/carillon-{attempt.id}").exists())
        self.assertFalse(attempt.sleepers())

    def test_jump_host_gets_the_secret_key_even_without_its_final_newline(self):
        key = (TOP / "client-key").read_text().strip()
        jump = {"jump": f"app@127.0.0.1:{pam.port}", "jump_host_key": pam.host_key}
        attempt = ssh("grep -qa '^sshd: app' /proc/*/cmdline", key=key, **jump)
        attempt.run().expect()
        attempt.stop().expect()

    def test_launcher_reconnects_to_a_server_with_too_many_logins(self):
        busy = SSHServer("MaxStartups=1")

        def occupy():
            held = self.enterContext(socket.create_connection(("127.0.0.1", busy.port)))
            return held.recv(4) == b"SSH-" and held

        held = eventually("the only login begins", occupy)
        jump = {"jump": f"app@127.0.0.1:{busy.port}", "jump_host_key": busy.host_key}
        ways = {"server": busy}, jump, {"server": busy}
        calls = [ssh("cat", input=b"once", connect_timeout="50s", **way).run() for way in ways]
        ssh("true", busy, connect_timeout="2s").run().expect(255, "not_started", "cannot connect")
        self.assertTrue(calls.pop().signal(signal.SIGTERM).wait().is_clean)
        held.close()
        self.assertEqual([call.expect().log for call in calls], ["once"] * 2)

    def test_host_key_can_be_a_line_from_keyscan(self):
        keys = servers.call("ssh-keyscan", "-t", "ed25519", "-p", str(plain.port), "127.0.0.1")
        ssh("true", host_key=keys.splitlines()[-1]).run().expect()

    def test_error_names_the_host_and_the_cause_and_leaves_nothing_to_stop(self):
        closed, other = free_port(), servers.new_key("other")
        jump = {"jump": f"app@127.0.0.1:{pam.port}", "jump_host_key": pam.host_key}
        cases = [
            ({"port": closed}, "cannot connect to 127.0.0.1: .*Connection refused"),
            ({"user": "absent"}, "cannot connect to 127.0.0.1: .*Permission denied"),
            ({"host_key": other}, "key of 127.0.0.1 is unknown or has changed.* host_key"),
            ({"become": "worker"}, "become 'worker' on 127.0.0.1: .*password is required"),
            ({"become": "absent"}, "become 'absent' on 127.0.0.1: .*unknown user"),
            (jump | {"jump_host_key": other}, "key of the jump host app@.*jump_host_key"),
            (jump | {"host_key": other}, "key of 127.0.0.1 is unknown"),
            (jump | {"port": closed}, "through the jump host .*Connection refused"),
            ({"key": other}, "log in to 127.0.0.1: the secret must be a private key"),
            ({"host_key": f"@revoked * {plain.host_key}"}, "invalid value"),
            ({"become": "-s"}, "invalid value"),
            ({"become": "app;id"}, "invalid value"),
            ({"jump": "-V"}, "invalid value"),
            ({"jump": "$(id)"}, "invalid value"),
        ]
        for options, error in cases:
            with self.subTest(error):
                call = ssh("true", **options).run().wait()
                self.assertRegex(call.error, error)
                self.assertEqual((call.outcome, call.is_clean), ("not_started", True))
                self.assertRegex(ssh("true", **options).stop().wait().error, error)
