"use strict";
// Tests/InteropTests/library/test_node.py starts the cluster for this test.
const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const { test } = require("node:test");
const { Client, Worker } = require("carillon");

test("the date of a scheduled time is that of its schedule's zone", async (t) => {
  const [client, runs] = [new Client(), new EventEmitter()];
  await client.applyJob("dated", { schedule: "30 0 1 3 *", timezone: "Europe/Berlin" });
  const worker = new Worker({ handlers: { dated: (context) => void runs.emit("run", context) } });
  const [first, running] = [once(runs, "run"), worker.run()];
  t.after(() => worker.stop(0).then(() => running));
  const range = { startTime: new Date("2025-02-28"), endTime: new Date("2025-03-02") };
  await client.call("BackfillSchedule", { schedule: "dated/default", range });
  const [{ due, dueDate }] = await first;
  assert.deepEqual([due.toISOString(), dueDate], ["2025-02-28T23:30:00.000Z", "2025-03-01"]);
});
