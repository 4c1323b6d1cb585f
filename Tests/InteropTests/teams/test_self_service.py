"""What a team does without an admin: its jobs, secrets, queue, approvals and files in git."""

import json
import re
import shutil

from company import DENIED, FAILED, INVALID, MISSING, Case
from nodes import ROOT


def job_file(*names, **fields):
    return json.dumps([{"name": name, "command": "true", **fields} for name in names])


class OwnRecords(Case):
    def test_a_team_manages_its_own_records_and_no_others(self):
        self.wes("secret set web/key", stdin="open-sesame")
        self.wes("pool create web.db --units 2")
        self.wes(
            "job create size --secret web/key=KEY --pool web.db --command 'echo ${#KEY} bytes'"
        )
        self.assertIn("11 bytes", self.wes("run size --wait"))
        self.assertEqual(self.wes.get("secret get web/key")["modules"], ["web"])
        self.assertNotIn("web/key", self.ann("secret list"))
        for line, others_status in [
            ("secret set web/key", DENIED),
            ("queue pause web", DENIED),
            ("queue resume web", DENIED),
            ("event publish web.deployed", DENIED),
            ("job delete size --yes", MISSING),
            ("pool delete web.db --yes", MISSING),
            ("secret delete web/key --yes", MISSING),
        ]:
            with self.subTest(line):
                self.ann(line, stdin="another value", status=others_status)
                self.wes(line, stdin="another value")
        for line in (
            "secret set smtp-key",
            "secret set web/open --module billing",
            "host drain web1",
        ):
            self.wes(line, stdin="another value", status=DENIED)

    def test_a_job_with_parameters_gets_the_teams_module(self):
        self.wes("job create greet --param name=world --command 'echo hello $name'")
        self.assertIn("hello you", self.wes("run greet name=you --wait"))
        self.wes("job apply -f -", stdin=job_file("wave", payloadSchema={"type": "object"}))

    def test_a_prune_deletes_only_the_teams_own_jobs(self):
        apply = "job apply -f - --owner app --prune --yes"
        self.ann(apply, stdin=job_file("billing-app"))
        self.wes(apply, stdin=job_file("web-old", "web-app"))
        self.wes(apply, stdin=job_file("web-app"))
        left = self.admin.names("job list --filter 'owner = app'")
        self.assertCountEqual(left, ["billing-app", "web-app"])

    def test_an_empty_placement_or_approval_is_rejected(self):
        for key, rest in ("required", "placement:\n  required:\n"), ("approval", "approval:\n"):
            file = f"name: vacuum\ncommand: 'true'\n{rest}"
            self.assertIn(key, self.wes("job apply -f -", stdin=file, status=INVALID))

    def test_a_job_learns_who_started_it(self):
        command = 'echo "by ${CARILLON_STARTED_BY-nobody} as ${CARILLON_STARTED_BY_NAME-nobody}."'
        files = {
            "who.py": "def run(c): print(f'by {c.started_by} as {c.started_by_name}.')",
            "who.mjs": "export const run = (c) => c.log(`by ${c.startedBy} as ${c.startedByName}.`)",
        }
        jobs = [{"name": name.replace(".", "-"), "handler": f"{name}#run"} for name in files]
        listener = {"name": "who-listens", "event": "billing.asked", "command": command}
        jobs.append({"name": "who", "command": command})
        jobs.append({"name": "who-in-a-step", "steps": [{"name": "who"}]})
        self.ann.deploy("billing.who", jobs, [listener], files)
        for job in jobs:
            said = self.bob(f"run {job['name']} --wait")
            self.assertIn("by user:company/bob as bob@example.org.", said)
        self.assertIn("by admin as admin.", self.admin("run who --wait"))
        self.ann("event publish billing.asked")
        self.ann.ended("who-listens")
        self.assertIn("by nobody as nobody.", self.ann("logs who-listens"))


