"use strict";
// Tests/InteropTests/library/test_node.py starts the cluster for this test.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Client, Jobs } = require("carillon");

test("an apply that deletes nothing does not say that it has deleted a job", async () => {
  const warnings = [];
  const client = new Client({ onWarning: (text) => warnings.push(text) });
  const [before, after] = [new Jobs("pruner"), new Jobs("pruner")];
  for (const [jobs, name] of [[before, "stays"], [before, "leaves"], [after, "stays"]]) jobs.job(name, () => {});
  await client.applyJobs(before);
  await client.enqueue("leaves");
  warnings.length = 0;
  await assert.rejects(client.applyJobs(after), ({ message }) => !/deleted job/.test(message));
  assert.deepEqual(warnings, []);
  await client.applyJobs(after, { dryRun: true, orphan: true });
  assert.match(warnings.join(), /^job 'leaves' has 1 waiting.*keep the job$/);
});
