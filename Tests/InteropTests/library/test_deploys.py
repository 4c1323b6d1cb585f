"""What a deploy from either library keeps of an operator's changes, and what it does to waiting work."""

import shlex

from both_libraries import BothCase, Refused, for_both
from nodes import BIN

import carillon
from carillon import api

YEARLY = {"cron": "@yearly", "payload": [1]}


class DeployCase(BothCase):
    def ctl(self, line):
        done = self.cluster.run(BIN / "clusterctl", *shlex.split(line))
        return done.stdout + done.stderr

    def interfere(self, library, *edits):
        """Makes each edit, which is a list of commands, just before one of the library's next writes."""
        endpoint = "--endpoint", self.cluster.endpoints
        program = str(BIN / "clusterctl")
        library.interfere([[[program, *one.split(), *endpoint] for one in edit] for edit in edits])


class Sets(DeployCase):
    @for_both
    def test_additions_stay(self, library, name):
        gone = f"{name}-gone"
        schedules = {"a": YEARLY, "b": YEARLY, "c": {"every": "1y"}}
        first = {"schedules": schedules, "schedule": "@yearly", "timezone": "Asia/Tokyo"}
        old = {name: {"retries": 9, "max_overrun": "1m", **first}, gone: {}}
        self.assertEqual(library.apply_jobs(name, old, {}), {name: "CREATED", gone: "CREATED"})
        found = self.schedules(name)
        self.assertEqual({one.zone for one in found.values()}, {"Asia/Tokyo"})
        self.assertEqual((found["a"].payload, found["a"].content_type), (b"[1]", ""))
        self.assertNotIn("next deploy", self.ctl(f"job update {name} --concurrency 2"))
        self.ctl(f"job update {name} --config '{{\"n\": 1.0}}'")
        self.ctl(f"job disable {name}")
        exact = "--start 2040-01-01T00:00:00.000001Z --payload '{\"n\": 1.0}'"
        self.ctl(f"schedule create extra --job {name} --cron @yearly {exact}")
        self.ctl(f"schedule update {name}/a --jitter 1m")
        self.ctl(f"schedule pause {name}/a")
        self.assertEqual(library.apply_jobs(name, old, {}), {name: "UNCHANGED", gone: "UNCHANGED"})
        self.assertIn("next deploy restores", self.ctl(f"job update {name} --retries 1"))
        self.assertIn("next deploy restores", self.ctl(f"schedule update {name}/c --cron @daily"))
        new = {name: {"schedules": {"a": {"cron": "@monthly"}, "c": {"every": "2y"}}}}
        preview = {"dry_run": True, "prune": False}
        self.assertEqual(library.apply_jobs(name, new, preview), {name: "UPDATED"})
        self.assertIn("b", self.schedules(name))
        self.assertEqual(library.apply_jobs(name, new, {}), {name: "UPDATED", gone: "DELETED"})
        job, found = self.job(name), self.schedules(name)
        self.assertEqual((job.retry.retries, job.concurrency.limit, job.enabled), (3, 2, False))
        self.assertFalse(job.timeouts.HasField("max_overrun"))
        self.assertEqual((found.keys(), found["c"].interval.every), ({"a", "c", "extra"}, 2))
        a = found["a"]
        self.assertEqual(
            (a.cron, a.payload, a.zone, a.jitter.seconds), ("@monthly", b"", "UTC", 60)
        )
        self.assertTrue(a.HasField("pause"))

    def test_either_library_can_continue_the_others_set(self):
        options = {"timeout": "1h", "labels": {"a": "b"}, "schedules": {"a": YEARLY}, "on": "a"}
        python, node = self.libraries()
        for library, change in (python, "CREATED"), (node, "UNCHANGED"):
            self.assertEqual(library.apply_jobs("mixed", {"mixed": options}, {}), {"mixed": change})
        python.apply_jobs("mixed", {"mixed": {}}, {})
        self.assertEqual((self.job("mixed").placement.required, self.schedules("mixed")), ("", {}))

    @for_both
    def test_naming_the_only_edition_changes_nothing(self, library, name):
        library.apply_jobs(name, {name: {}}, {})
        for own, shared in ({}, {"edition": 2027}), ({"edition": 2027}, {}), ({}, {}):
            self.assertEqual(library.apply_jobs(name, {name: own}, shared), {name: "UNCHANGED"})

    @for_both
    def test_a_removed_option_is_rejected_with_its_replacement(self, library, name):
        step = {"name": "a", "job": name, "retry_scope": "commands"}
        for is_fake in False, True:
            if is_fake:
                library.fake(name, {name: {}})
            for options, advice in [
                ({"edition": "none"}, "use 2027, or omit"),
                ({"edition": 0}, "use 2027, or omit"),
                ({"edition": 2028}, "use 2027, or omit"),
                ({"repeat_on_change": False}, "on the steps"),
                ({"inherit_values": False}, "a step's `inputs`"),
                ({"strict_outputs": True}, "a step's `inputs`"),
                ({"cleanup_scope": "needs"}, "undoes: none"),
                ({"interruption_uses_retry": True}, "onLost: fail"),
                ({"exact_integers": False}, r"Number\(\)"),
                ({"steps": [step]}, r"steps.*retry_?[sS]cope.*the sub-flow's own steps"),
            ]:
                self.assertRaisesRegex(Refused, advice, library.apply_job, name, options)
        self.assertRaises(carillon.NotFound, self.job, name)

    @for_both
    def test_options_that_change_a_default_leave_with_the_code(self, library, name):
        step = {"name": "a", "command": "x"}
        for replace in False, True:
            own = {"steps": [step | {"spread": True}], "stop_on_error": False}
            library.apply_job(name, own)
            job = self.job(name)
            self.assertTrue(job.HasField("stop_on_error") and job.steps[0].spread)
            library.apply_job(name, {"steps": [step], "replace": replace})
            job = self.job(name)
            self.assertFalse(job.HasField("stop_on_error") or job.steps[0].HasField("spread"))

    @for_both
    def test_approvers_leave_with_the_code(self, library, name):
        library.apply_job(name, {"approval": {"by": "admin", "approvers": ["ada"]}})
        library.apply_job(name, {"approval": "admin"})
        self.assertEqual(self.job(name).approval, api.Approval(by="ADMIN"))

    @for_both
    def test_a_set_takes_over_the_schedule_of_apply_job(self, library, name):
        library.apply_job(name, {"schedule": "@yearly"})
        library.apply_jobs(name, {name: {"schedules": {"new": YEARLY}}}, {})
        self.assertEqual(list(self.schedules(name)), ["new"])

    @for_both
    def test_a_concurrent_edit_is_kept(self, library, owner):
        for name, apply in {
            owner: lambda **fields: library.apply_job(owner, fields),
            f"{owner}-set": lambda **fields: library.apply_jobs(
                owner, {f"{owner}-set": fields}, {}
            ),
        }.items():
            apply(retries=1, schedule="@yearly")
            library.warnings()
            limit = f"job update {name} --concurrency "
            self.interfere(
                library, [limit + "2", f"schedule create extra --job {name} --cron @yearly"]
            )
            apply(retries=2, schedule="@monthly")
            self.assertEqual(library.warnings(), [])
            job = self.job(name)
            self.assertEqual((job.retry, job.concurrency.limit), (api.RetryPolicy(retries=2), 2))
            crons = {key: one.cron for key, one in self.schedules(name).items()}
            self.assertEqual(crons, {"default": "@monthly", "extra": "@yearly"})
            self.interfere(library, [limit + "3"], [limit + "4"])
            apply(retries=3)
            job = self.job(name)
            self.assertEqual((job.retry.retries, job.concurrency.limit), (3, 4))

    @for_both
    def test_a_job_that_appears_during_an_apply_keeps_its_options(self, library, name):
        self.interfere(library, [f"job create {name} --handler {name} --concurrency 2"])
        library.apply_job(name, {"retries": 1})
        job = self.job(name)
        self.assertEqual((job.retry.retries, job.concurrency.limit), (1, 2))

    @for_both
    def test_a_mistake_changes_nothing(self, library, name):
        for text, options in [
            ("schedule wrong/default: ", {"schedule": "often"}),
            ("job wrong: priority", {"priority": 77}),
            ("unknown option 'corn'.*cron", {"schedules": {"a": {"corn": "@daily"}}}),
            ("unknown option 'every'.*@every 5m", {"every": 300}),
            ("must map names", {"schedules": ["@daily"]}),
            ("cannot have a command", {"command": "true"}),
        ]:
            with self.assertRaisesRegex(Refused, text):
                library.apply_jobs(name, {name: {}, "wrong": options}, {})
        self.assertRaises(carillon.NotFound, self.job, name)
        self.assertRaisesRegex(Refused, "declares no jobs", library.apply_jobs, name, {}, {})


