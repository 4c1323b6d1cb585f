"""The module cluster/examples/nightly-etl, with real workers."""

from modules import write
from nodes import ROOT, eventually
from test_flows import FlowCase

EXAMPLE = ROOT / "cluster/examples/nightly-etl/module.yaml"
INBOX = {
    "inbox/2024-02-28/north.csv": "1,5\n",
    "inbox/2024-03-05/north.csv": "2,10\n3,20\n",
    "inbox/2024-03-05/south.csv": "4,7\n",
}


class NightlyETL(FlowCase):
    def finish(self, run):
        """Waits until the run has completed, and returns its tree."""
        end = self.ended(run)
        tree = self.ctl("execution", "flow", run).stdout
        self.assertEqual(end["state"], "COMPLETED", tree)
        return tree

    def test_steps_share_files_and_conditions_skip_empty_days_and_backfills(self):
        data = write(self.folder / "data", INBOX)
        # The schedule must not fire during the test, so it keeps only the leap days.
        text = EXAMPLE.read_text().replace("/srv/orders", str(data)).replace("* * *", "29 2 *")
        self.ctl("module", "apply", write(self.folder / "module", {"module.yaml": text}))
        for host in "etl1", "etl2":
            self.host(host)

        full = self.execute("nightly-etl", {"date": "2024-03-05"})
        tree = self.finish(full)
        self.assertEqual((data / "latest.csv").read_text(), "north,30\nsouth,7\n")
        self.assertRegex(tree, r"nightly-etl +COMPLETED .* on etl[12]")
        self.assertRegex(tree, r"extract +COMPLETED .* day=2024-03-05 files=2")
        self.assertIn("the run for 2024-03-05 is COMPLETED", self.ctl("logs", full).stdout)

        empty = self.execute("nightly-etl", {"date": "2024-03-06"})
        tree = self.finish(empty)
        self.assertRegex(tree, r"transform +SKIPPED .* its condition was not met")
        self.assertRegex(tree, r"load +SKIPPED .* the steps that it needs were skipped")
        self.assertNotIn("requeue", tree)

        def new_runs():
            runs = self.json("execution", "list", "--job", "nightly-etl", "--no-parts")
            return {run["id"] for run in runs} - {full, empty}

        days = "--from", "2024-02-29", "--until", "2024-03-01"
        self.ctl("schedule", "backfill", "nightly-etl/default", *days, "--yes")
        [backfill] = eventually("the run of the backfill", new_runs)
        self.assertRegex(self.finish(backfill), r"publish +SKIPPED")
        self.assertEqual((data / "totals/2024-02-28.csv").read_text(), "north,5\n")
        self.assertEqual((data / "latest.csv").resolve().name, "2024-03-05.csv")
        table = self.ctl("execution", "list", "--job", "nightly-etl").stdout
        self.assertEqual(table.count("COMPLETED"), 3, table)