class Approvals(Case):
    def test_only_the_teams_approvers_approve(self):
        self.ann("job create pay --command true --approval operator")
        run = self.ann.start("pay")
        self.assertIn("approver", self.bob(f"execution approve {run}", status=INVALID))
        self.lea(f"execution approve {run}")
        self.assertEqual(self.ann.ended(run)["state"], "COMPLETED")
        self.ann("job delete pay --yes", status=DENIED)

    def test_revoking_the_last_approver_does_not_let_the_operators_approve(self):
        ops, lead = self.company.person("ops"), "lead"
        self.admin(f"team create audit --operators ops --approvers {lead}")
        ops("job create close --command true --approval operator")
        run = ops.start("close")
        self.admin(f"access revoke {lead}")
        self.assertIn("only admins", self.admin("team get audit"))
        ops(f"execution approve {run}", status=INVALID)
        for flag in "--approvers", "--remove-approvers":
            self.admin(f"team update audit {flag} {lead}")
        ops(f"execution approve {run}")

    def test_a_teams_role_does_not_pretend_to_replace_a_wider_one(self):
        self.admin("access grant zoe operator")
        self.assertIn("is now also", self.admin("access grant zoe operator --team web"))

    def test_a_rule_names_its_approvers_and_excludes_the_last_editor(self):
        self.admin("team update web --operators kim --operators max")
        kim, other = self.company.person("kim"), self.company.person("max")
        rule = {"by": "operator", "approvers": ["wes", "kim"], "notEditor": True}
        self.wes("job apply -f -", stdin=job_file("release", approval=rule))
        for editor, approver, command in (self.wes, kim, "date"), (kim, self.wes, "id"):
            editor("job update release --command", command)
            run = other.start("release")
            for person in other, editor:
                person(f"execution approve {run}", status=INVALID)
            approver(f"execution approve {run}")
            self.assertEqual(other.ended(run)["state"], "COMPLETED")
        for flags in "--no-approvers", "--approver max":
            other(f"job update release {flags}", status=DENIED)


