"""clusterctl as a new user meets it: pasted examples, familiar words, completion and --watch."""

import json
import os
import re
import subprocess
import unittest

from nodes import BIN, Cluster, eventually


class CommandLine(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, key=True))
        cls.cluster.start()
        cls.cluster.add_worker("w1", "--label", "host=db1")

    def ctl(self, line, *more, **options):
        return self.cluster.ctl(*line.split(), *more, **options)

    def test_examples_can_be_pasted_from_a_narrow_terminal(self):
        narrow = ["env", "COLUMNS=50", f"PATH={BIN}:{os.environ['PATH']}"]
        page = self.cluster.run(*narrow, "clusterctl", "--help").stdout
        examples = page.split("Examples:\n")[1].split("\n\n")[0]
        self.assertIn("\\\n", examples)
        self.cluster.run(*narrow, "bash", "-ec", examples)
        self.assertEqual(
            json.loads(self.ctl("describe job hello -o json"))["schedule"], "0 2 * * *"
        )
        self.assertIn("hello", self.ctl("job logs hello"))

    def test_failed_job_is_found_and_retried(self):
        self.ctl("job create broken --command false --on db1")
        self.ctl("job create idle --command true")
        self.ctl("run broken --wait", statuses=[1])
        eventually("the failure", lambda: self.ctl("jobs --health failing -o name") == "broken\n")
        self.ctl("retry broken --wait", statuses=[1])
        self.assertEqual(len(self.ctl("get executions --job broken -o name").split()), 2)
        self.assertEqual(len(self.ctl("execution list --job broken --failed -o name").split()), 2)

    def refusal(self, line):
        words = ["sh", "-c", '! "$@" 2>&1', "sh", f"{BIN}/clusterctl", *line.split()]
        return self.cluster.run(*words).stdout

    def test_renamed_job_keeps_its_runs_and_its_flow(self):
        self.ctl("job create before --command", "echo kept")
        self.ctl("job create outer --step before")
        self.ctl("run before --wait")
        self.ctl("job rename before after")
        self.assertIn("kept", self.ctl("logs after"))
        self.ctl("run outer --wait")
        self.assertEqual(len(self.ctl("execution list --job after -o name").split()), 2)
        self.assertEqual(self.ctl("execution list --job after --failed -o name"), "")
        self.ctl("job get before", statuses=[66])

    def test_kept_definition_follows_a_renamed_job_in_every_requeue(self):
        self.ctl("job create early --command false")
        self.ctl("job create chain --step early")
        self.ctl("run chain --wait", statuses=[1])
        self.ctl("job create spare --command true")
        self.ctl("job update chain --step spare")
        self.ctl("job rename early late")
        self.ctl("job create early --command true")
        for job in "late", "chain":
            self.addCleanup(self.ctl, "job delete --yes", job)
        for _ in range(2):
            self.ctl("retry chain --keep-definition --wait", statuses=[1])
        self.assertEqual(len(self.ctl("execution list --job late -o name").split()), 3)

    def test_recreated_secret_of_a_channel_is_open_to_jobs_only_on_request(self):
        self.ctl("secret set pager", stdin="https://pager.invalid/")
        self.ctl("notification setup --allow pager.invalid")
        self.ctl("notification channel create pager --url-secret pager")
        for flag, is_closed in ("", True), ("--jobs", False):
            self.ctl("secret delete pager --yes")
            self.ctl(f"secret set pager {flag}", stdin="https://pager.invalid/")
            secret = json.loads(self.ctl("secret get pager -o json"))
            self.assertEqual(secret.get("noJobs", False), is_closed)

    def test_lines_that_cannot_be_meant_are_refused(self):
        self.assertIn("512MiB", self.refusal("job create small --command true --memory 512"))
        self.assertIn("before --", self.refusal("run -- uptime --on db1"))

    def test_help_takes_a_subject(self):
        self.assertNotIn("--open-files", self.ctl("job create --help"))
        for line in "job create --help resources", "job update a -h all", "help job create memory":
            self.assertIn("--open-files", self.ctl(line))

    def test_event_is_traced_by_the_offset_that_publish_prints(self):
        offset = re.search(r"#\d+", self.ctl("event publish vm.created"))[0]
        for name in offset, offset[1:]:
            self.assertIn(f"event vm.created  {offset}", self.ctl("event trace", name))
        self.ctl("event trace #99999999", statuses=[66])

    def test_usage_error_has_two_lines(self):
        done = self.cluster.run(BIN / "clusterctl", "job", "list", "--colour", statuses=[64])
        self.assertRegex(done.stderr, r"\Aerror: unknown option '--colour'.*\nhint: .*\n\Z")

    def test_errors_use_the_words_of_the_command_line(self):
        self.ctl("job create finished --command true")
        self.ctl("run finished --wait")
        for line, expected in [
            ("job create y --command true --step a", "error: --step: "),
            (
                "notification channel create c --mail a@b.c --on failed",
                "--on has no effect without",
            ),
            ("job create y --command true --retries -1", "'-1'"),
            ("cancel finished", "has already finished with state COMPLETED"),
        ]:
            done = self.cluster.run(BIN / "clusterctl", *line.split(), statuses=[64, 65])
            self.assertIn(expected, done.stderr)

    def test_schedule_of_a_disabled_job_is_not_active(self):
        self.ctl("job create resting --command true --schedule @yearly")
        self.ctl("job disable resting")
        for line in "schedule list", "schedule get resting/default":
            self.assertIn("job disabled", self.ctl(line))

    def test_schedule_list_names_the_zone_of_its_times(self):
        self.ctl("job create zoned --command true --schedule @yearly --zone Europe/Berlin")
        for zone, expected in ("UTC0", "23:00(:00)? UTC"), ("JST-9", "08:00(:00)? JST"):
            words = "env", f"TZ={zone}", BIN / "clusterctl", "schedule", "list", "--job", "zoned"
            self.assertRegex(self.cluster.run(*words).stdout, f"Europe/Berlin .*{expected}")

    def test_bash_completes_retry_like_requeue(self):
        for words in "retry", "execution retry":
            script = (
                f"source <({BIN}/clusterctl completion bash); "
                f"COMP_WORDS=(clusterctl {words} --keep); COMP_CWORD={len(words.split()) + 1}; "
                '_clusterctl clusterctl --keep retry; echo "${COMPREPLY[@]}"'
            )
            self.assertIn("--keep-definition", self.cluster.run("bash", "-c", script).stdout)

    def test_completion_knows_the_cluster(self):
        self.ctl("job create known --command true")
        self.ctl("secret set db/password", stdin="correct horse")
        for command, argument, prefix, expected in [
            ("logs", "positional@0", "kn", "known"),
            ("job create", "--on", "d", "db1"),
            ("job create", "--secret", "d", "db/password"),
            ("job create", "--step", "a=kn", "a=known"),
            ("job create", "--zone", "Europe/Berl", "Europe/Berlin"),
        ]:
            request = f"---completion {command} -- {argument} 0 {len(prefix)} {prefix}"
            # Completion gives up after half a second, which a busy machine may exceed.
            eventually(request, lambda line=request, word=expected: word in self.ctl(line).split())

    def test_watch_prints_again_after_a_change(self):
        self.ctl("consumer create first")
        command = [BIN / "clusterctl", "consumers", "--watch", "-o", "name", "--timeout", "90s"]
        environment = self.cluster.client_environment()
        with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as watch:
            try:
                self.assertEqual(watch.stdout.readline(), "first\n")
                self.ctl("consumer create second")
                lines = [watch.stdout.readline() for _ in range(2)]
                self.assertEqual(lines, ["first\n", "second\n"])
            finally:
                watch.terminate()
        self.assertIn("paused until", self.ctl("consumer pause first --for 2h"))
        self.assertEqual(self.ctl("consumers -n 1 -o name"), "first\n")
