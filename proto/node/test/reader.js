"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { take } = require("../lib/claim");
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
  reader.finished(7, "audit 7 1");
  assert.deepEqual(started, [7]);
  assert.deepEqual(reports, [
    ["ReleaseDeliveries", { offset: 8, token: "3" }],
    ["Acknowledge", { offset: 7, token: "2" }],
  ]);
});

/** Runs a reader in virtual time. Every delivery is of the same event. */
function fixture(context, concurrency) {
  let [time, tick, respond] = [0];
  context.mock.method(performance, "now", () => time * 1000);
  context.mock.method(globalThis, "setInterval", (callback) => ((tick = callback), { unref() {} }));
  const [started, reports] = [[], []];
  async function call(method, { marks }) {
    if (method === "Fetch") return new Promise((resolve) => (respond = resolve));
    return reports.push(`${method} ${marks[0].token}`);
  }
  const postMessage = (message) => message.kind === "start" && take(message.claim) && started.push(message);
  const link = { caller: { call, warn() {} }, port: { postMessage } };
  const reader = new Reader(link, "audit", { concurrency, maxTime: 60 });
  void reader.run();
  return {
    reports,
    counts: () => started.map((one) => one.count),
    finish: (index, rejection) => reader.finished(7, started[index].key, rejection),
    deliver(count) {
      respond({ deliveries: [{ event: { offset: 7 }, token: `${count}`, count }] });
      return new Promise(setImmediate);
    },
    advance(seconds) {
      time += seconds;
      tick();
      return new Promise(setImmediate);
    },
  };
}

for (const [outcome, rejection, counts] of [["failure", { reason: "aborted" }, [1, 2]], ["success", undefined, [1]]]) {
  test(`the ${outcome} of an interrupted handler does not reject the next delivery`, async (context) => {
    const reader = fixture(context, 2);
    await reader.deliver(1);
    await reader.advance(60);
    await reader.deliver(2);
    reader.finish(0, rejection);
    assert.deepEqual(reader.counts(), counts);
    if (rejection) reader.finish(1);
    assert.deepEqual(reader.reports, ["Acknowledge 2"]);
  });
}

test("hung handlers fail their deliveries, and up to 64 of them occupy no slot", async (context) => {
  const reader = fixture(context, 1);
  for (let count = 1; count <= 66; count += 1) {
    await reader.deliver(count);
    await reader.advance(60);
    await reader.advance(3);
  }
  assert.deepEqual([reader.counts().length, reader.reports.at(-1)], [65, "Reject 65"]);
  reader.finish(0);
  await reader.advance(1);
  await reader.deliver(66);
  reader.finish(1);
  assert.deepEqual([reader.counts().length, reader.reports.at(-1)], [66, "Reject 65"]);
});