class Sync(Case):
    """The teams red and blue have their own directories."""

    syncer = None

    def setUp(self):
        super().setUp()
        if not Sync.syncer:
            Sync.syncer = self.company.grant("git-sync syncer --owner git")
            Sync.viewer = self.company.grant("pull-requests viewer")
            for team in "red", "blue":
                self.admin(f"team create {team} --operators {team}-dev")
            Sync.red, Sync.blue = map(self.company.person, ("red-dev", "blue-dev"))
        self.files = {"red/jobs.yaml": job_file("r1", "r2"), "blue/jobs.yaml": job_file("b1")}
        self.sync()

    def sync(self, changes=None, flags="", by=None, status=0):
        folder = self.company.write(self.files | (changes or {}))
        return (by or self.syncer)(f"team sync {folder} {flags}", status=status)

    def test_a_second_sync_changes_nothing(self):
        before = self.red.records("job list")
        self.assertEqual({(one["module"], one["queue"]) for one in before}, {("red", "red")})
        self.assertIn("unchanged", self.sync(flags="--commit abc123"))
        versions = [one["version"] for one in self.red.records("job list")]
        self.assertEqual(versions, [one["version"] for one in before])
        self.assertEqual(self.red.get("team get red")["lastSync"]["commit"], "abc123")

    def test_a_broken_file_stops_only_its_team_which_reads_the_error(self):
        broken = {"blue/jobs.yaml": "name: b1\ncommand: date\nschedule: */5 * * * *"}
        self.sync(broken | {"red/jobs.yaml": job_file("r1", "r3")}, status=INVALID)
        self.assertCountEqual(self.red.names("job list"), ["r1", "r3"])
        self.assertIn("jobs.yaml, line 3", self.blue("team get blue"))
        self.assertIn("jobs.yaml, line 3", self.blue("status"))
        self.assertNotIn("jobs.yaml", self.red("status") + self.red("team get red"))
        self.sync()
        self.assertNotIn("jobs.yaml", self.blue("status") + self.blue("team get blue"))

    def test_a_viewers_dry_run_fails_whenever_the_sync_does(self):
        self.wes("job create taken --command true")
        step = json.dumps({"name": "r3", "steps": [{"name": "b1"}]})
        for what, path, text, status in [
            ("a new job", "red/new.yaml", job_file("r3", payloadSchema={"type": "object"}), 0),
            ("a name that is taken", "red/new.yaml", job_file("taken"), DENIED),
            ("another team's job", "red/new.yaml", job_file("b1"), DENIED),
            ("another team's module", "red/new.yaml", job_file("r4", module="blue"), DENIED),
            ("another team's queue", "red/new.yaml", job_file("r4", queue="blue"), DENIED),
            ("another team's host", "red/new.yaml", job_file("r4", on="db1"), DENIED),
            ("another team's step", "red/new.yaml", step, DENIED),
            ("a directory without a team", "green/new.yaml", job_file("g1"), MISSING),
        ]:
            with self.subTest(what):
                before = self.admin.names("job list")
                self.sync({path: text}, "--dry-run", self.viewer, status)
                self.assertEqual(self.admin.names("job list"), before)
                self.sync({path: text}, status=status)

    def test_a_missing_directory_prunes_nothing(self):
        del self.files["blue/jobs.yaml"]
        self.assertIn("blue", self.sync(status=MISSING))
        self.assertEqual(self.blue.names("job list"), ["b1"])

    def test_a_teams_job_cannot_join_another_synced_set(self):
        for owner in "git", "team/blue":
            self.red(f"job apply -f - --owner {owner}", stdin=job_file("cache"), status=DENIED)

    def test_a_stop_that_a_sync_undoes_warns_twice(self):
        self.files["blue/jobs.yaml"] = job_file("b1", enabled=True)
        self.assertRegex(self.blue("job disable b1"), "warning: .*sync")
        self.assertRegex(self.sync(), "warning: .*blue-dev")

    def test_the_git_sync_module_syncs_each_team(self):
        company, admin = self.company, self.admin
        files = {"jobs/own.yaml": job_file("platform"), "teams/blue/jobs.yaml": "name: [b1"}
        repository = company.write(files | {"teams/red/jobs.yaml": job_file("r1", "r2", "r5")})
        commit = "git add -A; git -c user.name=test -c user.email=test@example.org commit -m change"
        company.run("sh", "-ec", f"cd {repository}; git init -b main; {commit}")
        module = shutil.copytree(ROOT / "cluster/examples/git-sync", company.directory / "git-sync")
        text = (module / "module.yaml").read_text()
        for old, new in [
            ("https://git.example.org/ops/jobs.git", f"file://{repository}"),
            ("127.0.0.1:7600", company.endpoints),
            ("*/5 * * * *", "@every 1000h"),
            ("role=git-sync", "host=db1"),
        ]:
            self.assertIn(old, text)
            text = text.replace(old, new)
        text = re.sub(r"(# *)?SYNC_TEAMS_DIRECTORY:.*", "", text)
        text = re.sub(r"( +)SYNC_BRANCH", r"\1SYNC_TEAMS_DIRECTORY: teams\n\g<0>", text)
        (module / "module.yaml").write_text(text)
        admin("secret set git-sync/token --module git-sync", stdin=self.syncer.token)
        admin("secret set git-sync/hook --module git-sync --no-jobs", stdin="open-sesame")
        admin("module apply", module)

        admin("run git-sync --wait", status=FAILED)
        self.assertIn("r5", self.red.names("job list"))
        self.assertEqual(admin.names("job list --filter 'owner = git'"), ["platform"])
        self.assertIn("blue/jobs.yaml", self.blue("team get blue"))
        company.write({"teams/blue/jobs.yaml": job_file("b1", "b2")}, repository)
        head = company.run("sh", "-ec", f"cd {repository}; {commit} -q; git rev-parse HEAD").stdout
        admin("run git-sync --wait")
        self.assertIn("b2", self.blue.names("job list"))
        self.assertEqual(self.blue.get("team get blue")["lastSync"]["commit"], head.strip())