class WaitingWork(DeployCase):
    @for_both
    def test_it_follows_a_rename_and_new_options(self, library, name):
        library.apply_jobs(name, {f"{name}-old": {"config": {"n": 1}, "timeout": "1s"}}, {})
        waiting = self.client.enqueue(f"{name}-old", 7)
        self.ctl(f"job rename {name}-old {name}")
        new = {name: {"config": {"n": 2}, "timeout": "1h"}}
        self.assertEqual(library.apply_jobs(name, new, {}), {name: "UPDATED"})
        self.assertEqual(library.work(name, {}), [[7, {"n": 2}]])
        ended = self.client.execution(waiting)
        self.assertEqual(
            (ended.state, ended.job_version), (ended.COMPLETED, self.job(name).version)
        )

    def test_a_follow_up_follows_a_rename(self):
        for name in "pay", "mail":
            self.client.apply_job(name)
        self.ctl("job rename mail send-mail")
        paid = self.client.enqueue("pay")
        worker = carillon.Worker(self.cluster.addresses)
        worker.handler("pay")(lambda context: context.enqueue("mail", 7))
        worker.run(burst=True)
        self.assertEqual(self.client.execution(paid).state, api.Execution.COMPLETED)
        self.assertEqual(len(self.ctl("execution list --job send-mail -o name").split()), 1)

    @for_both
    def test_a_prune_with_orphan_warns(self, library, name):
        gone = f"{name}-gone"
        library.apply_jobs(name, {name: {}, gone: {}}, {})
        self.client.enqueue_many(gone, [1, 2])
        self.assertEqual(library.apply_jobs(name, {name: {}}, {"orphan": True})[gone], "DELETED")
        self.assertIn(f"'{gone}' has 2 waiting executions", "".join(library.warnings()))
        # Rolling the deploy back restores the job with its work.
        self.assertEqual(library.apply_jobs(name, {name: {}, gone: {}}, {})[gone], "CREATED")
        self.assertCountEqual(library.work(gone, {}), [[1, {}], [2, {}]])

    @for_both
    def test_a_prune_needs_orphan(self, library, name):
        gone = f"{name}-gone"
        library.apply_jobs(name, {name: {}, gone: {}}, {})
        self.addCleanup(self.client.cancel, self.client.enqueue(gone))
        new = {name: {"retries": 7}}
        for options in {}, {"dry_run": True}:
            with self.assertRaisesRegex(
                Refused, f"'{gone}' has 1 .*job rename.*pass orphan"
            ) as caught:
                library.apply_jobs(name, new, options)
            self.assertEqual(caught.exception.reason, "JOB_HAS_LIVE_EXECUTIONS")
        self.assertEqual(self.job(name).retry.retries, 3)
        changes = library.apply_jobs(name, new, {"orphan": True})
        self.assertEqual(changes, {name: "UPDATED", gone: "DELETED"})
        self.assertIn("has 1 waiting execution", "".join(library.warnings()))


