"use strict";
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Hook } = require("../lib/hook");
const { now, sleep } = require("../lib/time");

const declined = async () => assert.fail("declined");
const run = (hook, input, seconds = 300, signal = new AbortController().signal) =>
  hook.run(input, declined, signal, now() + seconds);

test("a call of next after the outcome causes a warning, and the hook's later calls count", async () => {
  const [queue, warnings] = [[], []];
  const hook = new Hook((_, next) => queue.push(next), (text) => warnings.push(text));
  assert.equal(await run(hook, {}), 1);
  await assert.rejects(queue.pop()(), /declined/);
  assert.match(warnings.join(), /await the call/);
  const outcome = run(hook, {});
  await sleep(0.01);
  queue.pop()();
  await assert.rejects(outcome, /declined/);
  await assert.rejects(run(hook, {}, 0.01, AbortSignal.abort()), { name: "AbortError" });
});

test("a skip is not delayed if the hook returns a value or has skipped before", async () => {
  const hook = new Hook((value) => value, assert.fail);
  const atOnce = (value) => Promise.race([run(hook, value), sleep(0).then(() => "delayed")]);
  assert.equal(await atOnce(null), null);
  await run(hook, undefined, 0.01);
  assert.equal(await atOnce(undefined), undefined);
});
