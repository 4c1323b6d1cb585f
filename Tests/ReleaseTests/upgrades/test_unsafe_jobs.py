"""A job that release 0.6.0 stored with a warning stays usable, although no new job may be like it."""

import unittest

from old_cluster import OldCluster

# The flags of each job, and a part of the error for a new one.
JOBS = {
    "quartz": (["--schedule", "0 0 12 ? * 6"], "write 'FRI'"),
    "waveless": (["--target", "all", "--stop-after", "2"], "stop_after is unsafe"),
    "remote": (
        ["--target", "all", "--via", "ssh", "--with", "host=127.0.0.1"],
        "launcher is unsafe",
    ),
    "writable": (["--writable", "/srv"], "writable_paths has no effect"),
    "homeless": (["--step", "a -- ls $CARILLON_WORKSPACE"], "command is unsafe"),
}


class UnsafeJobs(unittest.TestCase):
    def test_a_stored_job_can_be_run_and_edited_but_not_created_again(self) -> None:
        cluster = self.enterContext(OldCluster("--workers", 0))
        cluster.start()

        def create(name: str, flags: list[str], status: int = 0) -> str:
            work = [] if "--step" in flags else ["--command", "true"]
            program = cluster.programs / "clusterctl"
            return cluster.run(
                program, "job", "create", name, *work, *flags, statuses=[status]
            ).stderr

        with cluster.step("before the upgrade"):
            for name, (flags, _) in JOBS.items():
                create(name, flags)
        cluster.upgrade()
        for name, (flags, error) in JOBS.items():
            with self.subTest(name):
                cluster.ctl("run", name)
                cluster.ctl("job", "update", name, "--description", "edited")
                exported = cluster.ctl("job", "export", name).replace("edited", "applied")
                cluster.ctl("job", "apply", "-f", "-", stdin=exported)
                cluster.ctl("job", "disable", name)
                self.assertEqual(cluster.objects("job", "get", name)[0]["description"], "applied")
                # The cluster accepts a cron expression for as long as any schedule has it.
                other = [flag.replace(" 12 ", " 13 ") for flag in flags]
                self.assertIn(error, create(f"new-{name}", other, status=65))
