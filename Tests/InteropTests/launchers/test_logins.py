"""What the ssh launcher gives to a command, and what it learns about the host."""

import shutil
import signal
import unittest

import servers
import test_commands
from nodes import eventually
from servers import SHARED, TOP, SSHServer
from test_commands import path_with, ssh

SHOW = "env; umask; grep -E '^Sig(Ign|Blk)' /proc/self/status"
# These differ between any two logins.
VOLATILE = "SSH_CLIENT=", "SSH_CONNECTION=", "SUDO_COMMAND=", "SHLVL=", "_=", "CARILLON_"


def setUpModule():
    global pam
    test_commands.setUpModule()
    pam = test_commands.pam


def settings_in(text):
    return {line for line in text.splitlines() if not line.startswith(VOLATILE)}


class Environment(unittest.TestCase):
    def plain_ssh(self, server, command):
        (TOP / "known").write_text(f"* {server.host_key}\n")
        flags = "-i", TOP / "client-key", f"-oUserKnownHostsFile={TOP}/known", f"-p{server.port}"
        return servers.call(*servers.as_user("root"), "ssh", *flags, "remote@127.0.0.1", command)

    def test_command_has_the_environment_of_plain_ssh_and_that_of_its_job(self):
        (TOP / "bash-as-sh").mkdir()
        (TOP / "bash-as-sh/sh").symlink_to("/bin/bash")
        # The launcher's scripts have variables with these names.
        own = f"id=1 folder=2 audit=3 LC_ALL=C.UTF-8 PATH={TOP}/bash-as-sh:{servers.PATH}"
        cases = [
            (pam, None, SHOW),
            (pam, "app", f'sudo -H -u app sh -c "cd; unset OLDPWD; {SHOW}"'),
            (SSHServer(f"SetEnv={own}"), None, SHOW),
        ]
        for server, become, command in cases:
            with self.subTest(command):
                attempt = ssh(SHOW, server, become=become, VAR_LC_TIME="POSIX")
                attempt.environment = ["LANG=worker", "LC_PAPER=worker"]
                expected = settings_in(self.plain_ssh(server, command)) | {"LC_TIME=POSIX"}
                self.assertIn(f"LANG={servers.HOST_LOCALE}", expected)
                self.assertEqual(settings_in(attempt.run().expect().log), expected)

    def test_account_of_the_login_needs_no_sudo(self):
        call = ssh("id -un", user="app", become="app").run().expect()
        self.assertEqual(call.log, "app\n")

    def test_login_key_is_not_listed_among_the_secrets(self):
        folder = SHARED / "secrets"
        folder.mkdir()
        shutil.copy(TOP / "client-key", folder / "login")
        (folder / "token").touch()
        servers.call("chown", "-R", "worker", folder)
        for names, expected in ("login token", "token token\n"), ("login", "none\n"):
            variables = {"VAR_CARILLON_SECRETS": folder, "VAR_CARILLON_SECRET_NAMES": names}
            variables |= {"VAR_KEY": folder / "login", "FILES": "KEY"}
            command = (
                "echo ${CARILLON_SECRET_NAMES-none} ${CARILLON_SECRETS+$(ls $CARILLON_SECRETS)}"
            )
            self.assertEqual(ssh(command, key="", **variables).run().expect().log, expected)


class HostKeys(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.key = " ".join(pam.host_key.split()[:2])
        folder = TOP / "remote/.ssh"
        folder.mkdir()
        cls.addClassCleanup(shutil.rmtree, folder)
        (folder / "known_hosts").write_text(f"* {cls.key}\n")

    def attempt(self, recorded, **settings):
        usual = {"host_key": None, "caller": "remote", "VAR_CARILLON_HOST_KEY": recorded}
        return ssh("echo ${CARILLON_HOST_KEY-hidden}", **usual | settings)

    def test_only_a_connection_test_receives_the_verified_key(self):
        for pinned in None, pam.host_key:
            self.assertEqual(self.attempt("?", host_key=pinned).run().expect().log, self.key + "\n")
        self.assertEqual(self.attempt(self.key).run().expect().log, "hidden\n")

    def test_recorded_key_identifies_the_machine_but_is_never_trusted(self):
        self.attempt(self.key).stop(ELSEWHERE=1).expect()
        other = " ".join(servers.new_key("other").split()[:2])
        self.attempt(other).stop(ELSEWHERE=1).expect(69, error="another machine")
        stranger = self.attempt(self.key, caller="worker")
        stranger.stop(ELSEWHERE=1).expect(69, error="is unknown or has changed")
        stranger.run().expect(255, "not_started", "is unknown or has changed")


class Reports(unittest.TestCase):
    def test_last_line_of_a_burst_of_progress_arrives_while_the_command_runs(self):
        call = ssh("""printf '{"progress": %s}\\n' $(seq 30) >&4; exec SLEEP""").run()
        eventually("the last line", lambda: call.read("lines").endswith("30}\n"))
        call.signal(signal.SIGTERM).expect(143)

    def test_outputs_of_a_stopping_command_do_not_wait_for_the_next_second(self):
        # A pause of one second never ends on this host.
        path = path_with("sleep", '[ "$1" != 1 ] || set 600; exec /bin/sleep "$1"')
        command = """trap 'for n in 1 2 3; do echo a=$n >$CARILLON_OUTPUT; SLEEP; done; exit 7' TERM
            SLEEP & wait"""
        attempt = ssh(command, SSHServer(f"SetEnv={path}"))
        call = attempt.run()
        attempt.asleep()
        call.signal(signal.SIGTERM)
        for text in "a=1\n", "a=2\n", "a=3\n":
            eventually(text, lambda text=text: call.read("outputs") == text)
            attempt.asleep()
            attempt.wake()
        call.expect(7)

    def test_kept_process_does_not_hold_the_attempt_if_its_directory_is_cleared(self):
        command = "SLEEP & rm -r /dev/shm/carillon-${CARILLON_LAUNCHED#keep-}"
        attempt = ssh(command, BACKGROUND_MODE="keep")
        self.addCleanup(attempt.wake)
        attempt.run().expect()
        attempt.asleep()

    def test_flood_on_standard_error_arrives_unchanged_between_its_records(self):
        command = """for n in 1 2 3; do seq 200000; echo '{"progress": 1}' >&4; done >&2
            printf %9000s >&2"""
        call = ssh(command).run().expect()
        lines = "".join(f"{n}\n" for n in range(1, 200_001))
        self.assertTrue(call.read("err") == lines * 3 + " " * 9000 + "\n")
