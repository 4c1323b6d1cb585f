"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Hook } = require("../lib/hook");
const { now, sleep } = require("../lib/time");

const declined = async () => assert.fail("declined");
const run = (hook, input, seconds = 300, signal = new AbortController().signal) =>
  hook.run(input, declined, signal, now() + seconds);

test("a call of next counts after 50 seconds, after a skip, and if the hook has returned a value", async (t) => {
  const queue = [];
  const hook = new Hook((isWanted, next) => (isWanted ? queue.push(next) : undefined), assert.fail);
  assert.equal(await run(hook, false), undefined);
  const outcome = run(hook, true);
  await sleep(0);
  const later = performance.now() + 50_000;
  t.mock.method(performance, "now", () => later);
  await sleep(0.3);
  queue.pop()();
  await assert.rejects(outcome, /declined/);
});

test("a hook that keeps next skips before the timeout, unless it has called next late before", async () => {
  const [queue, warnings] = [[], []];
  const hook = new Hook((_, next) => void queue.push(next), (text) => warnings.push(text));
  assert.equal(await run(hook, {}, 0.01), undefined);
  await assert.rejects(queue.pop()(), /declined/);
  assert.match(warnings.join(), /await the call/);
  await assert.rejects(run(hook, {}, 0.01, AbortSignal.timeout(50)), { name: "TimeoutError" });
});

test("a skip is not delayed if the hook returns null or skips regularly", async () => {
  const hook = new Hook((value) => value, assert.fail);
  const atOnce = (value) => Promise.race([run(hook, value), sleep(0).then(() => "delayed")]);
  assert.equal(await atOnce(null), null);
  await Promise.all(Array.from({ length: 8 }, () => run(hook)));
  assert.equal(await atOnce(undefined), undefined);
});
