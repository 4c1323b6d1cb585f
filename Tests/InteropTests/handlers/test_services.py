"""Runs the scripts that `clusterctl import systemd` writes for services, under dash and under bash."""

import json
import os
import re
import shutil
import signal
import socket
import subprocess
import unittest
from pathlib import Path

from modules import Case, ctl, write

SHELLS = (["dash"], ["bash", "--posix"])
SYSTEMD = Path("/lib/systemd/systemd")
REPORT = "ExecStopPost=printf [%%s] ${SERVICE_RESULT} ${EXIT_CODE} ${EXIT_STATUS}"
needs_root = unittest.skipUnless(os.geteuid() == 0, "needs root, for mounts and other users")

WORDS = r"""
WorkingDirectory=/usr
Environment=ONE=one "TWO=t w*" "QUOTED='a b' c" FILE=unit
EnvironmentFile=FOLDER/variables
EnvironmentFile=-FOLDER/missing
SuccessExitStatus=3
ExecStopPost=printf [%%s] last
ExecStartPre=-/bin/false
ExecStartPre=/bin/pwd
ExecStart=printf [%%s] $TWO ${TWO} a${ONE} a$ONE $NONE ${NONE} $$ONE $QUOTED ${FILE} ${TEXT}
ExecStart=printf [%%s] "it's" '\x41\t' >a | \; %p ; :printf [%%s] $ONE ${ONE}
ExecStart=@/bin/sh named -c 'printf [$0]; exit 3'
ExecStart=/bin/sh -c 'exit 4'
ExecStartPost=printf never
"""

# The text of an environment file, and the arguments that `${A} $A` gives.
VARIABLES = {
    'A=--tag "my host"': '[--tag "my host"][--tag][my host]',
    'A="two\nlines"': "[two\nlines][two][lines]",
    " A = a\\\nb\\ \\c  \r\n": "[ab c][ab][c]",
    r'''A="\$a \"b c\" \d"''': r'[$a "b c" \d][$a][b c][d]',
    "A='a\\ b' 'c'd": "[a\\ bcd][a bcd]",
    "# A='x\n;A=\"y\nA=$(id) `id` *": "[$(id) `id` *][$(id)][`id`][*]",
    "A=x '' it's\nexport A=1\n1A=2": "[x '' it's][x][][its]",
    "A=é\nUID=7\nIFS=é\nPATH=/none\n_result=x": "[é][é]",
}


