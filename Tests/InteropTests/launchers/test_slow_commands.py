"""Further cases of test_commands, which take longer."""

import os
import signal
import subprocess
import unittest
from pathlib import Path

import servers
import test_commands
from nodes import eventually
from servers import IMAGE, SHARED, TOP, SSHServer
from test_commands import DETACHED, HIDEPID, NO_PAM, ssh


def setUpModule():
    global plain, pam
    test_commands.setUpModule()
    plain, pam = test_commands.plain, test_commands.pam


class Commands:
    def test_cancelled_attempt_keeps_nothing(self):
        attempt = self.attempt("(trap '' TERM; SLEEP) & wait", BACKGROUND_MODE="keep")
        call = attempt.run()
        attempt.asleep()
        call.signal(signal.SIGTERM).expect(143)
        self.assertFalse(attempt.sleepers())

    def test_attempt_can_wait_for_its_background_processes(self):
        attempt = self.attempt("(SLEEP; echo 7 >&3) &", BACKGROUND_MODE="wait")
        call = attempt.run()
        eventually("the note", lambda: "waiting for these" in call.read("out"))
        attempt.asleep()
        attempt.wake()
        self.assertEqual(call.expect().result, "7\n")

    def test_large_input_and_result_pass_through(self):
        text = '"' + "x" * 900_000 + '"\n'
        self.assertEqual(self.attempt("cat >&3", input=text.encode()).run().expect().result, text)

    def test_large_log_on_standard_error_arrives_unchanged(self):
        data = os.urandom(900_000) + b"\n"
        call = self.attempt("cat >&2", input=data).run().expect()
        self.assertTrue((call.folder / "err").read_bytes() == data)

    def test_remaining_process_gets_more_time_while_it_writes(self):
        command = "(for n in 1 2 3 4 5 6; do sleep 0.5; echo $n; done) &"
        self.assertEqual(self.attempt(command).run().expect().log.split(), list("123456"))


class Podman(Commands, unittest.TestCase):
    attempt = test_commands.Podman.attempt

    def test_volumes_can_have_several_modes(self):
        volumes = f"{SHARED}:/a:ro,Z,root:/b:U"
        call = self.attempt("true >/b/x && true >/a/x", volumes=volumes).run()
        call.expect(1, error="/a/x: Read-only")

    def test_signals_work_in_images_with_dash_and_bash(self):
        for shell in "dash", "bash":
            # The image's sh is a link to this file.
            mounts = f"/bin/{shell}:/bin/busybox", "/usr:/usr", "/lib:/lib", "/lib64:/lib64"
            volumes = ",".join(f"{one}:ro" for one in mounts if Path(one.split(":")[0]).exists())
            self.attempt("kill -INT $$; true", volumes=volumes).run().expect(130)
            self.attempt("kill 0", volumes=volumes).run().expect(143)
            # An engine stops a container with this signal to its first process.
            command = "trap 'echo tidied; exit' TERM; kill 1; while :; do sleep 1; done"
            call = self.attempt(command, volumes=volumes).run()
            self.assertEqual(call.expect(143, "interrupted").log, "tidied\n")

    def test_error_of_the_engine_is_not_an_exit_code(self):
        self.attempt("true", network="container:absent").run().expect(125, "not_started", "absent")

    def test_exceeding_the_memory_limit_is_reported(self):
        self.addCleanup(servers.remove_podman_groups, servers.podman_groups())
        servers.import_image("root")
        command = "busybox dd if=/dev/zero of=/dev/null bs=200M count=1"
        self.attempt(command, caller="root", memory="32M").run().expect(137, "out_of_memory", "32M")


