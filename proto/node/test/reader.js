"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Reader } = require("../lib/consume/reader");

test("an event that arrives again is answered by the handler that is still running", async () => {
  const [started, reports] = [[], []];
  const deliveries = [[7, "1"], [7, "2"], [8, "3"]].map(([offset, token]) => ({ event: { offset }, token }));
  async function call(method, { marks }) {
    if (method !== "Fetch") return reports.push([method, ...marks]);
    if (deliveries.length === 1) reader.stop(30);
    return { deliveries: [deliveries.shift()] };
  }
  const link = { caller: { call }, port: { postMessage: ({ event }) => started.push(event.offset) } };
  const reader = new Reader(link, "audit", { concurrency: 2, maxTime: 60 });
  await reader.run();
  reader.finished(7);
  assert.deepEqual(started, [7]);
  assert.deepEqual(reports, [
    ["ReleaseDeliveries", { offset: 8, token: "3" }],
    ["Acknowledge", { offset: 7, token: "2" }],
  ]);
});
