"""Programs that know nothing of teams work with a team's tokens."""

import sys

from company import Case
from nodes import ROOT

PYTHON = """
import os, carillon
jobs = carillon.Jobs("shop")
jobs.job("python-task", retry={"retries": 0})(lambda c: c.log(c.started_by, c.started_by_name))
with carillon.Client(token=os.environ["DEPLOYER"]) as client:
    for _ in range(2):
        [item] = client.apply_jobs(jobs)
print("applied:", item.Change.Name(item.change), flush=True)
worker = carillon.Worker(labels={"host": "app1"})
worker.include(jobs)
worker.run()
"""
NODE = """
const { Client, Worker } = require(process.env.PACKAGE);
async function main() {
  const client = new Client({ token: process.env.DEPLOYER });
  const first = await client.applyJob("node-task", { retries: 0 });
  const second = await client.applyJob("node-task", { retries: 0 });
  console.log("applied:", first.version === second.version ? "UNCHANGED" : "UPDATED");
  const handlers = { "node-task": (c) => c.log(c.startedBy, c.startedByName) };
  await new Worker({ handlers, labels: { host: "app1" } }).run();
}
main();
"""


class Libraries(Case):
    def test_a_program_applies_and_runs_its_jobs_beside_the_teams_own_worker(self):
        company = self.company
        folder = company.write({"shop.py": PYTHON, "shop.cjs": NODE})
        environment = company.client_environment() | {
            "CARILLON_TOKEN": company.grant("shop worker --team billing").token,
            "DEPLOYER": self.ann.token,
            "PYTHONPATH": str(ROOT / "proto/python"),
            "PACKAGE": str(ROOT / "proto/node"),
        }
        for job, *command in [
            ("python-task", sys.executable, folder / "shop.py"),
            ("node-task", "node", folder / "shop.cjs"),
        ]:
            with (
                self.subTest(job),
                company.spawn(job, *command, environment=environment) as program,
            ):
                program.wait_for("applied:", 60)
                self.assertIn("applied: UNCHANGED", program.output())
                self.assertNotIn("bundle", program.output())
                said = self.bob(f"run {job} --wait --timeout 60s")
                self.assertIn("user:company/bob bob@example.org", said)
                program.stop()