class SSH(Commands, unittest.TestCase):
    attempt = test_commands.SSH.attempt

    def test_login_can_redirect_or_delay_standard_error(self):
        cases = [
            ("LOGIN 2>/dev/null", "", ""),
            ("{ LOGIN 2>&1 >&3 | cat >/dev/null; } 3>&1", "", ""),
            ("LOGIN 2>&1 | tee /dev/null", "broken\n", ""),
            ("sleep 4; LOGIN", "", "broken"),
            # This splits every mark.
            (
                "LOGIN 2>&1 | perl -e '$|=1; print and `sleep .01` while read STDIN, $_, 1'",
                "broken\n",
                "",
            ),
        ]
        for login, log, error in cases:
            with self.subTest(login):
                command = login.replace("LOGIN", 'sh -c "$SSH_ORIGINAL_COMMAND"')
                attempt = ssh(
                    "echo broken >&2; echo 1 >&3; exit 3", SSHServer(f"ForceCommand={command}")
                )
                call = attempt.run().expect(3)
                self.assertEqual((call.log, call.error, call.result), (log, error, "1\n"))
                attempt.stop().expect()

    def test_ssh_configuration_can_have_jump_hosts_and_a_remote_command(self):
        folder = TOP / "worker/.ssh"
        folder.mkdir()
        self.addCleanup(subprocess.run, ["rm", "-r", folder])
        (folder / "known_hosts").write_text(f"* {plain.host_key}\n")
        (folder / "config").write_text(f"""
            HostName 127.0.0.1
            RemoteCommand tmux
            Host web7
            ProxyJump app@outer:{pam.port},worker@inner:{plain.port}""")
        command = """for n in app worker; do grep -qa "^sshd: $n" /proc/*/cmdline || exit; done"""
        ssh(command, host="web7").run().expect()

    def test_background_processes_are_handled_by_bash_and_busybox(self):
        (TOP / "bash").mkdir()
        (TOP / "bash/sh").symlink_to("/bin/bash")
        for folders in f"{TOP}/bash:{servers.PATH}", f"{TOP}/busybox":
            server = SSHServer(f"SetEnv=PATH={folders}")
            for mode, count in ("", 0), ("keep", 1):
                attempt = ssh("setsid SLEEP & echo 1 >&3", server, BACKGROUND_MODE=mode)
                call = attempt.run().expect()
                self.assertEqual((call.result, call.is_clean, call.error), ("1\n", True, ""))
                attempt.stop().expect()
                self.assertEqual(len(attempt.sleepers()), count)
                attempt.wake()

    def test_other_processes_of_a_busy_host_are_ignored(self):
        busy = ssh("for n in $(seq 500); do SLEEP & done; while sleep 0.01; do :; done")
        call = busy.run()
        busy.asleep(500)
        for server in plain, pam, test_commands.busybox, test_commands.hidden:
            attempt = ssh("true", server)
            done = attempt.run().expect()
            self.assertEqual((done.log, done.is_clean), ("", True))
            attempt.stop().expect()
        self.assertEqual(len(busy.sleepers()), 500)
        call.signal(signal.SIGTERM).expect(143)

    def test_stop_ends_a_container_that_the_command_has_started(self):
        # With this name, the podman launcher removes what remains of the killed container.
        name = f"carillon-{test_commands.Podman.attempt(self, '').id}"
        attempt = ssh(f"podman run --name {name} {IMAGE} SLEEP", user="worker")
        call = attempt.run()
        attempt.asleep()
        attempt.stop().expect()
        self.assertFalse(attempt.sleepers())
        call.wait()

    def test_control_group_of_the_login_reveals_a_hidden_daemon(self):
        servers.call("mount", "-t", "cgroup2", "none", "/sys/fs/cgroup")
        self.addCleanup(servers.call, "umount", "/sys/fs/cgroup")
        name = os.urandom(8).hex()
        scope = Path(f"/sys/fs/cgroup/session-{name}.scope")
        scope.mkdir()
        self.addCleanup(scope.rmdir)
        members = scope / "cgroup.procs"
        enter = "sh", "-c", f'echo $$ >{members} && exec "$@"', "sh"
        settings = f"SetEnv=XDG_SESSION_ID={name}", f"PidFile={TOP}/scoped"
        server = SSHServer(NO_PAM, *settings, wrap=(*enter, *HIDEPID))
        self.addCleanup(eventually, "the group is empty", lambda: not members.read_text())
        self.addCleanup(lambda: os.kill(int((TOP / "scoped").read_text()), signal.SIGTERM))

        self.assertTrue(ssh("sudo true", server).run().expect().is_clean)
        attempt = ssh(f"sudo sh -c 'setsid SLEEP {DETACHED} &'", server)
        self.addCleanup(attempt.wake)
        self.assertFalse(attempt.run().expect().is_clean)
        # systemd would give the next login another group, as another server does.
        port = SSHServer(NO_PAM, wrap=HIDEPID).port
        attempt.stop(OPTION_port=port).expect(69, error="not visible")
        attempt.wake()
        attempt.stop(OPTION_port=port).expect()
