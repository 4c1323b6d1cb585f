"""The roles runner and backup, as their users meet them in clusterctl."""

import json
import unittest

from nodes import BIN, Cluster, eventually

DENIED, MISSING = 77, 66
CHOOSE = "echo db=prod >>$CARILLON_OUTPUT"


class Roles(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(Cluster(1, key=True)).start()
        token = cls.cluster.directory / "worker.token"
        token.write_text(cls.grant("hosts", "worker"))
        token.chmod(0o600)
        flags = ["--label", "role=backup", "--worker-path", f"{BIN}:/usr/bin:/bin"]
        cls.cluster.add_worker("vault", "--token-file", token, *flags)
        cls.cluster.ctl("access", "enable")

    @classmethod
    def grant(cls, *arguments):
        return cls.cluster.ctl("access", "grant", *arguments, "-o", "name").strip()

    def ctl(self, *arguments, token="", status=0):
        done = self.cluster.run(BIN / "clusterctl", *arguments, token=token, statuses=[status])
        return done.stdout + done.stderr

    def test_the_audit_log_shows_which_step_was_treated_as_done_and_why(self):
        self.ctl("job", "create", "alarm", "--step", "check -- false", "--step", "b:check -- true")
        self.ctl("run", "alarm", "--wait", status=1)
        run = self.ctl("execution", "list", "--job", "alarm", "-o", "name").split()[-1]
        self.ctl("execution", "requeue", run, "--done", "check", "--note", "false alarm")
        audit = self.ctl("audit", "list", "--method", "RequeueExecutions", "-o", "json")
        event = json.loads(audit.splitlines()[0])
        self.assertEqual(event["note"], "false alarm")
        self.assertIn({"field": "done_steps", "after": '["check"]'}, event["changes"])

    def test_a_runner_runs_follows_and_cancels_without_seeing_the_command(self):
        command = 'echo "restarted $service" # hidden'
        self.ctl("job", "create", "restart", "--command", command, "--param", "service=web|db")
        self.ctl("job", "create", "restart-slowly", "--command", "sleep 300 # hidden")
        self.ctl("job", "create", "wipe", "--command", "true")
        foreign = self.cluster.ctl("run", "restart-slowly", "-o", "name").strip()
        token = self.grant("helpdesk", "runner", "--name", "restart*")
        for words, status, expected in [
            ("job list", 0, "restart-slowly"),
            ("job get restart", 0, "service"),
            ("job run restart service=db --dry-run", 0, "would be created"),
            ("job run restart service=db --wait", 0, "restarted db"),
            ("logs restart", 0, "restarted db"),
            ("execution get restart -o json", 0, "helpdesk"),
            ("run restart-slowly", 0, "execution"),
            ("execution list", 0, "restart-slowly"),
            ("execution cancel restart-slowly", 0, "execution"),
            ("access can-i execute restart", 0, "yes"),
            ("run restart-slowly --on host=db1", DENIED, "overriding"),
            ("run restart-slowly --delay 1h", DENIED, "overriding"),
            ('run restart-slowly --payload {"x":1}', DENIED, "does not declare the value 'x'"),
            ("job disable restart", DENIED, "may only run jobs named restart*"),
        ]:
            with self.subTest(words):
                output = self.ctl(*words.split(), token=token, status=status)
                self.assertIn(expected, output)
                self.assertNotRegex(output, f"hidden|wipe|{foreign}")
        self.ctl("run", "wipe", token=token, status=MISSING)
        self.ctl("execution", "cancel", foreign, token=token, status=MISSING)
        self.ctl("execution", "cancel", foreign)

    def test_a_runner_learns_that_the_logs_of_a_step_are_hidden(self):
        self.ctl("job", "create", "inner", "--command", "echo private")
        self.ctl("job", "create", "outer", "--step", "inner")
        token = self.grant("starter", "runner", "--name", "outer")
        self.ctl("run", "outer", "--wait", token=token)
        self.assertNotIn("hidden", self.ctl("execution", "logs", "outer"))
        self.assertIn("are hidden", self.ctl("execution", "logs", "outer", token=token))

    def test_an_approver_sees_the_values_of_the_run_that_an_item_gets(self):
        flags = "--param", "amount=1", "--param", "unit=EUR", "--approval", "admin"
        self.ctl("job", "create", "pay", "--command", "true", *flags)
        self.ctl("job", "create", "pay-all", "--step", "pay for-each=/payload/list")
        self.ctl("run", "pay-all", "--payload", '{"unit":"USD","list":[{"amount":"2"}]}')
        eventually("the request", lambda: "unit=EUR" in self.ctl("execution", "approvals"))
        shown = self.ctl("execution", "approvals")
        self.assertRegex(shown, r'items: {"amount":"2"}\n +values +unit=USD\n')

    def test_an_approver_sees_whole_items_and_the_outputs_that_they_get(self):
        flags = "--param", "db=staging", "--param", "table=", "--approval", "admin"
        self.ctl("job", "create", "trim", "--command", "true", *flags)
        steps = "--step", f"a -- {CHOOSE}", "--step", "trim:a for-each=/payload/list"
        self.ctl("job", "create", "trim-all", *steps)
        self.ctl("run", "trim-all", "--payload", json.dumps({"list": [{"table": "t" * 60}]}))
        eventually("the request", lambda: "of trim " in self.ctl("execution", "approvals"))
        shown = self.ctl("execution", "approvals")
        self.assertRegex(shown, 'items: {"table":"t{60}"}\n +values +db=prod\n')

    def test_an_output_sets_no_parameter_of_another_job(self):
        self.apply_module("web", command=CHOOSE, handler_name="probe")
        reset = "--command", 'echo "reset $db"', "--param", "db=staging"
        self.ctl("job", "create", "reset", *reset)
        self.ctl("job", "create", "reset-web", "--module", "web", *reset)
        for name, steps, status, expected in [
            ("foreign", ["reset:probe"], 1, "another job may not"),
            ("own", ["reset-web:probe"], 1, "another job may not"),
            ("given", ['reset:probe {"db":"test"}'], 0, "reset test"),
            ("passed", ["a:probe -- echo db=$db >>$CARILLON_OUTPUT", "reset:a"], 0, "reset prod"),
        ]:
            with self.subTest(name):
                self.ctl("job", "create", name, *(f"--step={s}" for s in ["probe", *steps]))
                self.assertIn(expected, self.ctl("run", name, "--wait", status=status))
        self.assertIn("can replace the defaults", self.ctl("run", "passed", "--dry-run"))

    def apply_module(self, name, handler_name="refund", **job):
        folder = self.cluster.directory / name
        folder.mkdir(exist_ok=True)
        jobs = {"handlers": [{"name": handler_name, "command": "true", **job}]}
        manifest = {"name": name, "capabilities": {"jobs": jobs}}
        (folder / "module.json").write_text(json.dumps(manifest))
        self.ctl("module", "apply", folder)

    def test_only_an_admin_enables_a_module_that_replaces_an_approval_rule(self):
        self.apply_module("lax")
        self.ctl("module", "disable", "lax")
        self.apply_module("strict", approval={"by": "admin"})
        self.ctl("job", "update", "refund", "--module", "lax")
        self.ctl("module", "disable", "strict")
        token = self.grant("deployer", "operator")
        self.assertIn("admin", self.ctl("module", "enable", "lax", token=token, status=DENIED))
        self.ctl("module", "enable", "lax")

    def last_backup(self):
        lines = self.cluster.ctl("doctor", "-o", "json", statuses=None).splitlines()
        found = [one for one in map(json.loads, lines) if one["check"] == "backup"]
        return next(one["finding"] for one in found if not one.get("node"))

    def test_the_backup_role_only_saves_backups_and_doctor_reports_them(self):
        self.assertIn("on the nodes", self.last_backup())
        token = self.grant("backups", "backup")
        for words in ("job", "list"), ("backup", "create"):
            self.ctl(*words, token=token, status=DENIED)
        self.ctl("backup", "save", "saved", token=token)
        self.ctl("backup", "inspect", "saved")
        eventually("the backup's record", lambda: "last backup was saved" in self.last_backup())
