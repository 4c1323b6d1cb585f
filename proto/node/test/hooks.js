"use strict";
const assert = require("node:assert/strict");
const { EventEmitter, once } = require("node:events");
const { stat } = require("node:fs");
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

test("a late call of next counts, even after two seconds or after the hook has skipped", async () => {
  const warnings = [];
  const connection = Object.assign(new EventEmitter(), { open: () => sleep(0.05).then(() => connection.emit("open")) });
  const late = {
    timer: (next) => void setTimeout(next, 50),
    tick: (next) => void process.nextTick(next),
    file: (next) => void stat(".", () => stat(".", next)),
    transaction: (next) => void once(connection, "open").then(next).catch(() => {}),
  };
  for (const [name, start] of Object.entries(late)) {
    const hook = new Hook((skips, next) => (skips ? undefined : start(next)), assert.fail);
    assert.equal(await run(hook, true, 0.01), undefined);
    connection.open();
    await assert.rejects(run(hook, false), /declined/, name);
  }
  const slow = new Hook((_, next) => void setTimeout(next, 2100), (text) => warnings.push(text));
  await assert.rejects(run(slow, {}), /declined/);
  assert.match(warnings.join(), /return null to skip/);
});

test("a cancellation ends the wait for next", async () => {
  const [hook, controller] = [new Hook(() => {}, () => {}), new AbortController()];
  const outcome = run(hook, {}, 300, controller.signal);
  setTimeout(() => controller.abort(), 10);
  await assert.rejects(outcome, { name: "AbortError" });
});

test("a skip is not delayed if the hook returns a value, or has skipped before and has no work", async (t) => {
  let idleTimer;
  t.after(() => clearTimeout(idleTimer));
  const hook = new Hook(async (value) => {
    await sleep(0);
    clearTimeout(idleTimer);
    idleTimer = setTimeout(() => {}, 60_000);
    return value;
  }, assert.fail);
  assert.equal(await run(hook, null), null);
  await run(hook, undefined, 0.01);
  assert.equal(await run(hook, undefined), undefined);
});