class ServiceCase(Case):
    def load(self, services, *flags):
        """Imports each text as a oneshot service. Returns the jobs in that order, and the warnings."""
        folder = self.folder / "units"
        shutil.rmtree(folder, ignore_errors=True)
        for number, text in enumerate(services):
            service = "[Service]\nType=oneshot\n" + text.replace("FOLDER", str(self.folder))
            timer = "[Timer]\nOnCalendar=daily"
            write(folder, {f"u{number}.timer": timer, f"u{number}.service": service})
        # A dry run looks for a cluster, so it gets a port on which nothing listens.
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            flags += ("--endpoint", f"127.0.0.1:{closed.getsockname()[1]}", "--timeout", "100ms")
            flags += ("--on", "db1", "--partial")
            done = ctl("import", "systemd", folder, "--dry-run", "-o", "json", *flags, status=None)
        answer = json.loads(done.stdout)
        warnings = "\n".join(answer.get("warnings", []))
        self.assertNotIn("password", warnings)
        jobs = {int(re.search(r"\bu(\d+)", job["name"])[1]): job for job in answer.get("jobs", [])}
        return [jobs.get(number) for number in range(len(services))], warnings

    def start(self, job, shell, before=(), **variables):
        """Starts the script as a worker does, in a process group of its own."""
        self.assertIsNotNone(job)
        process = subprocess.Popen(
            [*before, shutil.which(shell[0]), *shell[1:], "-c", job["command"]],
            env=job["environment"] | variables,
            cwd=job.get("directory") or "/",
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        self.addCleanup(process.kill)
        return process

    def expect(self, job, status, printed, error="", **options):
        for shell in SHELLS:
            process = self.start(job, shell, **options)
            output, errors = process.communicate(timeout=120)
            self.assertEqual((process.returncode, output), (status, printed), f"{shell}: {errors}")
            self.assertIn(error, errors)

    def check(self, cases, **options):
        """`cases` maps the text of a service to the arguments of `expect`."""
        for job, (text, expected) in zip(self.load(list(cases))[0], cases.items()):
            with self.subTest(text):
                self.expect(job, *expected, **options)


class Commands(ServiceCase):
    def test_words_variables_and_prefixes(self):
        write(self.folder, {"variables": '# A=1\nFILE = a $(b)\r\n\nTEXT=" it\'s "'})
        printed = (
            "/usr\n[t][w*][t w*][aone][a$ONE][][$ONE][a b][c][a $(b)][ it's ]"
            "[it's][A\t][>a][|][;][u0][$ONE][${ONE}][named][last]"
        )
        simple = "Environment='A=a *'\nExecStart=-false ; printf [%%s] ${A} $$A ; false ; echo"
        own_path = "Environment=PATH=/none\nNice=1\nExecStart=printenv PATH"
        self.check({WORDS: (4, printed), simple: (1, "[a *][$A]"), own_path: (0, "/none\n")})

    def test_environment_files_are_read_by_the_rules_of_systemd(self):
        service = "EnvironmentFile=FOLDER/variables\nExecStart=printf [%%s] ${A} $A"
        (job,), _ = self.load([service])
        self.expect(job, 78, "", "variables is missing")
        for text, printed in VARIABLES.items():
            with self.subTest(text):
                (self.folder / "variables").write_text(text)
                self.expect(job, 0, printed)

    def test_each_command_sees_what_the_one_before_it_prepared(self):
        service = """EnvironmentFile=-FOLDER/new/variables
            WorkingDirectory=-FOLDER/new
            ExecStartPre=sh -c 'mkdir FOLDER/new; echo A=1 B >FOLDER/new/variables'
            ExecStart=sh -c 'echo "$$A"; ls; rm -r FOLDER/new'
            ExecStart=printf [%%s] ${A}"""
        self.check({service: (0, "1 B\nvariables\n[]")})

    def test_a_variable_that_nothing_sets_fails_the_run(self):
        (job,), warnings = self.load(["ExecStart=echo ${TARGET}/"])
        self.assertIn("${TARGET}", warnings)
        self.expect(job, 1, "", "TARGET is not set")
        self.expect(job, 0, "/a/\n", TARGET="/a")

    def test_a_users_service_finds_its_runtime_directory(self):
        (job,), _ = self.load(["ExecStart=echo ${XDG_RUNTIME_DIR}"], "--user", "ada")
        self.expect(job, 0, f"/run/user/{os.geteuid()}\n")

    def test_streams_go_to_their_files(self):
        both = "ExecStart=sh -c 'cat; echo b >&2'\nStandardInput=file:FOLDER/in\n"
        write(self.folder, {"in": "a\n"})
        self.check(
            {
                both + "StandardOutput=append:FOLDER/log": (0, ""),
                both + "StandardOutput=truncate:FOLDER/last\nStandardError=journal": (0, "", "b"),
                both + "StandardError=null": (0, "a\n"),
            }
        )
        self.assertEqual((self.folder / "log").read_text(), "a\nb\n" * len(SHELLS))
        self.assertEqual((self.folder / "last").read_text(), "a\n")


class Cleanup(ServiceCase):
    def test_the_cleanup_learns_how_the_service_ended(self):
        stop = "\nExecStop=printf stop"
        cases = {
            "ExecStart=true" + stop: (0, "stop[success][exited][0]"),
            "ExecStart=sh -c 'exit 3'" + stop: (3, "[exit-code][exited][3]"),
            "ExecStart=-sh -c 'exit 3'": (0, "[success][exited][3]"),
            "ExecStart=sh -c 'exit 75'\nSuccessExitStatus=TEMPFAIL": (0, "[success][exited][75]"),
            "ExecStart=sh -c 'kill -INT $$$$'": (130, "[signal][killed][INT]"),
            "ExecStart=sh -c 'kill $$$$'\nSuccessExitStatus=SIGTERM": (
                0,
                "[success][killed][TERM]",
            ),
            "ExecStartPre=sh -c 'exit 2'\nExecStart=echo" + stop: (2, "[exit-code][][]"),
            "ExecStart=true\nExecStartPost=false": (1, "[exit-code][exited][0]"),
            "ExecCondition=false\nExecStart=echo": (0, "[exec-condition][exited][1]"),
            "ExecCondition=sh -c 'exit 255'\nExecStart=echo": (255, "[exit-code][][]"),
            "ExecStart=true\nExecStopPost=false": (1, ""),
            "ExecStart=echo\n[Unit]\nConditionPathExists=/none\n[Service]": (0, ""),
        }
        self.check({f"{text}\n{REPORT}": expected for text, expected in cases.items()})

    def test_the_cleanup_runs_after_sigterm(self):
        def waits(trap):
            return f"sh -c '{trap} echo ready; while :; do sleep 0.1; done'"

        main, late = f"ExecStart={waits('')}", {"CARILLON_DEADLINE": "2001-02-03T04:05:06.789Z"}
        ignores, handles = waits('trap "" TERM;'), waits('trap "printf int; exit 0" INT;')
        # This cleanup sends SIGTERM to the script's group, as a timeout would, and has to survive it.
        disturbed = "ExecStopPost=sh -c 'kill -s TERM -- -$$SCRIPT; printf on'"
        named = ["sh", "-c", 'export SCRIPT=$$; exec "$@"', "sh"]
        cases = [
            (main, {}, "[signal][killed][TERM]"),
            (main, {"CARILLON_DEADLINE": "2999-01-01T00:00:00Z"}, "[signal][killed][TERM]"),
            (f"ExecStartPre={waits('')}\nExecStart=echo", late, "[timeout][][]"),
            (f"ExecStart={ignores}\nTimeoutStopSec=3", late, "[timeout][killed][KILL]"),
            (f"ExecStart={handles}\nKillSignal=SIGINT", late, "int[timeout][exited][0]"),
            (f"{main}\nType=simple\nExecStop=printf stop", late, "stop[timeout][killed][TERM]"),
            (f"{main}\n{disturbed}", late, "on[timeout][killed][TERM]"),
        ]
        jobs, _ = self.load([f"TimeoutStopSec=10\n{text}\n{REPORT}" for text, _, _ in cases])
        started = [
            (text, printed, self.start(job, shell, named, **variables))
            for job, (text, variables, printed) in zip(jobs, cases)
            for shell in SHELLS
        ]
        for _, _, process in started:
            self.assertEqual(process.stdout.readline(), "ready\n")
            os.killpg(process.pid, signal.SIGTERM)
        for text, printed, process in started:
            output, errors = process.communicate(timeout=120)
            self.assertEqual((process.returncode, output), (143, printed), f"{text}: {errors}")


class Conditions(ServiceCase):
    def test_conditions_skip_and_assertions_fail(self):
        cases = {
            "ConditionPathExists=!/usr": (0, "", "skipped: ConditionPathExists=!/usr"),
            "ConditionPathExists=|!/usr\nConditionPathIsDirectory=|/usr": (0, "ran"),
            "ConditionPathExists=|/none\nAssertPathExists=|/usr": (0, ""),
            "AssertPathIsMountPoint=FOLDER": (1, "", "AssertPathIsMountPoint="),
            "ConditionPathExists=/none\nAssertPathExists=/none": (0, ""),
            "ConditionPathExists=/none\n[Service]\nWorkingDirectory=/none": (0, ""),
        }
        self.check({f"ExecStart=printf ran\n[Unit]\n{text}": end for text, end in cases.items()})

    @unittest.skipIf(Path("/run/systemd/system").exists(), "it would ask this machine's systemd")
    def test_a_missing_dependency_fails_the_run(self):
        cases = {
            "Requisite=carillon-test-none.service": (1, "", "is not active"),
            "RequiresMountsFor=FOLDER/disk/a": (1, "", "disk is not mounted"),
            "RequiresMountsFor=FOLDER/other /proc/sys": (0, "ran"),
        }
        write(self.folder, {"fstab": f"none {self.folder}/disk tmpfs\nproc /proc proc\n"})
        self.check(
            {f"ExecStart=printf ran\n[Unit]\n{text}": end for text, end in cases.items()},
            LIBMOUNT_FSTAB=str(self.folder / "fstab"),
        )

    @unittest.skipUnless(shutil.which("systemd-analyze"), "needs systemd-analyze")
    def test_conditions_agree_with_systemd(self):
        files = {
            "a b/text": "a",
            "a b/empty": "",
            "a b/tool": "#!/bin/sh",
            "old/.a": "",
            "old/a~": "",
        }
        write(self.folder, files | {"old/lost+found/a": ""})
        (self.folder / "link").symlink_to("none")
        paths = [f"{self.folder}/{one}" for one in [*files, "a b", "old", "link"]] + ["/proc"]
        kinds = "PathExists PathIsDirectory PathIsSymbolicLink PathIsMountPoint PathIsReadWrite"
        kinds += " DirectoryNotEmpty FileNotEmpty FileIsExecutable"
        host = socket.gethostname()
        others = {
            "PathExistsGlob": [f"{self.folder}/a b/t*", f"{self.folder}/*/x*", "!/pro?"],
            "Host": [host.upper(), host[:1] + "*", "!" + host, host + "x"],
            "ACPower": ["true", "false", "!true"],
            "Virtualization": ["yes", "no", "vm", "!container", "kvm", "!docker"],
        }
        if os.geteuid() == 0:
            others["User"] = ["root", "!0", "daemon", "@system"]
        conditions = [f"Condition{kind}={path}" for kind in kinds.split() for path in paths]
        conditions += [f"Condition{kind}={one}" for kind in others for one in others[kind]]
        jobs, _ = self.load([f"ExecStart=printf ran\n[Unit]\n{one}" for one in conditions])
        for job, condition in zip(jobs, conditions):
            done = subprocess.run(["systemd-analyze", "condition", condition], capture_output=True)
            with self.subTest(condition):
                self.expect(job, 0, "" if done.returncode else "ran")

    def test_capabilities_are_those_of_the_first_process(self):
        mask = int(re.search(r"CapBnd:\t(\w+)", Path("/proc/1/status").read_text())[1], 16)
        self.check(
            {
                f"ExecStart=printf ran\n[Unit]\nConditionCapability={mark}CAP_{name}": (
                    0,
                    "ran" if mask >> number & 1 != len(mark) else "",
                )
                for name, number in [("SYS_ADMIN", 21), ("SYS_RESOURCE", 24)]
                for mark in ("", "!")
            }
        )

    @unittest.skipUnless(SYSTEMD.exists(), "needs systemd")
    def test_the_settings_of_systemd_are_classified(self):
        listed = subprocess.check_output([SYSTEMD, "--dump-configuration-items"], text=True)
        obsolete = r"BindTo|PropagateReload(To|From)|\w+Overridable|OnFailureIsolate"
        services = [
            f"ExecStart=true\n[{section}]\n{key}=1"
            for section, keys in re.findall(r"(?s)\[(Unit|Service)\]\n(.*?)\n\n", listed)
            for key in re.findall(r"(?m)^(\w+)=", keys)
            if not re.fullmatch(obsolete, key)
        ]
        self.assertGreater(len(services), 300)
        _, warnings = self.load(services)
        self.assertEqual(re.findall(r"\[(?:Unit|Service)\] \w+=", warnings), [])
        # A newer systemd has settings that the import refuses as unknown.
        if subprocess.check_output([SYSTEMD, "--version"]).startswith(b"systemd 252"):
            self.assertEqual(re.findall(r"(\w+)= in \S+ unknown setting", warnings), [])


@needs_root
class Users(ServiceCase):
    def test_only_privileged_commands_run_as_root(self):
        self.folder.chmod(0o755)
        write(self.folder, {"variables": "A=a"})
        (self.folder / "variables").chmod(0o600)
        ids = "sh -c 'echo $$(id -un) $$(id -Gn) $$USER $$A'"
        self.check(
            {
                f"User=daemon\nEnvironmentFile=FOLDER/variables\nExecStart=+{ids} ; !!{ids}": (
                    0,
                    "root root daemon a\ndaemon daemon daemon a\n",
                ),
                f"User=1\nGroup=bin\nSupplementaryGroups=sys\nExecStart={ids}": (
                    0,
                    "daemon bin sys daemon\n",
                ),
                "User=daemon\nPermissionsStartOnly=yes\nExecStartPre=id -un\nExecStart=id -un": (
                    0,
                    "root\ndaemon\n",
                ),
                "User=no-such-user\nExecStart=+echo": (1, "", "there is no user"),
            },
            before=["setpriv", "--clear-groups"],
        )

    def test_a_services_libraries_are_not_loaded_as_root(self):
        service = (
            "User=daemon\nGroup=bin\nEnvironment=LD_PRELOAD=/none.so\nExecStart=printenv LD_PRELOAD"
        )
        (job,), _ = self.load([service])
        output, errors = self.start(job, SHELLS[0]).communicate(timeout=120)
        self.assertEqual((output, errors.count("/none.so")), ("/none.so\n", 1), errors)

    def test_what_only_root_can_see_does_not_pass_for_absent(self):
        write(self.folder, {"private/a": "A=1"})
        (self.folder / "private").chmod(0o700)
        self.folder.chmod(0o755)
        (self.folder / "closed").touch(0o600)
        cases = {
            "EnvironmentFile=-FOLDER/private/a": (1, "", "has no access"),
            "EnvironmentFile=-FOLDER/closed": (78, "", "cannot read it"),
            "EnvironmentFile=-FOLDER/none": (0, "\n"),
            "[Unit]\nConditionPathExists=!FOLDER/private/a": (1, "", "has no access"),
            "[Unit]\nConditionDirectoryNotEmpty=FOLDER/private": (1, "", "has no access"),
        }
        self.check(
            {f"User=daemon\nExecStart=echo\n{text}": end for text, end in cases.items()},
            before=["setpriv", "--reuid=daemon", "--regid=daemon", "--clear-groups"],
        )

    def test_directories_are_created_for_the_user(self):
        if subprocess.run(["unshare", "--mount", "true"]).returncode:
            self.skipTest("needs a mount namespace")
        service = """User=daemon
            CacheDirectory=a/b c
            CacheDirectoryMode=0750
            RuntimeDirectory=d
            WorkingDirectory=/run/d
            ExecStart=stat -c '%%n %%U %%a' /var/cache/a /var/cache/a/b .
            ExecStart=printenv CACHE_DIRECTORY RUNTIME_DIRECTORY"""
        private = 'mount -nt tmpfs none /var/cache && mount -nt tmpfs none /run && "$@" && ls /run'
        printed = "/var/cache/a root 755\n/var/cache/a/b daemon 750\n. daemon 755\n"
        printed += "/var/cache/a/b:/var/cache/c\n/run/d\n"
        before = ["unshare", "--mount", "sh", "-c", "umask 022; " + private, "sh"]
        self.check({service: (0, printed)}, before=before)