class Consumers(DeployCase):
    def consumer(self, name):
        request = api.GetConsumerRequest(consumer=name)
        return self.client.call(api.ConsumerService.GetConsumer, request)

    @for_both
    def test_only_what_code_had_set_is_reset(self, library, name):
        options = {"max_in_flight": 5, "backoff": {"delay": "10m"}, "labels": {"a": "b"}}
        options |= {"filter": "key = a", "start_offset": 1}
        for _ in range(2):
            self.assertEqual(library.apply_consumer(name, "a.*", options), {"a": "b"})
        self.assertEqual(self.consumer(name).version, 1)
        self.ctl(f"consumer update {name} --mode strict --max-deliveries 50 --source s")
        self.ctl(f"consumer pause {name}")
        version = self.consumer(name).version
        library.apply_consumer(name, "a.*", options)
        self.assertEqual(self.consumer(name).version, version)
        self.assertEqual(library.apply_consumer(name, ["b.*"], {"max_deliveries": 7}), {})
        found = self.consumer(name)
        self.assertEqual(found.filter, api.EventFilter(names=["b.*"], source="s"))
        self.assertEqual(
            (found.mode, found.max_deliveries, found.max_in_flight), (found.STRICT, 7, 1000)
        )
        self.assertEqual((found.backoff.delay.seconds, found.backoff.max_delay.seconds), (1, 300))
        self.assertEqual((found.HasField("pause"), library.warnings()), (True, []))
        library.apply_consumer(name, [], {"replace": True})
        found = self.consumer(name)
        self.assertEqual((found.mode, found.filter), (found.KEYED, api.EventFilter()))

    @for_both
    def test_a_consumer_without_a_record_keeps_its_settings(self, library, name):
        for suffix, settings, kept in [
            ("-plain", {}, None),
            ("-edited", {"mode": "STRICT", "max_deliveries": 50}, "(max_deliveries, mode)"),
        ]:
            old = api.Consumer(
                name=name + suffix, filter={"names": ["a"]}, max_in_flight=5, **settings
            )
            request = api.CreateConsumerRequest(consumer=old)
            before = self.client.call(api.ConsumerService.CreateConsumer, request)
            for _ in range(2):
                library.apply_consumer(old.name, "a", {"max_in_flight": 5})
            self.assertEqual([kept in one for one in library.warnings()], [True] if kept else [])
            found = self.consumer(old.name)
            self.assertEqual(
                (found.mode, found.max_deliveries), (before.mode, before.max_deliveries)
            )
            self.assertEqual(found.version, 2, "only the record is new")

    @for_both
    def test_concurrent_changes_are_kept(self, library, name):
        library.apply_consumer(name, "a", {})
        update = f"consumer update {name}"
        self.interfere(library, [f"{update} --mode strict"], [f"{update} --max-deliveries 50"])
        library.apply_consumer(name, "a", {"max_in_flight": 5})
        found = self.consumer(name)
        self.assertEqual(
            (found.mode, found.max_deliveries, found.max_in_flight), (found.STRICT, 50, 5)
        )
        self.interfere(library, [f"consumer delete {name} --yes"])
        library.apply_consumer(name, "b", {})
        self.assertEqual(
            (self.consumer(name).version, self.consumer(name).filter.names), (1, ["b"])
        )

    @for_both
    def test_the_job_of_a_consumer_is_an_option(self, library, name):
        for job in name, f"{name}-next":
            library.apply_job(job, {})
            library.apply_consumer(name, "a", {"job": job})
            self.assertEqual(
                (self.consumer(name).job, self.consumer(name).max_deliveries), (job, 1)
            )
        self.assertRaisesRegex(Refused, "job", library.apply_consumer, name, "a", {})
