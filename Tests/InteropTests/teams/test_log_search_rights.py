"""A log search finds only what its caller could read with `clusterctl logs`."""

from company import MISSING, Case


class LogSearchRights(Case):
    def test_a_team_cannot_search_another_teams_logs(self):
        self.ann("job create ledger --command 'echo balance 7'")
        self.ann.ended(run := self.ann.start("ledger"))
        for scope in run, "ledger --all-runs":
            self.assertIn("balance 7", self.bob(f"logs {scope} --search balance"))
            self.wes(f"logs {scope} --search balance", status=MISSING)

    def test_hidden_steps_and_other_callers_runs_stay_hidden(self):
        self.admin("job create inner --command 'echo said inside'")
        self.admin("job create outer --step inner --step 'own -- echo said outside'")
        viewer = self.company.grant("outer-viewer viewer --name outer")
        runner = self.company.grant("outer-runner runner --name outer --name inner")
        runs = [person.start("outer") for person in (runner, self.admin)]
        for run in runs:
            self.admin.ended(run)

        def found(person):
            matches = person.records("logs outer --all-runs --search said")
            return {(match["run"], match["line"]["text"]) for match in matches}

        both = "said inside", "said outside"
        self.assertEqual(found(self.admin), {(run, text) for run in runs for text in both})
        self.assertEqual(found(viewer), {(run, "said outside") for run in runs})
        self.assertEqual(found(runner), {(runs[0], text) for text in both})
        runner(f"logs {runs[1]} --search said", status=MISSING)
