"use strict";
/* global fetch */
// When a late result counts. Tests/InteropTests/library/test_node.py starts the cluster.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { setTimeout: sleep } = require("node:timers/promises");
const { inspect } = require("node:util");
const { Client, Worker } = require("carillon");
const { watchSignal } = require("../lib/signal");

test("only a use of the signal counts as noticing it", async () => {
  const copies = [(signal) => ({ ...signal }), JSON.stringify, inspect, (signal) => signal instanceof AbortSignal];
  const uses = [
    (signal) => signal.aborted,
    (signal) => signal.reason,
    (signal) => signal.throwIfAborted(),
    (signal) => signal.addEventListener("abort", () => {}),
    (signal) => (signal.onabort = () => {}),
    (signal) => sleep(1, null, { signal }),
    (signal) => fetch("data:,", { signal }),
    ...(AbortSignal.any ? [(signal) => AbortSignal.any([signal])] : []),
  ];
  for (const action of [...copies, ...uses]) {
    const controller = new AbortController();
    const { signal, isUsed } = watchSignal(controller.signal);
    await action(signal);
    controller.abort("why");
    assert.deepEqual([isUsed(), signal.reason], [uses.includes(action), "why"], String(action));
  }
});

test("a hook sees a late outcome exactly if it counts", async () => {
  const client = new Client({ onWarning() {} });
  const slow = () => sleep(2500);
  const cases = {
    copies: [(context) => slow({ ...context }, JSON.stringify(context)), {}, "COMPLETED commit"],
    throws: [() => slow().then(() => assert.fail("declined")), {}, "FAILED AssertionError"],
    notices: [({ signal }) => slow().then(() => signal.aborted), {}, "TIMEOUT AbortError"],
    forbidden: [slow, { maxOverrun: 0, killGrace: 5 }, "TIMEOUT AbortError"],
    abandoned: [() => sleep(3500), { maxOverrun: 1 }, "TIMEOUT AbortError"],
    cancelled: [(c) => sleep(1800).then(() => client.cancel(c.execution)).then(slow), {}, "CANCELLED AbortError"],
  };
  const [worker, seen, ids] = [new Worker({ concurrency: 9, onWarning() {} }), {}, {}];
  worker.around(({ job }, next) => void (seen[job] = next().then(() => "commit", (error) => error.name)));
  for (const [name, [handler, timeouts]] of Object.entries(cases)) {
    worker.handler(`late-${name}`, handler);
    await client.applyJob(`late-${name}`, { retries: 0, timeouts: { attempt: 1, killGrace: 0.2, ...timeouts } });
    ids[name] = await client.enqueue(`late-${name}`);
  }
  await worker.run({ maxAttempts: 6 });
  for (const [name, [, , expected]] of Object.entries(cases)) {
    assert.equal(`${(await client.wait(ids[name])).state} ${await seen[`late-${name}`]}`, expected, name);
  }
});
